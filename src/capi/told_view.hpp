// A view and a link matrix as C reads them. The structs point into the C++ ones beside them.
#pragma once

#include <string>
#include <vector>

#include "hauberk/events.hpp"
#include "hauberk/hauberk.h"

namespace hauberk::capi {

/// A list of strings as C reads it. It points into `from`, which must outlive it.
using texts = std::vector<const char*>;
[[nodiscard]] texts texts_of(const std::vector<std::string>& from);

class told_view {
 public:
  explicit told_view(view from);
  told_view(const told_view&) = delete;
  told_view& operator=(const told_view&) = delete;

  [[nodiscard]] const hauberk_view* face() const { return &face_; }

 private:
  const view from_;
  std::vector<texts> certificate_names_;
  std::vector<hauberk_certificate> certificates_;
  std::vector<hauberk_member> members_;
  std::vector<const hauberk_member*> member_pointers_;
  texts joined_, left_, lost_, evicted_, banned_;
  std::string history_;
  hauberk_view face_{};
};

class told_links {
 public:
  explicit told_links(std::vector<link_row> from);
  told_links(const told_links&) = delete;
  told_links& operator=(const told_links&) = delete;

  [[nodiscard]] const hauberk_links* face() const { return &face_; }

 private:
  const std::vector<link_row> from_;
  std::vector<hauberk_link> rows_;
  std::vector<const hauberk_link*> row_pointers_;
  hauberk_links face_{};
};

}  // namespace hauberk::capi

// The files of the one InnoDB table that a statement changes. After a crash they show whether it has had an
// effect: each ALTER writes a definition with a new version, and the server's start completes or undoes one
// that was cut short.
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>

#include "wsrep/folder/node_record.hpp"
#include "wsrep/os/table_sync.hpp"
#include "wsrep/server/ddl_kind.hpp"
#include "wsrep/server/exports.hpp"

namespace hauberk::wsrep {

/// The names in a `table_before::path`. Nothing unless they are in ASCII.
[[nodiscard]] std::optional<table_name> names_in(std::string_view path);

class table_files {
 public:
  /// `folder`: the server's `datadir`.
  table_files(const server_exports& names, std::string folder) : names_(names), folder_(std::move(folder)) {}

  /// Before the statement in these events runs; `at` is left 0. Nothing if the files would not show its
  /// effect.
  [[nodiscard]] std::optional<table_before> look_before(const abi::buffer& events) const;

  /// `is_recovered`: the server has opened its tables. Until then it may still complete the statement.
  [[nodiscard]] table_effect effect_since(const table_before& before, bool is_recovered) const;

  /// It will find nothing to do: the table that it may create is there, the one that it may drop is not, or
  /// it switches the keys of an InnoDB table. Dumps and programs that start send many of these.
  [[nodiscard]] bool is_idle(const sql_text& statement) const;

  /// As `table_before::path`. Nothing unless it is an InnoDB table with one file of its own.
  [[nodiscard]] std::optional<std::string> path_of(const table_name& name) const;
  [[nodiscard]] std::string database_path(const std::string& name) const;
  /// Its .frm file.
  [[nodiscard]] std::string definition_path(const table_name& name) const;
  /// What that statement may write. Nothing if that is not known.
  [[nodiscard]] std::optional<os::table_sync::scope> scope_of(const sql_text& statement) const;
  /// Of the file that is being written; 0 without one.
  [[nodiscard]] std::uint64_t size_of_binary_log() const;
  /// An ALTER has it from before its long work until shortly before its end.
  [[nodiscard]] bool has_temporary_definition_beside(const std::string& path) const;

 private:
  [[nodiscard]] bool has_own_file(const std::string& path) const;
  [[nodiscard]] std::optional<std::string> read_definition(const std::string& path) const;

  const server_exports& names_;
  std::string folder_;
  mutable std::set<std::string>
      tidy_databases_;  // without a definition that a crash has left; in a change's turn
};

}  // namespace hauberk::wsrep

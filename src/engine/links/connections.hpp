// All connections that are up, and when the certificates end that their peers have shown. For the strand
// only.
#pragma once

#include <functional>
#include <set>
#include <string>
#include <utility>

#include "engine/certificates/expiry.hpp"
#include "engine/delivery/delivery.hpp"
#include "engine/status/numbers.hpp"
#include "engine/strand.hpp"

namespace hauberk::engine {

class connections : engine_part {
 public:
  /// `tell` takes what the application should hear.
  connections(strand& strand, numbers& numbers, std::function<void(expiry_item)> tell)
      : engine_part(strand), numbers_(numbers), tell_(std::move(tell)) {}

  void add(net::connection_id id) { up_.insert(id); }
  void remove(net::connection_id id) {
    up_.erase(id);
    expiry_.remove(id);
  }
  /// Of one that is encrypted.
  void note_certificate(net::connection_id id, std::string name, tls::certificate shown) {
    expiry_.add(id, std::move(name), std::move(shown));
    look_soon();
  }
  [[nodiscard]] const expiry& certificates() const { return expiry_; }
  void close_all(const error& why);

  /// Certificates or members are others.
  void look_soon() {
    if (guard_.current()->security) next_look_ = strand_.now;
  }
  void handle_time();
  [[nodiscard]] base::time_point next_deadline() const { return next_look_; }

 private:
  numbers& numbers_;
  const std::function<void(expiry_item)> tell_;
  std::set<net::connection_id> up_;
  expiry expiry_;
  base::time_point next_look_ = base::never;  // at the certificates' ends
};

}  // namespace hauberk::engine

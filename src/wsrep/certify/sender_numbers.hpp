// Tells the certifier which transactions are of the same server. The group names a sender by its id where it
// has not seen a view with that member, so both the name and the id have to lead to the same number.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>

#include "hauberk/events.hpp"
#include "proto/wsrep.pb.h"

namespace hauberk::wsrep {

class sender_numbers {
 public:
  /// The certifier has forgotten its index.
  void forget() { senders_.clear(); }
  /// A view that admits a server. Until the next one all senders are among its members.
  void learn(const view& now);
  void describe(wire::Checkpoint& into) const;
  void resume(const wire::Checkpoint& from);

  /// Never 0. A server whose locks did not keep the order of its transactions is another one from then on.
  [[nodiscard]] std::uint32_t number_of(std::string_view sender, std::uint32_t lapses);
  [[nodiscard]] std::string_view id_of(std::string_view sender) const;

 private:
  struct sender_number {
    std::uint32_t lapses = 0, number = 0;
  };
  std::map<std::string, std::string, std::less<>> ids_;        // by name
  std::map<std::string, sender_number, std::less<>> senders_;  // by id
  std::uint32_t numbers_ = 0;
};

}  // namespace hauberk::wsrep

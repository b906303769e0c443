// This server as the donor of copies.
#pragma once

#include <chrono>
#include <optional>
#include <string>
#include <string_view>

#include "wsrep/core/catching_up.hpp"
#include "wsrep/core/donor_choice.hpp"

namespace hauberk::wsrep {

class donation {
 public:
  donation(common& shared, catching_up& progress) : common_(shared), catching_up_(progress) {}

  /// Of a request with this purpose; nothing: it gives the copy. `own` has what its options say.
  [[nodiscard]] std::optional<std::string> refusal(std::string_view purpose, donor_state own,
                                                   instant now) const {
    own.is_synced = common_.life().state() == local_state::synced;
    own.has_failed = now < avoided_until_;
    return refusal_to_donate(own, purpose);
  }

  /// Its script has ended. A joiner that has gone, or a quorum, is not this server's fault.
  void end(bool is_sent, bool has_joiner_gone, instant begun, instant now) {
    if (is_sent) avoided_until_ = {};
    if (!is_sent && !has_joiner_gone && common_.life().is_primary()) blame(begun, now);
    common_.change(&server_life::end_giving);
    catching_up_.begin();
  }
  /// The copy has failed, perhaps by this server. Joiners prefer others for an hour, and for ten times as
  /// long as it has tried.
  void blame(instant begun, instant now) {
    avoided_until_ = now + std::chrono::hours(1) + 10 * (now - begun);
  }

 private:
  common& common_;
  catching_up& catching_up_;
  instant avoided_until_{};
};

}  // namespace hauberk::wsrep

// The stream of one copy of the state, from a donor to a joiner. copy_line.cpp defines the provider's
// `tunnel` with it: the scripts hand over their tables here, and need no sockets.
#pragma once

#include <memory>
#include <optional>
#include <string>

#include "engine/streams/byte_stream.hpp"
#include "hauberk/stream.hpp"
#include "simulator/provider/ledger.hpp"
#include "simulator/provider/machine/process.hpp"

namespace hauberk::simulator::provider {

struct copy_line {
  struct end {
    end(const process& its_owner, const std::string& peer, const std::string& purpose);
    /// For the provider, once.
    [[nodiscard]] stream open() const;
    [[nodiscard]] bool is_closed() const { return !owner->is_alive() || !inside->gives_state(); }

    const process* owner;
    std::shared_ptr<engine::byte_stream> inside;  ///< has no connection
    std::optional<std::string> text;              ///< from the other end
  };

  end donor, joiner;
  bool is_taken = false;   ///< by the donor's provider
  bool is_broken = false;  ///< the donor has left its group
  bool has_begun = false;  ///< the donor's script has sent its first byte
  std::optional<tables> copy{};
  std::uint32_t gtid_domain = 0;  ///< the donor's

  [[nodiscard]] bool has_ended() const { return is_broken || donor.is_closed() || joiner.is_closed(); }
};

}  // namespace hauberk::simulator::provider

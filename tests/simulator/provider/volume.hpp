// A server's data folder: tables, grastate.dat, the checkpoint and the page of verdicts, and what a crash
// leaves of them.
#pragma once

#include <array>
#include <cstdint>
#include <optional>

#include "base/random.hpp"
#include "proto/wsrep.pb.h"
#include "simulator/provider/ledger.hpp"
#include "wsrep/certify/judged_page.hpp"
#include "wsrep/folder/folder_state.hpp"

namespace hauberk::simulator::provider {

struct folder {
  tables data;
  std::optional<wsrep::saved_position> file;
  std::array<std::uint64_t, wsrep::judged_page::bytes / sizeof(std::uint64_t)> page{};
  std::optional<wsrep::wire::Checkpoint> checkpoint{};
};

class volume final : public wsrep::folder_disk {
 public:
  folder now;  ///< as the server sees it

  bool write(const wsrep::saved_position& saved) override {
    now.file = on_disk_.file = saved;
    return true;
  }
  bool sync() override {
    on_disk_ = now;
    return true;
  }
  /// The server does this, too. It leaves the provider's files out.
  bool sync_tables() override {
    on_disk_.data = now.data;
    return true;
  }
  void save(const wsrep::wire::Checkpoint& checkpoint) { now.checkpoint = on_disk_.checkpoint = checkpoint; }

  /// A power cut may take back commits.
  [[nodiscard]] bool is_cached() const { return now.data.content != on_disk_.data.content; }

  /// The system writes what it likes before the power fails.
  void lose_power(base::random& chance) {
    if (chance.percent(30)) on_disk_.page = now.page;
    if (chance.percent(30)) on_disk_.data = now.data;
    now = on_disk_;
  }

 private:
  folder on_disk_;
};

}  // namespace hauberk::simulator::provider

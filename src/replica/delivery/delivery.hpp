// The events for the application.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>

#include "replica/basic_part.hpp"
#include "replica/delivery/tickets.hpp"
#include "replica/liveness/primacy.hpp"
#include "replica/ordering/batching.hpp"
#include "replica/recovery/founding.hpp"
#include "replica/state/log_writer.hpp"

namespace hauberk::replica {

class delivery : private basic_part {
 public:
  delivery(const member_state& my, output& out, log_writer& log, tickets& tickets, primacy& primacy,
           const batching& batching, const founding& founding)
      : basic_part(my, out),
        log_(log),
        tickets_(tickets),
        primacy_(primacy),
        batching_(batching),
        founding_(founding) {}

  std::optional<event> next();
  void next_messages(std::size_t count_max, std::uint64_t bytes_max, message_run& into);

 private:
  [[nodiscard]] bool has_entry() const;
  void pass_repeated();
  [[nodiscard]] std::uint64_t ticket_of(const entry& message);
  [[nodiscard]] event deliver(position_t at);

  log_writer& log_;
  tickets& tickets_;
  primacy& primacy_;
  const batching& batching_;
  const founding& founding_;

  position_t told_at_ = 0;  ///< of the last entry that `next` has returned
};

}  // namespace hauberk::replica

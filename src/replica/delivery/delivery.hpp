// The events for the application.
#pragma once

#include <optional>

#include "replica/output.hpp"

namespace hauberk::replica {

class batching;
class flow;
class reforming;
class tickets;

class delivery {
 public:
  delivery(member_state& my, output& out, tickets& tickets, reforming& reforming, flow& flow,
           const batching& batching)
      : my_(my), out_(out), tickets_(tickets), reforming_(reforming), flow_(flow), batching_(batching) {}

  std::optional<event> next();
  void next_messages(std::size_t count_max, std::uint64_t bytes_max, message_run& into);

 private:
  [[nodiscard]] bool has_entry() const;
  [[nodiscard]] std::uint64_t ticket_of(const entry& message);
  [[nodiscard]] event deliver(position_t at);

  member_state& my_;
  output& out_;
  tickets& tickets_;
  reforming& reforming_;
  flow& flow_;
  const batching& batching_;
};

}  // namespace hauberk::replica

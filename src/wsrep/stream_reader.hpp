// Takes the group's events in their order: judges transactions, wakes the clients whose they are, and queues
// the others for the appliers.
#pragma once

#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <variant>
#include <vector>

#include "hauberk/events.hpp"
#include "wsrep/certifier.hpp"
#include "wsrep/node.hpp"
#include "wsrep/refusals.hpp"
#include "wsrep/write_set.hpp"

namespace hauberk::wsrep {

class stream_reader {
 public:
  /// `give`: who asks for a copy of the state.
  stream_reader(node& of, std::function<void(state_request)> give) : of_(of), give_(std::move(give)) {}

  /// Where the server's state is; nothing: the group begins with this server.
  void start(const std::optional<recovered_position>& here);
  /// Until the group has nothing more to tell.
  void run(group& from);

 private:
  struct kept_message {
    position_t at = 0;
    std::string sender;
    bool is_mine = false;
    cookie_t number = 0;
    lasting_bytes payload;
  };
  struct passed_position {
    position_t at = 0;
  };
  /// From before this server's own: it was no member then.
  struct past_view {
    view what;
  };
  using kept = std::variant<kept_message, view, past_view, passed_position>;

  /// An exception in the middle would leave nobody to read: it ends the process, and that is started again.
  reading_duty::found read_next(group& from) noexcept;
  void handle(event& one);
  void take(event& one);
  void take(const message& one);
  void catch_up();
  void keep(kept one);
  void end(const farewell& last);

  /// What a view says that others, which cannot be handled yet, have to know of it.
  void foresee(const view& now);
  /// Nothing: others have to tell more first.
  std::optional<judgement> judge(position_t at, std::string_view sender, const wire::Message& said);
  /// False: it cannot be judged until others tell more.
  bool handle(position_t at, std::string_view sender, bool is_mine, const received_set& got);
  bool handle(const kept_message& one);
  bool handle(const view& now);
  bool handle(const past_view& one);
  bool handle(passed_position one);
  void begin_view(const view& now);
  void learn_servers(const view& from);
  bool show_returned(position_t at);
  static bool is_told(const view& now);
  void show(const view& now, bool has_quorum);
  void show(view_image image, bool has_quorum);
  void queue(view_image image, position_t passes, std::optional<bool> has_quorum);
  void note(position_t at, bool is_refused);
  std::uint32_t number_of(std::string_view sender, std::uint32_t lapses);
  void pay();
  [[nodiscard]] bool is_owing() const { return owes_note_ || (of_.owes_rollbacks && is_primary_); }
  void pay_note();

  node& of_;
  const group* from_ = nullptr;
  std::function<void(state_request)> give_;
  certifier certifier_;
  refusals_heard heard_;
  std::deque<kept> kept_;  // from the first one on that cannot be judged yet
  received_set got_;
  struct sender_number {
    std::uint32_t lapses = 0, number = 0;
  };
  std::map<std::string, sender_number, std::less<>> senders_;  // since all have last forgotten
  std::uint32_t numbers_ = 0;
  std::map<std::string, abi::id, std::less<>> servers_;
  struct returned_view {
    std::uint64_t number = 0;
    std::vector<server_card> members;
  };
  std::optional<returned_view> returned_;  // with the quorum: shown at the next note of this server
  std::set<uuid> shown_;
  position_t last_ = 0;
  bool may_wait_ = true;  // who reads now, while the queue is full
  bool founds_ = false;
  bool is_primary_ = false;
  bool may_tell_ = false;  // the newest view is primary, and perhaps not handled yet
  bool owes_note_ = false;
  bool is_over_ = false;
};

}  // namespace hauberk::wsrep

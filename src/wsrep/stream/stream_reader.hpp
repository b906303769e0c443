// Reads the group's events, and does with the sequence that comes of them (sequencer.hpp) what the server
// needs: wakes the clients whose transactions they are, and queues the others and the views for the appliers.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "hauberk/events.hpp"
#include "wsrep/certify/sequencer.hpp"
#include "wsrep/certify/write_set.hpp"
#include "wsrep/node/node.hpp"
#include "wsrep/quorum/hiccup.hpp"
#include "wsrep/quorum/reach.hpp"
#include "wsrep/sst/copies.hpp"
#include "wsrep/stream/fragment_watch.hpp"
#include "wsrep/stream/half_watch.hpp"

namespace hauberk::wsrep {

class stream_reader final : private sequence_taker {
 public:
  /// `is_chosen`: by an operator, to begin the cluster with its data.
  stream_reader(node& of, copies& state, bool is_chosen) : of_(of), copies_(state), is_chosen_(is_chosen) {}

  /// Where the server's data are; nothing: the group begins with this server. `is_copy`: they have just come
  /// as one, and the server has opened them. `index` is the certifier's at that position.
  void start(const std::optional<recovered_position>& here, bool is_copy, std::optional<rebuilt_index> index);
  /// Until the group has nothing more to tell. True: the server is to take a copy, in this process.
  [[nodiscard]] bool run(group& from);

 private:
  /// An exception in the middle would leave nobody to read: it ends the process, and that is started again.
  reading_duty::found read_next(group& from) noexcept;
  void handle(event& one);
  void take(event& one);
  void take(const message& one);
  void end(const farewell& last);

  void take_nothing(position_t at) override;
  void take_note(const ordered& one, const received_set& got) override;
  void take_set(const ordered& one, const received_set& got, const judgement& judged) override;
  void take_skipped(const received_set& got) override { of_.out.lose(got.number, outcome_kind::never); }
  void take_view(const view& now) override;
  void take_past_view(const view& then) override;
  void set_apart(bool is_so) override;
  void need_copy(const std::string& why) override;
  void warn(const std::string& what) override { of_.host.log(log_level::warning, what); }
  [[nodiscard]] bool may_skip() const override;
  [[nodiscard]] bool keeps_history() const override { return is_durable(*from_); }

  void queue_set(const ordered& one, const received_set& got, position_t after);
  [[nodiscard]] abi::id server_of(const ordered& one, const wire::Message& said) const;
  [[nodiscard]] bool may_have_parts() const;
  [[nodiscard]] server_life life() const { return of_.life.now(); }
  void lose_quorum(bool is_awaited = true);
  void show_reach();
  [[nodiscard]] bool is_seamless(const view& now) const;
  void lose_notes();
  void begin_view(const view& now, bool is_own);
  void show_returned(position_t at);
  [[nodiscard]] bool is_told(const view& now) const;
  void show(const view& now, bool has_quorum);
  void show(view_image image, bool has_quorum);
  void queue(view_image image, position_t passes, std::optional<bool> has_quorum);
  template <typename Change>
  void queue_change(Change change);
  void push(task one);
  void release();
  void pay();
  [[nodiscard]] bool is_owing() const;

  node& of_;
  group* from_ = nullptr;
  copies& copies_;
  const bool is_chosen_;
  sequencer order_{*this, of_.out.refusals};
  half_watch half_{of_};
  hiccup hiccup_;
  reach_watch reach_;
  received_set got_;
  fragment_watch fragments_;
  std::map<std::string, abi::id, std::less<>> servers_;
  std::vector<std::string> members_;  // that grastate.dat is to name
  struct returned_view {
    std::uint64_t number = 0;
    std::vector<server_card> members;
  };
  std::optional<returned_view> returned_;  // with the quorum: shown at the next note of this server
  std::set<uuid> shown_;
  std::uint64_t view_number_ = 0;  // of the newest that this server is in
  position_t before_view_ = 0;     // the last one that was given before the newest
  /// A server that has opened its tables cannot take a copy. So it is shown nothing until it is sure to need
  /// none, or much has gathered.
  struct held_back {
    std::vector<task> tasks;
    std::size_t bytes = 0;
  };
  std::optional<held_back> held_;
  bool may_wait_ = true;  // who reads now, while the queue is full
  bool founds_ = false;
  bool has_applied_ = false;
  bool owes_returned_ = false;
  bool takes_copy_ = false;
  bool is_over_ = false;
};

}  // namespace hauberk::wsrep

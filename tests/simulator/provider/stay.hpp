// One stay of a server in the group: the provider's `sequencer`, and in the place of stream_reader.cpp, the
// appliers and the clients one list of steps, between any two of which the server may crash.
#pragma once

#include <deque>
#include <functional>
#include <map>
#include <string>

#include "simulator/provider/site.hpp"
#include "simulator/provider/volume.hpp"
#include "wsrep/certify/sequencer.hpp"

namespace hauberk::simulator::provider {

class stay final : private wsrep::sequence_taker {
 public:
  enum class end { none, stopped, takes_copy, restarts };

  /// `here`: nothing where the group begins with this server.
  stay(site& around, machine_index index, volume& disk, wsrep::folder_state& state,
       const std::optional<recovered_position>& here, bool is_copy,
       std::optional<wsrep::rebuilt_index> rebuilt);

  void take(const replica::event& what);
  /// Does the next step; false: there is none for now.
  bool step();
  /// Sends what the provider owes.
  void pay();
  /// A client begins a transaction, and commits it.
  void write(base::random& chance, bool is_ddl);
  void leave();
  /// Whether it gives that server a copy.
  [[nodiscard]] bool take_request(const std::string& name, const std::optional<recovered_position>& has,
                                  bool has_given_up) {
    return order_.take_request(name, has, has_given_up) && applied_ == last_;
  }

  [[nodiscard]] bool is_synced() const { return is_synced_; }
  [[nodiscard]] bool is_between_changes() const { return !is_changing_; }
  [[nodiscard]] bool is_idle() const { return steps_.empty() && open_.empty(); }
  [[nodiscard]] recovered_position applied() const { return {state_.history(), applied_}; }
  [[nodiscard]] end ending() const { return end_; }

 private:
  void take_nothing(position_t at) override;
  void take_note(const wsrep::ordered& one, const wsrep::received_set& got) override;
  void take_set(const wsrep::ordered& one, const wsrep::received_set& got,
                const wsrep::judgement& judged) override;
  void take_skipped(const wsrep::received_set& got) override;
  void take_view(const view& now) override;
  void take_past_view(const view& then) override;
  void set_apart(bool is_so) override;
  void need_copy(const std::string& why) override;
  void warn(const std::string& what) override;
  [[nodiscard]] bool may_skip() const override { return !around_.has_keepers; }
  [[nodiscard]] bool keeps_history() const override { return around_.has_keepers; }

  void take_farewell(const replica::farewell_event& last);
  [[nodiscard]] std::string name_of(const uuid& sender) const;
  void follow(position_t at);
  void show(const view& now, bool is_owed);
  void apply(position_t at, transaction_id id);
  void acknowledge(transaction_id id);
  void write_position(const recovered_position& at);
  void pass(position_t at);
  bool send(wsrep::write_set& content);
  void reach(moment what) { around_.reach(what, index_); }

  site& around_;
  machine_index index_;
  machine& home_;
  volume& disk_;
  wsrep::folder_state& state_;
  wsrep::refusals_to_tell known_;
  wsrep::sequencer order_{*this, known_, around_.index, around_.checkpoints};
  std::deque<std::function<void()>> steps_;
  std::map<transaction_id, std::vector<std::size_t>> open_;  // of clients here, with the rows that they lock
  std::deque<time_point> aftermaths_;                        // when each ends
  uuid history_;
  position_t last_ = 0, applied_ = 0, last_message_ = 0;
  std::size_t members_ = 0;
  std::uint32_t lapses_ = 0;
  bool has_seen_view_ = false;
  bool is_held_ = false;  // its tables are not open yet
  bool is_primary_ = false, is_synced_ = false, is_changing_ = false, is_leaving_ = false;
  end wanted_ = end::stopped, end_ = end::none;
};

}  // namespace hauberk::simulator::provider

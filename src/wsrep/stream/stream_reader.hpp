// Reads the group's events, and does with the sequence that comes of them (sequencer.hpp) what the server
// needs: wakes the clients whose transactions they are, queues the others for the appliers, and hands all
// else to the core.
#pragma once

#include <map>
#include <optional>
#include <string>

#include "hauberk/events.hpp"
#include "wsrep/certify/sequencer.hpp"
#include "wsrep/node/comparisons.hpp"
#include "wsrep/node/node.hpp"
#include "wsrep/node/problem_watch.hpp"
#include "wsrep/options/live_options.hpp"
#include "wsrep/sst/copies.hpp"

namespace hauberk::wsrep {

class stream_reader final : private sequence_taker {
 public:
  /// `is_chosen`: by an operator, to begin the cluster with its data.
  stream_reader(node& of, copies& state, const live_options& options, group& from, bool is_chosen,
                const certify_sizes& sizes)
      : of_(of),
        copies_(state),
        options_(options),
        from_(from),
        is_chosen_(is_chosen),
        order_(*this, of.out.refusals, sizes) {}

  /// Where the server's data are; nothing: the group begins with this server. `index` is the certifier's at
  /// that position. `takes_over`: it ran with Galera until now.
  void start(const std::optional<recovered_position>& here, std::optional<rebuilt_index> index,
             bool takes_over);
  /// Until the group has nothing more to tell. True: the server is to take a copy, in this process.
  [[nodiscard]] bool run();

 private:
  /// An exception in the middle would leave nobody to read: it ends the process, and that is started again.
  reading_duty::found read_next() noexcept;
  void take(event& one);
  void check_take_over(const event& next);
  void check_open_stream(const uuid& server, position_t since);
  template <typename Input, typename... Arguments>
  void count_ddl_votes(Input input, const Arguments&... arguments);
  void take(const message& one);
  void end(const farewell& last);
  /// What this server has to tell the others.
  void pay();
  [[nodiscard]] bool is_owing() const;

  void take_nothing(position_t at) override;
  void take_note(const ordered& one, const received_set& got) override;
  void take_set(const ordered& one, const received_set& got, const judgement& judged) override;
  void take_skipped(const received_set& got) override { of_.out.lose(got.number, outcome_kind::never); }
  void take_view(const view& now) override;
  void take_past_view(const view& then) override;
  void set_apart(bool is_so) override { of_.decide(&views::set_apart, is_so); }
  void begin_alone(position_t at) override { of_.pass_voided_gtids(at - 1); }
  void need_copy(const std::string& why) override;
  void warn(const std::string& what) override { of_.host.log(log_level::warning, what); }
  void tell_wait(const std::string& why) override;
  void save_left_out(position_t first, position_t last) override {
    static_cast<void>(from_.save_left_out(first, last));  // it may have left
  }
  [[nodiscard]] bool is_chosen() const override { return is_chosen_; }
  [[nodiscard]] bool is_unverified() const override { return of_.folder.with(&folder_state::is_unverified); }
  [[nodiscard]] bool may_overrule() const override { return is_true(option_of(from_, "pc.overrule")); }
  [[nodiscard]] bool expects_joiners() const override;
  [[nodiscard]] bool tries_again() override { return of_.decide(&stays::try_again); }
  [[nodiscard]] bool keeps_history() const override { return is_true(option_of(from_, "pc.durable")); }

  [[nodiscard]] bool has_parted() const { return of_.life().is(quorum::parted); }
  void learn_servers(const view& now);
  /// The place of a write set that has passed among non-blocking DDL.
  struct ddl_order {
    bool needs_statement = false;
    std::optional<nonblocking_terms> nonblocking{};
  };
  void resume_open_change(position_t here);
  [[nodiscard]] ddl_order order_among_ddl(const ordered& one, const received_set& got);
  /// True: a task passes its position.
  [[nodiscard]] bool take_progress(const ordered& one, const wire::Progress& said);
  void start_postponed(position_t after);
  [[nodiscard]] task task_of(const ordered& one, const received_set& got, position_t after, ddl_order among);
  [[nodiscard]] uuid server_of(const ordered& one, const wire::Message& said) const;
  void push(task one);

  node& of_;
  copies& copies_;
  const live_options& options_;
  group& from_;
  problem_watch problems_{of_, from_};
  const bool is_chosen_;
  const os::instant began_at_ = os::now();
  sequencer order_;
  comparisons comparisons_{of_};
  received_set got_;
  std::map<std::string, uuid, std::less<>> servers_;
  position_t last_message_ = 0;
  position_t last_change_ = 0;  // that may have added a foreign key; or where the stay has begun
  position_t postponed_ = 0;    // non-blocking DDL that may not have begun here
  bool began_apart_ = false, has_had_transaction_ = false;
  position_t view_at_ = 0;              // a view comes again when the quorum is back
  std::optional<bool> takes_copy_;      // once the stay is over
  std::atomic<bool> owes_note_{false};  // or one that is put off
  bool awaits_take_over_ = false;       // its data are Galera's, and no event has confirmed them yet
  bool may_wait_ = true;                // who reads now, while the queue is full
};

}  // namespace hauberk::wsrep

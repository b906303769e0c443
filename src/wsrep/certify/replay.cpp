#include "wsrep/certify/replay.hpp"

#include <array>
#include <string>
#include <utility>
#include <variant>

#include "wsrep/certify/key_path.hpp"

namespace hauberk::wsrep {
namespace {

/// Does with the index what the `sequencer` has done with it before.
class index_replay {
 public:
  index_replay(position_t tables, std::optional<wire::Checkpoint> checkpoint, index_limits limits,
               bool is_apart)
      : tables_(tables), is_apart_(is_apart), checkpoint_(std::move(checkpoint)), made_{certifier(limits)} {
    made_.first_possible_change = tables + 1;
  }

  void take(const event& one) {
    const auto* const got = std::get_if<message>(&one);
    const position_t at = got != nullptr ? got->position : std::get<filler>(one).position;
    if (!std::exchange(has_begun_, true)) begin(at - 1);
    const bool is_read = got != nullptr && read(got->payload, set_);
    // Several servers may send the END of non-blocking DDL, and only the first one counts. One that catches
    // up may send it after later statements.
    const wire::Progress& progress = set_.said.progress();
    const bool ends_change =
        is_read && progress.stage() == wire::Progress::END && progress.change() > ended_change_;
    if (ends_change) ended_change_ = progress.change();
    if (at > tables_) {
      // The own skip of a server that is apart covers such a one.
      if (is_read && set_.said.has_skip() && !(is_apart_ && set_.said.skip().alone())) has_skip_ahead_ = true;
      if (is_read && !set_.is_note()) look_ahead(set_.said);
      const bool is_change =
          is_read && ((set_.said.flags() & abi::isolated) != 0 || set_.said.creates_table() || ends_change);
      if (at == made_.first_possible_change && !is_change) ++made_.first_possible_change;
      return;
    }
    bool is_refused = false;
    if (is_read)
      is_refused = take_message(at, got->sender);
    else if (got == nullptr && std::get<filler>(one).past)
      take_view(*std::get<filler>(one).past);
    if (checkpoint_ && at == checkpoint_->position()) check(is_read ? got->sender : "");
    if (made_.index.is_whole())
      made_.verdicts.note(at, is_refused);
    else
      made_.verdicts.drop_upto(made_.verdicts.upto = at);
  }

  result<rebuilt_index> end() {
    if (!made_.index.is_whole())
      return error(errc::refused, "it does not go back far enough from position " + std::to_string(tables_));
    // This server would apply what the others have given up.
    if (has_skip_ahead_) return error(errc::refused, "the cluster has skipped some of its transactions");
    return std::move(made_);
  }

 private:
  void begin(position_t after) {
    made_.verdicts.after = made_.verdicts.upto = after;
    if (checkpoint_ && after >= checkpoint_->position()) checkpoint_.reset();
    if (!checkpoint_) return made_.index.start(after);
    made_.index.resume(*checkpoint_, after);
    made_.senders.resume(*checkpoint_);
    made_.admitting_view = checkpoint_->admitting_view();
  }

  void look_ahead(const wire::Message& said) {
    paths_ahead_ += static_cast<std::size_t>(said.shared_size() + said.reference_size() + said.update_size() +
                                             said.exclusive_size());
    if (made_.index.falls_short_of(said, paths_ahead_)) made_.may_fall_short = true;
  }

  /// True: it is a transaction that has not passed.
  bool take_message(position_t at, std::string_view sender) {
    const wire::Message& said = set_.said;
    if (said.has_skip() && made_.admitting_view != 0 && said.skip().view() == made_.admitting_view) {
      forget(at);
      made_.verdicts.drop_upto(at);
    }
    if (set_.is_note() || !made_.index.is_whole()) return false;
    const std::uint32_t number = made_.senders.number_of(sender, said.lapses());
    if (checkpoint_) return made_.index.recall(at, number, said) != verdict::passed;
    return made_.index.judge(at, number, said).what != verdict::passed;
  }

  void take_view(const view& then) {
    if (then.joined.empty()) return;
    forget(then.start);
    made_.senders.learn(then);
    made_.admitting_view = then.number;
  }

  // No checkpoint reaches back beyond such a position, unless it is of another line of the history.
  void forget(position_t at) {
    if (std::exchange(checkpoint_, std::nullopt)) made_.verdicts.drop_upto(at);
    made_.index.forget(at);
    made_.senders.forget();
  }

  void check(std::string_view sender) {
    if (fingerprint_of(sender, set_.said) == checkpoint_->message()) {
      made_.checkpoint_at = checkpoint_->position();
    } else {
      made_.index.start(checkpoint_->position());
      made_.admitting_view = 0;
    }
    checkpoint_.reset();
  }

  const position_t tables_;
  const bool is_apart_;
  std::optional<wire::Checkpoint> checkpoint_;  // until its position is reached
  rebuilt_index made_;
  received_set set_;
  position_t ended_change_ = 0;
  std::size_t paths_ahead_ = 0;  // behind the tables
  bool has_begun_ = false, has_skip_ahead_ = false;
};

}  // namespace

// A member's id is random, and it is in one line only.
std::uint64_t fingerprint_of(std::string_view sender, const wire::Message& said) {
  const std::array<std::uint64_t, 3> numbers{said.seen(), said.transaction(), said.flags()};
  return hash_part(hash_part(0, sender.data(), sender.size()), numbers.data(), sizeof numbers);
}

result<rebuilt_index> rebuild_index(const history_reader& read, position_t tables,
                                    std::optional<wire::Checkpoint> checkpoint, index_limits limits,
                                    bool is_apart) {
  if (checkpoint && checkpoint->position() > tables) checkpoint.reset();  // they were restored
  const position_t first = checkpoint ? checkpoint->after() + 1 : 1;
  index_replay replay(tables, std::move(checkpoint), limits, is_apart);
  if (auto done = read(first, [&](const event& one) { replay.take(one); }); !done) return done.error();
  return replay.end();
}

}  // namespace hauberk::wsrep

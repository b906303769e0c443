// Certifies the server's transactions with the library's index. It adds the flags of the wsrep interface, and
// knows when an index that was rebuilt from a checkpoint lacks too much to decide by itself.
#pragma once

#include <cstdint>
#include <deque>
#include <optional>

#include "hauberk/certification.hpp"
#include "wsrep/certify/write_set.hpp"

namespace hauberk::wsrep {

enum class verdict {
  passed,
  refused,  ///< it meets one that its server had not seen
  too_old,  ///< what its server had not seen is forgotten: it may send it again
  unknown,  ///< this server does not know enough yet: others have to tell
};

struct judgement {
  verdict what = verdict::passed;
  position_t after = 0;  ///< it may be applied beside others once everything up to here has been
};

using index_limits = certification_limits;

class certifier : private certification_index {
 public:
  explicit certifier(index_limits limits = {}) : certification_index(0, limits) {}

  /// What was up to this position is not known here, and others may remember it: until `forget`, they judge.
  void start(position_t after);
  /// All servers forget everything up to this position, since who joins there does not know it.
  void forget(position_t upto);

  /// Of the next message. `sender`: any number for its server, not 0. `is_refused`: as others judged it.
  judgement judge(position_t at, std::uint32_t sender, const wire::Message& said,
                  std::optional<bool> is_refused = std::nullopt);

  /// Adds to a checkpoint what the log does not show of the index. It has to be whole.
  void describe(wire::Checkpoint& into) const;
  /// Then a replay that begins within the young generation still knows where that ends.
  void describe_paths(wire::Checkpoint& into) const;
  /// Goes back to a checkpoint. `recall` gets all transactions behind `after` up to there. If that is less
  /// than the checkpoint names, the index stops being whole as soon as a verdict may depend on the rest.
  void resume(const wire::Checkpoint& from, position_t after);
  verdict recall(position_t at, std::uint32_t sender, const wire::Message& said);

  /// False: each is applied after all that its server had seen (`cert.optimistic_pa=no`). It changes no
  /// verdict.
  void set_optimistic(bool is_so) noexcept { is_optimistic_ = is_so; }

  [[nodiscard]] position_t known_after() const noexcept { return horizon(); }
  /// It judges by itself. False between `start` and `forget`.
  [[nodiscard]] bool is_whole() const noexcept { return is_whole_; }
  /// Whether a rebuilt index may cease to be whole at that later transaction. `paths`: at most so many come
  /// until then.
  [[nodiscard]] bool falls_short_of(const wire::Message& said, std::size_t paths) const;
  using certification_index::size;

 private:
  judgement decide(position_t at, std::uint32_t sender, const wire::Message& said,
                   std::optional<bool> is_refused);
  /// `add`, for an index that may lack keys.
  void add_passed(position_t at, std::uint32_t sender, const wire::Message& said);

  position_t complete_after_ = 0;   // the index lacks what came before; at least `horizon`
  std::size_t missing_paths_ = 0;   // of the young generation, at most
  std::deque<position_t> refused_;  // behind `complete_after_`
  position_t alone_ = 0;            // the last one that runs alone: all after it wait for it
  bool is_whole_ = false;
  bool is_optimistic_ = true;
};

}  // namespace hauberk::wsrep

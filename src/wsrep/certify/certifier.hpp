// Certification: which transactions of the stream are void, because one before them that their server had not
// seen touched the same. It looks at the stream alone, so all servers judge alike, without a word about it.
#pragma once

#include <cstdint>
#include <deque>
#include <memory>
#include <memory_resource>
#include <optional>
#include <unordered_map>

#include "hauberk/types.hpp"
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

/// Of one generation of the index. Verdicts depend on these, so they are the same at all servers.
struct index_limits {
  position_t positions = 32'768;
  std::size_t paths = 1'000'000;
};

/// Remembers who touched what for one generation at least.
class certifier {
 public:
  explicit certifier(index_limits limits = {}) : limits_(limits) {}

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

  [[nodiscard]] position_t known_after() const noexcept { return known_after_; }
  /// It judges by itself. False between `start` and `forget`.
  [[nodiscard]] bool is_whole() const noexcept { return is_whole_; }
  /// Whether a rebuilt index may cease to be whole at that later transaction. `paths`: at most so many come
  /// until then.
  [[nodiscard]] bool falls_short_of(const wire::Message& said, std::size_t paths) const;
  [[nodiscard]] std::size_t size() const noexcept { return young_->paths.size() + old_->paths.size(); }

 private:
  struct touch {
    position_t at = 0;
    std::uint32_t sender = 0;  // 0: a change that runs alone and always passes
  };
  struct touches {
    touch exclusive, update, reference;
    touch other_reference;  // the newest of another sender than `reference`
    position_t shared = 0;
  };
  struct generation {
    explicit generation(position_t begins_after) : after(begins_after) {}
    position_t after;
    std::pmr::monotonic_buffer_resource memory;  // given back as a whole
    std::pmr::unordered_map<std::uint64_t, touches> paths{&memory};
  };

  judgement decide(position_t at, std::uint32_t sender, const wire::Message& said,
                   std::optional<bool> is_refused);
  void weigh(std::uint64_t path, abi::key_type how, std::uint32_t sender, position_t seen,
             judgement& so_far) const;
  void remember(position_t at, std::uint32_t sender, const wire::Message& said);
  static void remember(touches& known, abi::key_type how, touch by);
  void make_room(position_t at);

  index_limits limits_;
  std::unique_ptr<generation> young_ = std::make_unique<generation>(0),
                              old_ = std::make_unique<generation>(0);
  position_t known_after_ = 0;
  position_t complete_after_ = 0;   // the index lacks what came before; at least `known_after_`
  std::size_t missing_paths_ = 0;   // of the young generation, at most
  std::deque<position_t> refused_;  // behind `complete_after_`
  position_t alone_ = 0;            // the last one that runs alone: all after it wait for it
  bool is_whole_ = false;
  bool is_optimistic_ = true;
};

}  // namespace hauberk::wsrep

// Certification, for a replication provider: a transaction fails if it conflicts with one that comes before
// it in the log and that its node had not seen. The result depends on the log alone, so all nodes decide
// alike without another message. docs/building-a-provider.md shows the use. All of this header is inline.
#pragma once

#include <algorithm>
#include <bit>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <initializer_list>
#include <memory>
#include <memory_resource>
#include <span>
#include <string_view>
#include <unordered_map>
#include <utility>

#include "hauberk/types.hpp"

namespace hauberk {

/// Hashes the name of a table or a row, as in `hash_key(row, hash_key(table))`. The result is the same on all
/// machines and in all releases. Two names share a hash by chance alone (1 in 2^64 for a pair), which causes
/// a needless conflict and nothing worse.
[[nodiscard]] inline std::uint64_t hash_key(std::string_view name, std::uint64_t parent = 0) noexcept {
  const auto mixed = [](std::uint64_t x) {  // each step is a bijection
    x = (x ^ (x >> 30U)) * 0xbf58476d1ce4e5b9U;
    x = (x ^ (x >> 27U)) * 0x94d049bb133111ebU;
    return x ^ (x >> 31U);
  };
  std::uint64_t hash = mixed(parent + 0x9e3779b97f4a7c15U + name.size());
  while (!name.empty()) {
    const std::size_t taken = std::min<std::size_t>(name.size(), 8);
    std::uint64_t word = 0;
    std::memcpy(&word, name.data(), taken);
    if constexpr (std::endian::native == std::endian::big) word = __builtin_bswap64(word);
    hash = mixed(hash ^ word);
    name.remove_prefix(taken);
  }
  return hash;
}

/// The hashes of all that a transaction has touched, by the four key types of the wsrep API. A hash may occur
/// several times. If an earlier transaction that this one had not seen has the same key, the types decide:
///
/// | earlier, and now: | shared   | reference | update   | exclusive |
/// |-------------------|----------|-----------|----------|-----------|
/// | shared            |          |           | waits    | waits     |
/// | reference         |          |           | waits    | conflict  |
/// | update            | waits    | waits     | conflict | conflict  |
/// | exclusive         | conflict | conflict  | conflict | conflict  |
///
/// "Waits" means that both commit, and the second is applied after the first. Transactions are serializable
/// if the rows that they read are `shared`, and the rows that they write are `exclusive`.
struct certification_keys {
  std::span<const std::uint64_t> shared{};     ///< a row that was read
  std::span<const std::uint64_t> reference{};  ///< the table of a written row; the target of a foreign key
  std::span<const std::uint64_t> update{};     ///< a changed row, if references to it stay valid
  std::span<const std::uint64_t> exclusive{};  ///< a written row; a table that was scanned or altered
};

/// How the certification of a transaction ends.
enum class certification_result {
  passed,    ///< it commits at all nodes
  conflict,  ///< it fails at all nodes
  too_old,   ///< it fails, too: it had seen less than `certification_index::horizon`
};

/// What `certification_index::certify` returns.
struct certification {
  certification_result result = certification_result::passed;  ///< the same at all nodes
  position_t depends_on = 0;  ///< passed: it can be applied once all positions up to this one are applied
};

/// The index has two generations of keys. It drops the older one when the newer one reaches either limit.
/// Results depend on these limits, so they must be the same at all nodes.
struct certification_limits {
  position_t positions = 32'768;  ///< that one generation spans
  std::size_t keys = 1'000'000;   ///< in one generation; each takes about 100 bytes
};

/// Remembers which positions have touched which keys. Movable. One thread at a time may use it.
///
/// A node that restarts or takes a snapshot needs the same index as the other nodes had at its position. So
/// store `horizon` and the keys of each transaction that passes, in the same commit as its rows. To rebuild
/// the index, construct it with the stored horizon, and `add` the stored transactions after that horizon.
class certification_index {
 public:
  /// The `sender` of a transaction that has held no locks. It conflicts with those of its own node, too.
  static constexpr std::uint32_t without_locks = 0;

  /// An empty index. `horizon` is 0 for a new database, and otherwise the stored value.
  explicit certification_index(position_t horizon = 0, certification_limits limits = {}) : limits_(limits) {
    clear(horizon);
  }

  /// Certifies the transaction at `position`, and adds it if it passes. Call it for every transaction, in the
  /// order of the log. The transaction has read the database as of `seen`.
  ///
  /// If a database holds locks until the commit, these keep its own transactions in order. Then give each
  /// process a number as `sender`: transactions with the same number wait for each other, and never conflict.
  [[nodiscard]] certification certify(position_t position, const certification_keys& keys, position_t seen,
                                      std::uint32_t sender = without_locks) {
    if (seen < horizon()) return {certification_result::too_old};
    const certification found = check(keys, seen, sender);
    if (found.result == certification_result::passed) add(position, keys, sender);
    return found;
  }

  /// Adds a transaction without certifying it: one that has passed before a restart, or one that cannot fail,
  /// such as DDL. Positions have to rise from call to call.
  void add(position_t position, const certification_keys& keys, std::uint32_t sender = without_locks) {
    remember(position, keys, sender);
    if (position - young_->after >= limits_.positions || young_->keys.size() >= limits_.keys)
      begin_generation(position);
  }

  /// The index has forgotten all transactions up to this position, so their stored keys can be deleted.
  [[nodiscard]] position_t horizon() const noexcept { return old_->after; }
  /// The number of keys in both generations.
  [[nodiscard]] std::size_t size() const noexcept { return young_->keys.size() + old_->keys.size(); }

 protected:
  /// @cond
  // The single steps, for MariaDB's provider. That cannot store keys in the server's commits, and so has to
  // work with an index that lacks some of them.
  struct touch {
    position_t position = 0;
    std::uint32_t sender = without_locks;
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
    std::pmr::unordered_map<std::uint64_t, touches> keys{&memory};
  };

  [[nodiscard]] const certification_limits& limits() const noexcept { return limits_; }
  [[nodiscard]] generation& young() noexcept { return *young_; }
  [[nodiscard]] const generation& young() const noexcept { return *young_; }

  void clear(position_t upto) {
    young_ = std::make_unique<generation>(upto);
    old_ = std::make_unique<generation>(upto);
  }
  void begin_generation(position_t after) {
    old_ = std::exchange(young_, std::make_unique<generation>(after));
  }

  [[nodiscard]] certification check(const certification_keys& keys, position_t seen,
                                    std::uint32_t sender) const {
    certification found{certification_result::passed, horizon()};
    const auto waits = [&](position_t earlier) { found.depends_on = std::max(found.depends_on, earlier); };
    const auto excludes = [&](const touch& earlier) {
      if (earlier.position > seen && (sender == without_locks || earlier.sender != sender))
        found.result = certification_result::conflict;
      waits(earlier.position);
    };
    for (const auto hashes : {keys.shared, keys.reference})
      look_up(hashes, [&](const touches& earlier) {
        excludes(earlier.exclusive);
        waits(earlier.update.position);
      });
    look_up(keys.update, [&](const touches& earlier) {
      excludes(earlier.exclusive);
      excludes(earlier.update);
      waits(std::max(earlier.reference.position, earlier.shared));
    });
    look_up(keys.exclusive, [&](const touches& earlier) {
      excludes(earlier.exclusive);
      excludes(earlier.update);
      excludes(earlier.reference);
      excludes(earlier.other_reference);
      waits(earlier.shared);
    });
    return found;
  }

  void remember(position_t position, const certification_keys& keys, std::uint32_t sender) {
    const touch now{position, sender};
    auto& known = (position > young_->after ? young_ : old_)->keys;
    for (const std::uint64_t key : keys.shared) known[key].shared = position;
    for (const std::uint64_t key : keys.reference) {
      touches& earlier = known[key];
      if (earlier.reference.sender != sender) earlier.other_reference = earlier.reference;
      earlier.reference = now;
    }
    for (const std::uint64_t key : keys.update) known[key].update = now;
    for (const std::uint64_t key : keys.exclusive) known[key].exclusive = now;
  }
  /// @endcond

 private:
  template <typename Visit>
  void look_up(std::span<const std::uint64_t> hashes, const Visit& visit) const {
    for (const std::uint64_t key : hashes)
      for (const generation* known : {young_.get(), old_.get()})
        if (const auto found = known->keys.find(key); found != known->keys.end()) visit(found->second);
  }

  certification_limits limits_;
  std::unique_ptr<generation> young_, old_;
};

}  // namespace hauberk

// What this server has judged last, where the end of its process cannot take it: one page of a file that is
// mapped into memory (`os::map_file`), so that no transaction costs a system call. Whatever moment of it the
// disk has, it says what is true, or nothing.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <optional>

#include "hauberk/types.hpp"

namespace hauberk::wsrep {

/// Of all positions after `after` up to `upto`, which were refused.
struct judgements {
  uuid history;
  std::array<recovered_position, 3>
      older{};  ///< histories that it goes on from, newest first, each up to there
  position_t after = 0, upto = 0;
  std::deque<position_t> refused;

  void note(position_t at, bool is_refused);
  /// What came before is no longer known.
  void drop_upto(position_t at);
  /// What came behind is void.
  void cut(position_t at);
  /// The same up to `at`, and from there on another one.
  void fork(const uuid& fresh, position_t at);
  /// Back to what it shares with that history. False: that is none of these, or goes beyond what was judged.
  [[nodiscard]] bool return_to(const recovered_position& point);
  [[nodiscard]] std::optional<bool> is_refused(position_t at) const;

  bool operator==(const judgements&) const = default;
};

class judged_page {
 public:
  static constexpr std::size_t bytes = 4096;

  /// The page is these `bytes`. Without any, nothing is kept.
  void use(void* memory) noexcept { words_ = static_cast<std::uint64_t*>(memory); }
  /// Nothing where it is empty, torn, or of something else.
  [[nodiscard]] std::optional<judgements> load() const;
  /// From here on it has these, the newest ones if there are too many.
  void begin(const judgements& all);
  void note(position_t at, bool is_refused);

 private:
  /// There are two, written in turn, with what the newer one says of places that the older one does not use.
  struct head {
    std::uint64_t number = 0;  // the greater one counts
    position_t after = 0, upto = 0;
    std::uint64_t first = 0, end = 0;  // which refusals it has, counted since the file is there
    std::uint64_t sum = 0;             // of them
    uuid history;
    std::array<recovered_position, 3> older{};
    std::uint64_t check = 0;
  };
  static constexpr std::size_t words = bytes / 8, head_words = sizeof(head) / 8,
                               places = words - 2 * head_words;

 public:
  static constexpr std::size_t refusals_max = places - 1;

 private:
  void put(std::size_t word, std::uint64_t value);
  void add(position_t refused);
  void write_head();
  [[nodiscard]] std::uint64_t refusal(std::uint64_t number) const;
  [[nodiscard]] head head_at(std::size_t which) const;
  [[nodiscard]] head newest_head() const;
  [[nodiscard]] static std::uint64_t check_of(const head& one);
  [[nodiscard]] std::optional<judgements> content_of(const head& from) const;

  std::uint64_t* words_ = nullptr;
  head now_;
};

}  // namespace hauberk::wsrep

// Which commands have been applied, and their results. It is part of the replicated state, so all members
// decide alike whether a command is a repetition.
#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <list>
#include <optional>
#include <string>
#include <string_view>
#include <unordered_map>
#include <utility>

#include "hauberk/service.hpp"
#include "machine/envelope.hpp"

namespace hauberk::machine {

struct verdict {
  enum kind {
    done,        ///< now or before
    too_early,   ///< the command that it follows has not been applied
    too_late,    ///< the session has gone past it, and has no result for it
    no_session,  ///< never opened, or forgotten
  };
  kind what = done;
  std::string result{};
  bool is_new = false;  ///< it was applied just now
};

class sessions {
 public:
  // Members with other bounds would decide otherwise: a change needs a new format of `envelope`.
  static constexpr std::size_t count_max = 16'384;
  static constexpr std::size_t bytes_max = std::size_t{64} << 20U, result_bytes_max = bytes_max / 16;

  /// Has `state` apply the command if it is new and in turn.
  verdict apply(const envelope& head, std::string_view command, state_machine& state);
  /// The same for one that the program has seen before. No result: it was too large to keep.
  void replay(const envelope& head, std::optional<std::string_view> result);

  [[nodiscard]] bool may_have_had_commands() const;
  [[nodiscard]] std::string encode() const;
  /// Replaces all by what `encode` gave, and returns the annex that format 1 has among them. Throws for
  /// anything else.
  std::string decode(std::string_view from);

 private:
  struct session {
    std::uint64_t id = 0;
    std::uint64_t last = 0;  ///< number of the newest command that was applied
    std::deque<std::pair<std::uint64_t, std::string>> results{};  ///< with rising numbers
    bool is_bare = false;                                         ///< it is in `bare_`
  };

  /// Nothing: the command is new and in turn, and its session is the most recent one.
  std::optional<verdict> judge(const envelope& head);
  void finish(const envelope& head, std::optional<std::string_view> result);
  session& open(std::uint64_t id);
  session* use(std::uint64_t id);
  void keep(session& in, std::uint64_t number, std::string_view result);
  void drop_oldest_result(session& of);

  // The least recently used first. Those that have lost their results to the bound are older than the others.
  std::list<session> bare_, recent_;
  std::unordered_map<std::uint64_t, std::list<session>::iterator> by_id_;
  std::size_t bytes_ = 0;
};

}  // namespace hauberk::machine

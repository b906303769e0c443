// What the server does not tell a provider about the statement of the calling thread.
#pragma once

#include <cstdint>
#include <string>

#include "wsrep/server/exports.hpp"

namespace hauberk::wsrep {

/// By KILL, `max_statement_time` or a stop: it would fail at once.
[[nodiscard]] bool is_statement_killed(const server_exports& names);

struct statement_error {
  std::uint32_t code = 0;  ///< 0: it has not failed, or the server does not tell
  std::string text{};
};
/// At the end of a client's statement, or of an applier's under `reported_errors`.
[[nodiscard]] statement_error error_of_statement(const server_exports& names);

/// `wsrep_ignore_apply_errors`: which errors the server keeps from its provider.
struct ignored_errors {
  static constexpr unsigned needless_drops = 1, missing_rows = 2, all_ddl = 4;
  unsigned bits = 0;

  [[nodiscard]] static ignored_errors of(const server_exports& names);
  [[nodiscard]] bool has_needless_drops() const noexcept { return (bits & (needless_drops | all_ddl)) != 0; }
  [[nodiscard]] bool has_missing_rows() const noexcept { return (bits & missing_rows) != 0; }
  [[nodiscard]] bool has_all_ddl() const noexcept { return (bits & all_ddl) != 0; }
};

/// From now on `reported_errors` sees each error of the server, and so does `then` once the session has it.
void watch_errors(const server_exports& names, void (*then)(unsigned code) = nullptr);

/// An applier leaves no trace of an error that it has ignored. So while this lives, the server ignores no
/// error of DDL, and the provider decides (`core/apply_error.hpp`). One lives at a time, as DDL runs alone.
class reported_errors {
 public:
  explicit reported_errors(const server_exports& names);
  reported_errors(const reported_errors&) = delete;
  reported_errors& operator=(const reported_errors&) = delete;
  ~reported_errors();

  /// What the operator has set.
  [[nodiscard]] ignored_errors setting() const noexcept { return setting_; }

 private:
  friend void watch_errors(const server_exports& names, void (*then)(unsigned code));
  void stop_ignoring();
  static void before_error(unsigned code, const char* text, unsigned long flags);

  const server_exports& names_;
  ignored_errors setting_;
  bool has_skipped_ = false;  // by `slave_skip_errors`
};

/// False if its appliers may pass over DDL, or an error of it, unnoticed.
[[nodiscard]] bool can_compare_ddl(const server_exports& names);

}  // namespace hauberk::wsrep

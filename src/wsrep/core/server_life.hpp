// The state of a server, and what each event makes of it.
#pragma once

#include <cstdint>

namespace hauberk::wsrep {

/// As `wsrep_local_state` counts them.
enum class local_state : std::uint8_t { undefined, joiner, donor, joined, synced };

/// As the reader of the group's events knows it. The server is shown it later, in the order of the stream.
enum class quorum : std::uint8_t {
  none,    ///< and none is awaited: the server is outside the group, or its data cannot go on
  held,    ///< by the newest view
  hiccup,  ///< gone, and the server is not told yet
  lost,    ///< the server is told, and waits for it
  parted,  ///< the others have let it go: nothing that follows is for it
};

class alignas(8) server_life {
 public:
  // ---- by the server ----

  void connect();
  /// From here on it stays in the state `undefined`.
  void leave();
  void desync() { ++desyncs_; }
  /// False: it was not desynced.
  bool resync(bool is_behind);

  // ---- by the reader of the group's events ----

  /// A view with a quorum. True: the server had been without one.
  bool gain_quorum();
  /// Only while the quorum is held.
  void begin_hiccup();
  /// An operator's `desync` ends with it.
  void lose_quorum(bool is_awaited);
  /// It gets what it has missed, on its way into the group.
  void catch_up();
  /// It gets what it has missed during a hiccup.
  void fall_behind();
  void part();
  void end_stay() { quorum_ = quorum::none; }
  /// Around `is_holding`.
  void begin_holding() { is_holding_ = true; }
  void end_holding() { is_holding_ = false; }

  // ---- by the appliers ----

  void show_view(bool is_primary);
  void show_last_view();
  /// The folder says where the data are, and the last view follows at once.
  void come_to_rest() { is_at_rest_ = true; }
  /// It has nearly caught up. Only if `may_sync`.
  void sync();

  // ---- copies of the state ----

  /// Not of a server that is synced: that is shown a last view first.
  void begin_taking();
  void end_taking();
  void begin_giving() { ++givers_; }
  void end_giving();

  // ---- failures ----

  /// `is_inconsistent`: most servers have other data. True: this is its first failure.
  bool fail(bool is_inconsistent);
  /// It needs a copy, which a running server cannot take: its process ends once it is out of the group.
  void need_restart();

  /// A member that has holders is a donor.
  [[nodiscard]] local_state state() const;
  /// Who asked that nobody wait for this server: the scripts of a donor, and operators.
  [[nodiscard]] std::uint32_t holders() const { return givers_ + desyncs_; }
  [[nodiscard]] bool may_sync() const;

  [[nodiscard]] bool is(quorum which) const { return quorum_ == which; }
  /// Clients are served, or wait for the end of a hiccup.
  [[nodiscard]] bool counts_on_quorum() const { return is(quorum::held) || is(quorum::hiccup); }
  [[nodiscard]] bool awaits_quorum() const { return is(quorum::hiccup) || is(quorum::lost); }
  /// By the last view that the server was shown.
  [[nodiscard]] bool is_primary() const { return is_primary_; }

  /// The appliers get nothing yet, so the server does not open its tables, and can still take a copy.
  [[nodiscard]] bool is_holding() const { return is_holding_; }

  [[nodiscard]] bool has_failed() const { return health_ != health::sound; }
  [[nodiscard]] bool is_inconsistent() const { return health_ == health::inconsistent; }
  [[nodiscard]] bool is_leaving() const { return plan_ == plan::leaves; }
  [[nodiscard]] bool is_ending() const { return has_failed() || is_leaving(); }
  /// What the group orders next will be applied here.
  [[nodiscard]] bool goes_on() const { return counts_on_quorum() && !is_ending(); }
  [[nodiscard]] bool is_at_rest() const { return is_at_rest_; }
  [[nodiscard]] bool must_restart() const { return plan_ == plan::restarts; }

  /// Asserts what holds after each of the calls above.
  void check() const;
  bool operator==(const server_life&) const = default;

 private:
  enum class phase : std::uint8_t { out, joiner, joined, synced };
  enum class health : std::uint8_t { sound, failed, inconsistent };
  enum class plan : std::uint8_t { stays, restarts, leaves };

  void become(phase next);

  // Eight bytes, so that a transaction reads all of it without a lock.
  phase phase_ : 2 = phase::out;
  quorum quorum_ : 3 = quorum::none;
  health health_ : 2 = health::sound;
  bool is_primary_ : 1 = false;
  plan plan_ : 2 = plan::stays;
  bool is_holding_ : 1 = false;
  bool is_at_rest_ : 1 = false;
  std::uint16_t givers_ = 0;
  std::uint32_t desyncs_ = 0;
};

}  // namespace hauberk::wsrep

// A database server on a machine, from its start to its end: it joins with what its folder has, or takes a
// copy first, as provider.cpp and `group::join` have it do.
#pragma once

#include <deque>
#include <memory>
#include <optional>

#include "simulator/provider/stay.hpp"

namespace hauberk::simulator::provider {

struct backup {
  folder files;
  replica::record state_file;
};

class server {
 public:
  server(site& around, machine_index index, bool is_arbitrator);

  void start(bool founds);
  void stop();
  void kill();
  /// Also of a server that has stopped.
  void cut_power();
  void pause();
  void resume();
  /// Its appliers do nothing for so long.
  void stall(duration span) { stalled_until_ = time_.now() + span; }
  void write(bool is_ddl);
  /// It is down, and gets another folder.
  void restore(const backup& from);
  /// A snapshot of its volume.
  [[nodiscard]] backup back_up() const { return {disk_.now, home_.file()}; }

  [[nodiscard]] bool is_arbitrator() const { return is_arbitrator_; }
  [[nodiscard]] bool is_up() const { return is_arbitrator_ ? home_.is_running() : state_.has_value(); }
  /// Null unless it is in the group.
  [[nodiscard]] const stay* inside() const { return stay_.get(); }
  [[nodiscard]] bool is_synced() const { return stay_ && stay_->is_synced() && !is_paused_; }
  [[nodiscard]] const tables& data() const { return disk_.now.data; }

 private:
  /// Unless this process has ended by then; a paused one does it later.
  void after(duration wait, std::function<void()> what);
  void enter(const std::optional<recovered_position>& here, bool founds, const replica::view_ptr& copied_in);
  [[nodiscard]] std::optional<wsrep::rebuilt_index> rebuild(const recovered_position& here);
  void ask_for_copy(time_point until);
  void stand_in();
  void take_copy(machine_index from);
  [[nodiscard]] bool reaches(machine_index other) const;
  void soon(duration wait);
  void work();
  void read();
  void end(bool is_silent);

  site& around_;
  world& time_;
  machine& home_;
  machine_index index_;
  bool is_arbitrator_;
  base::random chance_;
  volume disk_;

  std::uint64_t life_ = 0;
  std::optional<wsrep::folder_state> state_;
  std::unique_ptr<stay> stay_;
  std::deque<replica::event> events_;
  std::optional<recovered_position> here_;  // what it joins with
  std::optional<wsrep::rebuilt_index> index_at_start_;
  time_point stalled_until_{};
  bool is_copy_ = false, is_paused_ = false, is_due_ = false;
  std::optional<position_t> cached_at_;  // where its tables were at its start, if only the cache had that
  bool was_cut_behind_start_ = false;
  bool has_left_for_copy_ = false;  // and has neither begun one nor been in a group since
  bool is_refused_ = false;         // the group has sent it for a copy
  bool stands_in_ = false;          // as an arbitrator, while it waits for that
};

}  // namespace hauberk::simulator::provider

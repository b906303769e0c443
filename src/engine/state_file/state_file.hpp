// The small file that survives a restart. It has the seat of this process and the newest views that it knew.
// It proves that this node's earlier seat is dead, since the file is locked as long as the process lives. It
// also says from which view the group can be re-formed (PROTOCOL 8).
//
// It has two slots that are written in turn, each with its checksum. A torn write costs the newer slot, never
// both. A full disk costs nothing, because the file never grows.
#pragma once

#include <unistd.h>

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "base/anchor_id.hpp"
#include "base/log.hpp"
#include "hauberk/result.hpp"
#include "mesh/messages.hpp"
#include "net/parent_only.hpp"
#include "replica/view.hpp"

namespace hauberk::engine {

struct saved_state {
  replica::record known;
  std::string name;        ///< of the member
  std::string group;       ///< empty in older files
  std::string configured;  ///< the policy as this node's options have it, without trust anchors
  bool is_safe = false;    ///< nobody else can be ahead: the group may be started anew from here
  /// What the application had taken, all of it, when this member left; nothing unless it left cleanly.
  recovered_position left_at;
  /// Of the last message by then, behind which came only views: an application may keep no more than that.
  /// 0 = not said, as in older files.
  position_t last_message = 0;
  position_t applied = 0;  ///< the same, of those that its application had applied
  /// Which anchors the fingerprints in the policies mean, without words: so that one that was renewed while
  /// this node was down is known again.
  std::vector<base::anchor_id> anchors{};
  std::vector<base::anchor_id> dropped{};  ///< the group has taken them out, and they are on file here
  bool had_restored_option = false;        ///< the process that wrote `known` ran with `pc.restored=yes`
  bool had_force_option = false;           ///< likewise, with `pc.bootstrap=force`
  std::string history_file{};  ///< of that process, relative to the folder of this file; empty = not said
  std::string secret{};        ///< by which the others know this node; empty in older files
  std::vector<mesh::admitted_node> roster{};  ///< by which it knows them, the newest last
  /// The application has passed or asked for its position in some run. If it starts without one, it has lost
  /// its state, and must not miss a message.
  bool keeps_position = false;
  std::uint64_t generation = 0;  ///< see `host::generation`

  bool operator==(const saved_state&) const = default;
};

class state_file {
 public:
  /// Opens or makes the file `path`, locks and reads it. Errors: bad_file (cannot be made, opened or written;
  /// locked by another process).
  static result<state_file> open(const std::string& path, const base::logger& log);

  /// What the file says to the node `name`, which may be running; nothing when it says nothing, or is another
  /// node's. With an empty name it may be any node's. Changes nothing. Errors: bad_file.
  static result<std::optional<saved_state>> look(const std::string& path, const std::string& name);

  state_file(state_file&& other) noexcept;
  ~state_file();

  /// What the file held when it was opened; nothing when it was new, empty or not to be read (logged).
  [[nodiscard]] const std::optional<saved_state>& found() const { return found_; }
  /// What the node `name` of `group` goes on from: what was found, unless it is another node's. Then that is
  /// kept aside, and the file begins anew.
  result<saved_state> past_of(const std::string& name, const std::string& group, const base::logger& log);
  [[nodiscard]] const std::string& path() const { return path_; }
  /// On the disk when this returns. Errors: bad_file; then the file says what it said before, or `what`.
  result<void> save(const saved_state& what);

 private:
  explicit state_file(std::string path) : path_(std::move(path)) {}
  result<void> load(bool is_new, const base::logger& log);
  /// Keeps what is in the file beside it, as `path().old`, and begins an empty one; `why` is for people.
  result<void> set_aside(const std::string& why, const base::logger& log);
  result<void> write_whole(const std::vector<char>& pages);

  int file_ = -1;
  net::parent_only mark_;
  pid_t owner_ = ::getpid();
  std::string path_;
  std::optional<saved_state> found_;
  std::uint64_t newest_ = 0;  // rises with each save; even ones lie in slot 0, odd ones in slot 1
};

}  // namespace hauberk::engine

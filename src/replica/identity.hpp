// What the owner tells a replica about its process, its files and its application's state as it starts.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "replica/messages.hpp"
#include "replica/past.hpp"
#include "replica/recovery/advice.hpp"
#include "replica/view.hpp"

namespace hauberk::replica {

/// Who this process is. `past` is the record of its predecessor from the state file, which proves that one's
/// seats dead.
struct identity {
  uuid process;
  std::string name;
  std::string address;
  std::uint8_t weight = 1;
  record past;
  protocols speaks = own_protocols;
  bool arbitrator = false;  ///< orders and votes, but keeps and delivers no payloads, and broadcasts none
  group_policy policy;      ///< number and text of what is in force here as it starts: what a founder brings
  std::string card;         ///< see `member`
  bool catches_up = false;  ///< its owner carries out `bring_history`
  /// The end of the owner's history file, if that continues what its application recovered; else nil.
  recovered_position on_file;
  bool has_unread_file = false;  ///< the owner cannot open that file, which may have more
  /// With nothing recovered the log is no use to it, wherever that begins. Its application is a database, so
  /// a group is not re-formed while a former member may have newer data (recovery.md).
  bool needs_copy = false;
  bool takes_copies = false;        ///< its owner asks members for them, and has no other way to get a state
  bool has_lost_state = false;      ///< with `needs_copy` and nothing recovered: its group has had messages
  position_t filed_upto = 0;        ///< with `has_lost_state`: the last message in its history file
  bool has_unplaced_state = false;  ///< with `needs_copy` and nothing recovered: it has data all the same
  /// With `needs_copy`: its predecessor was the last to leave, and this one is not told to bootstrap.
  bool has_left_last = false;
  bool may_bootstrap = true;  ///< without force, as far as its own files say
  /// Its predecessor was the last to leave, or has crashed, and its application may have had the messages up
  /// to here; else 0.
  position_t left_with = 0;
  file_state file{};  ///< of the owner's history file
  /// The last message that a keeper's file knew to be delivered when it was opened; position 0 = none.
  recovered_position delivered_on_file{};
  recovered_position message_on_file{};   ///< its very last one of the group in `past`; nil = none
  std::optional<file_mark> last_filed{};  ///< see `claim`
  /// The position of the application's state, and in which epoch that file has it; 0 = not known (AHEAD 6).
  boundary state_entry{};
  bool can_replay = false;           ///< its application can take entries without the help of other members
  uuid accepted_history{};           ///< see `record::terms`
  bool guards_state = false;         ///< its terms also hold if it was in no durable group
  bool ignores_split_brain = false;  ///< its owner chooses between two sides that were forced
  /// It would have a state file if it had been a member with its state: see `join::is_unproven`.
  bool has_to_prove_line = false;
  bool has_other_state = false;  ///< than it left with, so its state file proves nothing about that
  /// Another replication system has moved its position, which may thus be the highest and lack commits.
  bool has_foreign_state = false;
  bool is_unverified = false;  ///< no group is re-formed from its state, unless another node has as much
  /// False: a bootstrap or force here may stem from an option that was left in, and counts as
  /// `view::is_resumed`.
  bool overrules = true;
  /// As with Galera, members that leave one by one leave a single keeper that commits alone (DURABLE 6).
  bool lets_last_member_go_on = false;
  reader log_reader = reader::program;
};

}  // namespace hauberk::replica

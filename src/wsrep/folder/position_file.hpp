// grastate.dat, as Galera writes it and as scripts and operators read it: where the data in this folder are,
// once the server has stopped in order. While it runs the position stands at -1. `seqno` is the position of
// the tables, and a comment has that of the last message, with which the server joins.
#pragma once

#include <optional>
#include <string>

#include "wsrep/folder/folder_state.hpp"

namespace hauberk::wsrep {

class position_file {
 public:
  /// `tables`: their position when the server started, if that is known.
  explicit position_file(const std::string& folder, const std::optional<recovered_position>& tables = {})
      : tables_(tables),
        folder_(folder),
        path_(folder + "/grastate.dat"),
        outvoted_mark_(folder + "/hauberk.outvoted.gvwstate.dat"),
        copy_mark_(folder + "/" + copy_mark_name),
        tables_mark_(folder + "/" + tables_mark_name),
        doubt_path_(folder + "/hauberk.doubt.gvwstate.dat") {}

  /// Nothing where there is no such file, or nothing of this kind in it.
  [[nodiscard]] std::optional<saved_position> load() const;
  /// What it said at a regular stop, unless the server has run since.
  [[nodiscard]] std::optional<saved_position> load_of_stop() const;
  /// Its copy serves if it is gone.
  [[nodiscard]] std::optional<saved_position> load_or_copy() const;
  /// It names no history, as after a full disk, and an operator has written `safe_to_bootstrap: 1` into it.
  [[nodiscard]] bool has_only_consent() const;
  /// An operator has added `safe_to_bootstrap: 1` above the line that says 0. As with Galera, the last
  /// counts.
  [[nodiscard]] bool has_overruled_consent() const;
  /// Of what `load` has found: it may have replaced a file that told of a crash in a change of the schema.
  [[nodiscard]] bool may_hide_change(const std::optional<saved_position>& found) const;
  /// One of the causes for that: its copy does not rule out such a crash.
  [[nodiscard]] bool lacks_sound_copy(const std::optional<saved_position>& found) const;
  /// False where the disk refuses.
  [[nodiscard]] bool save(const saved_position& now) const;
  /// Right after that: which file, and the cause.
  [[nodiscard]] std::string why_not_saved() const;
  [[nodiscard]] const std::string& path() const noexcept { return path_; }
  [[nodiscard]] const std::string& doubt_path() const noexcept { return doubt_path_; }

 private:
  /// Neither provider has written it.
  [[nodiscard]] bool is_typed_anew(const std::optional<saved_position>& found) const;
  [[nodiscard]] bool clear_copy() const;
  [[nodiscard]] bool is_copy_in_doubt() const;
  [[nodiscard]] std::optional<saved_position> load(const std::string& path) const;

  std::optional<recovered_position> tables_;
  std::string folder_, path_;
  /// Operators write the tables' position into grastate.dat to save a copy, which is wrong for these data.
  std::string outvoted_mark_;
  /// Half a copy may have the donor's position, and operators remove or rewrite grastate.dat before they
  /// force.
  std::string copy_mark_, tables_mark_;
  /// A second copy of the file while it says "in doubt". After a crash, operators write grastate.dat anew
  /// with the tables' position, and the server would repeat a change of the schema. It is there after a
  /// regular stop, too: Galera may run on these tables next, and leave no other trace. And it is there
  /// while the file says "by hand". At other times it says "no doubt", so that its loss shows.
  std::string doubt_path_;
};

}  // namespace hauberk::wsrep

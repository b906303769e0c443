// Carries out the steps of the group's policy on this member (PROTOCOL 11). A prepared policy is loaded
// beside the one in force, off the strand. A link made with it to every member proves that this member can
// use it. Once it is activated, everything goes by it. A node outside the group goes by the group's trust
// anchors, too, and by the settings in which it follows the group: a former member in all that were not
// edited. For the strand only.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>

#include "engine/certificates/certificate_files.hpp"
#include "engine/state_file/kept_state.hpp"
#include "engine/strand.hpp"

namespace hauberk::engine {

/// Puts into force in `by` what a node begins with whose group had the policy `known`: that one, but for the
/// options that were edited since the node began last. `before` is what they said then, and `stated` what
/// they say now, both `as_stated`. Errors: refused, when that would be plaintext after TLS; as `guard::load`.
result<protection_ptr> load_known(guard& by, const std::string& known, const std::string& before,
                                  const std::string& stated);

class policy_steps : engine_part {
 public:
  /// What the engine does.
  struct actions {
    std::function<void()> use_policies;  ///< what is in force or prepared is something else now
    std::function<void()> enter_policy;  ///< the same, and it is another policy that is in force
    std::function<std::string()> obstacle_to_durability;
  };

  policy_steps(strand& strand, kept_state& kept, certificate_files& files, actions then)
      : engine_part(strand), kept_(kept), files_(files), then_(std::move(then)) {}

  /// Before the node starts: chooses the policy that it begins with, and notes it in `who`
  /// (policy_start.cpp). Errors: what keeps it from going on with the group's.
  result<void> begin(replica::identity& who);
  /// Goes by the policy of `what`.
  void follow(replica::view_ptr what);
  /// Of a member whose policy is another one than ours.
  void hear(const mesh::told_policy& told, bool is_dialled);
  /// A peer that this node has dialled has no TLS version, cipher or group in common with it.
  void try_other_policy();
  /// The policies differ only in settings that this node follows, and one of the two nodes is outside the
  /// group and will take them over.
  [[nodiscard]] bool is_settled_by_following(const mesh::told_policy& told) const;
  /// Proves that this member can carry out what is prepared, once it has a link made with it to every member
  /// of the newest view: in each run.
  void prove();
  /// All policies, certificates and files are new: what was said of them does not count any more.
  void forget_proof() { said_proof_.reset(); }
  void forget_declined() { declined_.clear(); }
  /// The options have other timeouts than at the node's last start.
  [[nodiscard]] bool is_timing_edited() const { return is_timing_edited_; }

 private:
  result<void> go_on_with(const replica::group_policy& known, const std::string& before,
                          const std::string& stated);
  void follow();
  void load(std::uint64_t prepared_in, const std::string& text);
  void hear_loaded(std::uint64_t prepared_in, result<void> done);
  void note_newest(const std::string& text, std::uint64_t number);
  [[nodiscard]] bool is_groups_policy(const mesh::told_policy& told) const;
  [[nodiscard]] std::string after_following(const mesh::told_policy& told) const;
  void adopt(const mesh::told_policy& told, const std::string& what);
  void hear_adopted(const std::string& text, const std::string& what, const result<void>& done);
  void enter();
  void follow_anchors();

  kept_state& kept_;
  certificate_files& files_;
  const actions then_;

  replica::view_ptr wanted_;               // has the policy to be followed
  bool is_loading_ = false;                // a part of it, off the strand
  std::uint64_t failed_in_ = 0;            // number of the view that prepared what this node cannot do
  std::optional<std::string> said_proof_;  // what was missing; empty = nothing
  std::string followed_;                   // the group's policy when this node was last in it
  std::string declined_;                   // a policy that was told, and is of no use here
  std::string stated_before_, stated_;     // see `load_known`
  std::string other_;         // of the saved policy and that of the options, the one not in force
  std::uint64_t number_ = 0;  // of the newest policy that this node knows
  base::time_point tries_other_at_{};
  bool is_timing_edited_ = false;
};

}  // namespace hauberk::engine

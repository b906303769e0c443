// Certificates and policy of this node: loaded, checked and exchanged as a whole, while any thread may ask
// for those in force, and for those of a policy that the group has prepared and not decided yet. What is
// wrong with new files leaves the old ones in force.
#pragma once

#include <chrono>
#include <condition_variable>
#include <cstdint>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "engine/settings.hpp"
#include "tls/context.hpp"

namespace hauberk::engine {

struct protection {
  std::uint64_t number = 0;  ///< rises with each that is loaded, from 1
  std::optional<tls::context> security;
  wire::compression compression;
  replica::flow_policy flow = replica::flow_policy::throttle;
  group_timing timing;
  std::string policy_text, policy_digest;
  std::string files;       ///< their state when they were read (`state_of`)
  std::string crl_digest;  ///< of what socket.ssl_crl had then; empty = no such file
};
using protection_ptr = std::shared_ptr<const protection>;

class guard {
 public:
  /// `settings` must outlive it.
  explicit guard(const settings& settings) : settings_(settings), local_(settings.common) {}

  /// Revocation lists of earlier are in this file, and what is in force goes into it. Before the first
  /// `load`.
  void keep_lists_in(std::string file);

  /// Reads and checks everything, as configured; from then on it is in force. Errors: bad_file,
  /// bad_certificate, bad_option.
  result<protection_ptr> load();
  /// The same by this policy instead, which the group has, with this node's files: of its trust anchors those
  /// are trusted that are on file. `settle_lists` afterwards, when all that is wanted is loaded.
  result<protection_ptr> load(const std::string& policy_text);

  struct reloaded {
    protection_ptr now;    ///< in force; nothing while the files need other anchors than are in force
    std::string obstacle;  ///< then: why
    std::string proposal;  ///< the policy with the anchors that are on file, where it is another one
    std::vector<base::anchor_id> on_file;  ///< those anchors
  };
  /// Reads the files again, for the policy in force. The anchors are the group's to change, and what is on
  /// file goes into force without them if it can. What is prepared is made again with them. Errors: as
  /// `load`; then nothing has changed. `is_asked`, by a person: then anchors that the group has dropped may
  /// come back from the files.
  result<reloaded> reload(bool is_asked = true);
  /// What `reload` would come to; nothing changes.
  [[nodiscard]] result<reloaded> try_reload();
  struct proposal {
    std::string text, from;  ///< policies: as it is to be, and in force here when that was made of it
    /// What the group is asked for. Errors: superseded, when the policy of `in` is another one than `from`: a
    /// member that has not followed the group yet has to look again.
    [[nodiscard]] result<replica::change> as_change(bool is_trial, const replica::view& in) const;
  };
  /// What the policy in force becomes with these options, if this node can carry it out. Errors: as `load`,
  /// refused.
  result<proposal> propose(const wish& options);
  /// False when another policy than `than` is not in force by then. Never on the engine's strand.
  bool wait_for_another(const std::string& than, std::chrono::steady_clock::time_point until);

  /// Loads what this policy needs, beside what is in force; trust anchors that are new in it have to be on
  /// file. `settle_lists` afterwards. Errors: as `load`, refused.
  result<protection_ptr> prepare(const std::string& policy_text);
  /// What was prepared is in force.
  void activate();
  /// What was prepared is not wanted.
  void drop();

  /// What came of a revocation list that somebody told of.
  enum class judgement {
    taken,     ///< it is the newest of its CA, and in force
    known,     ///< it is not
    declined,  ///< it cannot count here, without anybody's fault
    forged,    ///< no list of a CA of ours
  };
  struct judged_list {
    judgement what = judgement::known;
    base::list_id id{};    ///< of one that was taken or known
    std::string reason{};  ///< why not, otherwise; of one that is forged they follow "the list "
    std::uint64_t number =
        0;  ///< what is in force has it, or a higher one; links made before have lower ones
  };
  /// Judges a list that `teller` told. One that is taken is in force as if it had been in the file, by what
  /// is in force and by what is prepared, which have to take it both where they know its CA; no file is read
  /// for it.
  judged_list learn(const base::buffer& list, const std::string& teller);
  /// In force here, the newest of each issuer; not all may be told.
  [[nodiscard]] std::vector<tls::revocation_list> lists() const;
  /// A list of this issuer would count here.
  [[nodiscard]] bool takes_lists_of(const std::string& issuer) const;
  /// After loads: the log says which lists are in force, and which no longer, and the file has them.
  void settle_lists();

  // Trust anchors (guard_anchors.cpp).

  /// What is known of anchors that policies name and no file here has; and those that the group has dropped.
  void know_anchors(std::vector<base::anchor_id> all, std::vector<base::anchor_id> dropped);
  /// What a peer says of the anchors of its policy.
  void hear_anchors(std::vector<base::anchor_id> told);
  /// What a peer calls the anchors that it has: for people alone.
  void note_names(const std::vector<base::anchor_id>& told);
  /// `text` with a name to each fingerprint of an anchor that is known.
  [[nodiscard]] std::string with_names(std::string text) const;
  /// Which the policies in force and prepared have, as far as they are known.
  [[nodiscard]] std::vector<base::anchor_id> anchors() const;
  /// The same, and those on file here: for peers.
  [[nodiscard]] std::vector<base::anchor_id> anchors_to_tell() const;
  /// Those that the group has dropped and that are on file here.
  [[nodiscard]] std::vector<base::anchor_id> dropped_anchors() const;
  /// The policy in force has taken the place of `before`: what that had in addition is dropped.
  void drop_anchors(const std::string& before);
  /// The policy in force with the trust anchors that were on file when it was loaded: all of them and no
  /// other ones (`alone`), or in addition to its own. Those that were dropped stay out.
  [[nodiscard]] std::string with_file_anchors(bool alone) const;
  /// True, once, when the files are others than those that were loaded.
  [[nodiscard]] bool has_new_files();

  struct faces {
    protection_ptr now, prepared;

    /// Those of the two that are there and have TLS.
    [[nodiscard]] std::vector<protection_ptr> encrypted() const;
  };
  [[nodiscard]] faces both() const;
  /// What is in force; nothing before the first `load`.
  [[nodiscard]] protection_ptr current() const { return both().now; }
  [[nodiscard]] protection_ptr prepared() const { return both().prepared; }
  /// The same as settings, with this node's files.
  [[nodiscard]] common_settings in_force() const;

  /// From the next load on that file stands in the place of `which`.
  void set_file(std::string tls::settings::*which, std::string path);
  /// The files that `load` reads.
  [[nodiscard]] std::vector<std::string> files() const;

  /// The newest policy of the group that this node knows.
  void note_policy(std::string text, std::uint64_t number) {
    const std::lock_guard hold(mutex_);
    newest_policy_ = {std::move(text), number};
  }
  /// 0 for any other one.
  [[nodiscard]] std::uint64_t number_of(const std::string& policy) const {
    const std::lock_guard hold(mutex_);
    return policy == newest_policy_.first ? newest_policy_.second : 0;
  }

 private:
  struct told_list {
    base::buffer der;
    std::string from;              // for people
    std::string issuer{}, text{};  // once it was judged
  };

  [[nodiscard]] common_settings local() const;
  /// For that policy, with the anchors in force to choose from beside those on file. Of those that `agreed`
  /// has none needs to be there.
  [[nodiscard]] result<common_settings> settings_for(const std::string& policy_text,
                                                     const std::string& agreed) const;
  [[nodiscard]] result<protection> make(const common_settings& from) const;
  [[nodiscard]] result<protection> make(const std::string& policy_text, const std::string& agreed) const;
  [[nodiscard]] std::vector<base::anchor_id> names_of_anchors() const;
  [[nodiscard]] result<void> check_dropped(const std::string& policy_text) const;
  [[nodiscard]] std::string without_dropped(const std::string& policy_text) const;
  void forget_dropped();
  [[nodiscard]] result<reloaded> read_again(const protection& before, bool is_asked) const;
  result<protection_ptr> put(protection_ptr& where, result<protection> made);
  std::uint64_t replace(const protection_ptr& before, protection made);
  [[nodiscard]] std::vector<base::buffer> told() const;
  void follow_lists();
  void tell_lost(const told_list& one) const;

  const settings& settings_;
  std::string lists_file_;  // constant after `keep_lists_in`
  std::mutex loading_;      // one at a time, so that the number tells the newest
  mutable std::mutex mutex_;
  std::condition_variable changed_;  // faces_.now
  common_settings local_;            // as configured, with the files as they were set since
  faces faces_;
  std::pair<std::string, std::uint64_t> newest_policy_;
  std::uint64_t newest_ = 0;

  std::vector<base::anchor_id> known_anchors_, told_anchors_, dropped_anchors_, file_anchors_;
  std::map<std::string, std::string> names_;  // told for anchors, by fingerprint
  std::string looked_at_;                     // the state of files that were found to be new

  std::map<std::string, told_list> told_;  // by digest: what counts beside the files
  std::set<std::string> announced_;        // digests of those that the log knows to be in force
  std::set<std::string> saved_;            // and of those in the file
};

}  // namespace hauberk::engine

// Admission: which nodes may have a link with this one, and which visitors may change the group. A
// certificate of the CA is not enough for either (docs/security.md).
//
// A node is admitted by the first member that has a reason, and that member vouches for it to the others.
// Only a peer that dials is judged: this node dials no address but those that it lists, or has from admitted
// nodes. For any thread.
#pragma once

#include <map>
#include <mutex>
#include <optional>
#include <string>
#include <vector>

#include "engine/settings.hpp"

namespace hauberk::engine {

/// A peer that has passed the checks of its certificate and its hello.
struct applicant {
  const mesh::hello& hello;
  std::string host;                               ///< as the socket sees it
  const tls::certificate* certificate = nullptr;  ///< null without TLS
  const tls::context* security = nullptr;         ///< this node's
};

class roster {
 public:
  static constexpr base::duration invitation_lasts = std::chrono::hours(1);

  explicit roster(const node_options& options) : options_(options) {}

  /// With what the state file has, before any link. Errors: bad_file (there are no random numbers).
  result<void> begin(const std::string& secret, std::vector<mesh::admitted_node> admitted);
  /// Takes over gmcast.peers and gmcast.open.
  void use(const node_options& options);

  /// Empty if the peer may join, else why not.
  [[nodiscard]] std::string refusal_of(const applicant& peer) const;
  /// Host names in gmcast.peers. A peer at an address of one of them may join, too.
  [[nodiscard]] std::vector<std::string> listed_hosts() const;
  /// Empty if the visitor may change the group, else why not.
  [[nodiscard]] std::string change_refusal_of(const applicant& visitor) const;
  /// A node of that name is admitted, invited or evicted.
  [[nodiscard]] bool knows(const std::string& name) const;
  /// Every peer may join.
  [[nodiscard]] bool is_open() const;

  /// A link is up, so its peer is admitted from now on.
  void add(const mesh::hello& hello, const std::string& host,
           const std::optional<tls::certificate>& certificate);
  /// Admits the next node of that name.
  void invite(base::time_point now, const std::string& name);
  /// The node that has answered a dial has not admitted this one. Both may list each other, and see other
  /// addresses, as behind NAT. So it is admitted when it dials.
  void expect(base::time_point now, const std::string& secret_digest);
  /// The peer on that link vouches for these nodes, for as long as the link lasts.
  void hear(net::connection_id link, const mesh::peers& told);
  void remove_link(base::time_point now, net::connection_id link);
  /// Forgets evicted nodes.
  void follow(replica::view_ptr view);

  /// Fills in what the rosters of other nodes need.
  void introduce(mesh::hello& hello) const;
  /// The nodes that this one vouches for.
  [[nodiscard]] std::vector<mesh::admitted_node> to_tell() const;
  /// Ends old invitations. True, once, if the invitations have changed.
  [[nodiscard]] bool has_news(base::time_point now);

  // For the state file.
  [[nodiscard]] const std::string& secret() const { return secret_; }
  [[nodiscard]] std::vector<mesh::admitted_node> admitted() const;

 private:
  struct invitation {
    mesh::admitted_node node;
    base::time_point until;
    bool is_own = true;  ///< false: it was a peer's, and is not passed on, so that it ends
  };

  // With `mutex_` locked.
  void add_invitation(base::time_point now, const mesh::admitted_node& node);
  [[nodiscard]] mesh::admitted_node self() const;
  template <typename Predicate>
  [[nodiscard]] bool has_any(Predicate matches) const;
  [[nodiscard]] bool is_banned(const std::string& name) const;
  [[nodiscard]] bool has_banned_certificate(const applicant& peer) const;
  [[nodiscard]] bool has_no_list() const;
  [[nodiscard]] bool is_listed_name(const std::string& name) const;
  [[nodiscard]] bool has_members_credentials(const applicant& peer) const;
  [[nodiscard]] bool is_at_listed_address(const applicant& peer) const;

  const node_options& options_;
  std::string secret_, secret_digest_;  // constant after `begin`

  mutable std::mutex mutex_;
  bool is_open_by_option_ = false;
  net::allow_list listed_;                     // the hosts of gmcast.peers, in lower case
  std::vector<mesh::admitted_node> admitted_;  // the newest last
  std::vector<invitation> invitations_;
  std::map<net::connection_id, std::vector<mesh::admitted_node>> vouched_;
  replica::view_ptr view_;
  bool has_news_ = false;
};

}  // namespace hauberk::engine

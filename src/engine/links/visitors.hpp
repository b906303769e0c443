// Visitors: connections that make one request and are neither member nor peer. Mesh and replica do not
// know of them. Each may look, but only one that the roster knows may change anything. For the strand only.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "engine/calls/changes.hpp"
#include "engine/certificates/certificate_files.hpp"
#include "engine/founding.hpp"
#include "engine/inbox.hpp"
#include "engine/links/greetings.hpp"
#include "engine/links/roster.hpp"
#include "engine/status/matrix.hpp"
#include "engine/status/self_report.hpp"
#include "engine/strand.hpp"

namespace hauberk::engine {

class visitors : engine_part {
 public:
  visitors(strand& strand, changes& changes, matrix& matrix, const self_report& report, const founding& start,
           roster& roster, certificate_files& files, const greetings& greetings)
      : engine_part(strand),
        changes_(changes),
        matrix_(matrix),
        report_(report),
        start_(start),
        roster_(roster),
        files_(files),
        greetings_(greetings) {}

  void welcome(const link_up& one);
  /// False: this is no visitor's link.
  bool hear(net::connection_id id, const std::vector<wire::message>& batch);
  /// The same.
  bool remove(net::connection_id id) { return all_.erase(id) != 0; }
  /// This node goes by another policy now: some wait for that.
  void note_policy();

 private:
  struct visitor {
    std::string name;
    std::string change_refusal;  // empty: it may change the group
    std::optional<mesh::visitor_request> wanted{};
    int tries = 0;       // made again, since the policy was changed meanwhile
    bool waits = false;  // for this node to follow the group
  };
  void hear(net::connection_id id, visitor& who, const wire::message& said);
  void load_files(net::connection_id id, const visitor& who, bool is_trial);
  void change_member(net::connection_id id, const visitor& who, const wish& wanted, bool is_trial);
  void change_policy(net::connection_id id, visitor& who);
  bool change_policy_again(net::connection_id id, visitor& who);
  /// Asks the group for what `make` makes of the view in force; the visitor gets the answer.
  void ask_group(net::connection_id id, const changes::maker_t& make);
  void tell_settings(net::connection_id id);
  void tell_matrix(net::connection_id id);
  void answer(net::connection_id id, const result<std::string>& what);
  void say(net::connection_id id, const wire::message& said);

  changes& changes_;
  matrix& matrix_;
  const self_report& report_;
  const founding& start_;
  roster& roster_;
  certificate_files& files_;
  const greetings& greetings_;
  std::map<net::connection_id, visitor> all_;
};

}  // namespace hauberk::engine

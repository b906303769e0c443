// One request to a running member, over a visitor's link (see proto/README.md): greeted with the node's own
// certificate, one request, one answer.
#pragma once

#include <chrono>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "hauberk/config.hpp"
#include "tool/client/caller.hpp"
#include "tool/client/conversation.hpp"
#include "tool/commands.hpp"
#include "tool/doctor/visit.hpp"
#include "wire/node_report.hpp"

namespace hauberk::tool {

/// Who asks, and whom.
struct asking {
  visitor who;
  std::string address;
};

/// Where the node of these options listens, seen from its own machine.
[[nodiscard]] std::string address_of(const config::values& node);

/// As the node of these options; `peer` empty: that node itself. Errors: bad_file, bad_certificate.
[[nodiscard]] result<asking> asking_with(const config& options, const std::string& peer);
/// The same as a command line says it.
[[nodiscard]] result<asking> asking_with(const question& what);

/// Asks for the link matrix. `report`: what else, such as `wire::node_report_wanted`.
[[nodiscard]] mesh::visitor_request links_wish(std::string_view report = {});

struct answer {
  mesh::visitor_answer last{};
  std::vector<mesh::member_report> members{};  ///< where the link matrix was asked for
  std::string name;                            ///< of the member that answers
  uuid process{};                              ///< the same
  std::optional<wire::node_report> report{};   ///< where it was asked for
  mesh::hello greeting{};
  std::optional<tls::certificate> shown{};  ///< nothing in a plaintext group
};

/// Errors: whatever kept it from asking, or from being answered within `patience` of asking.
[[nodiscard]] result<answer> ask(const asking& with, const mesh::visitor_request& wish,
                                 std::chrono::milliseconds patience);
/// The same over a connection that the caller has made.
[[nodiscard]] result<answer> ask_over(caller line, const visitor& who, const mesh::visitor_request& wish,
                                      std::chrono::milliseconds patience);

/// Asks for the link matrix, which only a member in a view has. An error names the address.
[[nodiscard]] result<answer> ask_for_links(const asking& with, std::chrono::milliseconds patience);

/// A stream that the application of that member has accepted. It may send any amount.
[[nodiscard]] result<std::unique_ptr<conversation>> open_stream(asking with, const std::string& member,
                                                                const std::string& purpose);
/// For a message of the peer that is no answer.
[[nodiscard]] error unexpected(const wire::message& got);

/// `key="value"` as a line, in the grammar of options.
[[nodiscard]] std::string assignment(const std::string& key, const std::string& value);

/// The errc that an answer has, also from a version with more of them.
[[nodiscard]] errc reason_of(const mesh::visitor_answer& said);

}  // namespace hauberk::tool

#include "wsrep/server/gtid_counter.hpp"

#include <string_view>
#include <utility>

namespace hauberk::wsrep {

gtid_counter::gtid_counter(gtid_exports names) : names_(std::move(names)) {
  if (!names_.lacks.empty() || !is_on()) return;

  // Nothing is written into the counter unless the server's own function puts the domain where it is
  // expected.
  const std::uint32_t variable = *names_.domain_variable, before = names_.origin->domain;
  set_domain(~before);
  const bool is_as_expected = names_.origin->domain == ~before;
  set_domain(is_as_expected ? before : variable);
  *names_.domain_variable = variable;
  if (!is_as_expected) names_.lacks = "wsrep_gtid_server";
}

gtid_origin gtid_counter::configured() const noexcept {
  return {*names_.domain_variable, static_cast<std::uint32_t>(*names_.server_id)};
}

bool gtid_counter::is_founder() const noexcept {
  return *names_.is_new_cluster ||
         (*names_.cluster_address != nullptr && *names_.cluster_address == std::string_view("gcomm://"));
}

std::optional<binlog_gtid> gtid_counter::recovered() const {
  const std::string_view text = *names_.start_position == nullptr ? "" : *names_.start_position;
  const std::size_t comma = text.find(',');
  const auto found = comma == text.npos ? std::nullopt : binlog_gtid::parse(text.substr(comma + 1));
  return found && found->origin.server != 0 ? found : std::nullopt;
}

void gtid_counter::set_domain(std::uint32_t domain) const {
  *names_.domain_variable = domain;
  names_.take_domain(nullptr, nullptr, 0);
}

void gtid_counter::set(const gtid_origin& to) const {
  set_domain(to.domain);
  if (to.server != 0) names_.origin->server = to.server;
}

// Of the position before the comma the server makes no use once it has loaded the provider.
bool gtid_counter::set(const binlog_gtid& to) const {
  set(to.origin);
  return names_.take_position != nullptr &&
         !names_.take_position(("00000000-0000-0000-0000-000000000000:-1," + to.text()).c_str());
}

std::optional<binlog_gtid> gtid_counter::in_tables() const {
  const binlog_gtid found = names_.in_tables();
  return found.origin.server != 0 ? std::optional(found) : std::nullopt;
}

std::uint64_t gtid_counter::last_logged() const {
  binlog_gtid logged{origin(), 0};
  return names_.last_logged(&logged) ? logged.number : 0;
}

}  // namespace hauberk::wsrep

#include "wsrep/gtids/gtid_counter.hpp"

#include <dlfcn.h>

#include <charconv>
#include <type_traits>

namespace hauberk::wsrep {

std::string binlog_gtid::text() const {
  return std::to_string(origin.domain) + "-" + std::to_string(origin.server) + "-" + std::to_string(number);
}

std::optional<binlog_gtid> binlog_gtid::parse(std::string_view text) {
  const char* at = text.data();
  const char* const end = at + text.size();
  const auto read = [&](auto& into) {
    const auto got = std::from_chars(at, end, into);
    at = got.ptr;
    return got.ec == std::errc();
  };
  const auto dash = [&] { return at != end && *at++ == '-'; };
  binlog_gtid made;
  const bool is_whole =
      read(made.origin.domain) && dash() && read(made.origin.server) && dash() && read(made.number);
  return is_whole && at == end ? std::optional(made) : std::nullopt;
}

void* gtid_counter::find_in_process(const char* name) { return ::dlsym(RTLD_DEFAULT, name); }

gtid_counter::gtid_counter(const finder& find) {
  const auto may_have = [&](auto& into, const char* name) {
    into = reinterpret_cast<std::remove_reference_t<decltype(into)>>(find(name));
  };
  const auto need = [&](auto& into, const char* name) {
    may_have(into, name);
    if (into == nullptr && lacks_.empty()) lacks_ = name;
  };
  need(is_on_, "wsrep_gtid_mode");
  need(is_new_cluster_, "wsrep_new_cluster");
  need(cluster_address_, "wsrep_cluster_address");
  need(start_position_, "wsrep_start_position");
  need(server_id_, "server_id");
  need(domain_variable_, "wsrep_gtid_domain_id");
  need(origin_, "wsrep_gtid_server");
  need(take_domain_, "_Z27wsrep_gtid_domain_id_updateP7sys_varP3THD13enum_var_type");
  need(in_tables_, "_Z23wsrep_get_SE_checkpointI19wsrep_server_gtid_tET_v");
  need(read_again_, "_Z15wsrep_init_gtidv");
  may_have(take_position_, "_Z25wsrep_start_position_initPKc");
  if (!lacks_.empty() || !is_on()) return;

  // Nothing is written into the counter unless the server's own function puts the domain where it is
  // expected.
  const std::uint32_t variable = *domain_variable_, before = origin_->domain;
  set_domain(~before);
  const bool is_as_expected = origin_->domain == ~before;
  set_domain(is_as_expected ? before : variable);
  *domain_variable_ = variable;
  if (!is_as_expected) lacks_ = "wsrep_gtid_server";
}

gtid_origin gtid_counter::configured() const noexcept {
  return {*domain_variable_, static_cast<std::uint32_t>(*server_id_)};
}

bool gtid_counter::is_founder() const noexcept {
  return *is_new_cluster_ ||
         (*cluster_address_ != nullptr && *cluster_address_ == std::string_view("gcomm://"));
}

std::optional<binlog_gtid> gtid_counter::recovered() const {
  const std::string_view text = *start_position_ == nullptr ? "" : *start_position_;
  const std::size_t comma = text.find(',');
  const auto found = comma == text.npos ? std::nullopt : binlog_gtid::parse(text.substr(comma + 1));
  return found && found->origin.server != 0 ? found : std::nullopt;
}

void gtid_counter::set_domain(std::uint32_t domain) const {
  *domain_variable_ = domain;
  take_domain_(nullptr, nullptr, 0);
}

void gtid_counter::set(const gtid_origin& to) const {
  set_domain(to.domain);
  if (to.server != 0) origin_->server = to.server;
}

// Of the position before the comma the server makes no use once it has loaded the provider.
bool gtid_counter::set(const binlog_gtid& to) const {
  set(to.origin);
  return take_position_ != nullptr &&
         !take_position_(("00000000-0000-0000-0000-000000000000:-1," + to.text()).c_str());
}

std::optional<binlog_gtid> gtid_counter::in_tables() const {
  const binlog_gtid found = in_tables_();
  return found.origin.server != 0 ? std::optional(found) : std::nullopt;
}

}  // namespace hauberk::wsrep

#include "engine/policy/policy.hpp"

#include <algorithm>
#include <array>
#include <charconv>

#include "base/format.hpp"
#include "base/options.hpp"
#include "tls/policy.hpp"

namespace hauberk::engine {
namespace {

constexpr std::array<std::string_view, 3> algorithms = {"none", "lz4", "zstd"};
constexpr std::string_view flow_key = "gcs.fc_policy", durable_key = "pc.durable", tls_key = "socket.ssl",
                           compression_key = "socket.ssl_compression", anchors_key = "socket.ssl_anchors";

bool set_compression(wire::compression& to, std::string_view value) {
  const std::string_view name = value.substr(0, value.find(':'));
  const auto at = std::ranges::find(algorithms, name);
  if (at == algorithms.end()) return false;
  to.how = static_cast<wire::algorithm>(at - algorithms.begin());
  to.level = 0;
  if (name.size() == value.size()) return true;
  value.remove_prefix(name.size() + 1);
  const auto done = std::from_chars(value.data(), value.data() + value.size(), to.level);
  return done.ec == std::errc() && done.ptr == value.data() + value.size() && to.level >= 1 && to.level <= 19;
}

bool set_flow(replica::flow_policy& to, std::string_view value) {
  const auto at = std::ranges::find(replica::flow_policy_names, value);
  if (at == replica::flow_policy_names.end()) return false;
  to = static_cast<replica::flow_policy>(at - replica::flow_policy_names.begin());
  return true;
}

constexpr std::array<std::pair<std::string_view, base::duration group_timing::*>, 2> timing_keys{
    {{"evs.keepalive_period", &group_timing::keepalive_period},
     {"evs.suspect_timeout", &group_timing::suspect_timeout}}};

/// `text` with that value of `key`, or without the key. A text that is no policy stays as it is.
std::string with_value(std::string_view text, std::string_view key, const std::optional<std::string>& value) {
  auto made = tls::read_policy(text);
  if (!made) return std::string(text);
  made->erase(std::string(key));
  if (value) made->emplace(key, *value);
  return tls::policy_text_of(*made);
}

}  // namespace

result<wish> read_wish(std::string_view text) {
  auto read = base::options::parse(text);
  if (!read) return read.error();
  if (read->empty()) return error(errc::bad_option, "no option to change was named");
  wish made;
  for (auto& one : *read) made.emplace_back(std::move(one.key), std::move(one.value));
  return made;
}

std::string policy_of(const common_settings& from, const std::optional<tls::context>& security) {
  tls::policy_fields made;
  if (security) {
    if (auto read = tls::read_policy(security->policy_text())) made = std::move(*read);
  } else {
    made.emplace(tls_key, "no");
  }
  made.emplace(flow_key, replica::flow_policy_names[static_cast<std::size_t>(from.flow)]);
  const wire::compression& by = from.compression;
  made.emplace(compression_key, std::string(algorithms[static_cast<std::size_t>(by.how)]) +
                                    (by.level != 0 ? ":" + std::to_string(by.level) : ""));
  for (const auto& [key, which] : timing_keys)  // the default says nothing, as before there was a choice
    if (from.timing.*which != group_timing().*which)
      made.emplace(key, base::options::text_of(from.timing.*which));
  if (from.is_durable) made.emplace(durable_key, "yes");
  return tls::policy_text_of(made);
}

result<common_settings> with_policy(common_settings local, std::string_view text) {
  auto wanted = tls::read_policy(text);
  if (!wanted) return wanted.error();
  const auto bad = [](const std::string& what) {
    return error(errc::bad_option, "the group's policy " + what +
                                       ", which this node does not understand: is it of another version?");
  };
  const auto mode = wanted->find(tls_key);
  const auto flow = wanted->find(flow_key), compression = wanted->find(compression_key);
  for (const auto& [at, key] : {std::pair{mode, tls_key}, {flow, flow_key}, {compression, compression_key}})
    if (at == wanted->end()) return bad("has no " + std::string(key));
  if (mode->second != "yes" && mode->second != "no") return bad("has socket.ssl=" + mode->second);
  if (!set_flow(local.flow, flow->second)) return bad("has gcs.fc_policy=" + flow->second);
  if (!set_compression(local.compression, compression->second))
    return bad("has socket.ssl_compression=" + compression->second);
  local.is_encrypted = mode->second == "yes";
  wanted->erase(flow);
  wanted->erase(compression);
  const auto durable = wanted->extract(std::string(durable_key));
  local.is_durable = !durable.empty();
  if (local.is_durable && durable.mapped() != "yes") return bad("has pc.durable=" + durable.mapped());
  local.timing = {};
  for (const auto& [key, which] : timing_keys) {
    const auto line = wanted->extract(std::string(key));
    if (line.empty()) continue;
    const auto read = base::options::parse_duration(line.mapped());
    if (!read || *read < std::chrono::milliseconds(1) || *read > std::chrono::hours(1))
      return bad("has " + std::string(key) + "=" + line.mapped());
    local.timing.*which = *read;
  }
  if (!local.is_encrypted) {
    if (wanted->size() > 1) return bad("has " + wanted->rbegin()->first + " beside socket.ssl=no");
    return local;
  }
  auto read = tls::with_policy(std::move(local.security), tls::policy_text_of(*wanted));
  if (!read) return read.error();
  local.security = std::move(*read);
  return local;
}

std::string without_anchors(std::string_view text) { return with_value(text, anchors_key, std::nullopt); }

std::string with_edits(std::string_view known, std::string_view before, std::string_view now) {
  auto made = tls::read_policy(known), was = tls::read_policy(before), is = tls::read_policy(now);
  if (!made || !was || !is) return std::string(known);
  const bool is_news = is_encrypted(before) || !is_encrypted(known);  // what the options say of TLS
  const auto is_edit = [&](const auto& line, const tls::policy_fields& other) {
    const auto& [key, value] = line;
    const auto at = other.find(key);
    return (at == other.end() || at->second != value) &&
           (is_news || key == compression_key || !key.starts_with(tls_key));
  };
  for (const auto& line : *was)
    if (is_edit(line, *is) && line.first != durable_key) made->erase(line.first);
  for (const auto& line : *is)
    if (is_edit(line, *was)) made->insert_or_assign(line.first, line.second);
  std::erase_if(*made, [](const auto& line) { return line.first == durable_key && line.second == "no"; });
  return tls::policy_text_of(*made);
}

std::string with_anchors(std::string_view text, std::string_view from) {
  auto made = tls::read_policy(text), other = tls::read_policy(from);
  if (!made || !other) return std::string(text);
  if (const auto at = other->find(anchors_key); at != other->end())
    made->insert_or_assign(at->first, at->second);
  return tls::policy_text_of(*made);
}

std::string with_timing(std::string_view text, std::string_view from) {
  auto made = tls::read_policy(text), other = tls::read_policy(from);
  if (!made || !other) return std::string(text);
  for (const auto& [key, which] : timing_keys) {
    made->erase(std::string(key));
    made->insert(other->extract(std::string(key)));
  }
  return tls::policy_text_of(*made);
}

std::string with_durability(std::string_view text, std::string_view from) {
  if (replica::wants_durability(from)) return with_value(text, durable_key, "yes");
  return with_value(text, durable_key, std::nullopt);
}

std::string as_stated(std::string_view configured, bool follows_durability) {
  if (follows_durability) return with_value(configured, durable_key, std::nullopt);
  return with_value(configured, durable_key, replica::wants_durability(configured) ? "yes" : "no");
}

std::vector<std::string> anchors_of(std::string_view text) {
  const auto read = tls::read_policy(text);
  if (!read) return {};
  const auto at = read->find(anchors_key);
  return at == read->end() ? std::vector<std::string>() : base::options::split_list(at->second);
}

std::string with_anchor_list(std::string_view text, const std::set<std::string>& fingerprints) {
  return with_value(text, anchors_key, base::join(fingerprints, ","));
}

bool is_encrypted(std::string_view text) {
  return ("\n" + std::string(text)).find("\nsocket.ssl=yes\n") != std::string::npos;
}

}  // namespace hauberk::engine

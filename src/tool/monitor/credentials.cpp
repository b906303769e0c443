#include "tool/monitor/credentials.hpp"

#include <ctime>
#include <utility>

#include "api/options/values.hpp"
#include "engine/certificates/watch.hpp"

namespace hauberk::tool::monitor {
namespace {

/// Unchanged files can become usable, too: a certificate may not have been valid yet.
constexpr auto reload_retry = std::chrono::seconds(10);

/// The TLS module names a node's options, where this command has flags.
std::string with_flag_names(std::string text) {
  for (const std::string file : {"cert", "key", "ca", "crl"}) {
    const std::string option = "socket.ssl_" + file;
    for (auto at = text.find(option); at != std::string::npos; at = text.find(option, at))
      text.replace(at, option.size(), "--tls-" + file);
  }
  return text;
}

}  // namespace

credentials::credentials(config options, const monitor_request& request) : options_(std::move(options)) {
  web_settings_.cert_file = request.tls_cert;
  web_settings_.key_file = request.tls_key;
  web_settings_.ca_file = request.tls_ca;
  web_settings_.crl_file = request.tls_crl;
  const config::values& node = options_.inside();
  for (const tls::settings* files : {&node.security, &std::as_const(web_settings_)})
    paths_.insert(paths_.end(),
                  {files->cert_file, files->key_file, files->ca_file, files->crl_file, files->password_file});
  if (!node.state_dir.empty()) paths_.push_back(node.state_dir + "/" + node.state_file);  // has the policy
}

result<void> credentials::load() {
  state_of_files_ = engine::state_of(paths_);
  loaded_at_ = std::chrono::steady_clock::now();
  auto node = asking_with(options_, "");
  if (node) identity_ = std::move(*node);
  const auto web = load_web();
  return node ? web : node.error();
}

result<void> credentials::load_web() {
  if (web_settings_.cert_file.empty()) return {};
  auto loaded = tls::context::load(web_settings_, std::time(nullptr), {});
  if (!loaded) return error(loaded.error().code, with_flag_names(loaded.error().text));
  const std::lock_guard lock(mutex_);
  web_ = std::move(*loaded);
  return {};
}

bool credentials::refresh(const logger& log) {
  const bool is_retry = !problem_.empty() && std::chrono::steady_clock::now() > loaded_at_ + reload_retry;
  if (!is_retry && engine::state_of(paths_) == state_of_files_) return false;
  const std::string before = fingerprints();
  const auto loaded = load();
  problem_ = loaded ? "" : loaded.error().text;
  if (fingerprints() == before) return false;
  log(log_level::info, "loaded new certificates or group settings");
  return true;
}

std::string credentials::fingerprints() const {
  std::string all = identity_.who.mine.policy_digest;
  for (const auto& context : {identity_.who.security, web_context()})
    if (context) all += context->own().fingerprint;
  return all;
}

own_certificates credentials::files() const {
  own_certificates own;
  if (identity_.who.security) own.node = identity_.who.security->own();
  if (const auto web = web_context()) own.web = web->own();
  own.problem = problem_;
  return own;
}

std::optional<tls::context> credentials::web_context() const {
  const std::lock_guard lock(mutex_);
  return web_;
}

}  // namespace hauberk::tool::monitor

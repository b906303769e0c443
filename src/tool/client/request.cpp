#include "tool/client/request.hpp"

#include <ctime>
#include <limits>
#include <utility>
#include <variant>

#include "api/options/values.hpp"
#include "base/limits.hpp"
#include "base/options.hpp"
#include "link/greeting.hpp"
#include "tool/options.hpp"

namespace hauberk::tool {
namespace {

/// The peer's hello.
result<mesh::hello> greet(const visitor& who, conversation& with, bool only_looks) {
  mesh::hello mine = who.mine;
  if (only_looks) mine.secret.clear();  // a monitor goes on asking at addresses that members have left
  with.set_patience(who.patience);
  if (auto done = with.secure(); !done) return done.error();
  if (auto done = with.say(mine); !done) return done.error();
  const auto greeting = with.next_message();
  if (!greeting)
    return error(greeting.error().code,
                 greeting.error().text +
                     (who.security ? "" : "; if it speaks TLS by now, say so: --options socket.ssl=yes"));
  const auto* theirs = std::get_if<mesh::hello>(&*greeting);
  if (theirs == nullptr) return unexpected(*greeting);
  const auto peer = with.peer();
  const link::channel through{who.security ? &*who.security : nullptr, peer ? &*peer : nullptr};
  if (const auto why = link::check_hello(who.mine, *theirs, through)) return error(why->code, why->here);
  if (auto done = with.say(mesh::welcome{}); !done) return done.error();
  return *theirs;
}

}  // namespace

std::string address_of(const config::values& node) {
  auto where = base::options::parse_address(node.listen.front());
  const std::uint16_t port = where->port.value_or(usual_port);
  if (where->host == "::" || where->host.empty()) where->host = "localhost";
  if (where->host == "0.0.0.0") where->host = "127.0.0.1";
  return base::options::join_address(where->host, port);
}

result<asking> asking_with(const config& options, const std::string& peer) {
  const config::values& node = options.inside();
  own_policy by = own_policy_of(options, node.state_dir);
  if (by.problem) by = own_policy_of(options, "");  // it may do for a question
  if (by.problem) return *by.problem;
  asking made{visitor_of(options, std::move(by), std::time(nullptr)), peer.empty() ? address_of(node) : peer};
  made.who.mine.is_visitor = true;
  made.who.mine.address.clear();
  return made;
}

result<asking> asking_with(const question& what) {
  const auto node = read_options(what.config_file, what.options);
  if (!node) return node.error();
  return asking_with(*node, what.peer);
}

mesh::visitor_request links_wish(std::string_view report) {
  mesh::visitor_request wish;
  wish.asks_links = true;
  wish.options = report;
  return wish;
}

result<answer> ask(const asking& with, const mesh::visitor_request& wish,
                   std::chrono::milliseconds patience) {
  auto line = caller::dial(with.address, with.who.dial_patience);
  if (!line)
    return error(line.error().code, "cannot be reached: " + line.error().text +
                                        " (is that node running? --peer asks another one)");
  return ask_over(std::move(*line), with.who, wish, patience);
}

result<answer> ask_over(caller line, const visitor& who, const mesh::visitor_request& wish,
                        std::chrono::milliseconds patience) {
  conversation open(std::move(line), who.security, who.mine);
  const auto hello = greet(who, open, wish.asks_links);
  if (!hello) return hello.error();
  if (auto done = open.say(wish); !done) return done.error();
  open.set_patience(patience);
  answer made{.name = hello->name, .process = hello->process, .greeting = *hello, .shown = open.peer()};
  for (;;) {
    auto said = open.next_message();
    if (!said && wish.asks_links) return said.error();
    if (!said)
      return error(said.error().code,
                   said.error().text + "; the members' logs say whether the change was made");
    if (auto* one = std::get_if<mesh::member_report>(&*said);
        one != nullptr && made.members.size() < base::limits::members_max) {
      made.members.push_back(std::move(*one));
    } else if (auto* report = std::get_if<wire::node_report>(&*said); report != nullptr && !made.report) {
      made.report = std::move(*report);
    } else if (auto* last = std::get_if<mesh::visitor_answer>(&*said)) {
      made.last = std::move(*last);
      return made;
    } else {
      return unexpected(*said);
    }
  }
}

result<answer> ask_for_links(const asking& with, std::chrono::milliseconds patience) {
  auto said = ask(with, links_wish(), patience);
  if (!said) return error(errc::refused, with.address + ": " + said.error().text);
  if (const errc reason = reason_of(said->last); reason != errc::ok)
    return error(reason, with.address + ": " + link::printable(said->last.text));
  return said;
}

error unexpected(const wire::message& got) {
  if (const auto* refused = std::get_if<mesh::goodbye>(&got))
    return {errc::refused, "the peer says: " + link::printable(refused->text)};
  return {errc::refused, "the peer sent a frame out of turn: is it of this version?"};
}

result<std::unique_ptr<conversation>> open_stream(asking with, const std::string& member,
                                                  const std::string& purpose) {
  with.who.mine.is_stream = true;
  with.who.mine.purpose = purpose;
  auto line = caller::dial(with.address, with.who.dial_patience);
  if (!line) return error(line.error().code, with.address + " cannot be reached: " + line.error().text);
  auto open = std::make_unique<conversation>(std::move(*line), with.who.security, with.who.mine);
  const auto hello = greet(with.who, *open, false);
  if (!hello) return hello.error();
  if (hello->name != member)
    return error(errc::refused, link::printable(hello->name) + " answers at its address " + with.address);
  if (auto done = open->say(mesh::stream_room{std::numeric_limits<std::int64_t>::max()}); !done)
    return done.error();
  const auto accepted = open->next_message();
  if (!accepted) return accepted.error();
  if (!std::holds_alternative<mesh::stream_room>(*accepted)) return unexpected(*accepted);
  return open;
}

std::string assignment(const std::string& key, const std::string& value) {
  std::string text = key + "=\"";
  for (const char c : value) text += c == '"' || c == '\\' ? std::string{'\\', c} : std::string{c};
  return text + "\"\n";
}

errc reason_of(const mesh::visitor_answer& said) {
  return said.reason <= static_cast<std::uint32_t>(errc::internal) ? static_cast<errc>(said.reason)
                                                                   : errc::refused;
}

}  // namespace hauberk::tool

#include "wsrep/server/server.hpp"

#include <algorithm>
#include <array>
#include <cstdlib>
#include <stdexcept>
#include <utility>
#include <vector>

#include "wsrep/os/files.hpp"
#include "wsrep/server/binlog_events.hpp"
#include "wsrep/server/ddl_support.hpp"
#include "wsrep/server/server_words.hpp"
#include "wsrep/server/statement.hpp"

namespace hauberk::wsrep {
namespace {

/// For the life of this process.
uuid random_id() {
  uuid made;
  for (std::uint8_t& byte : made.bytes) byte = static_cast<std::uint8_t>(os::random_number());
  made.bytes[6] = static_cast<std::uint8_t>((made.bytes[6] & 0x0fU) | 0x40U);
  made.bytes[8] = static_cast<std::uint8_t>((made.bytes[8] & 0x3fU) | 0x80U);
  return made;
}

/// The lines of these sections, and then the command line.
std::vector<std::string> read_sections(const option_exports& names, const char* const* sections) {
  std::vector<char*> arguments(*names.arguments, *names.arguments + *names.argument_count);
  const auto command_line = [&] { return std::vector<std::string>(arguments.begin(), arguments.end()); };
  // The server has changed to its data directory since, and keeps the absolute paths of these two.
  std::array<std::string, 2> files{"--defaults-file=", "--defaults-extra-file="};
  const std::array paths{*names.file, *names.extra_file};
  for (std::size_t i = 0; i < files.size(); ++i) {
    if (paths.at(i) == nullptr) continue;
    if (os::is_unreadable(paths.at(i))) return command_line();  // the server would log a fatal error
    const std::string prefix = files.at(i);
    files.at(i) += paths.at(i);
    for (char*& argument : arguments)
      if (std::string_view(argument).starts_with(prefix)) argument = files.at(i).data();
  }
  std::vector<char*> terminated = arguments;
  terminated.push_back(nullptr);
  int count = *names.argument_count;
  char** loaded = terminated.data();
  if (names.load("my", sections, &count, &loaded) != 0) return command_line();
  std::vector<std::string> all(loaded, loaded + count);
  names.unload(loaded);
  return all;
}

/// Has the server read its option files once more, so that includes and sections count exactly as for itself.
/// Files that its account may not read are left out.
configuration read_configuration(const option_exports& names) {
  if (!names.is_whole) return {};
  constexpr std::array<const char*, 2> script_sections{"sst", nullptr};
  return {.of_server = read_sections(names, names.sections),
          .of_scripts = read_sections(names, script_sections.data()),
          .command_line = {*names.arguments, *names.arguments + *names.argument_count}};
}

/// A view and its members in one piece of memory.
class native_view {
 public:
  native_view(const view_image& from, const uuid& own, std::uint32_t protocol)
      : bytes_((sizeof(abi::view) + from.members.size() * sizeof(abi::member)) / unit) {
    auto* head = new (bytes_.data()) abi::view{};
    head->at = from.at.history.is_nil() ? nowhere : to_abi(from.at);
    head->number = from.number == 0 ? abi::no_seqno : static_cast<abi::seqno>(from.number);
    head->status = from.status;
    head->capabilities = abi::own_capabilities;
    head->own_index = -1;
    head->member_count = static_cast<int>(from.members.size());
    head->protocol = static_cast<int>(protocol);
    for (std::size_t i = 0; i < from.members.size(); ++i) {
      const server_card& one = from.members[i];
      auto* to =
          new (bytes_.data() + sizeof(abi::view) / unit + i * sizeof(abi::member) / unit) abi::member{};
      to->server = to_abi(one.server);
      one.name.copy(to->name.data(), to->name.size() - 1);
      one.incoming.copy(to->incoming.data(), to->incoming.size() - 1);
      if (one.server == own) head->own_index = static_cast<int>(i);
    }
  }
  [[nodiscard]] const abi::view* get() const { return reinterpret_cast<const abi::view*>(bytes_.data()); }

 private:
  static constexpr std::size_t unit = sizeof(std::uint64_t);
  std::vector<std::uint64_t> bytes_;
};

}  // namespace

abi::id to_abi(const uuid& id) noexcept { return {id.bytes}; }
uuid from_abi(const abi::id& id) noexcept { return {id.bytes}; }
abi::gtid to_abi(const recovered_position& at) noexcept {
  return {to_abi(at.history), static_cast<abi::seqno>(at.position)};
}
std::optional<recovered_position> from_abi(const abi::gtid& at) noexcept {
  const uuid history = from_abi(at.history);
  if (history.is_nil() || at.position < 0) return std::nullopt;
  return recovered_position{history, static_cast<position_t>(at.position)};
}

server::server(const abi::start& from)
    : card{random_id(), text_or_empty(from.name), text_or_empty(from.incoming),
           static_cast<std::uint32_t>(std::max(from.protocol, 0)), os::milliseconds_since_1970()},
      address(text_or_empty(from.address)),
      folder(text_or_empty(from.folder)),
      options(text_or_empty(from.options)),
      configured(read_configuration(names.option_files)),
      call_(from),
      protocol_(card.protocol),
      gtids_(folder, checked_exports().gtids,
             [this](log_level level, const std::string& text) { log(level, text); }) {
  if (names.next_query_id != nullptr && *names.next_query_id < first_query_id)
    *names.next_query_id += first_query_id;
  card.founds_with = gtids_.founds_with();
  card.encrypts_tables = configured.encrypts_tables();
  card.votes_on_ddl = names.is_mariadb && names.replication.is_whole;
  card.compares_ddl = can_compare_ddl(names);
  card.lets_commits_pass = !obstacle_to_passing(names).empty() ? passing::never
                           : *names.has_binary_log             ? passing::with_binlog
                                                               : passing::always;
  for (const std::string& line : names.bypasses()) log(log_level::warning, line);
  constexpr unsigned long in_table = 1;
  if (names.fragment_store != nullptr && *names.fragment_store != in_table) {
    // At SET GLOBAL wsrep_on=ON the memory of that variable is read-only.
    if (names.replication.has_started != nullptr && *names.replication.has_started != 0)
      throw std::runtime_error("with wsrep_sr_store=none this provider can be loaded only at a start");
    *names.fragment_store = in_table;
    log(log_level::warning,
        "wsrep_sr_store=none is ignored: this server would lose the streamed transactions that are open at "
        "its start");
  }
  if (names.has_replication_filter().value_or(false))
    log(log_level::warning,
        "this server has replication filters, such as replicate_do_db, and so may skip DDL. While it is a "
        "member, a server at which DDL fails for its schema or its rows stays in the cluster");
}

const server_exports& server::checked_exports() const {
  if (!names.is_mariadb) {
    log(log_level::info, "this program is not MariaDB's server: the provider uses the wsrep interface alone");
    return names;
  }
  if (!names.refusal.empty()) throw std::runtime_error(names.refusal);
  for (const std::string& line : names.warnings) log(log_level::warning, line);
  return names;
}

std::string server::sst_method() const {
  return names.sst_method == nullptr ? "" : text_or_empty(*names.sst_method);
}

void server::log(log_level level, std::string_view text) const {
  const auto native = level == log_level::error     ? abi::log_error
                      : level == log_level::warning ? abi::log_warning
                      : level == log_level::info    ? abi::log_info
                                                    : abi::log_debug;
  if (call_.log != nullptr) call_.log(native, in_server_words(text).c_str());
}

// Tools that read such logs know by Galera's first words that the quorum is lost.
void server::log(const log_line& line) const {
  const auto is_of_policy = [](const log_field& one) { return one.key == "check" && one.value == "policy"; };
  if (std::ranges::any_of(line.fields, is_of_policy))
    return log(line.level, std::string(line.text) +
                               ". Such an option is the same at all servers: to change it, run SET GLOBAL "
                               "wsrep_provider_options='KEY=VALUE' at one running server, and edit the "
                               "configurations afterwards");
  const auto is_loss = [](const log_field& one) { return one.key == "primary" && one.value == "no"; };
  if (std::ranges::none_of(line.fields, is_loss)) return log(line.level, line.text);
  log(line.level, "no nodes coming from prim view, prim not possible: " + std::string(line.text));
}

bool server::connected(const view_image& to) const {
  return call_.connected(call_.server, native_view(to, card.server, protocol_).get()) == 0;
}

bool server::show(const view_image& now, void* applier) const {
  gtids_.before(now);
  lost_streams::begin();
  const std::uint32_t protocol = now.protocol == 0 ? protocol_.load() : std::min(now.protocol, card.protocol);
  if (call_.view(call_.server, applier, native_view(now, card.server, protocol).get(), nullptr, 0) != 0)
    return false;
  protocol_ = protocol;
  lost.collect();
  gtids_.after(now);
  return true;
}

// Without an applier the server stores no view, and no position. A debug build insists on one. With the
// members of the next view it would take the group for one that has died.
bool server::open_tables(const recovered_position& at) const {
  if (names.position_in_tables == nullptr || names.ddl.is_debug_build) return false;
  const view_image image{.at = at, .members = {card, server_card::unknown()}};
  gtids_.before(image);
  return call_.view(call_.server, nullptr, native_view(image, card.server, protocol_).get(), nullptr, 0) == 0;
}

// DDL that is not logged, as after an error, leaves its GTID with the applier. With that MariaDB logs an
// event without a checksum for the next fragment, at which its replicas stop.
int server::apply(void* applier, const abi::handle& handle, std::uint32_t flags, const abi::buffer& data,
                  const abi::meta& about, bool& is_last) const {
  const int failure = call_.apply(applier, &handle, flags, &data, &about, &is_last);
  const bool may_have_gtid = (flags & abi::isolated) != 0 || failure != 0;
  if (may_have_gtid && names.gtids.has_mode()) {
    std::call_once(has_looked_, [this] { gtid_number_ = names.variable("gtid_seq_no"); });
    void* const session = names.own_session();
    if (void* const number = session == nullptr ? nullptr : names.value(gtid_number_, session))
      *static_cast<std::uint64_t*>(number) = 0;
  }
  return failure;
}

std::optional<std::string> server::request_copy(const std::string& address) const {
  void* request = nullptr;
  std::size_t size = 0;
  const char* const own_address =
      address.empty() ? nullptr : std::exchange(*names.sst_address, address.c_str());
  const int failure = call_.request_copy(call_.server, &request, &size);
  if (!address.empty()) *names.sst_address = own_address;
  if (failure != 0) return std::nullopt;
  std::string made(static_cast<const char*>(request), request == nullptr ? 0 : size);
  std::free(request);  // NOLINT(cppcoreguidelines-no-malloc): the server's malloc
  if (!made.empty()) gtids_.expect_copy();
  return made;
}

bool server::give_copy(void* applier, const std::string& request, const recovered_position& at) const {
  const abi::buffer words{request.data(), request.size()};
  const abi::buffer none{nullptr, 0};
  const abi::gtid position = to_abi(at);
  return call_.donate(call_.server, applier, &words, &position, &none, false) == 0;
}

}  // namespace hauberk::wsrep

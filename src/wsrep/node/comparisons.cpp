#include "wsrep/node/comparisons.hpp"

#include <chrono>
#include <sstream>
#include <system_error>
#include <utility>

#include "base/format.hpp"
#include "wsrep/node/description.hpp"
#include "wsrep/server/shutdown.hpp"

namespace hauberk::wsrep {

using namespace std::chrono_literals;

struct comparisons::comparison {
  explicit comparison(stream from) : tool(std::move(from)) {}

  stream tool;
  std::uint64_t number = 0;
  bool has_all_rows = false;
  bool has_note = false;
  std::uint64_t ddl_count_at_note = 0;
  bool is_amid_ddl = false;  ///< non-blocking DDL was open at the note
  std::atomic<bool> is_cancelled{false};
  // In this order, between the applier that holds the note's position and the session.
  os::mailbox<bool> is_in_turn, has_snapshot, was_in_time;
};

comparisons::~comparisons() {
  for (const running& each : running_) each.request->tool.close("it has left the cluster");
}

void comparisons::serve(stream tool) {
  constexpr std::size_t running_max = 4;
  const auto request = std::make_shared<comparison>(std::move(tool));
  std::string service, extent;
  std::istringstream(request->tool.purpose()) >> service >> extent >> request->number;
  request->has_all_rows = extent == "rows";
  running_.remove_if([](const running& each) { return each.thread->is_done(); });
  const server& host = node_.host;
  if (service != "compare/1" || request->number == 0 || !host.names.replication.is_whole) return;
  if (is_starting(host) || is_shutting_down(host)) return request->tool.close("it starts or stops");
  if (running_.size() >= running_max) return request->tool.close("too many comparisons run there");
  try {
    running_.push_back({request, std::make_unique<os::thread>([this, request] { answer(*request); })});
  } catch (const std::system_error& why) {
    request->tool.close(why.what());
  }
}

// Later commits at this server wait for the task, so it has little patience.
std::optional<task> comparisons::take_note(std::uint64_t number, position_t at) {
  for (const running& each : running_) {
    if (each.request->number != number || std::exchange(each.request->has_note, true)) continue;
    each.request->ddl_count_at_note = ddl_count_;
    each.request->is_amid_ddl = node_.out.changes.has_any();
    const auto run = [&shell = node_, request = each.request, at](void* /*applier*/, bool& /*is_last*/) {
      const bool is_in_turn = !shell.has_failed() && shell.applied.passed() == at - 1;
      if (is_in_turn && !request->is_cancelled) {
        request->is_in_turn.put(true);
        request->was_in_time.put(request->has_snapshot.take(os::now() + 500ms).value_or(false));
      }
      shell.pass(at);
      shell.pay_ballots();
    };
    return task{.at = at, .after = at - 1, .run = run};
  }
  return std::nullopt;
}

result<std::string> comparisons::read_snapshot(comparison& request) try {
  const local_session session(node_.host.names.replication);
  std::string release;
  const auto take_release = [&](std::span<const char* const> row) { release = row.front(); };
  if (!prepare_description(session) ||
      !session.run("SELECT SUBSTRING_INDEX(@@version, '-', 1)", take_release))
    return error(errc::refused, session.failure());
  for (const os::instant until = os::now() + 30s; !request.is_in_turn.take(os::now() + 100ms);)
    if (request.is_cancelled || os::now() > until) return error(errc::timed_out, "it lags by more than 30 s");
  // The first read starts the snapshot. After WITH CONSISTENT SNAPSHOT the server would refuse savepoints.
  request.has_snapshot.put(session.run("START TRANSACTION") &&
                           session.run("SELECT 1 FROM mysql.wsrep_cluster", [](auto /*row*/) {}));
  if (request.was_in_time.take() != true)
    return error(errc::timed_out, "it has not started a snapshot in time");
  auto lines = describe(session, {request.has_all_rows, fmt::format("hauberk doctor {}", request.number),
                                  [&] { return request.is_cancelled.load(); }});
  static_cast<void>(session.run("ROLLBACK") && session.run("DO RELEASE_ALL_LOCKS()"));
  if (!lines) return lines;
  const bool has_met_ddl = request.is_amid_ddl || ddl_count_ != request.ddl_count_at_note;
  return fmt::format("{}\trelease\t{}\n\tddl\t{:d}\n", *lines, release, has_met_ddl);
} catch (const std::bad_alloc&) {
  return error(errc::refused, "it has no memory left");
}

// A second thread reads the tables. This one notices when the tool has gone, and then releases the lock.
void comparisons::answer(comparison& request) try {
  const auto bytes_of = [](std::string_view text) { return std::as_bytes(std::span(text)); };
  os::mailbox<result<std::string>> described;
  std::optional<result<std::string>> lines;
  {
    const local_session locker(node_.host.names.replication);
    if (!locker.run(fmt::format("DO GET_LOCK('hauberk doctor {}', 0)", request.number)))
      return request.tool.close(locker.failure());
    const os::thread reader([&] { described.put(read_snapshot(request)); });
    const auto is_wanted = [&] {
      return request.tool.write_some(bytes_of("\n")) && !is_shutting_down(node_.host);
    };
    for (bool has_sent_note = false; !lines && is_wanted(); lines = described.take(os::now() + 100ms)) {
      std::byte unused{};
      const auto count = request.tool.read({&unused, 1}, 0ms);
      if (has_sent_note || !count) continue;
      wire::Message note;
      note.set_comparison(request.number);
      has_sent_note = node_.out.send_note(note) == abi::ok;
    }
    request.is_cancelled = true;
    static_cast<void>(locker.run("DO RELEASE_ALL_LOCKS()"));
  }
  if (!lines || !*lines) return request.tool.close(lines ? lines->error().text : "it stops");
  // The tool reads from one server after the other, in small frames.
  constexpr std::size_t piece_bytes = 32 * 1024;
  const std::string_view text = **lines;
  for (std::size_t at = 0; at < text.size(); at += piece_bytes)
    if (!request.tool.write(bytes_of(text.substr(at, piece_bytes)), 24h)) return;
  static_cast<void>(request.tool.finish(24h));
} catch (const std::system_error& why) {  // no thread is left
  request.tool.close(why.what());
}

}  // namespace hauberk::wsrep

// shared_folder FOLDER OPTIONS: a folder that is the same at all nodes. Each line of standard input names a
// file that all of them get; the folder itself is the state, and remembers which position of the group it is
// of. A node that was away for too long, or is new, copies the folder of another one. It tells the hashes of
// what it has by then, chunk by chunk, also of a file that a broken copy left half done: that does not travel
// again. The group does not wait for a node that stalls, so a running one may need a copy, too.
#include <hauberk/hauberk.hpp>

#include <algorithm>
#include <atomic>
#include <csignal>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <iostream>
#include <iterator>
#include <map>
#include <mutex>
#include <set>
#include <sstream>
#include <stdexcept>
#include <thread>
#include <utility>
#include <vector>

namespace fs = std::filesystem;
using namespace std::chrono_literals;

namespace {

std::atomic<bool> is_over{false};
const std::string mark = ".position";  // in the folder: the history and the position that it is of

/// Without destructors: the reader of standard input may wait for a line.
[[noreturn]] void end_with(int code, const std::string& why) {
  std::cerr << why << '\n';
  std::_Exit(code);
}

/// A stream that has failed does nothing more, and says nothing. Its file must not pass for a whole one.
void expect_good(const std::ios& stream, const fs::path& of) {
  if (!stream) throw std::runtime_error(of.string() + " cannot be read or written");
}

std::string read_file(const fs::path& from) {
  std::ifstream file(from, std::ios::binary);
  expect_good(file, from);
  return {std::istreambuf_iterator<char>(file), {}};
}

void write_file(const fs::path& at, std::string_view text) {
  fs::create_directories(at.parent_path());
  std::ofstream file(at, std::ios::binary);
  file << text;
  file.close();
  expect_good(file, at);
}

/// The file is there as a whole or as it was, and never changed in place: a second link to it is a copy.
void replace_file(const fs::path& at, std::string_view text) {
  const fs::path fresh = at.string() + "~";
  write_file(fresh, text);
  fs::rename(fresh, at);
}

/// Where a file of that name belongs, if it is a name in the folder: others have chosen it.
fs::path place_of(std::string_view name, const fs::path& folder) {
  const fs::path clean = fs::path(name).lexically_normal().relative_path();
  return clean.empty() || *clean.begin() == ".." || *clean.begin() == "." ? fs::path() : folder / clean;
}

/// FNV-1a: tells files apart by accident, not by malice; the link is what keeps strangers out.
std::uint64_t hash_of(std::string_view text) {
  std::uint64_t sum = 14695981039346656037U;
  for (const char one : text) sum = (sum ^ static_cast<unsigned char>(one)) * 1099511628211U;
  return sum;
}

// ---- the copy ----

/// Whole numbers and texts over a stream; what is wrong with it ends the copy.
class wire {
 public:
  explicit wire(hauberk::stream& over) : over_(over) {}

  void send(std::string_view text) {
    send(text.size());
    check(over_.write(std::as_bytes(std::span(text))));
  }
  void send(std::uint64_t number) { check(over_.write(std::as_bytes(std::span(&number, 1)))); }
  std::uint64_t number() {
    std::uint64_t made = 0;
    fill(std::as_writable_bytes(std::span(&made, 1)));
    return made;
  }
  std::string text() {
    const std::uint64_t size = number();
    if (size > 1'000'000'000) fail("a text of " + std::to_string(size) + " bytes is too long");
    std::string made(size, '\0');
    fill(std::as_writable_bytes(std::span(made)));
    return made;
  }
  void finish() { check(over_.finish()); }
  /// The other side has finished, too.
  void expect_end() {
    std::byte more{};
    if (check(over_.read({&more, 1})) != 0) fail("more came than was announced");
  }
  [[noreturn]] static void fail(const std::string& words) {
    throw hauberk::error(hauberk::errc::closed, words);  // NOLINT: caught where the copy begins
  }

 private:
  template <typename Value>
  static Value check(hauberk::result<Value> done) {
    if (!done) throw done.error();  // NOLINT: the same
    if constexpr (!std::is_void_v<Value>) return *done;
  }
  void fill(std::span<std::byte> into) {
    while (!into.empty()) {
      const std::size_t got = check(over_.read(into));
      if (got == 0) fail("the copy ended too early");
      into = into.subspan(got);
    }
  }

  hauberk::stream& over_;
};

std::map<std::string, fs::path> files_in(const fs::path& folder) {
  std::map<std::string, fs::path> all;
  for (const auto& one : fs::recursive_directory_iterator(folder))
    if (one.is_regular_file()) all[fs::relative(one.path(), folder)] = one.path();
  return all;
}

constexpr std::size_t chunk_bytes = 64U << 10U;
constexpr std::uint64_t bytes_per_second = 4'000'000;  // of a copy: who gives it has other things to do

/// The `i`th of a file; empty beyond its end.
std::string_view chunk(std::string_view of, std::size_t i) {
  return of.substr(std::min(i * chunk_bytes, of.size()), chunk_bytes);
}
std::size_t chunks_of(std::uint64_t size) { return (size + chunk_bytes - 1) / chunk_bytes; }

/// To the node that asks: of each file its name and size, and the chunks that are others there.
void give(hauberk::stream to, const fs::path& copy) {
  try {
    to.set_rate(bytes_per_second);
    wire out(to);
    const auto all = files_in(copy);
    out.send(all.size());
    for (const auto& [name, path] : all) {
      const std::string text = read_file(path);
      out.send(name);
      out.send(text.size());
      std::vector<std::uint64_t> lacked;
      for (std::size_t i = 0; i < chunks_of(text.size()); ++i)
        if (out.number() != hash_of(chunk(text, i))) lacked.push_back(i);
      out.send(lacked.size());
      for (const std::uint64_t i : lacked) {
        out.send(i);
        out.send(chunk(text, i));
      }
    }
    out.finish();
  } catch (const hauberk::error& why) {
    std::cerr << "copy not given: " << why.text << '\n';
  } catch (const std::exception& why) {
    std::cerr << "copy not given: " << why.what() << '\n';
  }
  std::error_code ignored;
  fs::remove_all(copy, ignored);
}

/// What came of a copy.
struct amount {
  std::uint64_t came = 0, kept = 0;
};

/// One file, next to `into` until it is whole. What a broken copy left of it there counts most, and then the
/// one that is in the old folder.
void take_file(wire& in, const fs::path& into, const fs::path& former, amount& so_far) {
  const fs::path part = into.string() + "~";
  const bool is_resumed = fs::exists(part);
  const std::uint64_t size = in.number();
  const fs::path& known = is_resumed ? part : fs::exists(into) ? into : former;
  const std::string has = fs::is_regular_file(known) ? read_file(known) : "";
  for (std::size_t i = 0; i < chunks_of(size); ++i) in.send(hash_of(chunk(has, i)));
  std::uint64_t came = 0;
  if (!is_resumed) write_file(part, has);
  std::fstream file(part, std::ios::binary | std::ios::in | std::ios::out);
  for (std::uint64_t left = in.number(); left > 0; --left) {
    const std::uint64_t i = in.number();
    const std::string text = in.text();
    if (i >= chunks_of(size)) wire::fail("a chunk came from beyond the end of " + into.string());
    file.seekp(static_cast<std::streamoff>(i * chunk_bytes));
    file.write(text.data(), static_cast<std::streamsize>(text.size())).flush();
    came += text.size();
  }
  file.close();
  expect_good(file, part);
  fs::resize_file(part, size);
  fs::rename(part, into);
  so_far.came += came;
  so_far.kept += size - came;
  if (is_resumed)
    std::cout << "went on with " << into.filename().string() << ": " << size - came << " of " << size
              << " bytes were here" << std::endl;
}

/// Into a folder beside ours, which takes its place when all is there.
hauberk::result<hauberk::recovered_position> take(hauberk::stream& from,
                                                  const hauberk::recovered_position& at,
                                                  const fs::path& folder) {
  const fs::path fresh = folder.string() + ".new", old = folder.string() + ".old";
  fs::create_directories(fresh);
  amount all;
  try {
    wire in(from);
    std::map<std::string, bool> wanted;
    for (std::uint64_t left = in.number(); left > 0; --left) {
      const std::string name = in.text();
      const fs::path into = place_of(name, fresh);
      if (into.empty()) return hauberk::error(hauberk::errc::refused, "no name of a file: " + name);
      take_file(in, into, folder / name, all);
      wanted[name] = true;
    }
    in.expect_end();
    for (const auto& [name, path] : files_in(fresh))
      if (!wanted.contains(name)) fs::remove(path);
  } catch (const hauberk::error& why) {
    return why;
  }
  replace_file(fresh / mark, to_string(at.history) + " " + std::to_string(at.position));
  fs::remove_all(old);
  fs::rename(folder, old);
  fs::rename(fresh, folder);
  fs::remove_all(old);
  std::cout << "copied from " << from.peer() << ": " << all.came << " bytes came, " << all.kept
            << " were here" << std::endl;
  return at;
}

// ---- the folder ----

std::optional<hauberk::recovered_position> position_of(const fs::path& folder) {
  std::ifstream text(folder / mark);
  std::string history;
  hauberk::recovered_position at;
  if (!(text >> history >> at.position)) return std::nullopt;
  at.history = hauberk::parse_uuid(history).value_or(hauberk::uuid{});
  return at;
}

/// The names from standard input, each until the group has its file. They outlast this node's place there.
class additions {
 public:
  void add(const std::string& name) {
    const std::lock_guard hold(mutex_);
    names_[++newest_] = name;
    due_.insert(newest_);
  }
  /// The next one to send, with the cookie for its broadcast.
  std::optional<std::pair<hauberk::cookie_t, std::string>> next() {
    const std::lock_guard hold(mutex_);
    if (due_.empty()) return std::nullopt;
    const hauberk::cookie_t cookie = due_.extract(due_.begin()).value();
    return std::pair(cookie, names_.at(cookie));
  }
  /// A file that arrives twice does no harm.
  void repeat(hauberk::cookie_t cookie) {
    const std::lock_guard hold(mutex_);
    due_.insert(cookie);
  }
  void forget(hauberk::cookie_t cookie) {
    const std::lock_guard hold(mutex_);
    names_.erase(cookie);
  }

 private:
  std::mutex mutex_;
  hauberk::cookie_t newest_ = 0;
  std::map<hauberk::cookie_t, std::string> names_;
  std::set<hauberk::cookie_t> due_;
};

/// False if this node is out of the group first.
bool send_file(hauberk::group& seat, const std::string& name, hauberk::cookie_t cookie) {
  const std::string text = name + '\0' + read_file(name);
  for (;;) {
    const auto sent = seat.broadcast(std::as_bytes(std::span(text)), cookie);
    if (sent) return true;
    if (sent.error().code == hauberk::errc::closed) return false;
    if (sent.error().code == hauberk::errc::window_full)
      (void)seat.wait_writable(text.size(), 1s);
    else if (sent.error().code == hauberk::errc::not_primary)
      (void)seat.wait_primary(1s);
    else
      throw std::runtime_error(sent.error().text);
  }
}

void send_files(hauberk::group& seat, additions& wanted) {
  while (!seat.closed()) {
    const auto next = wanted.next();
    if (!next) {
      std::this_thread::sleep_for(50ms);
      continue;
    }
    const auto& [cookie, name] = *next;
    try {
      if (!send_file(seat, name, cookie)) return wanted.repeat(cookie);
    } catch (const std::runtime_error& why) {
      std::cerr << name << " is not added: " << why.what() << '\n';
      wanted.forget(cookie);
    }
  }
}

void apply(const hauberk::message& what, const hauberk::uuid& history, const fs::path& folder) {
  const std::string_view text(reinterpret_cast<const char*>(what.payload.data()), what.payload.size());
  const std::size_t end = text.find('\0');
  const fs::path into = place_of(text.substr(0, end), folder);
  if (!into.empty() && end != text.npos) replace_file(into, text.substr(end + 1));
  replace_file(folder / mark, to_string(history) + " " + std::to_string(what.position));
}

void show(const hauberk::view& now) {
  const auto votes = std::ranges::count_if(now.members, [](const auto& one) { return one.weight > 0; });
  std::cout << "view " << now.number << (now.primary ? "" : ", not primary") << ", " << votes << " votes"
            << std::endl;
}

/// The folder as it is now, in links: that takes no time and no room.
fs::path freeze(const fs::path& folder, const std::string& for_whom) {
  static int count = 0;  // the thread of an earlier copy may still be removing its own
  fs::path copy = folder.string() + ".for-" + for_whom + "-" + std::to_string(++count);
  fs::remove_all(copy);
  fs::copy(folder, copy, fs::copy_options::recursive | fs::copy_options::create_hard_links);
  fs::remove(copy / mark);
  return copy;
}

/// One stay in the group.
hauberk::farewell serve(hauberk::group& seat, const fs::path& folder, additions& wanted) {
  hauberk::uuid history = position_of(folder).value_or(hauberk::recovered_position{}).history;
  std::vector<std::jthread> others;
  others.emplace_back([&] { send_files(seat, wanted); });
  for (bool is_leaving = false;;) {
    if (is_over && !std::exchange(is_leaving, true)) (void)seat.begin_leaving(10s);
    auto event = seat.receive(100ms);
    if (!event) continue;
    if (const auto* out = std::get_if<hauberk::farewell>(&*event)) return *out;
    try {
      if (const auto* now = std::get_if<hauberk::view>(&*event)) {
        history = now->history;
        show(*now);
      } else if (const auto* what = std::get_if<hauberk::message>(&*event)) {
        apply(*what, history, folder);
        if (what->mine()) wanted.forget(what->cookie);
      } else if (const auto* end = std::get_if<hauberk::outcome>(&*event)) {
        end->result == hauberk::outcome_kind::committed ? wanted.forget(end->cookie)
                                                        : wanted.repeat(end->cookie);
      } else if (auto* asked = std::get_if<hauberk::state_request>(&*event)) {
        const fs::path copy = freeze(folder, asked->to.peer());
        others.emplace_back(give, std::move(asked->to), copy);
      }
    } catch (const std::runtime_error& why) {
      end_with(1, why.what());  // the folder is still that of its mark
    }
  }
}

}  // namespace

int main(int count, char** words) {
  if (count != 3) {
    std::cerr << "usage: shared_folder FOLDER 'OPTION=VALUE; …' <names of files\n";
    return 2;
  }
  const fs::path folder = words[1];
  fs::create_directories(folder);
  std::signal(SIGTERM, [](int) { is_over = true; });
  auto options = hauberk::config::parse(words[2]);
  if (!options) {
    std::cerr << options.error().text << '\n';
    return 1;
  }
  hauberk::host hooks;
  hooks.take_state = [&](hauberk::stream& from, const hauberk::recovered_position& at) {
    return take(from, at, folder);
  };
  additions wanted;
  std::thread([&] {
    for (std::string name; std::getline(std::cin, name);) wanted.add(name);
  }).detach();
  while (!is_over) {
    auto seat = hauberk::group::join(*options, position_of(folder), hooks);
    // The others have written faster than it copied. The next copy brings only what has changed since.
    if (!seat && seat.error().code == hauberk::errc::state_transfer_needed) continue;
    if (!seat) end_with(1, seat.error().text);
    std::cout << "joined" << std::endl;
    const hauberk::farewell out = serve(*seat, folder, wanted);
    if (out.reason == hauberk::errc::ok) break;
    if (out.reason != hauberk::errc::state_transfer_needed || out.is_overruled) end_with(1, out.text);
    std::cout << "has missed too much, and joins again" << std::endl;
    options = hauberk::config::parse(std::string(words[2]) + "; pc.bootstrap=no");
  }
  end_with(0, "left");
}

// Three replicas that are a group, one of which goes mad: the input says which of its frames are changed,
// said again or made up, on their way through the codec. The others never abort, keep their invariants, and
// keep little. (What they order then is not judged: members do not lie in the fault model.)
#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <cstdlib>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "base/random.hpp"
#include "replica/replica.hpp"
#include "wire/codec.hpp"

namespace {

using namespace std::chrono_literals;
using namespace hauberk::replica;
namespace wire = hauberk::wire;
using hauberk::uuid;
using hauberk::base::buffer;

void require(bool condition) {
  if (!condition) std::abort();
}

/// The input, byte by byte; what is beyond its end is 0.
class tape {
 public:
  explicit tape(std::span<const std::uint8_t> bytes) : rest_(bytes) {}
  [[nodiscard]] bool is_over() const { return rest_.empty(); }
  std::size_t next() {
    if (rest_.empty()) return 0;
    const std::uint8_t first = rest_.front();
    rest_ = rest_.subspan(1);
    return first;
  }

 private:
  std::span<const std::uint8_t> rest_;
};

/// A frame without its 0x0A and length.
std::string inner(const envelope& what) {
  const auto frame = wire::encode(what);
  std::string all(frame->head.text());
  for (const auto& piece : frame->payload) all += piece.text();
  std::size_t at = 1;
  while ((static_cast<unsigned char>(all[at]) & 0x80U) != 0) ++at;
  return all.substr(at + 1);
}

constexpr std::size_t mad = 2;  // of three

class group {
 public:
  explicit group(std::span<const std::uint8_t> input) : tape_(input) {
    hauberk::base::random chance(1);
    settings how;
    how.window_bytes = 1U << 20U;
    how.send_window_bytes = 64U << 10U;
    for (std::size_t i = 0; i < 3; ++i) {
      identity who;
      who.process = ids_[i] = chance.id();
      who.name = std::string(1, static_cast<char>('a' + i));
      who.address = who.name + ":4567";
      members_.emplace_back(how, who, chance.next(), hauberk::base::logger());
    }
    members_[0].bootstrap(now_, {chance.id()});
    for (const std::size_t i : {1U, 2U}) members_[i].join_group(now_, {});
    for (std::size_t i = 0; i < 3; ++i)
      for (std::size_t j = 0; j < 3; ++j)
        if (i != j) members_[i].handle_link_up(now_, ids_[j], std::string(1, static_cast<char>('a' + j)));
  }

  void run() {
    for (int i = 0; i < 20 && !is_whole(); ++i) pass(100ms);
    require(is_whole());
    is_mad_ = true;
    for (int i = 0; i < 20 && !tape_.is_over(); ++i) pass(100ms);
    pass(200ms);
  }

 private:
  void pass(hauberk::base::duration span) {
    for (const auto end = now_ + span; now_ < end; now_ += 100ms) {
      for (auto& each : members_) {
        each.handle_time(now_);
        (void)each.broadcast(now_, {buffer::copy(std::string_view("some payload"))});
      }
      settle();
      for (const std::size_t i : {0U, 1U}) check(members_[i]);
    }
  }
  [[nodiscard]] bool is_whole() const {
    return std::ranges::all_of(members_, [](const replica& one) {
      const view_ptr now = one.current_view();
      return now && now->members.size() == 3 &&
             std::ranges::none_of(now->members, [](const member& each) { return each.weight == 0; });
    });
  }
  static void check(const replica& one) {
    one.check();
    const status now = one.current();
    require(now.window_bytes <= 4U << 20U && now.peers <= 2 && now.joiners <= 3 && now.senders <= 4096);
  }
  /// All that is said is heard at once, within reason: who is mad may ask for ever.
  void settle() {
    bool is_any = true;
    for (int rounds = 0; is_any && rounds < 50; ++rounds) {
      is_any = false;
      for (std::size_t i = 0; i < 3; ++i) {
        members_[i].flush(now_);
        while (members_[i].next_event(now_)) continue;
        while (const auto what = members_[i].next_effect()) {
          is_any = true;
          if (const auto* over = std::get_if<drop_link>(&*what)) {
            require(!over->reason.empty());
            renew_link(i, index(over->process));
          }
          if (const auto* record = std::get_if<persist>(&*what))
            members_[i].handle_recorded(now_, record->number);
          if (const auto* out = std::get_if<send>(&*what))
            for (const uuid& to : out->to) carry(i, index(to), *out);
        }
      }
    }
  }
  void carry(std::size_t from, std::size_t to, const send& out) {
    members_[from].handle_written(now_, ids_[to], out.credit_bytes);
    if (from != mad || !is_mad_) return members_[to].handle_message(now_, ids_[from], *out.message);
    for (const std::string& frame : garble(inner(*out.message))) {
      auto read = wire::decode(buffer::copy(frame));
      auto* heard = read ? std::get_if<envelope>(&*read) : nullptr;
      if (heard == nullptr) return renew_link(from, to);
      members_[to].handle_message(now_, ids_[from], *heard);
    }
  }
  /// What leaves in the place of a frame.
  std::vector<std::string> garble(std::string frame) {
    if (said_.size() < 256) said_.push_back(frame);
    const std::size_t how = tape_.next();
    if (how < 128) return {std::move(frame)};
    if (how < 192) {  // near its beginning most of all: there are the numbers
      const std::size_t at = how % 2 == 0 ? tape_.next() : tape_.next() << 8U | tape_.next();
      frame[at % frame.size()] = static_cast<char>(tape_.next());
      return {std::move(frame)};
    }
    if (how < 224) return {frame, said_[tape_.next() % said_.size()]};
    std::string made;
    for (std::size_t rest = tape_.next(); rest > 0 && !tape_.is_over(); --rest)
      made += static_cast<char>(tape_.next());
    return {std::move(frame), std::move(made)};
  }
  void renew_link(std::size_t one, std::size_t other) {
    for (const auto& [i, j] : {std::pair{one, other}, std::pair{other, one}}) {
      members_[i].handle_link_down(now_, ids_[j]);
      members_[i].handle_link_up(now_, ids_[j], std::string(1, static_cast<char>('a' + j)));
    }
  }
  [[nodiscard]] std::size_t index(const uuid& process) const {
    const auto at = static_cast<std::size_t>(std::find(ids_.begin(), ids_.end(), process) - ids_.begin());
    require(at < ids_.size());
    return at;
  }

  tape tape_;
  hauberk::base::time_point now_{1h};
  std::array<uuid, 3> ids_;
  std::vector<replica> members_;
  std::vector<std::string> said_;
  bool is_mad_ = false;
};

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  group({data, std::min<std::size_t>(size, 4096)}).run();
  return 0;
}

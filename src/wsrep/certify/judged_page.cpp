#include "wsrep/certify/judged_page.hpp"

#include <algorithm>
#include <atomic>
#include <cstring>
#include <type_traits>

#include "wsrep/certify/key_path.hpp"

namespace hauberk::wsrep {
namespace {

/// Another layout of the page gets another one.
constexpr std::uint64_t version = 1;

std::uint64_t sum_of(std::uint64_t number, position_t refused) {
  return hash_part(number, &refused, sizeof refused);
}

}  // namespace

// ---- judgements ----

void judgements::note(position_t at, bool is_refused) {
  upto = at;
  if (is_refused) refused.push_back(at);
}

void judgements::drop_upto(position_t at) {
  after = at;
  while (!refused.empty() && refused.front() <= at) refused.pop_front();
}

void judgements::cut(position_t at) {
  upto = std::min(upto, at);
  after = std::min(after, at);
  while (!refused.empty() && refused.back() > at) refused.pop_back();
}

void judgements::fork(const uuid& fresh, position_t at) {
  cut(at);
  for (recovered_position& one : older) one.position = std::min(one.position, at);
  std::shift_right(older.begin(), older.end(), 1);
  older.front() = {history, at};
  history = fresh;
}

bool judgements::return_to(const recovered_position& point) {
  while (history != point.history) {
    if (history.is_nil()) return false;
    cut(older.front().position);
    history = older.front().history;
    std::shift_left(older.begin(), older.end(), 1);
    older.back() = {};
  }
  return point.position <= upto;
}

std::optional<bool> judgements::is_refused(position_t at) const {
  if (at <= after || at > upto) return std::nullopt;
  return std::ranges::binary_search(refused, at);
}

// ---- the page ----

std::optional<judgements> judged_page::load() const {
  if (words_ == nullptr) return std::nullopt;
  const head newest = newest_head();
  if (auto content = content_of(newest)) return content;
  return content_of(head_at((newest.number + 1) % 2));
}

void judged_page::begin(const judgements& all) {
  if (words_ == nullptr) return;
  now_ = newest_head();
  now_.history = all.history;
  now_.older = all.older;
  now_.after = all.after;
  now_.upto = all.upto;
  now_.first = now_.end;
  now_.sum = 0;
  for (const position_t one : all.refused) add(one);
  write_head();
}

void judged_page::note(position_t at, bool is_refused) {
  if (words_ == nullptr) return;
  now_.upto = at;
  if (is_refused) add(at);
  write_head();
}

void judged_page::add(position_t refused) {
  if (now_.end - now_.first == refusals_max) {
    now_.after = refusal(now_.first);
    now_.sum -= sum_of(now_.first, now_.after);
    ++now_.first;
  }
  put(2 * head_words + now_.end % places, refused);
  now_.sum += sum_of(now_.end, refused);
  ++now_.end;
}

std::uint64_t judged_page::check_of(const head& one) {
  static_assert(std::has_unique_object_representations_v<head>);
  return hash_part(version, &one, sizeof one - sizeof one.check);
}

void judged_page::write_head() {
  ++now_.number;
  now_.check = check_of(now_);
  std::array<std::uint64_t, head_words> raw{};
  std::memcpy(raw.data(), &now_, sizeof now_);
  for (std::size_t i = 0; i < raw.size(); ++i) put(now_.number % 2 * head_words + i, raw[i]);
}

/// In this order for everybody: the system writes the page when it wants to.
void judged_page::put(std::size_t word, std::uint64_t value) {
  std::atomic_ref(words_[word]).store(value, std::memory_order_release);
}

std::uint64_t judged_page::refusal(std::uint64_t number) const {
  return words_[2 * head_words + number % places];
}

judged_page::head judged_page::head_at(std::size_t which) const {
  head made;
  std::memcpy(static_cast<void*>(&made), words_ + which * head_words, sizeof made);
  return made;
}

judged_page::head judged_page::newest_head() const {
  head newest;
  for (const std::size_t which : {0U, 1U})
    if (const head one = head_at(which); one.check == check_of(one) && one.number > newest.number)
      newest = one;
  return newest;
}

std::optional<judgements> judged_page::content_of(const head& from) const {
  if (from.check != check_of(from) || from.end - from.first > refusals_max) return std::nullopt;
  judgements made{from.history, from.older, from.after, from.upto, {}};
  std::uint64_t sum = 0;
  for (std::uint64_t number = from.first; number != from.end; ++number) {
    made.refused.push_back(refusal(number));
    sum += sum_of(number, made.refused.back());
  }
  return sum == from.sum ? std::optional(made) : std::nullopt;
}

}  // namespace hauberk::wsrep

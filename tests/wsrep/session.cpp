// Clients of a played server, who call the provider as the threads of connections do.
#include <gtest/gtest.h>

#include "played_server.hpp"

namespace hauberk::test {

abi::status played_server::skip(const abi::handle& which, const abi::meta& about, const std::string& error) {
  const abi::status entered = provider.commit_order_enter(&provider, &which, &about);
  if (entered != abi::ok) return entered;
  {
    const std::lock_guard hold(mutex_);
    EXPECT_GE(about.at.position, has_.last) << name << ": the position in its tables goes back";
    has_.last = about.at.position;
  }
  const abi::buffer words{error.data(), error.size()};
  return provider.commit_order_leave(&provider, &which, &about, &words);
}

session::session(played_server& at) : at_(at) {
  const std::lock_guard hold(at_.mutex_);
  closings_ = at_.closings_;
  me_.id = handle_.transaction = at_.next_id_++;
  about_.at.position = abi::no_seqno;
}

session::~session() {
  if (!is_over_) roll_back();
}

bool session::add(std::uint32_t row, std::int64_t amount) {
  std::unique_lock hold(at_.mutex_);
  at_.changed_.wait(hold, [&] {
    const holder* const owner = at_.owners_[row];
    return me_.must_abort || owner == nullptr || owner == &me_;
  });
  if (me_.must_abort) return false;
  at_.take(hold, me_, row);
  std::int64_t& value = me_.rows[row];
  changes_.push_back({row, 0, value, value + amount});
  value += amount;
  return true;
}

bool session::must_abort() {
  const std::lock_guard hold(at_.mutex_);
  return me_.must_abort;
}

// As servers do: each key by itself, then all data, then the call.
abi::status session::certify(std::uint32_t flags) {
  abi::provider& to = at_.provider;
  for (const change& one : changes_) {
    const std::array parts{abi::buffer{"db", 2}, abi::buffer{"t", 1}, abi::buffer{&one.row, sizeof one.row}};
    const abi::key key{parts.data(), parts.size()};
    EXPECT_EQ(to.append_key(&to, &handle_, &key, 1, abi::update, true), abi::ok);
  }
  sent_ = text_of(changes_);
  const abi::buffer data{sent_.data(), sent_.size()};
  EXPECT_EQ(to.append_data(&to, &handle_, &data, 1, 0, true), abi::ok);
  {
    std::unique_lock hold(at_.mutex_);
    at_.changed_.wait(hold, [&] { return me_.must_abort || at_.replaying_ == 0; });
    if (me_.must_abort) return abi::transaction_failed;
    me_.is_idle = false;
  }
  return to.certify(&to, me_.id, &handle_, flags, &about_);
}

abi::status session::enter() { return at_.provider.commit_order_enter(&at_.provider, &handle_, &about_); }

void session::finish() {
  {
    const std::lock_guard hold(at_.mutex_);
    at_.commit(me_, about_.at.position, sent_);
  }
  const abi::buffer no_error{nullptr, 0};
  EXPECT_EQ(at_.provider.commit_order_leave(&at_.provider, &handle_, &about_, &no_error), abi::ok);
  release();
}

ending session::commit(std::uint32_t flags) {
  const abi::status certified = certify(flags);
  if (certified == abi::aborted || (certified == abi::ok && must_abort())) return replay();
  if (certified != abi::ok) {
    // Whatever the provider says: the client of one that was aborted hears of a deadlock.
    const bool is_refused = certified == abi::transaction_failed || must_abort();
    roll_back();
    return is_refused ? refusal() : ending::unknown;
  }
  const abi::status entered = enter();
  if (entered == abi::aborted) return replay();
  if (entered != abi::ok) {
    ADD_FAILURE() << at_.name << ": commit_order_enter answers " << entered << ": servers end at once then";
    roll_back();
    return ending::unknown;
  }
  finish();
  return ending::committed;
}

ending session::replay() {
  {
    const std::lock_guard hold(at_.mutex_);
    ++at_.replaying_;
    at_.free_rows(me_);
  }
  played_server::applier by{&at_, {}, {}, parts_};
  const abi::status end = at_.provider.replay_trx(&at_.provider, &handle_, &by);
  {
    const std::lock_guard hold(at_.mutex_);
    --at_.replaying_;
    at_.changed_.notify_all();
  }
  if (end == abi::transaction_failed && about_.at.position > 0) {
    std::this_thread::sleep_for(std::chrono::milliseconds(50));  // who may commit meanwhile does so
    static_cast<void>(at_.skip(handle_, about_, {}));
  }
  release();
  if (end == abi::ok) return ending::committed;
  if (end == abi::node_failed) return ending::unknown;  // the server ends at once
  EXPECT_EQ(end, abi::transaction_failed) << at_.name;
  return refusal();
}

ending session::refusal() {
  const std::lock_guard hold(at_.mutex_);
  return closings_ == at_.closings_ ? ending::deadlock : ending::unknown;
}

void session::roll_back() {
  {
    const std::lock_guard hold(at_.mutex_);
    at_.take_back(me_);
    at_.free_rows(me_);
  }
  release();
}

void session::release() {
  EXPECT_EQ(at_.provider.release(&at_.provider, &handle_), abi::ok);
  is_over_ = true;
}

bool session::send_part() {
  const abi::status certified = certify(me_.has_parts ? 0U : std::uint32_t{abi::begins});
  bool is_well = certified == abi::ok;
  if (is_well) me_.has_parts = true;  // a first part that failed is not rolled back
  if (is_well && (is_well = enter() == abi::ok)) {
    const abi::buffer no_error{nullptr, 0};
    EXPECT_EQ(at_.provider.commit_order_leave(&at_.provider, &handle_, &about_, &no_error), abi::ok);
  }
  EXPECT_EQ(at_.provider.release(&at_.provider, &handle_), abi::ok);
  about_ = {};
  parts_ += sent_;
  changes_.clear();
  const std::lock_guard hold(at_.mutex_);
  me_.is_idle = true;
  return is_well && !me_.must_abort;
}

int add_surely(played_server& at, std::uint32_t row, std::int64_t amount) {
  for (int refused = 0;; ++refused) {
    session one(at);
    if (!one.add(row, amount)) continue;
    const ending end = one.commit();
    if (end == ending::committed) return refused;
    if (end == ending::unknown) return -1;
  }
}

}  // namespace hauberk::test

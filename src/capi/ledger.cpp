#include "capi/ledger.hpp"

#include <pthread.h>

#include <chrono>
#include <utility>

#include "capi/barrier.hpp"

namespace hauberk::capi {

// Never destroyed: calls may come while the process ends.
ledger& ledger::here() {
  static ledger& one = *new ledger;
  return one;
}

ledger::ledger() { pthread_atfork(&before_fork, &after_fork_in_parent, &after_fork_in_child); }

hauberk_group* ledger::open(std::shared_ptr<stay> one) {
  const std::lock_guard hold(mutex_);
  const std::uintptr_t number = next_;
  one->set_number(number);
  open_.emplace(number, std::move(one));
  next_ += step;
  return reinterpret_cast<hauberk_group*>(number);  // NOLINT(performance-no-int-to-ptr): never followed
}

std::shared_ptr<stay>& ledger::at(const hauberk_group* handle) {
  const auto number = reinterpret_cast<std::uintptr_t>(handle);
  if (number == 0) throw misuse{"the group is NULL: hauberk_join has not given one"};
  const auto found = open_.find(number);
  if (found != open_.end()) return found->second;
  if (number >= next_ || number % step != 0) throw misuse{"this is no group: pass what hauberk_join gave"};
  if (number < inherited_)
    throw misuse{"this group belongs to the process that this one was forked from: join one here",
                 HAUBERK_CLOSED};
  throw misuse{"this group was closed by hauberk_close", HAUBERK_CLOSED};
}

std::shared_ptr<stay> ledger::find(const hauberk_group* handle) {
  hooks::refuse_call_from_within();
  const std::lock_guard hold(mutex_);
  return at(handle);
}

std::shared_ptr<stay> ledger::take(const hauberk_group* handle) {
  hooks::refuse_call_from_within();
  const std::lock_guard hold(mutex_);
  auto one = std::move(at(handle));
  open_.erase(reinterpret_cast<std::uintptr_t>(handle));
  return one;
}

hauberk_stream* ledger::open(stream bytes) {
  auto one = std::make_shared<held_stream>(std::move(bytes));
  const std::lock_guard hold(mutex_);
  const std::uintptr_t number = next_ + stream_mark;
  streams_.emplace(number, std::move(one));
  next_ += step;
  return reinterpret_cast<hauberk_stream*>(number);  // NOLINT(performance-no-int-to-ptr): never followed
}

std::shared_ptr<held_stream>& ledger::at(const hauberk_stream* handle) {
  const auto number = reinterpret_cast<std::uintptr_t>(handle);
  if (number == 0) throw misuse{"the stream is NULL"};
  const auto found = streams_.find(number);
  if (found != streams_.end()) return found->second;
  if (number >= next_ || number % step != stream_mark)
    throw misuse{"this is no stream: pass what hauberk_open_stream or an event gave"};
  if (number < inherited_)
    throw misuse{"this stream belongs to the process that this one was forked from", HAUBERK_CLOSED};
  throw misuse{"this stream was closed, or not wanted before the next hauberk_receive", HAUBERK_CLOSED};
}

std::shared_ptr<held_stream> ledger::find(const hauberk_stream* handle) {
  hooks::refuse_call_from_within();
  const std::lock_guard hold(mutex_);
  const auto& one = at(handle);
  one->is_used = true;
  return one;
}

std::shared_ptr<held_stream> ledger::take(const hauberk_stream* handle) {
  hooks::refuse_call_from_within();
  const std::lock_guard hold(mutex_);
  auto one = std::move(at(handle));
  streams_.erase(reinterpret_cast<std::uintptr_t>(handle));
  return one;
}

void ledger::refuse_unused(const hauberk_stream* handle) {
  decltype(streams_)::node_type one;  // destroyed after the lock is free again
  const std::lock_guard hold(mutex_);
  const auto found = streams_.find(reinterpret_cast<std::uintptr_t>(handle));
  if (found != streams_.end() && !found->second->is_used) one = streams_.extract(found);
}

hauberk_service* ledger::open(std::shared_ptr<held_service> one) {
  const std::lock_guard hold(mutex_);
  const std::uintptr_t number = next_ + service_mark;
  services_.emplace(number, std::move(one));
  next_ += step;
  return reinterpret_cast<hauberk_service*>(number);  // NOLINT(performance-no-int-to-ptr): never followed
}

std::shared_ptr<held_service> ledger::find(const hauberk_service* handle) {
  hooks::refuse_call_from_within();
  const auto number = reinterpret_cast<std::uintptr_t>(handle);
  const std::lock_guard hold(mutex_);
  if (const auto found = services_.find(number); found != services_.end()) return found->second;
  if (number >= next_ || number % step != service_mark)
    throw misuse{"this is no service: pass what hauberk_service_start gave"};
  throw misuse{"this service was closed by hauberk_service_close", HAUBERK_CLOSED};
}

void ledger::close(const hauberk_service* handle) {
  decltype(services_)::node_type one;  // destroyed after the lock is free again
  const std::lock_guard hold(mutex_);
  one = services_.extract(reinterpret_cast<std::uintptr_t>(handle));
}

bool ledger::take_back(const void* face) {
  decltype(lent_)::node_type one;  // destroyed after the lock is free again
  const std::lock_guard hold(mutex_);
  one = lent_.extract(face);
  return !one.empty();
}

std::shared_ptr<hooks> ledger::new_host(const hauberk_host* from) {
  auto host = std::make_shared<hooks>(from);
  const std::lock_guard hold(mutex_);
  std::erase_if(hosts_, [](const auto& one) { return one.expired(); });
  hosts_.push_back(host);
  return host;
}

std::vector<std::shared_ptr<hooks>> ledger::hosts_of(const void* context) {
  hooks::refuse_call_from_within();
  std::vector<std::shared_ptr<hooks>> meant;
  const std::lock_guard hold(mutex_);
  for (const auto& one : hosts_)
    if (auto host = one.lock(); host && host->context() == context) meant.push_back(std::move(host));
  return meant;
}

void ledger::end_all() {
  decltype(open_) all;
  {
    const std::lock_guard hold(mutex_);
    all.swap(open_);
  }
  for (auto& [number, one] : all) {
    if (one->host()->silence()) {
      (void)stay::close(std::move(one)).wait_for(std::chrono::seconds(1));
    } else {  // its end would wait for that function of the host
      const std::lock_guard hold(mutex_);
      forgotten_.push_back(std::move(one));
    }
  }
}

// A child has none of our threads and cannot end what they were at: it forgets the groups, and says so.
void ledger::before_fork() { here().mutex_.lock(); }
void ledger::after_fork_in_parent() { here().mutex_.unlock(); }
void ledger::after_fork_in_child() {
  ledger& all = here();
  for (auto& [number, one] : all.open_) all.forgotten_.push_back(std::move(one));
  for (auto& [number, one] : all.streams_) all.forgotten_.push_back(std::move(one));
  all.open_.clear();
  all.streams_.clear();
  all.inherited_ = all.next_;
  all.mutex_.unlock();
}

}  // namespace hauberk::capi

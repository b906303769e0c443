// What a program in C holds of ours: groups, streams, and results that it has to free. All are looked up at
// each call, so that what is closed, freed or never was ours is answered, and not followed into memory that
// is gone.
#pragma once

#include <atomic>
#include <cstdint>
#include <memory>
#include <mutex>
#include <unordered_map>
#include <utility>
#include <vector>

#include "capi/stay.hpp"
#include "hauberk/hauberk.h"
#include "hauberk/service.h"
#include "hauberk/stream.hpp"

namespace hauberk::capi {

struct held_service;

/// A stream that a program in C holds. Each call at work on it shares it; the last one to end destroys it.
struct held_stream {
  explicit held_stream(stream one) : bytes(std::move(one)) {}

  stream bytes;
  std::atomic<bool> is_used{false};  // a call was made on it: see `refuse_unused`
};

/// One a process.
class ledger {
 public:
  static ledger& here();

  /// The handle is a number that no later group gets.
  hauberk_group* open(std::shared_ptr<stay> one);
  /// Throws misuse where there is none, and to a function of the host.
  std::shared_ptr<stay> find(const hauberk_group* handle);
  /// The same, and nobody finds it any more.
  std::shared_ptr<stay> take(const hauberk_group* handle);

  // The same for streams.
  hauberk_stream* open(stream bytes);
  std::shared_ptr<held_stream> find(const hauberk_stream* handle);
  std::shared_ptr<held_stream> take(const hauberk_stream* handle);
  /// Closes it if the program made no call on it.
  void refuse_unused(const hauberk_stream* handle);

  // The same for services.
  hauberk_service* open(std::shared_ptr<held_service> one);
  std::shared_ptr<held_service> find(const hauberk_service* handle);
  void close(const hauberk_service* handle);

  /// Keeps `owner` until `face`, a part of it, is given back.
  template <typename Face>
  const Face* lend(const Face* face, std::shared_ptr<const void> owner) {
    const std::lock_guard hold(mutex_);
    lent_.emplace(face, std::move(owner));
    return face;
  }
  /// False when it is not lent.
  [[nodiscard]] bool take_back(const void* face);

  /// Makes the hooks for a group that is not joined yet. `from` may be null.
  std::shared_ptr<hooks> new_host(const hauberk_host* from);
  /// Those with this context.
  std::vector<std::shared_ptr<hooks>> hosts_of(const void* context);

  /// Ends all groups: before the libraries that our threads use end with the process.
  void end_all();

 private:
  ledger();
  std::shared_ptr<stay>& at(const hauberk_group* handle);
  std::shared_ptr<held_stream>& at(const hauberk_stream* handle);
  static void before_fork();
  static void after_fork_in_parent();
  static void after_fork_in_child();

  static constexpr std::uintptr_t first = 0x10, step = 0x10;
  static constexpr std::uintptr_t stream_mark = 0x8;  // of a stream's number, so that no group has it
  static constexpr std::uintptr_t service_mark = 0x4;

  std::mutex mutex_;
  std::unordered_map<std::uintptr_t, std::shared_ptr<stay>> open_;
  std::unordered_map<const void*, std::shared_ptr<const void>> lent_;
  std::unordered_map<std::uintptr_t, std::shared_ptr<held_stream>> streams_;
  std::unordered_map<std::uintptr_t, std::shared_ptr<held_service>> services_;
  std::vector<std::weak_ptr<hooks>> hosts_;
  std::vector<std::shared_ptr<void>> forgotten_;  // that can never be destroyed
  std::uintptr_t next_ = first;
  std::uintptr_t inherited_ = first;  // below it: of the process that this one was forked from
};

}  // namespace hauberk::capi

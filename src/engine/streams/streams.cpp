#include "engine/streams/streams.hpp"

#include <algorithm>
#include <utility>

#include "engine/draw_uuid.hpp"
#include "link/greeting.hpp"

namespace hauberk::engine {

void streams::end(const error& why) {
  std::map<net::connection_id, std::weak_ptr<byte_stream>> all;
  std::map<uuid, lasting> broken;
  {
    const std::lock_guard hold(mutex_);
    is_over_ = true;
    all.swap(open_);
    count_ = 0;
    broken.swap(lasting_);
  }
  for (const auto& [id, one] : all)
    if (const auto alive = one.lock()) alive->handle_end(why, false);
  for (const auto& [key, one] : broken)
    if (const auto alive = one.one.lock()) alive->handle_end(why, false);
  if (out_) out_->shut();
}

result<std::shared_ptr<byte_stream>> streams::add(net::connection_id id, const std::string& peer,
                                                  const std::string& purpose, bool opened_here,
                                                  const uuid& key) {
  if (is_over_) return error(errc::closed, "this node is shutting down");
  std::erase_if(lasting_, [](const auto& each) { return each.second.one.expired(); });
  if (open_.size() >= open_max || out_->streams >= open_max)
    return error(errc::refused,
                 "a node has at most " + std::to_string(open_max) + " streams: close one first");
  auto made = std::make_shared<byte_stream>(out_, id, peer, purpose, opened_here, key);
  open_[id] = made;
  count_ = open_.size();
  return made;
}

result<std::shared_ptr<byte_stream>> streams::open(const std::string& peer, const std::string& purpose) {
  const std::lock_guard hold(mutex_);
  const uuid key = draw_uuid();
  auto made = add(mesh::id_of_dial(++last_token_), peer, purpose, true, key);
  if (made) lasting_[key] = {*made, {}};
  return made;
}

bool streams::renumber(const std::shared_ptr<byte_stream>& one, bool has_broken) {
  net::connection_id id = 0;
  {
    const std::lock_guard hold(mutex_);
    if (is_over_) return false;
    id = mesh::id_of_dial(++last_token_);
  }
  if (has_broken ? !one->go_on(id) : !one->move_to(id)) return false;  // it may call the application
  const std::lock_guard hold(mutex_);
  if (is_over_) return false;
  open_[id] = one;
  count_ = open_.size();
  return true;
}

result<std::shared_ptr<byte_stream>> streams::accept(net::connection_id id, const mesh::hello& from) {
  if (from.goes_on) return go_on(id, from);
  // A process that was started again will not go on with what the one before had.
  for (const auto& [process, one] : broken())
    if (one->peer() == from.name && process != from.process)
      one->handle_end(error(errc::closed, from.name + " was started again"), false);
  const std::lock_guard hold(mutex_);
  auto made = add(id, from.name, link::printable(from.purpose), false, from.stream);
  if (made && !from.stream.is_nil()) lasting_[from.stream] = {*made, from.process};
  return made;
}

result<std::shared_ptr<byte_stream>> streams::go_on(net::connection_id id, const mesh::hello& from) {
  std::shared_ptr<byte_stream> one;
  {
    const std::lock_guard hold(mutex_);
    const auto known = lasting_.find(from.stream);
    if (known != lasting_.end() && known->second.peer == from.process) one = known->second.one.lock();
  }
  const auto before = one ? one->go_on(id) : std::nullopt;
  if (!before) return error(errc::refused, "this stream has ended here");
  const std::lock_guard hold(mutex_);
  if (is_over_) return error(errc::closed, "this node is shutting down");
  if (const auto old = open_.find(*before); old != open_.end()) {
    old->second.reset();
    out_->close(*before, error(errc::closed, "it goes on over another connection"));
  }
  open_[id] = one;
  count_ = open_.size();
  return one;
}

std::vector<std::pair<uuid, std::shared_ptr<byte_stream>>> streams::broken() const {
  std::vector<std::pair<uuid, std::shared_ptr<byte_stream>>> made;
  const std::lock_guard hold(mutex_);
  for (const auto& [key, each] : lasting_)
    if (auto one = each.one.lock(); one && one->is_broken()) made.emplace_back(each.peer, std::move(one));
  return made;
}

std::vector<std::shared_ptr<byte_stream>> streams::all() const {
  std::vector<std::shared_ptr<byte_stream>> made;
  const std::lock_guard hold(mutex_);
  for (const auto& [key, each] : lasting_)
    if (auto one = each.one.lock()) made.push_back(std::move(one));
  return made;
}

bool streams::any_gives_state() const {
  const std::lock_guard hold(mutex_);
  const auto gives = [](const std::weak_ptr<byte_stream>& each) {
    const auto one = each.lock();
    return one && one->gives_state();
  };
  return std::ranges::any_of(open_, [&](const auto& each) { return gives(each.second); }) ||
         std::ranges::any_of(lasting_, [&](const auto& each) { return gives(each.second.one); });
}

void streams::note_peer(const byte_stream& of, const uuid& process) {
  const std::lock_guard hold(mutex_);
  if (const auto known = lasting_.find(of.key()); known != lasting_.end()) known->second.peer = process;
}

bool streams::find(net::connection_id id, std::shared_ptr<byte_stream>& one) const {
  if (count_.load(std::memory_order_relaxed) == 0) return false;
  const std::lock_guard hold(mutex_);
  const auto at = open_.find(id);
  if (at == open_.end()) return false;
  one = at->second.lock();
  return true;
}

bool streams::remove(net::connection_id id, std::shared_ptr<byte_stream>& one) {
  if (count_.load(std::memory_order_relaxed) == 0) return false;
  const std::lock_guard hold(mutex_);
  const auto at = open_.find(id);
  if (at == open_.end()) return false;
  one = at->second.lock();
  open_.erase(at);
  count_ = open_.size();
  return true;
}

}  // namespace hauberk::engine

#include "capi/told_view.hpp"

#include <utility>

namespace hauberk::capi {
namespace {

template <typename Struct>
std::vector<const Struct*> pointers_to(const std::vector<Struct>& all) {
  std::vector<const Struct*> made;
  made.reserve(all.size());
  for (const Struct& one : all) made.push_back(&one);
  return made;
}

}  // namespace

texts texts_of(const std::vector<std::string>& from) {
  texts made;
  made.reserve(from.size());
  for (const std::string& one : from) made.push_back(one.c_str());
  return made;
}

told_view::told_view(view from)
    : from_(std::move(from)),
      joined_(texts_of(from_.joined)),
      left_(texts_of(from_.left)),
      lost_(texts_of(from_.lost)),
      evicted_(texts_of(from_.evicted)),
      banned_(texts_of(from_.banned)),
      history_(to_string(from_.history)) {
  const std::size_t count = from_.members.size();
  certificate_names_.reserve(count);  // all three: what is pointed to stays where it is
  certificates_.reserve(count);
  members_.reserve(count);
  for (const member& one : from_.members) {
    const certificate& shown = one.certificate;
    const texts& names = certificate_names_.emplace_back(texts_of(shown.names));
    certificates_.push_back(
        {shown.subject.c_str(), names.data(), names.size(), shown.fingerprint.c_str(), shown.not_after});
    members_.push_back({one.name.c_str(),
                        one.id.c_str(),
                        one.address.c_str(),
                        one.weight,
                        one.arbitrator,
                        &certificates_.back(),
                        one.catching_up,
                        {one.card.data(), one.card.size()}});
  }
  member_pointers_ = pointers_to(members_);

  face_.history = history_.c_str();
  face_.number = from_.number;
  face_.epoch = from_.epoch;
  face_.is_primary = from_.primary;
  face_.protocol = from_.protocol;
  face_.start = from_.start;
  face_.members = member_pointers_.data();
  face_.members_count = count;
  face_.joined = joined_.data();
  face_.joined_count = joined_.size();
  face_.left = left_.data();
  face_.left_count = left_.size();
  face_.lost = lost_.data();
  face_.lost_count = lost_.size();
  face_.evicted = evicted_.data();
  face_.evicted_count = evicted_.size();
  face_.banned = banned_.data();
  face_.banned_count = banned_.size();
  face_.policy_number = from_.policy_number;
  face_.policy = from_.policy.c_str();
  face_.leader = from_.leader.c_str();
}

told_links::told_links(std::vector<link_row> from) : from_(std::move(from)) {
  rows_.reserve(from_.size());
  for (const link_row& one : from_) {
    hauberk_link& row = rows_.emplace_back();
    row.from = one.from.c_str();
    row.to = one.to.c_str();
    row.word = static_cast<int32_t>(one.word);
    row.is_encrypted = one.encrypted;
    row.version = one.version.c_str();
    row.cipher = one.cipher.c_str();
    row.key_exchange = one.key_exchange.c_str();
    row.fingerprint = one.fingerprint.c_str();
    row.policy_digest = one.policy_digest.c_str();
    row.policy_number = one.policy_number;
    row.since = one.since;
  }
  row_pointers_ = pointers_to(rows_);
  face_ = {row_pointers_.data(), row_pointers_.size()};
}

static_assert(static_cast<int>(link_row::check::missing) == HAUBERK_LINK_MISSING &&
              static_cast<int>(link_row::check::alone) == HAUBERK_LINK_ALONE &&
              static_cast<int>(link_row::check::agreed) == HAUBERK_LINK_AGREED &&
              static_cast<int>(link_row::check::disputed) == HAUBERK_LINK_DISPUTED);

}  // namespace hauberk::capi

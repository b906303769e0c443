#include "wsrep/node/running_ddl.hpp"

#include <utility>

#include "wsrep/server/binlog_events.hpp"

namespace hauberk::wsrep {

void running_ddl::begin_for_client(position_t at, const abi::buffer& events, bool is_compared) {
  events_ = events;
  is_compared_ = is_compared;
  is_idle_ = files_.is_idle(last_statement(events));
  is_origin_first_ = may_have_ended_streams_ = false;
  const void* const own = names_.session_id == nullptr ? nullptr : names_.own_session();
  session_ = own == nullptr ? 0 : names_.session_id(own);
  at_ = at;
}

void running_ddl::begin_for_applier(position_t at, const abi::buffer& events, bool is_compared,
                                    bool has_other_name_case) {
  reported_.emplace(names_);
  has_other_name_case_ = has_other_name_case;
  begin_for_client(at, events, is_compared);
}

void running_ddl::keep_outcome(bool is_origin_first) {
  outcome_.emplace();
  is_origin_first_ = is_origin_first;
}

bool running_ddl::keeps_outcome(position_t at, const ddl_outcome& failure) {
  const bool is_kept = at == at_ && outcome_;
  if (is_kept) outcome_ = failure;
  return is_kept;
}

std::optional<ddl_outcome> running_ddl::end() {
  reported_.reset();
  has_other_name_case_ = false;
  at_ = 0;
  return std::exchange(outcome_, std::nullopt);
}

std::optional<apply_error> running_ddl::error_at(position_t at, const abi::buffer* words) const {
  apply_error made;
  if (words != nullptr) made.words = {static_cast<const char*>(words->bytes), words->size};
  const bool is_ddl = at == at_;
  if (is_ddl) made.error = error_of_statement(names_);
  if (made.words.empty() && made.error.code == 0) return std::nullopt;
  if (is_ddl) {
    made.kind = ddl_kind::of(last_statement(events_));
    made.kind.changes_nothing = made.kind.changes_nothing || (is_idle_ && !outcome_);
    made.setting = reported_ ? reported_->setting() : ignored_errors::of(names_);
    made.is_compared = is_compared_;
    made.is_origin_first = is_origin_first_;
    made.is_of_client = !reported_;
    made.may_overlook_tables = has_other_name_case_;
  }
  return made;
}

}  // namespace hauberk::wsrep

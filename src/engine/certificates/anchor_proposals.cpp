#include "engine/certificates/anchor_proposals.hpp"

#include <algorithm>
#include <utility>

#include "base/limits.hpp"

namespace hauberk::engine {
namespace {

constexpr auto look_gap = std::chrono::seconds(2);  ///< strangers, too, make a node look
constexpr base::duration retry_min = std::chrono::seconds(1), retry_max = std::chrono::minutes(5);
constexpr auto refusal_gap = std::chrono::minutes(1);

/// A member has said why, and asking again changes nothing.
bool is_final(const error& why) {
  return why.code == errc::refused && why.text.find(replica::change_answer::veto_mark) != std::string::npos;
}

}  // namespace

void anchor_proposals::look_at_files() {
  if (strand_.is_out || is_looking_ || strand_.now < look_at_ || !guard_.current()->security) return;
  is_looking_ = true;
  look_at_ = strand_.now + look_gap;
  strand_.work_beside(
      [this] {
        const bool are_new = guard_.has_new_files();
        if (are_new)
          settings_.log(base::level::info,
                        "this node and a peer do not trust each other's CA, and the certificate files here "
                        "have changed: they are loaded again");
        return are_new && files_.load(false);
      },
      [this](bool are_new) { hear_of_files(are_new); });
}

void anchor_proposals::hear_of_files(bool are_new) {
  is_looking_ = false;
  if (are_new) return want(true);
  if (due_ == base::never && strand_.now >= refused_until_) want(false);
}

void anchor_proposals::want(bool alone) {
  alone_ = alone;
  due_ = strand_.now;
  pause_ = retry_min;
}

// In the primary component, between two changes of the policy.
void anchor_proposals::ask() {
  if (is_asked_ || strand_.now < due_ || strand_.is_out) return;
  const auto view = strand_.replica->current_view();
  const protection_ptr now = guard_.current();
  if (!strand_.is_primary || !view || !view->policy.prepared.empty() || view->policy.text != now->policy_text)
    return;
  std::string text = guard_.with_file_anchors(alone_);
  if (text == now->policy_text || text.size() > base::limits::policy_bytes_max) {
    due_ = base::never;
    return;
  }
  settings_.log(base::level::info,
                "socket.ssl_ca has other trust anchors than the group: this node proposes them to the group");
  is_asked_ = true;
  changes_.ask(replica::policy_change{std::move(text), view->policy.number, false},
               [this](const result<std::string>& answer) { hear(answer); });
}

void anchor_proposals::hear(const result<std::string>& answer) {
  is_asked_ = false;
  if (answer) {
    due_ = base::never;
  } else if (!is_final(answer.error())) {
    due_ = strand_.now + pause_;
    pause_ = std::min<base::duration>(4 * pause_, retry_max);
  } else if (std::exchange(alone_, false)) {
    due_ = strand_.now;  // what cannot be taken out yet stays beside what is new
  } else {
    due_ = base::never;
    refused_until_ = strand_.now + refusal_gap;
    settings_.log(
        base::level::warning,
        "the group does not accept the new trust anchors in socket.ssl_ca yet: " +
            guard_.with_names(answer.error().text) +
            ". They come into force once all members have them: add them at that member, and send it a HUP");
  }
}

}  // namespace hauberk::engine

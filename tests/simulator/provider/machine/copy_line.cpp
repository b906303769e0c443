#include "simulator/provider/machine/copy_line.hpp"

#include <algorithm>
#include <utility>

#include "api/stream.hpp"
#include "simulator/provider/server.hpp"
#include "wsrep/sst/tunnel.hpp"

namespace hauberk::simulator::provider {

copy_line::end::end(const process& its_owner, const std::string& peer, const std::string& purpose)
    : owner(&its_owner),
      inside(std::make_shared<engine::byte_stream>(std::make_shared<engine::way_out>(nullptr),
                                                   net::connection_id{}, peer, purpose, true, uuid{})) {
  inside->set_state({uuid{{1}}, 0});
}

stream copy_line::end::open() const { return stream(std::make_unique<stream::impl>(inside)); }

}  // namespace hauberk::simulator::provider

namespace hauberk::wsrep {
namespace {

using simulator::provider::copy_line;

bool is_end_of(const copy_line::end& end, const stream& one) { return &end.inside->peer() == &one.peer(); }

/// Its place among all of the run.
std::size_t number_of(const stream& one) {
  const auto& all = simulator::provider::this_server().around.lines;
  const auto found = std::ranges::find_if(
      all, [&](const copy_line& line) { return is_end_of(line.donor, one) || is_end_of(line.joiner, one); });
  return static_cast<std::size_t>(found - all.begin());
}

copy_line& line_of(const stream& one) {
  return simulator::provider::this_server().around.lines.at(number_of(one));
}

}  // namespace

bool may_need_ip6(const script_address& /*address*/) { return false; }

tunnel::~tunnel() { through_.close(); }

result<std::uint16_t> tunnel::listen(
    std::function<void(const std::string&)> /*warn*/) {  // NOLINT(performance-*)
  return static_cast<std::uint16_t>(number_of(through_) + 1);
}

void tunnel::run() { line_of(through_).is_taken = true; }

result<void> tunnel::tell(const std::string& text) {
  if (const auto why = ended()) return *why;
  copy_line& line = line_of(through_);
  (is_end_of(line.donor, through_) ? line.joiner : line.donor).text = text;
  return {};
}

std::optional<std::string> tunnel::take_text() {
  copy_line& line = line_of(through_);
  return std::exchange((is_end_of(line.donor, through_) ? line.donor : line.joiner).text, std::nullopt);
}

std::optional<error> tunnel::ended() const {
  return line_of(through_).has_ended() ? std::optional(error(errc::closed, "the stream has ended"))
                                       : std::nullopt;
}

void tunnel::dismiss_script(std::chrono::milliseconds /*patience*/) const {}

void tunnel::drain(std::chrono::milliseconds /*patience*/) {}

}  // namespace hauberk::wsrep

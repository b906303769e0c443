#include "engine/calls/members.hpp"

#include <algorithm>

#include "base/format.hpp"
#include "base/limits.hpp"
#include "base/options.hpp"

namespace hauberk::engine {
namespace {

result<replica::seat_id> seat_of(const replica::view& in, const std::string& name) {
  if (const replica::member* found = in.find_name(name)) return found->seat;
  const std::string names = base::join(in.members, ", ", &replica::member::name);
  return error(errc::bad_option, "no member of the group is called '" + name + "': they are " + names);
}

}  // namespace

result<replica::change> weigh(const replica::view& in, const std::string& name, std::uint8_t weight) {
  const auto seat = seat_of(in, name);
  if (!seat) return seat.error();
  return replica::change(replica::weight_change{*seat, weight});
}

result<replica::change> lead(const replica::view& in, const std::string& name) {
  const auto seat = seat_of(in, name);
  if (!seat) return seat.error();
  return replica::change(replica::lead_change{*seat});
}

result<replica::change> evict(const replica::view& in, const std::string& name, const std::string& why,
                              bool is_known) {
  auto seat = seat_of(in, name);
  // A node that is away has no seat. The history's id makes one that no member has.
  const bool is_keeper = std::ranges::count(in.keepers.now, name, &replica::keeper::name) != 0;
  if (!seat && (is_keeper || is_known)) seat = replica::seat_id{in.history, 1};
  if (!seat) return seat.error();
  return replica::change(replica::eviction{
      *seat, name, why.empty() ? "no reason was given" : why.substr(0, base::limits::ban_text_bytes_max)});
}

result<replica::change> change_of_member(const replica::view& in, const wish& wanted, bool is_known) {
  const std::string& name = wanted.front().second;
  if (wanted.size() == 2 && name.size() <= base::limits::name_bytes_max) {
    const auto& [what, value] = wanted.back();
    const auto number = base::options::parse_number(value);
    if (what == "evict") return evict(in, name, value, is_known);
    if (what == "lead") return lead(in, name);
    if (what == "allow") return replica::change(replica::permission{name});
    if (what == "weight" && number && *number <= 255)
      return weigh(in, name, static_cast<std::uint8_t>(*number));
  }
  return error(errc::bad_option,
               "of a member can be asked evict=WHY, allow=yes, lead=yes, or weight=0 to 255");
}

}  // namespace hauberk::engine

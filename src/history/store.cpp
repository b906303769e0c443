#include "history/store.hpp"

#include <algorithm>

namespace hauberk::history {

position_t kept_by(const replica::view& by, const recovered_position& newest) {
  if (newest.position == 0 || by.continues(newest)) return newest.position;
  const auto fork = std::ranges::find(by.forks, newest.history, &recovered_position::history);
  return fork == by.forks.end() ? 0 : fork->position;
}

bool is_older(const replica::view& by, const replica::view_ptr& decided) {
  return decided && by.number < decided->number && decided->goes_on_from(by.history);
}

replica::view line_from(const uuid& history, std::vector<recovered_position> names) {
  replica::view made;
  made.history = history;
  std::erase_if(
      names, [&](const recovered_position& one) { return one.history.is_nil() || one.history == history; });
  made.forks = std::move(names);
  return made;
}

result<void> settle(store& in, const replica::view& by) {
  const position_t upto = kept_by(by, {in.history(), in.last()});
  if (upto == in.last()) return {};
  if (upto != 0) return in.cut(upto);
  in.clear(by.history);
  return {};
}

result<void> keep(store& in, replica::past what, const replica::view& by) {
  if (in.last() != 0 && what.last() <= in.last()) return {};
  if (in.last() == 0 || what.first() > in.last() + 1)  // what is missing has left the log
    in.clear(by.history_at(what.first() - 1));
  return in.append(in.last() != 0 && what.first() <= in.last() ? what.from(in.last() + 1) : std::move(what));
}

}  // namespace hauberk::history

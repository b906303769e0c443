#include "tool/monitor/model/tasks.hpp"

#include <algorithm>
#include <vector>

#include "tool/monitor/model/snapshot.hpp"
#include "wire/node_report.hpp"

namespace hauberk::tool::monitor {

std::vector<shared_task> tasks_of(const snapshot& now) {
  std::vector<shared_task> tasks;
  for (const member_status& member : now.members) {
    const wire::task_report* told = member.task();
    if (told == nullptr) continue;
    auto same = std::ranges::find(tasks, told->text, &shared_task::text);
    if (same == tasks.end()) same = tasks.insert(same, {.text = told->text, .running = {}, .finished = {}});
    (told->is_finished ? same->finished : same->running).push_back(member.name);
  }
  return tasks;
}

}  // namespace hauberk::tool::monitor

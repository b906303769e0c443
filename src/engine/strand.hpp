// What the parts of an engine share on its strand: settings, guard, mesh, replica, transport, and the time of
// the current run. Other threads post their tasks to the strand through it.
#pragma once

#include <cstdint>
#include <functional>
#include <future>
#include <memory>
#include <optional>
#include <string>
#include <utility>

#include "engine/certificates/guard.hpp"
#include "engine/inbox.hpp"
#include "engine/settings.hpp"
#include "mesh/mesh.hpp"
#include "net/transport.hpp"
#include "net/worker.hpp"
#include "replica/replica.hpp"

namespace hauberk::engine {

struct strand {
  const settings& node;
  guard& certificates;
  net::worker& worker;
  /// Any thread: the task runs on the strand, in order with everything else that comes in.
  std::function<void(task)> post{};
  /// The same for a step of a commit, which gives no cause for housekeeping.
  std::function<void(task)> post_for_commit{};
  /// On the strand: ends this node's stay in its group, with this farewell.
  std::function<void(errc reason, const std::string& why)> give_up{};

  // From the engine's start on.
  std::optional<mesh::mesh> mesh{};
  std::optional<replica::replica> replica{};
  net::transport* transport = nullptr;

  base::time_point now{};      ///< read once a run, and again where a lease may have run out meanwhile
  bool is_primary = false;     ///< this node is in the primary component, as the application was told last
  bool is_out = false;         ///< this node is out of the group: its links are closed, events still flow
  std::uint64_t material = 1;  ///< number of the certificates in force; links made before have lower ones

  /// `work` runs on the worker's thread, after what that has to do already. `then` takes its result on the
  /// strand.
  template <typename Work, typename Then>
  void work_beside(Work work, Then then) {
    worker.run([this, work = std::move(work), then = std::move(then)] {
      post([then, made = work()]() mutable { then(std::move(made)); });
    });
  }

  /// Any other thread: `question` runs on the strand.
  template <typename Question>
  auto answer_to(Question question) {
    const auto asked = std::make_shared<std::promise<decltype(question())>>();
    auto answer = asked->get_future();
    post([asked, question] { asked->set_value(question()); });
    return answer;
  }
};

/// The base of the parts that go by the node's settings and its guard, and work on its strand.
class engine_part {
 public:
  explicit engine_part(strand& strand)
      : settings_(strand.node), guard_(strand.certificates), strand_(strand) {}

 protected:
  const settings& settings_;
  guard& guard_;
  strand& strand_;
};

}  // namespace hauberk::engine

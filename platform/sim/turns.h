/// The turns of a simulated process that uses the client library. Its tasks continue when a record
/// arrives, when a task becomes ready, or when a timer expires.
#pragma once

#include <functional>
#include <memory>
#include <set>

#include "platform/sim/client_port.h"
#include "platform/sim/world.h"
#include "platform/task/scheduler.h"

namespace cohort::sim {

class Turns final : public std::enable_shared_from_this<Turns> {
 public:
  /// Requires: `scheduler` exists whenever the world steps, and does not outlive this object.
  Turns(World& world, std::shared_ptr<ClientPort> port, task::Scheduler& scheduler)
      : world_(world), port_(std::move(port)), scheduler_(scheduler) {}

  /// Call it before client::Process is created with the port.
  void start_clock();
  /// Call it after that. From then on, each record is handled in a turn of its own.
  void drive_link();
  /// Schedules a turn at that time.
  void plan(Duration at);

  /// Called at the end of each turn. May kill the process.
  std::function<void()> on_end;

 private:
  void take();

  World& world_;
  std::shared_ptr<ClientPort> port_;
  task::Scheduler& scheduler_;
  std::set<Duration> planned_;  ///< times of the scheduled turns, in long runs only
};

}  // namespace cohort::sim

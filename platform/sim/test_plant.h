/// A simulated plant for the tests of your own services: the real protocols, client library and
/// tools, on simulated hosts, in one thread and in virtual time. You kill processes and hosts, cut
/// links, wait for conditions, and let the platform's checkers check the complete history.
///
///     sim::TestPlant plant(3);
///     sim::TestProcess& first = plant.open(1, "greeting");
///     auto service = first.keep(std::make_shared<Greeting>(first.process()));
///     first.spawn(service->run());
///     QVERIFY(plant.run_until([&] { return service->ready(); }));
///
/// The same seed gives the same run on every machine. Single-threaded.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "platform/client/process.h"
#include "platform/sim/turns.h"
#include "platform/sim/world.h"

namespace cohort::sim {

/// A process on a simulated host. It ends when it is killed, when its host fails, or with the
/// plant.
class TestProcess {
 public:
  /// Use TestPlant::open instead.
  TestProcess(World& world, SiteId site, const std::string& program, std::uint64_t number);
  ~TestProcess();
  TestProcess(const TestProcess&) = delete;
  TestProcess& operator=(const TestProcess&) = delete;

  /// Not connected yet, so that you can bind entries first, as in a real program. Requires:
  /// alive().
  client::Process& process() { return *process_; }
  task::Scheduler& scheduler() { return scheduler_; }
  bool alive() const { return process_ != nullptr && port_->open(); }
  SiteId site() const { return port_->site(); }

  /// Starts a task. It is destroyed with the process.
  void spawn(task::Task<void> root) { scheduler_.spawn(std::move(root)); }
  /// Keeps an object of the program until the plant ends.
  template <typename Part>
  std::shared_ptr<Part> keep(std::shared_ptr<Part> part) {
    parts_.push_back(part);
    return part;
  }

 private:
  friend class TestPlant;
  void hear(const wire::HistoryRecord& record);
  void die();

  World& world_;
  std::shared_ptr<ClientPort> port_;
  std::shared_ptr<Turns> turns_;
  task::Scheduler scheduler_;
  std::unique_ptr<client::Process> process_;
  std::vector<std::shared_ptr<void>> parts_;
};

class TestPlant {
 public:
  /// Starts sites 1 to `sites` and returns when they are in one view. `seed` decides what is left
  /// to chance: the delay of each frame, and the order of events at the same time.
  explicit TestPlant(std::uint32_t sites, std::uint64_t seed = 1);
  ~TestPlant();
  TestPlant(const TestPlant&) = delete;
  TestPlant& operator=(const TestPlant&) = delete;

  /// Starts a process. Requires: the site is up.
  TestProcess& open(std::uint16_t site, const std::string& program);
  /// Like SIGKILL.
  void kill(TestProcess& process);

  /// The host loses power, so its processes end. Its disk keeps everything that was synced.
  void crash(std::uint16_t site);
  /// Starts the host's daemon again, as a new life. Start your processes again yourself.
  void restart(std::uint16_t site);
  /// Cuts the link between the two sites, or restores it.
  void cut(std::uint16_t site, std::uint16_t other, bool is_cut = true);

  /// Runs the plant for that much virtual time.
  void run(Duration time);
  /// Runs the plant until the condition holds. False if it does not within that virtual time.
  bool run_until(const std::function<bool()>& condition, Duration patience = seconds(60));
  /// Virtual time since the start of the plant.
  Duration now() { return world_.queue().now(); }

  /// Ends the run and checks its history against all promises of platform/guarantees.md. Returns a
  /// text for each violation; empty: there is none. Call it once, at the end, when no operation is
  /// in progress.
  std::vector<std::string> judge();

 private:
  World world_;
  std::vector<std::unique_ptr<TestProcess>> processes_;
};

}  // namespace cohort::sim

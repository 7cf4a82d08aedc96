/// Runs scenarios with several random seeds on all local processors, and optionally on other
/// hosts. A run gives the same result wherever it executes.
#pragma once

#include <atomic>
#include <cstdint>
#include <functional>
#include <mutex>
#include <optional>
#include <vector>

#include "platform/base/result.h"
#include "services/planning/simulation/engine.h"
#include "services/planning/simulation/study/scenario.h"

namespace cohort::cli {

class ReplicationWork;

/// A run assigned to another host.
struct RemoteRun {
  std::uint64_t work = 0;   ///< Identifies the run_replications() call.
  std::uint32_t index = 0;  ///< Index of the run within the run_replications() call.
  services::simulation::RunOptions options;
  std::shared_ptr<const services::simulation::Fab> fab;
};

/// Queue of runs for remote workers. If a worker never returns a result, the run is eventually
/// executed locally. Thread-safe.
class RemoteRunQueue {
 public:
  /// Claims a run, or returns nullopt if none is available now.
  std::optional<RemoteRun> take();
  void submit(const RemoteRun& run, services::simulation::RunResult result);

 private:
  friend class ReplicationWork;
  std::mutex mutex_;
  std::uint64_t number_ = 0;         ///< Identifies the current run_replications() call.
  ReplicationWork* work_ = nullptr;  ///< Null unless run_replications() is running.
};

struct Replications {
  /// Options of each scenario's first run, except for the rule. Later runs increment the seed and
  /// record no tool activity.
  services::simulation::RunOptions run;
  std::uint32_t seeds = 20;
  unsigned threads = 0;             ///< Number of threads; zero means one per processor.
  RemoteRunQueue* queue = nullptr;  ///< Null to run everything locally.
};

/// Callback that receives the progress as a fraction from 0 to 1. Called several times a second on
/// the caller's thread.
using Progress = std::function<void(double fraction)>;

/// The completed runs of each scenario, in seed order.
using ScenarioRuns = std::vector<std::vector<services::simulation::RunResult>>;

/// Runs every scenario with every seed. Blocks until all runs are done or `stop` is set. The
/// results do not depend on the number of threads. Errors: any error from the simulation engine.
Result<ScenarioRuns> run_replications(std::span<const services::simulation::Scenario> scenarios,
                                      const Replications& request, const std::atomic<bool>& stop,
                                      const Progress& progress);

}  // namespace cohort::cli

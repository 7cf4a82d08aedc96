/// Distributes simulation runs to a plant's hosts, where the remote execution service runs them
/// using idle CPU time. If a host fails, rejects a run or is unreachable, its runs are executed
/// elsewhere with identical results.
#pragma once

#include <atomic>
#include <filesystem>
#include <map>
#include <set>
#include <string>
#include <thread>
#include <vector>

#include "platform/client/adapters/host.h"
#include "services/clients/remote_execution/api.h"
#include "services/programs/cli/simulate/replications.h"
#include "services/programs/cli/simulate/simulate_options.h"

namespace cohort::cli {

class RemoteRunner {
 public:
  /// Starts a background thread. `plant` is the plant file.
  /// Requires: `queue` outlives this object.
  RemoteRunner(std::filesystem::path plant, RemoteRunQueue& queue);
  ~RemoteRunner();
  RemoteRunner(const RemoteRunner&) = delete;
  RemoteRunner& operator=(const RemoteRunner&) = delete;

  /// Stops the thread and returns status lines such as "12 runs completed on gamma".
  std::vector<std::string> finish();

 private:
  void run();
  /// Distributes runs through the daemon of `site`. Returns false if another site should be tried.
  bool run_via(const config::PlantFile& plant, SiteId site);
  task::Task<int> start_workers(client::Host* host);
  task::Task<void> run_worker(client::Process* process, SiteId site);

  std::filesystem::path plant_;
  RemoteRunQueue& queue_;
  std::atomic<bool> stopping_ = false;
  std::map<SiteId, std::string> names_;
  std::map<SiteId, std::uint32_t> runs_;  ///< Number of completed runs per site.
  std::set<std::string> problems_;
  std::thread thread_;
};

/// Starts a RemoteRunner, which the result owns. Requires: `queue` outlives the result.
FinishRemoteRuns start_remote_runs(std::filesystem::path plant, RemoteRunQueue& queue);

}  // namespace cohort::cli

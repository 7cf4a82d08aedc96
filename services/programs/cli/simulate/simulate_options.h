/// The parsed options of `cohort simulate`.
#pragma once

#include <filesystem>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "services/programs/cli/simulate/simulated_fab.h"
#include "services/programs/cli/simulate/simulation_files.h"

namespace cohort::cli {

class RemoteRunQueue;

/// A function that stops the remote runs and returns status lines: "12 runs completed on gamma".
using FinishRemoteRuns = std::function<std::vector<std::string>()>;
/// A function that starts to run the queue's runs on the hosts of a plant.
using StartRemoteRuns = FinishRemoteRuns (*)(std::filesystem::path plant, RemoteRunQueue& queue);

struct SimulateOptions {
  static constexpr std::uint32_t kDaysInWeek = 7;

  FabSource source;
  std::optional<std::uint32_t> days;
  std::optional<std::uint32_t> weeks;
  std::optional<std::uint32_t> warm_up;
  std::optional<std::uint32_t> seeds;
  std::uint64_t first_seed = 1;
  unsigned threads = 0;
  std::string rule = "as-given";
  std::vector<std::string> compared;
  std::vector<std::string> with;
  std::vector<std::string> rates;
  std::string starts;  ///< Path of the list of lot starts for --live.
  double station_clock_offset_hours = 0;
  std::uint32_t candidates = 8;
  SimulationFiles files;
  bool capacity = false;
  bool curve = false;
  bool next_tool = false;
  bool all_groups = false;
  bool scraps = false;
  bool lists_rules = false;
  bool live = false;
  bool distributes = false;  ///< True to also use the hosts of a running plant.
  bool is_worker = false;    ///< True to execute a single run on behalf of another host.
  StartRemoteRuns start_remote_runs = nullptr;  ///< Required with `distributes`.

  /// Returns the requested run length in days, or nullopt for the default.
  std::optional<std::uint32_t> length() const { return weeks ? kDaysInWeek * *weeks : days; }
};

}  // namespace cohort::cli

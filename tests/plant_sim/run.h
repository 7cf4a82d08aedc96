/// Runs a whole plant on a single thread in virtual time, and checks its behavior
/// (tests/plant_sim/README.md).
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <vector>

#include "platform/base/levels.h"
#include "tests/plant_sim/scenario.h"

namespace cohort::plant_sim {

struct RunOptions {
  /// Compatibility level. Lower levels emulate earlier releases.
  std::uint32_t level = kNewestLevel;
  /// Name of the bug fix to disable for mutation testing (mutants.tsv), if any.
  std::string mutant = {};
  /// Selects a different sequence of message delays for the same plant and events.
  std::uint32_t timing = 0;
  std::function<void(const std::string& line)> trace = nullptr;
};

using Counts = std::map<std::string, std::uint64_t>;

struct RunResult {
  std::string checker = {};  ///< Name of the checker that failed, or empty if the run passed.
  std::string violation = {};
  std::uint64_t digest = 0;  ///< Digest of all messages between daemons and processes.
  Counts counts = {};

  bool passed() const { return checker.empty(); }
};

/// Runs a scenario deterministically. A failed assertion aborts the process.
RunResult run_scenario(const Scenario& scenario, const RunOptions& options);

/// Lists the coverage counters that must be nonzero after a campaign: commands, model edits,
/// faults, dispatch rules, feature pairs and traits. A campaign of fewer than 150 seeds with
/// dialects or process rules need only cover those.
std::vector<std::string> required_counts(std::uint64_t first_seed, std::uint64_t seed_count);

}  // namespace cohort::plant_sim

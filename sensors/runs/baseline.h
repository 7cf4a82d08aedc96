/// Finds the normal runs among the candidates for a baseline, without labels (docs/guide/runs.md).
#pragma once

#include "sensors/runs/features.h"

namespace cohort::sensors {

/// Number of similar runs that count as a normal state of the tool, rather than as an excursion.
inline constexpr std::size_t kNormalGroupRuns = 25;

/// Runs as indexes into RunFeatures::runs(), in ascending order.
using RunIndexes = std::vector<std::size_t>;

/// Returns the indexes of all runs but the first.
RunIndexes all_candidates(const std::vector<Run>& runs);

/// Returns the candidates that represent the tool's normal state for the compared run.
/// `baseline_runs` is the number of runs that the baseline will have at most.
RunIndexes find_normal_runs(const RunFeatures& features, std::size_t baseline_runs);

/// Returns the `count` of `candidates` that are nearest in time to the first of `runs`.
RunIndexes nearest_runs(const std::vector<Run>& runs, RunIndexes candidates, std::size_t count);

}  // namespace cohort::sensors

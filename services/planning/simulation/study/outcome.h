/// The interpreted results of simulating one or more scenarios with the same random seeds.
#pragma once

#include <optional>
#include <vector>

#include "services/planning/simulation/study/scenario.h"
#include "services/planning/simulation/study/wip_trend.h"
#include "services/planning/simulation/summary.h"

namespace cohort::services::simulation {

struct Outcome {
  Scenario scenario;
  std::vector<RunResult> runs;
  Summary summary;
  Capacity capacity;
  WipTrend trend;
  /// The tool group or crew that limits output; empty if nothing does.
  std::optional<ResourceLoad> bottleneck;
  std::optional<Changes> changes;  ///< Changes relative to the baseline, if there is one.
};

/// Interprets the runs of a scenario. Requires: at least one run, sorted by seed.
Outcome evaluate(Scenario scenario, std::vector<RunResult> runs, const Outcome* baseline = nullptr);

struct Study {
  enum class Kind : std::uint8_t { kSingle, kRules, kWhatIf, kCurve, kNextTool };

  Kind kind = Kind::kSingle;
  /// The points of a curve in ascending order; otherwise the baseline followed by the alternatives.
  std::vector<Outcome> outcomes;
};

}  // namespace cohort::services::simulation

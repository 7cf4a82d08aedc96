/// Decides from the daily WIP whether a simulation has reached steady state.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string_view>
#include <vector>

#include "services/planning/simulation/result.h"

namespace cohort::services::simulation {

struct WipTrend {
  enum class State : std::uint8_t { kSteady, kGrowing, kFalling, kTooShort };

  State state = State::kTooShort;
  double lots_per_day = 0;  ///< Slope of WIP in the last three quarters of the run, after warm-up.
  /// Longer warm-up in days. Set if WIP is steady, but reached its level only after the warm-up.
  std::optional<std::uint32_t> suggested_warm_up;

  bool is_settled() const { return state == State::kSteady; }
};

/// Returns "steady", "growing", "falling" or "unknown".
std::string_view to_string(WipTrend::State state);

/// Returns the WIP at the end of each day, averaged over the runs. Requires: at least one run.
std::vector<double> mean_daily_wip(std::span<const RunResult> runs);

/// Tests WIP for a trend. If the starts exceed the static capacity, pass `is_overloaded`: growth
/// then need not be statistically significant. Requires: at least one run.
WipTrend find_wip_trend(std::span<const RunResult> runs, bool is_overloaded);

}  // namespace cohort::services::simulation

/// Chooses the start rates at which the operating curve is simulated.
#pragma once

#include <vector>

#include "services/planning/simulation/study/scenario.h"

namespace cohort::services::simulation {

inline constexpr std::size_t kMaxCurvePoints = 50;

/// Returns one scenario per start rate, in ascending order and with the product mix of `base`.
/// Rates are written as in a "starts" change. If `rates` is empty, chooses eight rates from 50 % to
/// 98 % of capacity, and includes the planned rate if it lies in or near that range. Errors:
/// kInvalidArgument, kLimit.
Result<std::vector<Scenario>> curve_scenarios(const Scenario& base, std::vector<std::string> rates);

}  // namespace cohort::services::simulation

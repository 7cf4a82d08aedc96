/// `cohort simulate --live`: compares what-if scenarios for the running plant. For a given random
/// seed, all scenarios use the same breakdowns and lot starts, so that small differences can be
/// detected.
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "platform/base/result.h"
#include "services/planning/forecast/forecast.h"
#include "services/programs/cli/invocation.h"
#include "services/programs/cli/simulate/simulate_options.h"

namespace cohort::cli {

struct WhatIf {
  std::uint32_t days = 14;
  std::uint32_t seeds = 10;
  std::vector<std::string> with;      ///< Changes such as "station Me down 8h" or "start 20 Pa".
  std::vector<std::string> policies;  ///< Dispatch rules to compare; empty for the current rule.
  /// The starts that replace the plant file's weekly starts, sorted by time.
  std::optional<std::vector<services::planning::LotStart>> starts = {};
  stations::PlantTime station_clock_offset_ms = 0;
};

struct WhatIfCase {
  std::string name;
  services::planning::ForecastOptions options;
};

/// Returns an error message if `rule` is available only in simulation and not in a running plant;
/// otherwise returns an empty string.
std::string validate_live_rule(const std::string& rule);

/// Builds the cases to simulate, baseline first.
/// Errors: kInvalidArgument, listing the allowed values.
Result<std::vector<WhatIfCase>> build_cases(const WhatIf& request);

task::Task<Exit> simulate_live(Context context, WhatIf request);

/// Makes the invocation validate `options` and run simulate_live().
void set_up_live_simulation(Invocation& invocation,
                            const std::shared_ptr<SimulateOptions>& options);

}  // namespace cohort::cli

/// Lists the initial WIP and the lot starts of a simulation model for its live plant.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "services/planning/simulation/config/live_model.h"
#include "services/plant_book/types/enums.h"

namespace cohort::services::simulation {

inline constexpr std::size_t kMaxLiveLots = 100'000;

struct LiveLot {
  std::string name;
  std::string product;
  Ms start = 0;
  std::uint16_t step = 0;  ///< Next step of an initial WIP lot; zero for a new lot.
  std::uint16_t wafers = 0;
  dispatch::Priority priority = dispatch::Priority::kNormal;
  std::optional<Ms> due;  ///< Counted from time 0, like `start`.
};

/// Returns the initial WIP, followed by the lots that start before `end` in order of time. Random
/// starts are those of simulation seed 1. Adds to `live.approximations`.
/// Requires: `live` was converted from `fab`. Errors: kLimit.
Result<std::vector<LiveLot>> list_live_lots(const Fab& fab, LiveModel& live, Ms end);

}  // namespace cohort::services::simulation

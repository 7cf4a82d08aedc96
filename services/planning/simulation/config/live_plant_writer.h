/// Writes a converted model as the file of a live plant.
#pragma once

#include <string>
#include <string_view>

#include "services/planning/simulation/config/live_model.h"

namespace cohort::services::simulation {

/// Returns a plant file with three sites and simulated stations, all on loopback addresses.
/// Requires: `name` is a result of to_live_name(), and `policy` is one of stations::kPolicyNames.
std::string write_live_plant(const LiveModel& live, std::string_view name, std::string_view policy);

}  // namespace cohort::services::simulation

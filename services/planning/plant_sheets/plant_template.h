/// The part that all new plant files for one host have in common.
#pragma once

#include <string>
#include <string_view>

namespace cohort::services::sheets {

/// Returns the services and the tables that precede the stations. A simulated plant has vehicles
/// and a fast clock.
std::string format_plant_settings(std::string_view name, bool is_simulated);

}  // namespace cohort::services::sheets

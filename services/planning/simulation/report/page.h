/// Renders simulation results as a self-contained HTML page.
#pragma once

#include <span>
#include <string>
#include <string_view>

#include "services/planning/simulation/study/outcome.h"

namespace cohort::services::simulation {

/// Renders a study. `source` is a short name for the fab, and `warnings` are those about its model.
/// Requires: at least one outcome.
std::string report_page(std::string_view source, std::span<const std::string> warnings,
                        const Study& study);

/// Renders the static capacity analysis of a scenario.
std::string capacity_page(std::string_view source, std::span<const std::string> warnings,
                          const Scenario& scenario);

}  // namespace cohort::services::simulation

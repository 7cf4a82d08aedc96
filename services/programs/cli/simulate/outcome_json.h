/// Formats simulation results as JSON. docs/simulation.md lists the fields.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "services/planning/simulation/study/outcome.h"

namespace cohort::cli {

/// Formats a study. `scraps` is the --scrap flag. Requires: at least one outcome.
/// `guarded_cells` is set only if CSV files were requested.
std::string study_json(const services::simulation::Study& study, bool scraps,
                       std::optional<std::int64_t> guarded_cells);

std::string capacity_json(const services::simulation::Scenario& scenario,
                          std::optional<std::int64_t> guarded_cells);

}  // namespace cohort::cli

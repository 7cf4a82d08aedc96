/// Formats simulation results as JSON. docs/formats/simulation-results.md lists the fields.
#pragma once

#include <string>

#include "services/simulation/study/outcome.h"

namespace cohort::cli {

/// Formats a study. `scraps` is the --scrap flag. Requires: at least one outcome.
std::string study_json(const services::simulation::Study& study, bool scraps);

std::string capacity_json(const services::simulation::Scenario& scenario);

}  // namespace cohort::cli

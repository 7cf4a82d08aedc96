/// Finds the features of a simulated fab that live plants do not support.
#pragma once

#include <string>
#include <vector>

#include "services/plant_book/dispatching/fab.h"

namespace cohort::services::simulation {

/// Describes each unsupported feature, with an example of where it is used.
std::vector<std::string> only_simulated(const Fab& fab);

}  // namespace cohort::services::simulation

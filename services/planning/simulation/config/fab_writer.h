/// Writes a fab as a plant file for simulation.
#pragma once

#include <string>
#include <string_view>

#include "services/plant_book/dispatching/fab.h"

namespace cohort::services::simulation {

/// Returns TOML from which read_fab() builds an equivalent fab. Requires: a valid fab.
std::string write_fab(const Fab& fab, std::string_view name, std::string_view policy = {});

}  // namespace cohort::services::simulation

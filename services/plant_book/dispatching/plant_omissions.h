/// Names the features of a plant's equipment that the simulation engine leaves out.
#pragma once

#include <string>
#include <vector>

#include "services/plant_book/dispatching/plant_fab.h"

namespace cohort::services::simulation {

/// Returns a short phrase for each feature that both long simulations and large forecasts lack.
std::vector<std::string> engine_omissions(const stations::PlantModel& model);

/// Adds these features, and those that only a long simulation lacks, to `plant.left_out`.
void add_omissions(const stations::PlantModel& model, PlantFab& plant);

}  // namespace cohort::services::simulation

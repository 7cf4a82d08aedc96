/// Generates the process rules of a plant (docs/rules/process.md).
#pragma once

#include <string_view>

#include "stations/model/plant_model.h"
#include "tests/plant_sim/random.h"

namespace cohort::plant_sim {

/// Replaces the model's rules of one kind with random ones. A valid model stays valid.
/// Requires: `feature` is in kRuleFeatures.
void generate_rules(std::string_view feature, stations::PlantModel& model, Random& random);

}  // namespace cohort::plant_sim

/// Describes the differences between two plant models, for previews of `cohort plant apply`.
#pragma once

#include <string>
#include <vector>

#include "stations/model/model_settings.h"
#include "stations/model/plant_model.h"

namespace cohort::stations {

/// Returns one line per difference, such as "recipe measure: upper limit changed from 410 nm to
/// 420 nm". Changes come first, then removals, then additions. Steps are paired by match_steps(),
/// so an inserted step is one line. The result is empty only if the models are equal.
/// Requires: both models are valid.
std::vector<std::string> describe_differences(const PlantModel& before, const PlantModel& after);

/// Compares two lists of settings in the same way.
std::vector<std::string> describe_differences(const std::vector<ModelSetting>& before,
                                              const std::vector<ModelSetting>& after);

}  // namespace cohort::stations

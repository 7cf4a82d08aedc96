/// The commands that record the first step on a manual line.
#pragma once

#include <string>
#include <vector>

#include "stations/model/plant_model.h"

namespace cohort::cli {

/// Returns the commands that start a lot of the first product and run its first operation, with
/// placeholders for batch IDs and values. Returns none if that operation needs no track-in.
std::vector<std::string> list_first_commands(const stations::PlantModel& model);

}  // namespace cohort::cli

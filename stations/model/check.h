/// Parts of faults_of() (plant_model.h) that have a file of their own.
#pragma once

#include <vector>

#include "stations/model/plant_model.h"

namespace cohort::stations {

void check_materials(const PlantModel& model, std::vector<ModelFault>& faults);
void check_process_rules(const PlantModel& model, std::vector<ModelFault>& faults);

/// Returns true if the route's operation labels, step rules and counted limits are valid.
/// Only faults_of() checks that a dedication stays within one family.
bool has_valid_rules(const Route& route);

}  // namespace cohort::stations

/// Converts the plant model to the console's types.
#pragma once

#include "console/models/state/fab_info.h"
#include "services/clients/scheduling/api.h"
#include "stations/model/plant_model.h"

namespace cohort::console {

/// Requires: the model has passed stations::check_model().
FabInfo fabInfoFrom(const stations::PlantModel& model);
FabInfo fabInfoFrom(const services::scheduling::ModelVersions& versions);

}  // namespace cohort::console

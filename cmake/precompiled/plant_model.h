// Precompiled header for sources that use the production model.
#pragma once

#include "common.h"
#include "services/plant_book/dispatching/fab.h"
#include "stations/model/limits.h"
#include "stations/model/plant_model.h"
#include "stations/model/station_model.h"

#ifdef __clang__
namespace cohort::precompiled {

/// Exists only to instantiate templates and is never called. See standard.h.
inline void instantiate_model() {
  instantiate_values<stations::PlantModel, stations::StationModel, services::simulation::Fab>();
}

}  // namespace cohort::precompiled
#endif

/// Converts the scheduling service's figures per tool family to the console's values.
#pragma once

#include "console/models/state/plant_state.h"
#include "services/scheduling/families/api.h"

namespace cohort::console {

QList<FamilyFigures> familiesFrom(const services::scheduling::Families& answer);
/// Returns the places sorted by lot name.
QList<QueuePlace> queuePlacesFrom(const services::scheduling::Families& answer);

}  // namespace cohort::console

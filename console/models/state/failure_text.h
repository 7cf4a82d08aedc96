/// The words for failures that this console saw: what happened, and the evidence.
#pragma once

#include "console/models/common/time_text.h"
#include "console/models/state/plant_state.h"

namespace cohort::console {

/// "emulsion on gamma"; of a host's failure its name.
QString failureSource(const PlantState& state, const Failure& failure);
/// What the source does or did: "is gone", "has failed".
QString failureWhat(const PlantState& state, const Failure& failure);
/// One sentence each.
QStringList failureEvidence(const PlantState& state, const Failure& failure, Zone zone);
/// Returns why a host has left (services/catalog/causes.h), or an empty string if that is unknown.
std::string departureCauseOf(const Failure& failure);
/// "failed", "left", "killed with its group" and so on: why a member is gone.
QString departureWord(Departure why);

}  // namespace cohort::console

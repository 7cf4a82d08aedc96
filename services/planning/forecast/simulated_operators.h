/// Prepares a plant with manual tools or manual transport for a forecast, which assumes that an
/// operator is always there.
#pragma once

#include "services/plant_book/plant_book.h"

namespace cohort::services::planning {

/// Returns true if any job of the plant starts with a track-in.
bool needs_operators(const stations::PlantModel& model);

/// Returns a copy of the book in which every tool gets its jobs from automatic dispatch,
/// hand-loaded tools start without waiting for a full batch and enforce no queue-time limits, and
/// no step needs typed values. Jobs that already await a track-out still do. The copy is for
/// simulation only, and must not be encoded.
dispatch::PlantBook with_simulated_operators(const dispatch::PlantBook& source);

}  // namespace cohort::services::planning

/// Computes the transfer times of a long simulation, which does not track positions.
#pragma once

#include <span>

#include "services/plant_book/dispatching/plant_fab.h"

namespace cohort::services::simulation {

/// Gives each transfer the mean travel time of the lots that take it, wherever sampling and rework
/// have left them. Shortens each timed wait by the following transfer, which overlaps the wait.
/// Requires: `fab` has been built from `routes`, with their rules and transfers.
void set_transfer_times(const stations::PlantModel& model, std::span<const ProductRoute> routes,
                        Fab& fab);

}  // namespace cohort::services::simulation

/// Converts the sampling, rework, dedication and counted limits of a plant's route.
#pragma once

#include <cstdint>
#include <span>

#include "services/plant_book/dispatching/plant_fab.h"

namespace cohort::services::simulation {

/// Applies the route's rules to its fab steps, and adds what it cannot convert to `left_out`.
/// `steps` maps each step number, including stations::step_out(), to an index into Fab::steps.
/// Requires: the steps have their enforced queue-time limits.
void add_route_rules(const stations::PlantModel& model, const stations::Route& route,
                     std::span<const std::uint32_t> steps, PlantFab& plant);

}  // namespace cohort::services::simulation

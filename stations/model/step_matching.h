/// Finds the steps that are the same operation in two versions of a route.
#pragma once

#include <cstdint>
#include <vector>

#include "stations/model/plant_model.h"

namespace cohort::stations {

/// Returns a table that maps each step number of `from` to its step in `to`, or to zero if it has
/// none. Entry 0 is zero, and the exit maps to the exit. No step of `to` is used twice.
///
/// Steps with the same operation label match, wherever they are. The others are aligned in order:
/// by recipe if possible, and else by family, which follows a step whose recipe was replaced.
/// Requires: each route belongs to its model.
std::vector<std::uint16_t> match_steps(const PlantModel& from_model, const Route& from,
                                       const PlantModel& to_model, const Route& to);

}  // namespace cohort::stations

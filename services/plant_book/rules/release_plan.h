/// The plan of the lots that will enter the plant.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "services/plant_book/rules/change.h"
#include "stations/model/plant_model.h"

namespace cohort::services::dispatch {

struct PlannedStart {
  PlantTime at_ms = 0;
  std::string product;
};

/// The model's week from `start_ms`: the weekly lots of all products, one after the other at equal
/// distances, products spread evenly; with a seed, each lot at a random moment of its distance.
std::vector<PlannedStart> week_plan(const stations::PlantModel& model, PlantTime start_ms,
                                    std::uint64_t seed);

/// "Pa-007".
std::string lot_name(std::string_view product, std::uint32_t number);

// ---- private to this library

Result<void> carry_out(Change& change, const ReleasePlan& plan);
/// The planned lots whose time has come enter the plant.
void release_due(Change& change);

}  // namespace cohort::services::dispatch

/// The feature `manual-tools`, the steps' materials and measurements, and what an operator finds
/// when running such a step (tests/plant_sim/README.md).
#pragma once

#include <cstdint>
#include <map>
#include <span>
#include <string>
#include <vector>

#include "services/catalog/text_list.h"
#include "services/plant_book/state/book.h"
#include "tests/plant_sim/random.h"

namespace cohort::plant_sim {

/// Makes all, some or none of each family's tools manual, and at least one on the first route.
void add_manual_tools(stations::PlantModel& model, Random& random);
/// Adds materials, masks and measurements to the steps that only start with a track-in. Unless
/// `extends_recipes` is set, a step whose recipe measures gets no quantities of its own.
void add_step_specs(stations::PlantModel& model, bool extends_recipes, Random& random);
/// Returns true if every job of the family starts with a track-in.
bool is_hand_operated(const stations::PlantModel& model, std::size_t family);

/// The true values of one quantity on one wafer.
struct Reading {
  stations::Measurement quantity;
  std::uint8_t slot = 0;
  std::vector<double> sites;
};

/// Returns what an operator measures after the lot's next step. Like batches_for(), the result
/// depends only on the arguments, and not on the time of the call.
std::vector<Reading> measure(std::uint64_t seed, const services::dispatch::Lot& lot,
                             std::span<const stations::PlannedMeasurement> plan);
/// Gives the nth reading of each quantity in `to` the values of the nth one in `from`.
void copy_values(std::vector<Reading> from, std::vector<Reading>& to);
/// Returns the batch ID of each material that an operator uses for the lot's next step.
std::map<std::string, std::string> batches_for(const services::dispatch::Book& book,
                                               const services::dispatch::Lot& lot);

services::catalog::TextList format_readings(const std::vector<Reading>& readings);
/// Changes the first value to one that is out of its limits. Requires: there is a reading.
void spoil(std::vector<Reading>& readings);

}  // namespace cohort::plant_sim

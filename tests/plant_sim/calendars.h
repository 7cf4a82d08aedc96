/// Generates working calendars, and computes what they imply without the product's arithmetic.
#pragma once

#include "stations/model/plant_model.h"
#include "tests/plant_sim/random.h"

namespace cohort::plant_sim {

/// Replaces the model's calendar and default lot sizes. Most shifts change during a run.
void generate_calendar(stations::PlantModel& model, Random& random);

/// Returns the default due time of a lot, by stepping through the calendar minute by minute.
/// Requires: a generated calendar, and a plant clock that is accelerated.
stations::PlantTime expected_due_ms(const stations::PlantModel& model,
                                    const stations::Product& product, stations::PlantTime start_ms);

}  // namespace cohort::plant_sim

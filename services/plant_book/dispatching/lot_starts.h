/// Start rates and lot sizes of a lot type, whether its lots start at intervals or from a list.
#pragma once

#include <cstdint>
#include <vector>

#include "services/plant_book/dispatching/fab.h"

namespace cohort::services::simulation {

/// Returns the mean time between lot starts, or 0 if all lots start at the same time.
double mean_start_interval_ms(const LotType& type);

/// Returns the mean number of wafers per lot.
double mean_wafers(const LotType& type);

/// Multiplies the start rate by `factor`. Listed lots keep their sizes and lead times, so a higher
/// rate exhausts the list sooner. Requires: `factor` is positive.
void scale_start_rate(LotType& type, double factor);

/// Returns the lot size that dispatch rules assume at each step: the rounded mean size of the last
/// lot type on the step's route, or 1 if no lots start on that route.
std::vector<std::uint16_t> wafers_at_steps(const Fab& fab);

}  // namespace cohort::services::simulation

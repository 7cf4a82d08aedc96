/// Expected flow of lots along routes, ignoring queues.
#pragma once

#include <vector>

#include "services/plant_book/dispatching/fab.h"

namespace cohort::services::simulation {

/// Returns the expected number of track-ins at each step per lot started on the step's route,
/// accounting for sampling, rework and yield. Requires: a valid fab.
std::vector<double> expected_visits(const Fab& fab);

/// Returns the raw process time: the mean cycle time of a lot that never waits and needs no setup
/// or rework. It includes load, unload and transfer times, and weights steps by sampling rate.
double raw_process_ms(const Fab& fab, const LotType& type);

/// Returns the mean number of lot starts per day during the first `horizon` of a run.
double starts_per_day(const LotType& type, Ms horizon);

}  // namespace cohort::services::simulation

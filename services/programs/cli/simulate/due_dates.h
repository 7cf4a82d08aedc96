/// Forecasts a command's effect on due dates for --dry-run, by simulating the running plant with
/// and without the command, using the same random seeds.
#pragma once

#include <string>

#include "platform/base/time.h"
#include "services/planning/forecast/offline_plant.h"
#include "services/plant_book/types/command.h"
#include "services/programs/cli/context.h"

namespace cohort::cli {

/// Returns a clause such as "; would become late: Pa-003, Pb-001" or "; no effect on due dates", a
/// note that the simulation timed out, or an empty string if the plant cannot be simulated. Blocks
/// for at most `timeout`.
std::string effect_on_due_dates(const services::planning::PlantCut& cut,
                                services::dispatch::Command command, Duration timeout);

/// Fetches the plant's current state and uses it to forecast the command's effect on due dates.
task::Task<std::string> effect_on_due_dates(Context context, services::dispatch::Command command);

}  // namespace cohort::cli

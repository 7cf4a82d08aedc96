/// Finds the restrictions that a model change would lift, for its preview and its refusal
/// (docs/rules/process.md). Private to this library.
#pragma once

#include <string>

#include "services/plant_book/rules/routes.h"

namespace cohort::services::dispatch {

/// Describes the rules that `model` moves to other operations, and the running timers, waits,
/// required tools and PMs that it ends. Returns an empty string if there are none. A long list is
/// cut and ends with a count. With `is_strict`, rules that have moved are also found in
/// renumbered sheets. Requires: a valid model, whose assignment has no obstacles.
std::string describe_lifted(const Book& book, const stations::PlantModel& model,
                            const RouteAssignment& versions, bool is_strict);

/// Adds a waiver to the history of each lot for each restriction that `model` ends.
void record_lifted(Book& book, const stations::PlantModel& model, const RouteAssignment& versions);

}  // namespace cohort::services::dispatch

/// Plants in which people carry the lots (docs/rules/jobs.md). A lot there waits for its
/// next step wherever it is, and a track-in sets its location. Private to this library.
#pragma once

#include "services/plant_book/rules/change.h"

namespace cohort::services::dispatch {

/// Queues the lots that would otherwise wait for a transfer, and finishes those that have completed
/// their route. Does nothing in a plant with vehicles.
void skip_transfers(Change& change);

/// Checks that no tool with a job would change between manual and connected.
Result<void> check_tool_modes(const Book& book, const stations::PlantModel& model);
/// Updates the tools and lots after a model change.
void update_manual_modes(Book& book, bool had_manual_transport);

}  // namespace cohort::services::dispatch

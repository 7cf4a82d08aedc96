/// Moves a lot along its route: sampling, skipped steps, rework loops and timed waits
/// (docs/rules/process.md). Private to this library.
#pragma once

#include <cstdint>
#include <string>

#include "services/plant_book/rules/change.h"

namespace cohort::services::dispatch {

/// Places a new lot at `first_step`, or at the first step that it must run if that is zero.
void enter_route(Book& book, Lot& lot, std::uint16_t first_step);
/// Records that the lot has run its step, and advances it to the next step that it must run. The
/// times are the latest possible start and the earliest possible end. May add holds, but does not
/// change the lot's state. Requires: the last entry in the lot's history is for its current step.
void finish_step(Book& book, Lot& lot, PlantTime started_ms, PlantTime completed_ms);
/// Adds a history record for a step that the lot does not run, without advancing the lot.
void record_skip(const Book& book, Lot& lot, std::string reason);
/// Returns true if the lot's history has room for another pass of its route.
bool has_room_for_pass(const Book& book, const Lot& lot);

/// Ends the timed waits that are over.
void end_timed_waits(Change& change);

Result<void> carry_out(Change& change, const SkipStep& skip);

}  // namespace cohort::services::dispatch

/// Moves a lot along its route: sampling, skipped steps, rework and timed waits
/// (docs/protocol/process-rules.md). Private to this library.
#pragma once

#include "services/dispatch/rules/change.h"

namespace cohort::services::dispatch {

/// Advances the lot to the next step that it must run. May add a hold, but does not change the
/// lot's state. Requires: the last entry in the lot's history is for its current step.
void leave_step(const Book& book, Lot& lot);
/// Advances a new lot past the first steps of its route if they are not sampled.
void skip_unsampled_steps(const Book& book, Lot& lot);

/// Ends the timed waits that are over.
void end_timed_waits(Change& change);

/// Checks that two lots can share one LotFlow. Errors: kRefused.
Result<void> check_flows_compatible(const Lot& into, const Lot& from);
/// Adds the dedications, wait and rework counts of `from` to `into`.
void merge_flows(LotFlow& into, const LotFlow& from);

Result<void> carry_out(Change& change, const SkipStep& skip);
Result<void> carry_out(Change& change, const ReworkLot& rework);

}  // namespace cohort::services::dispatch

/// Ends the jobs that people have tracked in, and undoes mistaken track-outs
/// (docs/rules/jobs.md).
#pragma once

#include <vector>

#include "services/plant_book/rules/change.h"

namespace cohort::services::dispatch {

/// Returns the measurements that the track-out of the lot's next step must supply: those for which
/// no connected tool has reported values. Requires: the lot has a step left.
std::vector<stations::PlannedMeasurement> values_to_enter(const Book& book, const Lot& lot);

/// Returns true if a tool's result leaves a hand-loaded job open, because a step has measurements
/// of its own that the tool did not report. Its values and run are then sent with the track-outs.
bool needs_typed_values(const Book& book, const Order& order, const OrderDone& done);

/// Returns true if a track-out without a time would end the lot's step far earlier or later than
/// planned. Requires: the lot has a step left.
bool has_unusual_duration(const Book& book, const Lot& lot);

/// Returns the step whose track-out can still be undone, or zero if there is none.
std::uint16_t undoable_step(const Book& book, const Lot& lot);

/// Returns true if only its connected tool can end the job, so that AbortStep is a request.
bool is_run_by_tool(const Order& order);

// ---- private to this library

Result<void> carry_out(Change& change, const TrackOut& track_out);
Result<void> carry_out(Change& change, const AbortStep& abort);
Result<void> carry_out(Change& change, const UndoTrackOut& undo);
Result<void> carry_out(Change& change, const ConfirmRun& confirm);

/// Checks that `more_runs` fit into ManualState::unsent_runs. Errors: kLimit.
Result<void> check_run_backlog(const Book& book, std::size_t more_runs);
/// Dates a run's values, and queues it for the sensor history.
void queue_run(Book& book, ManualRun run);

/// Stores a tool's result until the lots are tracked out. Requires: needs_typed_values().
void await_track_out(Book& book, Order& order, const OrderDone& done, PlantTime started_ms);

}  // namespace cohort::services::dispatch

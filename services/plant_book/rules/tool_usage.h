/// Tracks what jobs and time do to a tool: its setup, cascade interval and PM
/// (docs/rules/process.md). Private to this library.
#pragma once

#include "services/plant_book/rules/change.h"

namespace cohort::services::dispatch {

/// Records a track-in at the order's tool. Call this once for each job that may have started,
/// before its lots leave their step.
void record_track_in(const Book& book, BookStation& tool, const Order& order);

/// Returns the other job of a cascading tool if that job has started, or null.
const Order* overlapping_job(const Book& book, const BookStation& tool, std::uint64_t order);

/// Returns the time for which the job has run so far, or zero if it has not started.
PlantTime elapsed_job_time(const Book& book, const Order& order);

/// Adds the time of a job that ends without a result to its tool's busy time. Call this before the
/// job's lots change their state.
void record_aborted_job(Change& change, const Order& order);

/// Removes a closed order from its station.
void release_station(const Book& book, BookStation& station, std::uint64_t order);

/// Handles the tools whose cascade interval has passed or whose PM state must change.
void advance_tools(Change& change);

Result<void> carry_out(Change& change, const CompletePm& complete);

}  // namespace cohort::services::dispatch

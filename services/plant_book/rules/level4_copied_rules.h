/// The process rules of books without feature::kDerivedRules, in which each command edits the lot's
/// timers, wait, dedications and rework counts. All members of a plant that is being upgraded must
/// decide alike, so this behaviour must not change. Private to this library.
#pragma once

#include <cstdint>
#include <string>

#include "services/plant_book/rules/change.h"

namespace cohort::services::dispatch::level4 {

// ---- level4_lot_flow.cpp

/// Advances a new lot past the first steps of its route if they are not sampled.
void skip_unsampled_steps(const Book& book, Lot& lot);
/// Ends and starts the lot's timers, and advances it. Requires: its last record is for its step.
void finish_step(Book& book, Lot& lot, PlantTime started_ms, PlantTime completed_ms);
void skip_step(const Book& book, Lot& lot, std::string reason);
/// Sends an idle lot back. Errors: kInvalidArgument, kLimit.
Result<void> rework(const Book& book, Lot& lot, std::uint16_t to_step);
/// Holds the lot for its first exceeded timer, and drops all exceeded timers.
void expire_timers(Book& book, Lot& lot);

// ---- level4_lot_edits.cpp

/// Adds the timers, dedications, wait and rework counts of `from` to `into`.
void merge_rules(Lot& into, const Lot& from);
/// Maps the lot's timers, dedications, rework counts and future holds to the current route version.
void remap_rules(const Book& book, Lot& lot, std::uint16_t next_step);
/// Ends the timers whose limits the lot's route no longer has.
void drop_stale_timers(const Book& book, Lot& lot);
/// Sets a dedication, or removes it if `tool` is empty.
void dedicate(Lot& lot, std::uint16_t step, const std::string& tool);

// ---- level4_upgrade.cpp

/// Builds the lot's WaferGroup from its history and its copies, such that derive_rules() yields the
/// same running timers, wait, dedications and rework counts.
void reconstruct_past(const Book& book, Lot& lot);

}  // namespace cohort::services::dispatch::level4

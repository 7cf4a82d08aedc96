/// Maintains the summaries of what has happened to a lot's wafers (types/wafer_past.h). A lot has
/// no groups without feature::kDerivedRules; only start_past() then has any effect.
#pragma once

#include <cstdint>
#include <vector>

#include "services/plant_book/types/lot.h"
#include "stations/model/plant_model.h"

namespace cohort::services::dispatch {

/// Returns true if a lot whose next step is `step` has left the limit's first step, and has not
/// completed its last.
inline bool is_in_zone(const stations::QueueLimit& limit, std::uint16_t step) {
  return limit.from_step < step && step <= limit.to_step;
}

/// Returns the latest run of a step, or null if it never ran or is no longer remembered.
const Visit* find_visit(const WaferPast& past, std::uint16_t step);
/// Returns the sum of the timed waits of the steps that the wafers have passed.
PlantTime total_wait(const stations::Route& route, const WaferPast& past);
/// Returns true if any wafer of the lot must run the step despite sampling.
bool owes_result(const Lot& lot, std::uint16_t step);

// ---- private to this library

/// Puts all wafers of the lot into one group with an empty past.
void start_past(Lot& lot);
void record_visit(WaferPast& past, Visit visit);
void record_violation(WaferPast& past, const HeldViolation& violation);
/// Makes all wafers of the lot owe the step's result.
void owe_result(Lot& lot, std::uint16_t step);
/// Ends the obligation of all wafers of the lot.
void settle_result(Lot& lot, std::uint16_t step);

/// Removes the wafers that have left the lot from its groups.
void drop_absent_wafers(Lot& lot);
/// Copies the groups of `from`. Requires: `into` already has the wafers, in their new slots, and
/// `from` still lists them in their old ones.
void merge_groups(Lot& into, const Lot& from);
/// Renumbers the steps for another route version (stations::match_steps()), and forgets the steps
/// that have no match.
void renumber_steps(Lot& lot, const std::vector<std::uint16_t>& matches);
/// Forgets what no rule can need any more, and joins the groups that have become equal.
void compact_groups(const stations::Route& route, Lot& lot, PlantTime now_ms);

/// Returns true if the groups cover each wafer once and refer only to steps of the route.
bool has_valid_groups(const stations::Route& route, const Lot& lot);

}  // namespace cohort::services::dispatch

/// Reworks that people order, and the limits of rework loops (docs/rules/process.md).
/// Private to this library.
#pragma once

#include <cstdint>
#include <vector>

#include "services/plant_book/rules/change.h"

namespace cohort::services::dispatch {

bool is_at_rework_limit(const Lot& lot, std::uint16_t inspection, const stations::ReworkLoop& loop);
/// Counts one rework of all wafers of the lot against a loop.
void count_rework(Lot& lot, std::uint16_t inspection);

/// The effect of a jump on the loops of a route, which are named by their inspection steps.
struct ReworkPlan {
  std::uint16_t from_step = 0;
  std::uint16_t to_step = 0;
  std::vector<std::uint16_t> counted;  ///< The loops against which the jump counts.
  std::uint16_t bypassed = 0;  ///< A loop that is repeated without its rework route; zero if none.
};
/// Plans a jump to an earlier step, or to the rework route of a loop that contains `from_step`.
/// Errors: kLimit if the lot is at the limit of a loop.
Result<ReworkPlan> plan_rework(const stations::Route& route, const Lot& lot,
                               std::uint16_t from_step, std::uint16_t to_step);
/// Adds the counts and the owed results of a plan to the lot's wafers, and drops the waits of the
/// steps that they repeat. Does not move the lot.
void apply_rework(const Book& book, Lot& lot, const ReworkPlan& plan);

Result<void> carry_out(Change& change, const ReworkLot& rework);

/// Describes what a lot on a rework route would leave out by returning to a step behind its loop's
/// target. Returns an empty string for any other rework.
std::string describe_cut_rework(const stations::Route& route, std::uint16_t from_step,
                                std::uint16_t to_step);

}  // namespace cohort::services::dispatch

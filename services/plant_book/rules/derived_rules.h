/// Derives a lot's deadlines, wait, required tools and rework counts from its wafers' past and the
/// rules of its route (docs/rules/process.md).
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "services/plant_book/state/book.h"

namespace cohort::services::dispatch {

/// The restrictions that apply to a lot. If its wafers differ, the strictest one applies.
struct DerivedRules {
  std::vector<QueueTimer> timers;          ///< Enforced limits that have not led to a hold yet.
  std::vector<QueueTimer> counted_timers;  ///< Timers of Route::counted_limits.
  PlantTime wait_until_ms = 0;             ///< Zero if the lot need not wait.
  std::map<std::uint16_t, std::string> dedications;  ///< Required tool, by step.
  std::map<std::uint16_t, std::uint16_t> reworks;    ///< Rework count, by inspection step.
  bool operator==(const DerivedRules&) const = default;
};

/// Computes the restrictions of a lot at its next step. It reads neither Lot::timers nor Lot::flow.
/// Requires: `route` has the steps to which the lot's groups refer.
DerivedRules derive_rules(const stations::Route& route, const Lot& lot, PlantTime now_ms);

/// Stores the derived rules in Lot::timers and Lot::flow. Call it after changing the lot's step,
/// groups or route. Does nothing without feature::kDerivedRules.
void update_rules(const Book& book, Lot& lot);

/// Returns the first step that the lot will run, or repeat after the rework route that it is on.
std::uint16_t first_remaining_step(const stations::Route& route, const Lot& lot);

/// Lists the lot's running timers, wait and required tools for people, or returns "none".
std::string format_restrictions(const Book& book, const Lot& lot);

/// Describes the running timers, wait and required tools of a lot that would no longer apply under
/// `route`, an edit of its route with the same steps. A changed duration is not listed.
/// Returns nothing without feature::kDerivedRules.
std::vector<std::string> lifted_restrictions(const Book& book, const Lot& lot,
                                             const stations::Route& route);
/// The same for a lot that continues as `moved` on another route version. `matches` maps its steps
/// (stations::match_steps()). With `may_leave_zones`, a timer is not listed if the lot goes back
/// before its zone, or on behind it.
std::vector<std::string> lifted_restrictions(const Book& book, const Lot& lot,
                                             const stations::Route& route, const Lot& moved,
                                             const std::vector<std::uint16_t>& matches,
                                             bool may_leave_zones = true);

}  // namespace cohort::services::dispatch

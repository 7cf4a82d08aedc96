/// Moves a lot from one version of its route to another. Private to this library.
#pragma once

#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "services/plant_book/rules/change.h"

namespace cohort::services::dispatch {

/// Returns a copy of the lot at `next_step` of `route`, with its past and its holds renumbered. A
/// future hold without a matching step takes effect at once. The caller sets Lot::route.
Lot renumbered(const Book& book, const Lot& lot, const stations::Route& route,
               std::uint16_t next_step, const std::vector<std::uint16_t>& matches);
/// Starts a pass whose step numbers need not continue those of the lot's history.
void begin_rerouted_pass(Lot& lot);
/// Checks that the lot's history has room for a pass of `route`. Errors: kLimit.
Result<void> check_room_on_route(const Book& book, const Lot& lot, const stations::Route& route);
/// Refuses a change that lifts restrictions, unless `is_allowed`. Errors: kRefused.
Result<void> check_lifting(const Lot& lot, const std::vector<std::string>& lifted, bool is_allowed);

/// Returns copies of two lots, in this order, at the same step of the route on which they can
/// merge. Requires: the lots have the same product, and at least one is on a private route. Errors:
/// kRefused if their remaining steps differ or a restriction would be lifted; kLimit.
Result<std::pair<Lot, Lot>> align_for_merge(const Book& book, const Lot& from, const Lot& into);

}  // namespace cohort::services::dispatch

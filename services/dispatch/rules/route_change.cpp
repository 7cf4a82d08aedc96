// Moves a lot to the current version of its route. The handler is declared in routes.h.
#include <fmt/ranges.h>

#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "platform/base/feature_table.h"
#include "services/dispatch/book/wafer_groups.h"
#include "services/dispatch/rules/change.h"
#include "services/dispatch/rules/derived_rules.h"
#include "services/dispatch/rules/holds.h"
#include "services/dispatch/rules/level4_copied_rules.h"
#include "services/dispatch/rules/lots.h"
#include "services/dispatch/rules/owed_results.h"
#include "services/dispatch/rules/records.h"
#include "services/dispatch/rules/recovery.h"
#include "services/dispatch/rules/rework.h"
#include "services/dispatch/rules/routes.h"
#include "services/dispatch/types/limits.h"
#include "stations/model/step_matching.h"

namespace cohort::services::dispatch {
namespace {

using stations::Route;

void switch_version(Lot& lot, std::uint16_t next_step) {
  lot.route = 0;
  lot.step = next_step;
  lot.rerouted.push_back(++lot.pass);
}

/// Returns the step of the new route that follows everything that the wafers have run on this pass.
std::uint16_t first_unprocessed_step(const Lot& lot, const std::vector<std::uint16_t>& matches) {
  std::uint16_t last = 0;
  for (const WaferGroup& group : lot.groups) {
    for (std::uint16_t step = 1; step < lot.step; ++step) {
      if (group.past.completed.contains(step)) last = std::max(last, matches[step]);
    }
  }
  return static_cast<std::uint16_t>(last + 1);
}

/// Returns a copy of the lot on the current route version. A future hold without a matching step
/// takes effect at once.
Lot renumbered(const Book& book, const Lot& lot, std::uint16_t next_step,
               const std::vector<std::uint16_t>& matches) {
  Lot moved = lot;
  switch_version(moved, next_step);
  renumber_steps(moved, matches);
  for (Hold& hold : moved.holds) {
    const bool is_ahead = hold.at_step > lot.step && matches[hold.at_step] >= next_step;
    hold.at_step = is_ahead ? matches[hold.at_step] : std::uint16_t{0};
  }
  const Route& route = book.route_of(moved);
  for (WaferGroup& group : moved.groups) {
    std::erase_if(group.overrides.dedications, [&](const auto& entry) {
      const BookStation* const tool = book.station(entry.second);
      return tool != nullptr && tool->family != book.model.recipe_at(route, entry.first).family;
    });
  }
  return moved;
}

void hold_for_removed_results(const Book& book, const Lot& lot, Lot& moved,
                              const std::vector<std::uint16_t>& matches) {
  const Route& old_route = book.route_of(lot);
  for (std::uint16_t step = 1; step < stations::step_out(old_route); ++step) {
    if (matches[step] != 0 || !owes_result(lot, step)) continue;
    add_hold_once(book, moved, {HoldKind::kResultOwed},
                  fmt::format("the wafers owe a result of {}, which the new route version does not "
                              "run; release this hold to waive the result",
                              book.model.recipe_at(old_route, step).name));
  }
}

/// Describes the part of a running rework that the lot would leave out by continuing at
/// `next_step` of the new route, or returns an empty string.
std::string describe_abandoned_rework(const Route& old_route, const Lot& lot, const Route& route,
                                      std::uint16_t next_step,
                                      const std::vector<std::uint16_t>& matches) {
  const std::uint16_t inspection = old_route.rework_origin(lot.step);
  if (inspection == 0) return {};
  const stations::ReworkLoop& loop = old_route.rule_at(inspection).rework;
  const std::uint16_t entered = route.rework_origin(next_step);
  const std::uint16_t repeated = entered == 0 ? next_step : route.rule_at(entered).rework.to_step;
  for (std::uint16_t step = loop.to_step; step <= inspection; ++step) {
    if (matches[step] != 0 && matches[step] < repeated) {
      return fmt::format("the repetition of step {} after its rework", step);
    }
  }
  for (std::size_t step = lot.step; step <= std::size_t{inspection} + loop.route_steps; ++step) {
    if (entered == 0 || (matches[step] != 0 && matches[step] < next_step)) {
      return fmt::format("the rework route of step {}", inspection);
    }
  }
  return {};
}

Result<void> change_route(const Book& book, Lot& lot, const ChangeRoute& to) {
  const Route& route = book.model.route_of(book.product_of(lot));
  const auto matches = stations::match_steps(book.model, book.route_of(lot), book.model, route);
  Lot moved = renumbered(book, lot, to.next_step, matches);
  std::vector<std::string> lifted;
  // Going back is a rework, even if it comes with a new route version.
  if (const std::uint16_t reached = first_unprocessed_step(lot, matches); to.next_step < reached) {
    const Result<ReworkPlan> plan = plan_rework(route, moved, reached, to.next_step);
    if (!plan) return std::unexpected(plan.error());
    if (plan->bypassed != 0) {
      lifted.push_back(fmt::format("the rework route of step {}", plan->bypassed));
    }
    apply_rework(book, moved, *plan);
  }
  const std::string abandoned =
      describe_abandoned_rework(book.route_of(lot), lot, route, to.next_step, matches);
  if (!abandoned.empty() && std::ranges::count(lifted, abandoned) == 0) lifted.push_back(abandoned);
  for (std::string& each : lifted_restrictions(book, lot, route, moved, matches)) {
    lifted.push_back(std::move(each));
  }
  if (!lifted.empty() && !to.lifts_restrictions) {
    return refused(cause::kRestrictionLifted,
                   "the change would free lot {} from {}; if that is intended, add "
                   "--lift-restrictions",
                   lot.id, fmt::join(lifted, " and from "));
  }
  add_note(book, moved, NoteKind::kCorrection,
           {fmt::format("route version changed at {}; next: {}", step_text(book, lot),
                        step_text(book, moved)),
            to.reason});
  for (const std::string& each : lifted) {
    add_note(book, moved, NoteKind::kWaiver, {each + " is lifted", to.reason});
  }
  hold_for_removed_results(book, lot, moved, matches);
  hold_if_result_left_behind(book, moved);
  update_rules(book, moved);
  lot = std::move(moved);
  return {};
}

}  // namespace

Result<void> carry_out(Change& change, const ChangeRoute& to) {
  Book& book = change.book;
  if (auto reason = check_reason(book, to.reason); !reason) return reason;
  const auto found = find_active(book, to.lot);
  if (!found) return std::unexpected(found.error());
  Lot& lot = **found;
  if (lot.route == 0) {
    return refused<texts::kRouteIsCurrent>(cause::kRouteCurrent, book, lot.id,
                                           route_text(book, lot));
  }
  if (lot.question.order != 0 && book.rules().has(feature::kDerivedRules)) {
    return refused(cause::kResolveRequired,
                   "the outcome of the last job of lot {0} is unknown; first run: cohort lots "
                   "resolve {0}",
                   lot.id);
  }
  if (is_ordered(lot.state) || lot.question.order != 0) {
    return refused<texts::kHoldBeforeRouteChange>(
        cause::kLotNotHeld, book, lot.id,
        is_ordered(lot.state) ? to_string(lot.state)
                              : format_text<texts::kAwaitingResolve>(book.level));
  }
  if (auto verified = check_verified(book, lot); !verified) return verified;
  const Route& new_route = book.model.route_of(book.product_of(lot));
  if (to.next_step < 1 || to.next_step > stations::step_out(new_route)) {
    return invalid<texts::kBadRouteStep>(cause::kStepInvalid, book, to.next_step, new_route.name,
                                         new_route.steps.size(), stations::step_out(new_route));
  }
  if (lot.pass == limits::kPassesPerLot ||
      lot.earlier.steps + lot.history.size() + new_route.steps.size() > limits::kStepsDone) {
    return limit_exceeded<texts::kReworkLimit>(cause::kReworkLimit, book, lot.id, lot.pass);
  }
  if (!book.rules().has(feature::kDerivedRules)) {
    level4::remap_rules(book, lot, to.next_step);
    switch_version(lot, to.next_step);
  } else if (auto changed = change_route(book, lot, to); !changed) {
    return changed;
  }
  queue_for_next_step(book, lot);
  apply_pending_holds(change, lot);
  return {};
}

}  // namespace cohort::services::dispatch

#include "services/plant_book/rules/route_change.h"

#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "platform/base/feature_table.h"
#include "platform/base/instrument.h"
#include "platform/base/text.h"
#include "services/plant_book/rules/change.h"
#include "services/plant_book/rules/derived_rules.h"
#include "services/plant_book/rules/holds.h"
#include "services/plant_book/rules/level4_copied_rules.h"
#include "services/plant_book/rules/lots.h"
#include "services/plant_book/rules/owed_results.h"
#include "services/plant_book/rules/records.h"
#include "services/plant_book/rules/recovery.h"
#include "services/plant_book/rules/rework.h"
#include "services/plant_book/rules/route_edits.h"
#include "services/plant_book/rules/routes.h"
#include "services/plant_book/rules/strict_rules.h"
#include "services/plant_book/state/wafer_groups.h"
#include "services/plant_book/types/limits.h"

namespace cohort::services::dispatch {
namespace {

using stations::Route;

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
  if (inspection == 0 || COHORT_MUTANT("route_change_abandons_rework")) return {};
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

/// Moves a lot to the current version. With `is_strict`, older editions get the same refusals.
Result<void> change_route(Change& change, Lot& lot, const ChangeRoute& to, bool is_strict) {
  const Book& book = change.book;
  const Route& route = book.model.route_of(book.product_of(lot));
  const auto matches = match_to_version(book, lot, 0);
  Lot moved = renumbered(book, lot, route, to.next_step, matches);
  moved.route = 0;
  begin_rerouted_pass(moved);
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
  const auto with_restrictions = [&](bool may_leave_zones) {
    std::vector<std::string> all = lifted;
    for (std::string& each : lifted_restrictions(book, lot, route, moved, matches, may_leave_zones))
      all.push_back(std::move(each));
    return all;
  };
  Result<void> allowed = check_lifting(lot, with_restrictions(true), to.lifts_restrictions);
  lifted = with_restrictions(!book.rules().has(feature::kPastRestrictions));
  if (allowed) {
    allowed = check_lifting(lot, lifted, to.lifts_restrictions);
    if (!is_strict) allowed = enforce(change, strict::kStrictQueueTimes, std::move(allowed));
  } else if (!is_strict) {
    allowed = enforce_lifting_check(change, std::move(allowed));
  }
  if (!allowed) return allowed;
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

/// Moves a lot to the same place of the current version. The error completes "lot L stays:".
Result<void> update_route(Change& change, Lot& lot, const UpdateRoutes& update) {
  Book& book = change.book;
  const Route& route = book.model.route_of(book.product_of(lot));
  Order* const order = lot.order == 0 ? nullptr : &book.orders.at(lot.order);
  if (is_private(book.route_of(lot))) return refused(cause::kStepInvalid, "private route");
  if (lot.question.order != 0)
    return refused(cause::kResolveRequired, "last job unresolved; use cohort lots resolve");
  if (order != nullptr && !order->track_in.awaits_track_out)
    return refused(cause::kLotBusy, "job not over; try again later");
  if (!check_verified(book, lot)) return refused(cause::kLotBusy, "tool records not yet read");
  if (!check_room_on_route(book, lot, route))
    return refused(cause::kReworkLimit, "too many passes");
  if (!update.takes_new_masks && needs_mask_decision(book, lot))
    return refused(cause::kMaterialInvalid, "patterned with the old masks; add --new-masks");
  const Result<std::uint16_t> step = find_equivalent_step(book, lot);
  if (!step)
    return refused(cause::kStepInvalid, "{}; use cohort lots change-route", step.error().text);
  if (order != nullptr && book.model.recipe_at(route, *step).family != book.recipe_of(lot).family)
    return refused(cause::kLotBusy, "job not over; try again later");
  const ChangeRoute to{lot.id, *step, update.reason, update.lifts_restrictions};
  if (auto changed = change_route(change, lot, to, /*is_strict=*/true); !changed) return changed;
  book.manual.undo_points.erase(lot.id);
  if (order == nullptr) {
    queue_for_next_step(book, lot);
    apply_pending_holds(change, lot);
    return {};
  }
  lot.job.operation = route.operation_at(lot.step);
  if (order->lots.front() == lot.id) order->step = lot.step;
  book.stations.mark_changed(order->station);
  return {};
}

/// Returns true if a lot can run one step in place of the other. The plant file may have changed
/// the instructions and limits of its own steps.
bool is_same_work(const Route& left, std::uint16_t left_step, const Route& right,
                  std::uint16_t right_step) {
  const stations::StepSpec& spec = left.spec_at(left_step);
  const stations::StepSpec& other = right.spec_at(right_step);
  const bool are_unedited = spec.edit == stations::StepEdit::kNone && other.edit == spec.edit;
  return left.steps[left_step - 1U] == right.steps[right_step - 1U] &&
         left.operation_at(left_step) == right.operation_at(right_step) &&
         (left.rework_origin(left_step) == 0) == (right.rework_origin(right_step) == 0) &&
         (are_unedited || spec == other);
}

/// Returns the first remaining steps of two lots that differ, or nothing if all are equal.
std::optional<std::pair<std::uint16_t, std::uint16_t>> find_difference(const Route& left,
                                                                       std::uint16_t left_step,
                                                                       const Route& right,
                                                                       std::uint16_t right_step) {
  while (left_step < stations::step_out(left) && right_step < stations::step_out(right) &&
         is_same_work(left, left_step, right, right_step)) {
    ++left_step;
    ++right_step;
  }
  if (left_step == stations::step_out(left) && right_step == stations::step_out(right))
    return std::nullopt;
  return std::pair(left_step, right_step);
}

/// Returns a copy of the lot on another route version, if that has the same remaining steps.
Result<Lot> continued_on(const Book& book, const Lot& lot, std::uint32_t version) {
  if (lot.route == version) return lot;
  const Route& old_route = book.route_of(lot);
  const Route& route = version == 0 ? book.model.route_of(book.product_of(lot))
                                    : book.earlier_routes.at(version).route;
  const int shift = stations::step_out(route) - stations::step_out(old_route);
  const auto shifted = [shift](std::size_t step) {
    return static_cast<std::uint16_t>(static_cast<int>(step) + shift);
  };
  const std::uint16_t first = first_remaining_step(old_route, lot);
  if (first + shift < 1 || find_difference(old_route, first, route, shifted(first))) {
    return refused(cause::kMergeMismatch, "lot {} has private steps left", lot.id);
  }
  std::vector<std::uint16_t> matches = match_to_version(book, lot, version);
  for (std::size_t step = 1; step < matches.size(); ++step) {
    if (matches[step] >= shifted(first)) matches[step] = 0;
    if (step >= first) matches[step] = shifted(step);
  }
  Lot moved = renumbered(book, lot, route, shifted(lot.step), matches);
  moved.route = version;
  for (std::size_t index = 0; index < lot.holds.size(); ++index) {
    // Both parts of a split may be stopped by the same future hold, which must still compare equal.
    if (lot.holds[index].at_step == lot.step) moved.holds[index].at_step = moved.step;
  }
  const std::vector<std::string> lifted = lifted_restrictions(book, lot, route, moved, matches);
  if (!lifted.empty()) {
    return refused(cause::kRestrictionLifted,
                   "the merge would free lot {0} from {1}; if that is intended, first run: cohort "
                   "lots change-route {0} --lift-restrictions",
                   lot.id, fmt::join(lifted, " and from "));
  }
  update_rules(book, moved);
  return moved;
}

Result<std::pair<Lot, Lot>> both_continued_on(const Book& book, const Lot& from, const Lot& into,
                                              std::uint32_t version) {
  Result<Lot> gone = continued_on(book, from, version);
  if (!gone) return std::unexpected(gone.error());
  Result<Lot> whole = continued_on(book, into, version);
  if (!whole) return std::unexpected(whole.error());
  if (whole->step != into.step) {
    if (auto room = check_room_on_route(book, into, book.route_of(*whole)); !room) {
      return std::unexpected(room.error());
    }
    begin_rerouted_pass(*whole);
  }
  return std::pair(std::move(*gone), std::move(*whole));
}

}  // namespace

Lot renumbered(const Book& book, const Lot& lot, const Route& route, std::uint16_t next_step,
               const std::vector<std::uint16_t>& matches) {
  Lot moved = lot;
  moved.step = next_step;
  const Route& old_route = book.route_of(lot);
  for (WaferGroup& group : moved.groups) {
    for (Visit& visit : group.past.visits) {
      // A replacement may have run on another family, whose tool cannot satisfy a dedication.
      const BookStation* const tool = book.station(visit.station);
      if (tool != nullptr && matches[visit.step] != 0 &&
          old_route.spec_at(visit.step).edit == stations::StepEdit::kReplaced &&
          tool->family != book.model.recipe_at(route, matches[visit.step]).family) {
        visit.station.clear();
      }
    }
  }
  renumber_steps(moved, matches);
  for (Hold& hold : moved.holds) {
    const bool is_ahead = hold.at_step > lot.step && matches[hold.at_step] >= next_step;
    hold.at_step = is_ahead ? matches[hold.at_step] : std::uint16_t{0};
  }
  for (WaferGroup& group : moved.groups) {
    std::erase_if(group.overrides.dedications, [&](const auto& entry) {
      const BookStation* const tool = book.station(entry.second);
      return tool != nullptr && tool->family != book.model.recipe_at(route, entry.first).family;
    });
  }
  return moved;
}

void begin_rerouted_pass(Lot& lot) {
  lot.rerouted.push_back(++lot.pass);
}

Result<void> check_room_on_route(const Book& book, const Lot& lot, const Route& route) {
  if (lot.pass < limits::kPassesPerLot &&
      history_size(lot) + route.steps.size() <= limits::kStepsDone)
    return {};
  return limit_exceeded<texts::kReworkLimit>(cause::kReworkLimit, book, lot.id, lot.pass);
}

Result<void> check_lifting(const Lot& lot, const std::vector<std::string>& lifted,
                           bool is_allowed) {
  if (lifted.empty() || is_allowed) return {};
  return refused(cause::kRestrictionLifted,
                 "the change would free lot {} from {}; if that is intended, add "
                 "--lift-restrictions",
                 lot.id, fmt::join(lifted, " and from "));
}

Result<std::pair<Lot, Lot>> align_for_merge(const Book& book, const Lot& from, const Lot& into) {
  const Route& from_route = book.route_of(from);
  const Route& into_route = book.route_of(into);
  auto difference = find_difference(from_route, from.step, into_route, into.step);
  if (!difference) {
    difference = find_difference(from_route, first_remaining_step(from_route, from), into_route,
                                 first_remaining_step(into_route, into));
  }
  if (difference) {
    const auto title = [&book](const Route& route, std::uint16_t step) -> std::string {
      if (step == stations::step_out(route)) return "the exit";
      return fmt::format("{} ({}{})", step_name(route, step),
                         stations::recorded_recipe(book.model, route, step),
                         route.spec_at(step).edit == stations::StepEdit::kNone ? "" : ", private");
    };
    return refused(
        cause::kMergeMismatch,
        "cannot merge lots {0} and {1}: their remaining steps differ, beginning with {2} "
        "for {0} and {3} for {1}; merge when both have reached the same operation after "
        "their private steps",
        from.id, into.id, title(from_route, difference->first),
        title(into_route, difference->second));
  }
  if (!is_private(into_route)) return both_continued_on(book, from, into, into.route);
  if (!is_private(from_route)) return both_continued_on(book, from, into, from.route);
  auto on_current = both_continued_on(book, from, into, 0);
  return on_current ? on_current : both_continued_on(book, from, into, into.route);
}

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
  if (auto room = check_room_on_route(book, lot, new_route); !room) return room;
  if (!book.rules().has(feature::kDerivedRules)) {
    level4::remap_rules(book, lot, to.next_step);
    lot.route = 0;
    lot.step = to.next_step;
    begin_rerouted_pass(lot);
  } else if (auto changed = change_route(change, lot, to, /*is_strict=*/false); !changed) {
    return changed;
  }
  book.manual.undo_points.erase(lot.id);
  queue_for_next_step(book, lot);
  apply_pending_holds(change, lot);
  return {};
}

Result<void> carry_out(Change& change, const UpdateRoutes& update) {
  Book& book = change.book;
  if (auto reason = check_reason(book, update.reason); !reason) return reason;
  std::vector<std::string> moved;
  std::vector<std::string> held;
  std::map<std::string, std::vector<std::string>> left;  // By reason.
  for (auto& [id, lot] : book.active) {
    if (lot.route == 0) continue;
    const bool was_held = lot.state == LotState::kHeld;
    const Result<void> done = update_route(change, lot, update);
    if (!was_held && lot.state == LotState::kHeld) held.push_back(id);
    (done ? moved : left[done.error().text]).push_back(id);
  }
  // The operators service stores each reply, and limits its size.
  constexpr std::size_t kMaxListBytes = 1'500;
  std::string rest;
  for (auto entry = left.begin(); entry != left.end(); ++entry) {
    rest += rest.empty() ? "not moved: " : "; ";
    if (rest.size() > kMaxListBytes) {
      rest += fmt::format("and lots with {} other reasons", std::distance(entry, left.end()));
      break;
    }
    rest += cut_text(fmt::format("{} ({})", lots_text(entry->second), entry->first), kMaxListBytes);
  }
  if (moved.empty()) {
    return refused(cause::kRouteCurrent, "{}",
                   rest.empty() ? "all lots are on the current version of their route" : rest);
  }
  if (!held.empty()) {
    rest += fmt::format("{}now on hold, because the step of a future hold is next or gone: {}",
                        rest.empty() ? "" : "; ", lots_text(held));
  }
  change.applied.notice = std::move(rest);
  return {};
}

}  // namespace cohort::services::dispatch

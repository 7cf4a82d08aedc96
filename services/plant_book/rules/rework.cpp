#include "services/plant_book/rules/rework.h"

#include <algorithm>

#include "platform/base/feature_table.h"
#include "platform/base/instrument.h"
#include "services/plant_book/rules/derived_rules.h"
#include "services/plant_book/rules/holds.h"
#include "services/plant_book/rules/level4_copied_rules.h"
#include "services/plant_book/rules/lot_flow.h"
#include "services/plant_book/rules/lots.h"
#include "services/plant_book/rules/owed_results.h"
#include "services/plant_book/rules/records.h"
#include "services/plant_book/rules/strict_rules.h"
#include "services/plant_book/state/wafer_groups.h"

namespace cohort::services::dispatch {
namespace {

using stations::ReworkLoop;
using stations::Route;

/// Returns true if `to_step` begins the rework route of a loop that contains the lot's next step.
bool enters_route_from_loop(const Route& route, const Lot& lot, std::uint16_t to_step) {
  const std::uint16_t inspection = route.rework_origin(to_step);
  return inspection != 0 && to_step == inspection + 1 && lot.step <= inspection &&
         lot.step >= route.rule_at(inspection).rework.to_step;
}

Result<void> check_nothing_bypassed(const Route& route, const Lot& lot, const ReworkPlan& plan,
                                    const std::string& abandoned) {
  if (plan.bypassed != 0) {
    return refused(cause::kReworkRouteBypassed,
                   "lot {0} would repeat step {1} without its rework route; to run that route "
                   "first, use --step {2}; to omit it, add --bypass-rework-route",
                   lot.id, route.rule_at(plan.bypassed).rework.to_step, plan.bypassed + 1);
  }
  if (abandoned.empty()) return {};
  return refused(cause::kReworkRouteBypassed,
                 "lot {} is being reworked, and would leave out {}; if that is intended, add "
                 "--bypass-rework-route",
                 lot.id, abandoned);
}

/// Returns true if the lot would repeat nothing but measurements and inspections.
bool only_measures_again(const Book& book, const Lot& lot, std::uint16_t to_step) {
  const Route& route = book.route_of(lot);
  if (!book.rules().has(feature::kWaferIdentity) || route.rework_origin(to_step) != 0 ||
      to_step >= lot.step)
    return false;
  for (std::uint16_t step = to_step; step < lot.step; ++step) {
    const std::uint16_t target = route.rule_at(step).rework.to_step;
    const stations::Family& family = book.model.families[book.model.recipe_at(route, step).family];
    const bool is_inspection =
        target != 0 ? target != step : family.kind == stations::EquipmentKind::kMetrology;
    if (!is_inspection && route.rework_origin(step) == 0) return false;
  }
  return route.rework_origin(lot.step) == 0;
}

Result<void> rework_lot(Change& change, Lot& lot, const ReworkLot& rework) {
  const Book& book = change.book;
  const Route& route = book.route_of(lot);
  const bool is_ahead = enters_route_from_loop(route, lot, rework.to_step);
  if (!is_ahead && (rework.to_step < 1 || rework.to_step >= lot.step)) {
    return invalid<texts::kBadReworkStep>(cause::kStepInvalid, book, lot.id, lot.step);
  }
  if (!has_room_for_pass(book, lot)) {
    return limit_exceeded<texts::kReworkLimit>(cause::kReworkLimit, book, lot.id, lot.pass);
  }
  const Result<ReworkPlan> plan = only_measures_again(book, lot, rework.to_step)
                                      ? ReworkPlan{lot.step, rework.to_step, {}, 0}
                                      : plan_rework(route, lot, lot.step, rework.to_step);
  if (!plan) return std::unexpected(plan.error());
  const std::string abandoned = describe_cut_rework(route, lot.step, rework.to_step);
  if (!rework.bypasses_rework_route) {
    auto kept = enforce_lifting_check(change, check_nothing_bypassed(route, lot, *plan, abandoned));
    if (!kept) return kept;
  }
  add_note(
      book, lot, NoteKind::kCorrection,
      {fmt::format("rework from step {} to step {}", lot.step, rework.to_step), rework.reason});
  if (plan->bypassed != 0) {
    add_note(
        book, lot, NoteKind::kWaiver,
        {fmt::format("the rework route of step {} is bypassed", plan->bypassed), rework.reason});
  }
  if (!abandoned.empty()) {
    add_note(book, lot, NoteKind::kWaiver, {"the lot leaves out " + abandoned, rework.reason});
  }
  apply_rework(book, lot, *plan);
  for (; lot.step < rework.to_step; ++lot.step) record_skip(book, lot, "sent to rework");
  if (!is_ahead) ++lot.pass;
  lot.step = rework.to_step;
  update_rules(book, lot);
  return {};
}

}  // namespace

bool is_at_rework_limit(const Lot& lot, std::uint16_t inspection, const ReworkLoop& loop) {
  if (COHORT_MUTANT("rework_limit_ignored")) return false;
  return std::ranges::any_of(lot.groups, [&](const WaferGroup& group) {
    const auto count = group.past.reworks.find(inspection);
    return count != group.past.reworks.end() && count->second >= loop.max_reworks;
  });
}

std::string describe_cut_rework(const Route& route, std::uint16_t from_step,
                                std::uint16_t to_step) {
  const std::uint16_t inspection = route.rework_origin(from_step);
  if (inspection == 0 || to_step > inspection) return {};
  const std::uint16_t target = route.rule_at(inspection).rework.to_step;
  if (to_step <= target) return {};
  return fmt::format("the rework route of step {} and the repetition of {}", inspection,
                     to_step == target + 1 ? fmt::format("step {}", target)
                                           : fmt::format("steps {} to {}", target, to_step - 1));
}

void count_rework(Lot& lot, std::uint16_t inspection) {
  for (WaferGroup& group : lot.groups) ++group.past.reworks[inspection];
}

Result<ReworkPlan> plan_rework(const Route& route, const Lot& lot, std::uint16_t from_step,
                               std::uint16_t to_step) {
  ReworkPlan plan{from_step, to_step, {}, 0};
  const std::uint16_t entered = route.rework_origin(to_step);
  std::uint16_t innermost = 0;
  for (const auto& [inspection, rule] : route.step_rules) {
    const ReworkLoop& loop = rule.rework;
    const int last_step = inspection + loop.route_steps;
    if (loop.to_step == 0 || last_step < to_step) continue;
    const bool repeats_target = to_step <= loop.to_step && loop.to_step < from_step;
    if (last_step < from_step ||
        ((inspection == entered || repeats_target) && from_step <= inspection)) {
      plan.counted.push_back(inspection);
    } else if (innermost == 0 && loop.to_step < from_step && from_step <= inspection) {
      innermost = inspection;
    }
    const bool is_bypassed = repeats_target && entered == 0 && loop.route_steps > 0;
    if (is_bypassed && plan.bypassed == 0) plan.bypassed = inspection;
  }
  // A lot on a rework route was counted when it entered the route.
  if (plan.counted.empty() && innermost != 0 && route.rework_origin(from_step) == 0) {
    plan.counted.push_back(innermost);
  }
  for (const std::uint16_t inspection : plan.counted) {
    const ReworkLoop& loop = route.rule_at(inspection).rework;
    if (!is_at_rework_limit(lot, inspection, loop)) continue;
    return limit_exceeded(
        cause::kReworkLimit,
        "lot {} has reached the rework limit of {} at step {}; scrap the lot, or raise the limit "
        "in the plant file",
        lot.id, loop.max_reworks, inspection);
  }
  return plan;
}

void apply_rework(const Book& book, Lot& lot, const ReworkPlan& plan) {
  const Route& route = book.route_of(lot);
  const std::uint16_t entered = route.rework_origin(plan.to_step);
  owe_repeated_results(book, lot, plan.to_step, plan.from_step);
  if (entered != 0) owe_loop_results(book, lot, entered);
  for (const std::uint16_t inspection : plan.counted) {
    count_rework(lot, inspection);
    owe_result(lot, inspection);
  }
  for (WaferGroup& group : lot.groups) {
    std::erase_if(group.past.passed,
                  [&](std::uint16_t step) { return entered != 0 || step >= plan.to_step; });
  }
}

Result<void> carry_out(Change& change, const ReworkLot& rework) {
  const Book& book = change.book;
  const auto found = find_idle(change.book, rework.lot, rework.reason);
  if (!found) return std::unexpected(found.error());
  Lot& lot = **found;
  const bool was_held = lot.state == LotState::kHeld;
  const Result<void> done = book.rules().has(feature::kDerivedRules)
                                ? rework_lot(change, lot, rework)
                                : level4::rework(book, lot, rework.to_step);
  if (!done) return done;
  queue_for_next_step(book, lot);
  apply_pending_holds(change, lot);
  if (was_held && lot.state != LotState::kHeld && book.rules().has(feature::kDerivedRules)) {
    change.applied.notice =
        fmt::format("lot {} can run now; its future hold applies again at its own step", lot.id);
  }
  return {};
}

}  // namespace cohort::services::dispatch

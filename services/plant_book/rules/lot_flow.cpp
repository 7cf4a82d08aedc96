#include "services/plant_book/rules/lot_flow.h"

#include <algorithm>
#include <utility>

#include "platform/base/feature_table.h"
#include "platform/base/instrument.h"
#include "services/plant_book/queues/steps_ahead.h"
#include "services/plant_book/rules/chart_checks.h"
#include "services/plant_book/rules/derived_rules.h"
#include "services/plant_book/rules/holds.h"
#include "services/plant_book/rules/level4_copied_rules.h"
#include "services/plant_book/rules/lots.h"
#include "services/plant_book/rules/owed_results.h"
#include "services/plant_book/rules/queue_time.h"
#include "services/plant_book/rules/records.h"
#include "services/plant_book/rules/recovery.h"
#include "services/plant_book/rules/rework.h"
#include "services/plant_book/rules/routes.h"
#include "services/plant_book/rules/strict_rules.h"
#include "services/plant_book/state/wafer_groups.h"
#include "stations/model/lot_draws.h"

namespace cohort::services::dispatch {
namespace {

/// Makes the wait after the step apply to the lot.
void pass_step(Lot& lot, std::uint16_t step) {
  for (WaferGroup& group : lot.groups) {
    std::erase(group.past.passed, step);
    group.past.passed.push_back(step);
  }
}

/// Goes to the following step of the normal flow, past the current step's rework route.
void step_forward(const Book& book, Lot& lot) {
  const std::uint16_t route_steps = book.route_of(lot).rule_at(lot.step).rework.route_steps;
  pass_step(lot, lot.step);
  ++lot.step;
  for (std::uint16_t i = 0; i < route_steps; ++i, ++lot.step) {
    record_skip(book, lot, "rework only");
    // The wafers were processed again after any earlier run of this step, so it starts no limit.
    for (WaferGroup& group : lot.groups) {
      group.past.completed.erase(lot.step);
      std::erase_if(group.past.visits,
                    [&lot](const Visit& visit) { return visit.step == lot.step; });
    }
  }
}

void skip_unsampled_steps(Book& book, Lot& lot) {
  const stations::Route& route = book.route_of(lot);
  while (lot.step < stations::step_out(route)) {
    const std::uint32_t rate_ppm = route.rule_at(lot.step).sampling_ppm;
    if (rate_ppm == stations::kAlwaysPpm) return;
    const bool is_drawn =
        is_sampled(lot, lot.step, rate_ppm) && !COHORT_MUTANT("sampling_skips_all");
    if (owes_result(lot, lot.step) || is_drawn) return owe_result(lot, lot.step);
    const bool runs_once = route.spec_at(lot.step).edit == stations::StepEdit::kReworkOnly;
    record_skip(book, lot, runs_once ? "rework only" : "not sampled");
    record_charted_skip(book, lot);
    step_forward(book, lot);
  }
}

/// Sends the lot back to the start of a loop. Returns false, and holds the lot, if it cannot.
bool close_loop(const Book& book, Lot& lot, std::uint16_t inspection) {
  const stations::ReworkLoop& loop = book.route_of(lot).rule_at(inspection).rework;
  if (!has_room_for_pass(book, lot)) {
    add_hold(book, lot, HoldCause{HoldKind::kReworkLimit},
             fmt::format("cannot return to step {}: the lot has reached the limit of {} passes or "
                         "{} steps",
                         loop.to_step, limits::kPassesPerLot, limits::kStepsDone));
    return false;
  }
  for (Hold& hold : lot.holds) {
    if (hold.at_step <= lot.step) hold.at_step = 0;  // A hold that is in effect stays in effect.
  }
  ++lot.pass;
  lot.step = loop.to_step;
  owe_loop_results(book, lot, inspection);
  hold_if_result_left_behind(book, lot);
  return true;
}

/// Starts an automatic rework after the lot's current step. Returns true if it did.
bool try_enter_loop(const Book& book, Lot& lot) {
  const std::uint16_t inspection = lot.step;
  const stations::ReworkLoop& loop = book.route_of(lot).rule_at(inspection).rework;
  if (loop.rate_ppm == 0) return false;
  const stations::LotDraws draws(stations::LotDraws::key_of(lot.id), lot.pass, inspection);
  if (!draws.is_reworked(loop.rate_ppm)) return false;
  if (is_at_rework_limit(lot, inspection, loop)) {
    add_hold(book, lot, HoldCause{HoldKind::kReworkLimit, lot.history.back().station},
             fmt::format("step {} requires rework, but the rework limit of {} is reached",
                         inspection, loop.max_reworks));
    return false;
  }
  count_rework(lot, inspection);
  if (loop.route_steps == 0) return close_loop(book, lot, inspection);
  ++lot.step;
  owe_loop_results(book, lot, inspection);
  return true;
}

/// Sends the lot back if its current step ends a rework route. Returns true if it did.
bool try_leave_rework_route(const Book& book, Lot& lot) {
  const stations::Route& route = book.route_of(lot);
  const std::uint16_t step = lot.step;
  const std::uint16_t inspection = route.rework_origin(step);
  if (inspection == 0 || step < inspection + route.rule_at(inspection).rework.route_steps)
    return false;
  if (COHORT_MUTANT("rework_route_not_left") || !close_loop(book, lot, inspection)) return false;
  pass_step(lot, step);
  return true;
}

/// Advances a lot whose last history record is for its current step.
void leave_step(Book& book, Lot& lot) {
  settle_result(lot, lot.step);
  const bool is_reworked = !lot.history.back().is_skipped() && try_enter_loop(book, lot);
  if (!is_reworked && !try_leave_rework_route(book, lot)) {
    step_forward(book, lot);
    skip_unsampled_steps(book, lot);
  }
  update_rules(book, lot);
}

/// Adds the step that the lot has just run to the past of its wafers.
void record_run(const Book& book, Lot& lot, PlantTime completed_ms) {
  const stations::Route& route = book.route_of(lot);
  std::uint16_t original = 0;
  if (lot.route != 0) {
    const auto& copies = book.earlier_routes.at(lot.route).copies;
    if (const auto copy = copies.find(lot.step); copy != copies.end())
      original = copy->second.original;
  }
  for (WaferGroup& group : lot.groups) {
    if (original != 0)
      record_visit(group.past, {original, completed_ms, lot.history.back().station});
    record_visit(group.past, {lot.step, completed_ms, lot.history.back().station});
    // Waits count from now, because a tool's report gives only the earliest possible track-out.
    group.past.idle_since_ms = book.now_ms;
    group.past.passed.clear();
    std::erase_if(group.past.violations,
                  [&lot](const HeldViolation& held) { return held.to_step == lot.step; });
    std::erase_if(group.overrides.dedications, [&](const auto& entry) {
      return entry.second.empty() && route.rule_at(entry.first).same_tool_as == lot.step;
    });
  }
}

void skip_step(Book& book, Lot& lot, const std::string& reason) {
  if (!book.rules().has(feature::kDerivedRules)) return level4::skip_step(book, lot, reason);
  const stations::Route& route = book.route_of(lot);
  if (route.rework_origin(lot.step) != 0) {
    add_note(book, lot, NoteKind::kWaiver,
             {fmt::format("step {} of the rework route is bypassed", lot.step), reason});
  }
  if (owes_result(lot, lot.step) || stations::is_measuring_step(book.model, route, lot.step)) {
    add_note(book, lot, NoteKind::kWaiver,
             {fmt::format("the result of step {} is waived", lot.step), reason});
  }
  record_skip(book, lot, reason);
  record_charted_skip(book, lot);
  lot.history.back().details.user = book.origin.user;
  leave_step(book, lot);
}

/// Finds a lot whose next step may be skipped. A restore from backup can lose a skip, so a person
/// can also answer the question about a step that no tool has a record of by skipping it again.
Result<Lot*> find_skippable(Book& book, const SkipStep& skip) {
  auto lot = find_active(book, skip.lot);
  if (!lot) return lot;
  if (!is_unrecorded_step_in_doubt(book, **lot)) return find_idle(book, skip.lot, skip.reason);
  if (auto valid = check_reason(book, skip.reason); !valid) return std::unexpected(valid.error());
  if (auto valid = check_verified(book, **lot); !valid) return std::unexpected(valid.error());
  return lot;
}

}  // namespace

void enter_route(Book& book, Lot& lot, std::uint16_t first_step) {
  if (first_step != 0) {
    lot.step = first_step;
    lot.earlier.last_step = static_cast<std::uint16_t>(first_step - 1);
  }
  if (!book.rules().has(feature::kDerivedRules)) {
    if (first_step == 0) level4::skip_unsampled_steps(book, lot);
    return;
  }
  start_past(lot);
  if (first_step == 0) skip_unsampled_steps(book, lot);
  update_rules(book, lot);
}

void finish_step(Book& book, Lot& lot, PlantTime started_ms, PlantTime completed_ms) {
  if (!book.rules().has(feature::kDerivedRules)) {
    return level4::finish_step(book, lot, started_ms, completed_ms);
  }
  check_arrival(book, lot, started_ms);
  record_run(book, lot, completed_ms);
  leave_step(book, lot);
}

void record_skip(const Book& book, Lot& lot, std::string reason) {
  StepDetails details = describe_step(book, lot);
  details.user.clear();  // A rule has no author, even if a person's command led to the skip.
  lot.history.push_back({.step = lot.step,
                         .station = {},
                         .started_ms = book.now_ms,
                         .completed_ms = book.now_ms,
                         .pass = lot.pass,
                         .skip_reason = std::move(reason),
                         .details = std::move(details)});
  ++lot.flow.skipped_steps;
}

bool has_room_for_pass(const Book& book, const Lot& lot) {
  const std::size_t steps = lot.earlier.steps + lot.history.size();
  return lot.pass < limits::kPassesPerLot &&
         steps + book.route_of(lot).steps.size() <= limits::kStepsDone;
}

void end_timed_waits(Change& change) {
  change.queues.update(change.book);
  for (const Lot* const ended : change.queues.ended_timed_waits(change.book.now_ms)) {
    Lot& lot = change.book.active.at(ended->id);
    const PlantTime end_ms = std::exchange(lot.flow.wait_until_ms, 0);
    if (lot.state == LotState::kWaiting) lot.since_ms = std::max(lot.since_ms, end_ms);
  }
}

Result<void> carry_out(Change& change, const SkipStep& skip) {
  Book& book = change.book;
  const auto found = find_skippable(book, skip);
  if (!found) return std::unexpected(found.error());
  Lot& lot = **found;
  if (book.is_done(lot))
    return refused(cause::kStepInvalid, "lot {} has no step left to skip", lot.id);
  if (skip.step != lot.step) {
    return refused(cause::kStepInvalid, "cannot skip step {} of lot {}: its next step is {}",
                   skip.step, lot.id, lot.step);
  }
  if (lot.question.order != 0) {
    auto allowed = check_needs_no_approval(change, lot, "first run cohort lots resolve --not-done");
    if (!allowed) return allowed;
    close_question(book, lot);
  }
  const stations::Route& route = book.route_of(lot);
  if (const std::uint16_t inspection = route.rework_origin(lot.step);
      inspection != 0 && book.rules().has(feature::kDerivedRules)) {
    change.applied.notice = fmt::format(
        "{} is part of a rework route; the wafers will repeat {} without it",
        step_name(route, lot.step), step_name(route, route.rule_at(inspection).rework.to_step));
  }
  skip_step(book, lot, skip.reason);
  // A lot that waits for a transfer still needs it: it has no place in a stocker yet.
  if (waits_for_step(lot)) queue_for_next_step(book, lot);
  hold_if_in_doubt(change, lot);
  let_go(book, lot);
  apply_pending_holds(change, lot);
  return {};
}

}  // namespace cohort::services::dispatch

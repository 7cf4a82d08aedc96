#include "services/dispatch/rules/lot_flow.h"

#include <algorithm>
#include <ranges>

#include "platform/base/instrument.h"
#include "services/dispatch/rules/holds.h"
#include "services/dispatch/rules/lots.h"
#include "services/dispatch/rules/recovery.h"
#include "stations/model/lot_draws.h"

namespace cohort::services::dispatch {
namespace {

stations::LotDraws draws_of(const Lot& lot) {
  return {stations::LotDraws::key_of(lot.id), lot.pass, lot.step};
}

/// Assigns `tool` to the later steps that must use the same tool as the lot's current step.
/// If `tool` is empty, removes those dedications.
void update_dedications(const stations::Route& route, Lot& lot, const std::string& tool) {
  for (auto each = route.step_rules.upper_bound(lot.step); each != route.step_rules.end(); ++each) {
    if (each->second.same_tool_as != lot.step) continue;
    if (tool.empty()) {
      lot.flow.dedications.erase(each->first);
    } else {
      lot.flow.dedications[each->first] = tool;
    }
  }
}

void erase_timers(Lot& lot, const auto& predicate) {
  std::erase_if(lot.timers, predicate);
  std::erase_if(lot.flow.counted_timers, predicate);
}

void record_skip(const Book& book, Lot& lot, std::string reason) {
  lot.history.push_back({.step = lot.step,
                         .station = {},
                         .started_ms = book.now_ms,
                         .completed_ms = book.now_ms,
                         .pass = lot.pass,
                         .skip_reason = std::move(reason)});
  ++lot.flow.skipped_steps;
  erase_timers(lot, [&lot](const QueueTimer& timer) { return timer.to_step == lot.step; });
  update_dedications(book.route_of(lot), lot, {});
}

/// The wait counts from now, because a tool's report gives only the earliest possible track-out.
void add_timed_wait(const Book& book, Lot& lot, PlantTime wait_ms) {
  if (wait_ms == 0 || COHORT_MUTANT("timed_wait_ignored")) return;
  lot.flow.wait_until_ms = std::max(lot.flow.wait_until_ms, book.now_ms) + wait_ms;
}

/// Goes to the following step of the normal flow, past the current step's rework route.
void step_forward(const Book& book, Lot& lot) {
  const stations::StepRule& rule = book.route_of(lot).rule_at(lot.step);
  add_timed_wait(book, lot, rule.wait_after_ms);
  ++lot.step;
  for (std::uint16_t i = 0; i < rule.rework.route_steps; ++i, ++lot.step) {
    record_skip(book, lot, "rework only");
  }
}

bool has_room_for_pass(const Book& book, const Lot& lot) {
  const std::size_t steps = lot.earlier.steps + lot.history.size();
  return lot.pass < limits::kPassesPerLot &&
         steps + book.route_of(lot).steps.size() <= limits::kStepsDone;
}

void start_pass(Lot& lot, std::uint16_t step) {
  ++lot.pass;
  lot.step = step;
  erase_timers(lot, [step](const QueueTimer& timer) { return timer.from_step >= step; });
}

bool is_at_rework_limit(const Lot& lot, std::uint16_t step, const stations::ReworkLoop& loop) {
  const auto count = lot.flow.reworks.find(step);
  return count != lot.flow.reworks.end() && count->second >= loop.max_reworks &&
         !COHORT_MUTANT("rework_limit_ignored");
}

/// Sends the lot back to the start of a loop. Returns false, and holds the lot, if it cannot.
bool close_loop(const Book& book, Lot& lot, const stations::ReworkLoop& loop) {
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
  start_pass(lot, loop.to_step);
  return true;
}

/// Starts an automatic rework after the lot's current step. Returns true if it did.
bool try_enter_loop(const Book& book, Lot& lot) {
  const stations::ReworkLoop& loop = book.route_of(lot).rule_at(lot.step).rework;
  if (loop.rate_ppm == 0 || !draws_of(lot).is_reworked(loop.rate_ppm)) return false;
  if (is_at_rework_limit(lot, lot.step, loop)) {
    add_hold(
        book, lot,
        HoldCause{HoldKind::kReworkLimit, lot.history.empty() ? "" : lot.history.back().station},
        fmt::format("step {} requires rework, but the rework limit of {} is reached", lot.step,
                    loop.max_reworks));
    return false;
  }
  ++lot.flow.reworks[lot.step];
  if (loop.route_steps == 0) return close_loop(book, lot, loop);
  ++lot.step;
  return true;
}

/// Sends the lot back if its current step ends a rework route. Returns true if it did.
bool try_leave_rework_route(const Book& book, Lot& lot) {
  const stations::Route& route = book.route_of(lot);
  const std::uint16_t origin = route.rework_origin(lot.step);
  if (origin == 0) return false;
  const stations::ReworkLoop& loop = route.rule_at(origin).rework;
  if (lot.step < origin + loop.route_steps || COHORT_MUTANT("rework_route_not_left")) return false;
  const PlantTime wait_ms = route.rule_at(lot.step).wait_after_ms;
  if (!close_loop(book, lot, loop)) return false;
  add_timed_wait(book, lot, wait_ms);
  return true;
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

void leave_step(const Book& book, Lot& lot) {
  const StepRecord& record = lot.history.back();
  if (!record.is_skipped()) {
    update_dedications(book.route_of(lot), lot, record.station);
    if (try_enter_loop(book, lot)) return;
  }
  if (try_leave_rework_route(book, lot)) return;
  step_forward(book, lot);
  skip_unsampled_steps(book, lot);
}

void skip_unsampled_steps(const Book& book, Lot& lot) {
  const stations::Route& route = book.route_of(lot);
  while (lot.step < stations::step_out(route)) {
    const std::uint32_t rate_ppm = route.rule_at(lot.step).sampling_ppm;
    if (rate_ppm == stations::kAlwaysPpm) return;
    if (draws_of(lot).is_sampled(rate_ppm) && !COHORT_MUTANT("sampling_skips_all")) return;
    record_skip(book, lot, "not sampled");
    step_forward(book, lot);
  }
}

void end_timed_waits(Change& change) {
  change.queues.update(change.book);
  for (const Lot* const ended : change.queues.ended_timed_waits(change.book.now_ms)) {
    Lot& lot = change.book.active.at(ended->id);
    const PlantTime end_ms = std::exchange(lot.flow.wait_until_ms, 0);
    if (lot.state == LotState::kWaiting) lot.since_ms = std::max(lot.since_ms, end_ms);
  }
}

Result<void> check_flows_compatible(const Lot& into, const Lot& from) {
  for (const auto& [step, tool] : from.flow.dedications) {
    const auto own = into.flow.dedications.find(step);
    if (step < into.step || own == into.flow.dedications.end() || own->second == tool) continue;
    return refused(
        cause::kMergeMismatch,
        "cannot merge lots {0} and {1}: their step {2} is dedicated to {3} and {4}; to override, "
        "run: cohort lots dedicate {0} --step {2} --clear --reason TEXT",
        from.id, into.id, step, tool, own->second);
  }
  return {};
}

void merge_flows(LotFlow& into, const LotFlow& from) {
  into.wait_until_ms = std::max(into.wait_until_ms, from.wait_until_ms);
  for (const auto& [step, count] : from.reworks) {
    into.reworks[step] = std::max(into.reworks[step], count);
  }
  if (COHORT_MUTANT("merge_drops_dedication")) return;
  into.dedications.insert(from.dedications.begin(), from.dedications.end());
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
  if (lot.question.order != 0) close_question(book, lot);
  record_skip(book, lot, skip.reason);
  leave_step(book, lot);
  // A lot that waits for a transfer still needs it: it has no place in a stocker yet.
  if (waits_for_step(lot)) queue_for_next_step(book, lot);
  hold_if_in_doubt(change, lot);
  let_go(book, lot);
  apply_pending_holds(change, lot);
  return {};
}

Result<void> carry_out(Change& change, const ReworkLot& rework) {
  const Book& book = change.book;
  const auto found = find_idle(change.book, rework.lot, rework.reason);
  if (!found) return std::unexpected(found.error());
  Lot& lot = **found;
  if (rework.to_step < 1 || rework.to_step >= lot.step) {
    return invalid<texts::kBadReworkStep>(cause::kStepInvalid, book, lot.id, lot.step);
  }
  if (!has_room_for_pass(book, lot)) {
    return limit_exceeded<texts::kReworkLimit>(cause::kReworkLimit, book, lot.id, lot.pass);
  }
  std::vector<std::uint16_t> repeated_loops;
  for (const auto& [step, rule] : book.route_of(lot).step_rules) {
    const int last_step = step + rule.rework.route_steps;
    if (rule.rework.to_step == 0 || last_step < rework.to_step || last_step >= lot.step) continue;
    if (is_at_rework_limit(lot, step, rule.rework)) {
      return limit_exceeded(
          cause::kReworkLimit,
          "lot {} has reached the rework limit of {} at step {}; scrap the lot, or raise the limit "
          "in the plant file",
          lot.id, rule.rework.max_reworks, step);
    }
    repeated_loops.push_back(step);
  }
  for (const std::uint16_t step : repeated_loops) ++lot.flow.reworks[step];
  start_pass(lot, rework.to_step);
  queue_for_next_step(book, lot);
  return {};
}

}  // namespace cohort::services::dispatch

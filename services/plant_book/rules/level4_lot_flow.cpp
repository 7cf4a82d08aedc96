#include <algorithm>
#include <utility>
#include <vector>

#include "services/plant_book/rules/holds.h"
#include "services/plant_book/rules/level4_copied_rules.h"
#include "services/plant_book/rules/lot_flow.h"
#include "services/plant_book/rules/queue_time.h"
#include "stations/model/lot_draws.h"

namespace cohort::services::dispatch::level4 {
namespace {

using stations::QueueLimit;

void exceeded(Book& book, Lot& lot, const QueueTimer& timer) {
  ++book.counters.queue_limits_exceeded;
  add_hold(
      book, lot, HoldCause{HoldKind::kQueueTime},
      fmt::format("queue time from step {} to step {} exceeded", timer.from_step, timer.to_step));
}

void run_counted_timers(Book& book, Lot& lot, PlantTime started_ms, PlantTime completed_ms) {
  std::erase_if(lot.flow.counted_timers, [&](const QueueTimer& timer) {
    if (timer.to_step != lot.step) return false;
    if (started_ms > timer.until_ms) ++book.counters.queue_limits_exceeded;
    return true;
  });
  for (const QueueLimit& limit : book.route_of(lot).counted_limits) {
    if (limit.from_step != lot.step) continue;
    lot.flow.counted_timers.push_back(
        {limit.from_step, limit.to_step, completed_ms + limit.limit_ms});
  }
}

void run_timers(Book& book, Lot& lot, PlantTime started_ms, PlantTime completed_ms) {
  run_counted_timers(book, lot, started_ms, completed_ms);
  const std::uint16_t step = lot.step;
  for (const QueueTimer& timer : lot.timers) {
    if (timer.to_step == step && started_ms > timer.until_ms) exceeded(book, lot, timer);
  }
  std::erase_if(lot.timers, [step](const QueueTimer& timer) { return timer.to_step == step; });
  for (const QueueLimit& limit : book.route_of(lot).queue_limits) {
    if (limit.from_step != step) continue;
    const PlantTime warned_after = limit.limit_ms * limits::kQueueTimeWarnedPercent / 100;
    lot.timers.push_back({limit.from_step, limit.to_step, completed_ms + limit.limit_ms,
                          completed_ms + warned_after});
  }
}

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

void append_skip(const Book& book, Lot& lot, std::string reason) {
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
  if (wait_ms == 0) return;
  lot.flow.wait_until_ms = std::max(lot.flow.wait_until_ms, book.now_ms) + wait_ms;
}

/// Goes to the following step of the normal flow, past the current step's rework route.
void step_forward(const Book& book, Lot& lot) {
  const stations::StepRule& rule = book.route_of(lot).rule_at(lot.step);
  add_timed_wait(book, lot, rule.wait_after_ms);
  ++lot.step;
  for (std::uint16_t i = 0; i < rule.rework.route_steps; ++i, ++lot.step) {
    append_skip(book, lot, "rework only");
  }
}

void start_pass(Lot& lot, std::uint16_t step) {
  ++lot.pass;
  lot.step = step;
  erase_timers(lot, [step](const QueueTimer& timer) { return timer.from_step >= step; });
}

bool has_reached_limit(const Lot& lot, std::uint16_t step, const stations::ReworkLoop& loop) {
  const auto count = lot.flow.reworks.find(step);
  return count != lot.flow.reworks.end() && count->second >= loop.max_reworks;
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
  if (has_reached_limit(lot, lot.step, loop)) {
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
  if (lot.step < origin + loop.route_steps) return false;
  const PlantTime wait_ms = route.rule_at(lot.step).wait_after_ms;
  if (!close_loop(book, lot, loop)) return false;
  add_timed_wait(book, lot, wait_ms);
  return true;
}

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

}  // namespace

void skip_unsampled_steps(const Book& book, Lot& lot) {
  const stations::Route& route = book.route_of(lot);
  while (lot.step < stations::step_out(route)) {
    const std::uint32_t rate_ppm = route.rule_at(lot.step).sampling_ppm;
    if (rate_ppm == stations::kAlwaysPpm) return;
    if (draws_of(lot).is_sampled(rate_ppm)) return;
    append_skip(book, lot, "not sampled");
    step_forward(book, lot);
  }
}

void finish_step(Book& book, Lot& lot, PlantTime started_ms, PlantTime completed_ms) {
  run_timers(book, lot, started_ms, completed_ms);
  leave_step(book, lot);
}

void skip_step(const Book& book, Lot& lot, std::string reason) {
  append_skip(book, lot, std::move(reason));
  leave_step(book, lot);
}

Result<void> rework(const Book& book, Lot& lot, std::uint16_t to_step) {
  if (to_step < 1 || to_step >= lot.step) {
    return invalid<texts::kBadReworkStep>(cause::kStepInvalid, book, lot.id, lot.step);
  }
  if (!has_room_for_pass(book, lot)) {
    return limit_exceeded<texts::kReworkLimit>(cause::kReworkLimit, book, lot.id, lot.pass);
  }
  std::vector<std::uint16_t> repeated_loops;
  for (const auto& [step, rule] : book.route_of(lot).step_rules) {
    const int last_step = step + rule.rework.route_steps;
    if (rule.rework.to_step == 0 || last_step < to_step || last_step >= lot.step) continue;
    if (has_reached_limit(lot, step, rule.rework)) {
      return limit_exceeded(
          cause::kReworkLimit,
          "lot {} has reached the rework limit of {} at step {}; scrap the lot, or raise the limit "
          "in the plant file",
          lot.id, rule.rework.max_reworks, step);
    }
    repeated_loops.push_back(step);
  }
  for (const std::uint16_t step : repeated_loops) ++lot.flow.reworks[step];
  start_pass(lot, to_step);
  return {};
}

void expire_timers(Book& book, Lot& lot) {
  const auto is_late = [&](const QueueTimer& timer) {
    return is_exceeded(lot, timer, book.now_ms);
  };
  exceeded(book, lot, *std::ranges::find_if(lot.timers, is_late));
  std::erase_if(lot.timers, is_late);
}

}  // namespace cohort::services::dispatch::level4

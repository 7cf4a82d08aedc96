#include "services/plant_book/rules/queue_time.h"

#include <algorithm>
#include <set>

#include "platform/base/feature_table.h"
#include "platform/base/instrument.h"
#include "services/plant_book/rules/derived_rules.h"
#include "services/plant_book/rules/holds.h"
#include "services/plant_book/rules/level4_copied_rules.h"
#include "services/plant_book/rules/records.h"
#include "services/plant_book/rules/routes.h"
#include "services/plant_book/state/wafer_groups.h"

namespace cohort::services::dispatch {
namespace {

std::string describe_violation(const QueueTimer& timer) {
  return fmt::format("queue time from step {} to step {} exceeded", timer.from_step, timer.to_step);
}

/// Like is_exceeded(), but an unresolved step that was tracked in counts as started.
bool has_expired(const Book& book, const Lot& lot, const QueueTimer& timer) {
  return is_exceeded(lot, timer, book.now_ms) &&
         (lot.step != timer.to_step || !book.manual.open_steps.contains(lot.id));
}

/// Wafers of a merged lot can exceed one limit at different times; one hold covers them all.
void hold_for_violation(Book& book, Lot& lot, const QueueTimer& timer) {
  for (WaferGroup& group : lot.groups) {
    record_violation(group.past, {timer.from_step, timer.to_step, book.now_ms - 1});
  }
  if (add_hold_once(book, lot, {HoldKind::kQueueTime}, describe_violation(timer)))
    ++book.counters.queue_limits_exceeded;
}

}  // namespace

bool is_exceeded(const Lot& lot, const QueueTimer& timer, PlantTime now) {
  // A station that has the lot for the last step may have begun in time: its result shows that.
  const bool arrived = lot.step == timer.to_step &&
                       (lot.state == LotState::kReserved || lot.state == LotState::kProcessing);
  return !arrived && now > timer.until_ms;
}

bool is_running_out(const Lot& lot, const QueueTimer& timer, PlantTime now) {
  const bool has_begun = lot.step == timer.to_step && lot.state == LotState::kProcessing;
  return !has_begun && lot.state != LotState::kHeld && now >= timer.warn_ms;
}

void check_arrival(Book& book, Lot& lot, PlantTime started_ms) {
  const auto is_late = [&lot, started_ms](const QueueTimer& timer) {
    return timer.to_step == lot.step && started_ms > timer.until_ms;
  };
  for (const QueueTimer& timer : lot.flow.counted_timers) {
    if (is_late(timer)) ++book.counters.queue_limits_exceeded;
  }
  for (const QueueTimer& timer : lot.timers) {
    if (is_late(timer)) hold_for_violation(book, lot, timer);
  }
}

void withdraw_violations(Change& change, Lot& lot, PlantTime started_ms,
                         const std::string& reason) {
  Book& book = change.book;
  const bool is_reviewed = book.rules().has(feature::kPastRestrictions);
  Lot unheld = lot;
  for (WaferGroup& group : unheld.groups) group.past.violations.clear();
  for (const QueueTimer& timer : derive_rules(book.route_of(lot), unheld, book.now_ms).timers) {
    if (timer.to_step != lot.step || started_ms > timer.until_ms) continue;
    const auto hold = std::ranges::find(lot.holds, describe_violation(timer), &Hold::reason);
    if (is_reviewed && hold != lot.holds.end() && !check_release(change, lot, *hold, reason) &&
        !COHORT_MUTANT("late_entry_releases_hold")) {
      change.applied.notice = fmt::format("lot {} stays on hold until an engineer releases it: {}",
                                          lot.id, hold->reason);
      continue;
    }
    std::size_t withdrawn = 0;
    for (WaferGroup& group : lot.groups) {
      withdrawn += std::erase_if(group.past.violations, [&timer](const HeldViolation& held) {
        return held.from_step == timer.from_step && held.to_step == timer.to_step;
      });
    }
    if (withdrawn == 0) continue;  // Any hold for this limit is about an earlier pass.
    if (hold == lot.holds.end() || hold->cause != HoldCause{HoldKind::kQueueTime}) continue;
    add_note(book, lot, NoteKind::kRelease,
             {is_reviewed ? "a late entry shows that the queue-time limit was met" : hold->reason,
              reason, hold->number});
    lot.holds.erase(hold);
    if (book.counters.queue_limits_exceeded > 0) --book.counters.queue_limits_exceeded;
  }
  update_rules(book, lot);
}

void start_open_zones(Change& change, Lot& lot) {
  const Book& book = change.book;
  if (!book.rules().has(feature::kPastRestrictions) || COHORT_MUTANT("start_escapes_zone")) return;
  const stations::Route& route = book.route_of(lot);
  for (const stations::QueueLimit& limit : route.queue_limits) {
    // A step that was not sampled, or is only for rework, starts no limit.
    if (!is_in_zone(limit, lot.step) || limit.from_step > lot.earlier.last_step ||
        route.rework_origin(limit.from_step) != 0)
      continue;
    const bool starts_limit = book.rules().has(strict::kStrictQueueTimes);
    if (starts_limit) record_visit(lot.groups.front().past, {limit.from_step, lot.released_ms, {}});
    change.applied.warning = fmt::format(
        "the queue-time limit from {} to {} {}, because the end of {} is unknown; to "
        "give it, use cohort lots import",
        step_name(route, limit.from_step), step_name(route, limit.to_step),
        starts_limit ? "counts from the lot's start" : "does not apply",
        step_name(route, limit.from_step));
  }
  update_rules(book, lot);
}

void hold_for_violations(Book& book, Lot& lot) {
  for (const QueueTimer& timer : lot.timers) {
    if (has_expired(book, lot, timer)) hold_for_violation(book, lot, timer);
  }
  update_rules(book, lot);
}

void expire_timers(Change& change) {
  const auto is_late = [&book = change.book](const Lot& lot) {
    return [&book, &lot](const QueueTimer& timer) { return has_expired(book, lot, timer); };
  };
  std::set<std::string> late;  // all members note them in the same order
  for (const Lot* const lot : change.queues.overdue(change.book.now_ms)) {
    if (std::ranges::any_of(lot->timers, is_late(*lot))) late.insert(lot->id);
  }
  for (const std::string& id : late) {
    Lot& lot = change.book.active.at(id);
    if (change.book.rules().has(feature::kDerivedRules)) {
      hold_for_violations(change.book, lot);
    } else {
      level4::expire_timers(change.book, lot);
    }
    if (!is_ordered(lot.state)) apply_pending_holds(change, lot);
  }
}

}  // namespace cohort::services::dispatch

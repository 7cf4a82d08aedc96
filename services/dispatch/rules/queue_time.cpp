#include "services/dispatch/rules/queue_time.h"

#include <algorithm>
#include <set>

#include "services/dispatch/rules/holds.h"
#include "services/dispatch/types/limits.h"

namespace cohort::services::dispatch {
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

void expire_timers(Change& change) {
  const auto is_late = [now = change.book.now_ms](const Lot& lot) {
    return [now, &lot](const QueueTimer& timer) { return is_exceeded(lot, timer, now); };
  };
  std::set<std::string> late;  // all members note them in the same order
  for (const Lot* const lot : change.queues.overdue(change.book.now_ms)) {
    if (std::ranges::any_of(lot->timers, is_late(*lot))) late.insert(lot->id);
  }
  for (const std::string& id : late) {
    Lot& lot = change.book.active.at(id);
    exceeded(change.book, lot, *std::ranges::find_if(lot.timers, is_late(lot)));
    std::erase_if(lot.timers, is_late(lot));
    if (!is_ordered(lot.state)) apply_pending_holds(change, lot);
  }
}

}  // namespace cohort::services::dispatch

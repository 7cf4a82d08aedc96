#include "services/planning/simulation/engine.h"

#include <algorithm>
#include <limits>
#include <utility>

#include "services/planning/simulation/draws.h"

namespace cohort::services::simulation {

Result<void> Engine::run_until(std::uint32_t day) {
  Event event;
  for (const std::uint32_t last = std::min(day, options_.days); day_ < last; ++day_) {
    if (day_ == options_.warm_up) end_warm_up();
    if (day_ == options_.measured_from) begin_measuring();
    if (day_ > 0) dispatcher_.new_day();
    const std::uint64_t finished_before = finished_;
    const Ms end = (day_ + 1) * kDay;
    while (events_.pop_before(end, event)) {
      now_ = event.at();
      // Prefetch the lot for the next event, because in a large fab it is unlikely to be in the CPU
      // cache.
      const Event* const next = events_.likely_next();
      if (next != nullptr && next->what <= kBatchCompletion) __builtin_prefetch(&lots_[next->id]);
      handle(event);
      if (always_dispatches_) dispatch_pending();
    }
    now_ = end;
    const auto finished = static_cast<std::uint32_t>(finished_ - finished_before);
    result_.days.push_back(
        {.lots_in_fab = static_cast<std::uint32_t>(lots_.count()), .finished = finished});
    if (too_many_lots_) return std::unexpected(wip_limit_error());
  }
  return {};
}

void Engine::dispatch_pending() {
  while (const auto id = admission_ ? admission_->next() : std::nullopt) {
    go_to(*id, lots_[*id].step, false);
  }
  dispatcher_.advance_time(now_);
  execute(dispatcher_.next_start(now_));
}

void Engine::handle(const Event& event) {
  const std::uint32_t id = event.id;
  switch (event.what) {
    case kLotArrival:
      return script_ == nullptr ? enqueue(id) : enqueue_scripted(id, now_);
    case kWaited:
      return finish_step(id);
    case kBatchCompletion:
      return completes(id);
    case kMayEnter: {
      const Ms at = tools_[id].enter_at + tools_[id].lost;
      return at > now_ && script_ == nullptr ? events_.push(at, kMayEnter, id) : offer(id);
    }
    case kUp: {
      // Ignore the event if the downtime has been extended.
      if (tools_[id].down_until > now_) return;
      dispatcher_.set_tool_up(id, tools_[id].capacity > 0);
      offer(id);
      return execute(dispatcher_.next_start(now_));
    }
    case kToolBreakdown:
      return break_down(id);
    case kLotStart:
      return release(id);
    case kQueueTimeout:
      return on_queue_timeout(id);
    case kDeferredPm:
      if (deferred_pm_[id] > 0) maintenance_due(id, std::exchange(deferred_pm_[id], 0));
      return;
    case kShiftEnd:
      // Requeue the event, so that jobs that end exactly with the shift complete first.
      return events_.push(now_, kOffShift, id);
    case kOffShift:
      return end_shift(static_cast<std::uint16_t>(id));
    case kWaitLimit:
      return dispatcher_.mark_pending(static_cast<std::uint16_t>(id));
    case kScriptedBreakdown:
      return break_down_scripted(id);
    default:
      break;
  }
  const Maintenance& due = fab_->groups[tools_[id].group].maintenance[event.what - kMaintenance];
  events_.push(now_ + due.period, event.what, id);
  maintenance_due(id, draw(tools_[id].upkeep, due.length));
}

// ---- lots

void Engine::free_lot(std::uint32_t id) {
  dispatcher_.forget(id);
  if (admission_) admission_->leaves(id);
  lots_.remove(id, now_);
}

void Engine::release(std::uint32_t type) {
  if (lots_.count() >= kMaxLots) {
    too_many_lots_ = true;
    return;
  }
  ++result_.types[type].released;
  const Ms evenly = releases_.evenly(type);
  const std::uint32_t id = lots_.add(releases_.release(type, now_), now_);
  if (!shift_needs_.empty() && fab_->lots[type].is_due_in_working_time) {
    lots_[id].due = due_in_working_time(fab_->lots[type]);
  }
  if (const auto next = releases_.plan(type)) events_.push(*next, kLotStart, type);
  dispatcher_.on_lot_released(id, evenly);
  const std::uint32_t first = next_performed(id, fab_->routes[fab_->lots[type].route].first);
  if (first == kNoStep) return finish_lot(id);
  if (!admission_ || !admission_->holds(id, lots_[id].priority)) return go_to(id, first, false);
  lots_[id].step = first;
  lots_[id].place = Place::kAwaitingAdmission;
}

/// Returns the first step at or after `step` that the lot does not skip, or kNoStep at the end of
/// the route.
std::uint32_t Engine::next_performed(std::uint32_t id, std::uint32_t step) {
  for (;; ++step) {
    if (steps_[step].share == kWhole || happens(lots_[id].rng, steps_[step].share)) return step;
    if (steps_[step].leads_to_next) ++step;
    const StepPlan& plan = steps_[step];
    if (plan.keeps != kNoSlot) lots_.dedicated_tool(id, plan.keeps) = kAnyTool;
    if (plan.last) return kNoStep;
  }
}

void Engine::go_to(std::uint32_t id, std::uint32_t step, bool transport) {
  Lot& lot = lots_[id];
  const StepPlan& plan = steps_[step];
  lot.step = step;
  lot.place = Place::kInTransit;
  if (admission_) admission_->moves(id, step);
  if (plan.is_wait) {
    if (lot.until == step) stop_queue_timer(lot);
    ++result_.lot_steps;
    return events_.push(now_ + draw_times(lot.rng, step, lot.wafers).in_tool, kWaited, id);
  }
  if (is_live_) {
    // The timer ends if the lot has skipped the limit's last step, or returns to before its first.
    if (step > lot.until || step <= lots_.limit_from(id)) lot.until = kNoStep;
    // All lots in a completed job become available for transport at the same time.
    return enqueue(id);
  }
  const Ms way = transport && plan.transport ? draw(lot.rng, fab_->transport) : 0;
  events_.push(now_ + way, kLotArrival, id);
}

void Engine::finish_step(std::uint32_t id) {
  if (script_ != nullptr) return follow_script(id, script_->on_track_out(id, now_));
  Lot& lot = lots_[id];
  if (lot.place >= Place::kRework) return scrap_or_rework(id);
  const StepPlan& done = steps_[lot.step];
  if (done.rework > 0 && happens(lot.rng, done.rework)) {
    return go_to(id, done.rework_to, done.transport);
  }
  if (done.yield < kWhole && !happens(lot.rng, done.yield)) return scrap_for_yield(id);
  if (done.has_queue_time) {
    const QueueTime& limit = fab_->steps[lot.step].queue_time;
    lot.until = limit.until;
    lot.deadline = now_ + limit.limit;
    lot.is_in_zone = limit.affects_dispatch;
    lots_.limit_from(id) = lot.step;
    if (done.queue_over != QueueTimes::kCount) events_.push(lot.deadline + 1, kQueueTimeout, id);
  }
  if (done.leads_to_next) return go_to(id, lot.step + 1, done.transport);
  const std::uint32_t next = done.last ? kNoStep : next_performed(id, lot.step + 1);
  if (next != kNoStep) return go_to(id, next, done.transport);
  const std::uint32_t yield = lot.type < fab_->lots.size() ? fab_->lots[lot.type].yield : kWhole;
  if (yield < kWhole && !happens(lot.rng, yield)) return scrap_for_yield(id);
  finish_lot(id);
}

void Engine::finish_lot(std::uint32_t id) {
  record_completion(lots_[id]);
  free_lot(id);
}

void Engine::stop_queue_timer(Lot& lot) {
  lot.until = kNoStep;
  if (now_ > lot.deadline) ++result_.queue_times_over;
}

void Engine::on_queue_timeout(std::uint32_t id) {
  Lot& lot = lots_[id];
  // Ignore a stale event: the lot has started the step, or its ID has been reused.
  if (lot.until == kNoStep || lot.deadline + 1 != now_ || lot.step > lot.until) return;
  const QueueTimes over = steps_[lots_.limit_from(id)].queue_over;
  if (over == QueueTimes::kCount) return;  // Ignore a stale event from an earlier queue-time limit.
  lot.until = kNoStep;
  ++result_.queue_times_over;
  const bool scraps = over == QueueTimes::kScrap;
  if (TypeResult* const type = result_of(lot); scraps && type != nullptr) ++type->scrapped;
  const bool waits = lot.place == Place::kQueue && dispatcher_.withdraw(id, lot.step);
  lot.place = scraps ? Place::kScrapped : Place::kRework;
  dispatcher_.forget(id);
  if (waits) scrap_or_rework(id);
}

/// Scraps or reworks a lot that exceeded its queue-time limit. Called after the lot has left its
/// queue or tool.
void Engine::scrap_or_rework(std::uint32_t id) {
  if (lots_[id].place == Place::kScrapped) return free_lot(id);
  const std::uint32_t step = lots_.limit_from(id);
  go_to(id, step > 0 && steps_[step - 1].leads_to_next ? step - 1 : step, true);
}

void Engine::scrap_for_yield(std::uint32_t id) {
  if (TypeResult* const type = result_of(lots_[id])) ++type->scrapped;
  free_lot(id);
}

// ---- lots at tools

void Engine::enqueue(std::uint32_t id) {
  Lot& lot = lots_[id];
  if (lot.place >= Place::kRework) return scrap_or_rework(id);
  lot.place = Place::kQueue;
  const std::uint8_t slot = steps_[lot.step].needs;
  const std::uint16_t slots_per_lot = steps_[lot.step].slots_per_lot;
  const Arrival arrival{.lot = id,
                        .step = lot.step,
                        .tool = slot == kNoSlot ? kAnyTool : lots_.dedicated_tool(id, slot),
                        .wafers = slots_per_lot > 0 ? slots_per_lot : lot.wafers,
                        .priority = lot.priority,
                        .released = lot.entered,
                        .due = lot.due,
                        .deadline = lot.until != kNoStep && lot.is_in_zone ? lot.deadline : 0};
  if (is_live_) plan_wait_limit(arrival, now_);
  execute(dispatcher_.on_lot_queued(arrival, now_));
}

void Engine::plan_wait_limit(const Arrival& arrival, Ms since) {
  const std::uint16_t group = steps_[arrival.step].group;
  if (!dispatcher_.may_hold_back(group)) return;
  const Ms limit = dispatcher_.wait_limit(arrival.lot, arrival.priority, since);
  events_.push(std::max(now_, limit), kWaitLimit, group);
}

void Engine::execute(const Start* start) {
  while (start != nullptr) {
    begins(*start);
    start = dispatcher_.next_start(now_);
  }
}

void Engine::begins(const Start& start) {
  Tool& tool = tools_[start.tool];
  Lot& first = lots_[start.lots.front()];
  const StepPlan& step = steps_[first.step];
  std::uint32_t wafers = 0;
  std::uint32_t next = kNoStep;
  for (std::size_t at = start.lots.size(); at-- > 0;) {
    const std::uint32_t id = start.lots[at];
    Lot& lot = lots_[id];
    lot.next = next;
    lot.tool = start.tool;
    lot.place = Place::kTool;
    if (lot.until == lot.step) stop_queue_timer(lot);
    wafers += lot.wafers;
    next = id;
  }
  if (step.keeps != kNoSlot) {
    lots_.dedicated_tool(next, step.keeps) =
        static_cast<std::uint16_t>(start.tool - dispatcher_.first_tool(step.group));
  }
  result_.lot_steps += start.lots.size();
  if (tool.inside++ == 0) tool.busy_from = tool.up_time(now_);
  Rng& rng = start.lots.size() == 1 ? first.rng : batch_rngs_[step.group];
  const JobTimes times =
      script_ == nullptr
          ? draw_times(rng, first.step, wafers)
          : JobTimes{script_->on_track_in(start.lots, start.tool, now_), step.interval};
  tool.lots = next;
  first.is_unloaded = false;
  first.completes = completion(start.tool, step, start.changeover, times);
  events_.push(first.completes + tool.lost, kBatchCompletion, next);
  if (activity_log_.is_open(now_)) {
    activity_log_.begins({.tool = start.tool,
                          .from = now_,
                          .to = first.completes + tool.lost,
                          .step = first.step,
                          .lots = static_cast<std::uint16_t>(start.lots.size())},
                         start.changeover);
  }
  if (start.changeover > 0) {
    result_.groups[step.group].changeovers += result_.measured(now_, now_ + start.changeover);
  }
  tool.wafers += wafers;
  if (tool.wafers >= tool.wafers_due) count_wafers(start.tool);
}

Engine::JobTimes Engine::draw_times(Rng& rng, std::uint32_t step, std::uint32_t wafers) const {
  const StepPlan& plan = steps_[step];
  if (!plan.is_per_wafer) return {time_in_tool(rng, plan), plan.interval};
  const Step& given = fab_->steps[step];
  const ToolGroup& group = fab_->groups[plan.group];
  const auto count = static_cast<int>(wafers);
  return {group.load + draw(rng, process_time(given, count)) + group.unload,
          interval_ms(given, count)};
}

/// Computes the job's completion time, expressed in accumulated tool uptime.
Ms Engine::completion(std::uint32_t id, const StepPlan& step, Ms changeover,
                      const JobTimes& times) {
  const auto [process, interval] = times;
  Tool& tool = tools_[id];
  const Ms up = tool.up_time(now_);
  if (step.needs_operator) {
    // Loading and setup require an operator now. An operator is reserved separately for unloading.
    const ToolGroup& group = fab_->groups[step.group];
    if (group.attendance == Attendance::kHandsOn) {
      lots_[tool.lots].is_unloaded = true;
      return up + reserve_crew(group.loaders, step.group, now_, changeover + process);
    }
    const Ms loading = reserve_crew(group.loaders, step.group, now_, group.load + changeover);
    return up + loading + process - group.load - group.unload;
  }
  if (tool.capacity == 1) return up + changeover + process;
  // If a lot enters while the tool is being set up for the previous lot, it waits inside the tool.
  if (changeover > 0) tool.ready_at = std::max(up + step.load, tool.ready_at) + changeover;
  const Ms completes = std::max(up + step.load, tool.ready_at) + process - step.load;
  if (script_ != nullptr) {
    tool.enter_at = interval > 0 ? now_ + interval : kMaxTime;
    if (interval > 0) events_.push(tool.enter_at, kMayEnter, id);
    return completes;
  }
  tool.enter_at = interval > 0 ? up + interval : completes;
  events_.push(tool.enter_at + tool.lost, kMayEnter, id);
  return completes;
}

void Engine::completes(std::uint32_t id) {
  const Lot& first = lots_[id];
  const std::uint32_t tool_id = first.tool;
  Tool& tool = tools_[tool_id];
  if (first.place == Place::kLost) {
    for (std::uint32_t next = kNoStep; id != kNoStep; id = next) {
      next = lots_[id].next;
      free_lot(id);
    }
    return;
  }
  if (const Ms at = first.completes + tool.lost; at > now_) {
    // Reschedule the completion event, because downtime has delayed the job.
    return events_.push(at, kBatchCompletion, id);
  }
  if (steps_[first.step].needs_operator && !first.is_unloaded) return unload(id);
  if (--tool.inside == 0) {
    result_.groups[tool.group].busy += tool.up_time(now_) - tool.busy_from;
    if (tool.maintenance > 0) begin_maintenance(tool_id);
  }
  offer(tool_id);
  while (id != kNoStep) {
    const std::uint32_t next = lots_[id].next;
    finish_step(id);
    id = next;
  }
}

/// Reserves an operator to unload a finished job.
void Engine::unload(std::uint32_t id) {
  Lot& lot = lots_[id];
  const Tool& tool = tools_[lot.tool];
  const ToolGroup& group = fab_->groups[tool.group];
  lot.is_unloaded = true;
  lot.completes = tool.up_time(now_) + reserve_crew(group.loaders, tool.group, now_, group.unload);
  events_.push(lot.completes + tool.lost, kBatchCompletion, id);
}

void Engine::offer(std::uint32_t id) {
  const Tool& tool = tools_[id];
  if (tool.down_until > now_ || tool.maintenance > 0 || tool.inside >= tool.capacity) return;
  const bool is_early = script_ == nullptr ? tool.up_time(now_) < tool.enter_at
                                           : tool.inside > 0 && now_ < tool.enter_at;
  if (is_early) return;
  execute(dispatcher_.on_tool_free(id, tool.inside == 0, now_));
}

}  // namespace cohort::services::simulation

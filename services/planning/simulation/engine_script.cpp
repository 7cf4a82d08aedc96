/// Engine: runs that continue a running plant (plant_script.h).
#include <algorithm>

#include "services/planning/simulation/engine.h"

namespace cohort::services::simulation {

Engine::Engine(const Fab& fab, const RunOptions& options, const StartingState& state,
               PlantScript& script)
    : Engine(fab, options, &script) {
  dispatcher_.restore_waits(state.waits);
  for (const StartingState::Lot& given : state.lots) {
    Lot lot;
    lot.entered = given.released;
    lot.due = given.due;
    lot.wafers = given.wafers;
    lot.priority = given.priority;
    lots_.add(lot, now_);
  }
  for (std::uint32_t id = 0; id < tools_.size(); ++id) restore_tool(id, state.tools[id]);
  for (std::uint32_t id = 0; id < state.lots.size(); ++id) {
    if (state.lots[id].next.step != kNoStep) follow_script(id, state.lots[id].next);
  }
  dispatch_pending();
}

void Engine::restore_tool(std::uint32_t id, const StartingState::Tool& given) {
  Tool& tool = tools_[id];
  dispatcher_.restore_setup(id, given.setup, given.lots_to_run);
  dispatcher_.on_tool_closed(id);
  for (const StartingState::Job& job : given.jobs) {
    ++tool.inside;
    tool.lots = kNoStep;
    for (std::size_t at = job.lots.size(); at-- > 0;) {
      Lot& lot = lots_[job.lots[at]];
      lot.step = job.step;
      lot.tool = id;
      lot.place = Place::kTool;
      lot.completes = job.time_left;
      lot.next = std::exchange(tool.lots, job.lots[at]);
    }
    events_.push(job.time_left, kBatchCompletion, tool.lots);
  }
  if (!given.takes_jobs) {
    tool.capacity = 0;
    dispatcher_.set_tool_up(id, false);
  }
  if (given.down_for > 0) pause(id, calendars_[tool.group].worked(0, given.down_for));

  const std::vector<Maintenance>& plans = fab_->groups[tool.group].maintenance;
  tool.counters = static_cast<std::uint32_t>(counters_.size());
  for (std::uint32_t at = 0; at < plans.size(); ++at) {
    std::int64_t due = given.pm_due_in[at];
    if (due <= 0) {
      maintenance_due(id, plans[at].length.mean);
      due = due % plans[at].period + plans[at].period;
    }
    if (!plans[at].by_wafers) events_.push(due, kMaintenance + at, id);
    counters_.push_back(due);
  }
  tool.enter_at = given.next_entry.value_or(kMaxTime);
  if (given.next_entry > 0) events_.push(tool.enter_at, kMayEnter, id);
  offer(id);
}

void Engine::follow_script(std::uint32_t id, const NextStep& next) {
  if (next.step == kNoStep) return free_lot(id);
  lots_[id].step = next.step;
  lots_[id].place = Place::kInTransit;
  if (next.arrival <= now_) return enqueue_scripted(id, next.arrival);
  events_.push(next.arrival, kLotArrival, id);
}

void Engine::enqueue_scripted(std::uint32_t id, Ms since) {
  Lot& lot = lots_[id];
  const StepPlan& step = steps_[lot.step];
  lot.place = Place::kQueue;
  Arrival arrival{.lot = id,
                  .step = lot.step,
                  .wafers = step.slots_per_lot,
                  .priority = lot.priority,
                  .released = lot.entered,
                  .due = lot.due};
  script_->on_arrival(arrival, since);
  dispatcher_.on_lot_queued(arrival, since);
  plan_wait_limit(arrival, since);
}

bool Engine::plan_scripted_breakdown(std::uint32_t id, Ms from) {
  const auto next = script_ == nullptr ? std::nullopt : script_->next_breakdown(id, from);
  if (next) events_.push(next->down, kScriptedBreakdown, id);
  return next.has_value();
}

/// Takes the tool down until the scripted repair, which overlaps any other downtime.
void Engine::break_down_scripted(std::uint32_t id) {
  const Ms up = script_->next_breakdown(id, now_)->up;
  const Ms extra = up - std::max(now_, tools_[id].down_until);
  if (extra > 0) pause(id, extra);
  plan_scripted_breakdown(id, up);
}

}  // namespace cohort::services::simulation

/// Engine: tool breakdowns and PM.
#include <algorithm>
#include <limits>
#include <utility>

#include "services/planning/simulation/draws.h"
#include "services/planning/simulation/engine.h"

namespace cohort::services::simulation {

void Engine::begin_downtime(std::uint32_t id, Ms length, Ms GroupResult::* cause) {
  Tool& tool = tools_[id];
  const Ms from = std::max(now_, tool.down_until);
  const CrewSet repairers = fab_->groups[tool.group].repairers;
  if (repairers != 0) length = reserve_crew(repairers, tool.group, from, length);
  result_.groups[tool.group].*cause += result_.measured(from, from + length);
  pause(id, length);
  execute(dispatcher_.next_start(now_));
}

/// Stops the tool and its jobs for `length`, in addition to any remaining downtime.
void Engine::pause(std::uint32_t id, Ms length) {
  Tool& tool = tools_[id];
  const Ms from = std::max(now_, tool.down_until);
  tool.down_until = from + length;
  tool.lost += length;
  if (activity_log_.is_open(now_)) activity_log_.begin_downtime(id, from, tool.down_until);
  events_.push(tool.down_until, kUp, id);
  dispatcher_.on_tool_closed(id);
  dispatcher_.set_tool_up(id, false);
}

void Engine::break_down(std::uint32_t id) {
  Tool& tool = tools_[id];
  const Breakdowns& breakdowns = fab_->groups[tool.group].breakdowns;
  const bool has_lots = tool.inside > 0;
  if (has_lots && breakdowns.scraps) lose_lots(id);
  begin_downtime(id, draw(tool.breakdowns, {breakdowns.repair, breakdowns.repair_half_width}),
                 &GroupResult::repairs);
  if (has_lots && tool.inside == 0 && tool.maintenance > 0) begin_maintenance(id);
  const Ms next = draw(tool.breakdowns, {breakdowns.between, breakdowns.between_half_width});
  const WorkCalendar& calendar = calendars_[tool.group];
  events_.push(calendar.next_open(calendar.after(now_, tool.down_until - now_ + next)),
               kToolBreakdown, id);
}

/// Scraps the lots in the tool, so that the tool is empty after the repair.
void Engine::lose_lots(std::uint32_t id) {
  Tool& tool = tools_[id];
  for (std::uint32_t at = tool.lots; at != kNoStep; at = lots_[at].next) {
    Lot& lot = lots_[at];
    const bool is_counted = std::exchange(lot.place, Place::kLost) == Place::kScrapped;
    lot.until = kNoStep;
    dispatcher_.forget(at);
    TypeResult* const type = result_of(lot);
    if (!is_counted && type != nullptr) ++type->scrapped;
  }
  tool.inside = 0;
  result_.groups[tool.group].busy += tool.up_time(now_) - tool.busy_from;
}

void Engine::count_wafers(std::uint32_t id) {
  Tool& tool = tools_[id];
  const auto& planned = fab_->groups[tool.group].maintenance;
  tool.wafers_due = std::numeric_limits<std::int64_t>::max();
  for (std::size_t at = 0; at < planned.size(); ++at) {
    if (!planned[at].by_wafers) continue;
    std::int64_t& due = counters_[tool.counters + at];
    for (; due <= tool.wafers; due += planned[at].period) {
      maintenance_due(id, draw(tool.upkeep, planned[at].length));
    }
    tool.wafers_due = std::min(tool.wafers_due, due);
  }
}

void Engine::maintenance_due(std::uint32_t id, Ms length) {
  tools_[id].maintenance += length;
  dispatcher_.on_tool_closed(id);
  if (tools_[id].inside == 0) begin_maintenance(id);
}

void Engine::begin_maintenance(std::uint32_t id) {
  const Ms length = std::exchange(tools_[id].maintenance, 0);
  const CrewSet repairers = fab_->groups[tools_[id].group].repairers;
  if (const Ms free = repairers == 0 ? now_ : crews_.next_free(repairers, now_); free > now_) {
    // The tool keeps running until a technician is available.
    if (deferred_pm_[id] == 0) events_.push(free, kDeferredPm, id);
    deferred_pm_[id] += length;
    return offer(id);
  }
  begin_downtime(id, length, &GroupResult::maintenance);
}

}  // namespace cohort::services::simulation

/// Engine: working hours. A group's tools pause between shifts, so their uptime is working time.
#include <algorithm>
#include <cmath>

#include "services/planning/simulation/engine.h"
#include "services/plant_book/dispatching/lot_starts.h"

namespace cohort::services::simulation {

void Engine::plan_shifts() {
  for (const ToolGroup& group : fab_->groups) calendars_.push_back(calendar_of(*fab_, group.hours));
  if (!has_shifts(*fab_)) return;
  const std::vector<std::uint16_t> wafers = wafers_at_steps(*fab_);
  shift_needs_.resize(fab_->steps.size());
  for (std::size_t at = 0; at < shift_needs_.size(); ++at) {
    const Step& step = fab_->steps[at];
    const ToolGroup& group = fab_->groups[step.group];
    if (group.hours.is_continuous() || group.attendance == Attendance::kPaused) continue;
    const WorkCalendar& calendar = calendars_[step.group];
    const Ms length = expected_ms(*fab_, step, wafers[at]);
    const bool runs_on = group.attendance == Attendance::kUnattended || !calendar.can_cover(length);
    const Ms load = calendar.can_cover(group.load) ? group.load : 0;
    shift_needs_[at] = {std::max<Ms>(1, runs_on ? load : length), runs_on};
  }
  dispatcher_.guard_steps([this](std::uint32_t step) { return fits_shift(step); });
}

/// A step that is refused cannot fit before the next pause, which ends by offering all tools.
bool Engine::fits_shift(std::uint32_t step) {
  const Ms attended = shift_needs_[step].attended;
  if (attended == 0) return true;
  const std::uint16_t group = steps_[step].group;
  const CrewSet loaders = fab_->groups[group].loaders;
  const Ms wait = loaders == 0 ? 0 : crews_.next_free(loaders, now_) - now_;
  return calendars_[group].covers(now_, wait + attended);
}

void Engine::end_shift(std::uint16_t number) {
  const stations::ShiftTimes next = calendars_[number].shift_from(now_);
  events_.push(next.end_ms, kShiftEnd, number);
  if (next.start_ms <= now_) return;  // The next shift takes over without a gap.
  for (std::uint32_t place = 0; place < fab_->groups[number].tools; ++place) {
    run_unattended(dispatcher_.first_tool(number) + place, next.start_ms - now_);
    pause(dispatcher_.first_tool(number) + place, next.start_ms - now_);
  }
  execute(dispatcher_.next_start(now_));
}

/// Credits the tool's job with the processing that it gets during a pause.
void Engine::run_unattended(std::uint32_t id, Ms length) {
  const Tool& tool = tools_[id];
  if (tool.inside == 0 || tool.down_until > now_) return;
  Lot& lot = lots_[tool.lots];
  const bool is_running = lot.place == Place::kTool && lot.tool == id && !lot.is_unloaded;
  if (!is_running || !shift_needs_[lot.step].runs_on) return;
  const Ms unload = steps_[lot.step].needs_operator ? 0 : fab_->groups[tool.group].unload;
  lot.completes -= std::clamp<Ms>(lot.completes - unload - tool.up_time(now_), 0, length);
}

Ms Engine::reserve_crew(CrewSet crews, std::uint16_t group, Ms from, Ms length) {
  const auto [begins, ends] = crews_.begin(crews, from, length);
  const WorkCalendar& calendar = calendars_[group];
  return calendar.worked(from, begins) + std::max(length, calendar.worked(begins, ends));
}

Ms Engine::due_in_working_time(const LotType& type) const {
  const Route& route = fab_->routes[type.route];
  const auto steps = std::span(fab_->steps).subspan(route.first, route.steps);
  const auto work_of = [&](const Step& step) {
    return static_cast<double>(expected_ms(*fab_, step, type.wafers) * step.share) / kWhole;
  };
  double total = 0;
  for (const Step& step : steps) total += work_of(step);
  const double factor = total > 0 ? static_cast<double>(type.due_after) / total : 0;
  Ms due = now_;
  for (const Step& step : steps)
    due = calendars_[step.group].after(due, std::llround(factor * work_of(step)));
  return due;
}

}  // namespace cohort::services::simulation

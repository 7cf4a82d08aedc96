/// Engine: statistics and the consistency check at the end of a run.
#include <fmt/format.h>

#include <algorithm>

#include "services/planning/simulation/engine.h"

namespace cohort::services::simulation {
namespace {

bool has_due_date(const FabLots::Lot& lot) {
  return lot.due > lot.entered;
}

/// Returns the lot type whose outs include the lot. An initial WIP lot counts towards a type on its
/// route, preferably one with the same priority.
std::optional<std::size_t> find_output_type(const Fab& fab, const FabLots::Lot& lot) {
  if (lot.type < fab.lots.size()) return lot.type;
  std::optional<std::size_t> found;
  for (std::size_t at = 0; at < fab.lots.size(); ++at) {
    const Route& route = fab.routes[fab.lots[at].route];
    if (lot.step < route.first || lot.step >= route.first + route.steps) continue;
    if (fab.lots[at].priority == lot.priority) return at;
    if (!found) found = at;
  }
  return found;
}

}  // namespace

void Engine::end_warm_up() {
  warm_up_flow_ = lots_.flow(now_);
  result_.queue_times_over = 0;
}

void Engine::record_completion(const Lot& lot) {
  ++finished_;
  if (now_ < result_.warm_up) return;
  ++result_.outs;
  result_.wafer_outs += lot.wafers;
  if (const auto type = find_output_type(*fab_, lot)) {
    ++result_.types[*type].outs;
    result_.types[*type].wafer_outs += lot.wafers;
  }
  TypeResult* const type = result_of(lot);
  if (type == nullptr) return;
  ++type->finished;
  type->cycle_time += now_ - lot.entered;
  type->cycle_times.add(now_ - lot.entered);
  if (has_due_date(lot)) ++(now_ <= lot.due ? type->on_time : type->late);
}

void Engine::begin_measuring() {
  for (Tool& tool : tools_) tool.busy_from = tool.up_time(now_);
  for (std::uint16_t at = 0; at < fab_->group_count(); ++at) {
    result_.groups[at].busy = 0;
    waits_before_[at] = dispatcher_.waits(at);
  }
}

Result<RunResult> Engine::result() {
  std::uint64_t queued = 0;
  for (std::uint16_t at = 0; at < fab_->group_count(); ++at) queued += dispatcher_.waiting(at);
  const Result<void> audited = lots_.audit(queued, options_.seed, now_);
  if (!audited) return std::unexpected(audited.error());
  RunResult result = result_;
  result.flow = lots_.flow(now_).since(warm_up_flow_);
  result.crew_work = crews_.work();
  for (const Lot& lot : lots_.all()) {
    const bool is_present = lot.place != Place::kNone && lot.place < Place::kScrapped;
    const bool is_late = is_present && has_due_date(lot) && now_ > lot.due;
    if (is_late && result_of(lot) != nullptr) ++result.types[lot.type].overdue;
  }
  for (const Tool& tool : tools_) {
    if (tool.inside > 0) result.groups[tool.group].busy += tool.up_time(now_) - tool.busy_from;
  }
  for (std::uint16_t at = 0; at < fab_->group_count(); ++at) {
    const Dispatcher::Waits& waits = dispatcher_.waits(at);
    result.groups[at].starts = waits.lots - waits_before_[at].lots;
    result.groups[at].waited = waits.waited - waits_before_[at].waited;
    result.groups[at].queued_at_end = dispatcher_.waiting(at);
  }
  result.lots_at_end = lots_.count();
  // Include activities that start before the last day and extend into it.
  for (const ToolActivity& activity : activity_log_.activities()) {
    if (activity.to > end_ - kDay) result.last_day.push_back(activity);
  }
  return result;
}

Error Engine::wip_limit_error() const {
  std::uint16_t worst = 0;
  for (std::uint16_t at = 0; at < fab_->group_count(); ++at) {
    if (dispatcher_.waiting(at) > dispatcher_.waiting(worst)) worst = at;
  }
  if (admission_ && admission_->held() > dispatcher_.waiting(worst)) {
    return {Errc::kLimit,
            fmt::format("day {}: the simulation reached its limit of {} lots, with {} waiting to "
                        "enter the fab; raise the rule's WIP or workload limit",
                        day_ + 1, lots_.count(), admission_->held())};
  }
  return {
      Errc::kLimit,
      fmt::format("day {}: WIP reached the simulation's limit of {} lots, with {} queued at group "
                  "{}; reduce starts or add tools to that group",
                  day_ + 1, lots_.count(), dispatcher_.waiting(worst), fab_->groups[worst].name)};
}

}  // namespace cohort::services::simulation

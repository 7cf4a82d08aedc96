#include "services/planning/forecast/engine/tool_states.h"

#include <algorithm>
#include <utility>

namespace cohort::services::planning {
namespace {

using simulation::StartingState;

void add_pm_schedule(const PlantCut& cut, const dispatch::BookStation& station,
                     const stations::Family& family, std::uint64_t seed,
                     StartingState::Tool& tool) {
  // The book does not know when a tool will start maintenance by itself.
  Rng random = Rng(seed).fork(station.name);
  for (const stations::Maintenance& plan : family.maintenance) {
    tool.pm_due_in.push_back(
        1 + static_cast<Ms>(random.below(static_cast<std::uint64_t>(plan.every_ms))));
  }
  const dispatch::PmState& pm = station.pm;
  for (const stations::PmPlan& plan : family.pm_plans) {
    const auto counter = std::ranges::find(pm.counters, plan.name, &dispatch::PmCounter::plan);
    std::int64_t due_in = plan.first;
    if (counter != pm.counters.end())
      due_in = counter->due - (plan.by_wafers ? pm.wafers : cut.now_ms);
    if (pm.started_ms && pm.due_plan == plan.name) {
      const Ms left = std::max<Ms>(0, *pm.started_ms + plan.length_ms - cut.now_ms);
      tool.down_for = std::max(tool.down_for, left);
      const std::int64_t period_start = plan.by_wafers ? 0 : left;
      due_in = plan.period + (plan.needs_sign_off ? period_start : due_in % plan.period);
    }
    tool.pm_due_in.push_back(due_in);
  }
}

}  // namespace

ToolCalendars::ToolCalendars(const ForecastFab& fab, std::uint64_t seed,
                             stations::PlantTime origin_ms)
    : calendars_(fab.tools.size()), origin_ms_(origin_ms) {
  for (std::size_t at = 0; at < fab.tools.size(); ++at) {
    if (fab.tools[at] == nullptr) continue;
    const stations::Breakdowns& breakdowns = fab.book.family_of(*fab.tools[at]).breakdowns;
    if (breakdowns.between_ms == 0 || !breakdowns.has_exponential_repairs) continue;
    calendars_[at].emplace(breakdowns, fab.tools[at]->name, seed);
  }
}

std::optional<simulation::PlantScript::Breakdown> ToolCalendars::find(std::uint32_t tool, Ms time) {
  std::optional<stations::BreakdownCalendar>& calendar = calendars_[tool];
  if (!calendar) return std::nullopt;
  calendar->skip_to(origin_ms_ + time);
  return {{calendar->down_ms() - origin_ms_, calendar->up_ms() - origin_ms_}};
}

std::vector<StartingState::Tool> tool_states(const PlantCut& cut, const ForecastFab& fab,
                                             ToolCalendars& calendars, std::uint64_t seed) {
  std::vector<StartingState::Tool> tools(fab.tools.size());
  for (std::uint32_t at = 0; at < tools.size(); ++at) {
    if (fab.tools[at] == nullptr) continue;
    const dispatch::BookStation& station = *fab.tools[at];
    StartingState::Tool& tool = tools[at];
    const bool is_stranded = station.order != 0 && fab.book.orders.at(station.order).lots.empty();
    tool.takes_jobs =
        !station.decided && station.level == dispatch::VehicleLevel::kUtilized && !is_stranded;
    tool.setup = fab.setup_of(station.family, station.tooling);
    tool.lots_to_run = station.lots_to_run;
    if (station.condition != dispatch::Condition::kUp) {
      const auto breakdown = calendars.find(at, 0);
      tool.down_for = breakdown && breakdown->down <= 0 ? breakdown->up
                                                        : cut.expected_up_ms(station) - cut.now_ms;
    }
    const std::size_t family = at < fab.vehicle_count() ? fab.plant.vehicle_family : station.family;
    add_pm_schedule(cut, station, fab.book.model.families[family], seed, tool);
  }
  return tools;
}

void add_transfer(const PlantCut& cut, const dispatch::BookStation& vehicle,
                  const dispatch::Order& order, StartingState::Job job, StartingState::Tool& tool) {
  const bool is_up = vehicle.condition == dispatch::Condition::kUp;
  const Ms driven = (is_up ? cut.now_ms : vehicle.reported_ms) - order.created_ms;
  if (order.started) job.time_left -= std::clamp<Ms>(driven, 0, job.time_left);
  tool.jobs.push_back(std::move(job));
}

void add_job(const PlantCut& cut, const ForecastFab& fab, const dispatch::Order& order,
             StartingState::Job job, StartingState::Tool& tool) {
  const dispatch::Book& book = fab.book;
  const dispatch::BookStation& station = *book.station(order.station);
  const dispatch::Lot& first = book.active.at(order.lots.front());
  const stations::Recipe& recipe = book.recipe_of(first);
  if (tool.jobs.empty()) {
    job.time_left += stations::setup_time(book.family_of(station), cut.tooling_before_jobs(station),
                                          recipe, order.product);
  }
  const bool is_up = station.condition == dispatch::Condition::kUp;
  const Ms worked =
      order.started ? std::max<Ms>(0, (is_up ? cut.now_ms : station.reported_ms) - first.since_ms)
                    : 0;
  job.time_left = std::max<Ms>(0, job.time_left - worked);
  tool.next_entry.reset();
  if (recipe.cascade_ms > 0) {
    tool.next_entry = recipe.cascade_ms - (order.started ? cut.now_ms - first.since_ms : 0);
  }

  const std::uint16_t setup = fab.plant.fab.steps[job.step].setup;
  if (setup != 0 && std::exchange(tool.setup, setup) != setup) {
    tool.lots_to_run = fab.plant.fab.setups[setup].min_lots;
  }
  if (!order.started && tool.lots_to_run > 0) --tool.lots_to_run;
  tool.jobs.push_back(std::move(job));
}

}  // namespace cohort::services::planning

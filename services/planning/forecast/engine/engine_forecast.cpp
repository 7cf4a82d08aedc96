/// Runs a large forecast on the simulation engine, starting from the state in a cut.
#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <utility>

#include "services/planning/forecast/engine/lot_script.h"
#include "services/planning/forecast/forecast_methods.h"
#include "services/planning/forecast/simulated_operators.h"
#include "services/planning/simulation/engine.h"
#include "services/plant_book/rules/release_plan.h"

namespace cohort::services::planning {
namespace {

using simulation::StartingState;

/// Returns the vehicle that carries out an order, or nullopt if people carry the lots.
std::optional<std::uint32_t> find_vehicle(const ForecastFab& fab, const dispatch::Order& order) {
  for (std::uint32_t at = 0; at < fab.vehicle_count(); ++at) {
    if (fab.tools[at] != nullptr && fab.tools[at]->order == order.id) return at;
  }
  return std::nullopt;
}

void add_wip_and_jobs(const PlantCut& cut, const ForecastFab& fab, LotScript& script,
                      StartingState& state) {
  const dispatch::Book& book = fab.book;
  // The engine breaks ties by lot ID, and the book by serial number.
  std::vector<const dispatch::Lot*> lots;
  lots.reserve(book.active.size());
  for (const auto& [name, lot] : book.active) lots.push_back(&lot);
  std::ranges::sort(lots, {}, &dispatch::Lot::serial);
  for (const dispatch::Lot* const lot : lots) state.lots.push_back(script.add_wip(*lot));

  for (const auto& [number, order] : book.orders) {
    const bool is_transfer = order.kind == dispatch::OrderKind::kMove;
    const auto found = is_transfer ? find_vehicle(fab, order) : fab.find_tool(order.station);
    if (!found || order.lots.empty()) continue;
    const std::uint32_t tool = *found;
    StartingState::Job job;
    for (const std::string& name : order.lots) {
      const auto lot =
          std::ranges::lower_bound(lots, book.active.at(name).serial, {}, &dispatch::Lot::serial);
      job.lots.push_back(static_cast<std::uint32_t>(lot - lots.begin()));
    }
    const Ms track_in = order.started ? lots[job.lots.front()]->since_ms - cut.now_ms : 0;
    job.step = script.fab_step(job.lots.front());
    job.time_left = script.on_track_in(job.lots, tool, track_in);
    if (is_transfer) {
      add_transfer(cut, *fab.tools[tool], order, std::move(job), state.tools[tool]);
    } else {
      add_job(cut, fab, order, std::move(job), state.tools[tool]);
    }
  }
}

/// Returns the book's plan, extended as the book itself would extend it week by week.
Result<std::deque<dispatch::PlannedLot>> planned_starts(const PlantCut& cut,
                                                        const ForecastOptions& options,
                                                        std::uint64_t seed) {
  const dispatch::Book& book = cut.book.book();
  std::deque<dispatch::PlannedLot> plan = book.plan;
  if (!options.continue_starts || book.model.weekly_lots() == 0) return plan;
  std::map<std::string, std::uint32_t> numbers = book.counters.last_number;
  const stations::PlantTime end_ms = cut.now_ms + horizon_of(options) + stations::kPlantWeek;
  while (plan.empty() || plan.back().at_ms <= end_ms) {
    if (plan.size() > simulation::kMaxLots) {
      return make_error(Errc::kLimit,
                        fmt::format("a forecast can start at most {} lots; simulate fewer days",
                                    simulation::kMaxLots));
    }
    const dispatch::ReleasePlan week = next_week(book.model, plan, cut.now_ms, seed);
    for (const auto& [at_ms, product] : dispatch::week_plan(book.model, week.from_ms, week.seed)) {
      std::string name = dispatch::lot_name(product, ++numbers[product]);
      while (book.active.contains(name)) name = dispatch::lot_name(product, ++numbers[product]);
      plan.push_back({at_ms, std::move(name), product});
    }
  }
  return plan;
}

Result<void> add_downs(const ForecastFab& fab, std::span<const StationDown> downs,
                       StartingState& state) {
  for (const StationDown& down : downs) {
    const auto tool = fab.find_tool(down.station);
    if (!tool || fab.book.family_of(*fab.tools[*tool]).kind ==
                     stations::EquipmentKind::kTransferController) {
      return make_error(
          Errc::kInvalidArgument,
          fmt::format("cannot simulate downtime: '{}' is not a tool or vehicle", down.station));
    }
    state.tools[*tool].down_for = std::max(state.tools[*tool].down_for, down.length_ms);
  }
  return {};
}

std::vector<simulation::LearnedWait> waits_by_group(const ForecastFab& fab) {
  const auto& by_family = fab.book.waits.of_families;
  if (by_family.empty()) return {};
  std::vector<simulation::LearnedWait> waits(fab.plant.fab.groups.size());
  for (std::size_t family = 0; family < by_family.size(); ++family) {
    const std::uint16_t group = fab.plant.groups[family];
    if (group != simulation::kNoGroup) waits[group] = by_family[family];
  }
  return waits;
}

Result<std::vector<ForecastLot>> run_engine(const PlantCut& cut, const ForecastOptions& options,
                                            std::uint64_t seed) {
  ForecastFab fab(cut.book.book());
  fab.plant.fab.utc_origin_ms =
      stations::WorkCalendar({}, fab.plant.fab.dates, fab.book.utc_origin_ms)
          .to_unix_ms(cut.now_ms);
  if (auto valid = simulation::check(fab.plant.fab); !valid) return std::unexpected(valid.error());
  const auto plan = planned_starts(cut, options, seed);
  if (!plan) return std::unexpected(plan.error());
  const Ms length = horizon_of(options);
  ToolCalendars calendars(fab, seed, cut.now_ms + options.station_clock_offset_ms);
  LotScript script(fab, calendars, cut.now_ms, length, options.max_recorded_jobs);

  StartingState state{
      .lots = {}, .tools = tool_states(cut, fab, calendars, seed), .waits = waits_by_group(fab)};
  if (auto added = add_downs(fab, options.downs, state); !added)
    return std::unexpected(added.error());
  add_wip_and_jobs(cut, fab, script, state);
  for (const dispatch::PlannedLot& lot : *plan) {
    state.lots.push_back(script.add_start({lot.at_ms, {lot.product, 1, lot.lot}}, true));
  }
  for (const LotStart& start : options.starts) state.lots.push_back(script.add_start(start, false));

  simulation::RunOptions run;
  run.days = static_cast<std::uint32_t>(length / simulation::kDay + 1);
  run.seed = seed;
  run.rule = *simulation::parse_rule(to_string(fab.book.policy));
  simulation::Engine engine(fab.plant.fab, run, state, script);
  const std::size_t awaited = options.current_wip_only ? fab.book.active.size() : state.lots.size();
  std::uint32_t day = 0;
  while (day < run.days && !script.have_ended(awaited)) {
    if (options.stop.stop_requested())
      return make_error(Errc::kClosed, "the simulation was cancelled");
    if (auto ran = engine.run_until(++day); !ran) return std::unexpected(ran.error());
  }
  return script.take_results(options.current_wip_only ? std::min(length, day * simulation::kDay)
                                                      : length);
}

}  // namespace

Result<std::vector<ForecastLot>> forecast_with_engine(const PlantCut& cut,
                                                      const ForecastOptions& options,
                                                      std::uint64_t seed) {
  if (options.commands.empty() && !needs_operators(cut.book.book().model)) {
    return run_engine(cut, options, seed);
  }
  PlantCut changed = cut;
  for (const dispatch::Command& command : options.commands) {
    const dispatch::Applied applied = changed.book.apply(command, cut.now_ms);
    if (applied.refused) return std::unexpected(*applied.refused);
  }
  return run_engine({with_simulated_operators(changed.book), cut.now_ms}, options, seed);
}

}  // namespace cohort::services::planning

/// Initializes an OfflinePlant from a snapshot of a running plant.
#include <fmt/format.h>

#include <algorithm>
#include <span>
#include <utility>

#include "services/planning/forecast/offline_plant.h"
#include "services/planning/forecast/simulated_operators.h"

namespace cohort::services::planning {
namespace {

using dispatch::Condition;
using stations::PlantTime;

/// Downtime to assume if the plant file gives no repair or PM duration.
constexpr PlantTime kDefaultOutage = stations::kPlantHour;

PlantTime typical_outage(const stations::Family& family, Condition condition) {
  if (condition != Condition::kMaintenance) {
    return family.breakdowns.repair_ms > 0 ? family.breakdowns.repair_ms : kDefaultOutage;
  }
  PlantTime longest = 0;
  for (const stations::Maintenance& plan : family.maintenance) {
    longest = std::max(longest, plan.length_ms);
  }
  return longest > 0 ? longest : kDefaultOutage;
}

}  // namespace

PlantTime PlantCut::expected_up_ms(const dispatch::BookStation& station) const {
  const PlantTime usual = typical_outage(book.book().family_of(station), station.condition);
  return std::max(now_ms + stations::kPlantMinute, station.reported_ms + usual);
}

stations::Tooling PlantCut::tooling_before_jobs(const dispatch::BookStation& station) const {
  stations::Tooling tooling = station.tooling;
  const dispatch::Book& state = book.book();
  if (tooling.setup.empty() || station.order == 0 || !state.orders.at(station.order).started)
    return tooling;
  // The book records a setup at track-in, but a recipe only at track-out.
  const auto last = std::ranges::find(state.model.recipes, tooling.recipe, &stations::Recipe::name);
  if (last == state.model.recipes.end()) {
    tooling.setup.clear();
  } else if (!last->setup.empty()) {
    tooling.setup = last->setup;
  }
  return tooling;
}

OfflinePlant::OfflinePlant(const PlantCut& cut)
    : book_(with_simulated_operators(cut.book)),
      operators_(book_.book(), cut.now_ms),
      now_ms_(cut.now_ms),
      worked_ms_(cut.now_ms) {}

Result<OfflinePlant> OfflinePlant::go_on(const PlantCut& cut, std::uint64_t seed) {
  OfflinePlant plant(cut);
  const dispatch::Book& book = plant.book_.book();
  for (const dispatch::BookStation& station : book.stations) {
    plant.take_station(station, cut.tooling_before_jobs(station), seed);
  }
  for (const auto& [id, order] : book.orders) {
    if (order.lots.empty()) continue;  // Skip stranded vehicles, which need operator action.
    if (auto taken = plant.take_order(order); !taken) return std::unexpected(taken.error());
  }
  for (const dispatch::BookStation& station : book.stations) {
    const auto machine = plant.machines_.find(station.name);
    if (machine == plant.machines_.end()) continue;
    if (station.condition != Condition::kUp) {
      machine->second.fail(
          {stations::Downtime::kFailure, station.reported_ms, cut.expected_up_ms(station)});
    }
    // The first of two jobs may be overdue, and so have ended when the second was restored.
    plant.machine_events_.set(station.name,
                              station.next_order != 0 ? cut.now_ms : machine->second.next_event());
  }
  plant.plan_sign_offs({});
  if (auto departed = plant.let_depart(); !departed) return std::unexpected(departed.error());
  if (needs_operators(book.model)) {  // Idle manual tools get their first jobs.
    if (auto started = plant.command(dispatch::Tick{}); !started)
      return std::unexpected(started.error());
  }
  return plant;
}

void OfflinePlant::take_station(const dispatch::BookStation& station, stations::Tooling tooling,
                                std::uint64_t seed) {
  const stations::PlantModel& plant = book_.book().model;
  const stations::StationModel model = stations::station_model(plant, *plant.station(station.name));
  if (model.family.kind == stations::EquipmentKind::kTransferController) {
    fleets_.try_emplace(station.name, model);
    return;
  }
  const auto machine =
      machines_.emplace(station.name, stations::Machine(model, std::move(tooling))).first;
  machine->second.begin_upkeep(now_ms_, seed);
}

void OfflinePlant::plan_track_outs(const dispatch::Order& order) {
  const dispatch::Book& book = book_.book();
  std::map<PlantTime, PlantTime> out_times;  // The lots of a batch share an operator.
  for (const std::string& name : order.lots) {
    const dispatch::OpenStep& open = book.manual.open_steps.at(name);
    const stations::Recipe& recipe = book.recipe_of(book.active.at(name));
    const stations::Family& family = book.model.families[recipe.family];
    const PlantTime due_ms =
        open.started_ms + family.load_ms + recipe.process_ms + family.unload_ms;
    const auto [out, is_new] =
        out_times.try_emplace(std::max(now_ms_, open.ended_ms.value_or(due_ms)));
    if (is_new) out->second = operators_.unload(book, order, out->first, now_ms_);
    track_outs_.set(name, out->second);
  }
}

Result<void> OfflinePlant::take_order(const dispatch::Order& order) {
  if (order.track_in.awaits_track_out) {
    plan_track_outs(order);
    return {};
  }
  if (!order.started) {
    if (way_.ask(order.id, stations::blocks_of(order.move.way))) departing_.push_back(order.id);
    return {};
  }
  const bool moves = order.kind == dispatch::OrderKind::kMove;
  const PlantTime started_ms =
      moves ? order.created_ms : book_.book().active.at(order.lots.front()).since_ms;
  const stations::StartReply reply = start_job(order, started_ms);
  if (reply.outcome != stations::StartOutcome::kStarted) {
    return make_error(Errc::kRefused, fmt::format("job {}: {}", order.id, reply.reason));
  }
  if (!moves || fleets_.contains(order.station)) return {};
  const std::span way(order.move.way);
  const std::size_t behind =
      stations::stretches_behind(way, machines_.at(order.station).areas_reached(now_ms_));
  // Reserve the track blocks that the vehicle already holds in the live plant.
  way_.ask(order.id, stations::blocks_of(way.subspan(behind)));
  return {};
}

Result<void> OfflinePlant::take_down(const std::string& station, PlantTime length_ms) {
  const auto machine = machines_.find(station);
  if (machine == machines_.end()) {
    return make_error(
        Errc::kInvalidArgument,
        fmt::format("cannot simulate downtime: '{}' is not a tool or vehicle", station));
  }
  const std::optional<stations::Outage> before = machine->second.outage();
  PlantTime until = now_ms_ + length_ms;
  if (before) until = std::max(until, before->until_ms.value_or(until));
  machine->second.repair(now_ms_);
  machine->second.fail({stations::Downtime::kFailure, now_ms_, until});
  machine_events_.set(station, machine->second.next_event());
  const auto reported = command(dispatch::StationCondition{station, Condition::kFailed, now_ms_});
  if (!reported) return std::unexpected(reported.error());
  return {};
}

}  // namespace cohort::services::planning

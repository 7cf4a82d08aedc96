// Workload's generators for the commands added at level 4.
#include <algorithm>
#include <cstdint>
#include <string>
#include <vector>

#include "release/scheduling/workload.h"

namespace cohort::test {

using namespace services::dispatch;

namespace {

/// Start time of the stations' job records. Any other value simulates a reset of the records.
constexpr std::int64_t kMemorySinceNs = 1'000;
constexpr PlantTime kPermitValidMs = 5'000;

}  // namespace

std::optional<Command> Workload::permit_order() {
  for (const auto& [id, order] : state().orders) {
    const bool is_unsent = order.start.state == StartState::kNotSent && !order.started;
    if (!is_unsent || !order.move.withdrawal.empty() || below(4) == 0) continue;
    return PermitStart{id, kMemorySinceNs, kPermitValidMs};
  }
  return std::nullopt;
}

std::optional<Command> Workload::disturb_start() {
  if (state().orders.empty()) return std::nullopt;
  const std::uint64_t order = pick(state().orders).first;
  switch (below(10)) {
    case 0:
      return BeginRecovery{state().recovery.life + (below(5) == 0 ? 0 : 1)};
    case 1:
      return SetConnections{Bytes(below(40), 7), now_ * 1'000'000};
    case 2:
    case 3:
      return RecordRequest{now_ + below(100)};
    case 4:
      return OrderRejected{order, "wrong slot map"};
    case 5:
    case 6:
      return PermitStart{order, kMemorySinceNs + below(2), kPermitValidMs};
    default:
      return ReturnPermit{order};
  }
}

std::optional<Command> Workload::override_rule() {
  if (state().active.empty()) return std::nullopt;
  const Lot& lot = pick(state().active).second;
  const stations::Route& route = state().route_of(lot);
  const auto step = static_cast<std::uint16_t>(1 + below(route.steps.size()));
  const stations::Recipe& recipe = state().model.recipe_at(route, step);
  const BookStation& tool = state().stations[pick(state().stations.of_family(recipe.family))];
  switch (below(8)) {
    case 0:
    case 1:
    case 2:
      return SkipStep{lot.id, below(6) == 0 ? step : lot.step, "done elsewhere"};
    case 3:
    case 4:
      return DedicateLot{lot.id, step, below(4) == 0 ? "" : tool.name, "overlay"};
    case 5:
      return CompletePm{tool.name, tool.pm.counters.empty() ? "none" : pick(tool.pm.counters).plan,
                        "early"};
    default:
      return QualifyTool{tool.name, recipe.name, below(3) == 0, "particles"};
  }
}

std::vector<LotValues> Workload::measure_wafers(const Order& order) {
  std::vector<LotValues> all;
  for (const std::string& id : order.lots) {
    LotValues lot{.lot = below(8) == 0 ? "" : id};
    const std::vector<Wafer>& wafers = state().lot(id)->wafers;
    for (std::size_t i = 0; i < wafers.size(); i += 1 + below(12)) {
      const double value = below(25) == 0 ? 410 : 396 + below(8);
      lot.values.push_back({below(10) == 0 ? std::uint8_t{0} : wafers[i].slot, value});
      lot.mean += value;
    }
    lot.mean /= static_cast<double>(lot.values.size());
    lot.received = static_cast<std::uint16_t>(lot.values.size() + (below(10) == 0 ? 30 : 0));
    lot.missing = below(12) == 0 ? 2 : 0;
    all.push_back(std::move(lot));
  }
  return all;
}

/// Reports a tool's job records, which are occasionally incomplete or contain a lost step.
Command Workload::reconcile_tool(const std::string& tool) {
  ReconcileTool records{tool, below(15) > 0, kMemorySinceNs, state().counters.orders_done};
  if (!state().active.empty() && below(8) == 0) {
    const Lot& lot = pick(state().active).second;
    const auto step = static_cast<std::uint16_t>(lot.step + below(2));
    records.lost_steps.push_back({lot.id, lot.pass, step, below(4) == 0 ? "other" : "", tool});
  }
  return records;
}

void Workload::add_rule_remedies(std::vector<Command>& remedies) {
  for (const BookStation& station : state().stations) {
    if (station.pm.started_ms) {
      remedies.emplace_back(CompletePm{station.name, station.pm.due_plan, "checked"});
    }
    for (const auto& [recipe, decision] : station.qualifications) {
      if (decision.is_qualified) continue;
      remedies.emplace_back(QualifyTool{station.name, recipe, true, "requalified"});
    }
  }
  for (const auto& [name, tool] : state().recovery.tools) {
    if (tool.check == ToolCheck::kPending) remedies.push_back(reconcile_tool(name));
  }
}

void Workload::edit_rules(stations::PlantModel& model) {
  stations::Route& route = model.routes[below(model.routes.size())];
  const auto step = static_cast<std::uint16_t>(1 + below(route.steps.size()));
  stations::Recipe& recipe = model.recipes[route.steps[step - 1]];
  stations::Family& family = model.families[recipe.family];
  switch (below(6)) {
    case 0:
      route.step_rules.clear();
      break;
    case 1:
      route.step_rules[step].sampling_ppm = stations::kAlwaysPpm / 2;
      break;
    case 2:
      route.step_rules[step].wait_after_ms = 30 * stations::kPlantMinute;
      break;
    case 3:
      family.pm_plans = {
          {.name = "extra", .period = 8 * stations::kPlantHour, .length_ms = 60'000}};
      break;
    case 4:
      recipe.qualified_tools = {
          std::ranges::find(model.stations, recipe.family, &stations::Station::family)->name};
      break;
    default:
      family.setup_table = {};
      family.pm_plans.clear();
  }
}

}  // namespace cohort::test

#include "release/scheduling/workload.h"

#include <algorithm>
#include <utility>
#include <vector>

namespace cohort::test {

using namespace services::dispatch;
using stations::kPlantHour;
using stations::kPlantMinute;

namespace {

/// Returns the time at which the order is due to complete.
PlantTime completion_time(const Book& book, const Order& order) {
  if (order.kind == OrderKind::kMove) return order.created_ms + 2 * kPlantMinute;
  const auto recipe = std::ranges::find(book.model.recipes, order.recipe, &stations::Recipe::name);
  return order.created_ms + (recipe == book.model.recipes.end() ? 0 : recipe->process_ms);
}

void add_station_remedies(const Book& book, std::vector<Command>& remedies) {
  for (const BookStation& station : book.stations) {
    if (station.condition != Condition::kUp) {
      remedies.emplace_back(StationCondition{station.name, Condition::kUp, book.now_ms});
    } else if (station.decided) {
      remedies.emplace_back(SetStation{station.name, EquipmentState::kStandby, "repaired"});
    } else if (station.level != VehicleLevel::kUtilized) {
      remedies.emplace_back(SetVehicleLevel{station.name, "utilized"});
    }
  }
}

void add_material_remedies(const Book& book, std::vector<Command>& remedies) {
  for (const BookReticle& reticle : book.reticles) {
    if (reticle.state < ReticleState::kInspectionDue) continue;
    remedies.emplace_back(DecideReticle{reticle.name, true, "inspected"});
  }
  for (const stations::Resist& resist : book.model.resists) {
    std::size_t usable = 0;
    for (const auto& [name, bottle] : book.bottles) {
      if (bottle.resist != resist.name) continue;
      const bool is_expired = bottle.expires_ms != 0 && bottle.expires_ms <= book.now_ms;
      if (is_expired || bottle.left_microlitres < 25 * resist.microlitres_per_wafer) {
        remedies.emplace_back(PlaceBottle{name, ""});
        continue;
      }
      ++usable;
      if (!bottle.station.empty()) continue;
      for (const stations::Bottle& initial : resist.bottles) {
        remedies.emplace_back(PlaceBottle{name, book.model.stations[initial.station].name});
      }
    }
    if (usable >= 4) continue;
    const std::string name = "refill-" + std::to_string(book.counters.bottles_seen.size());
    remedies.emplace_back(AddBottle{name, resist.name, 500'000, 30 * kPlantHour});
  }
}

}  // namespace

Workload::Workload(const stations::PlantModel& model, std::string policy, std::uint64_t seed)
    : first_model_(model),
      policy_(std::move(policy)),
      target_wip_(10 + 6 * (seed % 3)),
      uses_load_ports_(seed % 2 == 0),
      plant_(model, seed),
      random_(Rng(seed).fork("workload")) {}

Command Workload::next() {
  while (true) {
    const std::optional<Command> command = propose();
    if (!command || level_of(*command) > state().level) continue;
    if (policy_.empty() || !std::holds_alternative<SetPolicy>(*command)) return *command;
  }
}

bool Workload::apply(const Command& command) {
  PlantBook changed = plant_.book;
  changed.apply(command, now_);
  if (!PlantBook::decode(changed.encode())) return false;
  plant_.book = std::move(changed);
  return true;
}

std::optional<Command> Workload::propose() {
  const std::uint32_t percent = below(100);
  if (percent < 4) return start_lots();
  if (percent < 7) return disturb_order();
  if (percent < 12) return change_lot();
  if (percent < 16) return change_settings();
  if (percent < 32) return clear_disturbance();
  if (percent >= 44) return advance_order();
  plant_.at = now_;
  const Command command = plant_.next();
  // start_lots() controls the WIP, and advance_order() the time.
  const bool is_handled_here = std::holds_alternative<ReleaseLots>(command) ||
                               std::holds_alternative<ReleasePlan>(command) ||
                               std::holds_alternative<OrderDone>(command);
  return is_handled_here ? std::nullopt : std::optional(command);
}

std::optional<Command> Workload::start_lots() {
  if (state().active.size() + state().plan.size() >= target_wip_) return std::nullopt;
  const std::string& product = pick(state().model.products).name;
  const Priority priority = below(5) == 0 ? Priority(1 + below(2)) : Priority::kNormal;
  if (below(8) == 0) return ReleasePlan{"week", 2 + below(4), 0, below(3)};
  if (below(5) == 0) return ReleaseLots{product, 1, "8A/1." + std::to_string(below(4)), priority};
  return ReleaseLots{product, 1 + below(4), "", priority};
}

std::optional<Command> Workload::advance_order() {
  const Book& book = state();
  if (book.orders.empty()) {
    now_ += 10 * kPlantMinute;
    return Tick{};
  }
  if (const Order& order = pick(book.orders).second; !order.started && below(3) == 0) {
    return OrderStarted{order.id};
  }
  const auto due = [&book](const auto& entry) { return completion_time(book, entry.second); };
  const auto& first = *std::ranges::min_element(book.orders, {}, due);
  const Order& order = first.second;
  if (!order.move.withdrawal.empty() && below(2) == 0) {
    return OrderFailed{order.id, true, "withdrawn", order.from};
  }
  now_ = std::max(now_, due(first));
  OrderDone done{order.id, order.created_ms, now_};
  if (order.kind == OrderKind::kStep && below(2) == 0) done.measured = 394 + below(12);
  return done;
}

std::optional<Command> Workload::disturb_order() {
  if (state().orders.empty()) return std::nullopt;
  const Order& order = pick(state().orders).second;
  const std::string reason = below(3) == 0 ? "" : "door open";
  if (!order.move.withdrawal.empty()) {
    now_ += 40 * kPlantMinute;
    return WithdrawMove{order.id, true, "no answer"};
  }
  switch (below(6)) {
    case 0:
      return OrderWaits{order.id, reason};
    case 1:
      return OrderFailed{order.id, below(3) > 0, "aborted"};
    case 2:
      return OrderDone{below(order.id), now_, now_};  // usually a repeated result
    case 3:
      return WithdrawMove{order.id, false, "blocked"};
    default:
      break;
  }
  if (order.lots.empty()) return std::nullopt;
  const std::string& tool = state().lot(order.lots.front())->ports.ahead;
  if (tool.empty()) return std::nullopt;
  if (below(2) == 0) return StationCondition{tool, Condition::kFailed, now_};
  return CarriersRefused{order.id, tool, reason};
}

std::optional<Command> Workload::change_lot() {
  if (state().active.empty()) return std::nullopt;
  const Lot& lot = pick(state().active).second;
  const auto earlier_step = static_cast<std::uint16_t>(1 + below(lot.step));
  if (!lot.parent.empty() && below(2) == 0) return MergeLot{lot.id, lot.parent, "rejoin"};
  if (lot.route != 0 && below(3) == 0) return ChangeRoute{lot.id, lot.step, "new version"};
  switch (below(12)) {
    case 0:
    case 1:
      return SplitLot{lot.id, 1 + below(8), "", "experiment"};
    case 2:
      return SplitLot{lot.id, 0, lot.id + "x", "experiment", {2, 5}};
    case 3:
      return ReworkLot{lot.id, earlier_step, "out of specification"};
    case 4:
      return ScrapWafers{lot.id, below(3), "broken"};
    case 5:
      return ExpediteLot{lot.id, Priority(below(3)), below(30) * kPlantHour};
    case 6:
      return HoldLot{lot.id, "inspection", static_cast<std::uint16_t>(below(2) * (lot.step + 1))};
    case 7:
      return below(3) == 0 ? Command(CancelLot{lot.id, "order cancelled"}) : Command(Tick{});
    default:
      return std::nullopt;
  }
}

std::optional<Command> Workload::change_settings() {
  const stations::PlantModel& model = state().model;
  switch (below(12)) {
    case 0:
      return edit_model();
    case 1:
    case 2:
      return SetPolicy{std::string(pick(stations::kPolicyNames))};
    case 3:
      return ApproveBody{pick(model.recipes).name,
                         below(2) == 0 ? "kind-a" : "kind-b",
                         stations::BodyFormat(below(4)),
                         100,
                         std::string(below(3) == 0 ? 0 : 64, 'a'),
                         "qualified",
                         "engineer"};
    case 4:
      // A rare long shutdown lets the archive expire its oldest lots.
      now_ += below(20) == 0 ? 10 * stations::kPlantWeek : 2 * kPlantHour;
      return Tick{};
    case 5:
      if (!uses_load_ports_) return std::nullopt;
      return SetLoadPorts{pick(model.stations).name, static_cast<std::uint8_t>(below(6))};
    default:
      return add_load_ports();
  }
}

/// Carriers go to load ports only once all tools of a family have them.
std::optional<Command> Workload::add_load_ports() {
  if (!uses_load_ports_) return std::nullopt;
  for (const BookStation& station : state().stations) {
    const bool is_tool =
        std::ranges::count(state().model.recipes, station.family, &stations::Recipe::family) > 0;
    if (!is_tool || station.ports.count > 0) continue;
    return SetLoadPorts{station.name, static_cast<std::uint8_t>(1 + below(4))};
  }
  return std::nullopt;
}

std::optional<Command> Workload::clear_disturbance() {
  std::vector<Command> remedies;
  for (const auto& [id, lot] : state().active) {
    if (lot.question.order != 0) {
      const std::string found_at = below(4) == 0 ? pick(state().model.layout.areas) : "";
      remedies.emplace_back(ResolveLot{id, below(2) == 0, "checked", found_at});
    } else if (lot.state == LotState::kHeld && !lot.holds.empty()) {
      remedies.emplace_back(ReleaseHold{id, pick(lot.holds).number});
    }
  }
  for (const auto& [recipe, decision] : state().recipes) {
    const bool is_withdrawn = decision.state == RecipeState::kWithdrawn;
    const RecipeState next = is_withdrawn ? RecipeState::kDraft : RecipeState::kReleased;
    remedies.emplace_back(SetRecipe{recipe, next, "reviewed"});
  }
  add_station_remedies(state(), remedies);
  add_material_remedies(state(), remedies);
  return remedies.empty() ? std::nullopt : std::optional(pick(remedies));
}

/// Edits the first model, so each edit also undoes the previous one.
Command Workload::edit_model() {
  stations::PlantModel model = first_model_;
  stations::Route& route = model.routes[below(model.routes.size())];
  const auto step = route.steps.begin() + below(route.steps.size());
  switch (below(9)) {
    case 0:
      route.queue_limits.clear();
      route.steps.insert(step, below(model.recipes.size()));
      break;
    case 1:
      route.queue_limits.clear();
      route.steps.erase(step);
      break;
    case 2:
      model.recipes[*step].process_ms += 5 * kPlantMinute;
      break;
    case 3:
      model.stations.push_back({"X" + std::to_string(*step), model.recipes[*step].family});
      break;
    case 4:
      model.recipes[*step].name += "-2";
      break;
    case 5:
      model.products.pop_back();
      break;
    case 6:
      route.steps.push_back(route.steps.back());
      break;
    case 7:
      if (!model.reticles.empty()) model.reticles.push_back({"spare", model.reticles[0].recipes});
      if (!model.resists.empty()) model.resists[0].bottles[0].name = "spare";
      break;
    default:
      model.products.front().route = below(model.routes.size());
  }
  return ChangeModel{std::move(model)};
}

}  // namespace cohort::test

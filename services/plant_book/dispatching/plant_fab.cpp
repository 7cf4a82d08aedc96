#include "services/plant_book/dispatching/plant_fab.h"

#include <fmt/format.h>

#include <algorithm>
#include <limits>
#include <map>
#include <tuple>
#include <utility>

#include "services/plant_book/dispatching/plant_omissions.h"
#include "services/plant_book/dispatching/plant_route_rules.h"
#include "services/plant_book/dispatching/plant_setups.h"
#include "services/plant_book/dispatching/plant_transfers.h"
#include "services/plant_book/dispatching/transfer_times.h"
#include "stations/model/passage.h"
#include "stations/model/staffing.h"

namespace cohort::services::simulation {
namespace {

using stations::Family;
using stations::PlantModel;
using stations::Product;
using stations::Recipe;

constexpr std::uint16_t kWafers = kWafersPerLot;  ///< Wafers per started lot.
/// Default target cycle time, as a multiple of the raw process time.
constexpr Ms kFlowFactor = 3;

enum class Purpose : std::uint8_t { kLiveDispatch, kForecast, kSimulation };

std::vector<ProductRoute> current_routes(const PlantModel& model) {
  std::vector<ProductRoute> routes;
  routes.reserve(model.products.size());
  for (const Product& product : model.products) {
    routes.push_back({&product, &model.route_of(product)});
  }
  return routes;
}

Maintenance maintenance_of(const stations::PmPlan& plan) {
  std::int64_t period = plan.period;
  if (plan.needs_sign_off) {
    // The period restarts at the sign-off, which follows a whole lot and the PM itself.
    period = plan.by_wafers ? (period + kWafers - 1) / kWafers * kWafers : period + plan.length_ms;
  }
  return {plan.by_wafers, period, plan.first, {.mean = plan.length_ms, .half = 0}};
}

void add_downtime(const Family& family, ToolGroup& group) {
  if (family.breakdowns.between_ms > 0) {
    group.breakdowns = {.first = family.breakdowns.between_ms,
                        .between = family.breakdowns.between_ms,
                        .repair = std::max(kMinute, family.breakdowns.repair_ms),
                        .repair_half_width = family.breakdowns.repair_ms / 2};
    if (family.breakdowns.has_exponential_repairs) {
      group.breakdowns.repair_half_width = Distribution::kExponential;
    }
  }
  for (const stations::Maintenance& plan : family.maintenance) {
    group.maintenance.push_back({.by_wafers = false,
                                 .period = plan.every_ms + plan.length_ms,
                                 .first = plan.every_ms / 2,
                                 .length = {.mean = plan.length_ms, .half = 0}});
  }
  for (const stations::PmPlan& plan : family.pm_plans) {
    group.maintenance.push_back(maintenance_of(plan));
  }
}

class FabBuilder {
 public:
  FabBuilder(const PlantModel& model, Purpose purpose)
      : model_(model),
        purpose_(purpose),
        has_transfers_(purpose != Purpose::kSimulation || !model.has_manual_transport),
        setups_(model),
        transfer_times_(model) {
    plant_.groups.assign(model.families.size(), kNoGroup);
  }

  PlantFab make(std::span<const ProductRoute> routes) {
    add_vehicles();
    for (std::size_t at = 0; at < model_.families.size(); ++at) add_family(at);
    for (const auto& [product, route] : routes) add_route(*product, *route);
    setups_.add_changeovers(fab_);
    if (purpose_ != Purpose::kLiveDispatch) add_staffing();
    return std::move(plant_);
  }

 private:
  std::uint16_t stations_of(std::size_t family) const {
    return static_cast<std::uint16_t>(
        std::ranges::count(model_.stations, family, &stations::Station::family));
  }

  void add_vehicles();
  void add_family(std::size_t number);
  void add_staffing();
  void add_route(const Product& product, const stations::Route& route);
  void add_lot_type(const Product& product);
  void add_transfer(const Product& product, const stations::Route& route, std::uint16_t number);
  void add_step(const Product& product, const stations::Route& route, std::uint16_t number);
  void add_wait(const Product& product, const stations::Route& route, std::uint16_t number);
  /// Returns the product that `product` shares batches with at this step.
  const Product& partner_of(const Product& product, std::uint16_t number, std::size_t recipe) const;
  void add_queue_times(const stations::Route& route, const std::vector<std::uint32_t>& steps);

  const PlantModel& model_;
  Purpose purpose_;
  bool has_transfers_;
  /// True if lots can be smaller than a carrier, whose place in a batch they still occupy.
  bool counts_carriers_ =
      purpose_ == Purpose::kForecast ||
      (purpose_ == Purpose::kSimulation &&
       std::ranges::any_of(model_.products, [](const Product& each) { return each.wafers != 0; }));
  PlantFab plant_;
  Fab& fab_ = plant_.fab;
  PlantSetups setups_;
  TransferTimes transfer_times_;
  std::uint16_t vehicles_ = 0;  ///< Index of the vehicle group.
  std::uint32_t carried_ = 1;   ///< Vehicle capacity, in lots.
  /// Model route -> first fab route built from it.
  std::map<const stations::Route*, std::uint16_t> routes_;
  /// Batch compatibility key -> first step with that key.
  std::map<std::tuple<std::uint16_t, std::size_t, std::size_t, std::string>, std::uint32_t> alike_;
};

/// Adds one group for all vehicles, since any vehicle can carry any lot.
void FabBuilder::add_vehicles() {
  vehicles_ = static_cast<std::uint16_t>(fab_.groups.size());
  ToolGroup group;
  group.tools = 0;
  group.kind = GroupKind::kBatch;
  group.transport = false;
  for (std::size_t at = 0; at < model_.families.size(); ++at) {
    const Family& family = model_.families[at];
    const std::uint16_t stations = stations_of(at);
    if (!stations::moves_carriers(family.kind) || stations == 0) continue;
    plant_.groups[at] = vehicles_;
    plant_.vehicle_family = at;
    group.name = group.tools == 0 ? family.name : "vehicles";
    group.tools = static_cast<std::uint16_t>(group.tools + stations * family.jobs_at_once());
    group.load = family.load_ms;
    group.unload = family.unload_ms;
    carried_ = std::max(carried_, family.lots_most);
  }
  if (counts_carriers_) group.slots_per_lot = kWafers;
  if (model_.has_manual_transport) {  // One vehicle stands for the people, who need no time.
    group.name = "manual transport";
    group.tools = 1;
    if (!has_transfers_) group.kind = GroupKind::kWait;
  } else if (purpose_ != Purpose::kLiveDispatch) {
    // As in OfflinePlant, the vehicles of a transfer controller never go down.
    const Family& family = model_.families[plant_.vehicle_family];
    if (family.kind == stations::EquipmentKind::kTransporter) add_downtime(family, group);
  }
  fab_.groups.push_back(std::move(group));
  fab_.vehicles = vehicles_;
}

void FabBuilder::add_family(std::size_t number) {
  const Family& family = model_.families[number];
  const std::uint16_t stations = stations_of(number);
  if (!stations::is_process_tool(family.kind) || stations == 0) return;
  ToolGroup group;
  group.name = family.name;
  group.tools = stations;
  group.kind = family.lots_most > 1 ? GroupKind::kBatch : GroupKind::kSingle;
  group.transport = false;
  group.same_setup_first = family.setup_table.same_setup_first;
  if (counts_carriers_) group.slots_per_lot = kWafers;
  group.load = family.load_ms;
  group.unload = family.unload_ms;
  add_downtime(family, group);
  plant_.groups[number] = static_cast<std::uint16_t>(fab_.groups.size());
  fab_.groups.push_back(std::move(group));
}

void FabBuilder::add_staffing() {
  fab_.dates = model_.calendar.dates;
  for (const stations::OperatorCrew& crew : model_.calendar.crews) {
    fab_.crews.push_back(
        {.name = crew.name, .people = crew.people, .hours = crew_hours(model_, crew)});
    fab_.crews.back().hours.is_always = fab_.crews.back().hours.is_continuous();
  }
  for (std::size_t at = 0; at < model_.families.size(); ++at) {
    const std::uint16_t number = plant_.groups[at];
    if (number == kNoGroup || number == vehicles_ || !is_hand_loaded(model_, at)) continue;
    const Family& family = model_.families[at];
    ToolGroup& group = fab_.groups[number];
    group.hours = staffed_hours(model_, family);
    group.hours.is_always = group.hours.is_continuous() && family.staffing.hours.is_always;
    group.attendance = family.staffing.attendance;
    const auto crew = find_crew(model_, family);
    if (!crew) continue;
    if (group.kind == GroupKind::kCascading) {
      plant_.left_out.push_back(
          fmt::format("family {}: a crew's work at cascading tools is not simulated", family.name));
    } else {
      group.loaders = static_cast<CrewSet>(1U << *crew);
    }
  }
}

void FabBuilder::add_route(const Product& product, const stations::Route& route) {
  const auto first = static_cast<std::uint32_t>(fab_.steps.size());
  std::vector<std::uint32_t> steps = {kNoStep};  // Step numbers start at 1.
  for (std::uint16_t number = 1;; ++number) {
    if (has_transfers_) add_transfer(product, route, number);
    steps.push_back(static_cast<std::uint32_t>(fab_.steps.size()));
    if (number == stations::step_out(route)) break;
    add_step(product, route, number);
    if (purpose_ == Purpose::kSimulation) add_wait(product, route, number);
  }
  fab_.steps.back().last = true;
  add_queue_times(route, steps);
  if (purpose_ == Purpose::kSimulation) add_route_rules(model_, route, steps, plant_);
  add_lot_type(product);
  const auto number = static_cast<std::uint16_t>(fab_.routes.size());
  fab_.routes.push_back({.name = product.name,
                         .first = first,
                         .steps = static_cast<std::uint32_t>(fab_.steps.size()) - first,
                         .like = routes_.try_emplace(&route, number).first->second});
}

void FabBuilder::add_lot_type(const Product& product) {
  const stations::Route& route = model_.route_of(product);
  LotType type;
  type.name = product.name;
  type.route = static_cast<std::uint16_t>(fab_.routes.size());
  type.priority = kPlantPriority;
  type.wafers = counts_carriers_ && product.wafers != 0 ? product.wafers : kWafers;
  type.is_due_in_working_time = product.cycle_ms == 0;
  if (product.weekly_lots > 0) {
    type.between.mean = stations::kPlantWeek / product.weekly_lots;
    type.first_release = type.between.mean / 2;
    // Spread the week's starts evenly, with a random delay for each lot.
    type.max_delay = stations::kPlantWeek / model_.weekly_lots();
  } else {
    type.max_lots = 0;
  }
  type.due_after =
      product.cycle_ms != 0 ? product.cycle_ms : kFlowFactor * model_.work_from(route, 1);
  fab_.lots.push_back(std::move(type));
}

/// Adds the transfer to a step. Lots with the same step and areas can share a vehicle.
void FabBuilder::add_transfer(const Product& product, const stations::Route& route,
                              std::uint16_t number) {
  const std::size_t from = area_of(model_, route, static_cast<std::uint16_t>(number - 1));
  const std::size_t to = area_of(model_, route, number);
  const auto at = static_cast<std::uint32_t>(fab_.steps.size());
  Step step;
  step.name = fmt::format("transfer to {} for {}", model_.layout.areas[to], product.name);
  step.group = vehicles_;
  step.process.mean = transfer_times_.travel_ms(from, to);
  step.min_batch_wafers = kWafers;
  step.max_batch_wafers = static_cast<std::uint16_t>(carried_ * kWafers);
  const auto [first, is_new] = alike_.try_emplace({number, from, to, "move"}, at);
  if (!is_new) step.batch_with = first->second;
  fab_.steps.push_back(std::move(step));
}

void FabBuilder::add_wait(const Product& product, const stations::Route& route,
                          std::uint16_t number) {
  const Ms wait_ms = route.rule_at(number).wait_after_ms;
  if (wait_ms == 0 || number == route.steps.size()) return;
  if (fab_.groups.back().kind != GroupKind::kWait) {
    ToolGroup& group = fab_.groups.emplace_back();
    group.name = "timed waits";
    group.kind = GroupKind::kWait;
    group.transport = false;
  }
  Step& step = fab_.steps.emplace_back();
  step.name = fmt::format("wait after step {} of {}", number, product.name);
  step.group = static_cast<std::uint16_t>(fab_.groups.size() - 1);
  step.process.mean = wait_ms;
}

const Product& FabBuilder::partner_of(const Product& product, std::uint16_t number,
                                      std::size_t recipe) const {
  // NOLINTNEXTLINE(bugprone-return-const-ref-from-parameter): products belong to the model
  if (!product.is_test_wafers) return product;
  const Product* partner = &product;
  for (const Product& other : model_.products) {
    const stations::Route& route = model_.route_of(other);
    const bool is_present = number <= route.steps.size() && route.steps[number - 1u] == recipe;
    if (!is_present || other.is_test_wafers || other.weekly_lots == 0) continue;
    if (partner->is_test_wafers || other.weekly_lots > partner->weekly_lots) partner = &other;
  }
  return *partner;
}

void FabBuilder::add_step(const Product& product, const stations::Route& route,
                          std::uint16_t number) {
  const std::size_t place = route.steps[number - 1u];
  const Recipe& recipe = model_.recipes[place];
  const auto at = static_cast<std::uint32_t>(fab_.steps.size());
  Step step;
  step.name = fmt::format("{} of {}", recipe.name, product.name);
  step.group = plant_.groups[recipe.family];
  step.process = {.mean = recipe.process_ms, .half = recipe.spread_ms};
  step.share = static_cast<std::uint32_t>(route.mean_per_lot(number, kWhole));
  if (purpose_ == Purpose::kForecast) step.ranked_work = model_.work_at(route, number);
  if (fab_.groups[step.group].kind != GroupKind::kBatch) {
    step.interval = recipe.cascade_ms;
    if (step.interval > 0) fab_.groups[step.group].kind = GroupKind::kCascading;
    step.setup = setups_.setup_for(fab_, step.group, place, product);
    fab_.steps.push_back(std::move(step));
    return;
  }
  const bool has_deadline = std::ranges::any_of(route.queue_limits, [number](const auto& limit) {
    return limit.from_step < number && number <= limit.to_step;
  });
  const std::uint32_t max_lots =
      recipe.max_batch_lots > 0 ? recipe.max_batch_lots : model_.families[recipe.family].lots_most;
  const std::uint32_t usual_lots = is_hand_loaded(model_, recipe.family) ? 1 : max_lots;
  const std::uint32_t min_lots = recipe.min_batch_lots > 0 ? recipe.min_batch_lots : usual_lots;
  step.max_batch_wafers = static_cast<std::uint16_t>(max_lots * kWafers);
  step.min_batch_wafers = static_cast<std::uint16_t>((has_deadline ? 1 : min_lots) * kWafers);
  const std::string mixed = recipe.mixes_products ? "" : partner_of(product, number, place).name;
  const auto [first, is_new] =
      alike_.try_emplace({number, place, step.min_batch_wafers, mixed}, at);
  if (!is_new) step.batch_with = first->second;
  fab_.steps.push_back(std::move(step));
}

/// Adds the queue-time limits. If several limits start at the same step, only the one that ends
/// first is used.
void FabBuilder::add_queue_times(const stations::Route& route,
                                 const std::vector<std::uint32_t>& steps) {
  for (const stations::QueueLimit& limit : route.queue_limits) {
    QueueTime& queue_time = fab_.steps[steps[limit.from_step]].queue_time;
    if (steps[limit.to_step] >= queue_time.until) continue;
    queue_time = {.until = steps[limit.to_step],
                  .limit = limit.limit_ms,
                  .way = stations::passage_time(model_, route, limit)};
  }
}

}  // namespace

Result<PlantFab> fab_of(const PlantModel& model) {
  if (model.weekly_lots() == 0) {
    return make_error(
        Errc::kInvalidArgument,
        "the plant file has no planned starts; set weekly_lots for at least one product");
  }
  std::vector<ProductRoute> routes = current_routes(model);
  std::erase_if(routes, [](const ProductRoute& each) { return each.product->weekly_lots == 0; });
  PlantFab made = FabBuilder(model, Purpose::kSimulation).make(routes);
  if (!model.has_manual_transport) set_transfer_times(model, routes, made.fab);
  add_omissions(model, made);
  if (auto valid = check(made.fab); !valid) return std::unexpected(valid.error());
  return made;
}

PlantFab live_fab_of(const PlantModel& model) {
  return FabBuilder(model, Purpose::kLiveDispatch).make(current_routes(model));
}

PlantFab forecast_fab_of(const PlantModel& model, std::span<const ProductRoute> routes) {
  return FabBuilder(model, Purpose::kForecast).make(routes);
}

}  // namespace cohort::services::simulation

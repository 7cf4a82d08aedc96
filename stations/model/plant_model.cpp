#include "stations/model/plant_model.h"

#include <algorithm>
#include <limits>

#include "platform/base/assert.h"
#include "stations/model/limits.h"
#include "stations/model/way.h"

namespace cohort::stations {
namespace {

template <typename Part>
const Part* named(const std::vector<Part>& parts, std::string_view name) {
  const auto found =
      std::find_if(parts.begin(), parts.end(), [&](const Part& part) { return part.name == name; });
  return found == parts.end() ? nullptr : &*found;
}

}  // namespace

PlantModel::PlantModel() = default;
PlantModel::PlantModel(const PlantModel& other) = default;
PlantModel::PlantModel(PlantModel&& other) noexcept = default;
PlantModel& PlantModel::operator=(const PlantModel& other) = default;
PlantModel& PlantModel::operator=(PlantModel&& other) noexcept = default;
PlantModel::~PlantModel() = default;
bool PlantModel::operator==(const PlantModel& other) const = default;

bool Layout::has(std::string_view area) const {
  return std::find(areas.begin(), areas.end(), area) != areas.end();
}

PlantTime Layout::travel_time(std::string_view from, std::string_view to) const {
  constexpr PlantTime kFar = std::numeric_limits<PlantTime>::max() / 4;
  if (paths.empty()) return 0;
  const auto way = way_between(*this, from, to);
  return way ? way->travel_ms : kFar;
}

std::vector<const Measurement*> quantities_of(const Recipe& recipe) {
  std::vector<const Measurement*> quantities;
  if (recipe.measures) quantities.push_back(&*recipe.measures);
  for (const Measurement& quantity : recipe.more_measures) quantities.push_back(&quantity);
  return quantities;
}

std::string_view Route::operation_at(std::uint16_t step) const {
  return step >= 1 && step <= operations.size() ? operations[step - 1U] : std::string_view();
}

std::uint16_t Route::find_operation(std::string_view label) const {
  const auto found = std::ranges::find(operations, label);
  if (label.empty() || found == operations.end()) return 0;
  return static_cast<std::uint16_t>(found - operations.begin() + 1);
}

const StepRule& Route::rule_at(std::uint16_t step) const {
  static constexpr StepRule kDefaults;
  const auto found = step_rules.find(step);
  return found == step_rules.end() ? kDefaults : found->second;
}

const StepSpec& Route::spec_at(std::uint16_t step) const {
  static const StepSpec kEmpty;
  const auto found = step_specs.find(step);
  return found == step_specs.end() ? kEmpty : found->second;
}

std::uint16_t Route::rework_origin(std::uint16_t step) const {
  for (auto rule = std::make_reverse_iterator(step_rules.lower_bound(step));
       rule != step_rules.rend() && rule->first + limits::kMaxReworkRouteSteps >= step; ++rule) {
    if (rule->first + rule->second.rework.route_steps >= step) return rule->first;
  }
  return 0;
}

PlantTime Route::mean_per_lot(std::uint16_t step, PlantTime time_ms) const {
  const std::uint32_t rate_ppm = rework_origin(step) == 0 ? rule_at(step).sampling_ppm : 0;
  return (time_ms / kAlwaysPpm * rate_ppm) + (time_ms % kAlwaysPpm * rate_ppm / kAlwaysPpm);
}

bool has_process_rules(const PlantModel& model) {
  const auto in_family = [](const Family& family) {
    return family.setup_table != SetupTable() || !family.pm_plans.empty() ||
           family.breakdowns.has_exponential_repairs;
  };
  const auto in_recipe = [](const Recipe& recipe) {
    return !recipe.qualified_tools.empty() || !recipe.setup.empty() || recipe.cascade_ms != 0 ||
           recipe.min_batch_lots != 0 || recipe.max_batch_lots != 0 || recipe.spread_ms != 0;
  };
  const auto in_route = [](const Route& route) {
    return !route.counted_limits.empty() || !route.step_rules.empty();
  };
  return std::ranges::any_of(model.families, in_family) ||
         std::ranges::any_of(model.recipes, in_recipe) ||
         std::ranges::any_of(model.routes, in_route);
}

bool has_level5_fields(const PlantModel& model) {
  const auto in_recipe = [](const Recipe& recipe) {
    return !recipe.more_measures.empty() ||
           (recipe.measures && recipe.measures->wafer_rules != WaferRules());
  };
  const auto in_route = [](const Route& route) {
    return !route.operations.empty() || !route.step_specs.empty();
  };
  const auto in_family = [](const Family& each) { return each.kind == EquipmentKind::kProcess; };
  // An edition and a calendar are encoded after the fields of level 5, so they imply them.
  return model.reviews_quality_holds || model.has_manual_transport || model.edition != kNoEdition ||
         has_planning_fields(model) || std::ranges::any_of(model.stations, &Station::is_manual) ||
         std::ranges::any_of(model.families, in_family) ||
         std::ranges::any_of(model.recipes, in_recipe) ||
         std::ranges::any_of(model.routes, in_route);
}

std::vector<PlannedMeasurement> measurement_plan(const PlantModel& model, const Route& route,
                                                 std::uint16_t step) {
  std::vector<PlannedMeasurement> plan;
  for (const Measurement* const each : quantities_of(model.recipe_at(route, step))) {
    plan.push_back({.quantity = *each,
                    .wafers = std::max<std::uint8_t>(1, each->wafer_rules.wafers),
                    .sites = PlannedMeasurement::kAnySites});
  }
  for (const PlannedMeasurement& own : route.spec_at(step).measures) {
    const auto same = std::ranges::find_if(plan, [&own](const PlannedMeasurement& each) {
      return each.quantity.name == own.quantity.name;
    });
    PlannedMeasurement& planned = same == plan.end() ? plan.emplace_back() : *same;
    // A step replaces the recipe's limits, but a connected tool still measures the recipe's sample.
    const std::uint8_t sample_size = planned.quantity.wafer_rules.wafers;
    planned = own;
    planned.quantity.wafer_rules.wafers = sample_size;
  }
  return plan;
}

bool is_measuring_step(const PlantModel& model, const Route& route, std::uint16_t step) {
  return model.recipe_at(route, step).measures || !route.spec_at(step).measures.empty();
}

std::string recorded_recipe(const Recipe& recipe, const std::string& variant) {
  return variant.empty() ? recipe.name : recipe.name + "+" + variant;
}

std::string recorded_recipe(const PlantModel& model, const Route& route, std::uint16_t step) {
  return recorded_recipe(model.recipe_at(route, step), route.spec_at(step).variant);
}

std::string step_title(const PlantModel& model, const Route& route, std::uint16_t step) {
  const std::string recipe = recorded_recipe(model, route, step);
  const std::string operation(route.operation_at(step));
  return operation.empty() ? recipe : "op " + operation + ", " + recipe;
}

const Station* PlantModel::station(std::string_view name) const {
  return named(stations, name);
}
const Product* PlantModel::product(std::string_view name) const {
  return named(products, name);
}

const Recipe& PlantModel::recipe_at(const Route& route, std::uint16_t step) const {
  COHORT_ASSERT(step >= 1 && step <= route.steps.size(), "step number out of range");
  return recipes[route.steps[step - 1u]];
}

const std::string& PlantModel::area_at(const Route& route, std::uint16_t step) const {
  if (step == step_out(route)) return layout.exit();
  return layout.areas[families[recipe_at(route, step).family].area];
}

PlantTime PlantModel::work_at(const Route& route, std::uint16_t step) const {
  if (route.rework_origin(step) != 0) return 0;
  const Recipe& recipe = recipe_at(route, step);
  const Family& family = families[recipe.family];
  return route.mean_per_lot(step, family.load_ms + recipe.process_ms + family.unload_ms) +
         route.rule_at(step).wait_after_ms;
}

PlantTime PlantModel::work_from(const Route& route, std::uint16_t step) const {
  PlantTime work = 0;
  for (std::uint16_t at = step; at < step_out(route); ++at) work += work_at(route, at);
  return work;
}

std::uint32_t PlantModel::weekly_lots() const {
  std::uint32_t lots = 0;
  for (const Product& product : products) lots += product.weekly_lots;
  return lots;
}

}  // namespace cohort::stations

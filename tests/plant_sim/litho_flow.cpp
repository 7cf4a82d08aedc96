#include "tests/plant_sim/litho_flow.h"

#include <array>

namespace cohort::plant_sim {

namespace {

using stations::kPlantMinute;
using stations::PlantModel;
using stations::PlantTime;
using stations::QueueLimit;
using stations::Route;

/// Indices of the generated recipes: two each of the track, scanner, etcher, furnace and metrology.
enum LithoRecipe : std::uint8_t {
  kCoat,
  kNewCoat,
  kExpose,
  kNewExpose,
  kEtch,
  kStrip,
  kDeposit,
  kBake,
  kInspect,
  kGauge,
};
constexpr auto kLithoNames =
    std::to_array<std::string_view>({"coat-1", "coat-2", "expose-1", "expose-2", "etch", "strip",
                                     "deposit", "bake", "inspect", "gauge"});
constexpr PlantTime kMistypedWaitMs = 25 * 24 * stations::kPlantHour;

/// Returns the first version of a recipe.
std::size_t operation_of(std::size_t recipe) {
  return recipe == kNewCoat || recipe == kNewExpose ? recipe - 1 : recipe;
}

std::vector<std::uint16_t> steps_with(const Route& route, std::size_t operation) {
  std::vector<std::uint16_t> steps;
  for (std::uint16_t step = 1; step < step_out(route); ++step) {
    if (operation_of(route.steps[step - 1U]) == operation) steps.push_back(step);
  }
  return steps;
}

void limit_resist_age(const PlantModel& model, Route& route, Random& random) {
  route.queue_limits.clear();
  route.counted_limits.clear();
  for (const std::uint16_t coat : steps_with(route, kCoat)) {
    const auto expose = static_cast<std::uint16_t>(coat + 1);
    const PlantTime slack_ms = random.pick({15, 30, 50}) * kPlantMinute;
    route.queue_limits.push_back(
        {coat, expose, shortest_way(model, route, coat, expose) + slack_ms});
  }
}

void set_inspection_rates(const PlantModel&, Route& route, Random& random) {
  for (const std::uint16_t step : steps_with(route, kInspect))
    route.step_rules[step].sampling_ppm = random.pick({500'000U, 500'000U, stations::kAlwaysPpm});
}

void set_cooling_time(Route& route, PlantTime wait_ms) {
  route.step_rules[steps_with(route, kDeposit).front()].wait_after_ms = wait_ms;
}

void change_cooling_time(const PlantModel&, Route& route, Random& random) {
  set_cooling_time(route, random.pick({5, 5, 30, 30, 30, 300}) * kPlantMinute);
}

void toggle_scanner_dedication(const PlantModel&, Route& route, Random&) {
  const std::vector<std::uint16_t> exposures = steps_with(route, kExpose);
  if (exposures.size() < 2) return;
  stations::StepRule& rule = route.step_rules[exposures.back()];
  rule.same_tool_as = rule.same_tool_as == 0 ? exposures.front() : 0;
  if (rule == stations::StepRule()) route.step_rules.erase(exposures.back());
}

/// Inserts a first step, or removes it again. The rules stay with their operations.
void toggle_bake(const PlantModel&, Route& route, Random&) {
  const bool removes = route.steps.front() == kBake;
  const auto shift = [=](std::uint16_t step) {
    return static_cast<std::uint16_t>(step == 0 ? 0 : step + (removes ? -1 : 1));
  };
  const auto toggle = [=](auto& list, auto first) {
    if (list.empty()) return;
    removes ? list.erase(list.begin()) : list.emplace(list.begin(), first);
  };
  toggle(route.steps, kBake);
  toggle(route.operations, "bake");
  for (auto* const limits : {&route.queue_limits, &route.counted_limits}) {
    for (QueueLimit& limit : *limits)
      limit = {shift(limit.from_step), shift(limit.to_step), limit.limit_ms};
  }
  if (removes) route.step_specs.erase(1);
  for (auto& [step, spec] : std::exchange(route.step_specs, {}))
    route.step_specs[shift(step)] = spec;
  for (auto& [step, rule] : std::exchange(route.step_rules, {})) {
    rule.same_tool_as = shift(rule.same_tool_as);
    rule.rework.to_step = shift(rule.rework.to_step);
    route.step_rules[shift(step)] = rule;
  }
}

void switch_recipe_version(const PlantModel&, Route& route, Random& random) {
  for (const std::uint16_t step : steps_with(route, random.pick({kCoat, kExpose})))
    route.steps[step - 1U] ^= 1U;
}

void rename_operation(const PlantModel&, Route& route, Random& random) {
  if (route.operations.empty()) return;
  random.pick(route.operations) = "op-" + std::to_string(random.between(10'000, 99'999));
}

void add_litho_layer(Route& route, Random& random) {
  const auto coat = step_out(route);
  route.steps.insert(route.steps.end(), {kCoat, kExpose, kInspect, kStrip, kEtch, kStrip});
  route.step_rules[coat + 2].rework = {coat, 1, random.pick({0U, 300'000U}),
                                       random.between<std::uint16_t>(1, 2)};
}

void for_each_pm_plan(PlantModel& model, const auto& edit) {
  for (stations::Family& family : model.families) std::ranges::for_each(family.pm_plans, edit);
}

const std::map<std::string, void (*)(const PlantModel&, Route&, Random&)> kLithoEdits = {
    {"switch-recipe", switch_recipe_version},
    {"toggle-step", toggle_bake},
    {"hold-limit", limit_resist_age},
    {"count-limit",
     [](auto&, auto& route, auto&) { route.queue_limits.swap(route.counted_limits); }},
    {"remove-limit", [](auto&, auto& route, auto&) { route.queue_limits.clear(); }},
    {"toggle-dedication", toggle_scanner_dedication},
    {"change-sampling", set_inspection_rates},
    {"change-wait", change_cooling_time},
    {"mistype-wait", [](auto&, auto& route, auto&) { set_cooling_time(route, kMistypedWaitMs); }},
    {"rename-operation", rename_operation}};

}  // namespace

void add_litho_flows(PlantModel& model, Random& random) {
  for (std::size_t i = 0; i < kLithoNames.size(); ++i) model.recipes[i].name = kLithoNames[i];
  for (Route& route : model.routes) route = {route.name, {}, {}};
  Route& two_layers = model.routes.front();
  add_litho_layer(two_layers, random);
  two_layers.steps.push_back(kDeposit);
  add_litho_layer(two_layers, random);
  Route& one_layer = model.routes.back();
  one_layer.steps.push_back(kDeposit);
  add_litho_layer(one_layer, random);
  one_layer.steps.push_back(kGauge);
  for (Route& route : model.routes) {
    for (const auto add_rules :
         {limit_resist_age, set_inspection_rates, change_cooling_time, toggle_scanner_dedication})
      add_rules(model, route, random);
  }
  if (!random.chance(0.4)) return;
  // This PM outlasts any resist.
  model.families[model.recipes[kExpose].family].pm_plans = {
      {"lens", false, 900 * kPlantMinute, 60 * kPlantMinute, 180 * kPlantMinute, false}};
}

void label_operations(PlantModel& model) {
  for (Route& route : model.routes) {
    for (std::size_t i = 1; i <= route.steps.size(); ++i)
      route.operations.push_back(std::to_string(1000 + (10 * i)));
  }
}

bool has_litho_flows(const PlantModel& model) {
  return model.recipes.front().name == kLithoNames.front();
}

std::vector<std::string> litho_edit_names() {
  std::vector<std::string> names = {"rename-pm", "shorten-pm"};
  for (const auto& [name, edit] : kLithoEdits) names.push_back(name);
  return names;
}

void edit_litho_flows(const std::string& name, PlantModel& model, Random& random) {
  if (name == "rename-pm") return for_each_pm_plan(model, [](auto& plan) { plan.name += "-2"; });
  if (name == "shorten-pm") {
    return for_each_pm_plan(model, [](stations::PmPlan& plan) {
      if (plan.by_wafers) plan.period = std::max<std::int64_t>(50, plan.period / 2);
      plan.first = std::min(plan.first, plan.period);
    });
  }
  for (Route& route : model.routes) kLithoEdits.at(name)(model, route, random);
}

std::string other_version(std::string_view recipe) {
  for (std::size_t index = kCoat; index <= kNewExpose; ++index) {
    if (kLithoNames[index] == recipe) return std::string(kLithoNames[index ^ 1U]);
  }
  return {};
}

bool has_mistyped_wait(const Route& route) {
  return std::ranges::any_of(route.step_rules, [](const auto& entry) {
    return entry.second.wait_after_ms == kMistypedWaitMs;
  });
}

std::map<std::uint16_t, std::uint16_t> same_operations(const PlantModel& model, const Route& from,
                                                       const Route& to) {
  if (from.steps != to.steps && !has_litho_flows(model)) return {};
  std::map<std::uint16_t, std::uint16_t> matches = {{step_out(from), step_out(to)}};
  for (std::size_t operation = 0; operation < model.recipes.size(); ++operation) {
    const std::vector<std::uint16_t> before = steps_with(from, operation);
    const std::vector<std::uint16_t> after = steps_with(to, operation);
    for (std::size_t i = 0; i < std::min(before.size(), after.size()); ++i)
      matches[before[i]] = after[i];
  }
  return matches;
}

}  // namespace cohort::plant_sim

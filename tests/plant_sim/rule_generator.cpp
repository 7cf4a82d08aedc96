#include "tests/plant_sim/rule_generator.h"

#include <map>

namespace cohort::plant_sim {

namespace {

using stations::kAlwaysPpm;
using stations::kPlantMinute;
using stations::PlantModel;
using stations::Recipe;
using stations::Route;
using stations::StepRule;

constexpr int kMaxAttempts = 8;

std::uint16_t last_step(const Route& route) {
  return static_cast<std::uint16_t>(route.steps.size());
}

void set_qualifications(PlantModel& model, Random& random) {
  for (Recipe& recipe : model.recipes) {
    recipe.qualified_tools.clear();
    for (const stations::Station& station : model.stations) {
      if (station.family == recipe.family && random.chance(0.4))
        recipe.qualified_tools.push_back(station.name);
    }
  }
}

void set_setups(PlantModel& model, Random& random) {
  for (stations::Family& family : model.families) family.setup_table = {};
  for (Recipe& recipe : model.recipes) {
    stations::Family& family = model.families[recipe.family];
    stations::SetupTable& table = family.setup_table;
    recipe.setup = family.lots_most > 1 || random.chance(0.2)
                       ? ""
                       : "S" + std::to_string(table.changes.size());
    if (recipe.setup.empty()) continue;
    family.setup = {};
    const char* const from = table.changes.empty() || random.chance(0.5) ? "" : "S0";
    table.changes.push_back({from, recipe.setup, random.pick({1, 4}) * kPlantMinute});
    table.min_run_lots = random.pick<std::uint16_t>({0, 0, 2, 3});
    table.same_setup_first = random.chance(0.5);
  }
}

void set_batch_limits(PlantModel& model, Random& random) {
  for (Recipe& recipe : model.recipes) {
    const auto capacity = static_cast<std::uint16_t>(model.families[recipe.family].lots_most);
    if (capacity < 2) continue;
    recipe.max_batch_lots = random.between<std::uint16_t>(0, capacity - 1);
    recipe.min_batch_lots = random.between<std::uint16_t>(
        0, recipe.max_batch_lots == 0 ? capacity : recipe.max_batch_lots);
  }
}

void set_cascades(PlantModel& model, Random& random) {
  for (Recipe& recipe : model.recipes) {
    recipe.cascade_ms = recipe.spread_ms = 0;
    if (model.families[recipe.family].lots_most > 1 || random.chance(0.5)) continue;
    model.families[recipe.family].setup = {};
    // The longer interval exceeds the checkers' clock tolerance.
    recipe.cascade_ms = random.pick({2, 14}) * kPlantMinute;
    recipe.process_ms = recipe.cascade_ms + 8 * kPlantMinute;
    recipe.spread_ms = random.pick({0, 4}) * kPlantMinute;
  }
  for (Route& route : model.routes) {
    for (stations::QueueLimit& limit : route.queue_limits) {
      limit.limit_ms =
          std::max(limit.limit_ms, shortest_way(model, route, limit.from_step, limit.to_step));
    }
  }
}

void set_pm_plans(PlantModel& model, Random& random) {
  for (stations::Family& family : model.families) family.pm_plans.clear();
  for (const char* name : {"clean", "calibrate", "overhaul"}) {
    stations::PmPlan plan{name, random.chance(0.5)};
    plan.period =
        plan.by_wafers ? random.pick({50, 60, 110}) : random.pick({150, 400}) * kPlantMinute;
    plan.first = plan.period / random.between(1, 3);
    plan.length_ms = random.pick({5, 25}) * kPlantMinute;
    plan.needs_sign_off = random.chance(0.5);
    const Recipe& recipe = model.recipes[random.pick(random.pick(model.routes).steps)];
    model.families[recipe.family].pm_plans.push_back(std::move(plan));
  }
  // The simulated operator waits for the sign-off alarm, which takes 160 plant minutes. Two such
  // PMs with a shorter period would alternate and keep the tool down forever.
  const auto is_timed_sign_off = [](const stations::PmPlan& plan) {
    return plan.needs_sign_off && !plan.by_wafers;
  };
  for (stations::Family& family : model.families) {
    if (std::ranges::count_if(family.pm_plans, is_timed_sign_off) < 2) continue;
    for (stations::PmPlan& plan : family.pm_plans) {
      if (is_timed_sign_off(plan)) plan.period = 400 * kPlantMinute;
    }
  }
}

void set_dedications(PlantModel& model, Random& random) {
  for (Route& route : model.routes) {
    if (route.steps.size() < 6) route.steps.push_back(random.pick(route.steps));
    std::map<std::size_t, std::uint16_t> last_visit;  // Keyed by family.
    for (std::uint16_t step = 1; step <= last_step(route); ++step) {
      const auto earlier = std::exchange(last_visit[model.recipe_at(route, step).family], step);
      route.step_rules[step].same_tool_as = random.chance(0.7) ? earlier : 0;
    }
  }
}

void set_sampling(PlantModel& model, Random& random) {
  for (Route& route : model.routes) {
    for (std::uint16_t step = 1; step <= last_step(route); ++step) {
      route.step_rules[step].sampling_ppm = route.rework_origin(step) == 0 && random.chance(0.35)
                                                ? random.pick({1U, 300'000U, 700'000U})
                                                : kAlwaysPpm;
    }
  }
}

void set_rework_loops(PlantModel& model, Random& random) {
  for (Route& route : model.routes) {
    for (auto& [step, rule] : route.step_rules) rule.rework = {};
    for (std::uint16_t step = 1; step <= last_step(route); ++step) {
      if (!random.chance(0.3)) continue;
      stations::ReworkLoop& loop = route.step_rules[step].rework;
      loop.to_step = static_cast<std::uint16_t>(random.between(std::max(1, step - 2), step));
      loop.route_steps =
          static_cast<std::uint16_t>(random.between(0, std::min(2, last_step(route) - step)));
      loop.rate_ppm = random.pick({0U, 300'000U, 500'000U, kAlwaysPpm});
      loop.max_reworks = random.between<std::uint16_t>(1, 2);
      step += loop.route_steps;
    }
  }
}

void set_timed_waits(PlantModel& model, Random& random) {
  for (Route& route : model.routes) {
    for (std::uint16_t step = 1; step < last_step(route); ++step) {
      route.step_rules[step].wait_after_ms = random.pick({0, 0, 0, 0, 1, 20, 40}) * kPlantMinute;
    }
  }
}

void set_counted_limits(PlantModel& model, Random& random) {
  for (Route& route : model.routes) {
    if (route.steps.size() < 2) continue;
    const auto from = random.between<std::uint16_t>(1, last_step(route) - 1);
    const auto to = random.between<std::uint16_t>(from + 1, last_step(route));
    route.counted_limits = {{from, to, shortest_way(model, route, from, to) + kPlantMinute}};
  }
}

const std::map<std::string_view, void (*)(PlantModel&, Random&)> kRuleGenerators = {
    {"qualification", set_qualifications},
    {"setups", set_setups},
    {"batch-limits", set_batch_limits},
    {"cascading", set_cascades},
    {"pm", set_pm_plans},
    {"dedication", set_dedications},
    {"sampling", set_sampling},
    {"rework-loops", set_rework_loops},
    {"timed-waits", set_timed_waits},
    {"counted-limits", set_counted_limits}};

}  // namespace

void generate_rules(std::string_view feature, PlantModel& model, Random& random) {
  // Random rules can conflict with the existing ones, such as a wait within a queue-time limit.
  for (int attempt = 0; attempt < kMaxAttempts; ++attempt) {
    PlantModel candidate = model;
    kRuleGenerators.at(feature)(candidate, random);
    for (Route& route : candidate.routes) {
      std::erase_if(route.step_rules, [](const auto& entry) { return entry.second == StepRule(); });
    }
    if (!check_model(candidate)) continue;
    model = std::move(candidate);
    return;
  }
}

}  // namespace cohort::plant_sim

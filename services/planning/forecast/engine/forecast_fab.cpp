#include "services/planning/forecast/engine/forecast_fab.h"

#include <algorithm>

#include "services/plant_book/rules/eligibility.h"

namespace cohort::services::planning {

ForecastFab::ForecastFab(const dispatch::Book& source) : book(source) {
  add_routes();
  plant = simulation::forecast_fab_of(book.model, routes);
  add_tools();
  for (const simulation::ProductRoute& each : routes) add_steps(*each.route);
}

void ForecastFab::add_routes() {
  const auto add = [this](const stations::Product& product, std::uint32_t version,
                          const stations::Route& route) {
    const auto number = static_cast<std::uint16_t>(routes.size());
    if (route_numbers.try_emplace({product.name, version}, number).second) {
      routes.push_back({&product, &route});
    }
  };
  for (const stations::Product& product : book.model.products) {
    add(product, 0, book.model.route_of(product));
  }
  for (const auto& [id, lot] : book.active) {
    if (lot.route != 0) add(book.product_of(lot), lot.route, book.route_of(lot));
  }
}

void ForecastFab::add_tools() {
  if (book.model.has_manual_transport) tools.push_back(nullptr);
  first_tools.resize(plant.groups.size());
  for (const bool adds_vehicles : {true, false}) {
    for (std::size_t family = 0; family < plant.groups.size(); ++family) {
      const std::uint16_t group = plant.groups[family];
      if (group == simulation::kNoGroup || (group == plant.fab.vehicles) != adds_vehicles) continue;
      first_tools[family] = static_cast<std::uint32_t>(tools.size());
      for (const std::size_t index : book.stations.of_family(family)) {
        tools.push_back(&book.stations[index]);
      }
    }
  }
  for (const stations::Recipe& recipe : book.model.recipes) {
    std::vector<bool>& flags = qualified.emplace_back();
    for (const std::size_t index : book.stations.of_family(recipe.family)) {
      flags.push_back(dispatch::is_qualified(book.stations[index], recipe));
    }
    if (std::ranges::count(flags, false) == 0) flags.clear();
  }
}

void ForecastFab::add_steps(const stations::Route& route) {
  const std::size_t first = steps.size();
  for (const std::size_t number : route.steps) {
    const stations::Recipe& recipe = book.model.recipes[number];
    const stations::Family& family = book.model.families[recipe.family];
    steps.emplace_back().area = static_cast<std::uint16_t>(family.area);
    Step& step = steps.emplace_back();
    step.in_tool_ms = family.load_ms + recipe.process_ms + family.unload_ms;
    step.spread_ms = recipe.spread_ms;
    step.area = static_cast<std::uint16_t>(family.area);
    step.is_released = !book.recipes.contains(recipe.name);
    step.is_restricted = !qualified[number].empty();
    step.recipe = static_cast<std::uint32_t>(number);
  }
  steps.emplace_back().area = static_cast<std::uint16_t>(book.model.layout.areas.size() - 1);
  for (const auto& [number, rule] : route.step_rules) {
    steps[first + step_offset(number)].rule = rule;
    if (rule.same_tool_as != 0) {
      steps[first + step_offset(rule.same_tool_as)].dedicates = true;
      dedicated_steps[first + step_offset(rule.same_tool_as)].push_back(number);
    }
    if (rule.rework.route_steps > 0) {
      const auto last = static_cast<std::uint16_t>(number + rule.rework.route_steps);
      steps[first + step_offset(last)].returns_to = rule.rework.to_step;
    }
  }
  for (const stations::QueueLimit& limit : route.queue_limits) {
    steps[first + step_offset(limit.from_step)].starts_limit = true;
  }
}

std::optional<std::uint32_t> ForecastFab::find_tool(const std::string& name) const {
  const dispatch::BookStation* const station = book.station(name);
  if (station == nullptr) return std::nullopt;
  const auto found = std::find(tools.begin() + first_tools[station->family], tools.end(), station);
  if (found == tools.end()) return std::nullopt;
  return static_cast<std::uint32_t>(found - tools.begin());
}

std::uint16_t ForecastFab::setup_of(std::size_t family, const stations::Tooling& tooling) const {
  const simulation::Fab& fab = plant.fab;
  if (!tooling.setup.empty()) {
    const auto found = std::ranges::find_if(fab.setups, [&](const simulation::Setup& setup) {
      return setup.group == plant.groups[family] && setup.name == tooling.setup;
    });
    return static_cast<std::uint16_t>(found == fab.setups.end() ? 0 : found - fab.setups.begin());
  }
  const auto number = route_numbers.find({tooling.product, 0});
  if (number == route_numbers.end() || book.model.families[family].setup == stations::SetupTimes())
    return 0;
  const simulation::Route& route = fab.routes[number->second];
  for (std::uint32_t at = route.first + step_offset(1); at < route.first + route.steps; at += 2) {
    const stations::Recipe& recipe = book.model.recipes[steps[at].recipe];
    if (recipe.family == family && recipe.name == tooling.recipe) return fab.steps[at].setup;
  }
  return 0;
}

}  // namespace cohort::services::planning

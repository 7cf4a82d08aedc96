#include "services/plant_book/dispatching/plant_omissions.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <set>
#include <tuple>

#include "stations/model/staffing.h"

namespace cohort::services::simulation {
namespace {

std::size_t count_stations(const stations::PlantModel& model, std::size_t family) {
  return static_cast<std::size_t>(
      std::ranges::count(model.stations, family, &stations::Station::family));
}

bool has_different_vehicles(const stations::PlantModel& model) {
  std::set<std::tuple<Ms, std::uint32_t, Ms, Ms, std::size_t>> kinds;
  for (const stations::Station& station : model.stations) {
    const stations::Family& family = model.family_of(station);
    if (!stations::moves_carriers(family.kind)) continue;
    kinds.emplace(family.load_ms + family.unload_ms, family.lots_most, family.breakdowns.between_ms,
                  family.breakdowns.repair_ms, family.maintenance.size());
  }
  return kinds.size() > 1;
}

void check_qualifications(const stations::PlantModel& model, PlantFab& plant) {
  const auto count = std::ranges::count_if(model.recipes, [&model](const stations::Recipe& recipe) {
    return !recipe.qualified_tools.empty() &&
           recipe.qualified_tools.size() < count_stations(model, recipe.family);
  });
  if (count == 0) return;
  plant.left_out.push_back(fmt::format(
      "qualified_tools ({} of {} recipes): the simulation assumes that all tools are qualified",
      count, model.recipes.size()));
}

void check_reticles(const stations::PlantModel& model, PlantFab& plant) {
  std::map<std::size_t, std::size_t> reticles;  // Reticle count per recipe.
  for (const stations::Reticle& reticle : model.reticles) {
    for (const std::size_t recipe : reticle.recipes) ++reticles[recipe];
  }
  for (const auto& [recipe, count] : reticles) {
    const std::size_t tools = count_stations(model, model.recipes[recipe].family);
    if (count >= tools) continue;
    plant.left_out.push_back(fmt::format(
        "recipe {}: {} reticles for {} stations; the simulation assumes unlimited reticles",
        model.recipes[recipe].name, count, tools));
  }
}

}  // namespace

std::vector<std::string> engine_omissions(const stations::PlantModel& model) {
  using std::ranges::any_of;
  std::vector<std::string> omissions;
  const auto add = [&omissions](const char* feature, bool is_used) {
    if (is_used) omissions.emplace_back(feature);
  };
  add("differences between vehicle families", has_different_vehicles(model));
  add("track blocks",
      any_of(model.layout.paths, [](const auto& path) { return !path.block.empty(); }));
  add("stocker capacity",
      any_of(model.families, [](const auto& family) { return family.places > 0; }));
  add("resist", !model.resists.empty());
  add("test wafer rules", any_of(model.products, &stations::Product::is_test_wafers));
  add("setups of batch tools", any_of(model.families, [](const stations::Family& family) {
        return family.lots_most > 1 && family.setup != stations::SetupTimes();
      }));
  return omissions;
}

void add_omissions(const stations::PlantModel& model, PlantFab& plant) {
  check_reticles(model, plant);
  check_qualifications(model, plant);
  if (const std::vector<std::string> features = engine_omissions(model); !features.empty()) {
    plant.left_out.push_back(fmt::format("not simulated: {}", fmt::join(features, "; ")));
  }
  if (stations::has_calendar(model)) {
    std::ranges::move(stations::find_calendar_warnings(model), std::back_inserter(plant.left_out));
    if (model.calendar.crews.empty()) {
      plant.left_out.emplace_back("the plant has no crews, so no step waits for a free operator");
    }
  } else if (model.has_manual_transport ||
             std::ranges::any_of(model.stations, &stations::Station::is_manual)) {
    plant.left_out.push_back(
        fmt::format("operators are not simulated: manual steps start at once, at any time of day{}",
                    model.has_manual_transport ? ", and carrying a lot takes no time" : ""));
  }
}

}  // namespace cohort::services::simulation

// Measures the size of a model (check.h, plant_model.h). The constants are upper bounds on the
// numbers and length prefixes of each part in services/plant_book/format.md.
#include <algorithm>
#include <cstddef>
#include <string>
#include <vector>

#include "stations/model/check.h"
#include "stations/model/limits.h"

namespace cohort::stations {
namespace {

constexpr std::size_t kStepBytes = 3;
constexpr std::size_t kStepSpecBytes = 11;
constexpr std::size_t kQuantityBytes = 25;
constexpr std::size_t kRecipeBytes = 30;
constexpr std::size_t kNumberBytes = 8;
/// The bound for all other parts, which are few.
constexpr std::size_t kPartBytes = 32;
constexpr std::size_t kNamedPartBytes = kPartBytes + limits::kNameBytes;

std::size_t size_of(const std::vector<std::string>& names) {
  std::size_t bytes = names.size();
  for (const std::string& name : names) bytes += name.size();
  return bytes;
}

std::size_t size_of(const Measurement& quantity) {
  return kQuantityBytes + quantity.name.size() + quantity.unit.size() +
         (quantity.wafer_rules.has_limits() ? 3 * kNumberBytes : 0);
}

std::size_t size_of(const Recipe& recipe) {
  std::size_t bytes =
      kRecipeBytes + recipe.name.size() + recipe.setup.size() + size_of(recipe.qualified_tools);
  for (const RecipeParameter& each : recipe.parameters)
    bytes += 1 + each.name.size() + kNumberBytes;
  for (const Measurement* const quantity : quantities_of(recipe)) bytes += size_of(*quantity);
  return bytes;
}

std::size_t size_of(const Route& route) {
  const std::size_t rules =
      route.queue_limits.size() + route.counted_limits.size() + route.step_rules.size();
  std::size_t bytes = kNamedPartBytes + (rules * kPartBytes) + (route.steps.size() * kStepBytes) +
                      size_of(route.operations);
  for (const auto& [step, spec] : route.step_specs) {
    bytes += kStepSpecBytes + spec.module.size() + spec.instructions.size() + spec.mask.size() +
             spec.variant.size() + size_of(spec.materials);
    for (const PlannedMeasurement& planned : spec.measures) {
      bytes += size_of(planned.quantity) + (planned.target ? kNumberBytes : 0);
    }
  }
  return bytes;
}

}  // namespace

std::size_t estimate_encoded_size(const PlantModel& model) {
  std::size_t named_parts = 1 + model.layout.areas.size() + model.layout.paths.size() +
                            model.stations.size() + model.products.size();
  const auto size_of_hours = [](const WorkingHours& hours) {
    return hours.shifts.size() * 2 * kNumberBytes;
  };
  const PlantCalendar& calendar = model.calendar;
  std::size_t bytes = size_of_hours(calendar.hours) +
                      (calendar.dates.holidays.size() * kStepBytes) +
                      (calendar.dates.clock_changes.size() * 2 * kNumberBytes);
  for (const OperatorCrew& crew : calendar.crews)
    bytes += kNamedPartBytes + size_of_hours(crew.hours);
  for (const Family& family : model.families) {
    bytes += size_of_hours(family.staffing.hours) + family.staffing.crew.size();
    named_parts += 2 + family.maintenance.size() + family.pm_plans.size();
    for (const SetupChange& change : family.setup_table.changes) {
      bytes += 2 + change.from.size() + change.to.size() + kNumberBytes;
    }
  }
  for (const Reticle& reticle : model.reticles)
    bytes += kNamedPartBytes + (reticle.recipes.size() * kStepBytes);
  for (const Resist& resist : model.resists) {
    named_parts += 1 + (2 * resist.bottles.size());
    bytes += resist.recipes.size() * kStepBytes;
  }
  for (const Recipe& recipe : model.recipes) bytes += size_of(recipe);
  for (const Route& route : model.routes) bytes += size_of(route);
  return bytes + (named_parts * kNamedPartBytes);
}

bool exceeds_level5_sizes(const PlantModel& model) {
  using limits::kLevel5Sizes;
  const auto has_many_quantities = [](const auto& entry) {
    return entry.second.measures.size() > kLevel5Sizes.quantities_per_step;
  };
  const auto is_large = [&has_many_quantities](const Route& route) {
    return route.steps.size() > kLevel5Sizes.steps_per_route ||
           std::ranges::any_of(route.step_specs, has_many_quantities);
  };
  return model.routes.size() > kLevel5Sizes.routes ||
         model.products.size() > kLevel5Sizes.products ||
         model.recipes.size() > kLevel5Sizes.recipes || std::ranges::any_of(model.routes, is_large);
}

}  // namespace cohort::stations

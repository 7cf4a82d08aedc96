/// A plant book's model in the engine's terms, with the tables that relate the two.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "services/plant_book/dispatching/plant_fab.h"
#include "services/plant_book/state/book.h"

namespace cohort::services::planning {

using simulation::Ms;

/// Returns the index of a route step among its fab route's steps. Its transfer is the step before.
constexpr std::uint32_t step_offset(std::uint16_t number) {
  return 2U * number - 1;
}

struct ForecastFab {
  /// What the script needs to know about a fab step, stored together for speed. A transfer has
  /// only its destination `area`.
  struct Step {
    stations::StepRule rule;
    Ms in_tool_ms = 0;  ///< Mean process time, plus load and unload.
    Ms spread_ms = 0;
    std::uint16_t area = 0;
    std::uint16_t returns_to = 0;  ///< The loop's target, if the step ends a rework route.
    bool dedicates = false;        ///< True if a later step needs this step's tool.
    bool starts_limit = false;     ///< True if the step starts an enforced queue-time limit.
    bool is_released = true;       ///< False if the recipe may not be used.
    bool is_restricted = false;    ///< True if some tool of the family is not qualified.
    std::uint32_t recipe = 0;
  };

  /// Requires: the book outlives this object.
  explicit ForecastFab(const dispatch::Book& source);

  /// Returns the fab route of a product's route version (dispatch::Lot::route).
  std::uint16_t route_of(const std::string& product, std::uint32_t version) const {
    return route_numbers.at({product, version});
  }
  /// Returns the engine's index of a tool or vehicle, or nullopt for any other station.
  std::optional<std::uint32_t> find_tool(const std::string& name) const;
  /// Returns the number of vehicles. They are the first of the `tools`.
  std::uint32_t vehicle_count() const { return plant.fab.groups[plant.fab.vehicles].tools; }
  /// Returns the setup that a tool has after a job with this tooling.
  std::uint16_t setup_of(std::size_t family, const stations::Tooling& tooling) const;

  const dispatch::Book& book;
  std::vector<simulation::ProductRoute> routes;
  std::map<std::pair<std::string, std::uint32_t>, std::uint16_t> route_numbers;
  simulation::PlantFab plant;
  std::vector<Step> steps;
  /// For each fab step that dedicates, the numbers of the steps that need its tool.
  std::map<std::size_t, std::vector<std::uint16_t>> dedicated_steps;
  /// The stations in the engine's order. With manual transport, the only vehicle is null.
  std::vector<const dispatch::BookStation*> tools;
  std::vector<std::uint32_t> first_tools;  ///< The first tool of each family.
  /// For each recipe, whether each tool of its family is qualified. Empty if all are.
  std::vector<std::vector<bool>> qualified;

 private:
  void add_routes();
  void add_tools();
  void add_steps(const stations::Route& route);
};

}  // namespace cohort::services::planning

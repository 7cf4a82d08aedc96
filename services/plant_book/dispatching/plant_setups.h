/// Derives a fab's setups and setup times from a plant model. In the model, the setup time depends
/// on the family's setup table, or on whether the product, the recipe or both change.
#pragma once

#include <cstdint>
#include <map>
#include <tuple>

#include "services/plant_book/dispatching/fab.h"
#include "stations/model/plant_model.h"

namespace cohort::services::simulation {

class PlantSetups {
 public:
  /// Requires: the model outlives this object.
  explicit PlantSetups(const stations::PlantModel& model) : model_(model) {}

  /// Returns the setup for a recipe and product, creating it if necessary. Returns 0 if no setup is
  /// required.
  std::uint16_t setup_for(Fab& fab, std::uint16_t group, std::size_t recipe,
                          const stations::Product& product);

  /// Adds the setup times to the fab. Call after a setup has been assigned to every step.
  void add_changeovers(Fab& fab) const;

 private:
  /// Family, recipe and product indexes. Either the recipe or the product may be a wildcard.
  using Key = std::tuple<std::size_t, std::size_t, std::size_t>;

  const stations::PlantModel& model_;
  std::map<Key, std::uint16_t> setups_;
  /// The setups that recipes name, by family and name.
  std::map<std::pair<std::size_t, std::string>, std::uint16_t> named_;
};

}  // namespace cohort::services::simulation

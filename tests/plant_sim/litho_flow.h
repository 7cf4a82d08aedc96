/// The feature `litho`: routes that make physical sense, and the edits that keep them so
/// (tests/plant_sim/README.md). The recipes' names give their effect (wafer_state.h).
#pragma once

#include <map>
#include <string>
#include <vector>

#include "stations/model/plant_model.h"
#include "tests/plant_sim/random.h"

namespace cohort::plant_sim {

/// Renames the generated recipes, and replaces both routes. A valid model stays valid.
void add_litho_flows(stations::PlantModel& model, Random& random);
/// Gives every step an operation label.
void label_operations(stations::PlantModel& model);
bool has_litho_flows(const stations::PlantModel& model);

std::vector<std::string> litho_edit_names();
/// Applies an edit to both routes. Requires: has_litho_flows(model); `name` is a listed edit.
void edit_litho_flows(const std::string& name, stations::PlantModel& model, Random& random);
/// Returns the name of the recipe's other version, or an empty string if it has none.
std::string other_version(std::string_view recipe);
/// Returns true if the route has the wait of the edit `mistype-wait`.
bool has_mistyped_wait(const stations::Route& route);

/// Maps the steps of a route to the same operations in another version, including the exit.
/// Without litho flows, two versions with different recipes have no steps in common.
std::map<std::uint16_t, std::uint16_t> same_operations(const stations::PlantModel& model,
                                                       const stations::Route& from,
                                                       const stations::Route& to);

}  // namespace cohort::plant_sim

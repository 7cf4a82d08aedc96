/// The identity of a route step: which operation it is, and the version of its content
/// (docs/rules/changes.md).
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "stations/model/plant_model.h"

namespace cohort::stations {

/// Maps each step number of one route to the same operation in another, or to zero if it has none.
/// Entry 0 is zero, and the exit maps to the exit. No step of the other route is used twice.
using StepMatches = std::vector<std::uint16_t>;

/// Finds the operations of `from` in its edited version `to`. Steps are recognized by their work
/// first, because sheets are often renumbered, and then by their labels and places. A step whose
/// match is ambiguous gets none. Requires: each route belongs to its model.
StepMatches match_steps(const PlantModel& from_model, const Route& from, const PlantModel& to_model,
                        const Route& to);
using StepMatcher = decltype(&match_steps);

/// Returns the matches of a route with itself.
StepMatches same_steps(const Route& route);

/// Returns true if the recipe is named after the step's tool and label, as in "WET.30". Such a name
/// says nothing about the step's work, and passes to another step when a sheet is renumbered.
bool has_generated_recipe(const PlantModel& model, const Route& route, std::uint16_t step);

/// Starts the last line of the instructions if the step comes from a sheet with times.
inline constexpr std::string_view kStepTimeLabel = "Step time: ";

/// Returns the instructions without the step's time, which says nothing about its identity.
std::string_view task_of(const StepSpec& spec);

/// Returns a checksum of all that a step tells the tool and the operator: its recipe, variant and
/// instructions. Only steps with the same checksum do the same to a wafer.
std::string content_version(const PlantModel& model, const Route& route, std::uint16_t step);

namespace level5 {

/// Works like stations::match_steps(), as release 0.4 does: equal labels always match, and the
/// other steps are aligned by recipe, or else by family.
StepMatches match_steps(const PlantModel& from_model, const Route& from, const PlantModel& to_model,
                        const Route& to);

}  // namespace level5

}  // namespace cohort::stations

/// Carries the edits of a route to the lots in WIP (docs/rules/changes.md). All of it needs
/// feature::kOperationIdentity. Private to this library.
#pragma once

#include <cstdint>
#include <string>

#include "services/plant_book/rules/routes.h"

namespace cohort::services::dispatch {

/// The parts of its route that a lot keeps, although the operation has changed.
struct KeptContent {
  bool masks = false;             ///< True if the lot's wafers may be patterned.
  std::uint16_t recipe_step = 0;  ///< The step whose job is open; zero if there is none.
  auto operator<=>(const KeptContent&) const = default;
};
KeptContent content_to_keep(const Book& book, const Lot& lot);

/// Gives the steps of `version` the content and rules of their operations in `current`. Returns
/// false if `kept` has prevented a change. Requires: the version's matches refer to `current`, and
/// its recipes are those of `model`, or out of range where `model` lacks them.
bool follow_operations(const stations::PlantModel& model, const stations::Route& current,
                       KeptContent kept, EarlierRoute& version);

/// Returns true if the version has the same operations as `current`, in the same order.
bool has_same_sequence(const EarlierRoute& version, const stations::Route& current);

/// Gives a step its current recipe once the job that has kept the old one is over.
void release_kept_recipes(Change& change);

/// The first way in which the rest of a lot's route differs from the current version.
enum class RouteGap : std::uint8_t { kNone, kUnmatchedStep, kMask, kSequence, kContent };
RouteGap find_route_gap(const Book& book, const Lot& lot);

/// Returns the step of the current version at which the lot would neither repeat nor skip an
/// operation. Errors: kRefused if there is no such step, or if that is unclear.
Result<std::uint16_t> find_equivalent_step(const Book& book, const Lot& lot);

/// Returns true if the lot's wafers may be patterned, and one of its masks has been replaced.
bool needs_mask_decision(const Book& book, const Lot& lot);

}  // namespace cohort::services::dispatch

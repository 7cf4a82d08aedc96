/// Makes qualifications and recipe states follow their operations when an edit renames a recipe
/// (docs/rules/changes.md). Private to this library.
#pragma once

#include <map>
#include <string>

#include "services/plant_book/rules/change.h"

namespace cohort::services::dispatch {

/// The decisions of people about recipes, under the names of a new model.
struct RecipeDecisions {
  std::map<std::string, RecipeDecision> states;  ///< As Book::recipes.
  /// As BookStation::qualifications, by station.
  std::map<std::string, std::map<std::string, Qualification>> qualifications;
  std::string notice;  ///< Lists the restrictions that have passed to another name.
};

/// Errors: kLimit if the plant would have too many qualifications. Requires: a valid model.
Result<RecipeDecisions> rename_decisions(const Book& book, const stations::PlantModel& model);

/// Renames the recipes in the tools' past restrictions, and records which operations are edited,
/// for late entries from before now. Requires: the book has the stations of `model`, but still its
/// old model.
void update_past_restrictions(Book& book, const stations::PlantModel& model);

}  // namespace cohort::services::dispatch

/// Compares a station's recipe with the expected one: the body approved for that kind of tool, or
/// the plant file's text if the station gets its recipes from the plant.
#pragma once

#include <string>

#include "services/clients/scheduling/api.h"
#include "services/programs/cli/context.h"

namespace cohort::cli {

/// Identifies a recipe on a station, and the service that controls the station.
struct StationRecipe {
  std::string service;
  std::string station;
  std::string recipe;
};

/// Fetches the station's current recipe through its service. `is_brief` omits the body.
task::Task<Result<wire::Message>> fetch_station_recipe(Context context, StationRecipe about,
                                                       bool is_brief);

struct ExpectedRecipe {
  /// Digest of the expected recipe. Empty if no recipe body is approved for this kind of tool.
  std::string sha256;
  std::string version;    ///< Eight-digit version for display.
  std::string text;       ///< Text from the plant file; empty if an approved body applies.
  std::int64_t size = 0;  ///< Size in bytes.
  bool is_text = true;
};
/// Determines the expected recipe. `recipe` is null if the plant defines none for the station.
ExpectedRecipe expected_recipe(const services::scheduling::Recipes::Row* recipe,
                               const wire::Message& held);

/// Returns "same", "differs", "not there", "not approved" or "cannot be read".
std::string state_of(const wire::Message& held, const ExpectedRecipe& expected);
/// Returns the version of the station's recipe, or an empty string if it has none.
std::string version_of(const wire::Message& held, const ExpectedRecipe& expected);

/// Returns the expected text, or an empty string if the body is not text or cannot be fetched.
task::Task<std::string> expected_text(Context context, ExpectedRecipe expected);
/// Describes a mismatch by giving both sizes and the first differing line.
task::Task<std::string> describe_difference(Context context, StationRecipe about,
                                            wire::Message held, ExpectedRecipe expected);

}  // namespace cohort::cli

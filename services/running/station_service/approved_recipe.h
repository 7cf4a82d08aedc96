/// Verifies a station's recipe before a job (docs/rules/process.md). Normally the tool's recipe
/// body is only compared with the approved body. The approved body is downloaded only if the tool
/// profile requires it or an operator requests it.
#pragma once

#include <string>
#include <vector>

#include "platform/base/result.h"
#include "platform/client/process.h"
#include "platform/task/task.h"
#include "services/clients/station_service/order.h"
#include "services/plant_book/types/body_facts.h"
#include "stations/equipment.h"

namespace cohort::services::station_service {

struct RecipeRequirement {
  std::string station;
  std::string recipe;              ///< Recipe name in the plant file.
  std::string text;                ///< Recipe text from the plant file, for download. May be empty.
  std::vector<ToolBody> approved;  ///< Approved recipe bodies, at most one per tool kind.
};
/// Returns the order's recipe requirement, which is empty for a transfer.
RecipeRequirement required_recipe(const Order& order);

struct VerifiedRecipe {
  /// The recipe_version() of the verified text. Empty if none was verified.
  std::string version = {};
  std::string remark = {};  ///< A note for operators if the station runs an unverified recipe.
};

/// Returns the tool kind used for recipe approvals. This is the profile name, falling back to the
/// tool model and then to the station name.
std::string tool_kind(const stations::Equipment& station, const std::string& name);
/// Returns true if the plant downloads recipes to the station.
bool uses_recipe_download(const stations::Equipment& station);

using StationBody = Result<std::optional<std::string>>;
task::Task<StationBody> read_recipe(task::Scheduler& scheduler, stations::Equipment& station,
                                    std::string recipe);

/// Ensures that the station has the required recipe. Errors: kCorrupt (the recipe differs from the
/// approved one or cannot be compared, so an operator must act), kInvalidArgument (the station
/// rejected the download). All other errors are temporary.
task::Task<Result<VerifiedRecipe>> ensure_recipe(client::Process& process,
                                                 stations::Equipment& station,
                                                 RecipeRequirement wanted);

/// Downloads the approved recipe body to the station. If there is none and the station uses recipe
/// download, sends the recipe text from the plant file instead.
/// Errors: kInvalidArgument (nothing to download, or download rejected); otherwise see
/// ensure_recipe().
task::Task<Result<void>> send_recipe(client::Process& process, stations::Equipment& station,
                                     RecipeRequirement wanted);

}  // namespace cohort::services::station_service

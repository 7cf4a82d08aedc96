#include "services/running/station_service/approved_recipe.h"

#include <fmt/format.h>

#include <algorithm>

#include "platform/task/one_shot.h"
#include "services/clients/recipes/api.h"
#include "stations/host/tool_profile.h"
#include "stations/model/recipe_text.h"

namespace cohort::services::station_service {

namespace {

using stations::RecipeMode;

RecipeMode way_of(const stations::Equipment& station) {
  const stations::ToolProfile* const profile = station.profile();
  return profile == nullptr ? RecipeMode::kCompare : profile->recipes.manage;
}

/// Returns the approved body for this tool kind, or null.
const ToolBody* approved_for(const RecipeRequirement& wanted, const std::string& kind) {
  const auto found = std::ranges::find(wanted.approved, kind, &ToolBody::tool);
  return found == wanted.approved.end() ? nullptr : &*found;
}

/// Downloads the given recipe body to the station.
task::Task<Result<void>> put(client::Process& process, stations::Equipment& station,
                             std::string recipe, std::string body) {
  task::OneShot<Result<void>> answer(process.scheduler());
  station.hold_recipe(recipe, body,
                      [answer](Result<void> held) mutable { answer.set(std::move(held)); });
  co_return co_await answer.wait();
}

/// Downloads the approved body to the station and returns it.
task::Task<Result<std::string>> put_approved(client::Process& process, stations::Equipment& station,
                                             std::string recipe, std::string sha256) {
  Result<std::string> body = co_await recipes::read_body(process, std::move(sha256));
  if (!body) co_return body;
  const Result<void> held = co_await put(process, station, std::move(recipe), *body);
  if (!held) co_return std::unexpected(held.error());
  co_return body;
}

/// Downloads the recipe text from the plant file to the station. If the equipment has no recipe
/// management, the job runs without a recipe version.
task::Task<Result<VerifiedRecipe>> put_text(client::Process& process, stations::Equipment& station,
                                            RecipeRequirement wanted) {
  const Result<void> held = co_await put(process, station, wanted.recipe, wanted.text);
  VerifiedRecipe answer;
  if (held) answer.version = stations::recipe_version(wanted.text);
  if (!held && held.error().code != Errc::kRefused) co_return std::unexpected(held.error());
  if (!held) answer.remark = held.error().text;
  co_return answer;
}

std::string not_approved(const RecipeRequirement& wanted, std::string_view why) {
  return fmt::format("recipe {} at {} does not match the approved version: {}", wanted.recipe,
                     wanted.station, why);
}

/// Describes how the recipe body on the station differs from the approved body. Returns an empty
/// string if they match.
std::string difference(const std::optional<std::string>& held, const ToolBody& approved) {
  if (!held) return "recipe not found on the tool";
  const Result<dispatch::BodyFacts> facts = recipes::facts_of(*held);
  if (!facts) return facts.error().text;
  if (*facts == approved.body) return {};
  return fmt::format("found {} bytes with SHA-256 {:.8}.., expected {} bytes with {:.8}..",
                     facts->size, facts->sha256, approved.body.size, approved.body.sha256);
}

/// Returns true for errors that a retry cannot fix: a refusal or an invalid reply.
bool needs_operator(Errc code) {
  return code == Errc::kRefused || code == Errc::kMalformed;
}

}  // namespace

RecipeRequirement required_recipe(const Order& order) {
  if (order.kind != "step") return {};
  return {order.station, order.recipe, order.recipe_text, order.bodies};
}

std::string tool_kind(const stations::Equipment& station, const std::string& name) {
  const stations::ToolProfile* const profile = station.profile();
  if (profile == nullptr) return name;
  if (!profile->name.empty()) return profile->name;
  return profile->identity.model.empty() ? name : profile->identity.model;
}

bool uses_recipe_download(const stations::Equipment& station) {
  return way_of(station) == RecipeMode::kDownload;
}

task::Task<StationBody> read_recipe(task::Scheduler& scheduler, stations::Equipment& station,
                                    std::string recipe) {
  task::OneShot<StationBody> answer(scheduler);
  station.read_recipe(recipe, [answer](StationBody held) mutable { answer.set(std::move(held)); });
  co_return co_await answer.wait();
}

task::Task<Result<VerifiedRecipe>> ensure_recipe(client::Process& process,
                                                 stations::Equipment& station,
                                                 RecipeRequirement wanted) {
  const bool is_given = uses_recipe_download(station);
  const std::string kind = tool_kind(station, wanted.station);
  const ToolBody* const approved = approved_for(wanted, kind);
  VerifiedRecipe answer;
  if (way_of(station) == RecipeMode::kNone) co_return answer;
  if (approved == nullptr && is_given) {
    if (wanted.text.empty()) co_return answer;
    co_return co_await put_text(process, station, std::move(wanted));
  }
  if (approved == nullptr) {
    answer.remark = fmt::format("using the tool's own recipe {}: no version is approved for {}",
                                wanted.recipe, kind);
    co_return answer;
  }
  const StationBody held = co_await read_recipe(process.scheduler(), station, wanted.recipe);
  if (!held && !needs_operator(held.error().code)) co_return std::unexpected(held.error());
  const std::string why = held ? difference(*held, *approved) : held.error().text;
  if (!why.empty() && !(held && is_given)) {
    co_return make_error(Errc::kCorrupt, not_approved(wanted, why));
  }
  std::string body = held ? held->value_or("") : "";
  if (!why.empty()) {
    Result<std::string> given =
        co_await put_approved(process, station, wanted.recipe, approved->body.sha256);
    if (!given) co_return std::unexpected(given.error());
    body = std::move(*given);
  }
  answer.version = stations::recipe_version(body);
  co_return answer;
}

task::Task<Result<void>> send_recipe(client::Process& process, stations::Equipment& station,
                                     RecipeRequirement wanted) {
  const std::string kind = tool_kind(station, wanted.station);
  const ToolBody* const approved = approved_for(wanted, kind);
  if (approved != nullptr) {
    const Result<std::string> given =
        co_await put_approved(process, station, wanted.recipe, approved->body.sha256);
    co_return given ? Result<void>() : std::unexpected(given.error());
  }
  if (uses_recipe_download(station) && !wanted.text.empty()) {
    co_return co_await put(process, station, wanted.recipe, wanted.text);
  }
  co_return make_error(Errc::kInvalidArgument,
                       fmt::format("recipe {} has no approved body for {}; to approve a station's "
                                   "copy, run: cohort recipes approve",
                                   wanted.recipe, kind));
}

}  // namespace cohort::services::station_service

// Commands that save and remove the reference sets of run comparisons.
#include <fmt/format.h>

#include <algorithm>

#include "platform/base/feature_table.h"
#include "platform/tools/plant_level.h"
#include "sensors/api.h"
#include "sensors/runs/reference_set.h"
#include "services/catalog/causes.h"
#include "services/catalog/text_list.h"
#include "services/clients/commands/senders.h"
#include "services/clients/operators/service_call.h"

namespace cohort::services::commands {
namespace {

using sensors::ReferenceSet;

std::string describe_reference_scope(const ReferenceSet& set) {
  return set.recipe.empty() ? "the runs without a recipe at " + set.station
                            : fmt::format("recipe {} at {}", set.recipe, set.station);
}

auto invalid_reference(const std::string& reason) {
  return make_error(Errc::kRefused, "cannot save the reference set: " + reason,
                    catalog::cause::kBaselineInvalid);
}

/// Returns the station's run with this name, or its newest run if `name` is empty.
task::Task<Result<sensors::Run>> find_station_run(sensors::Client history, std::string station,
                                                  std::string name) {
  const sensors::RunsQuery query{.station = station, .name = name, .limit = 1};
  const auto found = co_await history.ask(query);
  if (!found) co_return std::unexpected(found.error());
  if (!found->runs.empty()) co_return found->runs.front();
  co_return invalid_reference(fmt::format("station '{}' has no {}; see cohort history runs",
                                          station, name.empty() ? "runs" : "run '" + name + "'"));
}

/// Completes a set whose filters matched `runs`.
Result<ReferenceSet> complete_reference(ReferenceSet set, std::vector<sensors::Run> runs) {
  std::ranges::sort(set.excluded_runs);
  const auto duplicates = std::ranges::unique(set.excluded_runs);
  set.excluded_runs.erase(duplicates.begin(), duplicates.end());
  for (const std::string& name : set.excluded_runs) {
    if (std::ranges::count(runs, name, &sensors::Run::name) > 0) continue;
    return invalid_reference(
        fmt::format("the excluded run '{}' is not among the selected runs", name));
  }
  set.run_count = runs.size() - set.excluded_runs.size();
  if (set.run_count < sensors::kMinBaselineRuns) {
    return invalid_reference(fmt::format("it needs at least {} runs, and the selection has {} ({})",
                                         sensors::kMinBaselineRuns, set.run_count,
                                         describe_reference_scope(set)));
  }
  set.first_run = runs.front().name;
  set.last_run = runs.back().name;
  set.from = runs.front().to;
  set.to = runs.back().to;
  return set;
}

task::Task<Result<ReferenceSet>> select_reference(sensors::Client history, ReferenceSet set) {
  const auto last = co_await find_station_run(history, set.station, set.last_run);
  if (!last) co_return std::unexpected(last.error());
  set.to = last->to;
  std::string default_recipe = last->recipe;
  if (!set.first_run.empty()) {
    const auto first = co_await find_station_run(history, set.station, set.first_run);
    if (!first) co_return std::unexpected(first.error());
    if (first->to > last->to) co_return invalid_reference("the first run ends after the last run");
    set.from = first->to;
    default_recipe = first->recipe;
  }
  if (set.recipe.empty()) set.recipe = default_recipe;
  const sensors::RunsQuery query = set.query();
  auto found = co_await history.ask(query);
  if (!found) co_return std::unexpected(found.error());
  if (found->loss) co_return invalid_reference(found->loss->describe());
  if (found->total > found->runs.size()) {
    co_return invalid_reference(fmt::format(
        "it would have more than {} runs; choose a later --first-run", found->runs.size()));
  }
  co_return complete_reference(std::move(set), std::move(found->runs));
}

/// Returns the set to save, or the saved set to remove.
task::Task<Result<ReferenceSet>> prepare_reference(client::Process& process, Request request) {
  const FeatureSet features = co_await tools::plant_features(process);
  if (!features.has(request.command->feature)) {
    co_return make_error(Errc::kRefused,
                         "reference sets are not available until all hosts are upgraded; see "
                         "cohort sites",
                         catalog::cause::kUpgradeRequired);
  }
  const catalog::Arguments& arguments = request.arguments;
  ReferenceSet set{.station = catalog::text_of(arguments, "station"),
                   .recipe = catalog::text_of(arguments, "recipe"),
                   .first_run = catalog::text_of(arguments, "first_run"),
                   .last_run = catalog::text_of(arguments, "last_run"),
                   .pattern = catalog::text_of(arguments, "run"),
                   .label = catalog::text_of(arguments, "label"),
                   .excluded_runs = catalog::split_list(catalog::text_of(arguments, "exclude")),
                   .who = request.who,
                   .saved = request.now};
  if (set.station.empty()) co_return make_error(Errc::kInvalidArgument, "a station is required");
  const sensors::Client history(&process);
  if (request.command->message == sensors::kSaveReference) {
    co_return co_await select_reference(history, std::move(set));
  }
  const sensors::ReferencesQuery query{set.station};
  const auto saved = co_await history.ask(query);
  if (!saved) co_return std::unexpected(saved.error());
  const auto found = std::ranges::find(saved->sets, set.recipe, &ReferenceSet::recipe);
  if (found != saved->sets.end()) co_return *found;
  co_return make_error(
      Errc::kRefused,
      fmt::format("there is no reference set for {}; see cohort history references",
                  describe_reference_scope(set)),
      catalog::cause::kReferenceUnknown);
}

}  // namespace

Reply send_reference_command(client::Process& process, Request request) {
  const auto set = co_await prepare_reference(process, request);
  if (!set) co_return std::unexpected(set.error());
  wire::Message change;
  if (request.command->message == sensors::kSaveReference) change = wire::to_message(*set);
  change.set("change", std::string(request.command->message)).set("at_ns", request.now.ns);
  change.set("station", set->station).set("recipe", set->recipe).set("who", request.who);
  co_return co_await operators::command_service(process, sensors::protocol::kGroup,
                                                sensors::protocol::kChange, std::move(change),
                                                request.person, tools::UpdateMode::kDurable);
}

task::Task<Result<Preview>> preview_reference_command(client::Process& process, Request request) {
  const auto set = co_await prepare_reference(process, request);
  if (!set) co_return std::unexpected(set.error());
  const bool saves = request.command->message == sensors::kSaveReference;
  co_return Preview{fmt::format(
      "{} runs, {} to {}, would {} be the reference set for {}", set->run_count, set->first_run,
      set->last_run, saves ? "from now on" : "no longer", describe_reference_scope(*set))};
}

}  // namespace cohort::services::commands

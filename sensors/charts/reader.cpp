#include "sensors/charts/reader.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <set>

namespace cohort::sensors::spc {
namespace {

RunSample to_sample(const Run& run, const RunSummary& summary, const std::string& step) {
  const auto [count, mean, min, max, deviation] = summary.find(run, step);
  RunSample sample{run.name, run.to, {}, count, mean, min, max, deviation};
  for (const RunLot& lot : run.lots) {
    if (!lot.name.empty()) sample.lots.push_back(lot.name);
  }
  sample.has_gap = summary.has_gap;
  sample.is_pending = summary.is_pending;
  sample.is_imported = run.route_step == 0;
  return sample;
}

std::vector<std::string> step_names(const std::vector<Run>& runs) {
  std::set<std::string_view> seen;
  std::vector<std::string> names;
  for (const Run& run : runs) {
    for (const RecipeStep& step : run.recipe_steps) {
      if (seen.insert(step.name).second) names.push_back(step.name);
    }
  }
  return names;
}

/// Explains why runs or values are missing from the chart.
void add_notes(RunSeries& series, std::uint64_t total, bool is_default_recipe) {
  const ChartSource& source = series.source;
  if (total > series.runs.size()) {
    series.notes.push_back(
        fmt::format("showing the newest {} of {} runs", series.runs.size(), total));
  }
  if (total == 0) series.notes.push_back(source.station + " has no matching runs");
  if ((total == 0 && !series.recipes.empty()) || (is_default_recipe && series.recipes.size() > 1)) {
    series.notes.push_back(fmt::format("a chart covers one recipe; recent recipes at {}: {}",
                                       source.station, fmt::join(series.recipes, ", ")));
  }
  if (total > 0 && !source.step.empty() && std::ranges::count(series.steps, source.step) == 0) {
    series.notes.push_back(series.steps.empty()
                               ? "these runs have no recipe steps"
                               : fmt::format("no run has the step '{}'; recipe steps: {}",
                                             source.step, fmt::join(series.steps, ", ")));
  }
}

}  // namespace

task::Task<Result<RunSeries>> read_samples(Client history, ChartSource source,
                                           std::vector<Run> runs) {
  const RunSummaryQuery query{source.sensor, std::move(runs)};
  const auto reply = co_await summarize_runs(history, query);
  if (!reply) co_return std::unexpected(reply.error());
  RunSeries series{.source = source, .unit = reply->sensor.unit, .steps = step_names(query.runs)};
  series.runs.reserve(query.runs.size());
  for (std::size_t i = 0; i < query.runs.size(); ++i) {
    series.runs.push_back(to_sample(query.runs[i], reply->summaries[i], source.step));
  }
  co_return series;
}

task::Task<Result<RunSeries>> read_series(Client history, ChartSource source, RunRange range) {
  RunsQuery query{.station = source.station, .after = range.after, .to = range.to};
  const bool is_default_recipe = source.station.empty() && source.recipe.empty();
  std::set<std::string> recipes;
  if (source.station.empty()) {
    const RunSummaryQuery lookup{source.sensor, {}};
    const auto found = co_await summarize_runs(history, lookup);
    if (!found) co_return std::unexpected(found.error());
    query.station = source.station = found->sensor.station;
    query.limit = kDefaultChartRuns;
    const auto recent = co_await history.ask(query);
    if (!recent) co_return std::unexpected(recent.error());
    for (const Run& run : recent->runs) {
      if (!run.recipe.empty()) recipes.insert(run.recipe);
      if (is_default_recipe) source.recipe = run.recipe;
    }
  }
  query.recipe = source.recipe;
  query.limit = range.max_runs;
  auto listed = co_await history.ask(query);
  if (!listed) co_return std::unexpected(listed.error());
  Result<RunSeries> series = co_await read_samples(history, source, std::move(listed->runs));
  if (!series) co_return series;
  series->recipes.assign(recipes.begin(), recipes.end());
  add_notes(*series, listed->total, is_default_recipe);
  co_return series;
}

}  // namespace cohort::sensors::spc

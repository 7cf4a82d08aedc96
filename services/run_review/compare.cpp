/// Collects the data for a comparison from the sensor store.
#include <algorithm>

#include "services/run_review/api.h"

namespace cohort::services::run_review {

namespace {

task::Task<Result<std::vector<sensors::Run>>> find_baseline(sensors::Client store, sensors::Run run,
                                                            CompareOptions options) {
  sensors::RunsQuery earlier = options.baseline;
  earlier.station = run.station;
  earlier.recipe = run.recipe;
  earlier.limit = options.baseline_runs + 1;  // The run itself may be among them.
  sensors::RunsQuery later = earlier;
  earlier.to = std::min(earlier.to, run.to);
  earlier.newest = true;
  later.after = std::max(later.after, run.to);
  later.newest = false;
  auto before = co_await store.ask(earlier);
  if (!before) co_return std::unexpected(before.error());
  const auto after = co_await store.ask(later);
  if (!after) co_return std::unexpected(after.error());
  before->runs.insert(before->runs.end(), after->runs.begin(), after->runs.end());
  co_return sensors::select_baseline(run, std::move(before->runs), options.baseline_runs);
}

}  // namespace

task::Task<Result<sensors::Comparison>> compare(sensors::Client store, sensors::Run run,
                                                CompareOptions options) {
  sensors::Comparison comparison;
  comparison.runs.push_back(run);
  const auto infos = co_await find_sensors(store, comparison.runs, options.sensor_names);
  if (!infos) co_return std::unexpected(infos.error());
  const auto baseline = co_await find_baseline(store, run, options);
  if (!baseline) co_return std::unexpected(baseline.error());
  comparison.runs.insert(comparison.runs.end(), baseline->begin(), baseline->end());
  if (options.trace_points > 0) {
    const std::int64_t duration_ns =
        std::max(run.to.ns - run.from.ns, comparison.baseline_duration_ns());
    comparison.bucket_ns = duration_ns / static_cast<std::int64_t>(options.trace_points) + 1;
  }
  sensors::RunSummaryQuery query{"", comparison.runs, comparison.bucket_ns, options.trace_points};
  for (const sensors::SensorInfo& info : *infos) {
    query.sensor = info.name;
    const auto answer = co_await sensors::summarize_runs(store, query);
    if (!answer) co_return std::unexpected(answer.error());
    comparison.add(*answer, infos->size());
  }
  co_return comparison;
}

}  // namespace cohort::services::run_review

/// Reads the statistics of several runs and sensors.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>

#include "services/clients/run_review/api.h"

namespace cohort::services::run_review {

namespace {

/// Appends copies of `row` for the whole run and for each recipe step.
void add_rows(StatisticsRow row, const sensors::Run& run, const sensors::RunSummary& summary,
              std::vector<StatisticsRow>& rows) {
  const bool is_usable = !summary.is_pending && summary.bad == 0 && summary.overall.count > 0;
  row.is_trace_expired = summary.is_expired;
  const auto add = [&](const std::string& step, bool has_gap) {
    row.step = step;
    row.statistics = summary.find(run, step);
    row.statistics.has_gap = row.statistics.has_gap || has_gap;
    row.is_complete = is_usable && !row.statistics.has_gap;
    rows.push_back(row);
  };
  add("", summary.has_gap);
  // Members of release 0.3 do not say which steps a gap affects.
  const bool affects_all_steps =
      summary.has_gap && std::ranges::none_of(summary.steps, &sensors::RunStatistics::has_gap);
  for (const sensors::RecipeStep& step : run.recipe_steps) add(step.name, affects_all_steps);
}

}  // namespace

task::Task<Result<std::vector<sensors::SensorInfo>>> find_sensors(sensors::Client store,
                                                                  std::vector<sensors::Run> runs,
                                                                  std::vector<std::string> names) {
  const auto listed = co_await store.sensors();
  if (!listed) co_return std::unexpected(listed.error());
  std::set<std::string> stations;
  WallTime first{sensors::limits::kTimeNs};
  for (const sensors::Run& run : runs) {
    stations.insert(run.station);
    first = std::min(first, run.from);
  }
  std::vector<sensors::SensorInfo> infos;
  for (const sensors::ListedSensor& each : *listed) {
    const bool was_retired = each.is_over && (!each.newest || each.newest->time < first);
    const bool is_selected =
        names.empty() ? !was_retired : std::ranges::find(names, each.info.name) != names.end();
    if (is_selected && stations.contains(each.info.station)) infos.push_back(each.info);
  }
  for (const std::string& name : names) {
    if (std::ranges::find(infos, name, &sensors::SensorInfo::name) != infos.end()) continue;
    co_return make_error(
        Errc::kRefused,
        fmt::format("there is no sensor '{}' at {}; 'cohort history' lists the sensors", name,
                    fmt::join(stations, ", ")));
  }
  co_return infos;
}

task::Task<Result<std::vector<StatisticsRow>>> read_statistics(
    sensors::Client store, std::vector<sensors::Run> runs, std::vector<sensors::SensorInfo> infos) {
  std::map<std::string, std::vector<std::size_t>> runs_by_station;
  std::size_t row_count = 0;
  for (std::size_t i = 0; i < runs.size(); ++i) {
    runs_by_station[runs[i].station].push_back(i);
    const auto sensor_count =
        std::ranges::count(infos, runs[i].station, &sensors::SensorInfo::station);
    row_count += (1 + runs[i].recipe_steps.size()) * static_cast<std::size_t>(sensor_count);
  }
  if (row_count > kMaxStatisticsRows) {
    co_return make_error(
        Errc::kLimit,
        fmt::format(
            "the statistics have {} rows, but the maximum is {}; select fewer runs or sensors",
            row_count, kMaxStatisticsRows));
  }
  std::vector<std::vector<StatisticsRow>> rows_by_run(runs.size());
  for (std::size_t sensor = 0; sensor < infos.size(); ++sensor) {
    const std::vector<std::size_t>& indices = runs_by_station[infos[sensor].station];
    sensors::RunSummaryQuery query;
    query.sensor = infos[sensor].name;
    for (const std::size_t index : indices) query.runs.push_back(runs[index]);
    const auto answer = co_await sensors::summarize_runs(store, std::move(query));
    if (!answer) co_return std::unexpected(answer.error());
    for (std::size_t i = 0; i < indices.size(); ++i) {
      const StatisticsRow row{indices[i], sensor, "", {}};
      add_rows(row, runs[indices[i]], answer->summaries[i], rows_by_run[indices[i]]);
    }
  }
  std::vector<StatisticsRow> all;
  for (auto& rows : rows_by_run) std::ranges::move(rows, std::back_inserter(all));
  co_return all;
}

task::Task<Result<WallTime>> find_horizon(sensors::Client store,
                                          const std::vector<StatisticsRow>* rows,
                                          std::vector<sensors::SensorInfo> infos) {
  const auto expired = std::ranges::find_if(*rows, &StatisticsRow::is_expired);
  if (expired == rows->end()) co_return WallTime{};
  co_return co_await store.horizon(infos[expired->sensor].name);
}

}  // namespace cohort::services::run_review

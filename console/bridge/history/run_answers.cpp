#include "console/bridge/history/run_answers.h"

#include <QObject>
#include <algorithm>
#include <sstream>

#include "console/bridge/convert/plant_reading.h"
#include "services/catalog/text_list.h"
#include "services/clients/run_review/api.h"
#include "services/clients/scheduling/api.h"

namespace cohort::console {

RunInfo runInfoFrom(const sensors::Run& run) {
  // The name of a plant's own run is an internal key, so its description omits it.
  const std::size_t start = run.route_step == 0 ? 0 : run.name.size() + 1;
  return {textFrom(run.name),
          textFrom(run.station),
          textFrom(run.lot_names().empty() ? run.label : run.lot_names()),
          textFrom(run.describe().substr(start)),
          {run.from.ns, run.to.ns}};
}

namespace {

namespace run_review = services::run_review;

constexpr std::size_t kComparedTracePoints = 400;
constexpr std::streamoff kMaxRunExportBytes = 256'000'000;

RunValues runValuesFrom(const sensors::RunStatistics& values) {
  if (values.count == 0) return {};
  return {qint64(values.count), values.mean, values.min, values.max,
          values.count > 1 ? std::optional(values.deviation) : std::nullopt};
}

QString deviatingDurationText(const std::optional<sensors::Score>& score) {
  if (!score || score->verdict != sensors::Verdict::kDeviates) return {};
  const QString subject = score->step.empty() ? QObject::tr("Duration")
                                              : QObject::tr("Step %1").arg(textFrom(score->step));
  return QObject::tr("%1: %2 s, baseline %3 s")
      .arg(subject, QString::number(score->value.value_or(0), 'f', 1),
           QString::number(score->baseline_value.value_or(0), 'f', 1));
}

/// See RunComparison::referenceArguments.
services::catalog::Arguments referenceArgumentsOf(const sensors::Comparison& comparison) {
  const sensors::Run& own = comparison.runs.front();
  services::catalog::Arguments arguments{{"station", own.station}};
  if (!own.recipe.empty()) arguments["recipe"] = own.recipe;
  if (comparison.reference) return arguments;
  if (comparison.runs.size() <= sensors::kMinBaselineRuns) return {};
  const sensors::Run& first = comparison.runs[1];
  const sensors::Run& last = comparison.runs.back();
  arguments["first_run"] = first.name;
  arguments["last_run"] = last.name;
  std::vector<sensors::Run> unusual = comparison.left_out;
  if (comparison.is_flagged()) unusual.push_back(own);
  std::vector<std::string> excluded;
  for (const sensors::Run& run : unusual) {
    if (first.to <= run.to && run.to <= last.to) excluded.push_back(run.name);
  }
  if (!excluded.empty()) arguments["exclude"] = services::catalog::join_list(excluded);
  return arguments;
}

RunComparison runComparisonFrom(const sensors::Comparison& comparison) {
  RunComparison result;
  result.result = textFrom(comparison.result_text());
  result.baseline = textFrom(comparison.baseline_text());
  result.duration = deviatingDurationText(comparison.duration);
  result.hasReference = comparison.reference.has_value();
  result.baselineDurationNs = comparison.baseline_duration_ns();
  result.expiredBeforeNs = comparison.expired_before.ns;
  result.bucketSeconds = double(comparison.bucket_ns) / 1e9;
  for (const sensors::Run& run : comparison.runs) result.runs.append(runInfoFrom(run));
  const sensors::Run& run = comparison.runs.front();
  for (const sensors::RecipeStep& step : run.recipe_steps) {
    result.steps.append({double(step.from.ns - run.from.ns) / 1e9, textFrom(step.name)});
  }
  for (const sensors::SensorComparison& each : comparison.sensors) {
    ComparedSensor& sensor = result.sensors.emplace_back();
    sensor.name = textFrom(each.sensor.name);
    sensor.unit = textFrom(each.sensor.unit);
    sensor.result = textFrom(each.result_text());
    sensor.deviates = each.score.verdict == sensors::Verdict::kDeviates;
    sensor.feature = textFrom(std::string(to_string(each.score.feature)));
    sensor.step = textFrom(each.score.step);
    sensor.isTraceExpired = each.is_trace_expired;
    sensor.expiredBaselineTraces = int(each.expired_baseline_traces);
    sensor.distance = each.score.distance;
    sensor.limit = each.score.limit.value_or(0);
    for (const auto& [value, band] : each.trace) {
      sensor.trace.append(band ? ComparedSensor::Point{value, band->median, band->low, band->high}
                               : ComparedSensor::Point{value, std::nullopt});
    }
    for (const sensors::RunStatistics& values : each.statistics)
      sensor.values.append(runValuesFrom(values));
  }
  return result;
}

task::Task<Result<sensors::RunsAnswer>> findRuns(
    Past past, sensors::RunsQuery query, std::optional<run_review::NameReuse>* reuse = nullptr) {
  if (past.isLog) co_return co_await past.store.ask(query);
  if (past.plant == nullptr)
    co_return make_error(Errc::kRefused, "recordings contain no runs; connect to a plant");
  const Result<void> supported = co_await sensors::check_runs_supported(*past.plant);
  if (!supported) co_return std::unexpected(supported.error());
  run_review::Lineage lineage;
  if (!query.lot.empty()) lineage = co_await run_review::find_lineage(*past.plant, query.lot);
  if (!lineage.is_complete)
    co_return make_error(Errc::kRefused, "the scheduling service is not responding");
  auto found = co_await run_review::find_runs(past.store, query, lineage);
  if (found && reuse != nullptr) *reuse = run_review::find_name_reuse(found->runs, lineage);
  co_return found;
}

task::Task<Result<sensors::Run>> findLotRun(Past past, RunComparisonQuery query) {
  using services::scheduling::LotDetail;
  const sensors::RunsQuery search{.lot = query.lot.toStdString(),
                                  .route_step = std::uint32_t(query.step)};
  auto found = co_await findRuns(past, search);
  if (!found) co_return std::unexpected(found.error());
  LotDetail::Question lot;
  lot.lot = search.lot;
  auto detail = co_await services::scheduling::ask<LotDetail>(*past.plant, lot);
  if (!detail) co_return std::unexpected(detail.error());
  std::erase_if(detail->history,
                [&query](const LotDetail::Step& step) { return step.step != query.step; });
  const auto pass =
      std::ranges::min_element(detail->history, {}, [&query](const LotDetail::Step& step) {
        return std::abs(step.started_ms - query.trackInMs);
      });
  if (pass != detail->history.end()) {
    std::erase_if(found->runs, [pass](const sensors::Run& run) {
      return run_review::order_number(run) != pass->order;
    });
  }
  if (!found->runs.empty()) co_return found->runs.back();
  if (found->loss) co_return make_error(Errc::kRefused, found->loss->describe());
  if (found->expired_before.ns > 0) {
    co_return make_error(Errc::kRefused, "no matching run of lot " + search.lot + " was found; " +
                                             sensors::expiry_text("runs", found->expired_before));
  }
  co_return make_error(
      Errc::kRefused,
      "no matching run of lot " + search.lot +
          " was recorded; a run is recorded at track-out, if the sensor store is running");
}

task::Task<Result<sensors::Run>> findStationRun(Past past, RunComparisonQuery query) {
  sensors::RunsQuery search{.station = query.station.toStdString(),
                            .name = query.run.toStdString(),
                            .after = {query.atNs - 1},
                            .limit = 1,
                            .newest = false};
  const auto next = co_await findRuns(past, search);
  if (!next) co_return std::unexpected(next.error());
  if (!next->runs.empty() && next->runs.front().from.ns <= query.atNs) co_return next->runs.front();
  search.to = std::exchange(search.after, {});
  search.newest = true;
  const auto previous = co_await past.store.ask(search);
  if (!previous) co_return std::unexpected(previous.error());
  if (previous->loss) co_return make_error(Errc::kRefused, previous->loss->describe());
  if (!previous->runs.empty()) co_return previous->runs.front();
  if (previous->expired_before.ns > 0) {
    co_return make_error(Errc::kRefused, sensors::expiry_text("runs", previous->expired_before));
  }
  co_return make_error(Errc::kRefused,
                       search.station + " has no completed run at or before this time");
}

}  // namespace

task::Task<Result<RunComparison>> readRunComparison(Past past, RunComparisonQuery query) {
  const auto find = query.lot.isEmpty() ? findStationRun : findLotRun;
  const Result<sensors::Run> run = co_await find(past, query);
  if (!run) co_return std::unexpected(run.error());
  const run_review::CompareOptions options{.trace_points = kComparedTracePoints};
  const auto comparison = co_await run_review::compare(past.store, *run, options);
  if (!comparison) co_return std::unexpected(comparison.error());
  RunComparison result = runComparisonFrom(*comparison);
  if (past.plant != nullptr) result.referenceArguments = referenceArgumentsOf(*comparison);
  co_return result;
}

task::Task<Result<RunExport>> readRunExport(Past past, RunExportQuery query) {
  const auto format = table::format_of(query.fileName.toStdString());
  if (!format) co_return std::unexpected(format.error());
  const sensors::RunsQuery search{.station = query.station.toStdString(),
                                  .after = {query.span.fromNs - 1},
                                  .to = {query.span.toNs}};
  const auto found = co_await findRuns(past, search);
  if (!found) co_return std::unexpected(found.error());
  run_review::ExportOptions options;
  for (const sensors::Run& run : found->runs) {
    if (query.runs.contains(textFrom(run.name))) options.runs.push_back(run);
  }
  if (std::ssize(options.runs) != query.runs.size()) {
    co_return make_error(Errc::kRefused,
                         "some of the runs were not found; use 'cohort history export'");
  }
  options.format = *format;
  std::int64_t guardedCells = 0;
  options.csv.guarded_cells = &guardedCells;
  if (query.layout == RunExportQuery::Layout::kWide)
    options.layout = run_review::ExportLayout::kWide;
  if (query.layout == RunExportQuery::Layout::kStatistics)
    options.layout = run_review::ExportLayout::kStatistics;
  WallTime horizon;
  options.expired_before = &horizon;
  std::ostringstream out;
  options.on_progress = [&out](std::size_t) -> Result<void> {
    if (out.tellp() <= kMaxRunExportBytes) return {};
    return make_error(Errc::kLimit, "the file would exceed 256 MB; use 'cohort history export'");
  };
  const auto rows = co_await run_review::export_runs(past.store, options, &out);
  if (!rows) co_return std::unexpected(rows.error());
  co_return RunExport{QByteArray::fromStdString(std::move(out).str()), guardedCells, horizon.ns};
}

task::Task<Result<LotRuns>> readLotRuns(Past past, LotRunsQuery query) {
  const sensors::RunsQuery search{.lot = query.lot.toStdString()};
  std::optional<run_review::NameReuse> reuse;
  const auto found = co_await findRuns(past, search, &reuse);
  if (!found) co_return std::unexpected(found.error());
  const std::vector<std::string> allSensors;
  const auto infos = co_await run_review::find_sensors(past.store, found->runs, allSensors);
  if (!infos) co_return std::unexpected(infos.error());
  const auto rows = co_await run_review::read_statistics(past.store, found->runs, *infos);
  if (!rows) co_return std::unexpected(rows.error());
  LotRuns result;
  if (found->loss) result.warnings += textFrom(found->loss->describe());
  if (reuse) result.warnings += textFrom(reuse->describe(search.lot));
  for (const sensors::Run& run : found->runs) result.runs.emplace_back().first = runInfoFrom(run);
  for (const run_review::StatisticsRow& row : *rows) {
    if (!row.step.empty()) continue;
    const sensors::SensorInfo& sensor = (*infos)[row.sensor];
    result.runs[qsizetype(row.run)].second.append(
        LotRuns::Row{textFrom(sensor.name), textFrom(sensor.unit), runValuesFrom(row.statistics),
                     row.is_complete, row.is_expired()});
  }
  co_return result;
}

}  // namespace cohort::console

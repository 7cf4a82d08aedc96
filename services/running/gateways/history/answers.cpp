#include "services/running/gateways/history/answers.h"

#include <fmt/format.h>

#include <algorithm>
#include <nlohmann/json.hpp>
#include <set>
#include <span>
#include <utility>

#include "services/running/gateways/history/names.h"
#include "services/running/gateways/history/samples.h"

namespace cohort::services::gateways {
namespace {

using aggregate::Function;
using influxql::Statement;
using nlohmann::json;

/// Latest timestamp that the store accepts.
constexpr WallTime kLastTime{sensors::limits::kTimeNs - 1};

/// Returns the tags that a WHERE condition can test.
std::map<std::string, std::string> described(const sensors::SensorInfo& sensor) {
  std::map<std::string, std::string> all = tags_of(sensor);
  all["unit"] = sensor.unit;
  return all;
}

/// Returns the store's aggregate function for the term, if one exists.
std::optional<Function> function_of(const influxql::Term& term) {
  static const std::map<std::string, Function, std::less<>> kFunctions{
      {"mean", Function::kAverage},
      {"sum", Function::kAverage},
      {"min", Function::kMinimum},
      {"max", Function::kMaximum},
      {"first", Function::kStart},
      {"last", Function::kEnd},
      {"count", Function::kCount},
      {"spread", Function::kRange},
      {"stddev", Function::kStandardDeviation}};
  const auto known = kFunctions.find(term.function);
  if (known == kFunctions.end() || term.field != "value") return std::nullopt;
  return known->second;
}

bool is_aggregated_by_store(const Statement& statement) {
  const auto is_known = [](const influxql::Term& term) { return function_of(term).has_value(); };
  return std::ranges::all_of(statement.terms, is_known) && !statement.where.asks_for_fields();
}

/// Computes the term's value from the store's aggregate for a bucket that contains `count`
/// readings.
std::optional<double> value_of(const influxql::Term& term, double count,
                               const aggregate::Value& value) {
  if (count == 0 || !value.value) return std::nullopt;
  if (term.function == "stddev") {
    return deviation_of(static_cast<std::uint64_t>(count), *value.value);
  }
  return term.function == "sum" ? *value.value * count : *value.value;
}

/// Extends the time range by one bucket for a transform's first result. InfluxDB adds only one
/// bucket for a moving average too, whatever its window.
void add_transform_margin(const Statement& statement, WallTime& from, WallTime& to) {
  if (!statement.stretches || statement.transform.kind == influxql::Transform::Kind::kNone) return;
  const std::int64_t margin_ns = std::min(statement.stretches->step_ns, kLastTime.ns);
  if (statement.newest_first) {
    to.ns = std::min(to.ns + margin_ns, kLastTime.ns);
  } else {
    from.ns = std::max<std::int64_t>(from.ns - margin_ns, 0);
  }
}

std::unexpected<Error> too_many(std::size_t max, const char* what) {
  return make_error(
      Errc::kLimit,
      fmt::format("more than {} {}; narrow the time range or use GROUP BY time(...)", max, what));
}

}  // namespace

task::Task<Result<HistoryAnswers::Sensors>> HistoryAnswers::matching(Statement statement) const {
  auto sensors = co_await store_.sensors();
  if (!sensors) co_return std::unexpected(sensors.error());
  std::erase_if(*sensors, [&statement](const sensors::ListedSensor& each) {
    return !statement.where.holds(described(each.info));
  });
  co_return std::move(*sensors);
}

task::Task<Result<json>> HistoryAnswers::answer(Statement statement, std::string epoch,
                                                WallTime* expired_before) const {
  const json nothing = json::array();
  const bool is_ours =
      statement.measurement.empty() || statement.measurement == influxql::kMeasurement;
  if (!is_ours) co_return nothing;
  if (statement.kind == Statement::Kind::kSelect) {
    co_return co_await select(std::move(statement), std::move(epoch), expired_before);
  }
  std::vector<sensors::SensorInfo> known;
  const bool is_conditional = !statement.where.parts.empty();
  if (is_conditional || statement.kind == Statement::Kind::kTagValues) {
    const auto sensors = co_await matching(statement);
    if (!sensors) co_return std::unexpected(sensors.error());
    for (const sensors::ListedSensor& each : *sensors) known.push_back(each.info);
    if (known.empty()) co_return nothing;
  }
  co_return names_json(statement, known);
}

task::Task<Result<json>> HistoryAnswers::select(Statement statement, std::string epoch,
                                                WallTime* expired_before) const {
  auto sensors = co_await matching(statement);
  if (!sensors) co_return std::unexpected(sensors.error());
  if (sensors->size() > kSeries) {
    co_return make_error(
        Errc::kLimit,
        fmt::format("{} sensors match, but the maximum is {}; filter with WHERE \"sensor\" = '...'",
                    sensors->size(), kSeries));
  }
  Selection selection{.statement = std::move(statement), .from = {}, .to = {}, .sensors = {}};
  const Statement& asked = selection.statement;
  selection.sensors = std::move(*sensors);
  selection.from = std::max(asked.from.value_or(WallTime{}), WallTime{});
  // Bucketed queries end at the current time by default. Raw queries do not, because readings may
  // have future timestamps.
  selection.to = std::min(asked.to.value_or(asked.stretches ? now_() : kLastTime), kLastTime);
  add_transform_margin(asked, selection.from, selection.to);
  const json nothing = json::array();
  if (selection.sensors.empty() || selection.to < selection.from) co_return nothing;
  auto edges = co_await this->edges(selection);
  if (!edges) co_return std::unexpected(edges.error());
  if (expired_before != nullptr) *expired_before = selection.expired_before;
  if (edges->empty()) co_return nothing;
  selection.edges = std::move(*edges);
  if (selection.edges.size() * selection.sensors.size() > kRows + kSeries) {
    co_return too_many(kRows, "time buckets across all sensors");
  }
  auto all =
      is_aggregated_by_store(asked) ? co_await aggregated(selection) : co_await sampled(selection);
  if (!all) co_return std::unexpected(all.error());
  json answered = json::array();
  std::size_t passed = 0;
  for (Series& each : *all) {
    if (expired_before != nullptr) *expired_before = std::max(*expired_before, each.expired_before);
    const std::vector<SeriesRow> rows = shaped(std::move(each.rows), asked, each.expired_before);
    if (rows.empty() || passed++ < asked.series.offset) continue;
    if (asked.series.limit && answered.size() == *asked.series.limit) break;
    answered.push_back(series_json(tags_of(each.sensor), asked, rows, epoch));
  }
  co_return answered;
}

/// If the query has no lower time bound, the buckets start at the first reading.
task::Task<Result<std::vector<WallTime>>> HistoryAnswers::edges(Selection& selection) const {
  const Statement& statement = selection.statement;
  const WallTime end{selection.to.ns + 1};
  if (!statement.stretches) co_return std::vector<WallTime>{selection.from, end};
  WallTime from = selection.from;
  if (!statement.from) {
    sensors::AggregateQuery question;
    question.functions = {Function::kStart};
    question.to = end;
    question.step_ns = end.ns;
    question.any_quality = true;
    for (const sensors::ListedSensor& each : selection.sensors) {
      question.sensors.push_back(each.info.name);
    }
    const auto answer = co_await store_.ask(question);
    if (!answer) co_return std::unexpected(answer.error());
    selection.expired_before =
        std::max(answer->expired_before.readings, answer->expired_before.results);
    from = end;
    for (const aggregate::Value& value : answer->values) {
      if (value.value) from = std::min(from, value.time);
    }
    if (from == end) co_return std::vector<WallTime>();
  }
  co_return edges_of(*statement.stretches, statement.zone.get(), from, selection.to);
}

task::Task<Result<HistoryAnswers::AllSeries>> HistoryAnswers::aggregated(
    const Selection& selection) const {
  const Statement& statement = selection.statement;
  sensors::AggregateQuery question;
  question.any_quality = true;
  question.functions.push_back(Function::kCount);
  for (const influxql::Term& term : statement.terms) {
    question.functions.push_back(function_of(term).value_or(Function::kCount));
  }
  for (const sensors::ListedSensor& each : selection.sensors) {
    question.sensors.push_back(each.info.name);
  }
  AllSeries all;
  std::vector<Part> parts = parts_of(selection.edges, selection.from, selection.to);
  // Query the newest range first, to get the current unit of a sensor whose unit has changed.
  std::ranges::reverse(parts);
  for (const Part& part : parts) {
    question.from = part.from;
    question.to = part.to;
    question.step_ns = part.step_ns;
    const auto answer = co_await store_.ask(question);
    if (!answer) co_return std::unexpected(answer.error());
    if (all.empty()) {
      for (const sensors::SensorInfo& sensor : answer->sensors) {
        Series& series = all.emplace_back(Series{sensor, {}});
        const std::vector<std::optional<double>> nothing(statement.terms.size());
        for (std::size_t i = 0; i + 1 < selection.edges.size(); ++i) {
          series.rows.push_back({selection.edges[i], nothing});
        }
      }
    }
    take(question, *answer, statement, part.first, all);
  }
  co_return all;
}

void HistoryAnswers::take(const sensors::AggregateQuery& question,
                          const sensors::AggregateAnswer& answer, const Statement& statement,
                          std::size_t first, AllSeries& series) {
  const std::size_t width = question.functions.size();
  const std::size_t steps = question.stretches();
  std::span<const aggregate::Value> rest(answer.values);
  for (std::size_t i = 0; i < answer.sensors.size() && rest.size() >= steps * width; ++i) {
    // Readings in a different unit belong to a separate series.
    const bool is_same = answer.sensors[i] == series[i].sensor;
    series[i].expired_before = std::max(
        series[i].expired_before, answer.expired_before[sensors::class_of(answer.sensors[i])]);
    for (std::size_t step = 0; step < steps; ++step, rest = rest.subspan(width)) {
      if (!is_same) continue;
      SeriesRow& row = series[i].rows[first + step];
      const double count = rest.front().value.value_or(0);
      for (std::size_t j = 0; j < statement.terms.size(); ++j) {
        row.values[j] = value_of(statement.terms[j], count, rest[j + 1]);
      }
      const bool has_own_time =
          !statement.stretches && row.values.size() == 1 && is_selector(statement.terms.front());
      if (has_own_time && row.values.front()) row.time = rest[1].time;
    }
  }
}

task::Task<Result<HistoryAnswers::AllSeries>> HistoryAnswers::sampled(Selection& selection) const {
  AllSeries all;
  std::size_t rows = 0;
  for (const sensors::ListedSensor& sensor : selection.sensors) {
    auto series = co_await rows_of(selection, sensor);
    if (!series) co_return std::unexpected(series.error());
    rows += series->rows.size();
    if (rows > kRows) co_return too_many(kRows, "readings");
    all.push_back(std::move(*series));
  }
  co_return all;
}

task::Task<Result<HistoryAnswers::Series>> HistoryAnswers::rows_of(
    Selection& selection, sensors::ListedSensor sensor) const {
  const Statement& statement = selection.statement;
  Wanted wanted{kRows + 1, false};
  if (statement.is_raw() && statement.rows.limit) {
    wanted.rows = std::min(kRows, statement.rows.offset) + std::min(kRows, *statement.rows.limit) +
                  statement.transform.window - 1;
    if (statement.newest_first) co_return co_await latest_rows(selection, sensor, wanted.rows);
  }
  const sensors::ReadingsQuery question{sensor.info.name, selection.from, selection.to};
  co_return co_await read(selection, question, wanted);
}

task::Task<Result<HistoryAnswers::Series>> HistoryAnswers::latest_rows(Selection& selection,
                                                                       sensors::ListedSensor sensor,
                                                                       std::size_t wanted) const {
  constexpr std::int64_t kGrowthFactor = 8;
  std::int64_t width_ns = 60'000'000'000;
  WallTime to = selection.to;
  if (sensor.newest) to = std::min(to, sensor.newest->time);
  Series all{sensor.info, {}};
  for (bool is_first = true; all.rows.size() < wanted && to >= selection.from; is_first = false) {
    const WallTime from{std::max(selection.from.ns, to.ns - width_ns)};
    const sensors::ReadingsQuery question{sensor.info.name, from, to};
    const Wanted more{wanted - all.rows.size(), true};
    auto series = co_await read(selection, question, more);
    if (!series) co_return series;
    if (is_first) all.sensor = series->sensor;
    // Earlier readings in a different unit belong to a separate series.
    if (series->sensor != all.sensor) break;
    all.rows.insert(all.rows.begin(), series->rows.begin(), series->rows.end());
    all.expired_before = series->expired_before;
    to.ns = from.ns - 1;
    width_ns = std::min(width_ns, kLastTime.ns / kGrowthFactor) * kGrowthFactor;
  }
  const bool are_all_retained =
      all.rows.size() >= wanted && !all.rows.empty() && all.rows.front().time >= all.expired_before;
  if (are_all_retained) all.expired_before = {};
  co_return all;
}

task::Task<Result<HistoryAnswers::Series>> HistoryAnswers::read(Selection& selection,
                                                                sensors::ReadingsQuery question,
                                                                Wanted wanted) const {
  const Statement& statement = selection.statement;
  std::optional<SampleReader> reader;
  Series series;
  for (bool more = true; more;) {
    const auto page = co_await store_.ask(question);
    if (!page) co_return std::unexpected(page.error());
    if (!reader) {
      series.sensor = page->sensor;
      reader.emplace(statement, described(page->sensor), selection.edges);
    }
    series.expired_before = std::max(series.expired_before, page->expired_before);
    selection.read += page->readings.size();
    if (selection.read > kMaxScannedReadings)
      co_return too_many(kMaxScannedReadings, "readings to scan");
    for (const sensors::Reading& reading : page->readings) reader->take(reading);
    more = question.go_on(*page) && (wanted.is_latest || reader->rows() < wanted.rows);
    if (wanted.is_latest) reader->keep_last(wanted.rows);
  }
  series.rows = reader->finish();
  co_return series;
}

}  // namespace cohort::services::gateways

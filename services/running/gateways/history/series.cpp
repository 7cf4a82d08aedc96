#include "services/running/gateways/history/series.h"

#include <fmt/chrono.h>

#include <algorithm>
#include <cmath>
#include <deque>
#include <nlohmann/json.hpp>
#include <utility>

namespace cohort::services::gateways {
namespace {

using influxql::Fill;
using nlohmann::json;

json time_json(WallTime time, const std::string& epoch) {
  static const std::map<std::string, std::int64_t, std::less<>> kUnits{{"ns", 1},
                                                                       {"u", 1'000},
                                                                       {"us", 1'000},
                                                                       {"ms", 1'000'000},
                                                                       {"s", 1'000'000'000},
                                                                       {"m", 60'000'000'000},
                                                                       {"h", 3'600'000'000'000}};
  const auto unit = kUnits.find(epoch);
  if (unit != kUnits.end()) return time.ns / unit->second;
  const std::tm whole = fmt::gmtime(std::time_t{time.ns / 1'000'000'000});
  return fmt::format("{:%FT%T}.{:09}Z", whole, time.ns % 1'000'000'000);
}

bool has_no_value(const SeriesRow& row) {
  return std::ranges::none_of(row.values, [](const auto& value) { return value.has_value(); });
}

bool is_expired(const SeriesRow& row, WallTime horizon) {
  return horizon.ns > 0 && row.time < horizon;
}

/// InfluxDB has such values as integers, and fills with integers too.
bool is_whole(const influxql::Term& term) {
  const bool is_mean =
      term.function == "mean" || term.function == "median" || term.function == "stddev";
  const bool is_whole_field = term.field != "value" && term.field != "value_error";
  return term.function == "count" || (is_whole_field && !is_mean);
}

/// The values of one term, in the order of the answer.
void fill_term(std::vector<SeriesRow>& rows, std::size_t term, const influxql::Statement& made,
               WallTime horizon) {
  const bool is_count = made.terms[term].function == "count";
  const auto written = [whole = is_whole(made.terms[term])](double value) {
    return whole ? std::trunc(value) : value;
  };
  std::size_t known = rows.size();  // the last row with a value
  for (std::size_t i = 0; i < rows.size(); ++i) {
    if (is_expired(rows[i], horizon)) continue;
    std::optional<double>& value = rows[i].values[term];
    if (value && made.fill == Fill::kLinear && known < i) {
      const double first = *rows[known].values[term];
      const double slope = (*value - first) / static_cast<double>(i - known);
      for (std::size_t j = known + 1; j < i; ++j) {
        rows[j].values[term] = written(first + slope * static_cast<double>(j - known));
      }
    }
    if (value) known = i;
    if (value || made.fill == Fill::kLinear) continue;
    if (made.fill == Fill::kPrevious && known < i) value = rows[known].values[term];
    if (made.fill == Fill::kNumber) value = written(made.fill_number);
    if (made.fill == Fill::kNull && is_count) value = 0;
  }
}

/// Replaces one term's values with their transform. Like InfluxDB, skips missing values and works
/// in the order of the answer, so ORDER BY time DESC reverses the sign of a difference.
void transform_term(std::vector<SeriesRow>& rows, std::size_t term,
                    const influxql::Statement& statement, WallTime horizon) {
  using Kind = influxql::Transform::Kind;
  const influxql::Transform& transform = statement.transform;
  const std::int64_t default_unit_ns =
      statement.stretches ? statement.stretches->step_ns : 1'000'000'000;
  const auto unit_ns =
      static_cast<double>(transform.unit_ns > 0 ? transform.unit_ns : default_unit_ns);
  std::deque<std::pair<WallTime, double>> window;
  double sum = 0;
  for (SeriesRow& row : rows) {
    std::optional<double>& result = row.values[term];
    if (is_expired(row, horizon)) result.reset();
    if (!result) continue;
    const double value = *std::exchange(result, std::nullopt);
    window.emplace_back(row.time, value);
    sum += value;
    if (window.size() < transform.window) continue;
    const auto [first_time, first_value] = window.front();
    result = transform.kind == Kind::kMovingAverage ? sum / static_cast<double>(window.size())
                                                    : value - first_value;
    if (transform.kind == Kind::kDerivative) {
      *result /= static_cast<double>(std::abs(row.time.ns - first_time.ns)) / unit_ns;
    }
    sum -= first_value;
    window.pop_front();
  }
}

std::optional<double> calculated(const influxql::Step& step, double left, double right) {
  using StepKind = influxql::Step::Kind;
  switch (step.kind) {
    case StepKind::kAdd:
      return left + right;
    case StepKind::kSubtract:
      return left - right;
    case StepKind::kMultiply:
      return left * right;
    case StepKind::kDivide:  // InfluxDB's answer
      return right == 0 ? 0 : left / right;
    default:
      return right == 0 ? std::nullopt : std::optional(std::fmod(left, right));
  }
}

std::optional<double> column_of(const influxql::Column& column, const SeriesRow& row) {
  using StepKind = influxql::Step::Kind;
  std::vector<std::optional<double>> stack;
  for (const influxql::Step& step : column.steps) {
    if (step.kind == StepKind::kTerm) {
      stack.push_back(row.values[step.term]);
    } else if (step.kind == StepKind::kNumber) {
      stack.emplace_back(step.number);
    } else {
      const std::optional<double> right = stack.back();
      stack.pop_back();
      std::optional<double>& left = stack.back();
      left = left && right ? calculated(step, *left, *right) : std::nullopt;
    }
  }
  return stack.back();
}

}  // namespace

std::vector<SeriesRow> shaped(std::vector<SeriesRow> rows, const influxql::Statement& statement,
                              WallTime expired_before) {
  if (!statement.stretches || statement.fill == Fill::kNone) std::erase_if(rows, has_no_value);
  const auto first = std::ranges::find_if_not(rows, has_no_value);
  if (first == rows.end()) return {};
  // Without a bound the stretches begin with the first reading.
  if (!statement.from) rows.erase(rows.begin(), first);
  if (statement.newest_first) std::ranges::reverse(rows);
  for (std::size_t i = 0; statement.stretches && i < statement.terms.size(); ++i) {
    if (statement.fill != Fill::kNone) fill_term(rows, i, statement, expired_before);
  }
  if (statement.transform.kind != influxql::Transform::Kind::kNone) {
    for (std::size_t i = 0; i < statement.terms.size(); ++i)
      transform_term(rows, i, statement, expired_before);
    std::erase_if(rows, has_no_value);
  }
  const std::size_t begin = std::min(statement.rows.offset, rows.size());
  rows.erase(rows.begin(), rows.begin() + static_cast<std::ptrdiff_t>(begin));
  if (statement.rows.limit && rows.size() > *statement.rows.limit) {
    rows.resize(*statement.rows.limit);
  }
  for (SeriesRow& row : rows) {
    std::vector<std::optional<double>> columns;
    columns.reserve(statement.columns.size());
    for (const influxql::Column& column : statement.columns) {
      columns.push_back(column_of(column, row));
    }
    row.values = std::move(columns);
  }
  return rows;
}

json series_json(const std::map<std::string, std::string>& tags,
                 const influxql::Statement& statement, const std::vector<SeriesRow>& rows,
                 const std::string& epoch) {
  json columns = json::array({"time"});
  for (const influxql::Column& column : statement.columns) columns.push_back(column.name);
  json values = json::array();
  for (const SeriesRow& row : rows) {
    json line = json::array({time_json(row.time, epoch)});
    for (const auto& value : row.values) {
      line.push_back(value && std::isfinite(*value) ? json(*value) : json());
    }
    values.push_back(std::move(line));
  }
  return {
      {"name", influxql::kMeasurement}, {"tags", tags}, {"columns", columns}, {"values", values}};
}

}  // namespace cohort::services::gateways

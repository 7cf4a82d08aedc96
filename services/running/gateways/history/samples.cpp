#include "services/running/gateways/history/samples.h"

#include <algorithm>
#include <cmath>
#include <limits>
#include <utility>

namespace cohort::services::gateways {
namespace {

using aggregate::Point;
using aggregate::Values;

double median_of(const std::vector<Point>& sorted) {
  const std::size_t middle = sorted.size() / 2;
  return sorted.size() % 2 == 1 ? sorted[middle].value
                                : (sorted[middle - 1].value + sorted[middle].value) / 2;
}

/// Returns the percentile by the nearest-rank method.
std::optional<Point> percentile_of(const std::vector<Point>& sorted, double percent) {
  const double rank = std::floor(static_cast<double>(sorted.size()) * percent / 100 + 0.5) - 1;
  if (rank < 0 || rank >= static_cast<double>(sorted.size())) return std::nullopt;
  return sorted[static_cast<std::size_t>(rank)];
}

}  // namespace

double deviation_of(std::uint64_t count, double deviation) {
  return count < 2 ? std::numeric_limits<double>::quiet_NaN() : deviation;
}

std::optional<double> field_of(const std::string& field, const sensors::Reading& reading) {
  if (field == "quality") return static_cast<double>(reading.quality);
  if (field == "time_error_ns") return static_cast<double>(reading.time_error_ns);
  if (field == "plant_ms") return static_cast<double>(reading.plant_ms);
  if (!reading.usable()) return std::nullopt;
  return field == "value_error" ? reading.value_error : reading.value;
}

bool is_selector(const influxql::Term& term) {
  return term.function == "min" || term.function == "max" || term.function == "first" ||
         term.function == "last" || term.function == "percentile";
}

std::optional<Point> evaluated(const influxql::Term& term, std::vector<Point> values) {
  const std::string& function = term.function;
  if (function == "first") return values.front();
  if (function == "last") return values.back();
  if (function == "median" || function == "percentile") {
    std::ranges::sort(values, {},
                      [](const Point& point) { return std::pair(point.value, point.time); });
    if (function == "percentile") return percentile_of(values, term.argument);
    return Point{{}, median_of(values)};
  }
  Values all;
  for (const Point& point : values) all.add(point);
  if (function == "min") return all.least;
  if (function == "max") return all.most;
  if (function == "count") return Point{{}, static_cast<double>(all.count)};
  if (function == "sum") return Point{{}, all.sum};
  if (function == "spread") return Point{{}, all.most.value - all.least.value};
  if (function == "mean") return Point{{}, all.mean()};
  return Point{
      {}, deviation_of(all.count, std::sqrt(all.squares / static_cast<double>(all.count - 1)))};
}

SampleReader::SampleReader(const influxql::Statement& statement,
                           std::map<std::string, std::string> tags, std::vector<WallTime> edges)
    : statement_(statement),
      tags_(std::move(tags)),
      edges_(std::move(edges)),
      values_(statement.terms.size()) {}

void SampleReader::take(const sensors::Reading& reading) {
  const auto fields = [&reading](const std::string& field) { return field_of(field, reading); };
  if (!statement_.where.holds(tags_, fields)) return;
  if (statement_.is_raw()) {
    SeriesRow row{reading.time, {}};
    for (const influxql::Term& term : statement_.terms) row.values.push_back(fields(term.field));
    const bool has_values = std::ranges::any_of(
        row.values, [](const std::optional<double>& value) { return value.has_value(); });
    if (has_values) rows_.push_back(std::move(row));
    return;
  }
  while (reading.time >= edges_[bucket_ + 1]) finish_bucket();
  for (std::size_t i = 0; i < values_.size(); ++i) {
    const auto value = fields(statement_.terms[i].field);
    if (value) values_[i].push_back({reading.time, *value});
  }
}

void SampleReader::keep_last(std::size_t count) {
  if (rows_.size() <= count) return;
  rows_.erase(rows_.begin(), rows_.end() - static_cast<std::ptrdiff_t>(count));
}

void SampleReader::finish_bucket() {
  SeriesRow& row = rows_.emplace_back();
  row.time = edges_[bucket_++];
  for (std::size_t i = 0; i < values_.size(); ++i) {
    std::optional<Point> point;
    if (!values_[i].empty()) point = evaluated(statement_.terms[i], std::exchange(values_[i], {}));
    row.values.push_back(point ? std::optional(point->value) : std::nullopt);
    const bool has_own_time =
        !statement_.stretches && values_.size() == 1 && is_selector(statement_.terms[i]);
    if (point && has_own_time) row.time = point->time;
  }
}

std::vector<SeriesRow> SampleReader::finish() {
  while (!statement_.is_raw() && bucket_ + 1 < edges_.size()) finish_bucket();
  return std::move(rows_);
}

}  // namespace cohort::services::gateways

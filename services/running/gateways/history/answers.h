/// Executes InfluxQL statements against a sensor store, with the same results as InfluxDB 1.
/// tests/peers/influxql_differences.cpp lists and explains the exceptions.
#pragma once

#include <functional>
#include <nlohmann/json_fwd.hpp>
#include <string>
#include <utility>
#include <vector>

#include "platform/task/task.h"
#include "sensors/api.h"
#include "services/running/gateways/history/buckets.h"
#include "services/running/gateways/history/influxql.h"
#include "services/running/gateways/history/series.h"

namespace cohort::services::gateways {

class HistoryAnswers {
 public:
  static constexpr std::size_t kSeries = 64;                     ///< Maximum series per result.
  static constexpr std::size_t kRows = kMaxBuckets;              ///< Maximum rows over all series.
  static constexpr std::size_t kMaxScannedReadings = 1'000'000;  ///< Maximum raw readings scanned.

  /// Requires: the objects that `store` and `now` refer to outlive the tasks.
  HistoryAnswers(sensors::Client store, std::function<WallTime()> now)
      : store_(std::move(store)), now_(std::move(now)) {}

  /// Executes a statement and returns its list of series. `epoch` is the timestamp unit.
  /// If the range starts before the store's horizon, sets `expired_before` unless it is null.
  /// Errors: kLimit, any error of the store.
  task::Task<Result<nlohmann::json>> answer(influxql::Statement statement, std::string epoch,
                                            WallTime* expired_before = nullptr) const;

 private:
  using Sensors = std::vector<sensors::ListedSensor>;
  /// State of a SELECT in progress.
  struct Selection {
    influxql::Statement statement;
    WallTime from;
    WallTime to;                       ///< End of the time range; both ends are inclusive.
    std::vector<WallTime> edges = {};  ///< Bucket boundaries, including the end of the last bucket.
    Sensors sensors;
    std::size_t read = 0;          ///< Raw readings scanned so far.
    WallTime expired_before = {};  ///< The latest horizon that affects the result.
  };
  /// One sensor's result rows, with a value per term.
  struct Series {
    sensors::SensorInfo sensor;
    std::vector<SeriesRow> rows;
    WallTime expired_before = {};
  };
  using AllSeries = std::vector<Series>;
  /// Number of rows to return from the start or the end of the range.
  struct Wanted {
    std::size_t rows;
    bool is_latest;
  };

  task::Task<Result<Sensors>> matching(influxql::Statement statement) const;
  task::Task<Result<nlohmann::json>> select(influxql::Statement statement, std::string epoch,
                                            WallTime* expired_before) const;
  /// Computes the bucket boundaries. Returns an empty list if there are no readings.
  task::Task<Result<std::vector<WallTime>>> edges(Selection& selection) const;

  /// Computes the series from the store's aggregates.
  task::Task<Result<AllSeries>> aggregated(const Selection& selection) const;
  static void take(const sensors::AggregateQuery& question, const sensors::AggregateAnswer& answer,
                   const influxql::Statement& statement, std::size_t first, AllSeries& series);
  /// Computes the series from raw readings.
  task::Task<Result<AllSeries>> sampled(Selection& selection) const;
  task::Task<Result<Series>> rows_of(Selection& selection, sensors::ListedSensor sensor) const;
  /// Finds the latest rows by scanning backwards in growing windows.
  task::Task<Result<Series>> latest_rows(Selection& selection, sensors::ListedSensor sensor,
                                         std::size_t wanted) const;
  task::Task<Result<Series>> read(Selection& selection, sensors::ReadingsQuery question,
                                  Wanted wanted) const;

  const sensors::Client store_;
  const std::function<WallTime()> now_;
};

}  // namespace cohort::services::gateways

/// Computes result rows from raw readings. Used for functions that need every value, for fields
/// other than `value`, and for field conditions. Does no I/O.
#pragma once

#include <cstddef>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "sensors/store/reading.h"
#include "services/running/gateways/history/series.h"

namespace cohort::services::gateways {

/// Returns the stored value of a field.
std::optional<double> field_of(const std::string& field, const sensors::Reading& reading);

/// Returns true if the function selects one reading, so that its result has a timestamp.
bool is_selector(const influxql::Term& term);

/// Applies the term's function. Requires: `values` is non-empty and sorted by time.
std::optional<aggregate::Point> evaluated(const influxql::Term& term,
                                          std::vector<aggregate::Point> values);

/// Returns `deviation`, or NaN if there is only one value. fill() replaces empty buckets but does
/// not replace NaN.
double deviation_of(std::uint64_t count, double deviation);

class SampleReader {
 public:
  /// Creates a reader. `edges` holds the bucket boundaries, including the end of the last bucket,
  /// and is ignored for raw queries. Requires: the statement outlives the reader.
  SampleReader(const influxql::Statement& statement, std::map<std::string, std::string> tags,
               std::vector<WallTime> edges);

  /// Adds a reading. Requires: readings arrive in time order.
  void take(const sensors::Reading& reading);
  std::size_t rows() const { return rows_.size(); }
  /// Discards all but the latest `count` rows.
  void keep_last(std::size_t count);
  /// Returns one row per bucket, or per reading for a raw query. The reader cannot be reused.
  std::vector<SeriesRow> finish();

 private:
  void finish_bucket();

  const influxql::Statement& statement_;
  std::map<std::string, std::string> tags_;
  std::vector<WallTime> edges_;
  std::size_t bucket_ = 0;
  std::vector<std::vector<aggregate::Point>> values_;  ///< Current bucket's values, per term.
  std::vector<SeriesRow> rows_;
};

}  // namespace cohort::services::gateways

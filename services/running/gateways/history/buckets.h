/// Computes the buckets of GROUP BY time(...), in UTC or in a zone with clock changes.
#pragma once

#include <vector>

#include "platform/base/result.h"
#include "platform/base/time.h"
#include "services/running/gateways/history/influxql.h"

namespace cohort::services::gateways {

inline constexpr std::size_t kMaxBuckets = 100'000;  ///< Maximum number of buckets per series.

/// Returns the start of every bucket that overlaps [from, to], and the end of the last bucket.
///
/// With a zone, buckets are aligned to local time, so a day is shorter when the clocks go forward.
/// A skipped local time maps to the transition. A repeated local time counts once, unless the
/// bucket is no longer than the clock shift.
/// Requires: from <= to.
/// Errors: kLimit if there are more than kMaxBuckets.
Result<std::vector<WallTime>> edges_of(const influxql::Stretches& stretches, const TimeZone* zone,
                                       WallTime from, WallTime to);

/// A run of consecutive buckets of equal length, clipped to the queried range.
struct Part {
  WallTime from;
  WallTime to;  ///< End of the time range (exclusive).
  std::int64_t step_ns = 0;
  std::size_t first = 0;  ///< Index of the run's first bucket.
  bool operator==(const Part&) const = default;
};
/// Groups buckets into runs. Requires: `edges` comes from edges_of() for the same range.
std::vector<Part> parts_of(const std::vector<WallTime>& edges, WallTime from, WallTime to);

}  // namespace cohort::services::gateways

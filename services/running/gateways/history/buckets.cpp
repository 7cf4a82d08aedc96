#include "services/running/gateways/history/buckets.h"

#include <fmt/format.h>

#include <algorithm>
#include <limits>

namespace cohort::services::gateways {
namespace {

constexpr std::int64_t kSecondNs = 1'000'000'000;
/// Upper bound on the size of a UTC offset change in any time zone.
constexpr std::int64_t kMaxOffsetChangeNs = 26 * 3'600 * kSecondNs;

/// A period with a constant UTC offset. `before` is the previous period's offset.
struct OffsetPeriod {
  std::int64_t from = 0;
  std::int64_t to = 0;  ///< End of the period (exclusive).
  std::int64_t offset = 0;
  std::int64_t before = 0;
};

/// Returns the periods that overlap the range. All times are in nanoseconds.
std::vector<OffsetPeriod> offset_periods(const TimeZone* zone, std::int64_t from, std::int64_t to) {
  if (zone == nullptr) return {{from, to, 0, 0}};
  const std::int64_t initial = zone->offset_at(from / kSecondNs) * kSecondNs;
  std::vector<OffsetPeriod> periods{{from, to, initial, initial}};
  for (auto change = zone->next_change(from / kSecondNs); change && *change <= to / kSecondNs;
       change = zone->next_change(*change)) {
    periods.back().to = *change * kSecondNs;
    periods.push_back(
        {*change * kSecondNs, to, zone->offset_at(*change) * kSecondNs, periods.back().offset});
  }
  return periods;
}

/// Rounds `time` up to a multiple of the step, shifted by the offset.
std::int64_t next_multiple(std::int64_t time, const influxql::Stretches& stretches) {
  const std::int64_t over = (time - stretches.offset_ns) % stretches.step_ns;
  if (over == 0) return time;
  return time - over + (over > 0 ? stretches.step_ns : 0);
}

void add_edges(const OffsetPeriod& period, const influxql::Stretches& stretches,
               std::vector<WallTime>& edges) {
  std::int64_t local = period.from + period.offset;
  const std::int64_t change = period.offset - period.before;
  if (change > 0) {
    const bool is_left_out = next_multiple(period.from + period.before, stretches) < local;
    const bool is_next = next_multiple(local, stretches) == local;
    if (is_left_out && !is_next) edges.push_back({period.from});
  }
  if (change < 0 && stretches.step_ns > -change) local = period.from + period.before;
  for (std::int64_t at = next_multiple(local, stretches); at - period.offset < period.to;
       at += stretches.step_ns) {
    edges.push_back({at - period.offset});
  }
}

}  // namespace

Result<std::vector<WallTime>> edges_of(const influxql::Stretches& stretches, const TimeZone* zone,
                                       WallTime from, WallTime to) {
  constexpr std::int64_t kMaxTime = std::numeric_limits<std::int64_t>::max() / 4;
  const std::int64_t step = std::min(stretches.step_ns, kMaxTime);
  if ((to.ns - from.ns) / step >= static_cast<std::int64_t>(kMaxBuckets)) {
    return make_error(Errc::kLimit,
                      fmt::format("GROUP BY time produces {} buckets, but the maximum is {}; use a "
                                  "longer interval or a shorter time range",
                                  (to.ns - from.ns) / step + 1, kMaxBuckets));
  }
  const influxql::Stretches all{step, stretches.offset_ns};
  std::vector<WallTime> edges;
  const std::int64_t begin = from.ns - step - kMaxOffsetChangeNs;
  const std::int64_t end = to.ns + step + kMaxOffsetChangeNs;
  for (const OffsetPeriod& period : offset_periods(zone, begin, end)) add_edges(period, all, edges);
  const auto first = std::prev(std::ranges::upper_bound(edges, from));
  const auto behind = std::ranges::upper_bound(edges, to);
  return std::vector<WallTime>(first, std::next(behind));
}

std::vector<Part> parts_of(const std::vector<WallTime>& edges, WallTime from, WallTime to) {
  std::vector<Part> parts;
  for (std::size_t i = 0; i + 1 < edges.size(); ++i) {
    const WallTime begin = std::max(edges[i], from);
    const WallTime end{std::min(edges[i + 1].ns, to.ns + 1)};
    const std::int64_t length = edges[i + 1].ns - begin.ns;
    const bool continues = !parts.empty() && parts.back().step_ns == length;
    if (continues) {
      parts.back().to = end;
    } else {
      parts.push_back({begin, end, length, i});
    }
  }
  return parts;
}

}  // namespace cohort::services::gateways

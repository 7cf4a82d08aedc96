#include "sensors/config/store_limits.h"

#include <algorithm>

#include "platform/config/retention_table.h"

namespace cohort::sensors {

namespace {

/// A generous size for one reading, including the journal.
constexpr std::int64_t kBytesPerKeptReading = 10;

RetentionLimits class_limits(const config::RetentionRule& rule, std::int64_t disk_bytes) {
  std::int64_t budget = rule.max_mb * config::kBytesPerMb;
  if (!rule.has_explicit_budget && disk_bytes > 0) budget = std::min(budget, disk_bytes / 4);
  return {.max_bytes = budget, .max_days = rule.max_days, .min_days = rule.min_days};
}

}  // namespace

PerClass<RetentionLimits> store_limits(const config::Retention& retention,
                                       std::int64_t max_readings, std::int64_t disk_bytes) {
  PerClass<RetentionLimits> all{class_limits(retention.readings, disk_bytes),
                                class_limits(retention.results, disk_bytes)};
  all.readings.max_items = max_readings;
  // Before release 0.4, --keep was the only limit. An upgrade must not delete what it allowed.
  if (!retention.readings.has_explicit_budget) {
    all.readings.max_bytes = std::max(all.readings.max_bytes, max_readings * kBytesPerKeptReading);
  }
  return all;
}

}  // namespace cohort::sensors

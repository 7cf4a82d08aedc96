/// Derives a sensor store's limits from the plant file and the member's options.
#pragma once

#include <cstdint>

#include "platform/config/plant_file.h"
#include "sensors/store/retention.h"

namespace cohort::sensors {

/// Largest value of `cohort-sensors --keep`.
inline constexpr std::int64_t kMaxKeptReadings = 10'000'000'000'000;

/// `max_readings` is the value of --keep, and `disk_bytes` is the size of the store's disk. Each is
/// zero if unknown.
PerClass<RetentionLimits> store_limits(const config::Retention& retention,
                                       std::int64_t max_readings, std::int64_t disk_bytes);

}  // namespace cohort::sensors

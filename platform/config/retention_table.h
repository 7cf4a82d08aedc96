/// The plant file's [retention] tables (docs/guide/retention.md). Private to Cohort's own programs.
#pragma once

#include <cstdint>

#include "platform/config/plant_file.h"

namespace cohort::config {

inline constexpr std::int64_t kBytesPerMb = 1'000'000;
inline constexpr std::int64_t kMaxRetentionMb = 100'000'000;
inline constexpr std::int64_t kDefaultResultDays = 3'650;

/// Parses the tables, records their faults, and fills in the defaults from `plant`.
Retention parse_retention(TableReader& root, const Plant& plant);

}  // namespace cohort::config

/// Ranges of the values in process_rules.h.
#pragma once

#include <cstdint>

#include "stations/model/plant_time.h"

namespace cohort::stations::limits {

inline constexpr PlantTime kMaxRuleTime = 365 * 24 * kPlantHour;
inline constexpr std::int64_t kMaxPmWafers = 1'000'000'000;

}  // namespace cohort::stations::limits

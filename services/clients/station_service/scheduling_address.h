/// Constants for addressing the scheduling service. The station services cannot include its api.h
/// without creating a circular dependency. The scheduling service asserts that these values match
/// its own.
#pragma once

#include <cstdint>

namespace cohort::services::station_service {

inline constexpr const char* kSchedulingGroup = "scheduling";
inline constexpr std::uint8_t kSchedulingReadEntry = 17;

}  // namespace cohort::services::station_service

/// The TCP ports of a station.
#pragma once

#include <cstdint>

namespace cohort::stations {

/// Offset from a station's job port to its port for readings. Each port serves one host at a time.
inline constexpr std::uint16_t kDataPortOffset = 1000;

}  // namespace cohort::stations

/// The limits of the sensor store and of its queries.
#pragma once

#include <cstddef>
#include <cstdint>

namespace cohort::sensors::limits {

inline constexpr std::size_t kSensors = 16'384;          ///< in one plant
inline constexpr std::size_t kQueuedReadings = 100'000;  ///< received, not yet on disk
inline constexpr std::size_t kBatchReadings = 1'000;     ///< of a multicast, of a transaction
inline constexpr std::size_t kBatchEvents = 1'024;       ///< of a multicast
inline constexpr std::size_t kStations = 8'192;          ///< whose readings are collected
inline constexpr std::size_t kParts = 16;                ///< that one sensor is derived from
inline constexpr std::size_t kScales = 64;               ///< that one sensor has had
inline constexpr std::int64_t kMaxReadingsPerImport = 100'000'000;
/// Maximum number of sensors, and of stations, in releases 0.1 and 0.2.
inline constexpr std::size_t kMaxLegacySensors = 1'024;
/// Maximum number of sensors that people have added, renamed, rescaled or retired.
inline constexpr std::size_t kMaxRegisteredSensors = 1'024;
inline constexpr std::size_t kMaxNewSensorsPerImport = 1'024;

// --- members that compare their stores
inline constexpr std::size_t kHoursPerAnswer = 4'096;

// --- one query; chosen so that an answer fits platform limits::kPayloadBytes
inline constexpr std::size_t kWindowPoints = 4'000;
inline constexpr std::size_t kGapsPerWindow = 64;
inline constexpr std::size_t kIntervalSamples = 800;
inline constexpr std::size_t kSensorsPerInterval = 64;
inline constexpr std::size_t kReadingsPerPage = 20'000;
inline constexpr std::size_t kAggregates = 100'000;  ///< values in one answer
inline constexpr std::size_t kGapsPerAggregate = 10'000;
inline constexpr std::size_t kSensorsPerPage = 128;
inline constexpr std::size_t kEventsPerPage = 5'000;
inline constexpr std::int64_t kReadingsVisited = 5'000'000;  ///< a query that needs more is refused

// --- one sensor and one reading
inline constexpr std::size_t kUnitBytes = 16;
/// Of a name that people give: with a unit behind it, it is still a name.
inline constexpr std::size_t kGivenNameBytes = 44;
inline constexpr std::size_t kReasonBytes = 80;  ///< of a gap, of an answer's incompleteness
inline constexpr std::size_t kEventTextBytes = 400;
inline constexpr std::size_t kWhyBytes =
    160;                                     ///< a person's reason; what was done stands before it
inline constexpr std::size_t kImports = 64;  ///< processes that may import; the first go
inline constexpr std::size_t kStretches = 2'048;    ///< of one import, and of one withdrawal
inline constexpr std::size_t kWithdrawals = 1'024;  ///< that a member may have missed
/// Of all imports that can still be taken back; of all withdrawals that a member may have missed.
inline constexpr std::size_t kStretchesKept = 16'384;
inline constexpr std::int64_t kTimeErrorNs = 3'600'000'000'000;     ///< an hour: more is nonsense
inline constexpr std::int64_t kTimeNs = 4'102'444'800'000'000'000;  ///< 2100-01-01T00:00:00Z
inline constexpr std::int64_t kAheadNs = 10'000'000'000;  ///< a clock this far ahead is counted

}  // namespace cohort::sensors::limits

/// Store look-ups that the queries of this folder share.
#pragma once

#include <optional>

#include "sensors/store/store.h"

namespace cohort::sensors {

/// Cost of a chunk that is answered from its header, in decoded readings. Used to size pages.
inline constexpr std::int64_t kChunkHeaderCost = 32;

/// Returns the horizon of a class if it is later than `from`, and otherwise zero.
WallTime horizon_after(const StoreView& store, DataClass which, WallTime from);

/// Returns the time of the sensor's first reading in [from, to], if there is one.
Result<std::optional<WallTime>> find_first_reading(const StoreView& store, SensorId sensor,
                                                   WallTime from, WallTime to);

}  // namespace cohort::sensors

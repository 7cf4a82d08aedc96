/// Readings in the order in which a store took them, for forwarding: late ones come late, and none
/// is passed over (sensors/store/sensor-store.md).
#pragma once

#include <compare>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "sensors/store/store.h"

namespace cohort::sensors {

/// How far a reader has come in one store; the default is before everything. Not valid in another
/// store: there a ReadingKey finds the place.
struct TakenPlace {
  std::int64_t store = 0;  ///< Identifies the store, so that a replaced one is recognized.
  std::int64_t batch = 0;  ///< all up to this one
  std::int64_t chunk = 0;  ///< and of what was taken after it, all in chunks up to this one
  auto operator<=>(const TakenPlace&) const = default;
};

/// What a reading is known by, everywhere: a store has one for each sensor and time.
struct ReadingKey {
  std::string sensor;
  WallTime time;
  auto operator<=>(const ReadingKey&) const = default;
};

struct TakenReading {
  SensorId sensor;
  Reading reading;
  bool operator==(const TakenReading&) const = default;
};

/// The next readings. None: there are no more yet.
struct TakenPage {
  std::vector<TakenReading> readings;
  TakenPlace next;  ///< behind them
  /// The store has thrown readings away that lay between the asked place and these.
  bool is_after_a_loss = false;
  /// A reader that has come to `next` has everything that was taken before this reading. Absent in
  /// the midst of a part whose readings are not in the order of taking any more.
  std::optional<TakenReading> all_before;
};

}  // namespace cohort::sensors

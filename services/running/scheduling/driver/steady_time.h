/// A member's view of plant time. Plant time follows the host clock, except that a clock jump is
/// ignored if it would move the time backward or ahead of the other members' time. Performs no I/O.
#pragma once

#include <optional>

#include "platform/base/time.h"
#include "stations/model/plant_clock.h"

namespace cohort::services::scheduling {

class SteadyTime {
 public:
  /// Simultaneous readings of the member's clocks.
  struct Readings {
    WallTime wall;  ///< the host's clock
    MonotonicTime now;
    stations::PlantTime book_ms = 0;  ///< Plant time of the last command.
    bool is_driver = false;           ///< True if this member advances the book's time.
  };
  /// Returns the current plant time, given the group's `clock`. Call frequently, because clock
  /// steps are detected by comparison with the previous call.
  stations::PlantTime update(const stations::PlantClock& clock, const Readings& readings);
  /// Converts a host time to plant time, using the offset from the last update().
  stations::PlantTime at(const stations::PlantClock& clock, WallTime wall) const;

 private:
  struct Sample {
    WallTime clock_start;
    MonotonicTime now;
    stations::PlantTime plant_ms = 0;
    stations::PlantTime book_ms = 0;
    bool is_driver = false;
  };
  stations::PlantTime convert(const stations::PlantClock& clock, WallTime wall) const;

  std::optional<Sample> last_;
  stations::PlantTime shift_ms_ = 0;  ///< Correction to the time derived from the host clock.
};

}  // namespace cohort::services::scheduling

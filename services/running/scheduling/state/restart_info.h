/// State that the scheduling service stores alongside the book so that it can resume after a total
/// restart (services/running/scheduling/README.md). Performs no I/O.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "platform/base/time.h"
#include "platform/wire/byte_fields.h"
#include "stations/model/plant_clock.h"
#include "stations/model/plant_time.h"

namespace cohort::services::scheduling {

/// Maximum plausible outage duration. A longer duration probably indicates an incorrect clock. It
/// is not accepted, because plant time cannot be set back once it has advanced.
inline constexpr Duration kMaxOutage = std::chrono::days(365);

struct RestartInfo {
  /// Prefix of new order keys; see make_key_tag().
  std::uint64_t key_tag = 0;
  /// Simultaneous readings of the oldest member's host clock and the plant clock.
  WallTime wall;
  stations::PlantTime plant_ms = 0;
  double clock_factor = 1;
  /// Modification time of the oldest member's plant file.
  WallTime file_modified;
  /// Time of the last accepted model change. Zero if there was none.
  WallTime model_changed;
  /// Plant time at which the alarm plant.clock clears.
  stations::PlantTime clock_alarm_until_ms = 0;
  /// Plant time at which the alarm plant.log clears.
  stations::PlantTime log_alarm_until_ms = 0;
  /// Number of site views that operators have forced.
  std::uint64_t forced_views = 0;

  /// Converts a plant time to the host's time.
  WallTime wall_at(stations::PlantTime at_ms) const;
  /// Returns the clock that the readings define, or no value if they are invalid.
  std::optional<stations::PlantClock> clock() const;
  /// Returns the real time since the plant time `last_ms`, or no value if `now` is implausible.
  std::optional<Duration> outage(stations::PlantTime last_ms, WallTime now) const;
  /// Returns true if a plant file with this modification time is too old to replace the current
  /// model.
  bool is_outdated(WallTime file) const;
};
void fields(auto& io, wire::Of<RestartInfo> auto& x) {
  io(x.key_tag, x.wall.ns, x.plant_ms, x.clock_factor, x.file_modified.ns, x.model_changed.ns);
  io(x.clock_alarm_until_ms, x.log_alarm_until_ms, x.forced_views);
}

/// Derives a 40-bit tag from a random seed. The result includes a marker that distinguishes it from
/// an incarnation number (`life`).
std::uint64_t make_key_tag(std::uint64_t seed);
/// Formats an order key prefix: eight alphanumeric characters for a tag, or a decimal number for an
/// incarnation (`life`, used below level 4).
std::string format_key_prefix(std::uint64_t tag_or_life);

}  // namespace cohort::services::scheduling

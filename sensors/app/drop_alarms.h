/// Tracks the alarms `station.NAME.readings`, which report readings that could not be stored.
/// Does no I/O.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "platform/base/time.h"
#include "platform/wire/message.h"

namespace cohort::sensors {

/// All returned messages are bodies for protocol::kStationAlarm.
class DropAlarms {
 public:
  /// Time without a dropped reading after which a station's alarm clears.
  static constexpr Duration kClearDelay = seconds(60);

  /// Records a dropped reading. Returns the alarm if it is new, or if `text` replaces a cause that
  /// has been shown for kClearDelay. Tracks up to limits::kStations stations.
  std::optional<wire::Message> raise(const std::string& station, const std::string& text,
                                     MonotonicTime now);
  /// Removes and returns the alarms that have cleared.
  std::vector<wire::Message> take_cleared(MonotonicTime now);
  std::vector<wire::Message> active() const;

 private:
  struct Alarm {
    std::string text;
    MonotonicTime reported_at;
    MonotonicTime last_drop_at;
  };
  std::map<std::string, Alarm> alarms_;
};

}  // namespace cohort::sensors

/// Listens to one station's readings: the host at its port for data, with a trace of its sensors
/// (stations/simulated/README.md).
#pragma once

#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "platform/config/plant_file.h"
#include "platform/net/runtime.h"
#include "stations/equipment.h"

namespace cohort::sensors {

struct FeedHandlers {
  std::function<void()> on_up;
  std::function<void(const std::string& reason)> on_down;
  std::function<void(const std::vector<stations::Reading>&)> on_readings;
  /// All its alarms once it is up, and each that changes. May be empty.
  std::function<void(std::uint64_t alarm, const std::string& text, bool is_set)> on_alarm = nullptr;
  /// Once it is up, and whenever it changes: one of station_words.h. May be empty.
  std::function<void(std::uint8_t condition)> on_condition = nullptr;
  /// It has been silent for so long that it is missed; on_condition() ends that.
  /// May be empty.
  std::function<void()> on_silent = nullptr;
};

/// A station restarts, or another member begins to collect from it, in less time.
inline constexpr Duration kMissedAfter = seconds(15);

/// Calls its handlers from the runtime's loop. A station that is lost, or that says something that
/// it should not, is left with the reason and tried again.
class StationFeed {
 public:
  /// Requires: the runtime outlives the feed; station.address is an IP literal, and station.port
  /// that of its readings (stations::readings_port_of()).
  StationFeed(net::Runtime& runtime, config::Station station, FeedHandlers handlers,
              Duration missed_after = kMissedAfter,
              Duration sample_interval = millis(config::Plant().sample_interval_ms));
  ~StationFeed();
  StationFeed(const StationFeed&) = delete;
  StationFeed& operator=(const StationFeed&) = delete;

 private:
  struct State;
  std::shared_ptr<State> state_;
};

}  // namespace cohort::sensors

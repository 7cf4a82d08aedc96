/// Readings that a member has collected and not yet sent to the others. Pure; single-threaded.
#pragma once

#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <variant>

#include "platform/base/result.h"
#include "sensors/protocol/members.h"

namespace cohort::sensors {

/// Requires: readings of each station come in order of time, because its low-water mark depends on
/// that.
class Outbox {
 public:
  void connected(const std::string& station);
  void disconnected(const std::string& station, const std::string& reason);

  /// `received`: this host's clock, used to count readings that are stamped ahead of it. A repeated
  /// reading is ignored.
  /// Errors: kInvalidArgument: the reading is malformed, gives a second value for one moment (a
  /// member that missed the first value would store the second), or belongs to a sensor beyond
  /// limits::kSensors. It is counted and not sent. kLimit: the reading was queued, but the oldest
  /// of limits::kQueuedReadings was dropped to make room, and is reported as a gap.
  Result<void> add(const SensorInfo& info, const Reading& reading, WallTime received);

  /// Readings of the sensor in this time were lost on their way to this member: a gap.
  void missed(const std::string& sensor, WallTime from, WallTime to);

  /// Callback for each reading that is rejected or dropped. May be empty.
  std::function<void(const std::string& station, const std::string& cause)> on_drop;

  /// Sends the sensor's description again with its next reading. Returns the description, or null
  /// if the sensor is unknown.
  const SensorInfo* resend_description(const std::string& sensor);

  std::size_t waiting() const { return readings_; }
  bool empty() const { return queue_.empty() && lost_.empty(); }
  /// The next batch: the oldest readings, at most limits::kBatchReadings, up to the next change of
  /// a link.
  Batch take(WallTime now);

  struct Counters {
    std::uint64_t received = 0;
    std::uint64_t refused = 0;  ///< malformed, or a second value for one moment: not sent
    std::uint64_t bad = 0;      ///< sent without a usable value
    std::uint64_t ahead = 0;    ///< sent, but stamped later than limits::kAheadNs from now
    std::uint64_t dropped = 0;  ///< too many waited
  };
  const Counters& counters() const { return counters_; }

 private:
  struct Taken {
    std::string sensor;
    Reading reading;
  };
  struct Known {
    SensorInfo info;                 ///< as its station described it last
    Reading newest;                  ///< sent or waiting
    std::optional<SensorInfo> told;  ///< as the others know it
  };
  /// The reading as it will be sent; empty if it repeats the one before.
  Result<std::optional<Reading>> checked(const SensorInfo& info, const Reading& reading) const;
  void drop_oldest();

  std::deque<std::variant<LinkChange, Taken>> queue_;
  std::size_t readings_ = 0;
  std::map<std::string, Known> sensors_;
  std::map<std::string, Event> lost_;  ///< a gap for each sensor, by its name
  Counters counters_;
};

}  // namespace cohort::sensors

/// A queue of station readings that are waiting to be forwarded to the sensor service.
#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "sensors/protocol/members.h"

namespace cohort::services::station_service {

class PendingReadings {
 public:
  /// Capacity: about three minutes at 100 readings per second.
  static constexpr std::size_t kMaxReadings = 20'000;

  /// Appends readings. On overflow, drops the oldest readings and records their time range, which
  /// the sensor service stores as a gap.
  void add(std::vector<sensors::StationReading> all);
  /// Moves the oldest readings, up to limits::kBatchReadings, and all gaps into the message.
  void take(sensors::ForwardedReadings& batch);
  /// Marks the readings in `batch` as lost after a failed send.
  void mark_lost(const sensors::ForwardedReadings& batch);

  bool empty() const { return waiting_.empty() && lost_.empty(); }
  /// Returns the total number of lost readings.
  std::uint64_t lost() const { return lost_count_; }

 private:
  void record_gap(const sensors::LostReadings& lost);

  std::deque<sensors::StationReading> waiting_;
  /// Time range of lost readings, keyed by station and sensor.
  std::map<std::pair<std::string, std::string>, sensors::LostReadings> lost_;
  std::uint64_t lost_count_ = 0;
};

}  // namespace cohort::services::station_service

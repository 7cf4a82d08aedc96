#include "services/running/station_service/pending_readings.h"

#include <algorithm>
#include <iterator>

namespace cohort::services::station_service {

namespace {

sensors::LostReadings gap_for(const sensors::StationReading& reading) {
  return {reading.station, reading.sensor, reading.time, reading.time};
}

}  // namespace

void PendingReadings::add(std::vector<sensors::StationReading> all) {
  for (sensors::StationReading& reading : all) {
    // An overlong unit would make the whole batch undecodable.
    if (reading.unit.size() > sensors::limits::kUnitBytes) {
      record_gap(gap_for(reading));
    } else {
      waiting_.push_back(std::move(reading));
    }
  }
  for (; waiting_.size() > kMaxReadings; waiting_.pop_front()) {
    ++lost_count_;
    record_gap(gap_for(waiting_.front()));
  }
}

void PendingReadings::take(sensors::ForwardedReadings& batch) {
  const std::size_t count = std::min(waiting_.size(), sensors::limits::kBatchReadings);
  const auto end = waiting_.begin() + static_cast<std::ptrdiff_t>(count);
  batch.readings.assign(std::make_move_iterator(waiting_.begin()), std::make_move_iterator(end));
  waiting_.erase(waiting_.begin(), end);
  for (auto& [sensor, lost] : std::exchange(lost_, {})) batch.lost.push_back(std::move(lost));
}

void PendingReadings::mark_lost(const sensors::ForwardedReadings& batch) {
  lost_count_ += batch.readings.size();
  for (const sensors::LostReadings& each : batch.lost) record_gap(each);
  for (const sensors::StationReading& each : batch.readings) record_gap(gap_for(each));
}

void PendingReadings::record_gap(const sensors::LostReadings& lost) {
  const std::pair key{lost.station, lost.sensor};
  if (lost_.size() >= sensors::limits::kSensors && !lost_.contains(key)) return;
  sensors::LostReadings& all = lost_.try_emplace(key, lost).first->second;
  all.from = std::min(all.from, lost.from);
  all.to = std::max(all.to, lost.to);
}

}  // namespace cohort::services::station_service

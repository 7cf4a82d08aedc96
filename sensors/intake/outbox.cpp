#include "sensors/intake/outbox.h"

#include <fmt/format.h>

#include <algorithm>

namespace cohort::sensors {

void Outbox::connected(const std::string& station) {
  queue_.emplace_back(LinkChange{station, true});
}

void Outbox::disconnected(const std::string& station, const std::string& reason) {
  queue_.emplace_back(LinkChange{station, false, clipped_reason(reason)});
}

Result<std::optional<Reading>> Outbox::checked(const SensorInfo& info,
                                               const Reading& reading) const {
  if (auto ok = check_info(info); !ok) return std::unexpected(ok.error());
  const auto good = check_reading(reading);
  if (!good) return std::unexpected(good.error());
  const auto known = sensors_.find(info.name);
  if (known == sensors_.end()) {
    if (sensors_.size() < limits::kSensors) return good;
    return make_error(
        Errc::kInvalidArgument,
        fmt::format("cannot add sensor {}: the plant has reached its limit of {} sensors",
                    info.name, limits::kSensors));
  }
  const Reading& before = known->second.newest;
  if (before.time != good->time) return good;
  if (before == *good) return std::nullopt;
  return make_error(Errc::kInvalidArgument,
                    fmt::format("{} reported both {} and {} for the same time; keeping the first",
                                info.name, before.value, good->value));
}

Result<void> Outbox::add(const SensorInfo& info, const Reading& reading, WallTime received) {
  ++counters_.received;
  const auto good = checked(info, reading);
  if (!good) {
    ++counters_.refused;
    if (on_drop) on_drop(info.station, info.name + ": " + good.error().text);
    return std::unexpected(good.error());
  }
  if (!*good) return {};
  Known& known = sensors_[info.name];
  known.info = info;
  known.newest = **good;
  if (!known.newest.usable()) ++counters_.bad;
  if (known.newest.time.ns - received.ns > limits::kAheadNs) ++counters_.ahead;
  const bool is_full = readings_ == limits::kQueuedReadings;
  if (is_full) drop_oldest();
  queue_.emplace_back(Taken{info.name, known.newest});
  ++readings_;
  if (!is_full) return {};
  return make_error(Errc::kLimit,
                    "readings are arriving faster than they can be sent: dropped the oldest of " +
                        std::to_string(limits::kQueuedReadings) + " queued readings");
}

void Outbox::drop_oldest() {
  const auto oldest = std::ranges::find_if(
      queue_, [](const auto& each) { return std::holds_alternative<Taken>(each); });
  const auto& [sensor, reading] = std::get<Taken>(*oldest);
  missed(sensor, reading.time, reading.time);
  if (on_drop)
    on_drop(sensors_.at(sensor).info.station, "they arrive faster than they can be sent");
  queue_.erase(oldest);
  --readings_;
  ++counters_.dropped;
}

void Outbox::missed(const std::string& sensor, WallTime from, WallTime to) {
  if (!sensors_.contains(sensor)) return;  // its first reading is to come
  Event alone{from, to, EventKind::kGap};
  alone.sensor = sensor;
  alone.text = "the readings could not be sent in time";
  Event& gap = lost_.try_emplace(sensor, std::move(alone)).first->second;
  gap.from = std::min(gap.from, from);
  gap.to = std::max(gap.to, to);
}

const SensorInfo* Outbox::resend_description(const std::string& sensor) {
  const auto known = sensors_.find(sensor);
  if (known == sensors_.end()) return nullptr;
  known->second.told.reset();
  return &known->second.info;
}

Batch Outbox::take(WallTime now) {
  Batch batch{now};
  std::map<std::string, std::vector<Reading>> readings;
  std::map<std::string, WallTime> marks;
  for (std::size_t count = 0; !queue_.empty() && count < limits::kBatchReadings;
       queue_.pop_front()) {
    if (auto* const link = std::get_if<LinkChange>(&queue_.front())) {
      if (!readings.empty() || batch.links.size() == limits::kBatchEvents) break;
      batch.links.push_back(std::move(*link));
      continue;
    }
    const auto& [sensor, reading] = std::get<Taken>(queue_.front());
    Known& known = sensors_.at(sensor);
    if (known.told != known.info) {
      known.told = known.info;
      batch.sensors.push_back(known.info);
    }
    readings[sensor].push_back(reading);
    marks[known.info.station] = reading.time;  // the last one: the station's clock may be set back
    ++count;
    --readings_;
  }
  for (auto& [sensor, all] : readings) batch.readings.push_back({sensor, std::move(all)});
  for (const auto& [station, mark] : marks) batch.marks.push_back({station, mark});
  while (!lost_.empty() && batch.events.size() < limits::kBatchEvents) {
    batch.events.push_back(std::move(lost_.extract(lost_.begin()).mapped()));
  }
  return batch;
}

}  // namespace cohort::sensors

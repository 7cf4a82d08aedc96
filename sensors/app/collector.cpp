#include "sensors/app/collector.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "platform/client/adapters/loop.h"
#include "platform/tools/news.h"
#include "sensors/api.h"
#include "services/clients/news/api.h"
#include "stations/station_words.h"

namespace cohort::sensors {

namespace {

/// A busy host loses its lease briefly, and every reconnect loses readings. The links must close
/// well within kMissedAfter, after which the next collector reports the stations as silent.
constexpr Duration kLeaseCheckInterval = seconds(2);
constexpr int kMaxChecksWithoutLease = 3;

/// The station's unit as people write it.
std::string unit_of(const stations::Reading& reading) {
  return reading.unit == "degC" ? "°C" : reading.unit;
}

SensorInfo info_of(const stations::Reading& reading) {
  return {reading.station + "." + reading.sensor, reading.station, reading.sensor,
          unit_of(reading)};
}

Reading reading_of(const stations::Reading& from) {
  Reading reading;
  reading.time = from.wall;
  reading.time_error_ns = from.wall_error.count();
  reading.plant_ms = from.at_ms;
  reading.value = from.value;
  reading.value_error = from.error;
  return reading;
}

stations::Reading station_reading_of(const StationReading& from) {
  stations::Reading reading;
  reading.station = from.station;
  reading.sensor = from.sensor;
  reading.unit = from.unit;
  reading.value = from.value;
  reading.error = from.error;
  reading.at_ms = from.plant_ms;
  reading.wall = from.time;
  reading.wall_error = Duration(from.time_error_ns);
  return reading;
}

}  // namespace

std::vector<std::string> Collector::Sources::names() const {
  std::vector<std::string> names;
  for (const config::Station& station : stations) names.push_back(station.name);
  for (const modbus::Device& device : devices) names.push_back(device.name);
  return names;
}

Collector::Collector(client::Host& host, Sources sources, Outbox& outbox)
    : host_(host),
      sources_(std::move(sources)),
      outbox_(outbox),
      forgetting_(host.loop().runtime(), [this] { forget_links(); }),
      lease_timer_(host.loop().runtime(), [this] { check_lease(); }) {}

void Collector::check_lease() {
  const bool was_suspended = checks_without_lease_ == kMaxChecksWithoutLease;
  checks_without_lease_ =
      host_.process().may_act() ? 0 : std::min(checks_without_lease_ + 1, kMaxChecksWithoutLease);
  if (was_suspended != (checks_without_lease_ == kMaxChecksWithoutLease)) collect(std::set(own_));
  if (!own_.empty()) lease_timer_.set_in(kLeaseCheckInterval);
}

void Collector::collect(const std::set<std::string>& names) {
  if (own_.empty()) lease_timer_.set_in(kLeaseCheckInterval);
  own_ = names;
  const auto is_left = [&names](const auto& feed) { return !names.contains(feed.first); };
  std::erase_if(stations_, is_left);
  std::erase_if(devices_, is_left);
  for (const auto& [name, is_up] : std::map(links_)) {
    if (names.contains(name)) continue;
    tell_link(name, false, "collected by another member");
    links_.erase(name);
  }
  if (checks_without_lease_ == kMaxChecksWithoutLease) {
    const std::string reason = "disconnected, because the site has no lease";
    for (const auto& [name, feed] : std::exchange(stations_, {})) tell_link(name, false, reason);
    for (const auto& [name, feed] : std::exchange(devices_, {})) tell_link(name, false, reason);
    return;
  }
  for (const config::Station& station : sources_.stations) {
    if (!names.contains(station.name) || stations_.contains(station.name)) continue;
    if (is_heard_by_service(station.name)) continue;
    stations_[station.name] = feed_of(station);
  }
  for (const modbus::Device& device : sources_.devices) {
    if (!names.contains(device.name) || devices_.contains(device.name)) continue;
    devices_[device.name] = feed_of(device);
  }
}

bool Collector::is_heard_by_service(const std::string& station) const {
  return sources_.heard_by_services.contains(station) || heard_at_.contains(station);
}

void Collector::hear(const ForwardedReadings& heard) {
  for (const std::string& station : heard.stations) {
    heard_at_[station] = net::Runtime::now();
    if (!own_.contains(station)) continue;
    stations_.erase(station);
    tell_link(station, true, "connected through its station service");
  }
  for (const StationReading& reading : heard.readings) {
    if (own_.contains(reading.station)) take(station_reading_of(reading));
  }
  for (const LostReadings& lost : heard.lost) {
    if (!own_.contains(lost.station)) continue;
    const std::string sensor = lost.station + "." + lost.sensor;
    outbox_.missed(sensor, lost.from, lost.to);
    if (!outbox_.on_drop) continue;
    outbox_.on_drop(lost.station, sensor +
                                      " could not be forwarded by the station service; run cohort "
                                      "plant check and see that service's log");
  }
  if (!heard_at_.empty()) forgetting_.set_in(seconds(1));
}

void Collector::forget_links() {
  const MonotonicTime now = net::Runtime::now();
  for (const auto& [station, at] : std::map(heard_at_)) {
    if (now - at < kMissedAfter) continue;
    heard_at_.erase(station);
    if (own_.contains(station))
      tell_link(station, false, "no longer connected through a station service");
  }
  collect(std::set(own_));
  if (!heard_at_.empty()) forgetting_.set_in(seconds(1));
}

std::unique_ptr<StationFeed> Collector::feed_of(const config::Station& station) {
  FeedHandlers handlers;
  handlers.on_up = [this, name = station.name] { tell_link(name, true, "connected"); };
  handlers.on_down = [this, name = station.name](const std::string& reason) {
    tell_link(name, false, reason);
  };
  handlers.on_readings = [this](const std::vector<stations::Reading>& readings) {
    for (const stations::Reading& reading : readings) take(reading);
  };
  handlers.on_alarm = [this, name = station.name](std::uint64_t alarm, const std::string& text,
                                                  bool is_set) {
    tell_alarm(name, alarm, text, is_set);
  };
  handlers.on_condition = [this, name = station.name](std::uint8_t condition) {
    tell_condition(name, condition == stations::kConditionUp       ? "up"
                         : condition == stations::kConditionFailed ? "failed"
                                                                   : "maintenance");
  };
  handlers.on_silent = [this, name = station.name] { tell_condition(name, "silent"); };
  return std::make_unique<StationFeed>(host_.loop().runtime(), station, std::move(handlers),
                                       kMissedAfter,
                                       millis(host_.plant().plant.sample_interval_ms));
}

std::unique_ptr<ModbusFeed> Collector::feed_of(const modbus::Device& device) {
  ModbusHandlers handlers;
  handlers.now = site_time(config::clock_path(host_.plant(), host_.site().number));
  handlers.on_up = [this, name = device.name] { tell_link(name, true, "connected"); };
  handlers.on_down = [this, device](const std::string& reason) {
    if (!links_.contains(device.name)) introduce(device);
    tell_link(device.name, false, reason);
  };
  handlers.on_readings = [this, registers = device.registers](const std::vector<Reading>& all) {
    for (std::size_t i = 0; i < all.size(); ++i) {
      Reading reading = all[i];
      if (plant_clock_) reading.plant_ms = plant_clock_->at(reading.time);
      take(registers[i].sensor, reading);
    }
  };
  return std::make_unique<ModbusFeed>(host_.loop().runtime(), device, std::move(handlers));
}

/// A device that has not answered yet: people see its sensors, each with a reading without a value.
void Collector::introduce(const modbus::Device& device) {
  outbox_.connected(device.name);
  Reading none;
  none.time = client::Loop::wall_now();
  none.quality = Quality::kBad;
  for (const modbus::Register& place : device.registers) take(place.sensor, none);
  outbox_.disconnected(device.name, fmt::format("the link to {} was down", device.name));
}

void Collector::tell_link(const std::string& station, bool is_up, const std::string& reason) {
  const auto told = links_.find(station);
  if (told != links_.end() && told->second == is_up) return;  // it is called at each attempt
  links_[station] = is_up;
  if (is_up) outbox_.connected(station);
  if (!is_up) outbox_.disconnected(station, fmt::format("the link to {} was down", station));
  host_.log(is_up ? client::LogLevel::kInfo : client::LogLevel::kWarning,
            fmt::format("station {}: {}", station, reason));
}

void Collector::tell_alarm(const std::string& station, std::uint64_t alarm, const std::string& text,
                           bool is_set) {
  wire::Message body;
  body.set("station", station).set("alarm", alarm).set("text", text).set("set", is_set);
  post(protocol::kStationAlarm, std::move(body));
}

void Collector::tell_condition(const std::string& station, std::string_view condition) {
  wire::Message body;
  body.set("station", station).set("condition", condition);
  post(protocol::kStationCondition, std::move(body));
}

void Collector::post(const char* subject, wire::Message body) {
  const auto posted = tools::post_news(
      host_.process(), subject, services::news::fitting(std::move(body)), client::Loop::wall_now());
  if (!posted) host_.log(client::LogLevel::kWarning, posted.error().text);
}

void Collector::take(const stations::Reading& reading) {
  Reading taken = reading_of(reading);
  if (reading.at_ms != 0) {
    plant_clock_.emplace(reading.wall, std::max<stations::PlantTime>(0, reading.at_ms),
                         host_.plant().plant.clock_factor);
  } else if (plant_clock_) {  // equipment of other makers does not know it
    taken.plant_ms = plant_clock_->at(reading.wall);
  }
  take(info_of(reading), taken);
}

void Collector::take(const SensorInfo& sensor, const Reading& reading) {
  // The outbox reports errors through on_drop.
  static_cast<void>(outbox_.add(sensor, reading, client::Loop::wall_now()));
}

}  // namespace cohort::sensors

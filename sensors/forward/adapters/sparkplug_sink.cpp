// MQTT Sparkplug B, version 3.0: the plant is an edge node, its stations are devices, their sensors
// metrics. After every connection births come before data.
#include <fmt/format.h>

#include <algorithm>
#include <atomic>
#include <map>
#include <nlohmann/json.hpp>
#include <optional>
#include <string>
#include <vector>

#include "platform/net/runtime.h"
#include "sensors/forward/adapters/mqtt_link.h"
#include "sensors/forward/adapters/sinks.h"
#include "sensors/forward/adapters/sparkplug_metrics.h"

namespace cohort::sensors {

namespace {

constexpr int kMetricsPerMessage = 500;
/// Minimum time between a device's last data and its death. Link states arrive later than readings,
/// so a station that has just reconnected would otherwise be declared dead again.
constexpr Duration kDeathDelay = seconds(3);
/// Age of the newest reading at which a device without a link, such as an imported one, is offline.
constexpr Duration kMaxUnlinkedAge = seconds(600);

/// Percent-encodes the characters that Sparkplug reserves in a device ID. A percent sign is encoded
/// only where it could be mistaken for such a code, so that other names keep their topics.
std::string device_id(std::string_view station) {
  std::string id;
  for (; !station.empty(); station.remove_prefix(1)) {
    const char c = station.front();
    const bool is_reserved = c == '/' || c == '+' || c == '#' || station.starts_with("%2");
    id += is_reserved ? fmt::format("%{:02X}", int{c}) : std::string(1, c);
  }
  return id;
}

bool is_valid_text(const std::string& text) {
  return mosquitto_validate_utf8(text.data(), static_cast<int>(text.size())) == MOSQ_ERR_SUCCESS;
}

class SparkplugSink final : public Sink {
 public:
  SparkplugSink(SinkSettings settings, std::string password)
      : settings_(std::move(settings)), password_(std::move(password)) {
    mosquitto_lib_init();
  }
  ~SparkplugSink() override {
    leave();
    mosquitto_lib_cleanup();
  }

  Result<Rejections> deliver(std::span<const ForwardedReading> readings) override {
    interrupted_ = false;
    for (const auto& [sensor, reading] : readings) {
      if (is_valid_text(sensor->name) && is_valid_text(sensor->station) &&
          is_valid_text(sensor->unit)) {
        continue;
      }
      return make_error(Errc::kRefused,
                        "the name, station or unit contains control characters or invalid UTF-8");
    }
    auto delivered = connect();
    if (delivered) delivered = send(readings);
    if (delivered) return Rejections{};
    return std::unexpected(lost(delivered.error()));
  }

  void set_connected_stations(const std::set<std::string>& stations) override {
    has_link_states_ = true;
    for (auto& [station, device] : devices_) {
      if (device.link == Link::kUp) device.link = Link::kDown;
    }
    for (const std::string& station : stations) devices_[station].link = Link::kUp;
  }

  void interrupt() override { interrupted_ = true; }

  Result<void> idle() override {
    interrupted_ = false;
    auto well = connect();
    if (well) well = publish_device_deaths();
    if (well) well = link_->turn(50);
    if (well) return {};
    return std::unexpected(lost(well.error()));
  }

  /// The broker sends no acknowledgements, and messages that it had not passed on yet are lost with
  /// it.
  Duration in_doubt() const override { return seconds(10); }

 private:
  enum class Link : std::uint8_t { kNeverSeen, kUp, kDown };
  struct Metric {
    std::string unit;
    std::optional<Reading> newest;
  };
  struct Device {
    std::map<std::string, Metric> metrics;  ///< Metrics by sensor name.
    Link link = Link::kNeverSeen;
    bool is_online = false;  ///< True between the device's birth and its death.
    WallTime newest;         ///< Time of the newest reading.
    MonotonicTime last_sent;
  };

  std::string topic(const char* kind, const std::string& device = "") const {
    return fmt::format("spBv1.0/{}/{}/{}{}{}", settings_.group, kind, settings_.node,
                       device.empty() ? "" : "/", device_id(device));
  }

  /// The broker does not report a death after a good-bye; if there is no connection, it does.
  void leave() {
    if (link_ && is_born_) static_cast<void>(link_->publish(death()));
    link_.reset();
    is_born_ = false;
  }

  Error lost(const Error& error) {
    leave();
    return {error.code,
            fmt::format("the broker at {}:{}: {}", settings_.host, settings_.port, error.text)};
  }

  MqttMessage death() const {
    sparkplug::Payload payload;
    add_session_metric(payload, life_, now());
    return {topic("NDEATH"), payload.SerializeAsString()};
  }

  Result<void> connect() {
    if (link_) return answer();
    // Another member may have been connected before: begin with a number that it hardly had.
    life_ = life_ == kNoLife ? static_cast<std::uint64_t>(now().ns / 1'000'000'000) % 256
                             : (life_ + 1) % 256;
    auto opened = MqttLink::open(settings_, password_, death(), interrupted_);
    if (!opened) return std::unexpected(opened.error());
    link_ = std::move(*opened);
    host_online_since_ms_.reset();
    must_be_born_ = false;
    if (!settings_.host_application.empty()) {
      const std::string state_topic = "spBv1.0/STATE/" + settings_.host_application;
      const Result<bool> granted = link_->subscribe(state_topic);
      if (!granted) return std::unexpected(granted.error());
      if (!*granted) {
        return make_error(Errc::kIo, "subscription to " + state_topic +
                                         " denied; check the broker's access rules");
      }
    }
    if (auto ok = barrier(); !ok) return ok;
    if (auto ok = listen(); !ok) return ok;
    return give_birth();
  }

  /// The broker takes everything in its order: once it has answered this, it has all the rest.
  Result<void> barrier() {
    const Result<bool> reply = link_->subscribe(topic("NCMD"));
    if (!reply) return std::unexpected(reply.error());
    return {};
  }

  /// Applies a STATE message, unless it is malformed or predates the host's current session. The
  /// broker can deliver the will of an earlier session after the host has reconnected.
  void update_host_state(const std::string& payload) {
    const auto state = nlohmann::json::parse(payload, nullptr, false);
    if (!state.contains("online") || !state["online"].is_boolean()) return;
    const double since_ms = host_online_since_ms_.value_or(0);
    const bool has_time = state.contains("timestamp") && state["timestamp"].is_number();
    const double time_ms = has_time ? state["timestamp"].get<double>() : since_ms;
    if (time_ms < since_ms) return;
    host_online_since_ms_ = state["online"] == true ? std::optional(time_ms) : std::nullopt;
  }

  /// The messages that came in the meantime. Errors: the host application is not there.
  Result<void> listen() {
    while (const auto message = link_->next_message()) {
      if (message->topic == topic("NCMD")) {
        sparkplug::Payload command;
        if (!command.ParseFromString(message->payload)) continue;
        for (const sparkplug::Metric& metric : command.metrics()) {
          must_be_born_ |= metric.name() == kRebirthMetric && metric.boolean_value();
        }
      } else {
        update_host_state(message->payload);
        // Even if the host is already back, it has missed readings that must be resent.
        if (is_born_ && !host_online_since_ms_) break;
      }
    }
    if (settings_.host_application.empty() || host_online_since_ms_) return {};
    return make_error(Errc::kIo,
                      "the host application " + settings_.host_application + " is not online");
  }

  Result<void> answer() {
    if (auto ok = listen(); !ok) return ok;
    return std::exchange(must_be_born_, false) ? give_birth() : Result<void>();
  }

  /// Publishes the birth messages of the node and of all devices that are online.
  Result<void> give_birth() {
    sequence_ = 0;
    sparkplug::Payload payload;
    add_session_metric(payload, life_, now());
    add_rebirth_metric(payload, now());
    if (auto ok = publish(topic("NBIRTH"), payload); !ok) return ok;
    is_born_ = true;
    for (auto& [station, device] : devices_) {
      if (!device.is_online) continue;
      if (auto ok = give_birth(station, device); !ok) return ok;
    }
    return {};
  }

  Result<void> give_birth(const std::string& station, Device& device) {
    sparkplug::Payload payload;
    for (const auto& [name, metric] : device.metrics) {
      add_birth_metric(payload, name, metric.unit, metric.newest, now());
    }
    device.is_online = true;
    return publish(topic("DBIRTH", station), payload);
  }

  bool is_gone(const Device& device) const {
    if (!has_link_states_ || device.link == Link::kUp) return false;
    if (net::Runtime::now() - device.last_sent < kDeathDelay) return false;
    return device.link == Link::kDown || Duration(now().ns - device.newest.ns) > kMaxUnlinkedAge;
  }

  Result<void> publish_device_deaths() {
    for (auto& [station, device] : devices_) {
      if (!device.is_online || !is_gone(device)) continue;
      device.is_online = false;
      // The next birth must not present values from before the outage as current.
      for (auto& [name, metric] : device.metrics) metric.newest.reset();
      sparkplug::Payload payload;
      if (auto ok = publish(topic("DDEATH", station), payload); !ok) return ok;
    }
    return {};
  }

  Result<void> publish(const std::string& to, sparkplug::Payload& payload) {
    payload.set_timestamp(sparkplug_time(now()));
    payload.set_seq(sequence_);
    sequence_ = (sequence_ + 1) % 256;
    return link_->publish({to, payload.SerializeAsString()});
  }

  /// Publishes a birth for each of the readings' devices that is offline or whose metrics change.
  Result<void> publish_device_births(std::span<const ForwardedReading> readings) {
    std::set<std::string> stations;
    for (const auto& [sensor, reading] : readings) {
      Device& device = devices_[sensor->station];
      const auto [metric, is_new] = device.metrics.try_emplace(sensor->name);
      if (device.is_online && !is_new && metric->second.unit == sensor->unit) continue;
      metric->second.unit = sensor->unit;
      stations.insert(sensor->station);
    }
    for (const std::string& station : stations) {
      if (auto ok = give_birth(station, devices_[station]); !ok) return ok;
    }
    return {};
  }

  Result<void> send(std::span<const ForwardedReading> readings) {
    if (auto ok = publish_device_births(readings); !ok) return ok;
    const MonotonicTime sent = net::Runtime::now();
    std::map<std::string, sparkplug::Payload> waiting;
    for (const ForwardedReading& each : readings) {
      sparkplug::Payload& payload = waiting[each.sensor->station];
      add_data_metric(payload, each.sensor->name, each.reading, now());
      Device& device = devices_[each.sensor->station];
      device.last_sent = sent;
      device.newest = std::max(device.newest, each.reading.time);
      auto& newest = device.metrics[each.sensor->name].newest;
      if (!newest || newest->time < each.reading.time) newest = each.reading;
      if (payload.metrics_size() < kMetricsPerMessage) continue;
      if (auto ok = publish(topic("DDATA", each.sensor->station), payload); !ok) return ok;
      payload.Clear();
    }
    for (auto& [station, payload] : waiting) {
      if (payload.metrics_size() == 0) continue;
      if (auto ok = publish(topic("DDATA", station), payload); !ok) return ok;
    }
    if (auto ok = publish_device_deaths(); !ok) return ok;
    if (auto ok = barrier(); !ok) return ok;
    return listen();
  }

  static WallTime now() { return net::Runtime::wall_now(); }

  static constexpr std::uint64_t kNoLife = 256;
  const SinkSettings settings_;
  const std::string password_;
  std::atomic<bool> interrupted_ = false;
  std::unique_ptr<MqttLink> link_;
  std::map<std::string, Device> devices_;  ///< by station
  std::uint64_t life_ = kNoLife;           ///< of the present connection ("bdSeq")
  std::uint64_t sequence_ = 0;
  bool is_born_ = false;
  bool has_link_states_ = false;
  std::optional<double> host_online_since_ms_;  ///< Empty while the host application is offline.
  bool must_be_born_ = false;
};

}  // namespace

std::unique_ptr<Sink> make_sparkplug_sink(const SinkSettings& settings,
                                          const std::string& password) {
  return std::make_unique<SparkplugSink>(settings, password);
}

}  // namespace cohort::sensors

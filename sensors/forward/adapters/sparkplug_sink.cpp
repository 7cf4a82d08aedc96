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
#include "sensors/forward/adapters/sparkplug_b.pb.h"

namespace cohort::sensors {

namespace {

// Data types of the specification, section 6.4.16.
constexpr std::uint32_t kInt32 = 3;
constexpr std::uint32_t kInt64 = 4;
constexpr std::uint32_t kDouble = 10;
constexpr std::uint32_t kBoolean = 11;
constexpr std::uint32_t kString = 12;

constexpr int kMetricsPerMessage = 500;
constexpr const char* kRebirth = "Node Control/Rebirth";
/// What is older than so much when it is sent was stored, and is not the present state.
constexpr std::int64_t kHistorical_ns = 10'000'000'000;

/// As classic OPC has them; the specification names good, bad and stale.
std::uint32_t quality_code(Quality quality) {
  return quality == Quality::kGood ? 192 : quality == Quality::kUncertain ? 64 : 0;
}

sparkplug::PropertyValue& add_property(sparkplug::Metric& metric, const char* name,
                                       std::uint32_t type) {
  metric.mutable_properties()->add_keys(name);
  sparkplug::PropertyValue& value = *metric.mutable_properties()->add_values();
  value.set_type(type);
  return value;
}

/// The protocol counts milliseconds; two readings may lie within one, so the whole time goes along.
void fill(const Reading& reading, WallTime now, sparkplug::Metric& metric) {
  metric.set_timestamp(static_cast<std::uint64_t>(reading.time.ns / 1'000'000));
  if (now.ns - reading.time.ns > kHistorical_ns) metric.set_is_historical(true);
  if (reading.usable()) {
    metric.set_double_value(reading.value);
  } else {
    metric.set_is_null(true);
  }
  add_property(metric, "Quality", kInt32).set_int_value(quality_code(reading.quality));
  add_property(metric, "time_ns", kInt64)
      .set_long_value(static_cast<std::uint64_t>(reading.time.ns));
  add_property(metric, "time_error_ns", kInt64)
      .set_long_value(static_cast<std::uint64_t>(reading.time_error_ns));
  add_property(metric, "plant_ms", kInt64)
      .set_long_value(static_cast<std::uint64_t>(reading.plant_ms));
  add_property(metric, "value_error", kDouble).set_double_value(reading.value_error);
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

  Result<std::uint64_t> deliver(std::span<const ForwardedReading> readings) override {
    interrupted_ = false;
    auto delivered = connect();
    if (delivered) delivered = send(readings);
    if (delivered) return std::uint64_t{0};
    return std::unexpected(lost(delivered.error()));
  }

  void interrupt() override { interrupted_ = true; }

  Result<void> idle() override {
    interrupted_ = false;
    auto well = connect();
    if (well) well = link_->turn(50);
    if (well) return {};
    return std::unexpected(lost(well.error()));
  }

  /// The broker sends no acknowledgements, and messages that it had not passed on yet are lost with
  /// it.
  Duration in_doubt() const override { return seconds(10); }

 private:
  struct Device {
    std::map<std::string, std::optional<Reading>> metrics;  ///< with their last readings
    bool is_born = false;
  };

  std::string topic(const char* kind, const std::string& device = "") const {
    return fmt::format("spBv1.0/{}/{}/{}{}{}", settings_.group, kind, settings_.node,
                       device.empty() ? "" : "/", device);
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
    sparkplug::Metric& life = *payload.add_metrics();
    life.set_name("bdSeq");
    life.set_datatype(kInt64);
    life.set_long_value(life_);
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
    is_host_online_ = settings_.host_application.empty();
    if (!is_host_online_) {
      if (auto ok = link_->subscribe("spBv1.0/STATE/" + settings_.host_application); !ok) return ok;
    }
    if (auto ok = barrier(); !ok) return ok;
    if (auto ok = listen(); !ok) return ok;
    return give_birth();
  }

  /// The broker takes everything in its order: once it has answered this, it has all the rest.
  Result<void> barrier() { return link_->subscribe(topic("NCMD")); }

  /// The messages that came in the meantime. Errors: the host application is not there.
  Result<void> listen() {
    while (const auto message = link_->next_message()) {
      if (message->topic == topic("NCMD")) {
        sparkplug::Payload command;
        if (!command.ParseFromString(message->payload)) continue;
        for (const sparkplug::Metric& metric : command.metrics()) {
          must_be_born_ |= metric.name() == kRebirth && metric.boolean_value();
        }
      } else {
        const auto state = nlohmann::json::parse(message->payload, nullptr, false);
        const bool is_state = state.is_object() && state.contains("online");
        is_host_online_ = is_state && state["online"] == true;
      }
    }
    if (is_host_online_) return {};
    return make_error(Errc::kIo,
                      "the host application " + settings_.host_application + " is not online");
  }

  Result<void> answer() {
    if (auto ok = listen(); !ok) return ok;
    return std::exchange(must_be_born_, false) ? give_birth() : Result<void>();
  }

  /// The node anew: its devices follow with their next data, or at once if they were known.
  Result<void> give_birth() {
    sequence_ = 0;
    sparkplug::Payload payload;
    sparkplug::Metric& life = *payload.add_metrics();
    life.set_name("bdSeq");
    life.set_datatype(kInt64);
    life.set_long_value(life_);
    sparkplug::Metric& control = *payload.add_metrics();
    control.set_name(kRebirth);
    control.set_datatype(kBoolean);
    control.set_boolean_value(false);
    if (auto ok = publish(topic("NBIRTH"), payload); !ok) return ok;
    is_born_ = true;
    for (auto& [station, device] : devices_) {
      if (auto ok = give_birth(station, device); !ok) return ok;
    }
    return {};
  }

  Result<void> give_birth(const std::string& station, Device& device) {
    sparkplug::Payload payload;
    for (const auto& [name, last] : device.metrics) {
      sparkplug::Metric& metric = *payload.add_metrics();
      metric.set_name(name);
      metric.set_datatype(kDouble);
      if (last) {
        fill(*last, last->time, metric);
      } else {
        metric.set_is_null(true);
      }
      add_property(metric, "engUnit", kString).set_string_value(units_[name]);
    }
    device.is_born = true;
    return publish(topic("DBIRTH", station), payload);
  }

  Result<void> publish(const std::string& to, sparkplug::Payload& payload) {
    payload.set_timestamp(static_cast<std::uint64_t>(now().ns / 1'000'000));
    payload.set_seq(sequence_);
    sequence_ = (sequence_ + 1) % 256;
    return link_->publish({to, payload.SerializeAsString()});
  }

  Result<void> send(std::span<const ForwardedReading> readings) {
    for (const ForwardedReading& each : readings) {
      Device& device = devices_[each.sensor->station];
      std::string& unit = units_[each.sensor->name];
      const bool is_new = device.metrics.try_emplace(each.sensor->name).second;
      if (is_new || unit != each.sensor->unit) device.is_born = false;
      unit = each.sensor->unit;
    }
    for (auto& [station, device] : devices_) {
      if (device.is_born) continue;
      if (auto ok = give_birth(station, device); !ok) return ok;
    }
    std::map<std::string, sparkplug::Payload> waiting;
    for (const ForwardedReading& each : readings) {
      sparkplug::Payload& payload = waiting[each.sensor->station];
      sparkplug::Metric& metric = *payload.add_metrics();
      metric.set_name(each.sensor->name);
      metric.set_datatype(kDouble);
      fill(each.reading, now(), metric);
      auto& last = devices_[each.sensor->station].metrics[each.sensor->name];
      if (!last || last->time < each.reading.time) last = each.reading;
      if (payload.metrics_size() < kMetricsPerMessage) continue;
      if (auto ok = publish(topic("DDATA", each.sensor->station), payload); !ok) return ok;
      payload.Clear();
    }
    for (auto& [station, payload] : waiting) {
      if (payload.metrics_size() == 0) continue;
      if (auto ok = publish(topic("DDATA", station), payload); !ok) return ok;
    }
    if (auto ok = barrier(); !ok) return ok;
    return listen();
  }

  static WallTime now() { return net::Runtime::wall_now(); }

  static constexpr std::uint64_t kNoLife = 256;
  const SinkSettings settings_;
  const std::string password_;
  std::atomic<bool> interrupted_ = false;
  std::unique_ptr<MqttLink> link_;
  std::map<std::string, Device> devices_;     ///< by station
  std::map<std::string, std::string> units_;  ///< by sensor
  std::uint64_t life_ = kNoLife;              ///< of the present connection ("bdSeq")
  std::uint64_t sequence_ = 0;
  bool is_born_ = false;
  bool is_host_online_ = true;
  bool must_be_born_ = false;
};

}  // namespace

std::unique_ptr<Sink> make_sparkplug_sink(const SinkSettings& settings,
                                          const std::string& password) {
  return std::make_unique<SparkplugSink>(settings, password);
}

}  // namespace cohort::sensors

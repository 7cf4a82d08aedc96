#include "sensors/forward/adapters/sparkplug_metrics.h"

namespace cohort::sensors {
namespace {

// Data types of the specification, section 6.4.16.
constexpr std::uint32_t kInt32 = 3;
constexpr std::uint32_t kInt64 = 4;
constexpr std::uint32_t kDouble = 10;
constexpr std::uint32_t kBoolean = 11;
constexpr std::uint32_t kString = 12;

/// Age above which a reading is marked as historical.
constexpr std::int64_t kHistorical_ns = 10'000'000'000;

/// Maps a quality to one of the three codes that the specification allows: good, stale and bad.
std::uint32_t quality_code(Quality quality) {
  return quality == Quality::kGood ? 192 : quality == Quality::kUncertain ? 500 : 0;
}

sparkplug::Metric& add_metric(sparkplug::Payload& payload, const std::string& name,
                              std::uint32_t type, WallTime time) {
  sparkplug::Metric& metric = *payload.add_metrics();
  metric.set_name(name);
  metric.set_datatype(type);
  metric.set_timestamp(sparkplug_time(time));
  return metric;
}

sparkplug::PropertyValue& add_property(sparkplug::Metric& metric, const char* name,
                                       std::uint32_t type) {
  metric.mutable_properties()->add_keys(name);
  sparkplug::PropertyValue& value = *metric.mutable_properties()->add_values();
  value.set_type(type);
  return value;
}

/// Sets the value and properties. The exact time distinguishes readings within one millisecond.
void set_reading(sparkplug::Metric& metric, const Reading& reading) {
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

}  // namespace

std::uint64_t sparkplug_time(WallTime time) {
  return static_cast<std::uint64_t>(time.ns / 1'000'000);
}

void add_session_metric(sparkplug::Payload& payload, std::uint64_t session, WallTime now) {
  add_metric(payload, "bdSeq", kInt64, now).set_long_value(session);
}

void add_rebirth_metric(sparkplug::Payload& payload, WallTime now) {
  add_metric(payload, kRebirthMetric, kBoolean, now).set_boolean_value(false);
}

void add_birth_metric(sparkplug::Payload& payload, const std::string& name, const std::string& unit,
                      const std::optional<Reading>& newest, WallTime now) {
  sparkplug::Metric& metric = add_metric(payload, name, kDouble, newest ? newest->time : now);
  if (newest) {
    set_reading(metric, *newest);
  } else {
    metric.set_is_null(true);
  }
  add_property(metric, "engUnit", kString).set_string_value(unit);
}

std::size_t max_birth_metric_bytes(const SensorInfo& sensor) {
  // Negative numbers have the longest encoding.
  const Reading longest{
      .time = {-1'000'000}, .time_error_ns = -1, .plant_ms = -1, .quality = Quality::kUncertain};
  sparkplug::Payload payload;
  add_birth_metric(payload, sensor.name, sensor.unit, longest, {});
  return payload.ByteSizeLong();
}

void add_data_metric(sparkplug::Payload& payload, const ForwardedReading& forwarded, WallTime now) {
  const Reading& reading = forwarded.reading;
  sparkplug::Metric& metric = add_metric(payload, forwarded.sensor->name, kDouble, reading.time);
  set_reading(metric, reading);
  if (now.ns - reading.time.ns > kHistorical_ns) metric.set_is_historical(true);
  if (forwarded.wafer == nullptr) return;
  const WaferValue& wafer = *forwarded.wafer;
  if (!wafer.lot.empty()) add_property(metric, "lot", kString).set_string_value(wafer.lot);
  for (const auto& [name, number] :
       {std::pair("step", wafer.step), {"slot", wafer.slot}, {"sample", wafer.sample}}) {
    if (number == 0) continue;
    add_property(metric, name, kInt32).set_int_value(static_cast<std::uint32_t>(number));
  }
}

}  // namespace cohort::sensors

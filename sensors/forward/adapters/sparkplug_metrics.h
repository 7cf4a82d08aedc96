/// Builds the metrics of Sparkplug B payloads. Private to this folder.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "sensors/forward/adapters/sparkplug_b.pb.h"
#include "sensors/forward/sink.h"

namespace cohort::sensors {

inline constexpr const char* kRebirthMetric = "Node Control/Rebirth";

/// Converts a time to a Sparkplug timestamp, in milliseconds.
std::uint64_t sparkplug_time(WallTime time);

/// Adds bdSeq, the number that pairs a node's birth message with its death message.
void add_session_metric(sparkplug::Payload& payload, std::uint64_t session, WallTime now);
void add_rebirth_metric(sparkplug::Payload& payload, WallTime now);
/// Declares a sensor in a device's birth message. Without a `newest` reading, the value is null.
void add_birth_metric(sparkplug::Payload& payload, const std::string& name, const std::string& unit,
                      const std::optional<Reading>& newest, WallTime now);
/// Returns the largest size that the sensor can add to a birth message.
std::size_t max_birth_metric_bytes(const SensorInfo& sensor);
void add_data_metric(sparkplug::Payload& payload, const ForwardedReading& forwarded, WallTime now);

}  // namespace cohort::sensors

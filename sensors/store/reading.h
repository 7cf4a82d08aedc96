/// One reading of one sensor, with the error of its time and of its value.
///
/// A moment is never a point: the reading was taken somewhere in [time - time_error,
/// time + time_error], and its value lies in [value - value_error, value + value_error].
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "platform/base/limits.h"
#include "platform/base/result.h"
#include "platform/base/time.h"
#include "sensors/aggregate/sample.h"
#include "sensors/store/limits.h"

namespace cohort::sensors {

using aggregate::Quality;

/// What is measured; the same for the whole life of the sensor.
struct SensorInfo {
  std::string name;      ///< unique in the plant, for example "Ma.temperature"
  std::string station;   ///< the equipment that it belongs to
  std::string quantity;  ///< "temperature", "pressure", "flow"
  std::string unit;      ///< "°C", "mbar", "l/min"
  bool operator==(const SensorInfo&) const = default;

  static void pack(auto& io, auto& x) {
    io.text(cohort::limits::kNameBytes, x.name, x.station, x.quantity);
    io.text(limits::kUnitBytes, x.unit);
  }
  /// In a message that names the sensor itself.
  static void fields(auto& io, auto& x) {
    io("station", x.station), io("quantity", x.quantity), io("unit", x.unit);
  }
};

struct Reading {
  WallTime time;                   ///< of the acquisition, UTC
  std::int64_t time_error_ns = 0;  ///< >= 0
  std::int64_t plant_ms = 0;       ///< the same moment on the plant's clock, ms since its start
  double value = 0;                ///< in the sensor's unit; meaningless if the quality is kBad
  double value_error = 0;          ///< >= 0, in the same unit
  Quality quality = Quality::kGood;
  bool operator==(const Reading&) const = default;

  std::int64_t earliest_ns() const { return time.ns - time_error_ns; }
  std::int64_t latest_ns() const { return time.ns + time_error_ns; }
  bool usable() const { return quality != Quality::kBad; }

  /// `before`: the time of the reading before it in a list.
  static void pack(auto& io, auto& x, WallTime before = {}) {
    io.choice(x.quality, Quality::kBad), io.since(x.time, before), io.positive(x.time_error_ns);
    io(x.plant_ms, x.value, x.value_error);
  }
};

/// Of a list of readings: what describes each of them (packed_fields.h).
struct PackReadings {
  WallTime before;
  void operator()(auto& io, auto& reading) {
    Reading::pack(io, reading, before);
    before = reading.time;
  }
};

/// Good readings of one sensor, one after the other, without a look at each.
struct ReadingRun {
  aggregate::Run run;
  std::int64_t last_plant_ms = 0;  ///< of the last of them
  bool operator==(const ReadingRun&) const = default;
};

/// A stretch of time in which readings of a sensor may exist that were never received.
struct Gap {
  WallTime from;       ///< the last reading before it
  WallTime to;         ///< the first reading after it
  std::string reason;  ///< for people
  bool operator==(const Gap&) const = default;

  static void pack(auto& io, auto& x) { io(x.from, x.to), io.text(limits::kReasonBytes, x.reason); }
};

/// Errors: kInvalidArgument: a field is too long, or a field other than the unit is empty.
Result<void> check_info(const SensorInfo& info);

/// No name and no unit that people give has them: they drive terminals, and end lines where other
/// systems read some.
bool has_control_characters(std::string_view text);

/// A value that is no finite number, or an error that is none, makes the reading kBad (value and
/// error 0), so that it is kept as "there was a reading, but no value".
/// Errors: kInvalidArgument: a negative or absurd time error, a time before 1970 or after 2100.
Result<Reading> check_reading(Reading reading);

/// The text cut to limits::kReasonBytes, never in the middle of a UTF-8 character.
std::string clipped_reason(std::string text);

}  // namespace cohort::sensors

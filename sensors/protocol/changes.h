/// Requests that change sensor limits, names, scales and annotations, and queries for the current
/// settings. The client is in sensors/api.h.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "platform/wire/message_fields.h"
#include "sensors/store/reading.h"
#include "sensors/store/withdrawal.h"

namespace cohort::sensors {

/// A change requested by a user. Each type uses its own fields. All but the first two include a
/// description of the sensor, because members may not know a sensor that was never changed.
/// - "annotate" {from, to, and optionally sensor or station}
/// - "correct" {sensor, time (of the reading), value (corrected), instead_of}
/// - "set-limits" {sensor, low and/or high, hysteresis, priority}, "remove-limits" {sensor}
/// - "add-sensor" {sensor}: adds a sensor for imported readings
/// - "derive-sensor" {sensor, function ("mean", "median", "sum"), parts}: adds a computed sensor
/// - "rename-sensor" {sensor, name}
/// - "rescale-sensor" {sensor, factor, offset, unit (empty to keep it)}: applies from `at`
/// - "retire-sensor", "restore-sensor" {sensor}
/// - "import" {importer, from, to}: allows `importer` to send kImport. With {stretches}, ranges
///   that contain no other readings, the import can be withdrawn and the reply has its number in
///   {import}
/// - "withdraw" {sensor, from, to} or {import}: deletes the readings from all stores
/// - "retract" {name, station, lot, stretches, plant_ms}: replaces the values of a void run with
/// bad
///   readings. Only members send it, with feature::kLotRecords
///
/// "withdraw" and {stretches} require level 2 (platform/base/levels.md).
struct ChangeRequest {
  struct Part {
    std::string sensor;
    double factor = 1;  ///< Weight of this input in a weighted sum.
    bool operator==(const Part&) const = default;
    static void fields(auto& io, auto& x) { io("sensor", x.sensor), io("factor", x.factor); }
  };
  std::string change = {};
  WallTime at = {};
  std::string who = {};
  /// Reason to record in the event. For a limit change, the event records the limits instead.
  std::string text = {};
  std::string reason = {};  ///< user's reason for the audit trail; defaults to `text`
  std::string sensor = {};
  SensorInfo described = {};  ///< The sender's copy of the sensor description.
  std::string station = {};
  std::optional<WallTime> from = {};  ///< Start of the time range; defaults to `at`.
  std::optional<WallTime> to = {};    ///< End of the time range; defaults to `from`.
  WallTime time = {};
  std::optional<double> value = {};
  std::optional<double> instead_of = {};  ///< original value, for the audit trail
  std::optional<double> low = {};
  std::optional<double> high = {};
  double hysteresis = 0;
  std::int64_t priority = 3;
  std::string function = {};
  std::vector<Part> parts = {};
  std::string name = {};
  std::optional<double> factor = {};  ///< Scale factor; defaults to 1.
  std::optional<double> offset = {};  ///< Scale offset; defaults to 0.
  std::string unit = {};
  ProcessId importer = {};
  std::vector<ReadingRange> stretches = {};
  std::int64_t import = 0;
  std::string lot = {};
  std::int64_t plant_ms = 0;

  static void fields(auto& io, auto& x) {
    io.unless_default("lot", x.lot), io.unless_default("plant_ms", x.plant_ms);
    io("change", x.change), io("at_ns", x.at), io("who", x.who);
    io.unless_default("text", x.text), io.unless_default("reason", x.reason);
    io.unless_default("sensor", x.sensor);
    io.unless_default("described", x.described);
    io.unless_default("station", x.station), io("from_ns", x.from), io("to_ns", x.to);
    if (x.change == "correct") {
      io("time_ns", x.time), io("value", x.value), io("instead_of", x.instead_of);
    }
    if (x.change == "set-limits") {
      io("low", x.low), io("high", x.high);
      io("hysteresis", x.hysteresis), io("priority", x.priority);
    }
    io.unless_default("function", x.function), io.unless_default("parts", x.parts);
    io.unless_default("name", x.name), io.unless_default("unit", x.unit);
    io("factor", x.factor), io("offset", x.offset), io.unless_default("importer", x.importer);
    io.unless_default("stretches", x.stretches), io.unless_default("import", x.import);
  }
};

/// Alarm limits, in the sensor's unit.
struct Limits {
  std::optional<double> low;
  std::optional<double> high;
  /// Deadband: the alarm clears only when the value is inside the limit by this margin.
  double hysteresis = 0;
  std::uint8_t priority = 3;  ///< alarm priority, from 1 (urgent) to 4 (informational)
  bool operator==(const Limits&) const = default;

  static void pack(auto& io, auto& x) {
    io.padded(x.low), io.padded(x.high), io(x.hysteresis, x.priority);
  }
};

struct LimitedSensor {
  std::string sensor;
  Limits limits;
  /// The violated limit, "low" or "high", while an alarm is active.
  std::optional<std::string> passed;

  static void fields(auto& io, auto& x) {
    io("sensor", x.sensor), io("hysteresis", x.limits.hysteresis);
    io("priority", x.limits.priority), io("low", x.limits.low), io("high", x.limits.high);
    io("passed", x.passed);
  }
};

struct LimitsAnswer {
  std::vector<LimitedSensor> limits;
  static void fields(auto& io, auto& x) { io("limits", x.limits); }
};

struct LimitsQuery {
  static constexpr std::uint8_t kEntry = 206;
  using Answer = LimitsAnswer;
  static void fields(auto& /*io*/, auto& /*x*/) {}
};

/// A sensor whose settings a user has changed.
struct ChangedSensor {
  std::string sensor;
  std::string equipment;  ///< name used by the equipment
  std::string station;
  std::string unit;
  double factor = 1;  ///< stored value = factor * raw value + offset
  double offset = 0;
  WallTime from;  ///< time at which the scale took effect
  bool retired = false;
  std::optional<std::string> derived;  ///< formula of a derived sensor

  static void fields(auto& io, auto& x) {
    io("sensor", x.sensor), io("equipment", x.equipment), io("station", x.station);
    io("unit", x.unit), io("factor", x.factor), io("offset", x.offset), io("from_ns", x.from);
    io("retired", x.retired), io("derived", x.derived);
  }
};

/// The name that external systems use for a sensor whose name or unit has changed.
struct StoredName {
  std::string stored_as;
  std::string sensor;
  static void fields(auto& io, auto& x) { io("stored_as", x.stored_as), io("sensor", x.sensor); }
};

struct RegisterAnswer {
  std::vector<ChangedSensor> sensors;
  std::vector<StoredName> names = {};
  static void fields(auto& io, auto& x) { io("sensors", x.sensors), io("names", x.names); }
};

struct RegisterQuery {
  static constexpr std::uint8_t kEntry = 206;
  using Answer = RegisterAnswer;
  std::string question = "sensors";
  static void fields(auto& io, auto& x) { io("question", x.question); }
};

/// An import that has been withdrawn or can still be withdrawn.
struct ListedImport {
  std::int64_t number = 0;
  WallTime at;
  std::string who;
  std::string text;
  bool withdrawn = false;

  static void fields(auto& io, auto& x) {
    io("import", x.number), io("at_ns", x.at), io("who", x.who), io("text", x.text);
    io("withdrawn", x.withdrawn);
  }
};

struct ImportsAnswer {
  std::vector<ListedImport> imports;  ///< Imports, oldest first.
  static void fields(auto& io, auto& x) { io("imports", x.imports); }
};

struct ImportsQuery {
  static constexpr std::uint8_t kEntry = 206;
  using Answer = ImportsAnswer;
  std::string question = "imports";
  static void fields(auto& io, auto& x) { io("question", x.question); }
};

}  // namespace cohort::sensors

/// Messages between the members of the group "sensors" (sensors/README.md). Processes that
/// import readings also send batches.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "platform/wire/message_fields.h"
#include "sensors/store/digest.h"
#include "sensors/store/event.h"
#include "sensors/store/reading.h"
#include "sensors/store/retention.h"
#include "sensors/store/slices.h"

namespace cohort::sensors {

/// Serializer for the elements of a list of names.
struct PackName {
  void operator()(auto& io, auto& name) const { io.text(cohort::limits::kNameBytes, name); }
};

/// A change in a station's link state, applied before the batch's readings.
struct LinkChange {
  std::string station;
  bool is_up = false;
  std::string reason = {};  ///< User-visible reason why the link is down.
  bool operator==(const LinkChange&) const = default;

  static void pack(auto& io, auto& x) {
    io.text(cohort::limits::kNameBytes, x.station), io(x.is_up);
    io.text(limits::kReasonBytes, x.reason);
  }
};

struct SensorReadings {
  std::string sensor;
  std::vector<Reading> readings;  ///< Readings in arrival order.
  bool operator==(const SensorReadings&) const = default;

  static void pack(auto& io, auto& x) {
    io.text(cohort::limits::kNameBytes, x.sensor);
    io.list(limits::kBatchReadings, x.readings, PackReadings{});
  }
};

/// A watermark: all of the station's readings before `mark` are in this batch or an earlier one.
struct Watermark {
  std::string station;
  WallTime mark;
  bool operator==(const Watermark&) const = default;

  static void pack(auto& io, auto& x) {
    io.text(cohort::limits::kNameBytes, x.station), io(x.mark);
  }
};

/// Data that a collector multicasts to all members. Serialized with wire::pack() and
/// wire::unpack().
struct Batch {
  WallTime sent;  ///< send time on the collector's clock
  std::vector<LinkChange> links = {};
  std::vector<SensorInfo> sensors = {};  ///< new or changed sensors
  std::vector<SensorReadings> readings = {};
  std::vector<Watermark> marks = {};
  std::vector<Event> events = {};
  bool operator==(const Batch&) const = default;

  static void pack(auto& io, auto& x) {
    io(x.sent);
    io.check(x.sent.ns >= 0 && x.sent.ns <= limits::kTimeNs, "send time out of range");
    io.list(limits::kStations, x.links), io.list(limits::kSensors, x.sensors);
    io.list(limits::kBatchReadings, x.readings), io.list(limits::kStations, x.marks);
    io.list(limits::kBatchEvents, x.events);
  }
};

/// The stations in a member's plant file.
struct KnownStations {
  std::vector<std::string> names;
  static void fields(auto& io, auto& x) { io.each("stations", "name", x.names); }
};

/// A raw reading as reported by the equipment.
struct StationReading {
  std::string station;
  std::string sensor;
  std::string unit;
  double value = 0;
  double error = 0;           ///< half-width of the error interval
  std::int64_t plant_ms = 0;  ///< Plant time, or 0 if the equipment does not provide it.
  WallTime time;
  std::int64_t time_error_ns = 0;
  bool operator==(const StationReading&) const = default;

  static void pack(auto& io, auto& x) {
    io.text(cohort::limits::kNameBytes, x.station, x.sensor), io.text(limits::kUnitBytes, x.unit);
    io(x.value, x.error, x.plant_ms, x.time), io.positive(x.time_error_ns);
  }
};

/// A range of readings that a station service received but could not forward.
struct LostReadings {
  std::string station;
  std::string sensor;
  WallTime from;  ///< time of the first lost reading
  WallTime to;
  bool operator==(const LostReadings&) const = default;

  static void fields(auto& io, auto& x) {
    io("station", x.station), io("sensor", x.sensor), io("from_ns", x.from), io("to_ns", x.to);
  }
};

/// Readings that a station service received over its own equipment connections. The stations listed
/// in this message have no separate port for readings, so collectors must not connect to them.
struct ForwardedReadings {
  std::vector<std::string> stations;  ///< Connected stations. The list is resent every few seconds.
  std::vector<StationReading> readings;
  /// Readings lost since the previous message, as one range per sensor.
  std::vector<LostReadings> lost = {};
  bool operator==(const ForwardedReadings&) const = default;

  static void pack(auto& io, auto& x) {
    io.list(limits::kStations, x.stations, PackName{}), io.list(limits::kBatchReadings, x.readings);
  }
  static void fields(auto& io, auto& x) {
    io.packed("heard", [&x](auto& all) { pack(all, x); });
    io.unless_default("lost", x.lost);
  }
};

struct DigestQuery {
  std::int64_t after = -1;  ///< Only digests for hours later than this one are returned.
  static void fields(auto& io, auto& x) { io("after", x.after); }
};

/// Disk usage and capacity of a store. Zero means unknown.
struct StoreUsage {
  std::int64_t bytes = 0;
  std::int64_t free_bytes = 0;  ///< free space on the store's disk
  /// Capacity in readings. It is an estimate if the limit is in bytes.
  std::int64_t readings_kept = 0;
  bool operator==(const StoreUsage&) const = default;
  static void pack(auto& io, auto& x) { io(x.bytes, x.free_bytes, x.readings_kept); }
};

/// The part of a MemberDigest that releases before 0.4 do not send.
struct ClassDigests {
  PerClass<ClassUsage> usage;
  HourDigests result_hours;              ///< The results' part of MemberDigest::hours.
  std::optional<WallTime> damaged_from;  ///< Start of the earliest corrupt data, if any.
  bool operator==(const ClassDigests&) const = default;

  static void fields(auto& io, auto& x) {
    io("usage", x.usage), io("damaged_from", x.damaged_from);
    io.packed("result_hours",
              [&x](auto& all) { all.list(limits::kHoursPerAnswer, x.result_hours, PackHours{}); });
  }
};

struct MemberDigest {
  ProcessId member;
  bool is_whole = false;              ///< true once the member has caught up
  std::vector<std::string> stations;  ///< Stations from which the member collects readings.
  WallTime kept_from;                 ///< The later of the two classes' horizons.
  HourDigests hours;  ///< Hourly digests, limited to limits::kHoursPerAnswer entries.
  bool more = false;  ///< True if digests for later hours are available.
  StoreUsage room = {};
  RecentSlices recent = {};  ///< Empty from releases 0.1 and 0.2.
  std::optional<ClassDigests> classes = {};
  bool operator==(const MemberDigest&) const = default;

  /// Returns the hourly digests of one class. Requires: `classes` is set.
  HourDigests hours_of(DataClass which) const {
    if (which == DataClass::kResults) return classes.value().result_hours;
    HourDigests readings = hours;
    subtract_hours(readings, classes.value().result_hours);
    return readings;
  }
  WallTime complete_from(DataClass which) const {
    return classes ? classes->usage[which].complete_from : kept_from;
  }

  static void pack(auto& io, auto& x) {
    io(x.member, x.is_whole), io.list(limits::kStations, x.stations, PackName{}), io(x.kept_from);
    io.list(limits::kHoursPerAnswer, x.hours, PackHours{});
    io(x.more, x.room);
  }
  static void fields(auto& io, auto& x) {
    io.packed("digest", [&x](auto& all) { pack(all, x); });
    io.unless_default("recent", x.recent), io("classes", x.classes);
  }
};

/// Request for a page of one hour's data: events first, then readings by sensor and time.
struct PageQuery {
  std::int64_t hour = 0;
  std::uint64_t events = 0;  ///< number of events already received
  /// Sensor at which to resume, starting with its first reading later than `after`.
  std::string sensor;
  WallTime after;
  /// The wanted parts of the hour. Releases 0.1 and 0.2 ignore these and send all of it.
  SliceRange reading_slices = {};
  SliceRange event_slices = {};
  bool operator==(const PageQuery&) const = default;

  static void fields(auto& io, auto& x) {
    io("hour", x.hour), io("events", x.events), io("sensor", x.sensor), io("after", x.after);
    io.unless_default("reading_slices", x.reading_slices);
    io.unless_default("event_slices", x.event_slices);
  }
};

struct PageAnswer {
  Batch page;
  std::optional<PageQuery> next;  ///< request for the next page, if there is one
  std::int64_t withdrawn = 0;     ///< latest withdrawal applied to this page

  static void fields(auto& io, auto& x) {
    io.packed("page", x.page), io("next", x.next), io.unless_default("withdrawn", x.withdrawn);
  }
};

}  // namespace cohort::sensors

/// Queries to the sensor store and their replies. The client is in sensors/api.h.
/// To add a query, define its two structs here, implement ask() in answers.cpp and list it in
/// Questions.
///
/// A reply's `expired_before` is the store's horizon if the queried range starts before it, and
/// otherwise zero. Earlier data may still be returned, but is never complete.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <tuple>
#include <vector>

#include "sensors/aggregate/function.h"
#include "sensors/protocol/members.h"

namespace cohort::sensors {

class StoreView;

/// Returns a text such as "readings before 2026-11-23 10:00:00 UTC have expired".
std::string expiry_text(std::string_view what, WallTime horizon);

/// Serializer for list elements of an enum type whose largest value is kLast.
template <auto kLast>
struct PackChoice {
  void operator()(auto& io, auto& value) const { io.choice(value, kLast); }
};

// ---- sensor list

struct ListedSensor {
  SensorInfo info;
  std::optional<Reading> newest;
  bool connected = false;  ///< true if the station's link is up
  std::uint64_t readings = 0;
  std::uint64_t bad = 0;
  std::uint64_t duplicates = 0;
  bool is_over = false;  ///< True if the sensor is retired or was superseded after a unit change.
  bool operator==(const ListedSensor&) const = default;

  static void pack(auto& io, auto& x) {
    io(x.info, x.newest, x.connected, x.readings, x.bad, x.duplicates, x.is_over);
  }
};

struct ListAnswer {
  std::vector<ListedSensor> sensors;  ///< sorted by name
  bool more = false;
  bool operator==(const ListAnswer&) const = default;

  static void fields(auto& io, auto& x) {
    io("more", x.more);
    io.packed("rows", [&x](auto& row) { row.list(limits::kSensorsPerPage, x.sensors); });
  }
};

struct ListingQuery {
  static constexpr std::uint8_t kEntry = 16;
  using Answer = ListAnswer;
  std::string after;  ///< Last sensor name of the previous page; empty for the first page.

  /// Advances this query to the next page. Returns false if `page` was the last.
  bool go_on(const Answer& page) {
    if (page.more && !page.sensors.empty()) after = page.sensors.back().info.name;
    return page.more && !page.sensors.empty();
  }
  static void fields(auto& io, auto& x) { io("after", x.after); }
};

// ---- downsampled readings for plots

/// One column of a plot. It summarizes the readings in a time bucket, preserving their minimum and
/// maximum.
struct WindowPoint {
  WallTime first_time;
  WallTime last_time;
  std::int64_t plant_ms = 0;  ///< plant time of the last reading
  std::uint64_t count = 0;    ///< number of readings, including bad ones
  std::uint64_t bad = 0;      ///< number of readings without a usable value
  double first = 0;           ///< earliest usable value, or 0 if all are bad
  double last = 0;
  double minimum = 0;
  double maximum = 0;
  Quality worst = Quality::kGood;
  bool gap_before = false;  ///< true if readings may be missing before this point
  bool operator==(const WindowPoint&) const = default;
};

/// Serializer for the elements of a list of points.
struct PackPoints {
  WallTime before;
  void operator()(auto& io, auto& x) {
    auto flags =
        static_cast<std::uint8_t>(static_cast<unsigned>(x.worst) | (x.gap_before ? 0x80U : 0U));
    io(flags), io.set(x.worst, flags & 0x7fU, Quality::kBad), io.set(x.gap_before, flags >= 0x80);
    io.since(x.first_time, before), io.since(x.last_time, x.first_time);
    io(x.plant_ms, x.count, x.bad, x.first, x.last, x.minimum, x.maximum);
    before = x.last_time;
  }
};

struct WindowAnswer {
  SensorInfo sensor;
  WallTime from;
  WallTime to;
  std::vector<WindowPoint> points;  ///< non-empty buckets, sorted by time
  std::vector<Gap> gaps;            ///< gaps in the window, oldest first; may be truncated
  WallTime expired_before = {};
  WallTime resume_from = {};  ///< Start of the next page, or zero if there is none.

  static void fields(auto& io, auto& x) {
    io("from", x.from), io("to", x.to);
    io.unless_default("expired_before", x.expired_before);
    io.unless_default("resume_from", x.resume_from);
    io.packed("rows", [&x](auto& row) {
      row(x.sensor), row.list(limits::kWindowPoints, x.points, PackPoints{x.from});
      row.list(limits::kGapsPerWindow, x.gaps);
    });
  }
};

struct WindowQuery {
  static constexpr std::uint8_t kEntry = 17;
  using Answer = WindowAnswer;
  std::string sensor;
  std::optional<WallTime> to;  ///< End of the window; defaults to the time of the newest reading.
  /// Length of the window [to - span, to]. Must be positive.
  std::int64_t span_ns = 3'600'000'000'000;
  std::size_t points = 500;  ///< Number of points, from 1 to limits::kWindowPoints.
  /// Number of readings to decode before the reply ends with the current point. Zero disables
  /// paging. Client sets this field and the next.
  std::int64_t page_readings = 0;
  WallTime resume_from = {};

  static void fields(auto& io, auto& x) {
    io("sensor", x.sensor), io("to", x.to), io("span", x.span_ns), io("points", x.points);
    io.unless_default("page_readings", x.page_readings);
    io.unless_default("resume_from", x.resume_from);
  }
};

// ---- readings in an interval, allowing for clock error

/// Whether a reading was taken within [from, to], given the error of its timestamp.
enum class Membership : std::uint8_t {
  kExcluded = 0,
  kPossible = 1,  ///< the error interval overlaps the query interval
  kCertain = 2,   ///< the error interval lies within the query interval
};
/// Classifies a reading. Never returns kPossible if its time error is 0. Requires: from <= to.
Membership membership(const Reading& reading, WallTime from, WallTime to);

struct IntervalSample {
  std::uint32_t sensor = 0;  ///< Index into the query's sensor list.
  Membership membership = Membership::kExcluded;
  Reading reading;
};

/// Serializer for the elements of a list of samples.
struct PackSamples {
  PackReadings readings;
  void operator()(auto& io, auto& x) {
    bool is_certain = x.membership == Membership::kCertain;
    io(x.sensor, is_certain);
    io.set(x.membership, is_certain ? Membership::kCertain : Membership::kPossible);
    readings(io, x.reading);
  }
};

struct IntervalAnswer {
  std::vector<IntervalSample> samples;  ///< Sorted by time, then by sensor.
  /// Number of samples that are certainly in the interval, including those omitted because of
  /// `limit`.
  std::uint64_t certain = 0;
  std::uint64_t possible = 0;
  /// An explanation for each sensor whose data may be incomplete. Empty if the result is complete.
  std::vector<std::string> incomplete;
  /// Sensors in query order, with the names and units that they had at the queried time.
  std::vector<SensorInfo> sensors;
  WallTime expired_before = {};  ///< The latest among the sensors.

  static void fields(auto& io, auto& x) {
    io("certain", x.certain), io("possible", x.possible);
    io.unless_default("expired_before", x.expired_before);
    io.packed("rows", [&x](auto& row) {
      row.list(limits::kIntervalSamples, x.samples, PackSamples{});
      row.list(limits::kSensorsPerInterval, x.incomplete, [](auto& line, auto& why) {
        line.text(cohort::limits::kNameBytes + 2 + limits::kReasonBytes, why);
      });
      row.list(limits::kSensorsPerInterval, x.sensors);
      for (const IntervalSample& sample : x.samples) {
        row.check(sample.sensor < x.sensors.size(), "a sample refers to an unknown sensor");
      }
    });
  }
};

struct IntervalQuery {
  static constexpr std::uint8_t kEntry = 18;
  using Answer = IntervalAnswer;
  std::vector<std::string> sensors;  ///< Between 1 and limits::kSensorsPerInterval sensor names.
  WallTime from;
  WallTime to;
  std::size_t limit = 200;  ///< maximum number of samples, 1 .. limits::kIntervalSamples

  static void fields(auto& io, auto& x) {
    io("from", x.from), io("to", x.to), io("limit", x.limit);
    io.packed("rows",
              [&x](auto& row) { row.list(limits::kSensorsPerInterval, x.sensors, PackName{}); });
  }
};

// ---- raw readings

struct ReadingsAnswer {
  SensorInfo sensor;
  std::vector<Reading> readings;  ///< sorted by time
  bool more = false;
  WallTime expired_before = {};

  static void fields(auto& io, auto& x) {
    io("more", x.more), io.unless_default("expired_before", x.expired_before);
    io.packed("rows", [&x](auto& row) {
      row(x.sensor), row.list(limits::kReadingsPerPage, x.readings, PackReadings{});
    });
  }
};

struct ReadingsQuery {
  static constexpr std::uint8_t kEntry = 19;
  using Answer = ReadingsAnswer;
  std::string sensor;
  WallTime from;
  WallTime to;                                   ///< End of the closed interval [from, to].
  std::size_t limit = limits::kReadingsPerPage;  ///< Page size, from 1 to limits::kReadingsPerPage.

  /// Advances this query to the next page. Returns false if `page` was the last.
  bool go_on(const Answer& page) {
    if (!page.readings.empty()) from.ns = page.readings.back().time.ns + 1;
    return page.more && !page.readings.empty();
  }
  static void fields(auto& io, auto& x) {
    io("sensor", x.sensor), io("from", x.from), io("to", x.to), io("limit", x.limit);
  }
};

// ---- aggregates over equal time buckets; the signal is unknown during a gap

/// Serializer for the elements of a list of aggregate values.
struct PackValues {
  WallTime before;
  void operator()(auto& io, auto& x) {
    bool has_value = x.value.has_value();
    auto flags = static_cast<std::uint8_t>(static_cast<unsigned>(x.quality) |
                                           static_cast<unsigned>(x.origin) << 2U |
                                           (x.is_partial ? 0x10U : 0U) | (has_value ? 0x20U : 0U));
    io(flags), io.set(x.quality, flags & 3U, Quality::kBad);
    io.set(x.origin, flags >> 2U & 3U, aggregate::Origin::kInterpolated);
    io.set(x.is_partial, (flags & 0x10U) != 0), io.set(has_value, (flags & 0x20U) != 0);
    io.since(x.time, before), before = x.time;
    double value = x.value.value_or(0);
    if (has_value) io(value), io.set(x.value, std::optional(value));
  }
};

/// Aggregate values, ordered by sensor, then by time bucket, then by function. A page has the first
/// values of that list and their sensors, and ends with a whole bucket.
struct AggregateAnswer {
  std::vector<SensorInfo> sensors;
  std::vector<aggregate::Value> values;
  PerClass<WallTime> expired_before = {};

  /// Returns true if the sensor's bucket that starts at `from` has wholly or partly expired.
  bool is_expired(const SensorInfo& sensor, WallTime from) const {
    return from < expired_before[class_of(sensor)];
  }
  static void fields(auto& io, auto& x) {
    io.unless_default("expired_before", x.expired_before);
    io.packed("rows", [&x](auto& row) {
      row.list(limits::kSensorsPerInterval, x.sensors);
      row.list(limits::kAggregates, x.values, PackValues{});
    });
  }
};

struct AggregateQuery {
  static constexpr std::uint8_t kEntry = 20;
  using Answer = AggregateAnswer;
  std::vector<std::string> sensors;  ///< Between 1 and limits::kSensorsPerInterval sensor names.
  /// Between 1 and aggregate::kFunctions aggregate functions.
  std::vector<aggregate::Function> functions;
  WallTime from;
  WallTime to;  ///< End of the range. Must be later than `from`.
  /// Bucket width. Must be positive and yield at most limits::kAggregates values in total.
  std::int64_t step_ns = 0;
  bool stepped = false;  ///< true for step interpolation, false for linear
  /// If true, treats uncertain readings as good and ignores bad ones, like a database without
  /// quality flags.
  bool any_quality = false;
  /// Number of readings to decode before the reply ends with the current bucket. Zero disables
  /// paging. Client sets this field.
  std::int64_t page_readings = 0;

  /// Returns the number of time buckets. Requires: a valid range and step.
  std::size_t stretches() const {
    return static_cast<std::size_t>((to.ns - from.ns - 1) / step_ns + 1);
  }
  static void fields(auto& io, auto& x) {
    io("from", x.from), io("to", x.to), io("step", x.step_ns), io("stepped", x.stepped);
    io.unless_default("any_quality", x.any_quality);
    io.unless_default("page_readings", x.page_readings);
    io.packed("rows", [&x](auto& row) {
      constexpr aggregate::Function kLast{aggregate::kFunctions - 1};
      row.list(limits::kSensorsPerInterval, x.sensors, PackName{});
      row.list(aggregate::kFunctions, x.functions, PackChoice<kLast>{});
    });
  }
};

// ---- events

struct EventsAnswer {
  /// Events sorted by start time. The list may be incomplete if `limit` was reached.
  std::vector<Event> events;
  WallTime expired_before = {};

  static void fields(auto& io, auto& x) {
    io.unless_default("expired_before", x.expired_before);
    io.packed("rows", [&x](auto& row) { row.list(limits::kEventsPerPage, x.events); });
  }
};

struct EventsQuery {
  static constexpr std::uint8_t kEntry = 21;
  using Answer = EventsAnswer;
  WallTime from;
  WallTime to;
  EventFilter filter = {};
  std::size_t limit = limits::kEventsPerPage;  ///< Page size, from 1 to limits::kEventsPerPage.

  static void fields(auto& io, auto& x) {
    io("from", x.from), io("to", x.to);
    io("station", x.filter.station), io("sensor", x.filter.sensor), io("limit", x.limit);
    io.packed("rows", [&x](auto& row) {
      constexpr EventKind kLast{kEventKinds - 1};
      row.list(kEventKinds, x.filter.kinds, PackChoice<kLast>{});
    });
  }
};

// ---- query execution on any store

/// Executes a query. Blocks on disk I/O.
/// Errors: kInvalidArgument for an unknown sensor or an invalid time or limit; kLimit if the query
/// covers too many readings; any error of the store.
Result<ListAnswer> ask(const StoreView& store, const ListingQuery& question);
Result<WindowAnswer> ask(const StoreView& store, WindowQuery question);
Result<IntervalAnswer> ask(const StoreView& store, IntervalQuery question);
Result<ReadingsAnswer> ask(const StoreView& store, ReadingsQuery question);
Result<AggregateAnswer> ask(const StoreView& store, AggregateQuery question);
Result<EventsAnswer> ask(const StoreView& store, EventsQuery question);
/// All query types. Each type has its own entry number in the group.
using Questions = std::tuple<ListingQuery, WindowQuery, IntervalQuery, ReadingsQuery,
                             AggregateQuery, EventsQuery>;

}  // namespace cohort::sensors

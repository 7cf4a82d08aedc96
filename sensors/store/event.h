/// What happened to a sensor, a station or the plant, in the same line of time as the readings.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "platform/base/result.h"
#include "platform/base/time.h"
#include "sensors/store/limits.h"

namespace cohort::sensors {

/// The numbers are stored: append only.
enum class EventKind : std::uint8_t {
  kAnnotation = 0,    ///< a person's words
  kCorrection = 1,    ///< the sensor's reading at `from` is wrong; `value` is what it should be
  kGap = 2,           ///< readings of the sensor may be missing between `from` and `to`
  kViewChange = 3,    ///< a member of the group that stores readings came or went
  kAlarm = 4,         ///< a limit was passed; `value` is the reading that passed it
  kAlarmCleared = 5,  ///< and is kept again
  kUnitChange = 6,    ///< from here on the sensor's values have another unit
  kCatalogue = 7,     ///< a sensor was added, renamed or retired
  kForwarder = 8,     ///< another system that is sent the readings was lost, or is back
  kClock = 9,         ///< a clock was disturbed, or is sure again
  kImport = 10,       ///< readings of that time were imported from a file
};
inline constexpr std::size_t kEventKinds = 11;

// Records that a store keeps with its events (sensors/runs/run_record.h). They are not enumerators
// because clients never receive them: StoreView::events() returns them only if the filter lists
// one of these kinds alone.
inline constexpr EventKind kRunRecord{32};
inline constexpr EventKind kRunStatistics{33};
inline constexpr std::size_t kMaxRecordBytes = 65'536;
constexpr bool is_record(EventKind kind) {
  return kind == kRunRecord || kind == kRunStatistics;
}

/// "annotation", "view change" ...
std::string_view to_string(EventKind kind);
/// Empty: no kind has that name.
std::optional<EventKind> event_kind_of(std::string_view name);

/// It lasted from `from` to `to`; of a moment that is not exactly known, these are its bounds.
struct Event {
  WallTime from;
  WallTime to;  ///< >= from
  EventKind kind = EventKind::kAnnotation;
  std::string station = {};  ///< empty: the whole plant; a sensor's own where `sensor` is set
  std::string sensor = {};   ///< its name; empty: no sensor in particular
  std::string who = {};      ///< the person or the program that reports it
  std::string text = {};     ///< for people
  std::optional<double> value = {};  ///< in the sensor's unit
  bool operator==(const Event&) const = default;

  static void pack(auto& io, auto& x) {
    io.choice(x.kind, EventKind{kEventKinds - 1}), io(x.from, x.to);
    io.text(limits::kEventTextBytes, x.station, x.sensor, x.who, x.text), io(x.value);
  }
};

/// Which events are wanted; a field left empty excludes none.
struct EventFilter {
  std::vector<EventKind> kinds = {};
  std::string station = {};  ///< its own events and those of its sensors
  std::string sensor = {};
  // The remaining fields are not sent in queries.
  WallTime min_start = {};   ///< Excludes events that began earlier.
  std::uint32_t offset = 0;  ///< Number of matching events to skip.
  bool newest_first = false;
  bool stored_only = false;  ///< Excludes the gaps that stand for this store's corrupt data.
  /// Lets a store skip the run records of other lots. The caller must still check each run.
  std::string lot = {};
};

bool matches(const Event& event, const EventFilter& filter);

/// Errors: kInvalidArgument: an end before the beginning, a time before 1970 or after 2100, a text
/// that is too long, a value that is no number, a kind that needs a sensor and has none.
Result<void> check_event(const Event& event);

}  // namespace cohort::sensors

/// Where readings are kept, behind an interface: SQLite for real (sensors/adapters), or memory.
#pragma once

#include <cstdint>
#include <functional>
#include <future>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "platform/base/result.h"
#include "sensors/store/digest.h"
#include "sensors/store/event.h"
#include "sensors/store/reading.h"
#include "sensors/store/slices.h"
#include "sensors/store/withdrawal.h"

namespace cohort::sensors {

/// A sensor's number in one store, from 1; never reused.
struct SensorId {
  std::uint32_t value = 0;
  auto operator<=>(const SensorId&) const = default;
};

/// How far a sensor's readings have come, as their sender reports.
struct Progress {
  WallTime complete_to;  ///< every reading before it is here, but for those in gaps
  std::string halted;    ///< why none come now; empty: they do
  /// The one that came last, whatever its date says; empty: none since the intake began.
  std::optional<Reading> newest = {};
  bool operator==(const Progress&) const = default;
};

/// What a whole store holds, to be compared with another one's.
struct StoreDigest {
  HourDigests hours;
  /// Readings before it may have been dropped for want of room; so may events.
  WallTime kept_from;
  RecentSlices recent = {};
};

/// What the store knows of a sensor without reading its history.
struct SensorState {
  SensorInfo info;
  std::optional<Reading> newest;       ///< that came last; else, if that is not known, by time
  std::int64_t time_error_max_ns = 0;  ///< of all its readings ever: how far a search must widen
  std::uint64_t readings = 0;          ///< kept
  std::uint64_t bad = 0;               ///< ever received with no usable value
  std::uint64_t duplicates = 0;        ///< ever received with the time of a reading that is kept
  std::optional<Progress> progress;    ///< empty: not reported since the store was opened
};

/// The store cannot be written any more; every other error concerns one reading or event.
inline bool is_broken(const Result<void>& done) {
  return !done && (done.error().code == Errc::kIo || done.error().code == Errc::kCorrupt);
}

/// Takes one reading; false: it has enough.
using Visitor = std::function<bool(const Reading&)>;
/// Takes many good readings in a row; false: it wants them one by one.
using Offer = std::function<bool(const ReadingRun&)>;

/// The content of a store, for questions.
class StoreView {
 public:
  virtual ~StoreView() = default;

  /// Every sensor by its name.
  virtual std::map<std::string, SensorId> sensors() const = 0;
  /// The name, at that time, of the sensor that has this name now.
  virtual std::string name_at(const std::string& name, WallTime /*time*/) const { return name; }
  /// It gets no more readings: it was retired, or has another unit and name now.
  virtual bool is_over(const std::string& /*name*/) const { return false; }
  /// Some member collects that station's readings, or will. Those of others are imported, and there
  /// when the import has ended.
  virtual bool is_collected(const std::string& /*station*/) const { return true; }
  /// The link to that station is up now.
  virtual bool is_connected(const std::string& /*station*/) const { return false; }
  /// Requires: declared.
  virtual SensorState state(SensorId sensor) const = 0;

  /// Hands over the readings with from <= time <= to in order of time, until the visitor returns
  /// false. Many of them may be offered as one run first; `offer` may be empty.
  /// Errors: kIo, kCorrupt.
  virtual Result<void> visit_runs(SensorId sensor, WallTime from, WallTime to, const Offer& offer,
                                  const Visitor& visitor) const = 0;
  Result<void> visit(SensorId sensor, WallTime from, WallTime to, const Visitor& visitor) const {
    return visit_runs(sensor, from, to, {}, visitor);
  }
  /// The events that overlap [from, to], by their beginning, then as they were added; at most
  /// `limit`.
  virtual Result<std::vector<Event>> events(WallTime from, WallTime to, const EventFilter& filter,
                                            std::size_t limit) const = 0;
  /// Of these the sensor's gaps.
  Result<std::vector<Gap>> gaps(SensorId sensor, WallTime from, WallTime to,
                                std::size_t limit) const;
  /// Errors: kInvalidArgument, and what to do.
  Result<SensorId> find(const std::string& name) const;
};

/// For a question that has to look at more than limits::kReadingsVisited.
Error too_many_readings();

class Store : public StoreView {
 public:
  /// Finds the sensor or adds it. A known name keeps its number, whatever its unit was before: the
  /// newest description is shown. Errors: kLimit (kMaxStoredSensors), kIo.
  virtual Result<SensorId> declare(const SensorInfo& info) = 0;

  /// Adds a reading. Of two with the same sensor and time the first is kept, the second counted.
  /// Visible to queries after the next flush at the latest. Errors: kLimit: the oldest queued
  /// reading was dropped to make room, and a gap is recorded. Blocks: never.
  virtual Result<void> append(SensorId sensor, const Reading& reading) = 0;
  /// Adds an event; one that equals a kept one is not added again. Its station may be left out if
  /// it names a sensor. Errors: kInvalidArgument (check_event(), an unknown sensor), kIo.
  virtual Result<void> append_event(const Event& event) = 0;
  /// Seen together with what was appended before it. Not kept over a restart. Errors: kIo.
  virtual Result<void> append_progress(const std::map<SensorId, Progress>& progress) = 0;
  /// Removes readings that were appended before; what the store has done already, by the number, it
  /// does not do again. Errors: kIo.
  virtual Result<void> withdraw(const Withdrawal& withdrawal) = 0;
  /// The newest one that the store was given, also before a restart.
  virtual std::int64_t withdrawn() const = 0;
  /// Readings of the newest one may still be visible.
  virtual bool is_withdrawing() const { return false; }
  /// A gap is an event of that kind.
  Result<void> append_gap(SensorId sensor, const Gap& gap);

  /// Returns when everything appended before is readable and, if there is a disk, on it.
  virtual Result<void> flush() = 0;

  /// Of all that was appended before the call; the answer is there when all that is on disk. Costs:
  /// only for changes. Errors: those of flush().
  virtual std::future<Result<StoreDigest>> digest() = 0;

 protected:
  /// Validates the event and fills in its sensor's station. `names` must equal sensors().
  Result<Event> completed(Event event, const std::map<std::string, SensorId>& names) const;
};

}  // namespace cohort::sensors

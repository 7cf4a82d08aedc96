/// Where readings are kept, behind an interface: SQLite for real (sensors/adapters), or memory.
#pragma once

#include <cstdint>
#include <functional>
#include <future>
#include <limits>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "platform/base/result.h"
#include "sensors/store/chunk.h"
#include "sensors/store/digest.h"
#include "sensors/store/event.h"
#include "sensors/store/reading.h"
#include "sensors/store/retention.h"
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
  HourDigests hours;              ///< Both classes.
  HourDigests result_hours = {};  ///< The results' part of `hours`.
  bool has_more_hours = false;
  RecentSlices recent = {};
  PerClass<ClassUsage> usage = {};
  /// Start of the earliest data that was found corrupt and has not been resolved.
  std::optional<WallTime> damaged_from = {};
  std::int64_t last_damage = 0;  ///< Argument for Store::resolve_damage().
};

/// Selects the first `limit` hours with data that are later than `after`.
struct HourPage {
  std::int64_t after = -1;
  std::size_t limit = std::numeric_limits<std::size_t>::max();
};

/// Returns a digest with the selected hours of both classes, and nothing else.
StoreDigest page_of(const PerClass<HourDigests>& hours, HourPage page);

/// The hours that have changed since their runs were last summarized, each with a number that
/// grows with every change.
using ChangedHours = std::map<std::int64_t, std::uint64_t>;

/// Work that a store needs from its service.
struct StoreNeeds {
  bool repair = false;      ///< Corrupt data must be checked, or fetched from another member.
  bool statistics = false;  ///< Readings are due to expire, but their runs are not summarized.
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

/// Reason of the gap that stands for everything before a horizon.
inline constexpr const char* kExpiredReason = "expired: older data is no longer retained";

/// Sensor IDs, keyed by name.
using SensorIds = std::map<std::string, SensorId>;

/// Copies at most `limit` entries, starting at the first name that is not less than `first`.
SensorIds copy_range(const SensorIds& sensors, const std::string& first, std::size_t limit);

/// The content of a store, for questions.
class StoreView {
 public:
  virtual ~StoreView() = default;

  /// Returns the first `limit` sensors whose names are not less than `first`, without copying the
  /// others.
  virtual SensorIds sensors_from(const std::string& first, std::size_t limit) const = 0;
  /// Returns a copy of all sensors' names. Use find() or sensors_from() if only some are needed.
  SensorIds sensors() const { return sensors_from({}, std::numeric_limits<std::size_t>::max()); }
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
  /// Returns the horizon of a class: earlier data may have expired, although some may remain. It
  /// can advance during a query, so check it after reading.
  virtual WallTime complete_from(DataClass /*which*/) const { return {}; }
  /// Returns the hours in [first, last] whose stored run statistics may be outdated.
  virtual ChangedHours changed_hours(std::int64_t /*first*/, std::int64_t /*last*/) const {
    return {};
  }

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
  /// Visits any number of stored events in the order of events(), until the visitor returns false.
  Result<void> visit_events(WallTime from, WallTime to, EventFilter filter,
                            const std::function<bool(Event&)>& visitor) const;
  /// Returns the sensor's first `limit` gaps that overlap [from, to]. If the range starts before
  /// the horizon, the first gap is {0, horizon, kExpiredReason}.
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
  /// readings were dropped to make room, and a gap is recorded. kRefused: the reading is dated
  /// before ClassUsage::accepts_from. Blocks: never.
  virtual Result<void> append(SensorId sensor, const Reading& reading) = 0;

  using SensorChunks = std::map<SensorId, std::vector<Chunk>>;
  /// Adds chunks from another store, except for the readings that this store has or would reject.
  /// They wait in memory, so wait for digest() before adding more. Errors: kIo, kCorrupt.
  virtual Result<void> append_chunks(SensorChunks chunks);
  /// Returns the sensor's readings in [from, to] as chunks, sorted by their start. Chunks may
  /// overlap. Errors: kIo, kCorrupt.
  virtual Result<std::vector<Chunk>> read_chunks(SensorId sensor, WallTime from, WallTime to) const;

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
  virtual std::future<Result<StoreDigest>> digest(HourPage page = {}) = 0;

  /// Sets a horizon after catching up with another store, and adds `correction` to the class's
  /// lifetime sum. The horizon stays at or after ClassUsage::accepts_from.
  virtual void adopt_horizon(DataClass which, WallTime horizon, std::uint64_t correction) = 0;
  virtual StoreNeeds needs() const { return {}; }
  /// Forgets the corrupt data up to StoreDigest::last_damage. Unless it has been fetched again,
  /// gaps are stored in its place.
  virtual void resolve_damage(std::int64_t /*last_damage*/, bool /*is_repaired*/) {}
  /// Removes an hour from changed_hours(), unless it has changed again since `change`.
  virtual void mark_summarized(std::int64_t /*hour*/, std::uint64_t /*change*/) {}
  /// Notifies the store that the plant has feature::kLongHistory. It deletes the files of earlier
  /// releases, and from now on lets readings expire only after their runs are summarized.
  virtual void finish_upgrade() {}

 protected:
  /// Validates the event and fills in its sensor's station. `names` must equal sensors().
  Result<Event> completed(Event event, const std::map<std::string, SensorId>& names) const;
};

}  // namespace cohort::sensors

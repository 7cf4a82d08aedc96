/// What the store has: sensors, events, and the files that hold readings. Private to this folder;
/// used by the writing thread, and read beside it.
#pragma once

#include <algorithm>
#include <array>
#include <filesystem>
#include <map>
#include <vector>

#include "sensors/adapters/change.h"
#include "sensors/adapters/database.h"
#include "sensors/adapters/volume.h"
#include "sensors/store/retention.h"

namespace cohort::sensors {

/// Adds events and keeps account of them; for the writing thread.
class EventKeeper {
 public:
  /// Counts what is there.
  Result<void> load(const Database& database);
  /// Adds an event unless it is already stored. Above max_records(), deletes the record with the
  /// earliest start, which is the same record in every store.
  Result<void> add(const Database& database, const EventChange& change);

  const HourDigests& hours() const { return hours_; }
  const SliceRing& slices() const { return slices_; }
  /// Events that began before may have gone.
  WallTime kept_from() const { return kept_from_; }

 private:
  Result<void> drop_first(const Database& database, Retention retention);
  void add_to_digests(const Event& event);

  std::optional<Statement> insert_;  ///< Prepared on first use.
  HourDigests hours_;
  SliceRing slices_;
  std::array<std::int64_t, 3> kept_{};  ///< Record counts, indexed by Retention.
  WallTime kept_from_;
};

/// What is dated later is dated wrongly, by this host's clock.
WallTime latest_plausible();

class Catalogue {
 public:
  /// Opens the file; creates it if it is absent. Errors: kCorrupt, kVersion, kIo.
  static Result<Catalogue> open(const std::filesystem::path& path);
  static Result<Catalogue> open_to_read(const std::filesystem::path& path);

  /// All sensors with what is known of readings that are gone.
  Result<SensorStates> sensors() const;
  /// Numbers of the files, the oldest first.
  Result<std::vector<std::int64_t>> volumes() const;
  std::filesystem::path path_of(std::int64_t volume) const;

  /// In one transaction.
  Result<void> apply(const std::vector<Change>& changes);
  Result<std::int64_t> add_volume();
  /// The file is deleted; its readings count as gone. Requires: it is not the newest.
  Result<void> drop_volume(std::int64_t volume, const std::map<SensorId, Stored>& stored);
  /// What began before may have gone. No later than the present: a clock may have been ahead.
  WallTime kept_from() const {
    return std::min(std::max(kept_from_, events_.kept_from()), latest_plausible());
  }
  /// The newest withdrawal of readings that the files have seen whole.
  std::int64_t withdrawn() const { return withdrawn_; }
  Result<void> keep_withdrawn(std::int64_t number);
  /// Of the events.
  const HourDigests& event_hours() const { return events_.hours(); }
  SliceSums event_slices() const { return events_.slices().sums(); }
  Result<void> keep_duplicates(const SensorStates& states);

  /// `sensor`: that the filter names.
  Result<std::vector<Event>> events(WallTime from, WallTime to, const EventFilter& filter,
                                    std::optional<SensorId> sensor, std::size_t limit) const;
  /// A gap of this sensor, with its name and station.
  Result<Event> gap_of(SensorId sensor, const Gap& gap) const;

 private:
  Catalogue(Database database, std::filesystem::path path)
      : database_(std::move(database)), path_(std::move(path)) {}
  Result<void> load();
  Result<void> keep_from(WallTime time);
  Result<WallTime> last_of(std::int64_t volume, const std::map<SensorId, Stored>& stored) const;

  Database database_;
  std::filesystem::path path_;
  EventKeeper events_;
  WallTime kept_from_;
  std::int64_t withdrawn_ = 0;
};

}  // namespace cohort::sensors

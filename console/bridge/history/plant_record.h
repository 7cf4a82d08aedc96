/// An incrementally updated cache of the last 24 hours of the plant's record. It can reconstruct
/// the plant state at any time in that period.
#pragma once

#include <functional>
#include <map>

#include "console/bridge/timeline/timeline.h"
#include "console/models/history/past_plant.h"
#include "platform/client/process.h"
#include "services/clients/recorder/api.h"

namespace cohort::console {

class PlantRecord {
 public:
  using Clock = std::function<WallTime()>;

  /// `plant` supplies the initial event whenever a past state is reconstructed.
  /// Requires: `process` outlives this object.
  PlantRecord(client::Process& process, PlantInfo plant, Clock clock)
      : process_(process), plant_(std::move(plant)), clock_(std::move(clock)) {}

  /// Updates the cache. The first call reads the last 24 hours; later calls read only new entries.
  /// Errors: kUnknownGroup if the plant has no recorder, and any error from recorder::ask().
  task::Task<Result<void>> update();
  /// Returns the history that the console missed while it was not connected. `awayFromMs` is the
  /// time at which the connection was lost, or zero if the console has just started. Each posting
  /// is returned only once.
  EarlierRead earlier(qint64 awayFromMs);
  /// Reconstructs the plant state at the requested time.
  /// Errors: as for update(), and kRefused if that time precedes the start of the record.
  task::Task<Result<PastPlant>> at(PastPlantQuery question);

 private:
  using Entries = std::map<std::uint64_t, services::recorder::Entry>;  ///< Keyed by entry number.

  task::Task<Result<std::uint64_t>> readBack(services::recorder::ListingQuery question,
                                             std::uint64_t known, int pages, Entries* into);
  task::Task<Result<std::vector<services::recorder::Entry>>> newsBefore(std::uint64_t number);
  task::Task<QList<PlantEvent>> readBeginning(WallTime from);
  void begin(const QList<PlantEvent>& then, qint64 atMs);
  void add(const PlantEvent& event, std::uint64_t number);
  void take(const services::recorder::Entry& entry);
  void pruneOldEntries(WallTime before);

  client::Process& process_;
  PlantInfo plant_;
  Clock clock_;
  Timeline events_{PlantState{}};
  QList<std::uint64_t> numbers_;              ///< Entry number of each event.
  std::map<std::uint64_t, qint64> finished_;  ///< Lot completion times by entry number.
  /// The most recent contiguous range of postings that earlier() has not returned yet.
  QList<NewsRow> news_;
  Activity activity_;
  std::uint64_t last_ = 0;
  /// Start of the cached period: 24 hours before the first read, or the time of the first entry.
  qint64 beganMs_ = 0;
  qint64 lastMs_ = 0;
};

}  // namespace cohort::console

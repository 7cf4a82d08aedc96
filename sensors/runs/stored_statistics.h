/// Run statistics that outlive their readings (sensors/runs/README.md#stored-statistics). A store
/// keeps one record for each run, trace sensor and version.
#pragma once

#include <optional>
#include <span>
#include <string>
#include <vector>

#include "sensors/protocol/copies.h"
#include "sensors/runs/queries.h"
#include "sensors/store/store.h"

namespace cohort::sensors {

struct StoredStatistics {
  std::int64_t version = 0;  ///< Starts at 1, and grows after late or withdrawn readings.
  RunSummary summary;        ///< Without a trace.
  /// Number of the latest import when they were computed. They include nothing from later ones.
  std::int64_t last_import = 0;
};

/// Returns the record for Store::append_event(). `sensor` is a storage name.
Event statistics_record(const Run& run, const std::string& sensor,
                        const StoredStatistics& statistics);

/// Returns the latest stored statistics of each run, if it has any. Errors: those of the store.
Result<std::vector<std::optional<StoredStatistics>>> read_statistics(const StoreView& store,
                                                                     const std::string& sensor,
                                                                     std::span<const Run> runs);

struct StatisticsUpdate {
  std::vector<Event> records;
  bool has_pending_runs = false;  ///< True if a run was left out because its readings are arriving.
  std::uint64_t readings = 0;     ///< Number of readings that were summarized.
};

/// What update_statistics() does with a run whose readings have not all arrived.
enum class PendingRuns : bool { kSkip, kMarkIncomplete };

/// Returns new versions for the runs whose stored statistics differ from the sensor's readings.
/// Statistics are never replaced from readings that have partly expired or are corrupt. A run with
/// more than limits::kReadingsVisited readings gets none. Errors: those of the store.
Result<StatisticsUpdate> update_statistics(const StoreView& store, SensorId sensor,
                                           std::span<const Run> runs, PendingRuns pending,
                                           std::int64_t last_import = 0);

/// Returns incomplete versions of the statistics that include withdrawn readings and can no longer
/// be computed, because their runs start before the horizon. `import` is the withdrawn import, or
/// zero for a withdrawal by time. Errors: those of the store.
Result<std::vector<Event>> invalidate_statistics(const StoreView& store,
                                                 const ReadingRange& withdrawn,
                                                 std::int64_t import);

/// An ABCAST with records to store. Requires feature::kLongHistory.
struct StatisticsBatch {
  static constexpr std::uint8_t kEntry = 213;
  static constexpr std::size_t kMaxRecords = 2'000;
  std::vector<Event> records;
  /// For the sender's Store::mark_summarized(). `change` is zero unless the hour is finished.
  std::int64_t hour = 0;
  std::uint64_t change = 0;

  static void fields(auto& io, auto& x) {
    io("hour", x.hour), io("change", x.change);
    io.packed("rows", [&x](auto& rows) { rows.list(kMaxRecords, x.records, PackStoredEvent{}); });
  }
};

}  // namespace cohort::sensors

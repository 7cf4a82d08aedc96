/// Keeps a client's copy of the lots and stations up to date by fetching only the rows that have
/// changed (services/running/scheduling/README.md). Part of api.h.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "platform/base/result.h"
#include "platform/client/process.h"
#include "platform/task/task.h"
#include "services/clients/scheduling/replies/api.h"

namespace cohort::services::scheduling {

/// A position in the service's sequence of commands. It has the same meaning at every member.
struct RowCursor {
  std::uint64_t life = 0;
  std::uint64_t position = 0;
  bool operator==(const RowCursor&) const = default;
  static void fields(auto& io, auto& x) { io("life", x.life), io("position", x.position); }
};

/// The rows that may have changed since a cursor. If the member does not know which, the reply is
/// the first page of a snapshot.
struct RowUpdate {
  static constexpr const char* kQuestion = "rows";
  struct Question {
    std::optional<RowCursor> since;  ///< Unset to ask for a snapshot.
    std::string after_lot;           ///< RowUpdate::last_lot of the snapshot's previous page.
    bool stations_only = false;      ///< Omits the lots and the queue lengths.
    static void fields(auto& io, auto& x) {
      io("since", x.since), io.unless_default("after_lot", x.after_lot);
      io.unless_default("stations_only", x.stations_only);
    }
  };
  struct Station {
    std::size_t index = 0;  ///< Position in the list of all stations.
    StationRow row;
    static void fields(auto& io, auto& x) { io("index", x.index), StationRow::fields(io, x.row); }
  };
  /// The queue length of the stations from index `first` up to that of the next entry.
  struct QueueLength {
    std::size_t first = 0;
    std::int64_t waiting = 0;
    static void fields(auto& io, auto& x) { io("first", x.first), io("waiting", x.waiting); }
  };
  RowCursor cursor;
  bool is_snapshot = false;
  std::string last_lot;  ///< Set if the snapshot has another page.
  std::vector<LotRow> lots;
  std::vector<std::string> removed_lots;
  std::vector<Station> stations;
  std::vector<QueueLength> queues;  ///< Empty if no row has changed.
  std::int64_t plant_time_ms = 0;

  static void fields(auto& io, auto& x) {
    io("cursor", x.cursor), io("snapshot", x.is_snapshot), io("last_lot", x.last_lot);
    io("lots", x.lots), io.each("removed_lots", "name", x.removed_lots);
    io("stations", x.stations), io("queues", x.queues), io("plant_time_ms", x.plant_time_ms);
  }
};

class RowFollower {
 public:
  enum class Scope : std::uint8_t { kAll, kStationsOnly };
  static constexpr Duration kTimeout = seconds(5);  ///< Timeout of each query.

  /// The effect of one update.
  struct Changes {
    /// True if the copy was replaced. `lots` then also has the recently closed lots, and
    /// `stations` has every index.
    bool is_snapshot = false;
    std::vector<LotRow> lots;  ///< New and changed lots, and the final rows of closed lots.
    std::vector<std::string> removed_lots;  ///< Lots that left WIP and are already archived.
    std::vector<std::size_t> stations;      ///< Indices of the changed stations, ascending.
  };

  explicit RowFollower(Scope scope = Scope::kAll) : scope_(scope) {}

  /// Fetches and applies the changes since the previous update. Members of releases 0.1 and 0.2 are
  /// asked for all rows each time. Requires: no other update is running.
  /// Errors: kTimedOut, and those of read(). The copy is then unchanged.
  task::Task<Result<Changes>> update(client::Process& process);
  /// Applies a reply, or all pages of a snapshot combined.
  Changes apply(RowUpdate update);
  /// Makes the next update a snapshot.
  void reset() { cursor_.reset(); }

  const std::optional<RowCursor>& cursor() const { return cursor_; }
  const std::map<std::string, LotRow>& lots() const { return lots_; }  ///< WIP, keyed by name.
  const std::vector<StationRow>& stations() const { return stations_; }
  std::int64_t plant_time_ms() const { return plant_time_ms_; }

 private:
  void apply_lots(RowUpdate& update, Changes& changes);
  void apply_stations(RowUpdate& update, Changes& changes);

  Scope scope_;
  std::optional<RowCursor> cursor_;
  std::map<std::string, LotRow> lots_;
  std::vector<StationRow> stations_;
  std::int64_t plant_time_ms_ = 0;
};

}  // namespace cohort::services::scheduling

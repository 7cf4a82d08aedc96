/// Recent snapshots of the book, used to back-test forecasts. Each member keeps its own snapshots
/// in memory.
#pragma once

#include <cstddef>
#include <deque>

#include "services/clients/scheduling/api.h"
#include "services/plant_book/state/book.h"

namespace cohort::services::scheduling {

class PastCuts {
 public:
  static constexpr std::size_t kMaxSnapshots = 8;
  /// Maximum total size of all snapshots.
  static constexpr std::size_t kMaxBytes = std::size_t{16} * 1024 * 1024;

  /// Takes a snapshot if one is due. Call after each command. The snapshots span twice the shortest
  /// planned cycle time.
  void update(const dispatch::Book& book);

  /// Returns the requested snapshot, counting back from the newest, or an empty reply.
  PastCut answer(const dispatch::Book& book, const PastCut::Question& question) const;

 private:
  struct Snapshot {
    dispatch::PlantTime at_ms = 0;
    Bytes book;
  };
  std::deque<Snapshot> cuts_;  ///< Stored snapshots, oldest first.
  std::size_t bytes_ = 0;
  dispatch::PlantTime next_ms_ = 0;
};

}  // namespace cohort::services::scheduling

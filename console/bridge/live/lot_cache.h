/// A session's cache of lots. Completed lots never change, so they are read only once.
#pragma once

#include <cstddef>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>

#include "console/models/state/lot_list.h"
#include "services/clients/scheduling/api.h"

namespace cohort::console {

class LotCache {
 public:
  /// Maximum number of completed lots. The oldest are dropped first.
  static constexpr std::size_t kMaxCompletedLots = 20'000;

  void apply(const services::scheduling::RowFollower::Changes& changes);
  /// Adds a lot from the archive. Ignores a lot that is in WIP.
  void addCompleted(const services::scheduling::LotRow& row);
  /// Returns all lots in start order. The list is rebuilt only after a change.
  const LotList& all();

 private:
  using Key = std::pair<std::int64_t, std::string>;  ///< Start time and lot name.

  void put(const services::scheduling::LotRow& row);
  void remove(const std::string& name);

  std::map<Key, Lot> lots_;
  std::map<std::string, std::int64_t> startTimes_;  ///< Keyed by lot name.
  std::set<Key> completed_;
  std::optional<LotList> list_;
};

}  // namespace cohort::console

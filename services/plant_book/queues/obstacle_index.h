/// Finds the obstacles that a change can end. An outage of the plant network gives every busy
/// station an obstacle, so checking all of them after each command would take quadratic time.
#pragma once

#include <map>
#include <set>
#include <string>
#include <utility>

namespace cohort::services::dispatch {

class ObstacleIndex {
 public:
  /// Marks the station's obstacle for review.
  void mark(const std::string& station) { marked_.insert(station); }
  /// Marks the station's obstacle for review when the lot next changes. Requires: an active lot.
  void watch(const std::string& station, const std::string& lot) {
    stations_by_lot_[lot].insert(station);
  }
  void on_lot_changed(const std::string& lot) {
    if (auto entry = stations_by_lot_.extract(lot)) marked_.merge(entry.mapped());
  }
  /// Returns and clears the marked stations. Some may no longer have an obstacle.
  std::set<std::string> take_marked() { return std::exchange(marked_, {}); }

 private:
  std::set<std::string> marked_;
  std::map<std::string, std::set<std::string>> stations_by_lot_;
};

}  // namespace cohort::services::dispatch

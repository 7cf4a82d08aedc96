/// The time of each station's next event.
#pragma once

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "stations/model/plant_time.h"

namespace cohort::services::planning {

class Agenda {
 public:
  /// Replaces the station's event, or removes it if `at_ms` is unset.
  void set(const std::string& station, std::optional<stations::PlantTime> at_ms) {
    const auto previous = std::exchange(by_station_[station], at_ms);
    if (previous) by_time_.erase({*previous, station});
    if (at_ms) by_time_.emplace(*at_ms, station);
  }

  std::optional<stations::PlantTime> next_ms() const {
    return by_time_.empty() ? std::nullopt : std::optional(by_time_.begin()->first);
  }

  /// Returns the stations whose event is due, sorted by name.
  std::vector<std::string> due(stations::PlantTime now_ms) const {
    std::vector<std::string> names;
    for (const auto& [at_ms, station] : by_time_) {
      if (at_ms > now_ms) break;
      names.push_back(station);
    }
    std::ranges::sort(names);
    return names;
  }

 private:
  std::map<std::string, std::optional<stations::PlantTime>> by_station_;
  std::set<std::pair<stations::PlantTime, std::string>> by_time_;
};

}  // namespace cohort::services::planning

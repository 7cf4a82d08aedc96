/// The next time at which each tool changes by itself.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include "stations/model/plant_time.h"

namespace cohort::services::dispatch {

class ToolTimers {
 public:
  using PlantTime = stations::PlantTime;

  /// Replaces or clears the timer of a tool.
  void set(std::size_t tool, std::optional<PlantTime> at_ms) {
    if (const auto known = by_tool_.extract(tool)) by_time_.erase({known.mapped(), tool});
    if (!at_ms) return;
    by_tool_.emplace(tool, *at_ms);
    by_time_.emplace(*at_ms, tool);
  }

  /// Returns the tools whose timers have expired, in no particular order.
  std::vector<std::size_t> due(PlantTime now) const {
    std::vector<std::size_t> tools;
    for (const auto& [at_ms, tool] : by_time_) {
      if (at_ms > now) break;
      tools.push_back(tool);
    }
    return tools;
  }

  /// Returns the first expiry after `now`, if any.
  std::optional<PlantTime> next_after(PlantTime now) const {
    const auto next = by_time_.lower_bound({now + 1, 0});
    return next == by_time_.end() ? std::nullopt : std::optional(next->first);
  }

 private:
  std::map<std::size_t, PlantTime> by_tool_;
  std::set<std::pair<PlantTime, std::size_t>> by_time_;
};

}  // namespace cohort::services::dispatch

/// The restrictions that have ended, by which a late entry is judged
/// (docs/rules/jobs.md#late-entry). Empty without feature::kPastRestrictions.
#pragma once

#include <algorithm>
#include <cstddef>
#include <string>
#include <utility>
#include <vector>

#include "stations/model/plant_time.h"

namespace cohort::services::dispatch {

/// A period in which a lot or a tool was not allowed to start a step.
struct PastRestriction {
  stations::PlantTime from_ms = 0;
  stations::PlantTime until_ms = 0;
  /// Completes "the step was run although". Empty if the book no longer knows what applied.
  std::string text = {};
  std::string subject = {};  ///< The recipe or mask that it concerned; empty for all steps.
  bool is_edit = false;      ///< True if the steps had other content in this period.
  bool operator==(const PastRestriction&) const = default;
};

inline constexpr std::size_t kMaxPastRestrictions = 32;

/// Appends a restriction. If the list is full, its two oldest entries become one unknown period.
inline void remember(std::vector<PastRestriction>& list, PastRestriction restriction) {
  if (restriction.from_ms >= restriction.until_ms) return;
  list.push_back(std::move(restriction));
  if (list.size() <= kMaxPastRestrictions) return;
  list[1] = {std::min(list[0].from_ms, list[1].from_ms),
             std::max(list[0].until_ms, list[1].until_ms),
             {},
             {},
             list[0].is_edit || list[1].is_edit};
  list.erase(list.begin());
}

}  // namespace cohort::services::dispatch

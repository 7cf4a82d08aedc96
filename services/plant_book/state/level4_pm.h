/// The PM rule of books without feature::kLastPm.
#pragma once

#include <vector>

#include "services/plant_book/state/book.h"

namespace cohort::services::dispatch::level4 {

/// Returns the tool's counters for the current PM plans. Plans are identified by name, and a known
/// plan keeps its due value unless that is more than a first interval and a period away.
std::vector<PmCounter> current_pm_counters(const Book& book, const BookStation& tool);

}  // namespace cohort::services::dispatch::level4

/// The rules for measurements without feature::kNamedValues: one quantity, with one value per wafer
/// (docs/rules/process.md).
#pragma once

#include <string>
#include <vector>

#include "services/plant_book/state/book.h"
#include "services/plant_book/types/command.h"

namespace cohort::services::dispatch::level4 {

/// Returns the reason for holding a lot whose values are outside the limits of its current step, or
/// an empty string. Requires: !book.is_done(lot).
std::string out_of_limits_reason(const Book& book, const Lot& lot,
                                 const std::vector<LotValues>& values);

/// Returns the reason for holding a lot whose values are incomplete, or an empty string.
/// `has_values` is true if any value arrived for the job. Requires: !book.is_done(lot).
std::string missing_values_reason(const Book& book, const Lot& lot,
                                  const std::vector<LotValues>& values, bool has_values);

/// Stores the values that apply to the lot, and their mean, in `record`.
void store_values(const Lot& lot, const std::vector<LotValues>& all, StepRecord& record);

/// See dispatch::record_measurements().
void record_wafer_means(const Book& book, Lot& lot, const OrderDone& done);

}  // namespace cohort::services::dispatch::level4

/// Applies the fields of a correction to a step record. Private to this library.
#pragma once

#include <string>
#include <vector>

#include "services/plant_book/rules/change.h"

namespace cohort::services::dispatch {

struct CorrectedRecord {
  StepRecord record;
  std::vector<std::string> changes;  ///< Each with the old and the new entry. Never empty.
  /// The quantities with only the wafers whose values have changed.
  std::vector<QuantityValues> new_values;
  bool has_lost_values = false;            ///< True if a quantity now has fewer wafers.
  std::vector<std::string> new_materials;  ///< IDs of the corrected batches and mask.
};

/// `wafers` are those that the step may have measured. Errors: kInvalidArgument.
Result<CorrectedRecord> correct_record(const Book& book, const StepRecord& record,
                                       const std::vector<Wafer>& wafers,
                                       const CorrectStep& correction);

}  // namespace cohort::services::dispatch

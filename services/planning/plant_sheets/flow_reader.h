/// Reads all sheets of a line. Private to this library.
#pragma once

#include <optional>

#include "services/planning/plant_sheets/conversion_log.h"
#include "services/planning/plant_sheets/flow.h"
#include "services/planning/plant_sheets/sheet_options.h"

namespace cohort::services::sheets {

/// Returns nullopt if it has logged an error.
std::optional<Flow> read_flow(const SheetFiles& files, const SheetOptions& options,
                              ConversionLog& log);

}  // namespace cohort::services::sheets

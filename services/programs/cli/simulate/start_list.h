/// Reads the list of lot starts for `cohort simulate --live --starts` (docs/simulation.md).
#pragma once

#include <string>
#include <vector>

#include "platform/base/result.h"
#include "services/planning/forecast/forecast.h"

namespace cohort::cli {

/// Parses a CSV table, and returns its starts sorted by time. `name` is used in messages.
/// Errors: kInvalidArgument with the cell's location, kLimit, and those of table::Table.
Result<std::vector<services::planning::LotStart>> parse_start_list(std::string text,
                                                                   const std::string& name);

}  // namespace cohort::cli

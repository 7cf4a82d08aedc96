/// Reads a fab from a planner's three tables: tools, routes and lots. See
/// docs/formats/simulation.md for the columns.
#pragma once

#include <optional>

#include "sensors/table/numbers.h"
#include "services/planning/simulation/tables/folder.h"
#include "services/planning/simulation/tables/input_log.h"

namespace cohort::services::simulation {

/// Finds and parses the tables, and describes in `report`, unless it is null, how they were read.
/// Without a `decimal_mark`, it is determined for each column.
/// Errors: kInvalidArgument, one line per problem: "routes.csv:5:C: ..."; kLimit.
Result<Fab> read_sheets(const Files& files, InputReport* report = nullptr,
                        std::optional<table::DecimalMark> decimal_mark = {});

}  // namespace cohort::services::simulation

/// Reads route sheets. Private to this library.
#pragma once

#include <vector>

#include "services/planning/plant_sheets/flow.h"
#include "services/planning/plant_sheets/flow_sheet.h"
#include "services/planning/plant_sheets/tool_list.h"

namespace cohort::services::sheets {

/// Returns the routes of all route sheets, with their steps in order and their queue-time limits.
/// The steps' recipes are as written, and empty if the sheet has none.
std::vector<FlowRoute> read_routes(const std::vector<FlowSheet>& sheets, ToolList& tools);

}  // namespace cohort::services::sheets

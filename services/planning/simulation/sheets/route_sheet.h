/// Reads the planner's table of routes, which has one row per step.
#pragma once

#include "services/planning/simulation/sheets/tool_sheet.h"

namespace cohort::services::simulation {

/// Adds the routes, steps and setups to `fab` and returns the routes by name. Steps get their
/// group's BatchLimits, so the caller must fill in any minimum of 0.
SheetNames read_route_sheet(const SheetSource& source, const ToolIndex& tools, Fab& fab,
                            InputLog& log);

}  // namespace cohort::services::simulation

/// Reads the planner's table of tool groups.
#pragma once

#include "services/planning/simulation/sheets/sheet.h"

namespace cohort::services::simulation {

/// Batch limits in wafer slots. The sheets give them per group, but the model stores them per step.
struct BatchLimits {
  std::uint16_t min = 0;  ///< Zero if the tool waits for a full batch.
  std::uint16_t max = 0;  ///< Zero if the group does not process batches.
};

struct ToolIndex {
  SheetNames groups;
  std::vector<BatchLimits> batches;  ///< Limits of each group.
};

/// Returns the column that names a tool group, which the table of routes also has.
SheetColumn group_column();

/// Adds the tool groups to `fab`.
ToolIndex read_tool_sheet(const SheetSource& source, Fab& fab, InputLog& log);

}  // namespace cohort::services::simulation

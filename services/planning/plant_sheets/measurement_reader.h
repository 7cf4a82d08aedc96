/// Reads measurements and their limits. Private to this library.
#pragma once

#include "services/planning/plant_sheets/flow.h"
#include "services/planning/plant_sheets/flow_sheet.h"

namespace cohort::services::sheets {

/// Returns true if the row names a parameter or has limits.
bool has_measurement(const FlowSheet& sheet, const table::Row& row);

/// Adds the row's measurements, if it has any, to the step. The row can be on a route sheet or on a
/// measurement sheet.
void add_measurement(const FlowSheet& sheet, const table::Row& row, FlowStep& step);

/// Logs the faults of a step that the row has just added to. Returns true if there are none.
bool check_step_spec(const FlowSheet& sheet, const table::Row& row, const stations::StepSpec& spec);

/// Adds the measurements of a measurement sheet to the routes' steps.
void read_measurement_sheet(const FlowSheet& sheet, std::vector<FlowRoute>& routes);

}  // namespace cohort::services::sheets

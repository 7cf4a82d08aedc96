/// Reads working hours, crews and attendance from a line's sheets. Private to this library.
#pragma once

#include <vector>

#include "services/planning/plant_sheets/flow.h"
#include "services/planning/plant_sheets/flow_sheet.h"

namespace cohort::services::sheets {

/// Returns the keys that a row of the tool sheet gives the tool's family.
std::vector<TableKey> read_staffing(const FlowSheet& sheet, const table::Row& row);
/// Returns the key for the lot size in a row of the product sheet, if it has such a column.
std::vector<TableKey> read_lot_size(const FlowSheet& sheet, const table::Row& row);
/// Reads all sheets of the kind `calendar`.
FlowCalendar read_calendar(const std::vector<FlowSheet>& sheets);

}  // namespace cohort::services::sheets

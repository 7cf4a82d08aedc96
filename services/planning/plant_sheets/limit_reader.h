/// Turns the cells of limits in one row into numbers. Private to this library.
#pragma once

#include <string>

#include "services/planning/plant_sheets/flow_sheet.h"
#include "services/planning/plant_sheets/spec_text.h"
#include "stations/model/step_spec.h"

namespace cohort::services::sheets {

/// Parses the row's Spec or Target cell. If any part of it is not understood, logs an error
/// and returns nullopt, unless --unclear or a plant without an edition allows a warning.
std::optional<std::vector<SpecPart>> read_spec_cell(const FlowSheet& sheet, const table::Row& row,
                                                    Column column);

/// Sets the target, limits and unit from `part`, which comes from the cell in `column`, and from
/// the row's other cells. Logs an error if they disagree. Returns false if a Spec cell that stands
/// alone contradicts itself, which --unclear makes a warning.
bool read_limits(const FlowSheet& sheet, const table::Row& row, Column column, const SpecPart& part,
                 stations::PlannedMeasurement& planned);

/// Returns a text such as "90 to 110 nm, target 100" or "at most 5 nA".
std::string describe_limits(const stations::PlannedMeasurement& planned);

}  // namespace cohort::services::sheets

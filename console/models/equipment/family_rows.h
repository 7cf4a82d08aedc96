/// The table of tool families. Its figures come from scheduling (docs/guide/figures.md).
#pragma once

#include "console/models/common/row_table.h"
#include "console/models/shell/area_filter.h"

namespace cohort::console {

QList<Column> familyColumns();
/// Returns a row for each family with a station in the area. If scheduling has reported no family
/// figures, as in the past, the figures are dashes.
QList<TableRow> familyRows(const PlantState& state, const AreaFilter& area);

}  // namespace cohort::console

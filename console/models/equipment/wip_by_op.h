/// Lots by op: where the WIP of a hand-operated line is, in route order.
#pragma once

#include "console/models/common/row_table.h"
#include "console/models/shell/area_filter.h"

namespace cohort::console {

QList<Column> wipByOpColumns();
/// Returns a row for each op of the routes that have WIP, or of all routes if there is no WIP.
/// Rework-only ops are listed only while they have lots.
QList<TableRow> wipByOpRows(const PlantState& state, const AreaFilter& area);
/// Returns the lot in a row that needs an operator first, or an empty string if it has no lots.
QString firstLotOf(const TableRow& row);

}  // namespace cohort::console

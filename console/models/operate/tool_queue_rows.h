/// Formats a tool's dispatch list as table rows.
#pragma once

#include "console/models/common/row_table.h"
#include "console/models/common/time_text.h"
#include "console/models/history/operate_queries.h"
#include "console/models/state/plant_state.h"

namespace cohort::console {

QList<Column> toolQueueColumns();
/// Numbers the queued lots that the tool may run, in dispatch order. The family's other lots, such
/// as held ones, follow without a number.
QList<TableRow> toolQueueRows(const PlantState& state, const scheduling::StationQueue& tool,
                              Zone zone);

}  // namespace cohort::console

/// The tables on the tabs of a tool's details.
#pragma once

#include "console/models/common/row_table.h"
#include "console/models/common/time_text.h"
#include "console/models/equipment/tool_queries.h"
#include "console/models/state/plant_state.h"

namespace cohort::console {

QList<Column> pmColumns();
/// Lists the PM that is in progress first, then those that are due.
QList<TableRow> pmRows(const PlantState& state, const ToolDetails& tool, Zone zone);

QList<Column> qualificationColumns();
/// Lists the recipes that the tool may not run first.
QList<TableRow> qualificationRows(const PlantState& state, const ToolDetails& tool, Zone zone);

QList<Column> materialColumns();
/// Lists the reticles or bottles at `station` first, then those at no tool, then the others.
QList<TableRow> materialRows(const PlantState& state, const QString& station,
                             const ToolDetails& tool, Zone zone);

QList<Column> messageColumns();
QList<TableRow> messageRows(const PlantState& state, const ToolMessages& log, Zone zone);
/// Says which messages the list lacks, or may lack.
QString messageCoverageText(const PlantState& state, const ToolMessages& log, Zone zone);

}  // namespace cohort::console

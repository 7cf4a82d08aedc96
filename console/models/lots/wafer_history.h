/// A lot's history as tables: its steps and notes in order, and the values of a step.
#pragma once

#include "console/models/common/row_table.h"
#include "console/models/common/time_text.h"
#include "console/models/state/lot_details.h"

namespace cohort::console {

/// Returns the history to show for the given wafers. If they all came from the same merge, the
/// result has their steps and notes, and no groups. Otherwise it is `details`.
LotDetails historyOfWafers(const LotDetails& details, const QStringList& wafers);

QList<Column> waferHistoryColumns();
/// Lists the steps and notes, newest first.
QList<TableRow> waferHistoryRows(const PlantState& state, const Lot& lot, const LotDetails& details,
                                 Zone zone);
/// Returns the step of a row of waferHistoryRows(), or null if the row is a note.
const scheduling::StepRow* stepOfRow(const LotDetails& details, const QString& id);
/// Returns the record of a job in the history of the lot or of its merged wafers, or null.
const scheduling::StepRow* findJobRecord(const LotDetails& details, qint64 job);
/// Returns true if the reply omitted some of the step's values; see LotDetailsQuery::job.
bool isAbridged(const scheduling::StepRow& step);

QList<Column> waferValueColumns();
/// Lists the step's values and abnormal outcomes for the given wafers, or else for all wafers.
QList<TableRow> waferValueRows(const scheduling::StepRow& step, const QStringList& wafers);

}  // namespace cohort::console

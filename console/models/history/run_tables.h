/// The tables of a run comparison and of a lot report.
#pragma once

#include "console/models/common/row_table.h"
#include "console/models/common/time_text.h"
#include "console/models/history/run_queries.h"

namespace cohort::console {

// The ID of a row in these tables is its index in the comparison.
QList<Column> rankingColumns();
QList<TableRow> rankingRows(const RunComparison& comparison);
QList<Column> runColumns();
QList<TableRow> runRows(const RunComparison& comparison, const ComparedSensor& sensor, Zone zone);

QList<Column> lotRunColumns();
QList<TableRow> lotRunRows(const QList<LotRuns::Row>& sensors);

/// Returns a text such as "+6.2 σ", or a dash if the sensor was not scored.
QString distanceText(const ComparedSensor& sensor);
/// Returns a text such as "Track-in 2026-03-02 08:00:00 UTC, duration 1 min 52 s".
QString runTimesText(const RunInfo& run, Zone zone);

}  // namespace cohort::console

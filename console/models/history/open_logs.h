/// The log files that the console shows instead of a plant.
#pragma once

#include <QStringList>

#include "console/models/common/row_table.h"
#include "console/models/common/time_text.h"
#include "console/models/history/event_lanes.h"

namespace cohort::console {

/// The result of comparing a run with the others of its recipe.
struct RankedRun {
  RunInfo run;
  bool isFlagged = false;
  QString result;       ///< "flagged", "passed" or "incomplete".
  QString sensor;       ///< The sensor that deviates most; empty if none was scored.
  double distance = 0;  ///< That sensor's distance, in standard deviations.
  QString change;       ///< Description of the lasting change that begins with this run, if any.
};

struct OpenLogs {
  QStringList files;
  QList<SensorInfo> sensors;
  QList<RunInfo> runs;       ///< Sorted by track-in.
  QList<RankedRun> ranking;  ///< Worst first.
  QStringList findings;      ///< The counts of the ranking, then the changes and drifts.
  qint64 readings = 0;
  TimeSpan span;        ///< Covers all readings.
  QStringList remarks;  ///< What was guessed, adjusted or left out while reading the files.
};

QList<Column> rankedRunColumns();
/// The ID of a row is its index in the ranking.
QList<TableRow> rankedRunRows(const QList<RankedRun>& ranking);
/// Returns "etch.csv" or "etch.csv and 2 more".
QString logsName(const OpenLogs& logs);
/// Returns a line with the files' name, counts and time range.
QString logsSummary(const OpenLogs& logs, Zone zone);
/// Returns a lane for each of the stations that has runs.
QList<EventLane> runLanes(const OpenLogs& logs, const QStringList& stations);

}  // namespace cohort::console

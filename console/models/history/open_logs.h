/// The log files that the console shows instead of a plant.
#pragma once

#include <QStringList>

#include "console/models/common/time_text.h"
#include "console/models/history/event_lanes.h"

namespace cohort::console {

struct OpenLogs {
  QStringList files;
  QList<SensorInfo> sensors;
  QList<RunInfo> runs;  ///< Sorted by track-in.
  qint64 readings = 0;
  TimeSpan span;        ///< Covers all readings.
  QStringList remarks;  ///< What was guessed, adjusted or left out while reading the files.
};

/// Returns "etch.csv" or "etch.csv and 2 more".
QString logsName(const OpenLogs& logs);
/// Returns a line with the files' name, counts and time range.
QString logsSummary(const OpenLogs& logs, Zone zone);
/// Returns a lane for each of the stations that has runs.
QList<EventLane> runLanes(const OpenLogs& logs, const QStringList& stations);

}  // namespace cohort::console

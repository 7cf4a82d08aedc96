#include "console/models/history/open_logs.h"

#include <cmath>

#include "console/models/common/translate.h"

namespace cohort::console {

QList<Column> rankedRunColumns() {
  return {{tr("Run"), QStringLiteral("run"), false, 8},
          {tr("Result"), QStringLiteral("result"), false, 10},
          {tr("Sensor"), QStringLiteral("sensor"), false, 18},
          {tr("Distance"), QStringLiteral("distance"), true, 9},
          {tr("Change"), QStringLiteral("change"), false, 10}};
}

QList<TableRow> rankedRunRows(const QList<RankedRun>& ranking) {
  QList<TableRow> rows;
  for (const RankedRun& ranked : ranking) {
    Cell result = cellOf(ranked.result);
    if (ranked.isFlagged) result.mark = CellMark::kFailed;
    const QString distance =
        ranked.sensor.isEmpty() ? QString() : QString::asprintf("%+.1f σ", ranked.distance);
    rows.append({QString::number(rows.size()),
                 {cellOf(ranked.run.name, ranked.run.span.fromNs), result, cellOf(ranked.sensor),
                  cellOf(distance, std::abs(ranked.distance)), cellOf(ranked.change)}});
  }
  return rows;
}

QString logsName(const OpenLogs& logs) {
  const QString first = logs.files.value(0).section(u'/', -1);
  return logs.files.size() > 1
             ? tr("%1 and %2 more").arg(first, QString::number(logs.files.size() - 1))
             : first;
}

QString logsSummary(const OpenLogs& logs, Zone zone) {
  return tr("%1 · Sensors: %2 · Readings: %3 · Runs: %4 · %5 to %6")
      .arg(logsName(logs), QString::number(logs.sensors.size()), QString::number(logs.readings),
           logs.runs.isEmpty() ? tr("none (see --run-column)") : QString::number(logs.runs.size()),
           dateTimeText(logs.span.fromNs / kNsPerMs, zone),
           dateTimeText(logs.span.toNs / kNsPerMs, zone));
}

QList<EventLane> runLanes(const OpenLogs& logs, const QStringList& stations) {
  QList<EventLane> lanes;
  for (const QString& station : stations) {
    EventLane lane{stations.size() == 1 ? tr("Runs") : tr("Runs at %1").arg(station), {}};
    for (const RunInfo& run : logs.runs) {
      if (run.station != station) continue;
      lane.marks.append(
          {run.span, false, CellMark::kNone, CellFrame::kPlain, run.name, run.description});
    }
    if (!lane.marks.isEmpty()) lanes.append(lane);
  }
  return lanes;
}

}  // namespace cohort::console

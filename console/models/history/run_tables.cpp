#include "console/models/history/run_tables.h"

#include <cmath>

#include "console/models/common/translate.h"

namespace cohort::console {

namespace {

QList<Column> runValueColumns() {
  return {{tr("Mean"), QStringLiteral("mean"), true, 8},
          {tr("Min"), QStringLiteral("min"), true, 8},
          {tr("Max"), QStringLiteral("max"), true, 8},
          {tr("Std dev"), QStringLiteral("deviation"), true, 8},
          {tr("Readings"), QStringLiteral("readings"), true, 6}};
}

QList<Cell> runValueCells(const RunValues& values) {
  QList<Cell> cells;
  for (const auto& value : {values.mean, values.min, values.max, values.deviation}) {
    const int digits = cells.size() < 3 ? 6 : 3;  // The deviation is only an estimate.
    cells.append(value ? cellOf(QString::number(*value, 'g', digits), *value)
                       : cellOf(QStringLiteral("–")));
  }
  return cells << numberCell(values.count);
}

}  // namespace

QList<Column> rankingColumns() {
  return {{tr("Rank"), QStringLiteral("rank"), true, 3},
          {tr("Sensor"), QStringLiteral("sensor"), false, 18},
          {tr("Feature"), QStringLiteral("feature"), false, 9},
          {tr("Distance"), QStringLiteral("distance"), true, 8},
          {tr("Result"), QStringLiteral("result"), false, 12}};
}

QList<TableRow> rankingRows(const RunComparison& comparison) {
  QList<TableRow> rows;
  for (const ComparedSensor& sensor : comparison.sensors) {
    Cell result = cellOf(sensor.result);
    if (sensor.deviates) result.mark = CellMark::kEvent;
    rows.append({QString::number(rows.size()),
                 {numberCell(rows.size() + 1), cellOf(sensor.name), cellOf(sensor.feature),
                  cellOf(distanceText(sensor), std::abs(sensor.distance.value_or(0))), result}});
  }
  return rows;
}

QList<Column> runColumns() {
  return QList<Column>{{tr("Run"), QStringLiteral("run"), false, 20},
                       {tr("Lots or label"), QStringLiteral("lots"), false, 16},
                       {tr("Track-in"), QStringLiteral("time"), false, 23}} +
         runValueColumns();
}

QList<TableRow> runRows(const RunComparison& comparison, const ComparedSensor& sensor, Zone zone) {
  QList<TableRow> rows;
  for (const RunInfo& run : comparison.runs) {
    const qlonglong index = rows.size();
    const QList<Cell> cells{
        cellOf(index == 0 ? tr("This run") : tr("Baseline %1").arg(index), index),
        cellOf(run.lots.isEmpty() ? run.name : run.lots),
        cellOf(dateTimeText(run.span.fromNs / kNsPerMs, zone), run.span.fromNs)};
    rows.append({QString::number(index), cells + runValueCells(sensor.values.value(index))});
  }
  return rows;
}

QList<Column> lotRunColumns() {
  return QList<Column>{{tr("Sensor"), {}}, {tr("Unit"), {}}} + runValueColumns() +
         QList<Column>{{tr("Complete"), {}}};
}

QList<TableRow> lotRunRows(const QList<LotRuns::Row>& sensors) {
  QList<TableRow> rows;
  for (const LotRuns::Row& row : sensors) {
    QList<Cell> cells{cellOf(row.sensor), cellOf(row.unit)};
    cells << runValueCells(row.values)
          << cellOf(row.isComplete  ? tr("yes")
                    : row.isExpired ? tr("no (expired)")
                                    : tr("no"));
    rows.append({row.sensor, cells});
  }
  return rows;
}

QString distanceText(const ComparedSensor& sensor) {
  return sensor.distance ? QString::asprintf("%+.1f σ", *sensor.distance) : QStringLiteral("–");
}

QString runTimesText(const RunInfo& run, Zone zone) {
  return tr("Track-in %1, duration %2")
      .arg(dateTimeText(run.span.fromNs / kNsPerMs, zone), ageText(run.span.length() / kNsPerMs));
}

}  // namespace cohort::console

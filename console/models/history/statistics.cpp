#include "console/models/history/statistics.h"

#include "console/models/common/translate.h"
#include "console/models/common/value_text.h"
#include "console/models/history/trend.h"

namespace cohort::console {

namespace {

Cell textCell(const QString& text) {
  Cell cell;
  cell.text = text;
  return cell;
}

Cell valueCell(double value, const QString& tip = {}) {
  Cell cell = textCell(valueText(value));
  cell.sort = value;
  cell.tip = tip;
  return cell;
}

Cell none() {
  return textCell(QStringLiteral("–"));
}

/// A value at a cursor is the newest one there; its own time is in the tip.
Cell atCursor(const Sample& sample, Zone zone) {
  if (sample.atNs == 0) return none();
  const QString when = momentText(sample.atNs, zone);
  if (!sample.usable()) {
    Cell cell = textCell(tr("bad"));
    cell.tip = tr("The reading at %1 has no usable value.").arg(when);
    return cell;
  }
  return valueCell(sample.value, tr("read at %1").arg(when));
}

QList<Cell> cellsOf(const Statistics& one, bool between, Zone zone) {
  QList<Cell> cells{atCursor(one.atFrom, zone)};
  const bool isExpired = one.expiredBeforeNs != 0;
  if (isExpired && one.atFrom.atNs == 0) {
    cells.first() = textCell(tr("expired"));
    cells.first().tip = expiryText(one.expiredBeforeNs, zone);
  }
  if (!between) return cells;
  cells.append(atCursor(one.atTo, zone));
  const bool any = one.count > one.bad;
  cells.append(any ? valueCell(one.low) : none());
  cells.append(one.mean ? valueCell(*one.mean) : none());
  cells.append(any ? valueCell(one.high) : none());
  cells.append(any ? valueCell(one.last) : none());
  Cell count = textCell(QString::number(one.count));
  count.sort = one.count;
  cells.append(count);
  cells.append(one.goodShare ? textCell(percentText(*one.goodShare)) : none());
  if (isExpired) {
    cells.last() = textCell(one.count > 0 ? tr("partly expired") : tr("expired"));
    cells.last().tip = expiryText(one.expiredBeforeNs, zone);
  }
  return cells;
}

}  // namespace

QList<Column> statisticsColumns() {
  const auto number = [](const char* title, const char* key, int characters) {
    return Column{tr(title), QString::fromLatin1(key), true, characters};
  };
  return {{tr("Sensor"), QStringLiteral("sensor"), false, 26},
          {tr("Unit"), QStringLiteral("unit"), false, 6},
          number("At A", "a", 10),
          number("At B", "b", 10),
          number("Min", "least", 10),
          number("Time average", "mean", 10),
          number("Max", "most", 10),
          number("Last", "last", 10),
          number("Readings", "readings", 9),
          number("Good time", "good", 9)};
}

QList<TableRow> statisticsRows(const QList<StatisticsRow>& rows, bool between, Zone zone) {
  QList<TableRow> table;
  const qsizetype columns = statisticsColumns().size();
  for (const StatisticsRow& row : rows) {
    TableRow line{row.sensor + row.run, {}};
    const bool other = !row.run.isEmpty();
    line.cells = {textCell(other ? tr("%1, %2").arg(row.sensor, row.run) : row.sensor),
                  textCell(row.unit)};
    if (row.statistics) {
      line.cells += cellsOf(*row.statistics, between, zone);
    } else {
      Cell wait = textCell(row.fault.isEmpty() ? QStringLiteral("…") : tr("no response"));
      wait.tip = row.fault;
      line.cells.append(wait);
    }
    while (line.cells.size() < columns) line.cells.append(Cell{});
    table.append(line);
  }
  return table;
}

}  // namespace cohort::console

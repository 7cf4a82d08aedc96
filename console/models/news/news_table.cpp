#include "console/models/news/news_table.h"

#include "console/models/common/translate.h"
#include "console/models/news/news_text.h"
#include "console/models/state/host_names.h"
#include "console/models/state/plan_time.h"
#include "services/catalog/calendar.h"

namespace cohort::console {

namespace {

/// A field's name and value in words: plant times are marked as such.
std::pair<QString, QString> newsField(const QString& name, const QString& value) {
  QString words = name;
  QString told = value;
  if (words.endsWith(QStringLiteral("_ms"))) {
    words.chop(3);
    if (words == QStringLiteral("plant_time")) words = tr("at");  // the value says "plant"
    const qint64 ms = value.toLongLong();
    told = words.contains(QStringLiteral("cycle")) ? plantHoursText(ms) : plantTimeText(ms);
  }
  return {words.replace(QLatin1Char('_'), QLatin1Char(' ')), told};
}

bool isIdentifier(const QString& field) {
  return field == u"order" || field == u"key" || field == u"view" || field == u"process" ||
         field == u"unix_pid" || field == u"incarnation" || field == u"group";
}

bool namesAHost(const QString& field) {
  return field == u"site" || field == u"peer" || field.endsWith(u"_site");
}

TableRow fieldRow(const PlantState& state, const QString& name, const QString& value, qint64 atMs,
                  Zone zone) {
  const PlantInfo& plant = state.plant;
  auto [field, told] = newsField(name, value);
  if (!services::catalog::utc_field_name(name.toStdString()).empty()) {
    told = fullPlanTimeText(state, value.toLongLong(), zone);
  }
  const bool isHost = namesAHost(name) && value.toInt() != 0;
  if (isHost) field.replace(QStringLiteral("site"), tr("host"));
  Cell shown = cellOf(isHost ? hostName(plant, value.toInt()) : withHostNames(plant, told));
  if (shown.text != told) shown.tip = tr("%1\nPosted as: %2").arg(shown.text, told);
  if (name == u"plant_time_ms") shown.atMs = atMs;
  return {name, {cellOf(field), shown}};
}

}  // namespace

QList<TableRow> newsFieldRows(const PlantState& state, const NewsRow& row, Zone zone) {
  QList<TableRow> rows;
  for (const auto& [name, value] : row.fields) {
    if (!isIdentifier(name)) rows.append(fieldRow(state, name, value, row.atMs, zone));
  }
  return rows;
}

QString newsSummary(const NewsRow& row) {
  QStringList parts;
  for (const auto& [name, value] : row.fields) {
    if (value.isEmpty()) continue;
    const auto [words, told] = newsField(name, value);
    parts += tr("%1 %2").arg(words, told);
  }
  return parts.join(QStringLiteral(", "));
}

NewsTable::NewsTable(QObject* parent)
    : ListModel<NewsRow>({{tr("No."), QStringLiteral("no"), true, 7},
                          {tr("Posted"), QStringLiteral("posted"), true, 17},
                          {tr("Subject"), QStringLiteral("subject"), false, 22},
                          {tr("Message"), QStringLiteral("what"), false, 60},
                          {tr("From"), QStringLiteral("from"), false, 10}},
                         parent) {}

void NewsTable::setZone(Zone zone) {
  if (zone == zone_) return;
  zone_ = zone;
  if (rowCount() > 0) emit dataChanged(index(0, 0), index(rowCount() - 1, columnCount() - 1));
}

void NewsTable::setPlant(const PlantInfo& plant) {
  if (plant == plant_) return;
  plant_ = plant;
  if (rowCount() > 0) emit dataChanged(index(0, 0), index(rowCount() - 1, columnCount() - 1));
}

QString NewsTable::idOf(const NewsRow& row) const {
  return row.gapTo != 0 ? QStringLiteral("gap %1").arg(row.number) : QString::number(row.number);
}

Cell NewsTable::cellOf(const NewsRow& row, int column) const {
  Cell cell;
  switch (column) {
    case 0:
      cell.text = row.gapTo > row.number ? QStringLiteral("%1–%2").arg(row.number).arg(row.gapTo)
                                         : QString::number(row.number);
      cell.sort = qlonglong(row.number);
      break;
    case 1:
      cell.text = timeText(row.atMs, zone_, true);
      cell.sort = row.atMs;
      cell.atMs = row.atMs;
      break;
    case 2:
      cell.text = row.gapTo != 0 ? tr("missing") : row.subject;
      if (row.gapTo != 0) cell.mark = CellMark::kEvent;
      break;
    case 3:
      cell.text = row.gapTo != 0 ? tr("posted before this console started, or lost in transit")
                                 : newsSentence(plant_, row);
      break;
    default:
      if (row.poster.isEmpty()) break;
      cell.text = hostName(plant_, siteOfProcess(row.poster));
      cell.tip = row.poster;
  }
  return cell;
}

}  // namespace cohort::console

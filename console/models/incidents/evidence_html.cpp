// Renders an incident report as HTML.
#include <QDateTime>
#include <QRegularExpression>
#include <algorithm>
#include <tuple>
#include <utility>

#include "console/models/common/translate.h"
#include "console/models/groups/group_rows.h"
#include "console/models/history/run_tables.h"
#include "console/models/history/trend.h"
#include "console/models/incidents/evidence_plot.h"
#include "console/models/lots/lot_tables.h"
#include "console/models/lots/route_progress.h"
#include "console/models/news/news_table.h"
#include "console/models/operations/audit_rows.h"
#include "console/models/operations/host_rows.h"
#include "console/models/state/host_names.h"
#include "console/models/stations/station_text.h"

namespace cohort::console {

namespace {

constexpr int kMaxReportRows = 2'000;

const char* const kStyle =
    "body{font:14px/1.45 'DejaVu Sans',sans-serif;color:#1f2429;background:#f4f5f6;margin:24px "
    "auto;"
    "max-width:1100px;padding:0 16px}h1{font-size:22px;margin:0}h2{font-size:16px;margin:28px 0 "
    "6px}"
    "h3{font-size:14px;margin:14px 0 2px}p{margin:4px 0}.note{color:#525a62}"
    "table{border-collapse:collapse;width:100%}th,td{text-align:left;vertical-align:top;"
    "padding:2px 12px 2px 0;border-bottom:1px solid #c9ced3;overflow-wrap:anywhere}"
    "th{font-weight:600;border-color:#737b84}svg{width:100%;background:#fff;border:1px solid "
    "#c9ced3}"
    "svg text{font-size:11px;fill:#525a62}.value{text-anchor:end}.time{text-anchor:middle}"
    ".grid{stroke:#dde0e3}.moment{stroke:#c8102e;stroke-width:1.5}"
    "path{fill:none;stroke:#24557f;stroke-width:1.4}pre{max-height:240px;overflow:auto;"
    "background:#fff;border:1px solid #c9ced3;padding:8px}@media print{pre{display:none}}";

QString heading(const QString& text) {
  return QStringLiteral("<h2>%1</h2>\n").arg(text.toHtmlEscaped());
}

QString line(const QString& text, bool isNote = false) {
  return QStringLiteral("<p%1>%2</p>\n")
      .arg(isNote ? QStringLiteral(" class=\"note\"") : QString(), text.toHtmlEscaped());
}

QString cells(const QStringList& texts, const char* tag) {
  QString row = QStringLiteral("<tr>");
  for (const QString& text : texts) {
    row += QStringLiteral("<%1>%2</%1>").arg(QLatin1String(tag), text.toHtmlEscaped());
  }
  return row + QStringLiteral("</tr>\n");
}

/// Renders a table, or the text `empty` if there are no rows.
QString table(const QStringList& columns, const QList<QStringList>& rows, const QString& empty) {
  if (rows.isEmpty()) return line(empty, true);
  QString text = QStringLiteral("<table>\n") + cells(columns, "th");
  for (const QStringList& row : rows.mid(0, kMaxReportRows)) text += cells(row, "td");
  text += QStringLiteral("</table>\n");
  return rows.size() <= kMaxReportRows
             ? text
             : text + line(tr("%1 more rows omitted.").arg(rows.size() - kMaxReportRows), true);
}

/// Renders the rows of a console table.
QString shown(const QList<Column>& columns, const QList<TableRow>& rows, const QString& empty) {
  QStringList titles;
  for (const Column& column : columns) titles += column.title;
  QList<QStringList> texts;
  for (const TableRow& row : rows) {
    QStringList& one = texts.emplace_back();
    for (const Cell& cell : row.cells) one += cell.text;
  }
  return table(titles, texts, empty);
}

bool isInEvidenceWindow(qint64 ms, const EvidenceSubject& subject) {
  return std::abs(ms - subject.atMs) <= kEvidenceMarginMs;
}

QString headOf(const Evidence& evidence) {
  const EvidenceSubject& subject = evidence.subject;
  const PlantState& state = *evidence.present;
  QString text = QStringLiteral("<h1>%1</h1>\n").arg(subject.title.toHtmlEscaped());
  text += line(tr("Plant %1, %2").arg(state.plant.name, dateTimeText(subject.atMs, evidence.zone)));
  text += line(tr("Generated %1 by %2. Time zone: %3.")
                   .arg(dateTimeText(evidence.createdMs, evidence.zone), evidence.createdBy,
                        zoneText(subject.atMs, evidence.zone)),
               true);
  if (state.plant.clockFactor > 1) {
    text += line(
        tr("SIMULATED: the plant clock runs at %1 times real time.").arg(state.plant.clockFactor));
  }
  return text;
}

QString beginningOf(const Evidence& evidence) {
  QString text = heading(tr("Root cause"));
  for (const QString& fact : evidence.subject.facts) text += line(fact);
  text += heading(tr("Consequences"));
  QList<QStringList> rows;
  for (const auto& [atMs, what] : evidence.subject.consequences) {
    rows += {timeText(atMs, evidence.zone, true), what};
  }
  return text + table({tr("Time"), tr("Event")}, rows, tr("No known consequences."));
}

QString acknowledgementText(const PlantAlarm& alarm) {
  if (!alarm.acknowledgedBy.isEmpty()) return alarm.acknowledgedBy;
  return alarm.shelvedBy.isEmpty() ? tr("unacknowledged") : tr("shelved: %1").arg(alarm.shelvedBy);
}

/// Lists the alarms raised around the time of the incident, without duplicates, and their current
/// acknowledgement status.
QString alarmsOf(const Evidence& evidence) {
  const PlantState& now = *evidence.present;
  QList<PlantAlarm> alarms = now.alarms.alarms + now.alarmHistory.over;
  if (evidence.then != nullptr) alarms += evidence.then->alarms.alarms;
  alarms.removeIf(
      [&](const PlantAlarm& one) { return !isInEvidenceWindow(one.raisedMs, evidence.subject); });
  // Sort duplicates so that the entry with a user name comes first and survives deduplication.
  std::sort(alarms.begin(), alarms.end(), [](const PlantAlarm& a, const PlantAlarm& b) {
    return std::tie(a.raisedMs, a.name, b.acknowledgedBy, b.shelvedBy) <
           std::tie(b.raisedMs, b.name, a.acknowledgedBy, a.shelvedBy);
  });
  QList<QStringList> rows;
  const PlantAlarm* last = nullptr;
  for (const PlantAlarm& alarm : std::as_const(alarms)) {
    const PlantAlarm* before = std::exchange(last, &alarm);
    if (before != nullptr && before->raisedMs == alarm.raisedMs && before->name == alarm.name) {
      continue;
    }
    rows += {timeText(alarm.raisedMs, evidence.zone, true), QString::number(alarm.priority),
             withHostNames(now.plant, alarm.source), withHostNames(now.plant, alarm.text),
             acknowledgementText(alarm)};
  }
  return heading(tr("Alarms")) + table({tr("Raised"), tr("Priority"), tr("Source"),
                                        tr("Description"), tr("Acknowledged by")},
                                       rows, tr("No alarms within 5 minutes of the incident."));
}

QString commandsOf(const Evidence& evidence) {
  QList<AuditRow> rows;
  for (const AuditRow& row : evidence.commands) {
    if (isInEvidenceWindow(row.atMs, evidence.subject)) rows.append(row);
  }
  QString text = heading(tr("User commands"));
  if (!evidence.commandsError.isEmpty()) text += line(evidence.commandsError, true);
  return text + shown(auditColumns(), auditTable(*evidence.present, rows, evidence.zone),
                      tr("No commands within 5 minutes of the incident."));
}

QString newsOf(const Evidence& evidence) {
  QList<QStringList> rows;
  for (const NewsRow& row : evidence.news) {
    if (row.gapTo != 0 || !isInEvidenceWindow(row.atMs, evidence.subject)) continue;
    rows += {timeText(row.atMs, evidence.zone, true), row.subject, newsSummary(row)};
  }
  QString text = heading(tr("Recorded events"));
  if (!evidence.newsError.isEmpty()) text += line(evidence.newsError, true);
  return text + table({tr("Time"), tr("Subject"), tr("Details")}, rows,
                      tr("No events within 5 minutes of the incident."));
}

QString lotsOf(const Evidence& evidence, const PlantState& plant) {
  const QList<TableRow> affectedLotRows = lotRows(plant, evidence.subject.lots, evidence.zone);
  return heading(tr("Affected lots")) +
         shown(lotColumns(), affectedLotRows, tr("No lots are known to be affected."));
}

QString plantOf(const Evidence& evidence) {
  const bool isThen = evidence.then != nullptr;
  const PlantState& plant = isThen ? *evidence.then : *evidence.present;
  QString text = lotsOf(evidence, plant);
  text += heading(isThen ? tr("Plant state at the time of the incident")
                         : tr("Plant state at the time of this report"));
  text += QStringLiteral("<h3>%1</h3>").arg(tr("Hosts").toHtmlEscaped());
  text += shown(hostColumns(), hostRows(plant, evidence.zone, plant.heardMs), {});
  text += QStringLiteral("<h3>%1</h3>").arg(tr("Services").toHtmlEscaped());
  text += shown(groupColumns(), groupRows(plant, evidence.zone), {});
  text += QStringLiteral("<h3>%1</h3>").arg(tr("Tools").toHtmlEscaped());
  return text + shown(stationColumns(), stationRows(plant), tr("No tool data."));
}

QString readingsOf(const Evidence& evidence, std::int64_t* guardedCells) {
  const qint64 atNs = evidence.subject.atMs * kNsPerMs;
  const TimeSpan span{atNs - kEvidenceMarginMs * kNsPerMs, atNs + kEvidenceMarginMs * kNsPerMs};
  QString text = heading(tr("Readings from 5 minutes before to 5 minutes after the incident"));
  if (evidence.plots.isEmpty()) text += line(tr("No related sensors."), true);
  for (const EvidencePlot& plot : evidence.plots) {
    const QString title = plot.sensor.unit.isEmpty()
                              ? plot.sensor.name
                              : tr("%1, %2").arg(plot.sensor.name, plot.sensor.unit);
    text += QStringLiteral("<h3>%1</h3>").arg(title.toHtmlEscaped());
    const bool any = std::any_of(plot.samples.cbegin(), plot.samples.cend(),
                                 [](const Sample& one) { return one.usable(); });
    if (plot.expiredBeforeNs != 0) {
      text += line(expiryText(plot.expiredBeforeNs, evidence.zone) + u'.', true);
      if (!any) continue;
    }
    if (!any) {
      text += line(plot.fault.isEmpty() ? tr("No readings in this period.") : plot.fault, true);
      continue;
    }
    text += evidencePicture(plot, span, evidence.subject.atMs, evidence.zone);
    text += QStringLiteral("<details><summary>%1</summary><pre>%2</pre></details>\n")
                .arg(tr("%1 readings as CSV").arg(plot.samples.size()).toHtmlEscaped(),
                     QString::fromUtf8(evidenceReadings(plot, guardedCells)).toHtmlEscaped());
  }
  return text;
}

QString lotStepsOf(const Evidence& evidence) {
  const PlantState& state = *evidence.present;
  QList<QStringList> rows;
  for (const Lot& lot : state.lots) {
    if (lot.name != evidence.subject.reportedLot) continue;
    for (const StepProgress& step : routeProgress(state, lot, evidence.lotDetails)) {
      if (!step.isPast()) continue;
      rows +=
          {stepTitle(step), step.station, stepTimesText(state, step, evidence.zone), step.remark};
    }
  }
  return heading(tr("Completed ops")) +
         table({tr("Op"), tr("Tool"), tr("Plant time"), tr("Measurement and notes")}, rows,
               tr("No completed ops."));
}

QString lotHistoryOf(const Evidence& evidence) {
  if (evidence.subject.reportedLot.isEmpty()) return {};
  QString text = lotStepsOf(evidence) + heading(tr("Sensor statistics per run"));
  for (const QString& error : evidence.lotErrors)
    text += line(tr("Incomplete: %1").arg(error), true);
  for (const QString& warning : evidence.lotRuns.warnings)
    text += line(tr("Warning: %1").arg(warning), true);
  if (evidence.lotRuns.runs.isEmpty()) text += line(tr("No runs available."), true);
  for (const auto& [run, sensors] : evidence.lotRuns.runs) {
    text += QStringLiteral("<h3>%1</h3>").arg(tr("Run %1").arg(run.description).toHtmlEscaped());
    text += line(runTimesText(run, evidence.zone), true);
    text += shown(lotRunColumns(), lotRunRows(sensors), tr("The tool has no sensors."));
  }
  return text;
}

QString reportBodyOf(const Evidence& evidence, std::int64_t* guardedCells) {
  if (evidence.subject.isIncident) {
    return beginningOf(evidence) + lotHistoryOf(evidence) + alarmsOf(evidence) +
           commandsOf(evidence) + readingsOf(evidence, guardedCells) + plantOf(evidence) +
           newsOf(evidence);
  }
  QString text;
  for (const QString& fact : evidence.subject.facts) text += line(fact);
  return text + lotHistoryOf(evidence);
}

}  // namespace

QByteArray evidenceHtml(const Evidence& evidence, std::int64_t* guardedCells) {
  const QString head =
      QStringLiteral(
          "<!DOCTYPE html>\n<html lang=\"en\"><head><meta charset=\"utf-8\">"
          "<meta http-equiv=\"Content-Security-Policy\" content=\"default-src 'none'; style-src "
          "'unsafe-inline'\"><title>%1</title><style>%2</style></head><body>\n")
          .arg(evidence.subject.title.toHtmlEscaped(), QLatin1String(kStyle));
  return (head + headOf(evidence) + reportBodyOf(evidence, guardedCells) +
          QStringLiteral("</body></html>\n"))
      .toUtf8();
}

QString evidenceFileName(const EvidenceSubject& subject) {
  static const QRegularExpression kOther(QStringLiteral("[^a-z0-9]+"));
  const QString time = QDateTime::fromMSecsSinceEpoch(subject.atMs, Qt::UTC)
                           .toString(QStringLiteral("yyyy-MM-dd-HHmmss"));
  QString words = subject.title.toLower().replace(kOther, QStringLiteral("-")).left(60);
  return QStringLiteral("evidence-%1-%2.html").arg(time, words);
}

}  // namespace cohort::console

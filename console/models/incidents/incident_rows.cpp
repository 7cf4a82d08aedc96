#include "console/models/incidents/incident_rows.h"

#include <algorithm>

#include "console/models/common/translate.h"
#include "console/models/incidents/incident_text.h"

namespace cohort::console {

namespace {

CellFrame frameOf(IncidentState state) {
  switch (state) {
    case IncidentState::kUnacknowledged:
      return CellFrame::kUnacknowledged;
    case IncidentState::kNoAlarm:
    case IncidentState::kAcknowledged:
      return CellFrame::kPlain;
    case IncidentState::kReturned:
    case IncidentState::kOver:
      return CellFrame::kReturned;
    case IncidentState::kShelved:
      return CellFrame::kShelved;
    case IncidentState::kSuppressed:
      return CellFrame::kSuppressed;
    case IncidentState::kOutOfService:
      return CellFrame::kOutOfService;
  }
  return CellFrame::kPlain;
}

Cell priorityCell(const Incident& incident) {
  Cell cell = cellOf(QString::number(incident.urgency));
  cell.mark = priorityMark(incident.urgency);
  // Do not use an alarm colour for a secondary incident that raised no alarm.
  const bool isQuiet = incident.state == IncidentState::kNoAlarm && !incident.cause.isEmpty();
  cell.frame = isQuiet ? CellFrame::kSuppressed : frameOf(incident.state);
  cell.sort = incident.urgency;
  if (incident.urgency != incident.priority) {
    cell.tip = tr("Priority %1, inherited from a resulting incident (own priority: %2)")
                   .arg(incident.urgency)
                   .arg(incident.priority);
  }
  cell.spoken = tr("priority %1, %2")
                    .arg(QString::number(incident.urgency), incidentStateName(incident.state));
  return cell;
}

Cell foldCell(const IncidentRow& row) {
  Cell cell;
  cell.sort = row.incident.consequences;
  if (!row.incident.cause.isEmpty()) {
    cell.mark = CellMark::kConsequence;
    cell.spoken = tr("caused by the incident above");
  } else if (row.incident.consequences > 0) {
    const QString arrow = row.isUnfolded ? QStringLiteral("▾ %1") : QStringLiteral("▸ %1");
    cell.text = arrow.arg(row.incident.consequences);
    cell.spoken = tr("%1 related").arg(row.incident.consequences);
    cell.tip = tr("Click, or press Right or Left, to expand or collapse");
  }
  return cell;
}

bool isInScope(const Incident& incident, IncidentScope scope) {
  switch (scope) {
    case IncidentScope::kOpen:
      return isOpen(incident);
    case IncidentScope::kSuppressed:
      return !isOpen(incident) && incident.state != IncidentState::kOver;
    case IncidentScope::kEarlier:
      return incident.state == IncidentState::kOver;
  }
  return false;
}

}  // namespace

IncidentTable::IncidentTable(QObject* parent)
    : ListModel<IncidentRow>({{tr("P"), QStringLiteral("p"), false, 3},
                              {tr("Related"), QStringLiteral("followed"), false, 8},
                              {tr("Since"), QStringLiteral("since"), true, 13},
                              {tr("Incident"), QStringLiteral("what"), false, 38},
                              {tr("Impact"), QStringLiteral("means"), false, 36},
                              {tr("State"), QStringLiteral("state"), false, 22},
                              {tr("Ack. by"), QStringLiteral("by"), false, 15}},
                             parent) {}

void IncidentTable::setZone(Zone zone) {
  if (zone == zone_) return;
  zone_ = zone;
  if (rowCount() > 0) emit dataChanged(index(0, 0), index(rowCount() - 1, columnCount() - 1));
}

Cell IncidentTable::cellOf(const IncidentRow& row, int column) const {
  const Incident& incident = row.incident;
  switch (column) {
    case 0:
      return priorityCell(incident);
    case kFoldColumn:
      return foldCell(row);
    case 2: {
      Cell since =
          console::cellOf(incident.sinceMs == 0 ? tr("earlier") : timeText(incident.sinceMs, zone_),
                          incident.sinceMs);
      since.atMs = incident.sinceMs;
      if (incident.sinceMs != 0) since.tip = dateTimeText(incident.sinceMs, zone_);
      return since;
    }
    case 3: {
      Cell what = console::cellOf(incidentSentence(incident));
      if (!incident.alarm.isEmpty()) what.tip = what.text + QLatin1Char('\n') + incident.alarm;
      return what;
    }
    case 4:
      return console::cellOf(incident.impact);
    case 5:
      return console::cellOf(incidentStateName(incident.state));
    default:
      return console::cellOf(handledByText(incident, zone_));
  }
}

QList<IncidentRow> incidentRows(const QList<Incident>& incidents, IncidentScope scope,
                                const QSet<QString>& unfolded, bool all) {
  QList<IncidentRow> rows;
  rows.reserve(incidents.size());
  const bool byCause = scope != IncidentScope::kSuppressed;
  bool isShown = false;
  bool isUnfolded = false;
  for (const Incident& incident : incidents) {
    if (!byCause) {
      if (isInScope(incident, scope)) rows.append({incident, false});
      continue;
    }
    if (incident.cause.isEmpty()) {
      isShown = isInScope(incident, scope);
      isUnfolded = all || unfolded.contains(incident.id);
      if (isShown) rows.append({incident, isUnfolded});
    } else if (isShown && isUnfolded) {
      rows.append({incident, false});
    }
  }
  return rows;
}

int countIn(const QList<Incident>& incidents, IncidentScope scope) {
  if (scope == IncidentScope::kOpen) return countOpen(incidents);
  return int(std::count_if(incidents.cbegin(), incidents.cend(),
                           [scope](const Incident& one) { return isInScope(one, scope); }));
}

}  // namespace cohort::console

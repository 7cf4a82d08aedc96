#include <QHash>
#include <QSet>
#include <algorithm>
#include <iterator>

#include "console/models/incidents/incident_parts.h"

namespace cohort::console {

namespace {

/// Incidents that begin within this time of each other may share a cause.
constexpr qint64 kSameCauseWindowMs = 60'000;

bool isLater(const Incident& a, const Incident& b) {
  return std::tie(b.sinceMs, a.id) < std::tie(a.sinceMs, b.id);
}

/// Returns one incident per occurrence of a closed alarm.
QList<Incident> closedAlarms(const PlantState& state, const QList<PlantAlarm>& record) {
  QList<Incident> list;
  QSet<std::pair<QString, qint64>> known;
  QList<PlantAlarm> closed = state.alarmHistory.over + record;
  std::ranges::copy_if(state.alarms.alarms, std::back_inserter(closed), isReleasedHold);
  for (const PlantAlarm& alarm : std::as_const(closed)) {
    const std::pair<QString, qint64> occurrence{alarm.name, alarm.raisedMs};
    if (known.contains(occurrence)) continue;
    known.insert(occurrence);
    list.append(incidentFrom(state, alarm));
  }
  return list;
}

/// Returns true if the failure was active at `sinceMs`.
bool beginsDuring(const Failure& failure, qint64 sinceMs) {
  return sinceMs >= failure.sinceMs && sinceMs <= failure.clearedMs;
}

/// Adds an incident for each root-cause failure that has cleared. If an incident already exists for
/// the failure's alarm, backdates it to the start of the failure instead. Failures with
/// unacknowledged alarms are still open and are skipped.
void addPastFailures(const PlantState& state, QList<Incident>& list) {
  // Index the incidents by id, because there may be thousands of incidents and failures.
  QHash<QString, QList<qsizetype>> places;
  for (qsizetype at = 0; at < list.size(); ++at) places[list.at(at).id].append(at);
  QHash<QString, qint64> present;  // Start times of the current incidents.
  for (const Incident& one : incidentsOf(state)) present.insert(one.id, one.sinceMs);
  for (const Failure& failure : state.failures) {
    if (!failure.isOver || !failure.cause.isEmpty()) continue;
    const Incident incident = incidentFrom(state, failure);
    const auto still = present.constFind(incident.id);
    if (still != present.constEnd() && beginsDuring(failure, *still)) continue;
    QList<qsizetype>& alike = places[incident.id];
    const auto alarm = std::find_if(alike.cbegin(), alike.cend(), [&](qsizetype at) {
      return beginsDuring(failure, list.at(at).sinceMs);
    });
    if (alarm == alike.cend()) {
      alike.append(list.size());
      list.append(incident);
    } else {
      list[*alarm].sinceMs = failure.sinceMs;
    }
  }
}

/// Groups the incidents by cause as if they had just cleared, and gives each a unique id.
QList<Incident> linked(const PlantState& state, QList<Incident> together) {
  QHash<QString, QString> ids;
  for (Incident& one : together) {
    one.state = IncidentState::kReturned;
    ids.insert(one.id, QStringLiteral("%1 %2").arg(one.id).arg(one.sinceMs));
  }
  linkCauses(state, together, false);
  together = orderByCause(state, together);
  for (Incident& one : together) {
    one.state = IncidentState::kOver;
    one.unacknowledged = 0;
    one.cause = ids.value(one.cause);
    one.id = QStringLiteral("%1 %2").arg(one.id).arg(one.sinceMs);
  }
  QList<QList<Incident>> groups;  // Each root cause with its consequences.
  for (const Incident& one : std::as_const(together)) {
    if (one.cause.isEmpty()) groups.emplace_back();
    groups.last().append(one);
  }
  std::sort(groups.begin(), groups.end(),
            [](const auto& a, const auto& b) { return isLater(a.first(), b.first()); });
  QList<Incident> newestFirst;
  for (const QList<Incident>& group : std::as_const(groups)) newestFirst += group;
  return newestFirst;
}

}  // namespace

QList<Incident> closedIncidents(const PlantState& state, const QList<PlantAlarm>& record) {
  QList<Incident> all = closedAlarms(state, record);
  addPastFailures(state, all);
  std::sort(all.begin(), all.end(), isLater);
  PlantState then = state;
  then.lots = LotList();  // Ignore current lot locations, which are irrelevant to past alarms.
  QList<Incident> ordered;
  QList<Incident> together;
  for (const Incident& one : std::as_const(all)) {
    if (!together.isEmpty() && together.last().sinceMs - one.sinceMs > kSameCauseWindowMs) {
      ordered += linked(then, std::exchange(together, {}));
    }
    together.append(one);
  }
  return ordered + linked(then, together);
}

}  // namespace cohort::console

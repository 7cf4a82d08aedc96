#include "console/models/incidents/incident.h"

#include <QHash>
#include <QSet>
#include <algorithm>
#include <tuple>

#include "console/models/incidents/incident_parts.h"
#include "console/models/incidents/incident_text.h"

namespace cohort::console {

namespace {

bool isOutOfService(const QString& state) {
  return state == QStringLiteral("scheduled-down") || state == QStringLiteral("engineering") ||
         state == QStringLiteral("non-scheduled");
}

/// Returns true for the alarms that work on a station causes. Any other alarm, such as one about
/// blocked lots, needs a person even if its station is out of service.
bool isExpectedDuringDowntime(AlarmKind kind) {
  return kind == AlarmKind::kStationAlarm || kind == AlarmKind::kStationSilent ||
         kind == AlarmKind::kStationMessages || kind == AlarmKind::kStationReadings ||
         kind == AlarmKind::kSensorLimit;
}

IncidentState stateOf(const PlantAlarm& alarm, const Incident& incident,
                      const QSet<QString>& outOfService) {
  if (alarm.state == PlantAlarmState::kShelved) return IncidentState::kShelved;
  if (isManualHold(incident.facts)) return IncidentState::kSuppressed;
  if (isExpectedDuringDowntime(incident.subject.kind) &&
      outOfService.contains(QString::fromStdString(incident.facts.station))) {
    return IncidentState::kOutOfService;
  }
  if (alarm.state == PlantAlarmState::kReturned) return IncidentState::kReturned;
  return alarm.state == PlantAlarmState::kAcknowledged ? IncidentState::kAcknowledged
                                                       : IncidentState::kUnacknowledged;
}

/// Merges a failure into the incident for the corresponding alarm. The failure is detected
/// immediately, whereas the alarm is raised later and remains until acknowledged.
void join(Incident& known, const Incident& failure) {
  known.failure = failure.failure;
  known.about = failure.about;
  known.what = failure.what;
  // An alarm that cleared before the failure began belongs to an earlier outage.
  const bool isNewOutage = known.clearedMs != 0 && known.clearedMs < failure.sinceMs;
  if (isNewOutage) known.sinceMs = failure.sinceMs;
  if (failure.sinceMs != 0) known.sinceMs = std::min(known.sinceMs, failure.sinceMs);
  known.clearedMs = 0;
  if (known.state == IncidentState::kReturned) known.state = IncidentState::kUnacknowledged;
}

QSet<QString> stationsOutOfService(const PlantState& state) {
  QSet<QString> names;
  for (const StationState& station : state.figures.stations) {
    if (isOutOfService(station.state)) names.insert(station.name);
  }
  return names;
}

/// Clears the incident as soon as the host rejoins the view, without waiting the few seconds until
/// the alarm clears.
void clearIfRecovered(const PlantState& state, Incident& incident) {
  if (incident.subject.kind != AlarmKind::kHostLost || incident.clearedMs != 0) return;
  const SiteState* site = findSite(state, incident.subject.host);
  if (site == nullptr || !site->inView) return;
  incident.clearedMs = site->sinceMs;
  if (incident.state == IncidentState::kUnacknowledged) incident.state = IncidentState::kReturned;
}

/// Marks the incidents of hosts under maintenance as out of service.
void markHostsInMaintenance(const PlantState& state, QList<Incident>& list) {
  QSet<int> out;
  for (const HostReport& host : state.hosts.hosts) {
    if (host.absence.sinceMs != 0) out.insert(host.site);
  }
  if (out.isEmpty()) return;
  for (Incident& incident : list) {
    if (out.contains(incident.subject.host) && isOpen(incident)) {
      incident.state = IncidentState::kOutOfService;
    }
  }
}

QList<Incident> unordered(const PlantState& state) {
  const QSet<QString> outOfService = stationsOutOfService(state);
  QList<Incident> list;
  QHash<QString, qsizetype> places;
  list.reserve(state.alarms.alarms.size());
  for (const PlantAlarm& alarm : state.alarms.alarms) {
    if (isReleasedHold(alarm)) continue;
    Incident incident = incidentFrom(state, alarm);
    incident.state = stateOf(alarm, incident, outOfService);
    clearIfRecovered(state, incident);
    places.insert(incident.id, list.size());
    list.append(incident);
  }
  for (const Failure& failure : state.failures) {
    if (failure.isOver) continue;
    const Incident incident = incidentFrom(state, failure);
    const auto known = places.constFind(incident.id);
    if (known != places.constEnd()) {
      join(list[*known], incident);
      continue;
    }
    places.insert(incident.id, list.size());
    list.append(incident);
  }
  markHostsInMaintenance(state, list);
  return list;
}

/// Adds host outages that were too brief to raise an alarm, because they may have caused other
/// cleared incidents. If an outage did raise an alarm, backdates its incident to the start of the
/// outage.
void addRecoveredHosts(const PlantState& state, QList<Incident>& list) {
  QHash<QString, qsizetype> places;
  for (qsizetype at = 0; at < list.size(); ++at) places.insert(list.at(at).id, at);
  for (auto failure = state.failures.crbegin(); failure != state.failures.crend(); ++failure) {
    const bool wasGone = failure->kind == FailureKind::kSiteFailed && failure->isOver &&
                         failure->clearedMs != 0 && failure->sinceMs != 0;
    if (!wasGone) continue;
    const auto known = places.constFind(hostIncident(failure->site));
    if (known != places.constEnd()) {
      Incident& host = list[*known];
      const bool isDuringFailure =
          failure->sinceMs <= host.sinceMs && host.sinceMs <= failure->clearedMs;
      if (isDuringFailure) host.sinceMs = failure->sinceMs;
      continue;
    }
    places.insert(hostIncident(failure->site), list.size());
    list.append(incidentFrom(state, *failure));
    list.last().state = IncidentState::kReturned;
  }
}

/// Returns true for a cleared incident with no alarm and no consequences.
bool isSettled(const Incident& incident) {
  return !isActive(incident) && incident.alarm.isEmpty() && incident.consequences == 0;
}

int rankOf(const Incident& incident) {
  if (!isOpen(incident)) return 3;
  if (!isActive(incident)) return 2;
  return incident.unacknowledged > 0 || incident.state == IncidentState::kNoAlarm ? 0 : 1;
}

bool isBefore(const Incident& a, const Incident& b) {
  return std::tuple(rankOf(a), a.urgency, a.sinceMs, a.id) <
         std::tuple(rankOf(b), b.urgency, b.sinceMs, b.id);
}

}  // namespace

bool isActive(const Incident& incident) {
  return incident.clearedMs == 0;
}

bool isOpen(const Incident& incident) {
  return incident.state <= IncidentState::kReturned;
}

QList<Incident> orderByCause(const PlantState& state, const QList<Incident>& all) {
  QList<Incident> first;
  QHash<QString, QList<Incident>> followers;
  for (const Incident& one : all) {
    if (one.cause.isEmpty()) {
      first.append(one);
    } else {
      followers[one.cause].append(one);
    }
  }
  std::sort(first.begin(), first.end(), isBefore);
  QList<Incident> ordered;
  ordered.reserve(all.size());
  const IncidentImpact impact(state);
  for (Incident& one : first) {
    // Closed incidents can share an id, so attach consequences only if this incident's consequence
    // count is nonzero.
    QList<Incident> consequences =
        one.consequences > 0 ? followers.value(one.id) : QList<Incident>();
    std::sort(consequences.begin(), consequences.end(), isBefore);
    one.impact = impact.of(one, consequences);
    ordered.append(one);
    ordered.append(consequences);
  }
  return ordered;
}

QList<Incident> incidentsOf(const PlantState& state) {
  QList<Incident> all = unordered(state);
  addRecoveredHosts(state, all);
  linkCauses(state, all, state.alarmFlood.sinceMs != 0);
  all.removeIf(isSettled);
  return orderByCause(state, all);
}

const Incident* findIncident(const QList<Incident>& incidents, const QString& id) {
  const auto found = std::find_if(incidents.cbegin(), incidents.cend(),
                                  [&](const Incident& one) { return one.id == id; });
  return found == incidents.cend() ? nullptr : &*found;
}

const Incident* incidentOf(const QList<Incident>& incidents, const QString& any) {
  if (any.isEmpty()) return nullptr;
  const auto found = std::find_if(incidents.cbegin(), incidents.cend(), [&](const Incident& one) {
    return one.id == any || one.alarm == any || one.failure == any;
  });
  return found == incidents.cend() ? nullptr : &*found;
}

const Incident* firstRootCause(const QList<Incident>& incidents) {
  return incidents.isEmpty() || !isOpen(incidents.first()) ? nullptr : &incidents.first();
}

int countUnacknowledged(const QList<Incident>& incidents) {
  return int(std::ranges::count_if(incidents, [](const Incident& one) {
    return one.cause.isEmpty() && one.unacknowledged > 0;
  }));
}

int countOpen(const QList<Incident>& incidents) {
  return int(std::count_if(incidents.cbegin(), incidents.cend(),
                           [](const Incident& one) { return one.cause.isEmpty() && isOpen(one); }));
}

bool areAlarmsKnown(const PlantState& state) {
  return state.alarms.known || findService(state, QStringLiteral("alarms")) == nullptr;
}

const QList<Incident>& IncidentList::of(const PlantStatePtr& state) {
  const bool isSame =
      state_ != nullptr && state->alarms.alarms.isSharedWith(state_->alarms.alarms) &&
      state->failures.isSharedWith(state_->failures) && state->sites.isSharedWith(state_->sites) &&
      state->groups.isSharedWith(state_->groups) &&
      state->hosts.hosts.isSharedWith(state_->hosts.hosts) &&
      state->figures.stations.isSharedWith(state_->figures.stations) &&
      (state->alarmFlood.sinceMs == 0) == (state_->alarmFlood.sinceMs == 0);
  if (!isSame) incidents_ = incidentsOf(*state);
  state_ = state;
  return incidents_;
}

}  // namespace cohort::console

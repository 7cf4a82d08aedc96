#include "console/models/incident.h"

#include <QHash>
#include <QSet>
#include <algorithm>
#include <tuple>

#include "console/models/incident_parts.h"
#include "console/models/incident_text.h"

namespace cohort::console {

namespace {

bool isOutOfService(const QString& state) {
  return state == QStringLiteral("scheduled-down") || state == QStringLiteral("engineering") ||
         state == QStringLiteral("non-scheduled");
}

IncidentState stateOf(const PlantAlarm& alarm, const AlarmSubject& subject,
                      const QHash<QString, QString>& stations) {
  if (alarm.state == PlantAlarmState::kShelved) return IncidentState::kShelved;
  if (subject.kind == AlarmKind::kLotHeld && isHeldByPeople(alarm)) {
    return IncidentState::kSuppressed;
  }
  // A sensor's name begins with its station's.
  const bool isSensor = subject.kind == AlarmKind::kSensorLimit;
  const QString station = isSensor ? subject.name.section(QLatin1Char('.'), 0, 0) : subject.name;
  if (isOutOfService(stations.value(station))) return IncidentState::kOutOfService;
  if (alarm.state == PlantAlarmState::kReturned) return IncidentState::kReturned;
  return alarm.state == PlantAlarmState::kAcknowledged ? IncidentState::kAcknowledged
                                                       : IncidentState::kUnacknowledged;
}

/// The failure is seen at once, its alarm comes later and stays until it is acknowledged.
void join(Incident& known, const Incident& failure) {
  known.failure = failure.failure;
  known.priority = std::min(known.priority, failure.priority);
  known.about = failure.about;
  known.what = failure.what;
  if (failure.sinceMs != 0) known.sinceMs = std::min(known.sinceMs, failure.sinceMs);
  known.overMs = 0;
  if (known.state == IncidentState::kReturned) known.state = IncidentState::kUnacknowledged;
}

QHash<QString, QString> stationStates(const PlantState& state) {
  QHash<QString, QString> states;
  for (const StationState& station : state.figures.stations) {
    if (isOutOfService(station.state)) states.insert(station.name, station.state);
  }
  return states;
}

/// A host that is in the view is back, though its alarm service says so only some seconds later.
void endIfBack(const PlantState& state, Incident& incident) {
  if (incident.subject.kind != AlarmKind::kHostLost || incident.overMs != 0) return;
  const SiteState* site = findSite(state, incident.subject.host);
  if (site == nullptr || !site->inView) return;
  incident.overMs = site->sinceMs;
  if (incident.state == IncidentState::kUnacknowledged) incident.state = IncidentState::kReturned;
}

/// What a host does while people work on it needs no operator.
void setOutWithHosts(const PlantState& state, QList<Incident>& list) {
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
  const QHash<QString, QString> stations = stationStates(state);
  QList<Incident> list;
  QHash<QString, qsizetype> places;
  list.reserve(state.alarms.alarms.size());
  for (const PlantAlarm& alarm : state.alarms.alarms) {
    Incident incident = incidentFrom(state, alarm);
    incident.state = stateOf(alarm, incident.subject, stations);
    endIfBack(state, incident);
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
  setOutWithHosts(state, list);
  return list;
}

/// A host that was gone for a moment has no alarm, but may explain others that are over. An alarm
/// that it has came later than the loss.
void addHostsThatAreBack(const PlantState& state, QList<Incident>& list) {
  QHash<QString, qsizetype> places;
  for (qsizetype at = 0; at < list.size(); ++at) places.insert(list.at(at).id, at);
  for (auto failure = state.failures.crbegin(); failure != state.failures.crend(); ++failure) {
    const bool wasGone = failure->kind == FailureKind::kSiteFailed && failure->isOver &&
                         failure->clearedMs != 0 && failure->sinceMs != 0;
    if (!wasGone) continue;
    const auto known = places.constFind(hostIncident(failure->site));
    if (known != places.constEnd()) {
      Incident& host = list[*known];
      const bool isIts = failure->sinceMs <= host.sinceMs && host.sinceMs <= failure->clearedMs;
      if (isIts) host.sinceMs = failure->sinceMs;
      continue;
    }
    places.insert(hostIncident(failure->site), list.size());
    list.append(incidentFrom(state, *failure));
    list.last().state = IncidentState::kReturned;
  }
}

/// What is over, has no alarm, and explains none, needs no person.
bool isSettled(const Incident& incident) {
  return !stands(incident) && incident.alarm.isEmpty() && incident.followed == 0;
}

int rankOf(const Incident& incident) {
  if (!isOpen(incident)) return 3;
  if (!stands(incident)) return 2;
  return incident.unseen > 0 || incident.state == IncidentState::kNoAlarm ? 0 : 1;
}

bool isBefore(const Incident& a, const Incident& b) {
  return std::tuple(rankOf(a), a.urgency, a.sinceMs, a.id) <
         std::tuple(rankOf(b), b.urgency, b.sinceMs, b.id);
}

}  // namespace

bool stands(const Incident& incident) {
  return incident.overMs == 0;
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
  const IncidentMeaning meaning(state);
  for (Incident& one : first) {
    // Of earlier incidents several can have one id; what followed was counted at its own cause.
    QList<Incident> followed = one.followed > 0 ? followers.value(one.id) : QList<Incident>();
    std::sort(followed.begin(), followed.end(), isBefore);
    one.meaning = meaning.of(one, followed);
    ordered.append(one);
    ordered.append(followed);
  }
  return ordered;
}

QList<Incident> incidentsOf(const PlantState& state) {
  QList<Incident> all = unordered(state);
  addHostsThatAreBack(state, all);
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

const Incident* firstCause(const QList<Incident>& incidents) {
  return incidents.isEmpty() || !isOpen(incidents.first()) ? nullptr : &incidents.first();
}

int countOpen(const QList<Incident>& incidents) {
  return int(std::count_if(incidents.cbegin(), incidents.cend(), isOpen));
}

int countUnseen(const QList<Incident>& incidents) {
  int unseen = 0;
  for (const Incident& one : incidents) {
    if (one.cause.isEmpty()) unseen += one.unseen;
  }
  return unseen;
}

int countCauses(const QList<Incident>& incidents) {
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

#include "console/models/incidents/incident_parts.h"

#include <QHash>
#include <algorithm>

namespace cohort::console {

namespace {

/// Tolerance for alarm delay and clock skew.
constexpr qint64 kSlackMs = 15'000;
/// Grace period for service recovery. Incidents that begin within this time after a cause has
/// cleared are still attributed to that cause.
constexpr qint64 kAftermathMs = 60'000;
/// Minimum number of similar alarms that are grouped into one row during a flood.
constexpr int kMinSimilarAlarms = 3;

class Causes {
 public:
  Causes(const PlantState& state, QList<Incident>& incidents)
      : state_(state), incidents_(incidents) {
    noteStations();
    for (qsizetype at = 0; at < incidents.size(); ++at) note(at);
  }

  /// Returns the index of the incident's direct cause, or -1.
  qsizetype of(const Incident& incident) const;

 private:
  void note(qsizetype at);
  void noteStations();
  /// Returns the incident's station, or an empty string.
  QString stationOf(const Incident& incident) const;
  qsizetype ofMembers(const Incident& incident) const;
  qsizetype host(int site) const { return places_.value(hostIncident(site), -1); }

  const PlantState& state_;
  const QList<Incident>& incidents_;
  QHash<QString, qsizetype> places_;           ///< Incident index by id.
  QHash<QString, qsizetype> stations_;         ///< Earliest incident at each station.
  QHash<QString, qsizetype> signOffs_;         ///< The PM that awaits sign-off at each station.
  QHash<QString, qsizetype> chartViolations_;  ///< By affected lot.
  QHash<QString, QString> at_;                 ///< Station of each lot or sensor in alarm.
};

/// Finds the station of each lot and sensor in alarm. Uses a single pass, because there may be
/// thousands of them.
void Causes::noteStations() {
  bool hasLots = false;
  bool hasSensors = false;
  for (const Incident& one : incidents_) {
    const AlarmKind kind = one.subject.kind;
    const bool isLot = kind == AlarmKind::kLotHeld || kind == AlarmKind::kLotQueueTime;
    const bool isSensor = kind == AlarmKind::kSensorLimit;
    if (isLot || isSensor) at_.insert(one.subject.name, {});
    hasLots = hasLots || isLot;
    hasSensors = hasSensors || isSensor;
  }
  const auto noteAll = [this](const auto& things) {
    for (const auto& thing : things) {
      const auto known = at_.find(thing.name);
      if (known != at_.end()) *known = thing.station;
    }
  };
  if (hasLots) noteAll(state_.lots);
  if (hasSensors) noteAll(state_.sensors);
}

void Causes::note(qsizetype at) {
  const Incident& one = incidents_.at(at);
  places_.insert(one.id, at);
  if (one.subject.kind == AlarmKind::kPmSignOff) signOffs_.insert(one.subject.name, at);
  if (one.subject.kind == AlarmKind::kChartViolation && isOpen(one)) {
    for (const std::string& lot : one.facts.lots)
      chartViolations_.insert(QString::fromStdString(lot), at);
  }
  const bool isLot =
      one.subject.kind == AlarmKind::kLotHeld || one.subject.kind == AlarmKind::kLotQueueTime;
  const QString station = isLot ? QString() : stationOf(one);
  if (station.isEmpty() || !isOpen(one)) return;
  const auto known = stations_.constFind(station);
  if (known == stations_.constEnd() || one.sinceMs < incidents_.at(*known).sinceMs) {
    stations_.insert(station, at);
  }
}

QString Causes::stationOf(const Incident& incident) const {
  switch (incident.subject.kind) {
    case AlarmKind::kStationAlarm:
    case AlarmKind::kStationSilent:
    case AlarmKind::kStationObstacle:
    case AlarmKind::kStationMessages:
    case AlarmKind::kStationProfile:
    case AlarmKind::kStationReadings:
      return incident.subject.name;
    case AlarmKind::kLotHeld:
    case AlarmKind::kLotQueueTime:
    case AlarmKind::kSensorLimit:
      return at_.value(incident.subject.name);
    default:
      return {};
  }
}

/// Finds the host or member failure that caused a service to drop below its minimum member count.
qsizetype Causes::ofMembers(const Incident& incident) const {
  if (const Failure* failure = findFailure(state_, incident.failure)) {
    const Failure* cause = findFailure(state_, failure->cause);
    if (cause != nullptr && cause->kind == FailureKind::kSiteFailed) return host(cause->site);
    if (cause != nullptr) {
      return places_.value(memberIncident(cause->service, cause->site), -1);
    }
  }
  const ServiceInfo* service = findService(state_, incident.subject.name);
  qsizetype latest = -1;  // The most recent host outage before the incident.
  for (const int site : service == nullptr ? QList<int>() : service->sites) {
    const qsizetype lost = host(site);
    if (lost < 0 || incidents_.at(lost).sinceMs > incident.sinceMs + kSlackMs) continue;
    if (latest < 0 || incidents_.at(lost).sinceMs > incidents_.at(latest).sinceMs) latest = lost;
  }
  return latest;
}

qsizetype Causes::of(const Incident& incident) const {
  const AlarmSubject& subject = incident.subject;
  const bool isHeldByChart = std::ranges::any_of(incident.facts.holds, [](const auto& hold) {
    return hold.kind == name_of(services::catalog::HoldKind::kChart);
  });
  if (isHeldByChart && chartViolations_.contains(subject.name))
    return chartViolations_.value(subject.name);
  switch (subject.kind) {
    case AlarmKind::kHostLost:
      return -1;
    case AlarmKind::kServiceMembers:
      return ofMembers(incident);
    case AlarmKind::kServiceRestart:
    case AlarmKind::kHostDisk:
    case AlarmKind::kHostDiskLow:
    case AlarmKind::kHostReadings:
    case AlarmKind::kHostRecordRetention:
    case AlarmKind::kHostRetention:
    case AlarmKind::kHostAudit:
    case AlarmKind::kHostClock:
    case AlarmKind::kHostNews:
      return host(subject.host);
    case AlarmKind::kNetworkPath:
      return std::max(host(subject.host), host(subject.peer));
    case AlarmKind::kClockSuspected:
      return host(subject.name.section(QLatin1Char(' '), 1, 1).toInt());
    case AlarmKind::kMemberFailed:
      return host(subject.host);
    case AlarmKind::kBlockedByPm:
      return signOffs_.value(subject.name, -1);
    default:
      return stations_.value(stationOf(incident), -1);
  }
}

/// Returns true if `cause` began first and did not clear before `incident`, within the tolerances.
bool explains(const Incident& cause, const Incident& incident) {
  if (cause.id == incident.id || !isOpen(cause) || !isOpen(incident)) return false;
  if (!isActive(cause) && isActive(incident)) return false;
  if (!isActive(cause) && incident.sinceMs > cause.clearedMs + kAftermathMs) return false;
  return incident.sinceMs == 0 || cause.sinceMs <= incident.sinceMs + kSlackMs;
}

/// Returns the key that similar alarms share. Holds of different kinds are not similar, nor are
/// tool alarms with different descriptions.
QString similarityKey(const Incident& incident) {
  const AlarmFacts& facts = incident.facts;
  // Without a kind, nothing shows that two alarms are related.
  const bool hasKind = facts.kind != services::catalog::kUnknownKind;
  const QString kind = hasKind ? QString::fromStdString(facts.kind) : incident.alarm;
  const QString hold = QString::fromStdString(facts.holds.empty() ? "" : facts.holds.front().kind);
  // Alarm IDs cannot be compared, because each tool model has its own.
  const QString what =
      incident.subject.kind == AlarmKind::kStationAlarm ? incident.what : QString();
  return QStringLiteral("%1 %2 %3 %4")
      .arg(kind, hold, QString::number(int(isActive(incident))), what);
}

/// Groups unexplained alarms by kind. The earliest alarm of each kind becomes the parent of the
/// group.
void groupSimilar(QList<Incident>& incidents) {
  QHash<QString, QList<qsizetype>> kinds;
  for (qsizetype at = 0; at < incidents.size(); ++at) {
    const Incident& one = incidents.at(at);
    const bool isAlone = one.cause.isEmpty() && one.consequences == 0 && !one.alarm.isEmpty();
    if (isAlone && isOpen(one)) kinds[similarityKey(one)].append(at);
  }
  for (const QList<qsizetype>& alike : std::as_const(kinds)) {
    if (alike.size() < kMinSimilarAlarms) continue;
    const qsizetype first =
        *std::min_element(alike.cbegin(), alike.cend(), [&](qsizetype a, qsizetype b) {
          return std::tie(incidents.at(a).sinceMs, incidents.at(a).id) <
                 std::tie(incidents.at(b).sinceMs, incidents.at(b).id);
        });
    for (const qsizetype at : alike) {
      if (at == first) continue;
      incidents[at].cause = incidents.at(first).id;
      incidents[at].isSimilar = true;
    }
    incidents[first].consequences = int(alike.size()) - 1;
  }
}

int unacknowledgedCount(const Incident& one) {
  return one.state == IncidentState::kUnacknowledged || one.state == IncidentState::kReturned
             ? int(!one.alarm.isEmpty())
             : 0;
}

}  // namespace

void linkCauses(const PlantState& state, QList<Incident>& incidents, bool isFlood) {
  const Causes causes(state, incidents);
  QList<qsizetype> direct(incidents.size(), -1);
  for (qsizetype at = 0; at < incidents.size(); ++at) {
    const qsizetype cause = causes.of(incidents.at(at));
    if (cause >= 0 && explains(incidents.at(cause), incidents.at(at))) direct[at] = cause;
  }
  for (qsizetype at = 0; at < incidents.size(); ++at) {
    qsizetype first = at;
    // Two incidents at one station can refer to each other as the cause, so limit the search depth.
    for (int steps = 0; direct.at(first) >= 0 && steps < 4; ++steps) first = direct.at(first);
    if (first == at || direct.at(first) >= 0) continue;
    incidents[at].cause = incidents.at(first).id;
    ++incidents[first].consequences;
  }
  if (isFlood) groupSimilar(incidents);
  QHash<QString, qsizetype> places;
  for (qsizetype at = 0; at < incidents.size(); ++at) {
    Incident& one = incidents[at];
    one.urgency = one.priority;
    one.unacknowledged = unacknowledgedCount(one);
    places.insert(one.id, at);
  }
  for (const Incident& one : QList<Incident>(incidents)) {
    if (one.cause.isEmpty()) continue;
    Incident& first = incidents[places.value(one.cause)];
    first.unacknowledged += one.unacknowledged;
    first.urgency = std::min(first.urgency, one.priority);
  }
}

}  // namespace cohort::console

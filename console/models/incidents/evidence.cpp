#include "console/models/incidents/evidence.h"

#include <QHash>
#include <algorithm>
#include <tuple>

#include "console/models/common/translate.h"
#include "console/models/incidents/incident_text.h"
#include "console/models/lots/lot_status.h"
#include "console/models/operations/host_rows.h"

namespace cohort::console {

namespace {

/// Adds the stations and lots involved in jobs that are coordinated on `site`. If `service` is
/// given, only its jobs are included.
void addWork(const PlantState& state, int site, const QString& service, EvidenceSubject& subject) {
  for (const Request& request : state.requests) {
    const int at = request.coordinator.section(QLatin1Char('.'), 0, 0).toInt();
    if (at != site || (!service.isEmpty() && request.service != service)) continue;
    if (!subject.stations.contains(request.station)) subject.stations += request.station;
    subject.lots += request.lots;
  }
}

/// Collects the stations, lots and sensors affected by incidents. Lookups are indexed, because a
/// plant may have thousands of these objects.
class AffectedObjects {
 public:
  explicit AffectedObjects(const PlantState& state) : state_(state) {
    for (const StationState& one : state.figures.stations) stations_.insert(one.name, &one);
    for (const SensorInfo& one : state.sensors) sensors_.insert(one.name, &one);
  }

  void add(const Incident& incident, EvidenceSubject& subject) const {
    const AlarmSubject& about = incident.subject;
    const SensorInfo* const sensor = sensors_.value(about.name);
    if (sensor != nullptr) subject.sensors += sensor->name;
    const QString& name = sensor != nullptr ? sensor->station : about.name;
    if (const StationState* const station = stations_.value(name)) {
      subject.stations += name;
      subject.lots += station->lots;
    }
    for (const std::string& lot : incident.facts.lots) subject.lots += QString::fromStdString(lot);
    const Failure* failure = findFailure(state_, incident.failure);
    if (failure != nullptr) addWork(state_, failure->site, failure->service, subject);
  }

 private:
  const PlantState& state_;
  QHash<QString, const StationState*> stations_;
  QHash<QString, const SensorInfo*> sensors_;
};

/// Builds the report subject for the incident's root cause.
std::optional<EvidenceSubject> ofIncident(const PlantState& state, const QString& id, Zone zone) {
  const QList<Incident> incidents = incidentsOf(state);
  const Incident* first = incidentOf(incidents, id);
  if (first == nullptr) return std::nullopt;
  if (const Incident* cause = findIncident(incidents, first->cause)) first = cause;
  return evidenceOf(state, incidents, *first, zone);
}

std::optional<EvidenceSubject> ofHost(const PlantState& state, int site, Zone zone) {
  const SiteState* place = findSite(state, site);
  if (place == nullptr) return std::nullopt;
  const QString incident = QStringLiteral("host %1").arg(site);
  if (auto subject = ofIncident(state, incident, zone)) return subject;
  EvidenceSubject subject;
  subject.title = tr("%1: %2").arg(siteName(state, site), hostStatusText(state, site, zone));
  subject.atMs = place->sinceMs != 0 ? place->sinceMs : state.heardMs;
  for (const auto& [label, text] : hostFacts(state, site, zone, state.heardMs)) {
    subject.facts += tr("%1: %2").arg(label, text);
  }
  addWork(state, site, {}, subject);
  return subject;
}

std::optional<EvidenceSubject> ofLot(const PlantState& state, const QString& name, Zone zone) {
  const auto lot = std::find_if(state.lots.cbegin(), state.lots.cend(),
                                [&name](const Lot& one) { return one.name == name; });
  if (lot == state.lots.cend()) return std::nullopt;
  for (const PlantAlarm& alarm : state.alarms.alarms) {
    if (alarm.name.section(QLatin1Char('.'), 0, 1) == QLatin1String("lot.") + name) {
      auto incident = ofIncident(state, alarm.name, zone);
      if (!incident) continue;
      incident->reportedLot = name;
      return incident;
    }
  }
  EvidenceSubject subject;
  subject.title =
      tr("Lot %1: %2").arg(name, isOver(*lot) ? finalStatusText(*lot) : stageName(lot->stage));
  subject.atMs = state.heardMs;
  subject.reportedLot = name;
  subject.isIncident = false;
  subject.facts += tr("Product: %1").arg(lot->product);
  if (!lot->holdReason.isEmpty()) subject.facts += tr("On hold: %1").arg(lot->holdReason);
  return subject;
}

}  // namespace

std::optional<EvidenceSubject> evidenceAbout(const PlantState& state, const QString& screen,
                                             const QString& id, Zone zone) {
  if (id.isEmpty()) return std::nullopt;
  if (screen == QLatin1String("hosts")) return ofHost(state, id.toInt(), zone);
  if (screen == QLatin1String("lots")) return ofLot(state, id, zone);
  return ofIncident(state, id, zone);
}

EvidenceSubject evidenceOf(const PlantState& state, const QList<Incident>& incidents,
                           const Incident& first, Zone zone) {
  EvidenceSubject subject;
  subject.title = incidentSentence(first);
  subject.atMs = first.sinceMs != 0 ? first.sinceMs : state.heardMs;
  if (!first.impact.isEmpty()) subject.facts += first.impact;
  subject.facts += incidentEvidence(state, first, zone);
  const AffectedObjects concerned(state);
  concerned.add(first, subject);
  for (const Incident& other : incidents) {
    if (other.cause != first.id) continue;
    subject.consequences.append({other.sinceMs, incidentSentence(other)});
    concerned.add(other, subject);
  }
  subject.stations.removeDuplicates();
  return subject;
}

QList<SensorInfo> sensorsOf(const PlantState& state, const EvidenceSubject& subject) {
  struct Choice {
    int rank;
    int turn;  ///< Index of this sensor within its station.
    const SensorInfo* sensor;
  };
  QList<Choice> choices;
  QHash<QString, int> turns;
  for (const SensorInfo& sensor : state.sensors) {
    const bool hasAlarm = subject.sensors.contains(sensor.name);
    if (!hasAlarm && !subject.stations.contains(sensor.station)) continue;
    const double value = sensor.newest.value;
    const bool isOutside = sensor.low < sensor.high && sensor.newest.usable() &&
                           sensor.newest.atNs != 0 && (value < sensor.low || value > sensor.high);
    choices.append({hasAlarm ? 0 : isOutside ? 1 : 2, turns[sensor.station]++, &sensor});
  }
  std::sort(choices.begin(), choices.end(), [](const Choice& a, const Choice& b) {
    return std::tie(a.rank, a.turn, a.sensor) < std::tie(b.rank, b.turn, b.sensor);
  });
  QList<SensorInfo> sensors;
  for (const Choice& choice : choices.mid(0, kEvidenceSensors)) sensors.append(*choice.sensor);
  return sensors;
}

}  // namespace cohort::console

#include "console/models/shell/area_filter.h"

#include <algorithm>

#include "console/models/news/news_text.h"
#include "console/models/state/plant_plan.h"

namespace cohort::console {

AreaFilter::AreaFilter(const FabInfo& fab, const QString& name) {
  if (name.isEmpty() || !filterAreas(fab).contains(name)) return;
  name_ = name;
  for (const FabStation& station : fab.stations) {
    if (station.area != name && !isVehicle(station.kind)) otherStations_.insert(station.name);
  }
}

bool AreaFilter::hasLot(const FabInfo& fab, const Lot& lot) const {
  if (!isActive() || isOver(lot)) return true;
  const RouteStep* const step = lot.isLeaving ? nullptr : stepOf(fab, lot, lot.step);
  if (step != nullptr && step->area == name_) return true;
  // Nobody records where people carry a lot, so only its next step counts.
  return (step == nullptr || !fab.hasManualTransport) && QString(lot.area) == name_;
}

bool AreaFilter::hasSensorNamed(const PlantState& state, const QString& name) const {
  const SensorInfo* const sensor = name.isEmpty() ? nullptr : findSensor(state, name);
  return sensor == nullptr || hasStation(sensor->station);
}

bool AreaFilter::hasLotNamed(const PlantState& state, const QString& name) const {
  const Lot* const lot = name.isEmpty() ? nullptr : findLot(state, name);
  return lot == nullptr || hasLot(state.plant.fab, *lot);
}

bool AreaFilter::hasPosting(const PlantState& state, const NewsRow& row) const {
  if (!isActive()) return true;
  if (row.subject == u"lot.changed") {
    const QStringList stations = stoppedStationsOf(row);
    const auto isHere = [this](const QString& name) { return hasStation(name); };
    return stations.isEmpty() || std::ranges::any_of(stations, isHere);
  }
  const QString station = fieldOf(row, "station");
  if (!station.isEmpty()) return hasStation(station);
  return hasSensorNamed(state, fieldOf(row, "sensor")) && hasLotNamed(state, fieldOf(row, "lot"));
}

bool AreaFilter::hasIncident(const PlantState& state, const Incident& incident) const {
  const QString& subject = incident.subject.name;
  const QString station = QString::fromStdString(incident.facts.station);
  if (!station.isEmpty() && hasStation(station)) return true;
  const AlarmKind kind = incident.subject.kind;
  if (kind == AlarmKind::kLotHeld || kind == AlarmKind::kLotQueueTime) {
    return hasLotNamed(state, subject);
  }
  return station.isEmpty() && (kind != AlarmKind::kSensorLimit || hasSensorNamed(state, subject));
}

QList<Incident> AreaFilter::select(const PlantState& state,
                                   const QList<Incident>& incidents) const {
  if (!isActive()) return incidents;
  const auto rootOf = [](const Incident& one) { return one.cause.isEmpty() ? one.id : one.cause; };
  QSet<QString> roots;
  for (const Incident& incident : incidents) {
    if (hasIncident(state, incident)) roots.insert(rootOf(incident));
  }
  QList<Incident> selected = incidents;
  selected.removeIf([&](const Incident& one) { return !roots.contains(rootOf(one)); });
  return selected;
}

QStringList filterAreas(const FabInfo& fab) {
  QSet<QString> used;
  for (const FabStation& station : fab.stations) {
    if (!isVehicle(station.kind)) used.insert(station.area);
  }
  QStringList areas = fab.areas;
  areas.removeIf([&used](const QString& area) { return !used.contains(area); });
  return areas;
}

}  // namespace cohort::console

#include "console/models/shell/screen_notes.h"

#include <algorithm>

#include "console/models/common/translate.h"
#include "console/models/groups/service_matrix.h"
#include "console/models/lots/late_lots.h"
#include "console/models/state/plant_plan.h"
#include "console/models/stations/plant_map_model.h"

namespace cohort::console {

namespace {

/// Largest totals shown in the navigation rail. Larger totals would not fit and are omitted.
constexpr int kMaxStationTotal = 99;
constexpr int kMaxLotTotal = 999;

QString stationsNote(const PlantState& state) {
  int stations = 0;
  int working = 0;
  for (const StationState& station : state.figures.stations) {
    if (isVehicle(station.kind) || station.kind == u"stocker") continue;
    ++stations;
    if (workOf(station) == StationWork::kWorking) ++working;
  }
  if (stations > kMaxStationTotal) return tr("%1 running").arg(working);
  return stations == 0 ? QString() : tr("%1/%2 running").arg(working).arg(stations);
}

QString equipmentNote(const PlantState& state) {
  if (state.figures.stations.isEmpty()) return {};
  const auto isDown = [](const StationState& one) { return workOf(one) == StationWork::kDown; };
  return tr("%1 down").arg(std::ranges::count_if(state.figures.stations, isDown));
}

QString incidentsNote(const QList<Incident>& incidents) {
  const int unacknowledged = countUnacknowledged(incidents);
  if (unacknowledged > 0) return tr("%1 unacked").arg(unacknowledged);
  return countOpen(incidents) > 0 ? tr("all acked") : tr("none");
}

QString groupsNote(const PlantState& state) {
  int atRiskCount = 0;
  int degraded = 0;
  int reduced = 0;
  for (const ServiceInfo& service : state.plant.services) {
    const GroupState* const group = findGroup(state, service.name);
    const qsizetype members = group == nullptr ? 0 : group->members.size();
    if (members < service.minimum) {
      ++atRiskCount;
    } else if (members < service.sites.size()) {
      ++(serviceMark(state, service) == CellMark::kNone ? reduced : degraded);
    }
  }
  if (atRiskCount > 0) return tr("%1 at risk").arg(atRiskCount);
  if (degraded > 0) return tr("%1 degraded").arg(degraded);
  if (reduced > 0) return tr("%1 reduced").arg(reduced);
  return state.plant.services.isEmpty() ? QString() : tr("healthy");
}

QString lotsNote(const PlantState& state) {
  if (!state.lotsUnknown.isEmpty()) return tr("unknown");
  const LateLots late = lateLots(state);
  if (!late.isKnown) return tr("WIP %1").arg(late.inPlant);
  if (late.inPlant > kMaxLotTotal) {
    return tr("%1 at risk").arg(late.count);
  }
  return late.count == 0 ? tr("%1, 0 at risk").arg(late.inPlant)
                         : tr("%1/%2 at risk").arg(late.count).arg(late.inPlant);
}

}  // namespace

QHash<QString, QString> screenNotes(const PlantState& state, const QList<Incident>& incidents,
                                    Zone zone) {
  return {{QStringLiteral("overview"), stationsNote(state)},
          {QStringLiteral("equipment"), equipmentNote(state)},
          {QStringLiteral("incidents"),
           areAlarmsKnown(state) ? incidentsNote(incidents) : tr("unknown")},
          {QStringLiteral("groups"), groupsNote(state)},
          {QStringLiteral("news"),
           state.news.isEmpty() ? QString() : axisTimeText(state.news.last().atMs, zone, true)},
          {QStringLiteral("lots"), lotsNote(state)},
          {QStringLiteral("history"), tr("%1 sensors").arg(state.sensors.size())}};
}

}  // namespace cohort::console

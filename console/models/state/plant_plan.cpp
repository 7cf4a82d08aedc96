#include "console/models/state/plant_plan.h"

#include <QHash>
#include <QSet>
#include <algorithm>
#include <tuple>
#include <vector>

namespace cohort::console {

namespace {

/// Computes how early each area is first visited, as a fraction of the route length averaged over
/// all routes.
class FirstVisits {
 public:
  explicit FirstVisits(const QList<FabRoute>& routes) {
    for (const FabRoute& route : routes) {
      QSet<QString> seen;
      for (qsizetype step = 0; step < route.steps.size(); ++step) {
        const QString& area = route.steps.at(step).area;
        if (seen.contains(area)) continue;
        seen.insert(area);
        Mean& mean = means_[area];
        mean.sum += double(step) / double(route.steps.size());
        ++mean.count;
      }
    }
  }

  bool has(const QString& area) const { return means_.contains(area); }
  double of(const QString& area) const {
    const Mean mean = means_.value(area);
    return mean.count == 0 ? 0 : mean.sum / mean.count;
  }

 private:
  struct Mean {
    double sum = 0;
    int count = 0;
  };
  QHash<QString, Mean> means_;
};

/// Sorts the areas in the order in which routes first visit them, keeping the entry first and the
/// exit last. An area that no route uses is placed after its predecessor in the plant file.
QStringList inOrder(const FabInfo& fab) {
  if (fab.areas.size() < 3) return fab.areas;
  const FirstVisits visits(fab.routes);
  std::vector<std::tuple<double, int, QString>> places;
  double before = 0;
  for (const QString& area : fab.areas.mid(1, fab.areas.size() - 2)) {
    if (visits.has(area)) before = visits.of(area);
    places.emplace_back(before, int(places.size()), area);
  }
  std::ranges::sort(places);
  QStringList areas = {fab.areas.first()};
  for (const auto& [visit, place, area] : places) areas.append(area);
  areas.append(fab.areas.last());
  return areas;
}

}  // namespace

bool isVehicle(const QString& kind) {
  return kind == QStringLiteral("transporter") || kind == QStringLiteral("transfer-controller");
}

PlantPlan planOf(const PlantState& state) {
  const FabInfo& fab = state.plant.fab;
  PlantPlan plan;
  QHash<QString, qsizetype> places;
  QSet<QString> known;
  const auto add = [&](const QString& name, const QString& kind, const QString& area) {
    if (known.contains(name)) return;
    known.insert(name);
    if (isVehicle(kind)) {
      plan.vehicles.append({name, kind});
      return;
    }
    if (!places.contains(area)) {
      places[area] = plan.areas.size();
      plan.areas.append({area, {}});
    }
    plan.areas[places.value(area)].stations.append({name, kind});
  };
  QStringList areas = inOrder(fab);
  // A lot that is carried by hand is drawn at its next step, so the entry would always be empty.
  if (fab.hasManualTransport && !areas.isEmpty() &&
      std::ranges::count(fab.stations, areas.first(), &FabStation::area) == 0) {
    areas.removeFirst();
  }
  for (const QString& area : std::as_const(areas)) {
    places[area] = plan.areas.size();
    plan.areas.append({area, {}});
  }
  for (const FabStation& station : fab.stations) add(station.name, station.kind, station.area);
  for (const StationState& station : state.figures.stations) {
    add(station.name, station.kind, station.area);
  }
  return plan;
}

}  // namespace cohort::console

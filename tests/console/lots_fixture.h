/// A test plant with one three-step product, some lots and a forecast.
#pragma once

#include "console/models/common/time_text.h"
#include "console/plant_fixture.h"

namespace cohort::console::fixture {

/// Current plant time.
inline constexpr qint64 kPlantNowMs = 100 * kHourMs;

inline FabInfo fab() {
  FabInfo fab;
  fab.areas = {QStringLiteral("Source"), QStringLiteral("Coat"), QStringLiteral("Etch"),
               QStringLiteral("Out")};
  const auto add = [&fab](const char* name, const char* family, const char* area) {
    fab.stations.append({QString::fromLatin1(name), QString::fromLatin1(family),
                         QString::fromLatin1(family), QString::fromLatin1(area)});
  };
  add("TRK1", "track", "Coat");
  add("ETC1", "etcher", "Etch");
  add("ETC2", "etcher", "Etch");
  const auto step = [](const char* recipe, const char* family, const char* area, qint64 hours) {
    RouteStep result;
    result.recipe = QString::fromLatin1(recipe);
    result.family = QString::fromLatin1(family);
    result.area = QString::fromLatin1(area);
    result.workMs = hours * kHourMs;
    return result;
  };
  const RouteStep coat = step("coat-12", "track", "Coat", 1);
  const RouteStep etch = step("etch-oxide", "etcher", "Etch", 2);
  fab.routes = {{QStringLiteral("well"), {coat, etch, coat}}};
  fab.products = {{QStringLiteral("A"), QStringLiteral("well"), 10}};
  return fab;
}

/// Returns a lot that is queued for step 2 in Etch.
inline Lot lot(const char* name, qint64 dueInHours, qint64 waitsHours = 1) {
  Lot lot;
  lot.name = QString::fromLatin1(name);
  lot.product = QStringLiteral("A");
  lot.step = 2;
  lot.steps = 3;
  lot.word = QStringLiteral("waiting");
  lot.area = QStringLiteral("Etch");
  lot.wafers = 25;
  lot.dueMs = kPlantNowMs + dueInHours * kHourMs;
  lot.sinceMs = kPlantNowMs - waitsHours * kHourMs;
  return lot;
}

/// Returns a plant in which every lot has an ETA four hours from now.
inline QList<PlantEvent> plantWith(const QList<Lot>& lots) {
  PlantInfo info = plant();
  info.fab = fab();
  Figures figures;
  figures.plantMs = kPlantNowMs;
  for (const FabStation& station : info.fab.stations) {
    StationState state;
    state.name = station.name;
    state.kind = station.kind;
    state.area = station.area;
    state.state = QStringLiteral("standby");
    figures.stations.append(state);
  }
  Forecast outlook;
  outlook.plantMs = kPlantNowMs;
  outlook.runs = 5;
  for (const Lot& lot : lots) {
    outlook.lots.append({lot.name, kPlantNowMs + 4 * kHourMs, kPlantNowMs + 3 * kHourMs,
                         kPlantNowMs + 6 * kHourMs});
  }
  std::sort(outlook.lots.begin(), outlook.lots.end(),
            [](const LotEta& a, const LotEta& b) { return a.lot < b.lot; });
  return {heardAt(50, info), heardAt(51, figures), heardAt(52, LotTable{LotList(lots), {}}),
          heardAt(53, outlook)};
}

}  // namespace cohort::console::fixture

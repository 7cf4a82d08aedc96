// Goal: a what-if analysis of downtime starts from the state of the running plant.
// Method: take a mid-week snapshot of a bundled example plant, and simulate it with and without the
// outage.
#include <QTest>

#include "console/bridge/convert/fab_conversion.h"
#include "console/bridge/history/what_if_runs.h"
#include "services/planning/forecast/offline_plant.h"
#include "unit/stations/mini_fab.h"

using namespace cohort;
using namespace cohort::console;
using stations::kPlantHour;

class TstConsoleWhatIf : public QObject {
  Q_OBJECT

 private slots:
  void stationOutage_delaysLots() {
    const services::planning::OfflinePlant plant = inMidWeek();
    const WhatIfQuery question{QStringLiteral("Me"), 8 * kPlantHour};
    const auto answer = whatIfOf(plant.book().encode(), plant.now_ms(), question, {});
    QVERIFY2(answer, answer ? "" : answer.error().text.c_str());
    QVERIFY(answer->lotsInPlant > 5);
    QCOMPARE(answer->lots.size(), answer->lotsInPlant);
    QVERIFY(answer->meanDelayMs > kPlantHour);
    QVERIFY(answer->withOutage.maxLate >= answer->baseline.maxLate);
    QVERIFY(answer->withOutage.maxLastOutMs > answer->baseline.maxLastOutMs);
    QVERIFY(answer->lots.first().delayMs() >= answer->lots.last().delayMs());
  }

  void unknownStation_isNamedInError() {
    const services::planning::OfflinePlant plant = inMidWeek();
    const WhatIfQuery question{QStringLiteral("Mx"), kPlantHour};
    const auto answer = whatIfOf(plant.book().encode(), plant.now_ms(), question, {});
    QVERIFY(!answer && answer.error().text.find("Mx") != std::string::npos);
  }

  /// Without a forecast, job ends are estimated from these durations.
  void stepDuration_includesLoadAndUnload() {
    stations::PlantModel model = test::mini_fab();
    const stations::Recipe& recipe = model.recipes.at(model.routes.front().steps.front());
    model.families.at(recipe.family).load_ms = 300;
    model.families.at(recipe.family).unload_ms = 20;
    QCOMPARE(fabInfoFrom(model).routes.first().steps.first().workMs, recipe.process_ms + 320);
  }

 private:
  static services::planning::OfflinePlant inMidWeek() {
    services::planning::PlanOptions options;
    options.model = test::mini_fab();
    services::planning::OfflinePlant plant(options);
    const auto planned = plant.command(services::dispatch::ReleasePlan{});
    while (planned && plant.now_ms() < 60 * kPlantHour) {
      if (const auto next = plant.next(); !next || !*next) break;
    }
    return plant;
  }
};

QTEST_GUILESS_MAIN(TstConsoleWhatIf)
#include "tst_console_what_if.moc"

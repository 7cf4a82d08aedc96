// Goal: a simulation of a plant file over several months gives the same results as the live
// dispatcher.
// Method: run the bundled example plants both in the simulation and with live dispatching
// (services/planning/forecast).
#include <cmath>

#include "services/planning/forecast/offline_plant.h"
#include "services/planning/simulation/summary.h"
#include "services/plant_book/dispatching/loads.h"
#include "services/plant_book/dispatching/plant_fab.h"
#include "unit/simulation/small_fab.h"
#include "unit/stations/mini_fab.h"

using namespace cohort::services::simulation;
using cohort::services::dispatch::parse;
using cohort::services::dispatch::Policy;
using cohort::services::planning::PlanOptions;
using cohort::services::planning::run_plan;
namespace stations = cohort::stations;
namespace test = cohort::test;

namespace {

/// Returns the mean cycle time in hours, or 0 on failure.
double simulated_cycle_time(const stations::PlantModel& model, std::uint32_t days,
                            const RuleSet& rule) {
  const auto made = fab_of(model);
  if (!made) return 0;
  const auto result = run(made->fab, {.days = days, .rule = rule});
  if (!result) return 0;
  double hours = 0;
  double lots = 0;
  for (const TypeResult& type : result->types) {
    hours += static_cast<double>(type.cycle_time) / kHour;
    lots += static_cast<double>(type.finished);
  }
  return hours / lots;
}

}  // namespace

class TestPlantFab : public QObject {
  Q_OBJECT

 private slots:
  void shippedPlants_matchLiveCycleTimes_data() {
    QTest::addColumn<bool>("is_bay");
    QTest::addColumn<QString>("rule");
    for (const char* rule :
         {"fifo", "least-setup", "last-step-first", "earliest-due", "critical-ratio"}) {
      QTest::addRow("minifab, %s", rule) << false << rule;
    }
    QTest::newRow("bay, fifo") << true << "fifo";
  }
  /// The rules have the same names and behavior as in the live plant.
  void shippedPlants_matchLiveCycleTimes() {
    QFETCH(bool, is_bay);
    QFETCH(QString, rule);
    constexpr std::uint32_t kWeeks = 8;
    PlanOptions options;
    options.model = is_bay ? test::bay() : test::mini_fab();
    options.weeks = kWeeks;
    options.seed = 1;
    options.policy = parse<Policy>(rule.toStdString()).value();
    const auto planned = run_plan(options);
    QVERIFY2(planned, planned ? "" : planned.error().text.c_str());
    const double expected = static_cast<double>(planned->report.mean_cycle_ms) / kHour;
    const double simulated =
        simulated_cycle_time(options.model, 7 * kWeeks, parse_rule(rule.toStdString()).value());
    QVERIFY2(std::abs(simulated / expected - 1) < 0.04,
             qPrintable(QString("%1 h, not %2 h").arg(simulated).arg(expected)));
  }

  void unusedStation_producesAWarning() {
    stations::PlantModel model = test::mini_fab();
    model.families.push_back(model.families[1]);
    model.families.back().name = "spare";
    model.stations.push_back({.name = "Mz", .family = model.families.size() - 1});
    const auto made = fab_of(model);
    QVERIFY2(made, made ? "" : made.error().text.c_str());
    const auto remarks = load_warnings(made->fab, analyze_capacity(made->fab));
    QCOMPARE(remarks.size(), 1U);
    QCOMPARE(remarks[0], "group spare: not used by any started lot");
  }

  void partialBatch_startsAtTheWaitLimit() {
    stations::PlantModel model = test::mini_fab();
    for (stations::Product& product : model.products) product.weekly_lots = 0;
    model.products[0].weekly_lots = 1;
    // The lot waits a day at each of the two furnace steps.
    const double hours = simulated_cycle_time(model, 28, Rule::kFifo);
    QCOMPARE_GT(hours, 48);
    QCOMPARE_LT(hours, 72);
  }

  void plantWithoutReleases_isRefused() {
    stations::PlantModel model = test::mini_fab();
    for (stations::Product& product : model.products) product.weekly_lots = 0;
    const auto made = fab_of(model);
    QVERIFY(!made);
    QVERIFY(made.error().text.find("weekly_lots") != std::string::npos);
  }
};

QTEST_GUILESS_MAIN(TestPlantFab)
#include "tst_plant_fab.moc"

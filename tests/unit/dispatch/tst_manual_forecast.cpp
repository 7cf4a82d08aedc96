// Goal: forecasts and simulations finish the lots of a manual line, at the times that an operator
// who is always there would achieve. Method: a line whose steps all take ten minutes.
#include <QtTest>

#include "services/planning/forecast/forecast_methods.h"
#include "services/plant_book/dispatching/plant_fab.h"
#include "unit/dispatch/manual_line.h"

using namespace cohort;

namespace {

namespace manual_line = services::dispatch::manual_line;

/// Returns "LOT:MINUTES " for each lot, with the time at which it finishes.
std::string finish_minutes(const manual_line::ManualLine& line) {
  QFETCH_GLOBAL(bool, uses_engine);
  const auto forecast = uses_engine ? services::planning::forecast_with_engine
                                    : services::planning::forecast_with_book;
  const auto lots = forecast({line.plant, line.now}, {}, 1);
  if (!lots) return lots.error().text;
  std::string text;
  for (const services::planning::ForecastLot& lot : *lots) {
    text += fmt::format("{}:{} ", lot.lot, lot.finished_ms.value_or(0) / stations::kPlantMinute);
  }
  return text;
}

}  // namespace

class TstManualForecast : public QObject {
  Q_OBJECT

 private slots:
  void initTestCase_data() {
    QTest::addColumn<bool>("uses_engine");
    QTest::newRow("book") << false;
    QTest::newRow("engine") << true;
  }

  void lots_doNotWaitForBatchPartnersOrValues() {
    manual_line::ManualLine line(manual_line::manual_model());
    line.start("A");
    line.start("B", 3);
    QCOMPARE(finish_minutes(line), "A:50 B:30 ");
    QCOMPARE(services::planning::forecast_omissions({line.plant, 0}).front(),
             "waiting for operators, including nights and weekends");
  }

  void openBatchAtTwoSteps_endsAfterItsProcessTime() {
    manual_line::ManualLine line(manual_line::manual_model());
    line.start("A");
    line.start("B", 3);
    QCOMPARE(line.apply(services::dispatch::TrackIn{
                 .lot = "A", .station = "WET-1", .operations = "10,30", .more_lots = "B"}),
             "ok");
    line.advance_to(4 * stations::kPlantMinute);
    QCOMPARE(finish_minutes(line), "A:50 B:30 ");
    line.advance_to(100 * stations::kPlantMinute);
    QCOMPARE(finish_minutes(line), "A:140 B:120 ");
  }

  void queueTimeAtABusyTool_doesNotCostTheEta() {
    manual_line::ManualLine line(manual_line::manual_model());
    for (const char* name : {"A", "B"}) {
      line.start(name);
      line.track_in(name, "WET-1", "10");
      QCOMPARE(line.track_out(name, 1), "ok");
    }
    line.advance_to(115 * stations::kPlantMinute);
    QVERIFY2(!finish_minutes(line).contains(":0 "), finish_minutes(line).c_str());
  }

  /// Lot A has waited longer, but only lot B has a queue-time limit.
  void operators_followTheDispatchList() {
    QFETCH_GLOBAL(bool, uses_engine);
    if (uses_engine) QSKIP("the engine ranks lots at hand-loaded tools without their limits");
    manual_line::ManualLine line;
    line.start("A", 2);
    line.start("B");
    line.track_in("B", "WET-1", "10");
    line.advance_to(10 * stations::kPlantMinute);
    QCOMPARE(line.track_out("B", 1), "ok");
    QVERIFY(line.lot("A").timers.empty());
    const auto lots = services::planning::run_forecast({line.plant, line.now}, {}, 1);
    QVERIFY(lots.has_value());
    QCOMPARE(lots->back().steps.at(0).started_ms, line.now);
    QVERIFY(lots->front().steps.at(0).started_ms > line.now);
  }

  void privateSteps_areIncluded() {
    using services::dispatch::EditRoute;
    manual_line::ManualLine line(manual_line::manual_model());
    line.start("A", 5);
    QCOMPARE(line.apply(EditRoute{.lot = "A",
                                  .kind = services::dispatch::RouteEditKind::kRework,
                                  .step = 4,
                                  .reason = "strip",
                                  .copies = "10\n20"}),
             "ok");
    QCOMPARE(
        line.apply(EditRoute{
            .lot = "A", .step = 6, .reason = "trial", .variant = "thin", .instructions = "fast"}),
        "ok");
    QCOMPARE(finish_minutes(line), "A:40 ");
  }

  void plantFile_canBeSimulated() {
    stations::PlantModel model = manual_line::manual_model();
    model.products[0].weekly_lots = 7;
    const auto plan = services::planning::run_plan({.model = model});
    QVERIFY2(plan.has_value(), plan ? "" : plan.error().text.c_str());
    const auto made = services::simulation::fab_of(model);
    QVERIFY2(made.has_value(), made ? "" : made.error().text.c_str());
    QCOMPARE(made->fab.steps.size(), model.route_of(model.products[0]).steps.size());
    QCOMPARE(made->fab.steps.front().min_batch_wafers, services::simulation::kWafersPerLot);
    QVERIFY(made->left_out.back().starts_with("operators are not simulated"));
  }
};

QTEST_GUILESS_MAIN(TstManualForecast)
#include "tst_manual_forecast.moc"

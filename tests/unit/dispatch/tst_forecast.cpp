// Goal: a forecast from any snapshot matches the uninterrupted run.
// Method: simulate weeks of production in the bundled example plants, take snapshots, and resume
// the simulation from each decoded snapshot.
#include "services/planning/forecast/backtest.h"

#include <QtTest>
#include <map>

#include "unit/stations/mini_fab.h"

using namespace cohort;
using namespace cohort::services;
using namespace cohort::services::planning;
using stations::kPlantHour;
using stations::PlantTime;

namespace {

using Finishes = std::map<std::string, PlantTime>;

Finishes finishes_of(const dispatch::Book& book) {
  Finishes finishes;
  for (const auto& [id, lot] : book.past) finishes[id] = lot.finished_ms;
  return finishes;
}

Finishes finishes_of(const std::vector<ForecastLot>& future) {
  Finishes finishes;
  for (const ForecastLot& lot : future) finishes[lot.lot] = lot.finished_ms.value_or(-1);
  return finishes;
}

OfflinePlant started_week(const stations::PlantModel& model) {
  PlanOptions options;
  options.model = model;
  OfflinePlant plant(options);
  const auto planned = plant.command(dispatch::ReleasePlan{});
  QTest::qVerify(planned && !planned->refused, "the week is planned", "", __FILE__, __LINE__);
  return plant;
}

void run_until_time(OfflinePlant& plant, PlantTime until) {
  while (plant.now_ms() < until) {
    const auto went_on = plant.next();
    if (!went_on || !*went_on) return;
  }
}

/// Takes a snapshot and round-trips it through the wire encoding.
PlantCut cut_of(const OfflinePlant& plant) {
  auto book = dispatch::PlantBook::decode(plant.book().encode());
  QTest::qVerify(book.has_value(), "the book is read back", "", __FILE__, __LINE__);
  return {std::move(*book), plant.now_ms()};
}

}  // namespace

class TstForecast : public QObject {
  Q_OBJECT

 private slots:
  void method_dependsOnTheStepsLeft_notOnTheNumberOfTools() {
    namespace dispatch = cohort::services::dispatch;
    using cohort::services::planning::is_large_forecast;
    auto model = cohort::test::mini_fab();
    for (auto& route : model.routes) route.steps.resize(100, 0);
    for (int i = 0; i < 70; ++i) model.stations.push_back({"Spare" + std::to_string(i), 0});
    model.stations.push_back({"Store", model.families.size()});
    stations::Family& stockers = model.families.emplace_back();
    stockers.name = "stocker";
    stockers.kind = stations::EquipmentKind::kStocker;
    stockers.area = 1;
    stockers.places = 1'000;
    dispatch::PlantBook book(model, dispatch::Policy::kFifo);
    book.apply(dispatch::UseLevel{cohort::kNewestLevel}, 0);
    ForecastOptions options;
    options.continue_starts = true;  // 8,400 steps a week
    for (const int weeks : {5, 6}) {
      options.length_ms = weeks * stations::kPlantWeek;
      QCOMPARE(is_large_forecast({book}, options), weeks == 6);
    }
    QVERIFY(!book.apply(dispatch::ReleaseLots{"Pa", 499, ""}, 0).refused);
    QVERIFY(!is_large_forecast({book}));
    options = {};
    options.starts = {{1, {"Pa", 1, "listed"}}};
    QVERIFY(is_large_forecast({book}, options));
    QVERIFY(!book.apply(dispatch::ReleaseLots{"Pa", 1, ""}, 0).refused);
    QVERIFY(is_large_forecast({book}));

    // Only the plant book can take a stocker down.
    options = {};
    options.length_ms = kPlantHour;
    options.downs = {{"Spare0", kPlantHour}};
    QVERIFY(is_large_forecast({book}, options));
    options.downs = {{"Store", kPlantHour}};
    QVERIFY(run_forecast({book}, options, 1));
    ForecastOptions baseline;
    baseline.needs_stockers = needs_stockers({book}, options);
    QVERIFY(!is_large_forecast({book}, baseline));
  }

  void forecastFromAnyHour_matchesTheRun() {
    OfflinePlant plant = started_week(test::mini_fab());
    std::vector<PlantCut> cuts;
    for (const PlantTime hour : {0, 9, 40, 77, 120, 168}) {
      run_until_time(plant, hour * kPlantHour);
      cuts.push_back(cut_of(plant));
    }
    run_until_time(plant, 5'000 * kPlantHour);
    const Finishes expected = finishes_of(plant.book().book());
    QCOMPARE(expected.size(), 84U);
    for (const PlantCut& cut : cuts) {
      const auto future = run_forecast(cut, {}, 1);
      QVERIFY2(future, future ? "" : future.error().text.c_str());
      const Finishes found = finishes_of(*future);
      for (const auto& [lot, finished] : expected) {
        QVERIFY2(
            found.contains(lot) && found.at(lot) == finished,
            qPrintable(QString("cut at %1 h, lot %2: %3 min, not %4 min")
                           .arg(cut.now_ms / kPlantHour)
                           .arg(lot.c_str())
                           .arg(found.contains(lot) ? found.at(lot) / stations::kPlantMinute : -1)
                           .arg(finished / stations::kPlantMinute)));
      }
    }
  }

  void plantWithVehiclesAndBreakdowns_resumesFromSnapshots() {
    OfflinePlant plant = started_week(test::bay());
    for (const PlantTime hour : {3, 11, 30, 62}) {
      run_until_time(plant, hour * kPlantHour);
      std::vector<std::vector<ForecastLot>> futures;
      for (const std::uint64_t seed : {1U, 2U, 3U}) {
        auto future = run_forecast(cut_of(plant), {}, seed);
        QVERIFY2(future, future ? "" : future.error().text.c_str());
        futures.push_back(std::move(*future));
      }
      const std::vector<LotEstimate> lots = compute_etas(futures);
      QVERIFY(lots.size() >= 336U);
      for (const LotEstimate& lot : lots) QVERIFY2(lot.ready, lot.lot.c_str());
    }
  }

  void downStation_delaysLots() {
    OfflinePlant plant = started_week(test::mini_fab());
    run_until_time(plant, 40 * kPlantHour);
    const PlantCut cut = cut_of(plant);
    ForecastOptions down;
    down.downs.push_back({"Me", 8 * kPlantHour});
    const auto as_it_is = run_forecast(cut, {}, 1);
    const auto with_it = run_forecast(cut, down, 1);
    QVERIFY(as_it_is && with_it);
    PlantTime later = 0;
    for (const auto& [lot, finished] : finishes_of(*as_it_is)) {
      later += finishes_of(*with_it).at(lot) - finished;
    }
    QVERIFY(later > 84 * kPlantHour);
    down.downs = {{"Mx", kPlantHour}};
    QVERIFY(!run_forecast(cut, down, 1));
  }

  /// Breakdowns are random, so they differ between the forecasts and the actual run.
  void backtestRanges_coverMostLots() {
    OfflinePlant plant = started_week(test::bay());
    std::vector<PastForecast> views;
    for (const PlantTime hour : {5, 9, 14, 20, 27, 33, 41, 50}) {
      run_until_time(plant, hour * kPlantHour);
      std::vector<std::vector<ForecastLot>> futures;
      for (const std::uint64_t seed : {1U, 2U, 3U}) {
        futures.push_back(*run_forecast(cut_of(plant), {}, seed));
      }
      views.push_back({.at_ms = plant.now_ms(), .lots = compute_etas(futures), .finished_ms = {}});
    }
    run_until_time(plant, 60 * kPlantHour);
    for (PastForecast& view : views) {
      for (const auto& [id, lot] : plant.book().book().past) {
        if (lot.released_ms <= view.at_ms && lot.finished_ms > view.at_ms) {
          view.finished_ms[id] = lot.finished_ms;
        }
      }
    }
    const Backtest past = run_backtest(views);
    QVERIFY2(past.lots > 40, qPrintable(QString::number(past.lots)));
    QVERIFY2(past.held >= 0.75, qPrintable(QString::number(past.held)));
  }

  void range_isWidenedByPastErrors() {
    const Backtest past{.lots = 20, .held = 0.9, .soonest = -0.1, .latest = 0.2};
    const LotEstimate::Ready ready{.mean_ms = 2'000, .first_ms = 1'950, .last_ms = 2'300};
    const LotEstimate::Ready range = widened(ready, 1'000, past);
    QCOMPARE(range.first_ms, 1'900);
    QCOMPARE(range.last_ms, 2'300);
  }

  void continuedStarts_fillTheWholeRun() {
    OfflinePlant plant = started_week(test::mini_fab());
    ForecastOptions options;
    options.length_ms = 4 * stations::kPlantWeek;
    options.continue_starts = true;
    const auto future = run_forecast(cut_of(plant), options, 1);
    QVERIFY2(future, future ? "" : future.error().text.c_str());
    QVERIFY2(future->size() >= 4 * 84 - 1, qPrintable(QString::number(future->size())));
  }
};

QTEST_GUILESS_MAIN(TstForecast)
#include "tst_forecast.moc"

// Goal: every lot finishes under the planned-clock dispatch rule, and all members compute the same
// estimates.
// Method: simulate weeks of production in the bundled example plants, encoding and decoding the
// book mid-run.
#include "platform/base/feature_table.h"
#include "services/plant_book/queues/planned_clock.h"

#include <QtTest>

#include "services/planning/forecast/offline_plant.h"
#include "unit/stations/mini_fab.h"

using namespace cohort;
using namespace cohort::services;
using dispatch::PlantBook;
using dispatch::Policy;
using planning::OfflinePlant;
using planning::PlanOptions;

namespace {

PlanOptions options_of(Policy policy) {
  PlanOptions options;
  options.model = test::mini_fab();
  options.policy = policy;
  options.weeks = 4;
  options.seed = 1;
  return options;
}

}  // namespace

class TstPlannedClock : public QObject {
  Q_OBJECT

 private slots:
  void plannedClock_finishesEveryLot() {
    const auto planned = planning::run_plan(options_of(Policy::kPlannedClock));
    QVERIFY2(planned, planned ? "" : planned.error().text.c_str());
    QCOMPARE(planned->report.finished, 4 * 84U);
  }

  void queueTimeEstimates_surviveEncoding() {
    OfflinePlant plant(options_of(Policy::kPlannedClock));
    QVERIFY(plant.command(dispatch::ReleasePlan{}));
    while (plant.now_ms() < 80 * stations::kPlantHour) QVERIFY(plant.next());
    const dispatch::Book& book = plant.book().book();
    QCOMPARE(book.waits.of_families.size(), book.model.families.size());
    const auto again = PlantBook::decode(plant.book().encode());
    QVERIFY(again);
    QVERIFY(again->book() == book);
  }

  void lotThatHasWaitedLong_isFurtherBehindItsTimetable() {
    PlantBook book(test::mini_fab(), Policy::kPlannedClock);
    book.apply(dispatch::UseLevel{kNewestLevel}, 0);
    dispatch::ReleaseLots release;
    release.product = "Pa";
    book.apply(release, 0);
    book.apply(release, 30 * stations::kPlantMinute);
    const auto at = [&book](const char* lot) {
      return dispatch::planned_arrival(book.book(), *book.book().lot(lot));
    };
    QCOMPARE(at("Pa-002") - at("Pa-001"), 30 * stations::kPlantMinute);
  }

  void ruleAtLevel1_isRefusedWithLegacyText() {
    PlantBook book(test::mini_fab(), Policy::kFifo);
    const auto applied = book.apply(dispatch::SetPolicy{"planned-clock"}, 0);
    QVERIFY(applied.refused);
    QVERIFY(applied.refused->text.ends_with("critical-ratio, shortest-remaining"));
    book.apply(dispatch::UseLevel{kNewestLevel}, 0);
    QVERIFY(!book.apply(dispatch::SetPolicy{"planned-clock"}, 0).refused);
  }

  void newerRule_belowItsLevel_isRefusedWithLegacyText() {
    PlantBook book(test::mini_fab(), Policy::kFifo);
    book.apply(dispatch::UseLevel{feature::kMoreDispatchRules.level - 1}, 0);
    const auto applied = book.apply(dispatch::SetPolicy{"slack"}, 0);
    QVERIFY(applied.refused);
    QVERIFY(applied.refused->text.ends_with("shortest-remaining, planned-clock"));
    book.apply(dispatch::UseLevel{feature::kMoreDispatchRules.level}, 0);
    QVERIFY(!book.apply(dispatch::SetPolicy{"operation-due"}, 0).refused);
    const auto again = PlantBook::decode(book.encode());
    QVERIFY(again);
    QCOMPARE(again->book().policy, Policy::kOperationDue);
  }

  /// Every plant starts at level 1, even if its plant file selects the planned-clock rule.
  void estimates_startAfterTheUpgrade() {
    PlantBook book(test::mini_fab(), Policy::kPlannedClock);
    dispatch::ReleaseLots release;
    release.product = "Pa";
    QVERIFY(!book.apply(release, 0).orders.empty());
    QVERIFY(book.book().waits.of_families.empty());
    book.apply(dispatch::UseLevel{kNewestLevel}, 0);
    book.apply(release, stations::kPlantMinute);
    QCOMPARE(book.book().policy, Policy::kPlannedClock);
    QCOMPARE(book.book().waits.of_families.size(), book.book().model.families.size());
  }
};

QTEST_GUILESS_MAIN(TstPlannedClock)
#include "tst_planned_clock.moc"

// Goal: a station's times add up, its figures are those of SEMI E10, and no job goes to one that is
// not on standby. Method: random entries into a log; a book whose stations fail and are repaired.
#include "services/plant_book/types/equipment_state.h"

#include <QtTest>
#include <numeric>

#include "platform/base/rng.h"
#include "services/planning/forecast/offline_plant.h"
#include "services/plant_book/plant_book.h"
#include "services/plant_book/report.h"
#include "unit/stations/mini_fab.h"

using namespace cohort;
using namespace cohort::services::dispatch;

namespace {

constexpr PlantTime kHour = stations::kPlantHour;

/// One lot "L" that waits for its first step, which Ma or Mb does.
struct Plant {
  PlantBook book{test::mini_fab(), Policy::kFifo};

  Plant() {
    apply(ReleaseLots{"Pa", 1, "L"}, 0);
    finish(kHour);  // the move
  }
  Applied apply(const Command& command, PlantTime at) { return book.apply(command, at); }
  Applied finish(PlantTime at) {
    return apply(OrderDone{book.book().orders.begin()->first, at, at}, at);
  }
  Applied tell(const char* station, Condition condition, PlantTime at) {
    return apply(StationCondition{station, condition, at}, at);
  }
  EquipmentState state(const char* station) const {
    return book.book().station(station)->log.state;
  }
  std::string where() const {
    const Lot& lot = *book.book().lot("L");
    return lot.order == 0 ? "" : book.book().orders.at(lot.order).station;
  }
};

}  // namespace

class TstEquipmentState : public QObject {
  Q_OBJECT
 private slots:
  void times_addUpToAllTime_whateverIsEntered() {
    Rng random(7);
    for (int run = 0; run < 200; ++run) {
      StateLog log;
      PlantTime now = 0;
      for (int entry = 0; entry < 50; ++entry) {
        now += static_cast<PlantTime>(random.below(1000));
        const PlantTime at = now - static_cast<PlantTime>(random.below(500));  // told late
        log.enter(static_cast<EquipmentState>(random.below(kEquipmentStates)), at);
      }
      const auto times = log.times(now + 10);
      QVERIFY(std::ranges::all_of(times, [](PlantTime time) { return time >= 0; }));
      QCOMPARE(std::accumulate(times.begin(), times.end(), PlantTime{0}),
               std::max(now + 10, log.since_ms));
    }
  }

  void figures_ofAKnownWeek_areThoseOfTheStandard() {
    StateLog log;
    log.enter(EquipmentState::kProductive, 10 * kHour);
    log.enter(EquipmentState::kUnscheduledDown, 40 * kHour);
    log.enter(EquipmentState::kStandby, 44 * kHour);
    log.enter(EquipmentState::kScheduledDown, 50 * kHour);
    log.enter(EquipmentState::kProductive, 56 * kHour);
    log.enter(EquipmentState::kUnscheduledDown, 86 * kHour);
    log.enter(EquipmentState::kNonScheduled, 92 * kHour);
    const Reliability figures = reliability_of(log, 100 * kHour);
    QCOMPARE(figures.availability, 76.0 / 92);
    QCOMPARE(figures.utilisation, 60.0 / 92);
    QCOMPARE(figures.between_failures_ms, 30 * kHour);
    QCOMPARE(figures.repair_ms, 5 * kHour);
  }

  void failedStation_getsNoJob_untilItIsUpAgain() {
    Plant plant;
    QCOMPARE(plant.where(), std::string("Ma"));
    plant.apply(OrderFailed{plant.book.book().lot("L")->order, true, "down"}, kHour);
    QCOMPARE(plant.where(), std::string("Mb"));
    plant.apply(OrderFailed{plant.book.book().lot("L")->order, true, "down"}, kHour);
    plant.tell("Ma", Condition::kFailed, kHour);
    plant.tell("Mb", Condition::kMaintenance, kHour);
    plant.apply(Tick{}, 3 * kHour);
    QCOMPARE(plant.where(), std::string());
    const std::string words = why(plant.book, *plant.book.book().lot("L"));
    QVERIFY2(words.find("Ma has been unscheduled-down") != std::string::npos, words.c_str());
    plant.tell("Mb", Condition::kUp, 4 * kHour);
    QCOMPARE(plant.where(), std::string("Mb"));
    QCOMPARE(plant.book.book().station("Ma")->log.failures, 1u);
    plant.tell("Ma", Condition::kFailed, 5 * kHour);  // the same again
    plant.tell("Ma", Condition::kUp, kHour);          // old news
    QCOMPARE(plant.state("Ma"), EquipmentState::kUnscheduledDown);
    QCOMPARE(plant.book.book().station("Ma")->log.failures, 1u);
  }

  void failureDuringAJob_isNotProductiveTime() {
    Plant plant;
    const std::uint64_t order = plant.book.book().lot("L")->order;
    plant.apply(OrderStarted{order}, 2 * kHour);
    QCOMPARE(plant.state("Ma"), EquipmentState::kProductive);
    plant.tell("Ma", Condition::kFailed, 3 * kHour);
    plant.tell("Ma", Condition::kUp, 7 * kHour);
    QCOMPARE(plant.state("Ma"), EquipmentState::kProductive);
    plant.apply(OrderDone{order, 2 * kHour, 10 * kHour}, 10 * kHour);
    QCOMPARE(plant.state("Ma"), EquipmentState::kStandby);
    const auto times = plant.book.book().station("Ma")->log.times(10 * kHour);
    QCOMPARE(times[static_cast<std::size_t>(EquipmentState::kProductive)], 4 * kHour);
    QCOMPARE(times[static_cast<std::size_t>(EquipmentState::kUnscheduledDown)], 4 * kHour);
  }

  void personsDecision_countsOnceTheStationIsFree_andOutlivesAFailure() {
    Plant plant;
    const auto decide = [&plant](EquipmentState state, PlantTime at) {
      return plant.apply(SetStation{"Ma", state, "trial"}, at);
    };
    QVERIFY(decide(EquipmentState::kProductive, kHour).refused);
    QVERIFY(!decide(EquipmentState::kEngineering, 2 * kHour).refused);
    QVERIFY(plant.state("Ma") != EquipmentState::kEngineering);
    plant.finish(3 * kHour);
    QCOMPARE(plant.state("Ma"), EquipmentState::kEngineering);
    plant.tell("Ma", Condition::kFailed, 4 * kHour);
    plant.tell("Ma", Condition::kUp, 5 * kHour);
    QCOMPARE(plant.state("Ma"), EquipmentState::kEngineering);
    QVERIFY(!decide(EquipmentState::kStandby, 6 * kHour).refused);
    QCOMPARE(plant.state("Ma"), EquipmentState::kStandby);
    plant.tell("Ma", Condition::kFailed, 7 * kHour);
    QVERIFY(!decide(EquipmentState::kStandby, 8 * kHour).refused);  // nobody hears it any more
    QCOMPARE(plant.state("Ma"), EquipmentState::kStandby);
    QVERIFY(PlantBook::decode(plant.book.encode()).has_value());
  }

  void stationThatDoesNotAnswer_isUnscheduledDown_alsoAfterARestart_untilItAnswers() {
    Plant plant;
    const std::uint64_t order = plant.book.book().lot("L")->order;
    plant.apply(OrderStarted{order}, 2 * kHour);
    const Applied missed = plant.tell("Ma", Condition::kSilent, 3 * kHour);
    const std::vector<Warning> silence{{Warning::Kind::kSilentStation, "Ma"}};
    QVERIFY(missed.warned == silence);
    QCOMPARE(plant.state("Ma"), EquipmentState::kUnscheduledDown);
    QCOMPARE(plant.book.book().station("Ma")->log.reason, std::string("it does not answer"));
    plant.book = *PlantBook::decode(plant.book.encode());
    QVERIFY(plant.tell("Ma", Condition::kSilent, 4 * kHour).warned.empty());
    QCOMPARE(plant.state("Ma"), EquipmentState::kUnscheduledDown);
    QVERIFY(plant.tell("Ma", Condition::kUp, 7 * kHour).calmed == silence);
    QCOMPARE(plant.state("Ma"), EquipmentState::kProductive);
    plant.apply(OrderDone{order, 2 * kHour, 10 * kHour}, 10 * kHour);
    const Reliability figures = reliability_of(plant.book.book().station("Ma")->log, 10 * kHour);
    QCOMPARE(figures.availability, 0.6);
    QCOMPARE(figures.between_failures_ms, 4 * kHour);
    QCOMPARE(figures.repair_ms, 4 * kHour);
  }

  void stationThatPeopleHaveTakenOut_orThatIsInMaintenance_mayBeSilent() {
    Plant plant;
    plant.apply(SetStation{"Mb", EquipmentState::kNonScheduled, "holidays"}, kHour);
    QVERIFY(plant.tell("Mb", Condition::kSilent, 2 * kHour).warned.empty());
    QCOMPARE(plant.state("Mb"), EquipmentState::kNonScheduled);
    plant.tell("Mc", Condition::kMaintenance, 2 * kHour);
    QVERIFY(plant.tell("Mc", Condition::kSilent, 3 * kHour).warned.empty());
    QCOMPARE(plant.state("Mc"), EquipmentState::kScheduledDown);
    QVERIFY(!plant.tell("Md", Condition::kSilent, 3 * kHour).warned.empty());
    QVERIFY(!plant.apply(SetStation{"Md", EquipmentState::kScheduledDown, "moved"}, 4 * kHour)
                 .calmed.empty());
    QCOMPARE(plant.state("Md"), EquipmentState::kScheduledDown);
  }

  void planWithoutResist_endsAndSaysSo() {
    services::planning::PlanOptions options;
    options.model = test::bay();
    options.lots_most = 5;
    for (stations::Resist& resist : options.model.resists) resist.bottles.clear();
    QCOMPARE(services::planning::run_plan(options).error().code, Errc::kLimit);
  }

  void plantWithBreakdowns_finishesEveryLot_withTheAvailabilityOfItsFamilies() {
    stations::PlantModel model = test::bay();
    for (stations::Family& family : model.families) {
      if (family.kind == stations::EquipmentKind::kTransporter) continue;
      family.maintenance = {{"clean", 46 * kHour, 2 * kHour}};
      family.breakdowns = {60 * kHour, 4 * kHour};
    }
    services::planning::PlanOptions options;
    options.model = model;
    options.weeks = 3;
    options.lots_most = 60;
    options.seed = 11;
    const auto result = services::planning::run_plan(options);
    QVERIFY2(result.has_value(), result ? "" : result.error().text.c_str());
    QCOMPARE(result->report.finished, 180u);
    double availability = 0;
    int counted = 0;
    for (const StationReport& station : result->report.stations) {
      if (station.family == "vehicle") continue;
      QVERIFY(station.failures > 0);
      availability += station.reliability.availability;
      ++counted;
    }
    // 2 of 48 hours for maintenance, 4 of 64 for repairs.
    QVERIFY(std::abs(availability / counted - (1 - 2.0 / 48 - 4.0 / 64)) < 0.03);
    QCOMPARE(services::planning::run_plan(options)->digest, result->digest);
  }
};

QTEST_GUILESS_MAIN(TstEquipmentState)
#include "tst_equipment_state.moc"

// Goal: a lot that is on hold has an alarm, and no other lot has one, however the hold ended; so
// has what the book warns of. Method: commands to a plant book; its news through the alarm rules
// into an alarm table.
#include <QtTest>

#include "services/plant_book/types/limits.h"
#include "services/running/alarms/alarm_table.h"
#include "services/running/scheduling/driver/requests.h"
#include "services/running/scheduling/news/news.h"
#include "unit/stations/mini_fab.h"

using namespace cohort;
using namespace cohort::services;
using namespace cohort::services::dispatch;

namespace {

class Plant {
 public:
  explicit Plant(stations::PlantModel model = test::mini_fab())
      : book_(std::move(model), Policy::kFifo) {}

  Applied apply(const Command& command, PlantTime at_ms = 0) {
    const auto order = scheduling::order_named(book_.book(), command);
    Applied applied = book_.apply(command, at_ms);
    for (const auto& item :
         scheduling::news_of(book_.book(), command, order ? &*order : nullptr, applied)) {
      for (const alarms::Cause& cause : alarms::causes_of(item.subject, item.body, {})) {
        static_cast<void>(alarms_.apply(cause, {}));
      }
    }
    return applied;
  }
  const Book& book() const { return book_.book(); }

  std::vector<std::string> alarms() const {
    std::vector<std::string> active;
    for (const auto& [name, alarm] : alarms_.alarms()) {
      if (alarm.active) active.push_back(alarm.source);
    }
    return active;
  }
  std::vector<std::string> names() const {
    std::vector<std::string> active;
    for (const auto& [name, alarm] : alarms_.alarms()) {
      if (alarm.active) active.push_back(name);
    }
    return active;
  }

 private:
  PlantBook book_;
  alarms::AlarmTable alarms_;
};

/// A lot "L" on hold at the first area, and its child "M".
Plant held_plant() {
  Plant plant;
  plant.apply(ReleaseLots{"Pa", 1, "L"});
  plant.apply(HoldLot{"L", "look at it"});
  plant.apply(OrderFailed{1, true, "no link"});
  plant.apply(SplitLot{"L", 5, "M", "a trial"});
  return plant;
}

using Names = std::vector<std::string>;

}  // namespace

class TstHeldLots : public QObject {
  Q_OBJECT
 private slots:
  void splitLot_isHeldToo() { QVERIFY((held_plant().alarms() == Names{"L", "M"})); }

  void stationThatDoesNotAnswer_hasAnAlarm_untilItAnswers() {
    Plant plant;
    plant.apply(StationCondition{"Ma", Condition::kSilent, 0});
    QVERIFY((plant.alarms() == Names{"Ma"}));
    plant.apply(StationCondition{"Ma", Condition::kUp, 0});
    QVERIFY(plant.alarms().empty());
  }

  void lotWhoseQueueTimeRunsOut_hasAnAlarm_untilItIsHeldForIt() {
    constexpr PlantTime kMinute = stations::kPlantMinute;
    Plant plant(test::bay());
    plant.apply(ReleaseLots{"A", 1, "L"});
    plant.apply(OrderDone{1, 0, 3 * kMinute}, 3 * kMinute);
    plant.apply(OrderDone{2, 3 * kMinute, 40 * kMinute}, 40 * kMinute);
    QVERIFY(plant.names().empty());
    plant.apply(Tick{}, 140 * kMinute);
    QVERIFY((plant.names() == Names{"lot.L.queue-1-2"}));
    plant.apply(OrderDone{3, 40 * kMinute, 161 * kMinute}, 161 * kMinute);
    QVERIFY((plant.names() == Names{"lot.L.held"}));
  }

  void waferThatWasBakedWrongly_isNamed_andItsLotHeldRightAfterTheStep() {
    Plant plant(test::bay());
    plant.apply(ReleaseLots{"A", 1, "L"});
    plant.apply(OrderDone{1, 0, 0});  // moved to the tracks
    const Order coat = plant.book().orders.at(2);
    station_service::OrderResult result;
    result.suspects = {{"L", 7, 112.04}, {"L", 30, 112.04}, {"M", 8, 112.04}};
    const auto holds = scheduling::holds_for_suspects(plant.book(), coat, result);
    QCOMPARE(holds.size(), std::size_t{1});
    QCOMPARE(holds[0].reason, std::string("suspect, baked out of tolerance: L.07 (112.0 degC)"));
    QVERIFY(!plant.apply(holds[0]).refused);
    plant.apply(OrderDone{2, 0, 0});
    QCOMPARE(plant.book().lot("L")->state, LotState::kHeld);
    QCOMPARE(plant.book().lot("L")->area, std::string("Coat"));
    QVERIFY((plant.names() == Names{"lot.L.held"}));
    QVERIFY(scheduling::holds_for_suspects(plant.book(), coat, result).empty());  // it is over
  }

  void manyWafersThatWereBakedWrongly_areNamedAsFarAsThereIsRoom() {
    Plant plant(test::bay());
    plant.apply(ReleaseLots{"A", 1, "L"});
    station_service::OrderResult result;
    for (int slot = 1; slot <= 25; ++slot) result.suspects.push_back({"L", slot, 112.0});
    const Order& order = plant.book().orders.at(1);
    const std::string reason =
        scheduling::holds_for_suspects(plant.book(), order, result).at(0).reason;
    QVERIFY2(reason.find("L.01") != std::string::npos && reason.ends_with(" more"), reason.c_str());
    QVERIFY(reason.size() <= dispatch::limits::kReasonBytes);
  }

  void alarm_endsWithTheHold_data() {
    QTest::addColumn<int>("way");
    QTest::newRow("released") << 0;
    QTest::newRow("cancelled") << 1;
    QTest::newRow("scrapped") << 2;
    QTest::newRow("merged") << 3;
  }
  void alarm_endsWithTheHold() {
    QFETCH(int, way);
    const std::vector<Command> ways{ReleaseHold{"M"}, CancelLot{"M", "not needed"},
                                    ScrapWafers{"M", 0, "broken"}, MergeLot{"M", "L", "over"}};
    Plant plant = held_plant();
    QVERIFY(!plant.apply(ways.at(static_cast<std::size_t>(way))).refused);
    QVERIFY((plant.alarms() == Names{"L"}));
  }

  void alarm_ofAnUnknownOutcome_endsWhenAPersonHasToldIt() {
    Plant plant;
    plant.apply(ReleaseLots{"Pa", 1, "L"});
    plant.apply(OrderFailed{1, false, "lost"});
    QVERIFY(plant.apply(ReleaseHold{"L"}).refused.has_value());
    QVERIFY((plant.alarms() == Names{"L"}));
    QVERIFY(!plant.apply(ResolveLot{"L", false, "it stands there"}).refused);
    QVERIFY(plant.alarms().empty());
  }

  void alarm_staysWhereOnlySomeWafersAreScrapped() {
    Plant plant = held_plant();
    QVERIFY(!plant.apply(ScrapWafers{"M", 2, "broken"}).refused);
    QVERIFY((plant.alarms() == Names{"L", "M"}));
  }
};

QTEST_GUILESS_MAIN(TstHeldLots)
#include "tst_held_lots.moc"

// Goal: operators can see why a station cannot start a job, and the alarm stays active until the
// cause is resolved.
// Method: apply station reports to a book with one lot, and check the ObstacleWatch.
#include <QtTest>

#include "platform/base/feature_table.h"
#include "services/plant_book/plant_book.h"
#include "services/plant_book/report.h"
#include "services/running/alarms/alarm_table.h"
#include "services/running/scheduling/news/obstacle_watch.h"
#include "unit/stations/mini_fab.h"

using namespace cohort;
using namespace cohort::services::dispatch;
using services::scheduling::NewsItem;
using services::scheduling::ObstacleWatch;

namespace {

const std::string kReason = "it refuses recipe S1 (S7F4: ACKC7 5)";

/// A plant in which the first step of lot "L" is dispatched to station "Ma".
struct Plant {
  PlantBook book{test::mini_fab(), Policy::kFifo};
  PlantTime now = 0;

  explicit Plant(std::uint32_t level = 2) {
    if (level > 1) apply(UseLevel{level});
    apply(ReleaseLots{"Pa", 1, "L"});
    apply(OrderDone{order(), 0, 0});  // Complete the transfer.
  }
  std::uint64_t order() const { return book.book().orders.begin()->first; }
  Applied apply(const Command& command) { return book.apply(command, now); }
  QString why() const {
    return QString::fromStdString(services::dispatch::why(book, *book.book().lot("L")));
  }
  bool has_obstacle() const { return book.book().obstacles.contains("Ma"); }
};

MonotonicTime at(int second) {
  return MonotonicTime(seconds(second));
}

}  // namespace

class TestObstacles : public QObject {
  Q_OBJECT
 private slots:
  void toolObstacle_isShownUntilTrackIn() {
    Plant plant;
    QVERIFY(!plant.why().contains("cannot start"));
    plant.apply(OrderWaits{plant.order(), kReason});
    QVERIFY2(plant.why().contains("Ma cannot start: it refuses recipe S1"),
             qPrintable(plant.why()));
    plant.apply(OrderStarted{plant.order()});
    QVERIFY(!plant.has_obstacle());
  }

  void vehicleObstacle_isShownUntilArrival() {
    PlantBook book(test::mini_fab(), Policy::kFifo);
    book.apply(UseLevel{2}, 0);
    book.apply(ReleaseLots{"Pa", 1, "L"}, 0);
    const std::uint64_t move = book.book().orders.begin()->first;
    book.apply(OrderWaits{move, "it cannot be reached"}, 0);
    QVERIFY(book.book().obstacles.empty());  // Vehicle obstacles require level 3.
    book.apply(UseLevel{3}, 0);
    book.apply(OrderWaits{move, "it cannot be reached"}, 0);
    const std::string words = services::dispatch::why(book, *book.book().lot("L"));
    QVERIFY2(words.contains("cannot start: it cannot be reached"), words.c_str());
    book.apply(OrderDone{move, 0, 0}, 0);
    QVERIFY(book.book().obstacles.empty());
  }

  void carrierRejection_isShownUntilAccepted() {
    PlantBook book(test::mini_fab(), Policy::kFifo);
    book.apply(UseLevel{3}, 0);
    for (const char* tool : {"Ma", "Mb"}) book.apply(SetLoadPorts{tool, 2}, 0);
    book.apply(ReleaseLots{"Pa", 1, "L"}, 0);
    const auto& [move, order] = *book.book().orders.begin();
    const std::string tool = book.book().lot("L")->ports.ahead;
    const std::string other = tool == "Ma" ? "Mb" : "Ma";
    book.apply(CarriersRefused{move, other, kReason}, 0);  // A stale report from another tool.
    QVERIFY(book.book().obstacles.empty());
    book.apply(CarriersRefused{move, tool, kReason}, 0);
    const auto why = [&book] { return services::dispatch::why(book, *book.book().lot("L")); };
    QVERIFY2(why().contains(tool + " rejected the carrier: " + kReason), why().c_str());
    ObstacleWatch watch;
    QVERIFY(watch.update(book.book(), at(0)).empty());
    QCOMPARE(watch.update(book.book(), at(30)).size(), std::size_t{1});
    book.apply(CarriersRefused{move, tool, ""}, 0);
    QVERIFY(book.book().obstacles.empty());
  }

  void clearedObstacle_isRemoved() {
    Plant plant;
    plant.apply(OrderWaits{plant.order(), kReason});
    plant.apply(OrderWaits{plant.order(), ""});
    QVERIFY(!plant.has_obstacle());
  }

  void jobRejection_isShownUntilTheLotIsRedispatched() {
    Plant plant;
    plant.apply(StationCondition{"Mb", Condition::kFailed, 0});
    plant.apply(OrderFailed{plant.order(), true, kReason});
    QVERIFY2(plant.why().contains("(retry at 0 d 00:10): it refuses"), qPrintable(plant.why()));
    plant.now = 1;
    plant.apply(StationCondition{"Mb", Condition::kUp, 1});
    QCOMPARE(plant.book.book().orders.begin()->second.station, std::string("Mb"));
    QVERIFY(!plant.has_obstacle());
  }

  /// An unapproved recipe puts the lot on hold and starts the station's retry delay.
  void retryDelay_isExplainedUntilTheHoldIsReleased() {
    Plant plant(3);
    plant.apply(StationCondition{"Mb", Condition::kFailed, 0});
    plant.apply(HoldLot{"L", kReason});
    plant.apply(OrderFailed{plant.order(), true, kReason});
    plant.apply(ReleaseLots{"Pa", 1, "L2"});
    plant.apply(OrderDone{plant.order(), 0, 0});  // Complete the transfer.
    const std::string words = services::dispatch::why(plant.book, *plant.book.book().lot("L2"));
    QVERIFY2(words.contains("Ma could not start a job (retry at 0 d 00:10): " + kReason),
             words.c_str());
    QVERIFY(ObstacleWatch().update(plant.book.book(), at(100)).empty());
    plant.apply(ReleaseHold{"L"});
    QCOMPARE(plant.book.book().lot("L")->state, LotState::kReserved);
    QVERIFY(!plant.has_obstacle());
  }

  void bookWithAnObstacle_isReadBack() {
    Plant plant;
    plant.apply(OrderWaits{plant.order(), kReason});
    const auto read = PlantBook::decode(plant.book.encode());
    QVERIFY(read.has_value());
    QVERIFY(read->book().obstacles == plant.book.book().obstacles);
    QCOMPARE(read->digest(), plant.book.digest());
  }

  void cause_isStoredAndPosted_fromLevel5() {
    Plant plant(feature::kCauses.level);
    const Command waits = OrderWaits{plant.order(), kReason, "tool-offline"};
    QCOMPARE(level_of(waits), feature::kCauses.level);
    plant.apply(decode_command(encode_command(waits)).value());
    const auto read = PlantBook::decode(plant.book.encode());
    QVERIFY(read.has_value());
    ObstacleWatch watch;
    watch.update(read->book(), at(100));
    QCOMPARE(watch.update(read->book(), at(130)).at(0).body.text("cause"), "tool-offline");
    plant.apply(OrderFailed{plant.order(), true, kReason});
    QCOMPARE(plant.book.book().obstacles.at("Ma").cause, "job-failed");

    Plant released(4);
    released.apply(OrderFailed{released.order(), true, kReason});
    QCOMPARE(released.book.book().obstacles.at("Ma").cause, "");
  }

  void level1_recordsNoObstacles() {
    Plant plant(1);
    plant.apply(OrderFailed{plant.order(), true, kReason});
    QVERIFY(!plant.has_obstacle());
  }

  void alarm_comesAfterThirtySeconds_andEndsWithTheObstacle() {
    Plant plant;
    plant.apply(OrderWaits{plant.order(), kReason});
    ObstacleWatch watch;
    QVERIFY(watch.update(plant.book.book(), at(100)).empty());
    QVERIFY(watch.standing().front().is_open);
    const std::vector<NewsItem> items = watch.update(plant.book.book(), at(130));
    QCOMPARE(items.size(), std::size_t{1});
    QVERIFY(!watch.standing().front().is_open);
    const auto cause = services::alarms::causes_of(items[0].subject, items[0].body, {}).at(0);
    QCOMPARE(cause.alarm, std::string("station.Ma.obstacle"));
    QCOMPARE(cause.text, "is blocking L: " + kReason);
    QVERIFY(cause.raises);
    QVERIFY(watch.update(plant.book.book(), at(131)).empty());
    plant.apply(OrderStarted{plant.order()});
    const std::vector<NewsItem> over = watch.update(plant.book.book(), at(132));
    QVERIFY(!services::alarms::causes_of(over.at(0).subject, over[0].body, {}).at(0).raises);
    QVERIFY(watch.standing().empty());
  }
};

QTEST_GUILESS_MAIN(TestObstacles)
#include "tst_obstacles.moc"

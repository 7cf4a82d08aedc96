// Goal: no more lots are sent to a stocker than it has places, and none waits for ever by that.
// Method: the bay with a small stocker at the furnaces; books by hand, and whole plans.
#include "services/plant_book/state/stockers.h"

#include <QtTest>

#include "services/planning/forecast/offline_plant.h"
#include "services/plant_book/plant_book.h"
#include "services/plant_book/report.h"
#include "services/plant_book/rules/moves.h"
#include "services/plant_book/rules/rules.h"
#include "unit/stations/mini_fab.h"

using namespace cohort;
using namespace cohort::services::dispatch;

namespace {

/// The bay with one stocker of so many places in an area, and none elsewhere.
stations::PlantModel bay_with(const char* area, std::uint32_t places) {
  stations::PlantModel model = test::bay();
  std::erase_if(model.stations, [&model](const stations::Station& station) {
    return model.family_of(station).kind == stations::EquipmentKind::kStocker;
  });
  stations::Family family;
  family.name = "small-stocker";
  family.kind = stations::EquipmentKind::kStocker;
  const auto found = std::ranges::find(model.layout.areas, area);
  family.area = static_cast<std::size_t>(found - model.layout.areas.begin());
  family.places = places;
  model.stations.push_back({"STK", model.families.size()});
  model.families.push_back(family);
  return model;
}

struct Floor {
  Book book;
  explicit Floor(std::uint32_t places)
      : book(PlantBook(bay_with("Anneal", places), Policy::kFifo).book()) {}

  Lot& put(const std::string& id, LotState state, const char* area) {
    Lot lot;
    lot.id = id;
    lot.serial = book.active.size() + 1;
    lot.product = "A";
    lot.step = 5;
    lot.state = state;
    lot.area = area;
    return book.active.emplace(id, lot).first->second;
  }
  std::optional<Order> move() const {
    return choose_move(book, Queues(book), *book.station("VEH1"));
  }
};

}  // namespace

class TstStockers : public QObject {
  Q_OBJECT
 private slots:
  void fullStocker_getsNoMore_andTheLotSaysWhy() {
    Floor floor(2);
    floor.put("inside", LotState::kWaiting, "Anneal");
    floor.put("on", LotState::kProcessing, "Anneal").order = 1;  // has left its place
    Lot& waits = floor.put("waits", LotState::kAwaitingMove, "Implant");
    floor.put("waits-too", LotState::kAwaitingMove, "Implant");
    QVERIFY((floor.move()->lots == std::vector<std::string>{"waits"}));  // one place, one lot
    floor.put("held", LotState::kHeld, "Anneal").held_in = LotState::kWaiting;
    QVERIFY(!floor.move().has_value());
    QVERIFY(why(PlantBook(floor.book), waits).find("STK at Anneal is full") != std::string::npos);
    QCOMPARE(queue_lengths(PlantBook(floor.book))[floor.book.stations.named("STK").front()],
             std::size_t{2});
    floor.put("other", LotState::kAwaitingMove, "Source").step = 1;
    QVERIFY((floor.move()->lots == std::vector<std::string>{"other"}));
  }

  void split_leavesTheNewCarrierOutsideAFullStocker() {
    for (const std::uint32_t places : {1U, 2U}) {
      PlantBook plant(bay_with("Anneal", places), Policy::kFifo);
      plant.apply(UseLevel{kNewestLevel}, 0);
      plant.apply(ReleaseLots{"A", 1, "L"}, 0);
      const auto& lots = plant.book().active;
      while (lots.at("L").step < 5) QVERIFY(!plant.apply(OrderDone{lots.at("L").order}, 0).refused);
      plant.apply(OrderStarted{lots.at("L").order}, 0);
      plant.apply(HoldLot{"L", "stay in the stocker"}, 0);
      plant.apply(OrderDone{lots.at("L").order}, 0);
      QCOMPARE(lots.at("L").held_in, LotState::kWaiting);
      QVERIFY(!plant.apply(SplitLot{"L", 5, "child", "test"}, 0).refused);
      QCOMPARE(lots.at("child").held_in,
               places == 1 ? LotState::kAwaitingMove : LotState::kWaiting);
    }
  }

  void batch_doesNotWaitForLotsThatAFullStockerKeepsOut() {
    Floor floor(1);
    floor.put("inside", LotState::kWaiting, "Anneal");
    floor.put("outside", LotState::kAwaitingMove, "Implant");
    const auto choice = choose_job(floor.book, Queues(floor.book), *floor.book.station("FUR1"));
    QVERIFY(choice.has_value());
    QVERIFY(choice->short_batch);
  }

  void batch_startsWhenAHeldLotFillsTheStocker() {
    Floor floor(2);
    floor.put("inside", LotState::kWaiting, "Anneal").earlier.last_step = 4;
    floor.put("last", LotState::kAwaitingMove, "Implant");
    floor.put("upstream", LotState::kAwaitingMove, "Source").step = 1;
    PlantBook plant(floor.book);
    plant.apply(Tick{}, 0);
    QVERIFY(!plant.apply(HoldLot{"last", "particles"}, 0).refused);
    QCOMPARE(plant.book().lot("inside")->state, LotState::kWaiting);
    // The arrival changes neither the furnaces' queue nor the lots upstream.
    plant.apply(OrderDone{plant.book().lot("last")->order, 0, 1}, 1);
    QCOMPARE(plant.book().lot("inside")->state, LotState::kReserved);
  }

  void plan_withTheSmallestStockerAnywhere_letsEveryLotOut_data() {
    QTest::addColumn<QString>("area");
    for (const char* area : {"Coat", "Expose", "Etch", "Implant", "Anneal", "Measure"}) {
      QTest::newRow(area) << area;
    }
  }
  void plan_withTheSmallestStockerAnywhere_letsEveryLotOut() {
    QFETCH(QString, area);
    services::planning::PlanOptions options;
    options.model = bay_with(qPrintable(area), 1);
    options.lots_most = 60;
    options.model.routes.front().queue_limits.clear();  // how long they wait is not the question
    QVERIFY(stations::check_model(options.model).has_value());
    const auto result = services::planning::run_plan(options);
    QVERIFY2(result.has_value(), result ? "" : result.error().text.c_str());
    QCOMPARE(result->report.finished, std::uint64_t{60});
  }

  void stockers_thatMakeNoSense_areFaults() {
    QVERIFY(!stations::check_model(bay_with("Anneal", 0)).has_value());
    QVERIFY(!stations::check_model(bay_with("Out", 5)).has_value());
    stations::PlantModel two = bay_with("Anneal", 5);
    two.stations.push_back({"STK2", two.stations.back().family});
    QVERIFY(!stations::check_model(two).has_value());
  }
};

QTEST_GUILESS_MAIN(TstStockers)
#include "tst_stockers.moc"

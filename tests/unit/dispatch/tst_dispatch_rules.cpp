// Goal: batches, set-ups and test wafer lots follow the model's rules.
// Method: books whose lots are put where the rule is decided; the choice is read.
#include "services/plant_book/rules/rules.h"

#include <QtTest>

#include "platform/base/feature_table.h"
#include "services/plant_book/plant_book.h"
#include "services/plant_book/types/limits.h"
#include "unit/stations/mini_fab.h"

using namespace cohort;
using namespace cohort::services::dispatch;

namespace {

/// A book with all stations idle, built by hand.
struct Floor {
  Book book;
  Floor() : book(PlantBook(test::mini_fab(), Policy::kFifo).book()) {}

  Lot& wait(const std::string& id, const char* product, std::uint16_t step, PlantTime since) {
    Lot lot;
    lot.id = id;
    lot.serial = book.active.size() + 1;
    lot.product = product;
    lot.state = LotState::kWaiting;
    lot.step = step;
    lot.since_ms = since;
    return book.active.emplace(id, lot).first->second;
  }
  void expect(const char* product) {
    book.plan.push_back({1'000'000, "planned-" + std::to_string(book.plan.size()), product});
  }
  /// The station has done resist-1 for the product.
  void prepare(const char* name, const char* product) {
    for (BookStation& each : book.stations.edit_all()) {
      if (each.name == name) each.tooling = {"resist-1", product, {}};
    }
  }
  const BookStation& station(const char* name) const { return *book.station(name); }
  std::vector<std::string> lots(const char* name) const {
    const auto choice = choose_job(book, Queues(book), station(name));
    return choice ? choice->lots : std::vector<std::string>{};
  }
};

using Lots = std::vector<std::string>;
using stations::kPlantHour;

void did(Lot& lot, std::uint16_t step, const char* station) {
  lot.history.push_back({step, step, station, 0, 0, false});
}

}  // namespace

class TstDispatchRules : public QObject {
  Q_OBJECT
 private slots:
  /// Step 1 is a furnace's, which takes three.
  void superHotLot_beginsWithoutPartners_sinceLevelTwo() {
    Floor floor;
    floor.wait("A", "Pa", 1, 1);
    floor.wait("hot", "Pb", 1, 2).priority = Priority::kSuperHot;
    for (const char* product : {"Pa", "Pa", "Pb", "Pb"}) floor.expect(product);
    QVERIFY(floor.lots("Ma").empty());
    floor.book.level = 2;
    const Lots alone = floor.lots("Ma");
    QVERIFY(std::ranges::find(alone, "hot") != alone.end());
    floor.wait("B", "Pa", 1, 1);
    floor.wait("C", "Pa", 1, 1);
    const Lots first = floor.lots("Ma");
    QVERIFY(std::ranges::find(first, "hot") != first.end());
  }

  void firstStep_threeOfAnyProduct_runLongestWaitingFirst() {
    Floor floor;
    floor.wait("a", "Pa", 1, 30);
    floor.wait("b", "Pb", 1, 10);
    floor.expect("Pa");
    QVERIFY(floor.lots("Ma").empty());
    floor.wait("c", "TW", 1, 20);
    floor.wait("d", "Pa", 1, 40);
    QVERIFY((floor.lots("Ma") == Lots{"b", "c", "a"}));
    QCOMPARE(choose_job(floor.book, Queues(floor.book), floor.station("Ma"))->product,
             std::string("mixed"));
  }

  void firstStep_twoTestWaferLots_neverShareABatch() {
    Floor floor;
    floor.wait("t1", "TW", 1, 10);
    floor.wait("t2", "TW", 1, 20);
    floor.wait("a", "Pa", 1, 30);
    floor.expect("Pa");
    QVERIFY(floor.lots("Ma").empty());
    floor.wait("b", "Pa", 1, 40);
    QVERIFY((floor.lots("Ma") == Lots{"t1", "a", "b"}));
  }

  void fifthStep_oneProductOnly_aTestWaferLotMayRide() {
    Floor floor;
    floor.wait("a", "Pa", 5, 10);
    floor.wait("b", "Pb", 5, 20);
    floor.wait("c", "Pa", 5, 30);
    floor.expect("Pa");
    floor.expect("Pb");
    QVERIFY(floor.lots("Ma").empty());
    did(floor.wait("t", "TW", 5, 40), 1, "Mb");
    QVERIFY((floor.lots("Ma") == Lots{"a", "c", "t"}));
    QCOMPARE(choose_job(floor.book, Queues(floor.book), floor.station("Ma"))->product,
             std::string("Pa"));
    QVERIFY(floor.lots("Mb").empty());  // the rider has been there
  }

  void implant_testWaferLot_goesToTheOtherMachine() {
    Floor floor;
    did(floor.wait("t", "TW", 4, 10), 2, "Mc");
    QVERIFY(floor.lots("Mc").empty());
    QVERIFY((floor.lots("Md") == Lots{"t"}));
    did(floor.wait("a", "Pa", 4, 20), 2, "Mc");
    QVERIFY((floor.lots("Mc") == Lots{"a"}));
  }

  void uniqueMachine_isOpenToTestWaferLotsTwice() {
    Floor floor;
    auto entries = floor.book.stations.all();
    entries.erase(entries.begin() + 3);  // Md
    floor.book.stations.assign(entries);
    did(floor.wait("t", "TW", 4, 10), 2, "Mc");
    QVERIFY((floor.lots("Mc") == Lots{"t"}));
  }

  void lastLots_withoutPartners_runInADeclaredShortBatch() {
    Floor floor;
    floor.wait("a", "Pa", 5, 10);
    floor.wait("b", "Pb", 5, 20);
    const auto choice = choose_job(floor.book, Queues(floor.book), floor.station("Ma"));
    QVERIFY((choice->lots == Lots{"a"}));
    QVERIFY(choice->short_batch);
    floor.wait("c", "Pa", 3, 30);  // a partner that will come
    QVERIFY((floor.lots("Ma") == Lots{"b"}));
  }

  void lastLots_heldPartner_isNotWaitedFor() {
    Floor floor;
    floor.wait("a", "Pa", 5, 10);
    Lot& held = floor.wait("b", "Pa", 3, 20);
    QVERIFY(floor.lots("Ma").empty());
    held.state = LotState::kHeld;
    QVERIFY((floor.lots("Ma") == Lots{"a"}));
  }

  void lastTestWaferLot_waitsForMainsThatCome() {
    Floor floor;
    floor.wait("t", "TW", 5, 10);
    Lot& coming = floor.wait("a", "Pb", 4, 20);
    QVERIFY(floor.lots("Ma").empty());
    coming.state = LotState::kFinished;
    QVERIFY((floor.lots("Ma") == Lots{"t"}));
  }

  void batch_waitsForPartners_onlyUntilTheLimit() {
    for (const Priority priority : {Priority::kNormal, Priority::kHot}) {
      Floor floor;
      floor.book.level = feature::kBoundedWaits.level;
      floor.wait("a", "Pa", 5, 0).priority = priority;
      floor.wait("partner", "Pa", 3, 0);
      floor.book.now_ms = (priority == Priority::kHot ? services::dispatch::limits::kMaxHotLotWait
                                                      : services::dispatch::limits::kMaxWait) -
                          1;
      QVERIFY(floor.lots("Ma").empty());
      ++floor.book.now_ms;
      QVERIFY((floor.lots("Ma") == Lots{"a"}));
    }
  }

  void testWafers_runAlone_ifNoProductHasTheirStep() {
    Floor floor;
    floor.book.level = feature::kBoundedWaits.level;
    std::erase_if(floor.book.model.products, [](const auto& each) { return !each.is_test_wafers; });
    floor.wait("t", "TW", 5, 10);
    QVERIFY((floor.lots("Ma") == Lots{"t"}));
  }

  void fullBatch_goesBeforeAShortOne() {
    Floor floor;
    floor.wait("a", "Pb", 5, 10);
    for (const char* id : {"x", "y", "z"}) floor.wait(id, "Pa", 1, 50);
    const auto choice = choose_job(floor.book, Queues(floor.book), floor.station("Ma"));
    QVERIFY((choice->lots == Lots{"x", "y", "z"}));
    QVERIFY(!choice->short_batch);
  }

  void lithography_policies_chooseDifferently() {
    Floor floor;
    floor.wait("old", "Pb", 3, 10);
    floor.wait("same", "Pa", 3, 20);
    floor.wait("late", "Pb", 6, 30);
    floor.prepare("Me", "Pa");
    QVERIFY((floor.lots("Me") == Lots{"old"}));
    floor.book.policy = Policy::kLeastSetup;
    QVERIFY((floor.lots("Me") == Lots{"same"}));
    floor.book.policy = Policy::kLastStepFirst;
    QVERIFY((floor.lots("Me") == Lots{"late"}));
  }

  /// Below level 3 the rule only orders the lots.
  void plannedClock_sinceLevelThree_keepsTheSetupOfTheOnlyStation() {
    Floor floor;
    floor.book.policy = Policy::kPlannedClock;
    floor.wait("behind", "Pb", 3, 10);
    floor.wait("same", "Pa", 3, 20).released_ms = kPlantHour;
    floor.prepare("Me", "Pa");
    floor.book.level = 2;
    QVERIFY((floor.lots("Me") == Lots{"behind"}));
    floor.book.level = 3;
    QVERIFY((floor.lots("Me") == Lots{"same"}));
  }

  void plannedClock_sinceLevelThree_changesASetupOnlyForEnoughLots() {
    Floor floor;
    floor.book.policy = Policy::kPlannedClock;
    auto entries = floor.book.stations.all();
    entries.emplace_back(floor.station("Me")).name = "Mf";
    floor.book.stations.assign(entries);
    floor.prepare("Me", "Pa");
    floor.prepare("Mf", "Pb");
    floor.wait("first", "Pb", 3, 10);
    floor.book.level = 2;
    QVERIFY((floor.lots("Me") == Lots{"first"}));
    floor.book.level = 3;
    QVERIFY(floor.lots("Me").empty());
    floor.wait("second", "Pb", 3, 20);
    QVERIFY((floor.lots("Me") == Lots{"first"}));
  }

  void plannedClock_changesTheSetup_forALotOnTheLoadPort() {
    Floor floor;
    floor.book.level = feature::kBoundedWaits.level;
    floor.book.policy = Policy::kPlannedClock;
    auto entries = floor.book.stations.all();
    entries.emplace_back(floor.station("Me")).name = "Mf";
    floor.book.stations.assign(entries);
    floor.prepare("Me", "Pa");
    floor.prepare("Mf", "Pb");
    Lot& lot = floor.wait("first", "Pb", 3, 10);
    QVERIFY(floor.lots("Me").empty());
    lot.ports.at = "Me";
    QVERIFY((floor.lots("Me") == Lots{"first"}));
  }

  void transporter_longestWaitingLot_isMovedToItsNextArea() {
    Floor floor;
    Lot& lot = floor.wait("a", "Pa", 2, 10);
    lot.state = LotState::kAwaitingMove;
    lot.area = "C1";
    Lot& out = floor.wait("b", "Pa", 7, 5);
    out.state = LotState::kAwaitingMove;
    out.area = "C2";
    const auto choice = choose_job(floor.book, Queues(floor.book), floor.station("T1"));
    QVERIFY((choice->lots == Lots{"b"}));
    QCOMPARE(choice->from, std::string("C2"));
    QCOMPARE(choice->to, std::string("Out"));
  }

  void transporter_oneCarrier_takesUpToThreeThatGoTheSameWay() {
    Floor floor;
    const auto put = [&floor](const char* id, const char* product, std::uint16_t step,
                              const char* area) {
      Lot& lot = floor.wait(id, product, step, 10);
      lot.state = LotState::kAwaitingMove;
      lot.area = area;
    };
    put("a", "Pa", 2, "C1");
    put("b", "Pa", 6, "C1");
    put("c", "Pb", 2, "C1");
    put("d", "Pa", 2, "C1");
    put("e", "Pa", 2, "C1");
    QVERIFY((floor.lots("T1") == Lots{"a", "c", "d"}));
    QCOMPARE(choose_job(floor.book, Queues(floor.book), floor.station("T1"))->product,
             std::string("mixed"));
  }
};

QTEST_GUILESS_MAIN(TstDispatchRules)
#include "tst_dispatch_rules.moc"

// Goal: vehicles take what has to be somewhere soonest, and an order says by when and over what.
// Method: the shipped bay with blocks put on its paths; lots put by hand where the rule is decided.
#include "services/plant_book/rules/moves.h"

#include <QtTest>

#include "services/plant_book/plant_book.h"
#include "unit/stations/mini_fab.h"

using namespace cohort;
using namespace cohort::services::dispatch;

namespace {

constexpr PlantTime minutes(std::int64_t count) {
  return count * stations::kPlantMinute;
}

/// The bay, with a block on the way from Coat to Expose and one from Etch to Implant.
stations::PlantModel bay() {
  stations::PlantModel model = test::bay();
  for (stations::Path& path : model.layout.paths) {
    path.block = "";
    if (model.layout.areas[path.from] == "Coat") path.block = "lift";
    if (model.layout.areas[path.from] == "Etch") path.block = "aisle";
  }
  return model;
}

struct Floor {
  Book book = PlantBook(bay(), Policy::kFifo).book();

  Lot& wait(const std::string& id, std::uint16_t step, const char* area, PlantTime since) {
    Lot lot;
    lot.id = id;
    lot.serial = book.active.size() + 1;
    lot.product = "A";
    lot.step = step;
    lot.area = area;
    lot.since_ms = since;
    return book.active.emplace(id, lot).first->second;
  }
  const BookStation& vehicle() const { return *book.station("VEH1"); }
};

}  // namespace

class TstMoves : public QObject {
  Q_OBJECT
 private slots:
  void lotWithADeadline_isTakenBeforeOneThatWaitsLonger() {
    Floor floor;
    floor.wait("old", 5, "Implant", 10);
    floor.wait("urgent", 2, "Coat", 20).timers.push_back({1, 2, minutes(100)});
    const auto choice = choose_move(floor.book, Queues(floor.book), floor.vehicle());
    QVERIFY((choice->lots == std::vector<std::string>{"urgent"}));
    const MoveTerms terms = move_terms(floor.book, floor.vehicle(), *choice);
    QCOMPARE(terms.deadline_ms.value(), minutes(100));
    QCOMPARE(terms.at, std::string("Source"));
    QVERIFY((stations::blocks_of(terms.way) == std::vector<std::string>{"lift"}));
  }

  void deadline_ofALaterStep_leavesTimeForTheStepsBefore() {
    Floor floor;
    Lot& lot = floor.wait("a", 3, "Expose", 0);
    QVERIFY(!arrival_deadline(floor.book, lot).has_value());
    lot.timers.push_back({2, 4, minutes(200)});
    // Etching takes 5 + 20 + 5 minutes, the way on to the implanters one.
    QCOMPARE(arrival_deadline(floor.book, lot).value(), minutes(200 - 31));
    lot.timers.push_back({1, 3, minutes(150)});
    QCOMPARE(arrival_deadline(floor.book, lot).value(), minutes(150));
  }

  void order_namesTheBlocksOfTheEmptyWayToo_andIsLateAfterItsDeadline() {
    Floor floor;
    floor.book.stations.edit(12).tooling.position = "Implant";
    floor.wait("a", 2, "Coat", 0).timers.push_back({1, 2, minutes(100)});
    const auto choice = choose_move(floor.book, Queues(floor.book), floor.vehicle());
    Order order;
    order.kind = OrderKind::kMove;
    order.move = move_terms(floor.book, floor.vehicle(), *choice);
    QVERIFY((stations::blocks_of(order.move.way) == std::vector<std::string>{"aisle", "lift"}));
    floor.book.now_ms = minutes(100);
    QVERIFY(!is_late(floor.book, order));
    floor.book.now_ms = minutes(100) + 1;
    QVERIFY(is_late(floor.book, order));
  }

  void moveThatIsWithdrawn_letsItsLotsWaitAgain_andLearnsWhereTheVehicleIs() {
    PlantBook book(bay(), Policy::kFifo);
    QVERIFY(!book.apply(ReleaseLots{"A", 1, "L"}, 0).refused);
    QVERIFY(book.apply(WithdrawMove{1, false, ""}, 1).refused.has_value());
    QVERIFY(book.apply(WithdrawMove{9, false, "why"}, 1).refused.has_value());
    QVERIFY(!book.apply(WithdrawMove{1, false, "the floor is wet"}, 1).refused);
    QVERIFY(book.apply(WithdrawMove{1, false, "again"}, 2).refused->text.find("--force") !=
            std::string::npos);
    QVERIFY(!book.apply(SetVehicleLevel{"VEH2", "respected"}, 2).refused);
    QVERIFY(!book.apply(SetVehicleLevel{"VEH3", "noticed"}, 2).refused);
    book.apply(OrderFailed{1, true, "withdrawn", "Etch"}, 3);
    QCOMPARE(book.book().lot("L")->state, LotState::kAwaitingMove);
    QCOMPARE(book.book().station("VEH1")->tooling.position, std::string("Etch"));
    QVERIFY(!book.apply(SetVehicleLevel{"VEH2", "utilized"}, 4).refused);
    QCOMPARE(book.book().lot("L")->state, LotState::kMoving);
    QCOMPARE(book.book().station("VEH2")->order, std::uint64_t{2});
  }

  void moveThatIsWithdrawnByForce_strandsItsLots_untilSomebodySaysWhereTheyAre() {
    PlantBook book(bay(), Policy::kFifo);
    book.apply(ReleaseLots{"A", 1, "L"}, 0);
    QVERIFY(!book.apply(WithdrawMove{1, true, "VEH1 does not answer"}, 1).refused);
    const Lot* const lot = book.book().lot("L");
    QCOMPARE(lot->state, LotState::kHeld);
    QVERIFY(book.apply(ReleaseHold{"L"}, 2).refused.has_value());
    QVERIFY(PlantBook::decode(book.encode()).has_value());
    QVERIFY(book.apply(ResolveLot{"L", false, "seen", "Nowhere"}, 3).refused.has_value());
    QVERIFY(!book.apply(ResolveLot{"L", false, "seen", "Etch"}, 3).refused);
    QCOMPARE(lot->area, std::string("Etch"));
    QCOMPARE(lot->state, LotState::kMoving);  // on to its step, by another vehicle
    QCOMPARE(book.book().station("VEH1")->order, std::uint64_t{1});
    book.apply(OrderDone{1, 4, 5, 0}, 5);
    QCOMPARE(book.book().station("VEH1")->order, std::uint64_t{0});
    QCOMPARE(lot->area, std::string("Etch"));
  }

  void lostVehicle_isTakenOut_onlyWithoutACarrierInItsOrder() {
    PlantBook book(bay(), Policy::kFifo);
    book.apply(ReleaseLots{"A", 1, "L"}, 0);
    QVERIFY(book.apply(SetVehicleLevel{"VEH1", "ignored"}, 1).refused.has_value());
    QVERIFY(book.apply(SetVehicleLevel{"TRK1", "ignored"}, 1).refused.has_value());
    QVERIFY(book.apply(SetVehicleLevel{"VEH1", "absent"}, 1).refused.has_value());
    book.apply(WithdrawMove{1, true, "lost"}, 2);
    QVERIFY(!book.apply(SetVehicleLevel{"VEH1", "ignored"}, 3).refused);
    QVERIFY(book.book().orders.empty());
    QVERIFY(!book.apply(ResolveLot{"L", false, "found", "Coat"}, 4).refused);
    QCOMPARE(book.book().lot("L")->area, std::string("Coat"));  // where its step is done
    QVERIFY(book.book().lot("L")->state != LotState::kMoving);
    QVERIFY(book.apply(OrderDone{1, 4, 5, 0}, 6).repeated);
  }

  void book_withMovesUnderWay_isTheSameAfterItsEncoding() {
    PlantBook book(bay(), Policy::kFifo);
    QVERIFY(!book.apply(ReleaseLots{"A", 6, ""}, 0).refused);
    QCOMPARE(book.book().orders.size(), std::size_t{3});
    const auto copy = PlantBook::decode(book.encode());
    QVERIFY2(copy.has_value(), copy ? "" : copy.error().text.c_str());
    QVERIFY(copy->book() == book.book());
  }
};

QTEST_GUILESS_MAIN(TstMoves)
#include "tst_moves.moc"

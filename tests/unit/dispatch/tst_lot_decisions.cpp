// Goal: what people and measurements decide about a lot is kept, and nothing is lost on the way.
// Method: commands to a plant book whose orders are done at once; every policy on one floor.
#include <QtTest>

#include "platform/base/rng.h"
#include "services/plant_book/plant_book.h"
#include "services/plant_book/types/limits.h"

#include "services/plant_book/rules/rules.h"
#include "unit/stations/mini_fab.h"

using namespace cohort;
using namespace cohort::services::dispatch;

namespace {

/// The Mini-Fab, whose last step measures.
stations::PlantModel measuring_plant() {
  stations::PlantModel model = test::bay();
  for (stations::Recipe& recipe : model.recipes) {
    if (recipe.name == "measure-9") recipe.measures = {"thickness", "nm", 395, 405};
  }
  return model;
}

struct Plant {
  PlantBook book{measuring_plant(), Policy::kFifo};

  Applied apply(const Command& command) { return book.apply(command, book.book().now_ms); }
  const Lot& lot(const std::string& id = "L") const { return *book.book().lot(id); }
  void release() { apply(ReleaseLots{"A", 1, "L"}); }

  /// Does what is ordered until the lot is at the step, or nothing is left to do.
  void work_until(std::uint16_t step, std::optional<double> measured = std::nullopt) {
    while (!book.book().orders.empty() && lot().step != step) {
      const std::uint64_t order = book.book().orders.begin()->first;
      const PlantTime now = book.book().now_ms;
      QVERIFY(!apply(OrderDone{order, now, now, 0, measured}).refused);
    }
    QVERIFY(check_invariants(book.book()).has_value());
  }
  /// Whatever has an order for the lot has not begun.
  void take_back() {
    while (!book.book().orders.empty()) {
      apply(OrderFailed{book.book().orders.begin()->first, true, "down"});
    }
  }
};

std::string refusal(const Applied& applied) {
  return applied.refused ? applied.refused->text : std::string();
}

}  // namespace

class TstLotDecisions : public QObject {
  Q_OBJECT
 private slots:
  void reason_isCountedInCharacters_onceAllHostsKnowThat() {
    const std::vector<std::string> letters{"a", "é", "膜", "𝄞"};
    Rng random(29);
    for (int round = 0; round < 400; ++round) {
      const std::string& letter = letters[random.below(letters.size())];
      const std::size_t count = 1 + random.below(300);
      std::string reason;
      for (std::size_t i = 0; i < count; ++i) reason += letter;
      for (const std::uint32_t level : {kFirstLevel, kNewestLevel}) {
        Plant plant;
        if (level > kFirstLevel) plant.apply(UseLevel{level});
        plant.release();
        const bool fits = level > kFirstLevel
                              ? count <= services::dispatch::limits::kReasonCharacters
                              : reason.size() <= services::dispatch::limits::kReasonBytes;
        const std::string refused = refusal(plant.apply(HoldLot{"L", reason}));
        QVERIFY2(refused.empty() == fits, refused.c_str());
        if (fits) QCOMPARE(plant.lot().holds.front().reason, reason);
        const auto stored = PlantBook::decode(plant.book.encode());
        QVERIFY(stored && stored->digest() == plant.book.digest());
      }
    }
  }

  void lotsName_isOneAsAMesGives_onceAllHostsKnowThat() {
    const auto release = [](Plant& plant, const std::string& name) {
      ReleaseLots lots;
      lots.product = "A";
      lots.lot = name;
      return refusal(plant.apply(lots)).empty();
    };
    Plant plant;
    QVERIFY(!release(plant, "8A12345.01"));
    plant.apply(UseLevel{kNewestLevel});
    for (const char* const name : {"8A12345.01", "2026/07-114", "a/b.c/d", "_-"}) {
      QVERIFY2(release(plant, name), name);
      QVERIFY2(!release(plant, name), "it is there already");
    }
    const std::string long_name(services::dispatch::limits::kNameBytes - 2, 'x');
    QVERIFY(release(plant, "a/" + long_name) && !release(plant, "ab/" + long_name));
    for (const char* const name : {".", "..", "/", "a/", "/a", "a//b", "a./b", "a b", "a+", "ä"}) {
      QVERIFY2(!release(plant, name), name);
    }
  }

  void lotWithTwoHolds_goesOnWhenNoneIsLeft() {
    Plant plant;
    plant.release();
    plant.apply(HoldLot{"L", "first"});
    plant.apply(HoldLot{"L", "second"});
    QCOMPARE(plant.apply(HoldLot{"L", "second"}).refused->code, Errc::kRefused);
    plant.take_back();
    QCOMPARE(hold_text(plant.lot()), std::string("first; second"));
    QVERIFY(refusal(plant.apply(ReleaseHold{"L"})).find("1 (first), 2 (second)") !=
            std::string::npos);
    QVERIFY(!plant.apply(ReleaseHold{"L", 1}).refused);
    QCOMPARE(plant.lot().state, LotState::kHeld);
    QVERIFY(!plant.apply(ReleaseHold{"L"}).refused);
    QVERIFY(plant.lot().state != LotState::kHeld);
  }

  void releaseWithoutANumber_endsTheHoldThatHoldsTheLot() {
    Plant plant;
    plant.apply(UseLevel{2});
    plant.release();
    plant.apply(HoldLot{"L", std::string(250, 'x')});
    plant.apply(HoldLot{"L", "look at it", 5});
    plant.take_back();
    const std::string refused = refusal(plant.apply(ReleaseHold{"L", 7}));
    QVERIFY2(refused.size() < 150, refused.c_str());
    QVERIFY(!plant.apply(ReleaseHold{"L"}).refused);
    QVERIFY(plant.lot().state != LotState::kHeld);
    QCOMPARE(plant.lot().holds.size(), std::size_t{1});
    QCOMPARE(plant.lot().holds.front().reason, std::string("look at it"));
  }

  void holds_atTheLimit_areRefused_automaticOnesAreNot() {
    Plant plant;
    plant.release();
    for (std::size_t i = 0; i < services::dispatch::limits::kHoldsPerLot; ++i) {
      QVERIFY(!plant.apply(HoldLot{"L", "reason " + std::to_string(i)}).refused);
    }
    QCOMPARE(plant.apply(HoldLot{"L", "one more"}).refused->code, Errc::kLimit);
    plant.apply(OrderFailed{plant.lot().order, false, "lost"});
    QVERIFY(hold_text(plant.lot()).find("lost") != std::string::npos);
    QVERIFY(!plant.apply(ResolveLot{"L", false, "it stands there"}).refused);
    QVERIFY(check_invariants(plant.book.book()).has_value());
  }

  void ordersThatPeopleSayWereNotDone_areRemembered_upToTheLimit() {
    Plant plant;
    plant.release();
    const auto lose = [&plant] {
      const std::uint64_t order = plant.lot().order;
      plant.apply(OrderFailed{order, false, "lost"});
      return order;
    };
    const std::uint64_t undone = lose();  // the move to its first step
    QVERIFY(!plant.apply(ResolveLot{"L", false, "it stands there"}).refused);
    QVERIFY((plant.lot().undone == std::vector{undone}));
    plant.apply(Tick{});
    plant.book.apply(Tick{}, plant.book.book().now_ms + services::dispatch::limits::kRetryPause);
    const std::uint64_t elsewhere = lose();
    QVERIFY(!plant.apply(ResolveLot{"L", false, "found", "Etch"}).refused);
    QVERIFY((plant.lot().undone == std::vector{undone, elsewhere}));
    plant.book.apply(Tick{}, plant.book.book().now_ms + services::dispatch::limits::kRetryPause);
    lose();
    QVERIFY(!plant.apply(ResolveLot{"L", false, "it is there", "Coat"}).refused);
    QVERIFY((plant.lot().undone == std::vector{undone, elsewhere}));
    const auto copy = PlantBook::decode(plant.book.encode());
    QVERIFY(copy.has_value());
    QVERIFY(copy->book().lot("L")->undone == plant.lot().undone);
    while (plant.lot().undone.size() < services::dispatch::limits::kUndonePerLot) {
      plant.book.apply(Tick{}, plant.book.book().now_ms + services::dispatch::limits::kRetryPause);
      lose();
      QVERIFY(!plant.apply(ResolveLot{"L", false, "no"}).refused);
    }
    QCOMPARE(plant.lot().undone.front(), undone);
    plant.book.apply(Tick{}, plant.book.book().now_ms + services::dispatch::limits::kRetryPause);
    lose();
    QVERIFY(!plant.apply(ResolveLot{"L", false, "no"}).refused);
    QCOMPARE(plant.lot().undone.size(), services::dispatch::limits::kUndonePerLot);
    QCOMPARE(plant.lot().undone.front(), elsewhere);
    QVERIFY(PlantBook::decode(plant.book.encode()).has_value());
  }

  void holdForALaterStep_beginsThere() {
    Plant plant;
    plant.release();
    QCOMPARE(plant.apply(HoldLot{"L", "inspect", 8}).refused->code, Errc::kInvalidArgument);
    QVERIFY(!plant.apply(HoldLot{"L", "inspect", 3}).refused);
    plant.work_until(99);
    QCOMPARE(plant.lot().step, std::uint16_t{3});
    QCOMPARE(plant.lot().state, LotState::kHeld);
    plant.apply(ReleaseHold{"L"});
    plant.work_until(99, 400);
    QCOMPARE(plant.lot().state, LotState::kFinished);
  }

  void lotSentBack_doesThoseStepsAgain_andOnlyThose() {
    Plant plant;
    plant.release();
    plant.work_until(4);
    plant.apply(HoldLot{"L", "scratch"});
    plant.take_back();
    QVERIFY(refusal(plant.apply(ReworkLot{"L", 4, "again"})).find("is at step 4") !=
            std::string::npos);
    QVERIFY(!plant.apply(ReworkLot{"L", 2, "scratched at the scanner"}).refused);
    QCOMPARE(plant.lot().step, std::uint16_t{2});
    QVERIFY(check_invariants(plant.book.book()).has_value());
    plant.apply(ReleaseHold{"L"});
    QVERIFY((passes_of(plant.book.book(), plant.book.book().orders.begin()->second) ==
             std::vector<std::uint16_t>{1}));
    plant.work_until(99, 400);
    std::vector<std::uint16_t> steps;
    for (const StepRecord& record : plant.lot().history) steps.push_back(record.step);
    QVERIFY((steps == std::vector<std::uint16_t>{1, 2, 3, 2, 3, 4, 5, 6}));
    QCOMPARE(plant.lot().state, LotState::kFinished);
    QVERIFY(PlantBook::decode(plant.book.encode()).has_value());
  }

  void history_withAStepMissingOrTwice_isRefused() {
    Lot lot;
    lot.id = "L";
    lot.step = 3;
    lot.history = {{1, 1, "a", 0, 0, false}, {2, 2, "a", 0, 0, false}};
    QVERIFY(check_history(lot).has_value());
    lot.history.push_back({2, 3, "a", 0, 0, false});
    QVERIFY(!check_history(lot));
    lot.history.back().pass = 1;
    QVERIFY(!check_history(lot));  // the lot itself is on its first pass
    lot.pass = 1;
    QVERIFY(check_history(lot).has_value());
    lot.history.erase(lot.history.begin());
    QVERIFY(!check_history(lot));
  }

  void measurement_outsideItsLimits_holdsTheLot() {
    Plant plant;
    plant.release();
    plant.work_until(6);
    plant.work_until(7, 412.25);
    QCOMPARE(plant.lot().state, LotState::kHeld);
    QCOMPARE(hold_text(plant.lot()), std::string("thickness 412.25 nm is not within 395 to 405"));
    QCOMPARE(plant.lot().history.back().measured.value(), 412.25);
    plant.apply(ReworkLot{"L", 3, "etch again"});
    plant.apply(ReleaseHold{"L"});
    plant.work_until(99, 400);
    QCOMPARE(plant.lot().state, LotState::kFinished);
  }

  void hotLot_overtakes_andAPolicyChoosesAmongTheOthers_data() {
    QTest::addColumn<QString>("policy");
    QTest::addColumn<QString>("first");
    QTest::newRow("fifo") << "fifo" << "old";
    QTest::newRow("last step first") << "last-step-first" << "late";
    QTest::newRow("first step first") << "first-step-first" << "old";
    QTest::newRow("earliest due") << "earliest-due" << "due";
    QTest::newRow("critical ratio") << "critical-ratio" << "due";
    QTest::newRow("shortest remaining") << "shortest-remaining" << "late";
  }
  void hotLot_overtakes_andAPolicyChoosesAmongTheOthers() {
    QFETCH(QString, policy);
    QFETCH(QString, first);
    Book book = PlantBook(test::mini_fab(), *parse<Policy>(policy.toStdString())).book();
    const auto put = [&book](const char* id, std::uint16_t step, PlantTime since, PlantTime due) {
      Lot lot;
      lot.id = id;
      lot.serial = book.active.size() + 1;
      lot.product = "Pa";
      lot.state = LotState::kWaiting;
      lot.step = step;
      lot.since_ms = since;
      lot.due_ms = due;
      book.active.emplace(id, lot);
    };
    constexpr PlantTime kDay = 24 * stations::kPlantHour;
    put("old", 3, 10, 9 * kDay);
    put("due", 3, 20, 1 * kDay);
    put("late", 6, 30, 9 * kDay);
    const auto chosen = [&book] {
      return choose_job(book, Queues(book), *book.station("Me"))->lots.front();
    };
    QCOMPARE(QString::fromStdString(chosen()), first);
    put("hot", 3, 40, 9 * kDay);
    book.active.at("hot").priority = Priority::kHot;
    QCOMPARE(chosen(), std::string("hot"));
  }

  void expeditedLot_keepsWhatIsNotSaid() {
    Plant plant;
    plant.release();
    const PlantTime due = plant.lot().due_ms;
    QVERIFY(due > 0);
    QVERIFY(!plant.apply(ExpediteLot{"L", Priority::kHot, 0}).refused);
    QCOMPARE(plant.lot().due_ms, due);
    QVERIFY(!plant.apply(ExpediteLot{"L", std::nullopt, stations::kPlantHour}).refused);
    QCOMPARE(plant.lot().priority, Priority::kHot);
    QCOMPARE(plant.lot().due_ms, plant.book.book().now_ms + stations::kPlantHour);
    QVERIFY(plant.apply(ExpediteLot{"L", std::nullopt, services::dispatch::limits::kPlanAhead + 1})
                .refused);
  }

  void decisions_asBytes_areTheSameAgain() {
    const std::vector<Command> commands{
        HoldLot{"L", "why", 3},     ReleaseHold{"L", 2},
        ReworkLot{"L", 2, "again"}, ExpediteLot{"L", Priority::kSuperHot, 7},
        ExpediteLot{"L", {}, 0},    ReleaseLots{"A", 1, "L", Priority::kHot},
        OrderDone{1, 2, 3, 0, 4.5},
    };
    for (const Command& command : commands) {
      const Bytes bytes = encode_command(command);
      const auto again = decode_command(bytes);
      QVERIFY(again.has_value());
      QCOMPARE(encode_command(*again), bytes);
    }
  }
};

QTEST_GUILESS_MAIN(TstLotDecisions)
#include "tst_lot_decisions.moc"

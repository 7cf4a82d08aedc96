// Goal: no lot waits longer between two steps than it may: it is not let in where that could not be
// kept, goes first once the time runs, and comes to a hold where it was late all the same.
// Method: the shipped bay (coat to exposure in two hours), commands at told plant times, and whole
// weeks under more load than the bay can take.
#include "services/plant_book/rules/admission.h"
#include "services/plant_book/rules/queue_time.h"

#include <QtTest>

#include "services/planning/forecast/offline_plant.h"
#include "services/plant_book/plant_book.h"
#include "services/plant_book/report.h"
#include "services/plant_book/rules/rules.h"
#include "services/plant_book/rules/wafers.h"
#include "services/plant_book/types/limits.h"
#include "unit/stations/mini_fab.h"

using namespace cohort;
using namespace cohort::services::dispatch;

namespace {

constexpr PlantTime minutes(std::int64_t count) {
  return count * stations::kPlantMinute;
}

/// A book with one lot that has just been coated.
PlantBook coated_at(PlantTime at) {
  PlantBook book(test::bay(), Policy::kFifo);
  book.apply(ReleaseLots{"A", 1, "L"}, 0);
  book.apply(OrderDone{1, 0, minutes(3), 0}, minutes(3));  // moved to the tracks
  book.apply(OrderDone{2, minutes(3), at, 0}, at);
  return book;
}

const Lot& lot_of(const PlantBook& book) {
  return *book.book().lot("L");
}

/// A lot as it stands at a step, put there by hand.
void put(Book& book, const std::string& id, std::uint16_t step, LotState state) {
  Lot lot;
  lot.id = id;
  lot.serial = book.active.size() + 1;
  lot.product = "A";
  lot.wafers = new_wafers(1);
  lot.step = step;
  lot.state = state;
  lot.area = book.model.area_at(book.route_of(lot), step);
  book.active.emplace(id, std::move(lot));
}

}  // namespace

class TstQueueTime : public QObject {
  Q_OBJECT
 private slots:
  void stepDone_startsTheTime_andTheNextStepEndsIt() {
    PlantBook book = coated_at(minutes(40));
    QCOMPARE(lot_of(book).timers.size(), std::size_t{1});
    QCOMPARE(deadline_of(lot_of(book)).value(), minutes(160));
    QCOMPARE(book.next_tick().value(), minutes(136));  // to warn
    book.apply(Tick{}, minutes(136));
    QCOMPARE(book.next_tick().value(), minutes(160) + 1);
    book.apply(OrderDone{3, minutes(40), minutes(140), 0}, minutes(140));
    book.apply(OrderDone{4, minutes(160), minutes(190), 0}, minutes(190));  // begun in time
    QVERIFY(lot_of(book).timers.empty());
    QCOMPARE(lot_of(book).state, LotState::kMoving);
    QCOMPARE(book.book().counters.queue_limits_exceeded, 0u);
  }

  void lotWhoseTimeRunsOut_isWarnedOfOnce_untilItsStepBegins() {
    PlantBook book = coated_at(minutes(40));
    QVERIFY(book.apply(Tick{}, minutes(136) - 1).warned.empty());
    const std::vector<Warning> warning{{Warning::Kind::kQueueTime, "L", 1, 2}};
    QVERIFY(book.apply(Tick{}, minutes(136)).warned == warning);
    const std::string words = why(book, lot_of(book));
    QVERIFY2(
        words.find("over 80 % of the allowed queue time from step S1 to S2") != std::string::npos,
        words.c_str());
    book = *PlantBook::decode(book.encode());
    QVERIFY(book.apply(OrderDone{3, minutes(40), minutes(140), 0}, minutes(140)).warned.empty());
    QCOMPARE(lot_of(book).state, LotState::kReserved);
    QVERIFY(book.apply(OrderStarted{4}, minutes(141)).calmed == warning);
    QVERIFY(why(book, lot_of(book)).find("80 %") == std::string::npos);
    QVERIFY(book.apply(OrderDone{4, minutes(141), minutes(170), 0}, minutes(170)).calmed.empty());
  }

  void lotOnHold_isNotWarnedOf_asLongAsItIs() {
    PlantBook book = coated_at(minutes(40));
    book.apply(OrderDone{3, minutes(40), minutes(50), 0}, minutes(50));
    for (const std::uint64_t scanner : {4u, 5u}) {
      book.apply(OrderFailed{scanner, true, "no link"}, minutes(136));
    }
    const std::vector<Warning> warning{{Warning::Kind::kQueueTime, "L", 1, 2}};
    QVERIFY(book.book().warnings == std::set(warning.begin(), warning.end()));
    QVERIFY(book.apply(HoldLot{"L", "look at it"}, minutes(137)).calmed == warning);
    QVERIFY(book.apply(ReleaseHold{"L"}, minutes(138)).warned == warning);
    QVERIFY(book.apply(CancelLot{"L", "broken"}, minutes(139)).calmed == warning);
  }

  void limitThatThePlantHasNoMore_endsForLotsUnderWay() {
    PlantBook book = coated_at(minutes(40));
    stations::PlantModel model = test::bay();
    for (stations::Route& route : model.routes) route.queue_limits.clear();
    QVERIFY(!book.apply(ChangeModel{model}, minutes(41)).refused);
    QVERIFY(lot_of(book).timers.empty());
  }

  void lotThatWaitsTooLong_comesToAHold() {
    PlantBook book = coated_at(minutes(40));
    book.apply(HoldLot{"L", "look at it"}, minutes(41));
    book.apply(OrderDone{3, minutes(40), minutes(50), 0}, minutes(50));
    book.apply(ReleaseHold{"L"}, minutes(160));
    QCOMPARE(lot_of(book).state, LotState::kReserved);
    for (const std::uint64_t scanner : {4u, 5u}) {
      book.apply(OrderFailed{scanner, true, "no link"}, minutes(160));
    }
    QCOMPARE(lot_of(book).state, LotState::kWaiting);
    const Applied late = book.apply(Tick{}, minutes(160) + 1);
    QVERIFY((late.held == std::vector<std::string>{"L"}));
    QCOMPARE(hold_text(lot_of(book)), std::string("queue time from step 1 to step 2 exceeded"));
    QCOMPARE(book.book().counters.queue_limits_exceeded, 1u);
    QVERIFY(lot_of(book).timers.empty());
  }

  void stepThatBeganTooLate_holdsTheLotAfterwards() {
    PlantBook book = coated_at(minutes(40));
    book.apply(OrderDone{3, minutes(40), minutes(50), 0}, minutes(50));
    book.apply(Tick{}, minutes(170));  // the scanner has it: its word decides
    QCOMPARE(lot_of(book).state, LotState::kReserved);
    book.apply(OrderDone{4, minutes(161), minutes(191), 0}, minutes(191));
    QCOMPARE(lot_of(book).state, LotState::kHeld);
    QCOMPARE(lot_of(book).step, std::uint16_t{3});
  }

  void hold_doesNotRestartTheWaitAtTheGate() {
    PlantBook book(test::bay(), Policy::kFifo);
    book.apply(UseLevel{kNewestLevel}, 0);
    for (const char* track : {"TRK1", "TRK2"}) {
      book.apply(SetStation{track, EquipmentState::kEngineering, "test"}, 0);
    }
    book.apply(ReleaseLots{"A", 1, "L"}, 0);
    book.apply(OrderDone{lot_of(book).order, 0, 0}, 0);
    QVERIFY(!book.apply(HoldLot{"L", "look at it"}, minutes(60)).refused);
    QVERIFY(!book.apply(ReleaseHold{"L"}, minutes(120)).refused);
    QVERIFY(book.queues().expired_waits(services::dispatch::limits::kMaxWait - 1).empty());
    QCOMPARE(book.queues().expired_waits(services::dispatch::limits::kMaxWait).size(), 1U);
  }

  void crowdedWay_isNotEntered_andSaysSo() {
    PlantBook plant(test::bay(), Policy::kFifo);
    Book book = plant.book();
    put(book, "L", 1, LotState::kWaiting);
    QVERIFY(may_enter(book, Queues(book), *book.lot("L")));
    for (int i = 0; i < 12; ++i) put(book, "S" + std::to_string(i), 2, LotState::kWaiting);
    QVERIFY(!may_enter(book, Queues(book), *book.lot("L")));
    QVERIFY(!choose_job(book, Queues(book), *book.station("TRK1")).has_value());
    const QString words = QString::fromStdString(why(PlantBook(book), *book.lot("L")));
    QVERIFY2(words.contains("would exceed its next queue-time limit"), qPrintable(words));
    for (auto& [id, lot] : book.active) {
      if (id != "L") lot.state = LotState::kHeld;
    }
    QVERIFY(may_enter(book, Queues(book), *book.lot("L")));
  }

  void lotWhoseTimeRuns_goesFirst() {
    PlantBook plant(test::bay(), Policy::kLastStepFirst);
    Book book = plant.book();
    put(book, "old", 2, LotState::kWaiting);
    put(book, "urgent", 2, LotState::kWaiting);
    book.active.at("urgent").since_ms = minutes(10);
    book.active.at("urgent").timers = {{1, 2, minutes(100)}};
    QVERIFY((choose_job(book, Queues(book), *book.station("SCN1"))->lots ==
             std::vector<std::string>{"urgent"}));
  }

  void overloadedBay_exceedsNoLimit_andEveryLotGetsOut_data() {
    QTest::addColumn<int>("weekly_lots");
    QTest::newRow("half loaded") << 336;
    QTest::newRow("full") << 640;
    QTest::newRow("far beyond") << 1'000;
  }
  void overloadedBay_exceedsNoLimit_andEveryLotGetsOut() {
    QFETCH(int, weekly_lots);
    services::planning::PlanOptions options;
    options.model = test::bay();
    options.model.products[0].weekly_lots = static_cast<std::uint32_t>(weekly_lots);
    options.model.products[1].weekly_lots = 0;
    options.seed = 3;
    const auto result = services::planning::run_plan(options);
    QVERIFY2(result.has_value(), result ? "" : result.error().text.c_str());
    QCOMPARE(result->report.finished, std::uint64_t(weekly_lots));
    QCOMPARE(result->report.queue_limits_exceeded, 0u);
  }
};

QTEST_GUILESS_MAIN(TstQueueTime)
#include "tst_queue_time.moc"

// Goal: the book does what it is told, refuses the rest with reasons, and counts a result once.
// Method: commands at told plant times; every state and event of the table; random commands.
#include "services/plant_book/plant_book.h"

#include <QtTest>

#include "platform/base/rng.h"
#include "services/plant_book/report.h"
#include "services/plant_book/rules/routes.h"
#include "services/plant_book/types/limits.h"
#include "unit/stations/mini_fab.h"

using namespace cohort;
using namespace cohort::services::dispatch;

namespace {

constexpr PlantTime minutes(std::int64_t count) {
  return count * stations::kPlantMinute;
}

PlantBook empty_book() {
  return PlantBook(test::mini_fab(), Policy::kFifo);
}

OrderDone done_at(std::uint64_t order, PlantTime from, PlantTime to) {
  return {order, from, to, 0};
}

/// Does what the orders say, each in no time, until nothing is left to do at this moment.
void work_off(PlantBook& book, PlantTime at) {
  while (!book.book().orders.empty()) {
    const std::uint64_t order = book.book().orders.begin()->first;
    QVERIFY(!book.apply(done_at(order, at, at), at).refused);
  }
}

const Lot& lot_of(const PlantBook& book, const std::string& id) {
  return *book.book().lot(id);
}

}  // namespace

class TstPlantBook : public QObject {
  Q_OBJECT
 private slots:
  void stateTable_everyPair_isLegalOrEmpty() {
    std::size_t legal = 0;
    for (std::size_t state = 0; state < kLotStates; ++state) {
      for (std::size_t event = 0; event < kLotEvents; ++event) {
        const auto next = next_state(static_cast<LotState>(state), static_cast<LotEvent>(event));
        if (!next) continue;
        ++legal;
        QVERIFY(!is_over(static_cast<LotState>(state)));
      }
    }
    QCOMPARE(legal, std::size_t{24});
  }

  void lot_releasedAlone_goesThroughAllSixStepsInShortBatches() {
    PlantBook book = empty_book();
    const Applied applied = book.apply(ReleaseLots{"Pa", 1, ""}, 0);
    QVERIFY(!applied.refused);
    QVERIFY((applied.released == std::vector<std::string>{"Pa-001"}));
    QCOMPARE(applied.orders.size(), std::size_t{1});
    QCOMPARE(applied.orders[0].kind, OrderKind::kMove);
    QCOMPARE(applied.orders[0].to, std::string("C1"));
    work_off(book, minutes(5));
    const Lot lot = lot_of(book, "Pa-001");
    QCOMPARE(lot.state, LotState::kFinished);
    QCOMPARE(lot.history.size(), std::size_t{6});
    QCOMPARE(book.book().counters.short_batches, 2u);
    QCOMPARE(book.book().counters.orders_done, 13u);
    QVERIFY(book.empty());
  }

  void result_ofAnOrderThatIsOver_countsOnce() {
    PlantBook book = empty_book();
    book.apply(ReleaseLots{"Pa", 1, ""}, 0);
    book.apply(done_at(1, 0, minutes(6)), minutes(6));
    const auto before = book.book();
    const Applied again = book.apply(done_at(1, 0, minutes(6)), minutes(6));
    QVERIFY(again.repeated);
    QVERIFY(!again.refused);
    QCOMPARE(book.book().counters.results_repeated, 1u);
    QCOMPARE(book.book().counters.orders_done, before.counters.orders_done);
    QVERIFY(book.book().active == before.active);
    const Applied unknown = book.apply(done_at(999, 0, 1), minutes(6));
    QCOMPARE(unknown.refused->code, Errc::kInvalidArgument);
    QVERIFY(book.apply(done_at(2, 9, 8), minutes(6)).refused.has_value());
  }

  void orderStarted_once_showsProcessing() {
    PlantBook book = empty_book();
    book.apply(ReleaseLots{"Pb", 1, "hot"}, 0);
    book.apply(done_at(1, 0, 1), 1);
    QCOMPARE(lot_of(book, "hot").state, LotState::kReserved);
    book.apply(OrderStarted{2}, 2);
    QCOMPARE(lot_of(book, "hot").state, LotState::kProcessing);
    QVERIFY(book.apply(OrderStarted{2}, 3).repeated);
    QCOMPARE(lot_of(book, "hot").state, LotState::kProcessing);
  }

  void orderFailed_neverStarted_waitsAndIsOrderedAgainAfterThePause() {
    PlantBook book = empty_book();
    book.apply(ReleaseLots{"Pa", 1, ""}, 0);
    const Applied failed = book.apply(OrderFailed{1, true, "no link"}, 10);
    QVERIFY(failed.orders.empty());
    QCOMPARE(lot_of(book, "Pa-001").state, LotState::kAwaitingMove);
    QCOMPARE(book.next_tick().value(), 10 + services::dispatch::limits::kRetryPause);
    const Applied retried = book.apply(Tick{}, *book.next_tick());
    QCOMPARE(retried.orders.size(), std::size_t{1});
    QCOMPARE(retried.orders[0].id, 2u);
  }

  void orderFailed_outcomeUnknown_holdsTheLots() {
    PlantBook book = empty_book();
    book.apply(ReleaseLots{"Pa", 1, ""}, 0);
    book.apply(done_at(1, 0, 1), 1);
    const Applied failed = book.apply(OrderFailed{2, false, "station lost"}, 2);
    QVERIFY((failed.held == std::vector<std::string>{"Pa-001"}));
    QCOMPARE(lot_of(book, "Pa-001").state, LotState::kHeld);
    QVERIFY(hold_text(lot_of(book, "Pa-001")).find("station lost") != std::string::npos);
    QCOMPARE(book.apply(ReleaseHold{"Pa-001"}, 3).refused->code, Errc::kRefused);
    const PlantTime later = services::dispatch::limits::kRetryPause + 3;
    QVERIFY(!book.apply(ResolveLot{"Pa-001", false, "A. Meier: no resist on it"}, later).refused);
    QCOMPARE(lot_of(book, "Pa-001").state, LotState::kReserved);
    QVERIFY(book.apply(ResolveLot{"Pa-001", false, "again"}, later).refused.has_value());
  }

  void outcomeUnknown_whoSaysDone_letsTheStepCountOnce() {
    PlantBook book = empty_book();
    book.apply(ReleaseLots{"Pa", 1, ""}, 0);
    book.apply(OrderFailed{1, false, "transporter lost"}, 1);  // a move
    QVERIFY(!book.apply(ResolveLot{"Pa-001", true, "it stands at C1"}, 2).refused);
    QCOMPARE(lot_of(book, "Pa-001").area, std::string("C1"));
    const std::uint64_t order = lot_of(book, "Pa-001").order;
    book.apply(OrderFailed{order, false, "furnace lost"}, 3);
    QVERIFY(!book.apply(ResolveLot{"Pa-001", true, "the oxide is there"}, 4).refused);
    QCOMPARE(lot_of(book, "Pa-001").step, std::uint16_t{2});
    QCOMPARE(lot_of(book, "Pa-001").history.size(), std::size_t{1});
    QVERIFY(check_invariants(book.book()).has_value());
  }

  void splitLots_areCountedApart_andScrappedWafersAreGone() {
    PlantBook book = empty_book();
    book.apply(ReleaseLots{"Pa", 1, "L"}, 0);
    QCOMPARE(book.apply(SplitLot{"L", 5, "", "a trial"}, 0).refused->code, Errc::kRefused);
    book.apply(HoldLot{"L", "a trial"}, 0);
    book.apply(done_at(1, 0, 5), 5);
    const Applied split = book.apply(SplitLot{"L", 5, "", "a trial"}, 6);
    QVERIFY((split.released == std::vector<std::string>{"L-1"}));
    QCOMPARE(lot_of(book, "L").wafers.size(), std::size_t{20});
    QCOMPARE(lot_of(book, "L-1").parent, std::string("L"));
    QCOMPARE(book.apply(SplitLot{"L", 20, "", "a trial"}, 6).refused->code, Errc::kInvalidArgument);
    QVERIFY(!book.apply(ScrapWafers{"L-1", 2, "broken"}, 7).refused);
    QCOMPARE(lot_of(book, "L-1").wafers.size(), std::size_t{3});
    QVERIFY(check_invariants(book.book()).has_value());
    QVERIFY(!book.apply(ScrapWafers{"L-1", 0, "broken"}, 8).refused);
    QCOMPARE(lot_of(book, "L-1").state, LotState::kScrapped);
    book.apply(ReleaseHold{"L"}, 9);
    work_off(book, 10);
    QCOMPARE(lot_of(book, "L").state, LotState::kFinished);
  }

  void mergedLots_areOne_withTheSoonerQueueTime() {
    PlantBook book(test::bay(), Policy::kFifo);
    for (const char* name : {"A1", "A2"}) {
      book.apply(ReleaseLots{"A", 1, name}, 0);
      book.apply(HoldLot{name, "later"}, 0);
    }
    while (!book.book().orders.empty()) {
      book.apply(done_at(book.book().orders.begin()->first, 0, 1), 1);
    }
    for (const char* name : {"A1", "A2"}) book.apply(ScrapWafers{name, 13, "a trial"}, 2);
    for (const char* name : {"A1", "A2"}) {
      book.apply(OrderFailed{book.book().counters.orders_created, true, "down"}, 2);
      book.apply(ReleaseHold{name}, 2);
      const std::uint64_t order = lot_of(book, name).order;
      if (order != 0) book.apply(OrderFailed{order, true, "down"}, 2);
    }
    while (!book.book().orders.empty()) {
      book.apply(OrderFailed{book.book().orders.begin()->first, true, "down"}, 2);
    }
    const Applied merged = book.apply(MergeLot{"A1", "A2", "one carrier"}, 3);
    QVERIFY2(!merged.refused, merged.refused ? merged.refused->text.c_str() : "");
    QCOMPARE(lot_of(book, "A2").wafers.size(), std::size_t{24});
    QCOMPARE(lot_of(book, "A1").into, std::string("A2"));
    QCOMPARE(lot_of(book, "A1").state, LotState::kMerged);
    QVERIFY(check_invariants(book.book()).has_value());
  }

  void heldLot_mergesOnlyIntoOneThatIsHeldToo() {
    PlantBook book = empty_book();
    book.apply(ReleaseLots{"Pa", 1, "L"}, 0);
    book.apply(HoldLot{"L", "look at it"}, 0);
    while (!book.book().orders.empty()) {
      book.apply(done_at(book.book().orders.begin()->first, 0, 1), 1);
    }
    book.apply(SplitLot{"L", 5, "", "a trial"}, 2);
    QVERIFY(!book.apply(MergeLot{"L-1", "L", "the trial is over"}, 3).refused);
    QCOMPARE(lot_of(book, "L").state, LotState::kHeld);
    QCOMPARE(hold_text(lot_of(book, "L")), std::string("look at it"));

    book.apply(SplitLot{"L", 5, "M", "a second trial"}, 4);
    book.apply(ReleaseHold{"L"}, 5);
    while (lot_of(book, "L").order != 0) {
      book.apply(OrderFailed{lot_of(book, "L").order, true, "down"}, 5);
    }
    const Applied refused = book.apply(MergeLot{"M", "L", "the trial is over"}, 6);
    QVERIFY(refused.refused);
    QVERIFY(refused.refused->text.contains("is on hold and lot L is not"));
    QCOMPARE(lot_of(book, "M").state, LotState::kHeld);
  }

  void orderFailed_afterItStarted_isNeverTakenAsNothing() {
    PlantBook book = empty_book();
    book.apply(ReleaseLots{"Pa", 1, ""}, 0);
    book.apply(done_at(1, 0, 1), 1);
    book.apply(OrderStarted{2}, 2);
    book.apply(OrderFailed{2, true, "says nothing happened"}, 3);
    QCOMPARE(lot_of(book, "Pa-001").state, LotState::kHeld);
  }

  void hold_duringAnOrder_takesEffectWhenItIsOver() {
    PlantBook book = empty_book();
    book.apply(ReleaseLots{"Pa", 1, ""}, 0);
    QVERIFY(!book.apply(HoldLot{"Pa-001", "look at it"}, 1).refused);
    QCOMPARE(lot_of(book, "Pa-001").state, LotState::kMoving);
    const Applied moved = book.apply(done_at(1, 0, 5), 5);
    QVERIFY((moved.held == std::vector<std::string>{"Pa-001"}));
    QVERIFY(moved.orders.empty());
    QCOMPARE(lot_of(book, "Pa-001").state, LotState::kHeld);
    const Applied released = book.apply(ReleaseHold{"Pa-001"}, 6);
    QCOMPARE(released.orders.size(), std::size_t{1});
    work_off(book, 7);
    QCOMPARE(lot_of(book, "Pa-001").state, LotState::kFinished);
  }

  void commands_illegal_areRefusedWithTheReason() {
    PlantBook book = empty_book();
    book.apply(ReleaseLots{"Pa", 1, "L1"}, 0);
    const auto code = [&book](const Command& command) {
      const Applied applied = book.apply(command, 0);
      return applied.refused ? applied.refused->code : Errc::kOk;
    };
    QCOMPARE(code(ReleaseLots{"Px", 1, ""}), Errc::kInvalidArgument);
    QCOMPARE(code(ReleaseLots{"Pa", 0, ""}), Errc::kInvalidArgument);
    QCOMPARE(code(ReleaseLots{"Pa", services::dispatch::limits::kLotsPerReleaseAtFirst + 1, ""}),
             Errc::kInvalidArgument);
    QCOMPARE(code(ReleaseLots{"Pa", 2, "name"}), Errc::kInvalidArgument);
    QCOMPARE(code(ReleaseLots{"Pa", 1, "bad name"}), Errc::kInvalidArgument);
    QCOMPARE(code(ReleaseLots{"Pa", 1, "L1"}), Errc::kAlreadyExists);
    QCOMPARE(code(ReleasePlan{"month", 0, 0, 0}), Errc::kInvalidArgument);
    QCOMPARE(code(ReleasePlan{"week", 0, services::dispatch::limits::kPlanAhead + 1, 0}),
             Errc::kLimit);
    QCOMPARE(code(HoldLot{"nobody", "why"}), Errc::kInvalidArgument);
    QCOMPARE(code(HoldLot{"L1", ""}), Errc::kInvalidArgument);
    QCOMPARE(code(ReleaseHold{"L1"}), Errc::kRefused);
    QCOMPARE(code(CancelLot{"L1", "it moves"}), Errc::kRefused);
    QCOMPARE(code(SetPolicy{"random"}), Errc::kInvalidArgument);
    QCOMPARE(code(HoldLot{"L1", "why"}), Errc::kOk);
    QCOMPARE(code(HoldLot{"L1", "why"}), Errc::kRefused);
    QCOMPARE(code(ReleaseLots{"Pa", services::dispatch::limits::kLotsPerReleaseAtFirst, ""}),
             Errc::kOk);
    work_off(book, 1);
    QCOMPARE(code(ReleaseHold{"Pa-001"}), Errc::kRefused);  // finished
    QCOMPARE(code(CancelLot{"L1", "enough"}), Errc::kOk);
    QCOMPARE(lot_of(book, "L1").state, LotState::kCancelled);
    QCOMPARE(code(CancelLot{"L1", "enough"}), Errc::kRefused);
  }

  void largeModel_needsLevel4() {
    PlantBook book = empty_book();
    ChangeModel change{book.book().model};
    auto& all = change.model.stations;
    while (all.size() < 64) all.push_back({"X" + std::to_string(all.size()), 0});
    QCOMPARE(level_of(change), 1U);
    all.push_back({"last", 0});
    QCOMPARE(level_of(change), 4U);
    book.apply(UseLevel{3}, 0);
    QVERIFY(!check_model_supported(book.book(), change.model));
    QVERIFY(book.apply(change, 0).refused);
    book.apply(UseLevel{4}, 0);
    QVERIFY(check_model_supported(book.book(), change.model));
    QVERIFY(!book.apply(change, 0).refused);
  }

  void lots_atTheLimit_areTakenAndOneMoreIsRefused_data() {
    QTest::addColumn<uint>("level");
    QTest::addColumn<uint>("limit");
    QTest::newRow("level 1") << 1U << 2000U;
    QTest::newRow("level 3") << 3U << 2000U;
    QTest::newRow("level 4") << 4U << 20000U;
  }
  void lots_atTheLimit_areTakenAndOneMoreIsRefused() {
    QFETCH(uint, level);
    QFETCH(uint, limit);
    PlantBook book = empty_book();
    book.apply(UseLevel{level}, 0);
    for (std::size_t lots = 0; lots < limit;
         lots += services::dispatch::limits::kLotsPerReleaseAtFirst) {
      QVERIFY(
          !book.apply(ReleaseLots{"Pa", services::dispatch::limits::kLotsPerReleaseAtFirst, ""}, 0)
               .refused);
    }
    const auto before = book.book().active;
    QCOMPARE(before.size(), limit);
    QVERIFY(PlantBook::decode(book.encode()).has_value());
    const Applied one_more = book.apply(ReleaseLots{"Pa", 1, ""}, 0);
    QCOMPARE(one_more.refused->code, Errc::kLimit);
    QCOMPARE(book.apply(ReleasePlan{}, 0).refused->code, Errc::kLimit);
    QVERIFY(book.book().active == before);
    const auto transferred = PlantBook::decode(book.encode());
    QVERIFY(transferred.has_value());
    QCOMPARE(transferred->digest(), book.digest());
  }

  void plan_ofAWeek_releasesEvenlyAndNamesDoNotClash() {
    PlantBook book = empty_book();
    book.apply(ReleaseLots{"TW", 1, "TW-001"}, 0);
    QCOMPARE(book.apply(ReleasePlan{}, 0).planned, test::mini_fab().weekly_lots());
    QCOMPARE(book.book().counters.lots_released, 2u);
    QCOMPARE(book.next_tick().value(), minutes(120));
    std::map<std::string, std::uint32_t> of_product;
    std::vector<PlantTime> tw_times;
    for (const PlannedLot& planned : book.book().plan) {
      ++of_product[planned.product];
      if (planned.product == "TW") tw_times.push_back(planned.at_ms);
      QVERIFY(planned.lot != "TW-001");
    }
    QCOMPARE(of_product["Pb"], 30u);
    QCOMPARE(of_product["TW"], 3u);
    QVERIFY(tw_times[1] - tw_times[0] > 50 * stations::kPlantHour);
    QVERIFY(tw_times[2] - tw_times[1] > 50 * stations::kPlantHour);
    const std::string last = book.book().plan.back().lot;
    QVERIFY(!book.apply(CancelLot{last, "not needed"}, 0).refused);
    QCOMPARE(book.book().plan.size(), std::size_t{82});
  }

  void time_before_theBooks_isTakenAsTheBooks() {
    PlantBook book = empty_book();
    book.apply(ReleaseLots{"Pa", 1, ""}, 1'000);
    book.apply(ReleaseLots{"Pa", 1, ""}, 10);
    QCOMPARE(lot_of(book, "Pa-002").released_ms, 1'000);
  }

  void why_everyState_isTold() {
    PlantBook book = empty_book();
    book.apply(ReleasePlan{}, 0);
    const auto words = [&book](const std::string& id) {
      return QString::fromStdString(why(book, lot_of(book, id)));
    };
    const std::string first = book.book().active.begin()->first;
    QVERIFY(words(first).contains("is in transit from Source to C1 on T1"));
    book.apply(done_at(1, 0, minutes(6)), minutes(6));
    QVERIFY2(words(first).contains("is waiting for a batch of 3: 1 waiting, 83 more expected"),
             qPrintable(words(first)));
    book.apply(HoldLot{first, "dust"}, minutes(7));
    QVERIFY(words(first).contains("has been on hold since 0 d 00:07: dust"));
    book.apply(CancelLot{first, "scrapped"}, minutes(8));
    QVERIFY(words(first).contains("was cancelled at 0 d 00:08: scrapped"));
  }

  void commands_random_keepTheInvariantsAndTheDigest() {
    for (std::uint64_t seed = 1; seed <= 25; ++seed) {
      PlantBook left = empty_book();
      PlantBook right = empty_book();
      Rng random(seed);
      PlantTime now = 0;
      std::size_t refused = 0;
      for (int round = 0; round < 600; ++round) {
        now += static_cast<PlantTime>(random.below(minutes(40)));
        const Command command = random_command(random, left.book(), now);
        const auto sent = decode_command(encode_command(command));
        QVERIFY(sent.has_value());
        if (left.apply(command, now).refused) ++refused;
        right.apply(*sent, now);
        const auto sound = check_invariants(left.book());
        QVERIFY2(sound.has_value(), sound ? "" : sound.error().text.c_str());
        if (round == 300) {
          auto transferred = PlantBook::decode(right.encode());
          QVERIFY(transferred.has_value());
          right = std::move(*transferred);
        }
      }
      QCOMPARE(left.digest(), right.digest());
      QVERIFY(left.book() == right.book());
      QVERIFY(refused > 10);
      QVERIFY(left.book().counters.orders_done > 100);
    }
  }

  void bytes_truncatedOrDamaged_areRefused() {
    PlantBook book = empty_book();
    book.apply(ReleasePlan{}, 0);
    for (PlantTime at = 0; at < minutes(3'000); at += minutes(60)) {
      book.apply(Tick{}, at);
      if (!book.book().orders.empty()) {
        book.apply(done_at(book.book().orders.begin()->first, at, at), at);
      }
    }
    const Bytes whole = book.encode();
    for (std::size_t size = 0; size < whole.size(); size += 7) {
      QVERIFY(!PlantBook::decode(ByteView(whole.data(), size)).has_value());
    }
    Rng random(3);
    for (int round = 0; round < 2'000; ++round) {
      Bytes damaged = whole;
      damaged[random.below(damaged.size())] ^= static_cast<std::uint8_t>(1 + random.below(255));
      const auto decoded = PlantBook::decode(damaged);
      if (decoded) QVERIFY(check_invariants(decoded->book()).has_value());
    }
  }

 private:
  static std::string random_lot(Rng& random, const Book& book) {
    if (book.active.empty() || random.chance(0.1)) return "nobody";
    auto it = book.active.begin();
    std::advance(it, static_cast<std::ptrdiff_t>(random.below(book.active.size())));
    return it->first;
  }
  static std::uint64_t random_order(Rng& random, const Book& book) {
    if (book.orders.empty() || random.chance(0.1)) return random.below(200);
    auto it = book.orders.begin();
    std::advance(it, static_cast<std::ptrdiff_t>(random.below(book.orders.size())));
    return it->first;
  }
  static Command random_command(Rng& random, const Book& book, PlantTime now) {
    static const std::array<const char*, 4> products{"Pa", "Pb", "TW", "Px"};
    switch (random.below(21)) {
      case 20:  // mostly released: lots have to get on
        return SetRecipe{book.model.recipes[random.below(book.model.recipes.size())].name,
                         random.chance(0.8) ? RecipeState::kReleased : RecipeState::kOnHold,
                         "because"};
      case 17:
        return SplitLot{random_lot(random, book), 1 + static_cast<std::uint32_t>(random.below(9)),
                        "", "because"};
      case 18:
        return MergeLot{random_lot(random, book), random_lot(random, book), "because"};
      case 19:
        return ScrapWafers{random_lot(random, book), static_cast<std::uint32_t>(random.below(9)),
                           "because"};
      case 16:
        return ResolveLot{random_lot(random, book), random.chance(0.5), "because"};
      case 0:
        return HoldLot{random_lot(random, book), "because"};
      case 1:
        return ReleaseHold{random_lot(random, book)};
      case 2:
        return CancelLot{random_lot(random, book), "because"};
      case 3:
        return SetPolicy{random.chance(0.5) ? "least-setup" : "last-step-first"};
      case 4:
      case 5:
        return ReleaseLots{products[random.below(4)], static_cast<std::uint32_t>(random.below(3)),
                           ""};
      case 6:
        return OrderFailed{random_order(random, book), random.chance(0.7), "failed"};
      case 7:
        return OrderStarted{random_order(random, book)};
      case 8:
        return Tick{};
      default:
        return done_at(random_order(random, book),
                       std::max<PlantTime>(0, now - static_cast<PlantTime>(random.below(1'000))),
                       now);
    }
  }
};

QTEST_GUILESS_MAIN(TstPlantBook)
#include "tst_plant_book.moc"

// Goal: people are told before a command what it would lead to, and nothing happens by the
// question. Method: commands on a book of the Mini-Fab, held against what they then do.
#include "services/plant_book/consequence.h"

#include <QtTest>

#include "unit/stations/mini_fab.h"

using namespace cohort;
using namespace cohort::services::dispatch;

namespace {

PlantBook book_with_lots(std::uint32_t count = 4) {
  PlantBook book(test::mini_fab(), Policy::kFifo);
  ReleaseLots release;
  release.product = "Pa";
  release.count = count;
  book.apply(release, 60'000);
  return book;
}

std::string foresee(const PlantBook& book, const Command& command) {
  const auto line = consequence_of(book, command, 60'000);
  return line ? *line : "refused: " + line.error().text;
}

}  // namespace

class TstConsequence : public QObject {
  Q_OBJECT
 private slots:
  void command_isForeseen_andNothingHappens() {
    const PlantBook book = book_with_lots();
    const std::uint64_t digest = book.digest();
    const std::string lot = book.book().active.rbegin()->first;  // nobody moves it yet
    HoldLot hold;
    hold.lot = lot;
    hold.reason = "look";
    const std::string held = foresee(book, hold);
    QVERIFY2(held.starts_with("lot " + lot + " will be held before step S1 (drive-in); "),
             held.c_str());
    QVERIFY2(held.ends_with("no immediate change for 3 other lots"), held.c_str());
    CancelLot cancel;
    cancel.lot = lot;
    cancel.reason = "look";
    const std::string cancelled = foresee(book, cancel);
    QVERIFY2(cancelled.starts_with("lot " + lot + " will be closed (cancelled)"),
             cancelled.c_str());
    cancel.lot = "nobody";
    QVERIFY(foresee(book, cancel).starts_with("refused: "));
    QCOMPARE(book.digest(), digest);
  }

  void preview_omitsOtherLots_ifThereAreNone() {
    const PlantBook book = book_with_lots(1);
    HoldLot hold;
    hold.lot = book.book().active.begin()->first;
    hold.reason = "particles";
    const std::string held = foresee(book, hold);
    QVERIFY2(held.contains("will be held") && !held.contains("other lots"), held.c_str());
    QCOMPARE(foresee(PlantBook(test::mini_fab(), Policy::kFifo), Tick{}), "no immediate change");
  }

  void lot_hasMovedOn_whereItMatters() {
    Lot lot;
    lot.state = LotState::kMoving;
    lot.step = 3;
    QCOMPARE(place_of(lot), std::string("moving at S3"));
    QVERIFY(!has_moved_on(lot, "waiting at S3"));
    QVERIFY(has_moved_on(lot, "waiting at S2"));
    QVERIFY(has_moved_on(lot, "processing at S3"));
    QVERIFY(has_moved_on(lot, "held at S3"));
    QVERIFY(has_moved_on(lot, "nonsense"));
    lot.state = LotState::kFinished;
    QVERIFY(has_moved_on(lot, "waiting at S3"));
    QVERIFY(!has_moved_on(lot, "finished"));
  }
};

QTEST_GUILESS_MAIN(TstConsequence)
#include "tst_consequence.moc"

// Goal: a running plant takes a changed model, unless a lot or an order would lose its place.
// Method: the shipped Mini-Fab with a lot in it; models with one change each.
#include "services/dispatch/rules/model_change.h"

#include <QtTest>

#include "services/dispatch/plant_book.h"
#include "unit/stations/mini_fab.h"

using namespace cohort;
using namespace cohort::services::dispatch;

namespace {

PlantBook busy_book() {
  PlantBook book(test::mini_fab(), Policy::kFifo);
  book.apply(ReleaseLots{"Pa", 1, "L"}, 0);
  book.apply(OrderDone{1, 0, 1, 0}, 1);  // in diffusion; order 2 is at a furnace
  return book;
}

}  // namespace

class TstModelChange : public QObject {
  Q_OBJECT
 private slots:
  void newStationAndRecipeTime_areTakenInPlace() {
    PlantBook book = busy_book();
    const std::string working = book.book().orders.at(2).station;
    stations::PlantModel model = test::mini_fab();
    model.stations.insert(model.stations.begin(), {"New", model.station("Me")->family});
    model.recipes.front().process_ms += 1;
    const auto sent = decode_command(encode_command(ChangeModel{model}));
    QVERIFY(sent.has_value());
    QVERIFY(!book.apply(*sent, 2).refused);
    QVERIFY(book.book().model == model);
    QCOMPARE(book.book().station(working)->order, std::uint64_t{2});
    QCOMPARE(book.book().stations[0].name, std::string("New"));
    QVERIFY(check_invariants(book.book()).has_value());
    QVERIFY(!book.apply(OrderDone{2, 1, 9, 0}, 9).refused);
  }

  void whatIsInUse_cannotGo_data() {
    QTest::addColumn<int>("loss");
    QTest::newRow("the lot's product") << 0;
    QTest::newRow("the station at work") << 1;
    QTest::newRow("the lot's area") << 2;
    QTest::newRow("soundness") << 3;
  }
  void whatIsInUse_cannotGo() {
    QFETCH(int, loss);
    PlantBook book = busy_book();
    const Book before = book.book();
    stations::PlantModel model = test::mini_fab();
    if (loss == 0) model.products.erase(model.products.begin());
    if (loss == 1) {
      std::erase_if(model.stations, [&](const stations::Station& station) {
        return station.name == before.orders.at(2).station;
      });
    }
    if (loss == 2) model.layout.areas[1] = "Elsewhere";
    if (loss == 3) model.routes.clear();
    const Applied applied = book.apply(ChangeModel{model}, 1);
    QVERIFY(applied.refused.has_value());
    QVERIFY(!applied.refused->text.empty());
    QVERIFY(book.book().model == before.model);
  }

  void lotUnderWay_keepsItsDestination() {
    PlantBook book(test::mini_fab(), Policy::kFifo);
    book.apply(ReleaseLots{"Pa", 1, "L"}, 0);
    const Order move = book.book().orders.at(1);
    stations::PlantModel model = test::mini_fab();
    model.families[book.book().recipe_of(*book.book().lot("L")).family].area = 2;
    QVERIFY(model.layout.areas[2] != move.to);
    QVERIFY(book.apply(ChangeModel{model}, 1).refused.has_value());
    book.apply(OrderFailed{1, false, "lost"}, 2);  // it may be there
    QVERIFY(book.apply(ChangeModel{model}, 3).refused.has_value());
    book.apply(ResolveLot{"L", false, "it is not"}, 4);
    book.apply(HoldLot{"L", "rebuilding"}, 4);
    book.apply(OrderFailed{2, true, "no link"}, 4);
    QVERIFY(!book.apply(ChangeModel{model}, 5).refused);
  }
};

QTEST_GUILESS_MAIN(TstModelChange)
#include "tst_model_change.moc"

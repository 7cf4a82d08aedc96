// Goal: a running plant takes a changed model, unless a lot or an order would lose its place.
// Its preview lists the differences.
// Method: the shipped Mini-Fab with a lot in it; models with one change each.
#include "services/plant_book/rules/model_change.h"

#include <QtTest>

#include "services/plant_book/plant_book.h"
#include "stations/model/model_differences.h"
#include "unit/dispatch/random_edits.h"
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

QString differences(const stations::PlantModel& before, const stations::PlantModel& after) {
  QStringList lines;
  for (const std::string& line : stations::describe_differences(before, after)) {
    lines += QString::fromStdString(line);
  }
  return lines.join(u'\n');
}

/// Returns a model with one route that alternates between the recipes "a" and "b".
stations::PlantModel alternating_model(std::size_t steps) {
  stations::PlantModel model = test::mini_fab();
  model.recipes.resize(3);
  model.recipes[0].name = "a";
  model.recipes[1].name = "b";
  model.recipes[2].name = "c";
  model.routes = {{"main", {}, {}}};
  for (std::size_t step = 0; step < steps; ++step) model.routes[0].steps.push_back(step % 2);
  model.products = {{"P", 0}};
  return model;
}

}  // namespace

class TstModelChange : public QObject {
  Q_OBJECT
 private slots:
  void differences_nameTheOldAndTheNewValue() {
    stations::PlantModel before = alternating_model(2);
    before.recipes[0].measures = {"CD", "nm", 390, 410};
    stations::PlantModel after = before;
    QCOMPARE(differences(before, after), QString());
    after.recipes[0].measures = {"CD", "nm", 380, 420};
    after.recipes.pop_back();
    after.products.push_back({"Q", 0, 5});
    QCOMPARE(differences(before, after),
             u"recipe a: lower limit changed from 390 nm to 380 nm\n"
             u"recipe a: upper limit changed from 410 nm to 420 nm\n"
             u"recipe c removed\n"
             u"product Q added: route main; weekly starts 5");
  }

  void insertedStep_isOneDifference_ifTheRulesMoveWithTheirSteps() {
    stations::PlantModel before = alternating_model(200);
    before.routes[0].step_rules[150].sampling_ppm = 500'000;
    before.routes[0].queue_limits = {{101, 102, stations::kPlantHour}};
    stations::PlantModel after = before;
    after.routes[0].steps.insert(after.routes[0].steps.begin() + 4, 2);
    after.routes[0].step_rules = {{151, before.routes[0].rule_at(150)}};
    after.routes[0].queue_limits = {{102, 103, stations::kPlantHour}};
    QCOMPARE(differences(before, after), u"route main: step 5 (c) added");
    QCOMPARE(differences(after, before), u"route main: former step 5 (c) removed");
    after.routes[0].step_rules = before.routes[0].step_rules;
    QCOMPARE(differences(before, after),
             u"route main: step 5 (c) added\n"
             u"route main: sampling rate of step 151 (b) removed (was 50 %)\n"
             u"route main: sampling rate of step 150 (a) set to 50 %");
  }

  void reorderedEntries_areOneDifference() {
    stations::PlantModel after = test::mini_fab();
    std::ranges::reverse(after.products);
    QCOMPARE(differences(test::mini_fab(), after),
             u"the same settings are listed in a different order");
  }

  void randomEdits_areNeverTakenForAReordering() {
    test::RandomEdits edits(1);
    int compared = 0;
    for (int round = 0; round < 4'000; ++round) {
      const stations::PlantModel& before = test::bay();
      const stations::PlantModel after =
          round % 2 == 0 ? edits.edit(before) : edits.edit_process_rules(before);
      if (after == before || !stations::check_model(after)) continue;
      // A rule with only default values has no effect, and neither has the order of stations.
      stations::PlantModel normalized = after;
      for (stations::Route& route : normalized.routes) {
        std::erase_if(route.step_rules,
                      [](const auto& rule) { return rule.second == stations::StepRule(); });
      }
      if (std::ranges::is_permutation(after.stations, before.stations)) {
        normalized.stations = before.stations;
      }
      if (normalized == before) continue;
      ++compared;
      QVERIFY2(!differences(before, after).contains(u"different order"), QByteArray::number(round));
    }
    QVERIFY(compared > 500);
  }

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

// Goal: no lot is coated from a wrong, cold, expired or empty bottle, nor exposed with a reticle
// that is elsewhere or due for inspection; wafers and carriers are where the book says. Method: a
// bay with two tracks, resist and reticles; orders are done at once.
#include "services/plant_book/rules/materials.h"

#include <QtTest>

#include "services/plant_book/plant_book.h"
#include "services/plant_book/report.h"
#include "services/plant_book/rules/wafers.h"
#include "services/plant_book/types/limits.h"
#include "unit/stations/mini_fab.h"

using namespace cohort;
using namespace cohort::services::dispatch;

namespace {

constexpr PlantTime kHour = stations::kPlantHour;
constexpr std::int64_t kWafer = 2'000;  ///< microlitres
constexpr std::int64_t kLot = 25 * kWafer;
constexpr std::int64_t kDummies = 2 * kWafer;

std::size_t place_of(const auto& list, std::string_view name) {
  for (std::size_t place = 0; place < list.size(); ++place) {
    if (list[place].name == name) return place;
  }
  qFatal("there is no such part");
}

/// One bottle for two lots at TRK1, one reticle for three lots.
stations::PlantModel lithography() {
  stations::PlantModel model = test::bay();
  const std::size_t coat = place_of(model.recipes, "coat-12");
  const std::size_t expose = place_of(model.recipes, "expose-m1");
  const std::size_t track = place_of(model.stations, "TRK1");
  model.resists = {{"AR", {coat}, kWafer, 8 * kHour, {{"first", track, 2 * kLot + kDummies}}}};
  model.reticles = {{"M1", {expose}, 3}};
  return model;
}

struct Plant {
  PlantBook book{lithography(), Policy::kFifo};
  PlantTime now = 0;

  Applied apply(const Command& command) { return book.apply(command, now); }
  const Lot& lot(const std::string& id) const { return *book.book().lot(id); }
  void release(const std::string& id) { apply(ReleaseLots{"A", 1, id}); }
  /// Does what is ordered until nothing is.
  void work_off() {
    while (!book.book().orders.empty()) {
      const Applied done = apply(OrderDone{book.book().orders.begin()->first, now, now});
      QVERIFY2(!done.refused, done.refused ? done.refused->text.c_str() : "");
    }
    QVERIFY2(check_invariants(book.book()).has_value(), "the book's invariants");
  }
  std::string why_not(const std::string& id) const { return why(book, lot(id)); }
  bool says(const std::string& id, const char* words) const {
    return why_not(id).find(words) != std::string::npos;
  }
};

}  // namespace

class TstMaterials : public QObject {
  Q_OBJECT
 private slots:
  void emptyBottle_letsNoLotBegin_untilAWarmOneStandsThere() {
    Plant plant;
    for (const char* lot : {"A1", "A2", "A3"}) plant.release(lot);
    plant.work_off();
    QCOMPARE(plant.lot("A2").state, LotState::kFinished);
    QCOMPARE(plant.lot("A3").step, std::uint16_t{1});
    QVERIFY2(plant.says("A3", "bottle first has only 0 ml left"), plant.why_not("A3").c_str());
    QVERIFY2(plant.says("A3", "TRK2 cannot begin: no bottle of AR is loaded"),
             plant.why_not("A3").c_str());

    QVERIFY(!plant.apply(AddBottle{"second", "AR", 10 * kLot, 100 * kHour}).refused);
    QVERIFY(plant.apply(PlaceBottle{"second", "SCN1"}).refused);
    QVERIFY(!plant.apply(PlaceBottle{"second", "TRK2"}).refused);
    QVERIFY2(plant.says("A3", "bottle second is warming up until"), plant.why_not("A3").c_str());
    plant.now = 8 * kHour;
    plant.apply(Tick{});
    plant.work_off();
    QCOMPARE(plant.lot("A3").state, LotState::kFinished);
    QCOMPARE(plant.book.book().bottles.at("second").left_microlitres, 9 * kLot - kDummies);
  }

  void expiredBottle_isNotOpened_andNotPlaced() {
    Plant plant;
    plant.apply(PlaceBottle{"first", ""});
    QCOMPARE(plant.apply(AddBottle{"first", "AR", kLot, 0}).refused->code, Errc::kAlreadyExists);
    plant.apply(AddBottle{"old", "AR", 10 * kLot, 9 * kHour});
    plant.apply(PlaceBottle{"old", "TRK1"});
    plant.now = 9 * kHour;
    plant.release("A1");
    plant.work_off();
    QVERIFY2(plant.says("A1", "bottle old has expired"), plant.why_not("A1").c_str());
    QCOMPARE(plant.apply(PlaceBottle{"old", "TRK2"}).refused->code, Errc::kRefused);
  }

  void bottleThatExpiresFirst_isOpenedFirst() {
    Plant plant;
    plant.apply(UseLevel{kNewestLevel});
    for (const auto& [name, hours] : {std::pair("a", 90), {"b", 0}, {"m", 50}, {"z", 70}}) {
      QVERIFY(!plant.apply(AddBottle{name, "AR", 10 * kLot, hours * kHour}).refused);
      QVERIFY(!plant.apply(PlaceBottle{name, "TRK1"}).refused);
    }
    plant.now = 8 * kHour;
    plant.release("A1");
    plant.apply(OrderDone{plant.lot("A1").order, plant.now, plant.now});
    QCOMPARE(plant.book.book().orders.at(plant.lot("A1").order).supplies.bottle, "m");
  }

  void quarantine_outlastsTheJobThatMakesAnInspectionDue() {
    stations::PlantModel model = lithography();
    model.reticles.front().lots_between_inspections = 1;
    Plant plant{PlantBook(model, Policy::kFifo)};
    plant.apply(UseLevel{kNewestLevel});
    plant.release("A1");
    for (int order = 0; order < 3; ++order) plant.apply(OrderDone{plant.lot("A1").order, 0, 0});
    const std::uint64_t exposure = plant.lot("A1").order;
    plant.apply(OrderStarted{exposure});
    QVERIFY(!plant.apply(DecideReticle{"M1", false, "haze"}).refused);
    plant.apply(OrderDone{exposure, 0, 0});
    QCOMPARE(plant.book.book().reticles.front().lots, 1U);
    QCOMPARE(plant.book.book().reticles.front().state, ReticleState::kQuarantined);
  }

  void orderThatNeverStarted_givesTheResistBack() {
    Plant plant;
    plant.release("A1");
    plant.apply(OrderDone{1, 0, 0});
    const std::uint64_t order = plant.lot("A1").order;
    QCOMPARE(plant.book.book().orders.at(order).supplies.bottle, std::string("first"));
    QCOMPARE(plant.apply(PlaceBottle{"first", ""}).refused->code, Errc::kRefused);
    QCOMPARE(plant.book.book().bottles.at("first").left_microlitres, kLot);
    plant.apply(OrderFailed{order, true, "no link"});
    QCOMPARE(plant.book.book().bottles.at("first").left_microlitres, 2 * kLot + kDummies);
  }

  void reticle_isAtOneScannerAtATime_andInspectedInTime() {
    Plant plant;
    plant.apply(AddBottle{"big", "AR", 100 * kLot, 0});
    plant.apply(PlaceBottle{"big", "TRK1"});
    plant.now = 8 * kHour;
    for (const char* lot : {"A1", "A2", "A3", "A4"}) plant.release(lot);
    const auto exposes = [&plant] {
      return std::ranges::count_if(plant.book.book().orders, [](const auto& entry) {
        return entry.second.supplies.reticle == "M1";
      });
    };
    while (!plant.book.book().orders.empty()) {
      QVERIFY(exposes() <= 1);
      plant.apply(OrderDone{plant.book.book().orders.begin()->first, plant.now, plant.now});
    }
    QVERIFY(plant.lot("A3").step > 2);
    QVERIFY2(plant.says("A4", "reticle M1 is inspection-due"), plant.why_not("A4").c_str());
    plant.apply(DecideReticle{"M1", false, "haze"});
    QVERIFY(plant.says("A4", "reticle M1 is quarantined"));
    plant.apply(DecideReticle{"M1", true, "cleaned"});
    plant.work_off();
    QCOMPARE(plant.lot("A4").state, LotState::kFinished);
    QVERIFY(PlantBook::decode(plant.book.encode()).has_value());
  }

  void wafers_keepTheirNames_whereverTheyGo() {
    Plant plant;
    plant.release("A1");
    plant.apply(HoldLot{"A1", "trial"});
    plant.apply(OrderFailed{1, true, "no link"});
    QVERIFY(plant.apply(SplitLot{"A1", 0, "X", "trial", {3, 3}}).refused);
    QVERIFY(plant.apply(SplitLot{"A1", 0, "X", "trial", {26}}).refused);
    QCOMPARE(plant.lot("A1").wafers.size(), std::size_t{25});
    QVERIFY(!plant.apply(SplitLot{"A1", 0, "X", "trial", {3, 7}}).refused);
    QVERIFY(plant.lot("X").carrier != plant.lot("A1").carrier);
    QCOMPARE(wafer_name(plant.book.book(), plant.lot("X").wafers[1]), std::string("A1.07"));
    QVERIFY(!plant.apply(ScrapWafers{"A1", 0, "broken", {1}}).refused);
    QVERIFY(!plant.apply(MergeLot{"X", "A1", "over"}).refused);
    QVERIFY2(check_invariants(plant.book.book()).has_value(), "the book's invariants");
    std::set<std::string> names;
    for (const Wafer& wafer : plant.lot("A1").wafers) {
      names.insert(wafer_name(plant.book.book(), wafer));
    }
    QCOMPARE(names.size(), std::size_t{24});
    QVERIFY(!names.contains("A1.01") && names.contains("A1.07"));
  }

  void carriers_areUsedAgain() {
    Plant plant;
    plant.apply(PlaceBottle{"first", ""});
    for (int round = 0; round < 5; ++round) {
      plant.release("L" + std::to_string(round));
      plant.apply(HoldLot{"L" + std::to_string(round), "not needed"});
      plant.apply(OrderFailed{plant.book.book().counters.orders_created, true, "no link"});
      QVERIFY(!plant.apply(CancelLot{"L" + std::to_string(round), "not needed"}).refused);
      plant.now += kHour;
    }
    QCOMPARE(plant.book.book().counters.carriers, 1u);
  }
};

QTEST_GUILESS_MAIN(TstMaterials)
#include "tst_materials.moc"

// Goal: verify the rules for names, model edits, merges, materials and waiting that differ between
// plant levels 3 and 4.
// Method: run each test case at both levels in a small plant.
#include <QtTest>

#include "services/plant_book/plant_book.h"
#include "services/plant_book/report.h"
#include "services/plant_book/rules/obstacles.h"
#include "services/plant_book/rules/stalls.h"
#include "services/plant_book/state/book_codec.h"

using namespace cohort;
using namespace cohort::services::dispatch;

namespace {

constexpr PlantTime kHour = stations::kPlantHour;
/// Indices of the families, and of the first four recipes.
enum Part : std::uint8_t { kTrack, kScanner, kEtcher, kFurnace, kHoist, kStocker };

stations::PlantModel cell(std::vector<std::size_t> steps) {
  using Kind = stations::EquipmentKind;
  stations::PlantModel model;
  model.layout = {{"In", "Bay", "Out"}, {{0, 1, 0, false, ""}, {1, 2, 0, false, ""}}};
  for (const Kind kind : {Kind::kTrack, Kind::kScanner, Kind::kEtcher, Kind::kFurnace,
                          Kind::kTransferController, Kind::kStocker}) {
    stations::Family& family = model.families.emplace_back();
    family.name = stations::to_string(kind);
    family.kind = kind;
    family.area = 1;
  }
  model.families[kFurnace].lots_most = 2;
  model.families[kHoist].vehicles = 3;
  model.families[kStocker].places = 1;
  model.stations = {{"TRK", kTrack},   {"SCN", kScanner}, {"ETC1", kEtcher},
                    {"ETC2", kEtcher}, {"FUR", kFurnace}, {"TSC", kHoist}};
  for (const char* name : {"coat", "expose", "etch", "anneal"}) {
    model.recipes.push_back({name, model.recipes.size(), kHour, false, {}, {}});
  }
  model.routes = {{"route", std::move(steps), {}}};
  model.products = {{"A", 0, 7, 0, false}};
  model.reticles = {{"M", {kScanner}, 1}};
  model.resists = {{"R", {kTrack}, 1, kHour, {{"first", 0, 1000}}}};
  return model;
}

struct Cell {
  explicit Cell(const stations::PlantModel& model) : plant(model, Policy::kFifo) {
    QFETCH_GLOBAL(quint32, level);
    is_new = level == 4;
    accepts(UseLevel{level});
  }
  bool accepts(const Command& command) { return !plant.apply(command, now).refused; }
  const Book& book() const { return plant.book(); }
  const Lot& lot(const std::string& id) const { return *book().lot(id); }
  void finish_order() { QVERIFY(accepts(OrderDone{book().orders.begin()->first, now, now})); }
  void finish_orders() {
    while (!book().orders.empty()) finish_order();
  }
  /// Runs until no orders or clock ticks are pending.
  void run() {
    for (finish_orders(); const auto tick = plant.next_tick(); finish_orders()) {
      now = *tick;
      accepts(Tick{});
    }
  }
  /// Starts lot L and splits child lot P from it. Both lots stay in the entry area.
  void split(const std::vector<std::uint8_t>& from_slots) {
    accepts(SetVehicleLevel{"TSC", "respected"});
    accepts(ReleaseLots{"A", 1, "L"});
    QVERIFY(accepts(SplitLot{"L", 0, "P", "test", from_slots}));
  }
  void start_first_step() {
    accepts(ReleaseLots{"A", 1, "L"});
    finish_order();
    QVERIFY(accepts(OrderStarted{lot("L").order}));
  }

  PlantBook plant;
  PlantTime now = 0;
  bool is_new = false;
};

}  // namespace

class TstLotRules : public QObject {
  Q_OBJECT
 private slots:
  void initTestCase_data() {
    QTest::addColumn<quint32>("level");
    QTest::newRow("level 3") << 3U;
    QTest::newRow("level 4") << 4U;
  }

  void generatedNames_fit_andLongerOnesAreStillRead() {
    auto model = cell({kEtcher});
    model.products[0].name = std::string(61, 'P');
    Cell fab(model);
    fab.accepts(SetVehicleLevel{"TSC", "respected"});
    QVERIFY(fab.accepts(ReleaseLots{model.products[0].name, 1, ""}));
    const std::string name = fab.book().active.begin()->first;
    QCOMPARE(name.size(), fab.is_new ? 64U : 65U);
    QCOMPARE(fab.accepts(SplitLot{name, 1, "", "test"}), fab.is_new);
    QVERIFY(PlantBook::decode(fab.plant.encode()));
    QVERIFY(fab.accepts(CancelLot{name, "test"}));
    QVERIFY(decode_content(encode_content(ArchivedLot{fab.lot(name)})));
  }

  void replicatedTexts_changeAtLevel4() {
    Cell fab(cell({kEtcher}));
    const Applied applied = fab.plant.apply(SetVehicleLevel{"X", "ignored"}, 0);
    QVERIFY(applied.refused);
    QCOMPARE(applied.refused->text, std::string(fab.is_new ? "vehicle 'X' is unknown"
                                                           : "'X' is not a vehicle of the plant"));
    QVERIFY(fab.accepts(StationCondition{"TSC", Condition::kSilent, 0}));
    QCOMPARE(fab.book().station("TSC")->log.reason,
             std::string(fab.is_new ? "not responding" : "it does not answer"));
  }

  void fewerVehicles_finishTheirMoves() {
    auto model = cell({kEtcher});
    Cell fab(model);
    fab.accepts(ReleaseLots{"A", 5, ""});
    model.families[kHoist].vehicles = 2;
    QVERIFY(fab.accepts(ChangeModel{model}));
    QCOMPARE(fab.book().stations_of(kHoist), 3U);
    Book stored = fab.book();
    // Reproduce the station list that release 0.2 stored.
    stored.stations.assign({stored.stations.begin(), std::prev(stored.stations.end())});
    const auto repaired = PlantBook::decode(encode_book(stored));
    QCOMPARE(repaired.has_value(), !fab.is_new);
    if (repaired) fab.plant = *repaired;
    fab.run();
    QVERIFY(fab.plant.empty());
    QCOMPARE(fab.book().stations_of(kHoist), 2U);
  }

  void vehicleAddedToAControllerThatIsDown_getsNoOrder() {
    auto model = cell({kEtcher});
    Cell fab(model);
    fab.accepts(SetStation{"TSC", EquipmentState::kScheduledDown, "test"});
    fab.accepts(ReleaseLots{"A", 1, ""});
    model.families[kHoist].vehicles = 4;
    QVERIFY(fab.accepts(ChangeModel{model}));
    QCOMPARE(fab.book().orders.empty(), fab.is_new);
  }

  void busyTool_keepsItsKind_andAnIdleOneLosesItsPorts() {
    auto model = cell({kEtcher});
    Cell fab(model);
    fab.accepts(SetLoadPorts{"ETC1", 2});
    fab.start_first_step();
    model.stations[2].family = kHoist;
    QCOMPARE(fab.accepts(ChangeModel{model}), !fab.is_new);
    fab.run();
    QVERIFY(fab.accepts(ChangeModel{model}));
    QVERIFY(check_invariants(fab.book()));
  }

  void vehicleThatBecomesATool_isUsable() {
    auto model = cell({kEtcher});
    model.stations.push_back({"X", kHoist});
    Cell fab(model);
    fab.accepts(SetVehicleLevel{"X", "ignored"});
    model.stations.back().family = kEtcher;
    QVERIFY(fab.accepts(ChangeModel{model}));
    QCOMPARE(fab.book().station("X")->is_free(0), fab.is_new);
  }

  void merge_keepsHoldsUrgencyAndSlots() {
    Cell fab(cell({kEtcher, kEtcher, kEtcher}));
    fab.split({6, 11});
    fab.accepts(ScrapWafers{"L", 0, "broken", {2}});
    fab.accepts(HoldLot{"L", "review", 3});
    fab.accepts(HoldLot{"P", "review", 2});
    fab.accepts(ExpediteLot{"P", Priority::kSuperHot, kHour});
    QVERIFY(fab.accepts(MergeLot{"P", "L", "test"}));
    const Lot& lot = fab.lot("L");
    QCOMPARE(lot.holds.size(), fab.is_new ? 2U : 1U);
    QCOMPARE(lot.priority == Priority::kSuperHot, fab.is_new);
    QCOMPARE(lot.due_ms == kHour, fab.is_new);
    QCOMPARE(std::ranges::equal(lot.wafers, lot.wafers, {}, &Wafer::slot, &Wafer::number),
             fab.is_new);
    const PlantReport report = report_of(PlantBook(fab.book()));
    QCOMPARE(report.released, 2U);
    QCOMPARE(report.cancelled, 1U);
    QCOMPARE(report.started, fab.is_new ? 1U : 2U);
    QCOMPARE(report.cancelled_only, fab.is_new ? 0U : 1U);
    QCOMPARE(report.wafers_scrapped, fab.is_new ? 1U : 0U);
  }

  void mergeWithTooManyHolds_isRefused() {
    Cell fab(cell({kEtcher}));
    fab.split({1});
    for (int i = 0; i < 17; ++i) fab.accepts(HoldLot{i < 9 ? "L" : "P", std::to_string(i), 2});
    QCOMPARE(fab.accepts(MergeLot{"P", "L", "test"}), !fab.is_new);
  }

  void splitInAFullStocker_leavesTheChildOutside() {
    auto model = cell({kTrack});
    model.stations.push_back({"STK", kStocker});
    Cell fab(model);
    fab.accepts(PlaceBottle{"first", ""});
    fab.accepts(ReleaseLots{"A", 1, "L"});
    fab.run();
    QVERIFY(fab.accepts(SplitLot{"L", 1, "P", "test"}));
    QCOMPARE(fab.lot("P").state == LotState::kAwaitingMove, fab.is_new);
    if (!fab.is_new) return;
    fab.accepts(HoldLot{"L", "test"});
    QCOMPARE(format_command_line(find_stalls(fab.book()).at(0).recommended),
             "cohort lots release-hold L --hold 1");
  }

  void reticleInUse_isQuarantinedAtOnce() {
    Cell fab(cell({kScanner}));
    fab.start_first_step();
    QCOMPARE(fab.accepts(DecideReticle{"M", false, "particle"}), fab.is_new);
    fab.run();
    QCOMPARE(fab.book().reticles[0].state == ReticleState::kQuarantined, fab.is_new);
  }

  void bottleInUse_isDroppedAtOnce() {
    Cell fab(cell({kTrack}));
    fab.start_first_step();
    QCOMPARE(fab.accepts(PlaceBottle{"first", ""}), fab.is_new);
    fab.accepts(ReleaseLots{"A", 1, "next"});
    fab.run();
    QCOMPARE(fab.lot("next").history.empty(), fab.is_new);
  }

  void bottleThatExpiresFirst_isOpenedAsSoonAsItIsWarm() {
    Cell fab(cell({kTrack}));
    fab.accepts(PlaceBottle{"first", ""});
    for (const auto& [name, hours] : {std::pair("a", 0), std::pair("b", 9), std::pair("c", 90)}) {
      fab.accepts(AddBottle{name, "R", 1000, hours * kHour});
      fab.accepts(PlaceBottle{name, "TRK"});
    }
    fab.accepts(ReleaseLots{"A", 1, "L"});
    fab.finish_orders();
    QVERIFY(find_stalls(fab.book()).empty());
    QCOMPARE(fab.plant.next_tick() == kHour, fab.is_new);
    fab.plant.apply(Tick{}, kHour);
    QCOMPARE(fab.book().station("TRK")->bottle, fab.is_new ? "b" : "a");
  }

  void batchWait_isBounded() {
    for (const Priority priority : {Priority::kNormal, Priority::kHot}) {
      Cell fab(cell({kFurnace}));
      fab.accepts(ReleasePlan{"week", 1, 100 * kHour, 0});
      fab.accepts(ReleaseLots{"A", 1, "L", priority});
      fab.run();
      const PlantTime bound = priority == Priority::kHot ? 4 : 24;
      QCOMPARE(fab.lot("L").finished_ms, (fab.is_new ? bound : 100) * kHour);
    }
  }

  void testWafers_alwaysHaveAStation() {
    for (auto model : {cell({kEtcher, kEtcher, kEtcher}), cell({kFurnace})}) {
      model.products[0].is_test_wafers = true;
      Cell fab(model);
      fab.accepts(ReleaseLots{"A", 1, ""});
      fab.run();
      QCOMPARE(fab.plant.empty(), fab.is_new);
    }
  }

  void lotsWithoutAFreePort_doNotRideAlong() {
    auto model = cell({kTrack, kScanner});
    model.families[kHoist].kind = stations::EquipmentKind::kTransporter;
    model.families[kHoist].lots_most = 2;
    Cell fab(model);
    fab.accepts(SetLoadPorts{"TRK", 1});
    fab.accepts(SetLoadPorts{"SCN", 1});
    fab.accepts(SetStation{"SCN", EquipmentState::kScheduledDown, "test"});
    fab.accepts(ReleaseLots{"A", 3, ""});
    for (int i = 0; i < 100 && !fab.book().orders.empty(); ++i) fab.finish_order();
    QCOMPARE(fab.book().orders.empty(), fab.is_new);
  }

  void lotAtAGate_makesRoomForTheLotAhead() {
    auto model = cell({kTrack, kEtcher});
    model.stations.push_back({"STK", kStocker});
    model.routes[0].queue_limits = {{1, 2, 1000}};
    Cell fab(model);
    fab.start_first_step();
    fab.accepts(ReleaseLots{"A", 1, "behind"});
    fab.finish_orders();
    fab.now = kHour;
    QVERIFY(fab.accepts(ReleaseHold{"L", 0}));  // The queue-time limit has expired.
    fab.run();
    QCOMPARE(fab.lot("L").state == LotState::kFinished, fab.is_new);
  }

  void hold_doesNotRestartWaitAtGate() {
    auto model = cell({kTrack, kEtcher});
    model.stations.push_back({"STK", kStocker});
    model.routes[0].queue_limits = {{1, 2, 1000}};
    Cell fab(model);
    fab.start_first_step();
    fab.accepts(ReleaseLots{"A", 1, "behind"});
    fab.finish_orders();
    QVERIFY(fab.accepts(HoldLot{"behind", "test"}));
    fab.now = 23 * kHour;
    QVERIFY(fab.accepts(ReleaseHold{"L", 0}));
    QVERIFY(fab.accepts(ReleaseHold{"behind", 0}));
    QCOMPARE(fab.plant.next_tick() == 24 * kHour, fab.is_new);
  }

  void unknownStep_isResolvedBeforeACancel_andRepeatedOnANewPass() {
    Cell plant(cell({kEtcher}));
    plant.accepts(ReleaseLots{"A", 1, "L"});
    plant.finish_order();
    plant.accepts(OrderFailed{plant.lot("L").order, false, "aborted"});
    QCOMPARE(Cell(plant).accepts(CancelLot{"L", "test"}), !plant.is_new);
    QVERIFY(plant.accepts(ResolveLot{"L", false, "untouched"}));
    plant.run();
    QCOMPARE(plant.lot("L").history.at(0).pass, plant.is_new ? 1 : 0);
  }

  void refusedTransfer_isAnObstacleThatKeepsItsLotWaiting() {
    Cell plant(cell({kEtcher}));
    plant.accepts(ReleaseLots{"A", 1, "L"});
    while (plant.lot("L").order != 0) {
      plant.accepts(OrderFailed{plant.lot("L").order, true, "unknown port"});
    }
    const Obstacle* const obstacle = obstacle_at(plant.book(), "TSC");
    QCOMPARE(obstacle && blocks_lots(plant.book(), "TSC", *obstacle), plant.is_new);
  }
};

QTEST_GUILESS_MAIN(TstLotRules)
#include "tst_lot_rules.moc"

// Goal: no job starts after it has been blocked in the book, lots are recovered from failed
// stations, and job timestamps reflect the actual run times.
// Method: test the book in isolation at plant levels 3 (old behavior) and 4.
#include <QtTest>

#include "platform/base/feature_table.h"
#include "services/plant_book/plant_book.h"
#include "services/plant_book/rules/permits.h"
#include "services/plant_book/rules/recovery.h"
#include "services/running/scheduling/driver/order_alarms.h"
#include "services/running/scheduling/driver/requests.h"
#include "services/running/scheduling/queries/answers.h"
#include "stations/station_words.h"
#include "unit/dispatch/manual_line.h"
#include "unit/stations/mini_fab.h"

using namespace cohort;
using namespace cohort::services::dispatch;
namespace scheduling = services::scheduling;

namespace {

constexpr PlantTime kMinute = stations::kPlantMinute;
constexpr PlantTime kHour = stations::kPlantHour;
constexpr std::int64_t kMemory = 7;

/// Fixture with the bay model and one lot, "L". Every command and state is also round-tripped
/// through its encoding.
struct Bay {
  explicit Bay(std::uint32_t level = feature::kPermits.level,
               stations::PlantModel model = test::bay())
      : plant(std::move(model), Policy::kFifo) {
    apply(UseLevel{level});
    apply(ReleaseLots{"A", 1, "L"});
  }
  Applied apply(const Command& command) {
    Applied applied = plant.apply(decode_command(encode_command(command)).value(), now);
    if (applied.refused) qFatal("%s", applied.refused->text.c_str());
    const auto stored = PlantBook::decode(plant.encode());
    if (!stored || stored->book() != book()) qFatal("the book cannot be read back");
    return applied;
  }
  const Book& book() const { return plant.book(); }
  const Lot& lot() const { return *book().lot("L"); }
  Order order() const { return book().orders.at(lot().order); }
  void run_to(std::uint16_t step, LotState state = LotState::kReserved) {
    while (lot().step != step || lot().state != state) apply(OrderDone{lot().order, now, now});
  }
  void permit(std::int64_t memory = kMemory) { apply(PermitStart{lot().order, memory, kMinute}); }
  void set_down() { apply(SetStation{order().station, EquipmentState::kUnscheduledDown, "dead"}); }
  void complete(wire::Message result) {
    result.set("outcome", "completed");
    const auto reply =
        services::station_service::parse_message<services::station_service::OrderResult>(result);
    apply(scheduling::outcome_of(book(), order(), reply, now));
  }
  void reconcile(const std::string& tool, std::vector<stations::RecordedStep> steps,
                 std::int64_t memory = kMemory) {
    const auto key_of = [](std::uint64_t order) { return std::to_string(order); };
    apply(compare_records(book(), tool, {memory, steps.size(), steps}, key_of));
  }
  /// Returns the alarms that would be raised if the current state persisted.
  std::vector<services::news::PlantAlarm> alarms() const {
    scheduling::OrderAlarms watch;
    auto all = watch.update(book(), {}, 1, MonotonicTime());
    for (auto& alarm : watch.update(book(), {}, 1, MonotonicTime() + watch.kDelay))
      all.push_back(alarm);
    return all;
  }

  PlantBook plant;
  PlantTime now = 0;
};

}  // namespace

class TstJobStarts : public QObject {
  Q_OBJECT
 private slots:
  /// The job was for another lot, and the other tool of the family has lost its records.
  void lostStep_thatAnotherToolMayHaveRun_namesNoTool() {
    stations::PlantModel model = services::dispatch::manual_line::manual_model();
    model.stations[0].is_manual = model.stations[1].is_manual = false;
    services::dispatch::manual_line::ManualLine line(model);
    line.start("L");
    line.apply(BeginRecovery{2});
    line.apply(ReconcileTool{"WET-1", true, 1, 1, {{"L", 0, 1, "PARENT", "WET-1"}}});
    line.apply(ReconcileTool{"WET-2", false});
    QCOMPARE(line.apply(ResolveLot{"L", true, "the wafers are clean"}), "ok");
    QVERIFY(!line.lot("L").history.at(0).station.starts_with("WET"));
  }

  void stallAlarm_advisesBypassingTheStocker_byTheObstaclesCause() {
    const auto names_stocker = [](std::uint32_t level, const char* reason, const char* cause) {
      Bay bay(level);
      const auto has_stocker = [&bay] {
        return scheduling::stocker_for(bay.book(), bay.order()) != nullptr;
      };
      while (!has_stocker()) bay.apply(OrderDone{bay.lot().order, bay.now, bay.now});
      bay.apply(OrderWaits{bay.lot().order, reason, cause});
      return bay.alarms().at(0).text.contains("stations set STK");
    };
    QVERIFY(names_stocker(5, "reworded", "stocker-blocked"));
    QVERIFY(!names_stocker(5, "stocker: quoted by a tool", "tool-busy"));
    QVERIFY(names_stocker(4, "stocker: switched off", ""));
  }

  void decision_recallsAnUnsentOrder_andReportsAPermittedOne() {
    for (const Command& decision : std::vector<Command>{
             HoldLot{"L", "stop"}, SetStation{"TRK1", EquipmentState::kEngineering, "test"},
             SetRecipe{"coat-12", RecipeState::kWithdrawn, "wrong"}}) {
      for (const std::uint32_t level : {3U, 4U}) {
        Bay bay(level);
        bay.run_to(1);
        const std::uint64_t id = bay.lot().order;
        QVERIFY(bay.apply(decision).may_start.empty());
        QCOMPARE(bay.book().orders.contains(id), level == 3);
      }
      Bay bay;
      bay.run_to(1);
      bay.permit();
      const std::uint64_t id = bay.lot().order;
      const wire::Message answer = scheduling::accepted(bay.apply(decision));
      QCOMPARE(answer.list("may_start").at(0).text("station"), "TRK1");
      QVERIFY(bay.book().orders.contains(id));
      bay.apply(ReturnPermit{id});
      QVERIFY(!bay.book().orders.contains(id));
    }
  }

  void decision_reportsAJobThatWasGivenUpInTransit() {
    Bay bay;
    bay.run_to(1);
    bay.permit();
    bay.apply(SetStation{"TRK1", EquipmentState::kUnscheduledDown, "test"});
    QCOMPARE(bay.lot().state, LotState::kHeld);
    QCOMPARE(bay.apply(HoldLot{"L", "stop"}).may_start.size(), 1U);
    QCOMPARE(bay.apply(SetRecipe{"coat-12", RecipeState::kWithdrawn, "x"}).may_start.size(), 1U);
  }

  void orderFromBeforeTheUpgrade_isNeverRecalled() {
    Bay bay(3);
    bay.run_to(1);
    bay.apply(UseLevel{feature::kPermits.level});
    QCOMPARE(bay.apply(HoldLot{"L", "stop"}).may_start.size(), 1U);
    QCOMPARE(bay.lot().state, LotState::kReserved);
  }

  void expiredBottle_getsNoPermit() {
    stations::PlantModel model = test::bay();
    model.resists = {{"R", {model.routes.front().steps.front()}, 1, 0, {}}};
    Bay bay(feature::kPermits.level, model);
    bay.apply(AddBottle{"B", "R", 1000, kHour});
    bay.apply(PlaceBottle{"B", "TRK1"});
    bay.run_to(1);
    bay.now = kHour;
    bay.permit();
    QCOMPARE(bay.lot().state, LotState::kWaiting);
    QCOMPARE(bay.book().bottles.at("B").left_microlitres, 1000);
  }

  void queueTime_endsWhileReserved_holdsTheLotBeforeTheStep() {
    for (const std::uint32_t level : {3U, 4U}) {
      Bay bay(level);
      bay.run_to(2);
      bay.now = 3 * kHour;
      bay.apply(Tick{});
      QCOMPARE(bay.lot().state, level == 3 ? LotState::kReserved : LotState::kHeld);
    }
  }

  void holdDuringTheLastMove_lastsUntilItsRelease() {
    for (const bool is_resolved : {false, true}) {
      for (const std::uint32_t level : {3U, 4U}) {
        Bay bay(level);
        bay.run_to(7, LotState::kMoving);
        bay.apply(OrderStarted{bay.lot().order});
        bay.apply(HoldLot{"L", "do not ship"});
        if (is_resolved) bay.apply(OrderFailed{bay.lot().order, false, "lost"});
        bay.apply(is_resolved ? Command(ResolveLot{"L", true, "seen"})
                              : OrderDone{bay.lot().order});
        QCOMPARE(bay.lot().state, level == 3 ? LotState::kFinished : LotState::kHeld);
        if (level == 4) QCOMPARE(bay.apply(ReleaseHold{"L"}).finished.size(), 1U);
      }
    }
  }

  void stepWithAnUnknownOutcome_mustBeResolvedBeforeACancel() {
    Bay bay;
    bay.run_to(1);
    bay.permit();
    bay.set_down();
    const Applied early = bay.plant.apply(CancelLot{"L", "broken"}, bay.now);
    QVERIFY(early.refused);
    QCOMPARE(early.refused->cause, "resolve-required");
    bay.apply(HoldLot{"L", "stay"});
    bay.apply(ResolveLot{"L", true, "seen"});
    bay.apply(CancelLot{"L", "broken"});
    QCOMPARE(bay.lot().history.size(), 1U);
  }

  void resolve_keepsAHoldThatTheQuestionShared() {
    for (const std::uint32_t level : {3U, 4U}) {
      Bay bay(level);
      bay.apply(OrderStarted{bay.lot().order});
      for (int hold = 0; hold < 16; ++hold) bay.apply(HoldLot{"L", std::to_string(hold)});
      bay.apply(OrderFailed{bay.lot().order, false, "lost"});
      bay.apply(ResolveLot{"L", true, "seen"});
      QCOMPARE(bay.lot().holds.size(), level == 3 ? 15U : 16U);
    }
  }

  void stalledOrder_hasAnAlarm_whoseAdviceGivesTheLotBack() {
    for (const LotState state : {LotState::kMoving, LotState::kReserved}) {
      Bay bay;
      bay.run_to(1, state);
      bay.permit();
      QVERIFY(bay.alarms().empty());
      bay.now = 9 * kHour;
      bay.apply(Tick{});
      QVERIFY(bay.alarms().at(0).text.contains("set " + bay.order().station + " unscheduled-down"));
      bay.set_down();
      bay.apply(ResolveLot{"L", true, "seen"});
      QCOMPARE(hold_text(bay.lot()).contains("queue time"), state == LotState::kReserved);
    }
  }

  void toolWithANewMemory_getsNoSecondPermit() {
    Bay bay;
    bay.run_to(1);
    bay.permit();
    bay.permit();
    QCOMPARE(bay.lot().state, LotState::kReserved);
    bay.permit(kMemory + 1);
    QVERIFY(bay.lot().question.order != 0);
  }

  void lateResult_doesNotExtendTheQueueTime() {
    for (const auto& result : {wire::Message().set("started_ms", 1).set("completed_ms", kMinute),
                               wire::Message().set("end_unseen", true)}) {
      for (const std::uint32_t level : {3U, 4U}) {
        Bay bay(level);
        bay.run_to(1);
        bay.permit();
        bay.now = 5 * kHour;
        bay.complete(result);
        QCOMPARE(must_hold(bay.lot()), level == 4);
      }
    }
  }

  void runOfAToolWithoutTimes_isNotQueueTime() {
    for (const std::uint32_t level : {3U, 4U}) {
      Bay bay(level);
      bay.run_to(2);
      bay.permit();
      bay.now = 5 * kHour;
      bay.complete({});
      QCOMPARE(must_hold(bay.lot()), level == 3);
    }
  }

  void order_takesTwentyFourLots() {
    for (const std::uint32_t level : {3U, 4U}) {
      const Bay bay(level);
      auto request = scheduling::request_of(bay.book(), bay.order(), "key");
      request.lots.resize(24, "other");
      QCOMPARE(services::station_service::order_of(to_message(request)).has_value(), level == 4);
    }
  }

  void restore_asksAboutEachLostStep_once() {
    Bay bay;
    bay.apply(BeginRecovery{2});
    bay.reconcile("SCN1", {{1, "b", "L", "A", 2}});
    bay.reconcile("TRK2", {{1, "a", "L", "A", 1}});
    QCOMPARE(bay.alarms().at(0).alarm, "plant.restored");
    bay.apply(ResolveLot{"L", true, "seen"});
    QCOMPARE(bay.lot().history.at(0).station, "TRK2");
    QCOMPARE(bay.lot().question.station, "SCN1");
    bay.apply(ResolveLot{"L", false, "aborted untouched"});
    bay.apply(BeginRecovery{3});
    bay.reconcile("SCN1", {{1, "b", "L", "A", 2}});
    QCOMPARE(bay.lot().state, LotState::kMoving);
  }

  void lostStep_isResolvedOnlyAfterItsToolsHaveAnswered() {
    Bay bay;
    bay.apply(UseLevel{kNewestLevel});
    bay.apply(BeginRecovery{2});
    bay.reconcile("SCN1", {{1, "b", "L", "A", 2}});
    QVERIFY(bay.plant.apply(ResolveLot{"L", true, "seen"}, bay.now).refused.has_value());
    bay.reconcile("TRK2", {{1, "a", "L", "A", 1}});
    bay.apply(ResolveLot{"L", true, "seen"});
    QCOMPARE(bay.lot().history.at(0).station, "TRK2");
  }

  void lostStepBehindARunningJob_isQuestioned_whenThatJobEnds() {
    Bay bay;
    bay.run_to(1);
    bay.permit();
    bay.apply(HoldLot{"L", "inspection"});
    bay.apply(BeginRecovery{2});
    bay.reconcile("SCN1", {{1, "b", "L", "A", 2}});
    bay.apply(OrderDone{bay.lot().order, bay.now, bay.now});
    QCOMPARE(bay.lot().question.station, "SCN1");
  }

  void toolAddedSinceTheBackup_isCheckedToo() {
    Bay bay;
    bay.apply(BeginRecovery{2});
    stations::PlantModel model = bay.book().model;
    model.stations.push_back({"NEW", model.station("TRK1")->family});
    bay.apply(ChangeModel{model});
    bay.reconcile("NEW", {{1, "a", "L", "A", 1}});
    QCOMPARE(bay.lot().question.station, "NEW");
  }

  void unusedToolThatLostItsRecords_holdsTheLot() {
    Bay bay;
    bay.reconcile("TRK2", {});
    bay.apply(BeginRecovery{2});
    bay.reconcile("TRK2", {}, kMemory + 1);
    QCOMPARE(bay.lot().question.station, "TRK2");
  }

  void unknownLot_revealsARestore_andMayBeALostSplit() {
    Bay bay;
    bay.run_to(2);
    bay.apply(BeginRecovery{2});
    bay.reconcile("TRK1", {{1, "a", "A-001", "A", 1}});
    QVERIFY(bay.book().recovery.restored_ms && !must_hold(bay.lot()));
    QCOMPARE(bay.apply(ReleaseLots{"A", 1, ""}).released.at(0), "A-002");
    bay.reconcile("SCN2", {{1, "b", "L-1", "A", 2}});
    QVERIFY(hold_text(bay.lot()).contains("L-1"));
  }

  void missingRecords_holdOnlyTheLotsOfThatFamily() {
    Bay bay;
    bay.run_to(1);
    bay.permit();
    bay.apply(ReturnPermit{bay.lot().order});
    bay.apply(BeginRecovery{2});
    bay.apply(ReconcileTool{"ETC1", false});
    QVERIFY(!must_hold(bay.lot()));
    QCOMPARE(bay.alarms().at(0).alarm, "plant.unverified.TRK1");
    bay.reconcile("TRK1", {}, kMemory + 1);
    QCOMPARE(bay.lot().question.station, "TRK1");
    QVERIFY(!bay.book().recovery.restored_ms);
  }

  void records_surviveSecs_andAreBounded() {
    stations::StationRecords records{0, 3, {{3, "key", "L", "A", 2, 1}}, {"M"}};
    QVERIFY(stations::parse_records(to_item(records)) == records);
    records.steps.front().lot.resize(65, 'x');
    QVERIFY(!stations::parse_records(to_item(records)));
    QVERIFY(!stations::parse_records(secs::Item::list({})));
  }
};

QTEST_GUILESS_MAIN(TstJobStarts)
#include "tst_job_starts.moc"

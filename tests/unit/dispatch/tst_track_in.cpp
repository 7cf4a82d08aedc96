// Goal: a track-in is accepted once, and only if automatic dispatch could start the same job.
// Method: examples on a small manual line.
#include <QtTest>

#include "unit/dispatch/manual_line.h"

using namespace cohort;
using namespace cohort::services::dispatch;

namespace {

using services::dispatch::manual_line::manual_model;
using services::dispatch::manual_line::ManualLine;
using stations::kPlantHour;
using stations::kPlantMinute;

TrackIn late_track_in(const char* station, const char* operation, PlantTime at_ms) {
  return {
      .lot = "L", .station = station, .operations = operation, .at_ms = at_ms, .reason = "outage"};
}

}  // namespace

class TstTrackIn : public QObject {
  Q_OBJECT

 private slots:
  void lotWaits_untilItIsTrackedIn() {
    ManualLine line;
    line.start("L");
    line.advance_to(100 * kPlantHour);
    QCOMPARE(line.state("L"), "waiting");
    QVERIFY(line.book().orders.empty());
    QCOMPARE(line.track_in("L", "WET-2", "10"), "ok");
    QCOMPARE(line.state("L"), "processing");
    QCOMPARE(line.lot("L").area, "Fab");
    QCOMPARE(line.book().station("WET-2")->log.state, EquipmentState::kProductive);
  }

  void secondTrackIn_isRefusedWithUserToolAndTime() {
    ManualLine line;
    line.start("L");
    line.advance_to(kPlantHour);
    QCOMPARE(line.track_in("L", "WET-1", "10"), "ok");
    line.user = "night";
    QCOMPARE(line.track_in("L", "WET-2", "10"), "lot-busy");
    QCOMPARE(line.refusal(),
             "lot L was already tracked in at WET-1 for op 10 by day at 0 d 01:00:00");
  }

  void staleScreen_cannotStartTheNextStep() {
    ManualLine line;
    line.start("L", 4);
    QCOMPARE(line.apply(TrackIn{.lot = "L", .station = "LITHO", .steps = "4", .materials = "B1"}),
             "ok");
    QCOMPARE(line.track_out("L", 4), "ok");
    QCOMPARE(line.track_in("L", "LITHO", "40"), "step-invalid");
    QCOMPARE(line.refusal(),
             "lot L is at op 50 (expose on LITHO), not at op 40; op 40 was completed at LITHO by "
             "day at 0 d 00:00:00");
    QCOMPARE(line.apply(TrackIn{.lot = "L", .station = "LITHO", .steps = "5", .passes = "1"}),
             "step-invalid");
    QCOMPARE(line.apply(TrackIn{.lot = "L", .station = "LITHO"}), "step-invalid");
  }

  void wrongTool_isRefusedWithTheRightOnes() {
    ManualLine line;
    line.start("L");
    QCOMPARE(line.track_in("L", "OVEN", "10"), "station-unsuitable");
    QCOMPARE(line.refusal(), "op 10 of lot L (clean) runs on WET-1 or WET-2, not on OVEN");
    QCOMPARE(line.apply(QualifyTool{"WET-1", "clean", false, "particles"}), "ok");
    QCOMPARE(line.track_in("L", "WET-1", "10"), "station-unsuitable");
    QCOMPARE(line.refusal(),
             "WET-1 cannot run lot L: it is not qualified for clean; allowed: WET-2");
  }

  void heldLot_isRefused() {
    ManualLine line;
    line.start("L");
    line.apply(HoldLot{"L", "scratch"});
    QCOMPARE(line.track_in("L", "WET-1", "10"), "lot-held");
  }

  void toolThatIsDownOrBusy_isRefused() {
    ManualLine line;
    line.start("L");
    line.start("M");
    line.apply(SetStation{"WET-1", EquipmentState::kScheduledDown, "bath change"});
    QCOMPARE(line.track_in("L", "WET-1", "10"), "station-down");
    QCOMPARE(line.track_in("L", "WET-2", "10"), "ok");
    QCOMPARE(line.track_in("M", "WET-2", "10"), "station-busy");
  }

  void timedWait_isEnforced() {
    auto model = manual_model();
    model.routes[0].step_rules[1].wait_after_ms = 30 * kPlantMinute;
    ManualLine line(model);
    line.start("L");
    line.track_in("L", "WET-1", "10");
    line.track_out("L", 1);
    QCOMPARE(line.track_in("L", "OVEN", "20"), "lot-not-ready");
    line.advance_to(30 * kPlantMinute);
    QCOMPARE(line.track_in("L", "OVEN", "20"), "ok");
  }

  void blockedZone_onlyWarns() {
    ManualLine line;
    line.start("L");
    line.apply(SetStation{"OVEN", EquipmentState::kUnscheduledDown, "leak"});
    QCOMPARE(line.track_in("L", "WET-1", "10"), "ok");
    QVERIFY2(line.last.notice.starts_with("lot L must start op 20 within a queue-time limit, but"),
             line.last.notice.c_str());
  }

  void batch_mayMixStepsButNotRecipes() {
    ManualLine line;
    line.start("L");
    line.start("M", 3);
    line.start("N");
    line.start("O", 4);
    line.start("Q", 5);
    TrackIn batch{.lot = "L", .station = "WET-1", .operations = "10,30,10", .more_lots = "M\nN"};
    QCOMPARE(line.apply(batch), "batch-invalid");
    QCOMPARE(line.state("L"), "waiting");
    batch.operations = "10";
    batch.more_lots = "M";
    QCOMPARE(line.apply(batch), "step-invalid");
    batch.operations = "10\n30";
    QCOMPARE(line.apply(batch), "ok");
    QCOMPARE(line.lot("L").order, line.lot("M").order);

    auto model = manual_model();
    model.families[2].lots_most = 2;
    QCOMPARE(line.apply(ChangeModel{model}), "ok");
    QCOMPARE(line.apply(TrackIn{.lot = "O", .station = "LITHO", .steps = "4,5", .more_lots = "Q"}),
             "batch-invalid");
  }

  void materialsAndMask_areCheckedAndRecorded() {
    ManualLine line;
    line.start("L", 4);
    TrackIn coat{.lot = "L", .station = "LITHO", .operations = "40"};
    for (const char* wrong : {"", "developer=B1", "resist=", "resist", "B1\nresist=B2"}) {
      coat.materials = wrong;
      QCOMPARE(line.apply(coat), "material-invalid");
    }
    coat.materials = "resist=B1";
    QCOMPARE(line.apply(coat), "ok");
    line.user = "night";
    QCOMPARE(line.track_out("L", 4), "ok");
    const StepDetails details = line.lot("L").history.back().details;
    QVERIFY(details.materials == std::vector<Material>({{MaterialKind::kBatch, "B1", "resist"}}));
    QCOMPARE(details.started_by + " " + details.user, "day night");

    QCOMPARE(line.apply(TrackIn{.lot = "L", .station = "LITHO", .steps = "5", .mask = "metal"}),
             "material-invalid");
    QCOMPARE(line.track_in("L", "LITHO", "50"), "ok");
    QCOMPARE(line.track_out("L", 5), "ok");
    QCOMPARE(line.lot("L").history.back().details.materials.at(0).name, "gate");
    QCOMPARE(line.state("L"), "finished");
    QVERIFY(line.last.finished == std::vector<std::string>{"L"});
  }

  void cascadingTool_keepsItsSetupUntilItIsEmpty() {
    auto model = manual_model();
    model.recipes[2].setup = "coater";
    model.recipes[2].cascade_ms = stations::kPlantMinute;
    model.recipes[3].setup = "aligner";
    model.routes[0].step_specs.clear();
    ManualLine line(model);
    line.start("L", 4);
    line.start("same", 4);
    line.start("other", 5);
    QCOMPARE(line.track_in("L", "LITHO", "40"), "ok");
    line.advance_to(2 * stations::kPlantMinute);
    QCOMPARE(line.track_in("other", "LITHO", "50"), "station-busy");
    QCOMPARE(line.track_in("same", "LITHO", "40"), "ok");
  }

  void afterARestart_theTravelerMustBeChecked() {
    ManualLine line;
    line.start("L");
    QCOMPARE(line.apply(BeginRecovery{2}), "ok");
    QCOMPARE(line.track_in("L", "WET-1", "10"), "traveler-check-required");
    QCOMPARE(line.apply(TrackIn{
                 .lot = "L", .station = "WET-1", .steps = "1", .is_traveler_checked = true}),
             "ok");
    line.track_out("L", 1);
    QCOMPARE(line.track_in("L", "OVEN", "20"), "ok");
  }

  void afterARestart_aLateEntryDoesNotReplaceTheCheck() {
    ManualLine line;
    line.start("L");
    line.apply(BeginRecovery{2});
    QCOMPARE(line.apply(late_track_in("WET-1", "10", 0)), "ok");
    line.track_out("L", 1);
    QCOMPARE(line.track_in("L", "OVEN", "20"), "traveler-check-required");
  }

  void afterARestart_aMixedFamilyIsNotDispatchedBlindly() {
    auto model = manual_model();
    model.has_manual_transport = false;
    model.layout.paths = {{0, 1, 1000, false, ""}, {1, 2, 1000, false, ""}};
    model.families.emplace_back().name = "cart";
    model.families.back().kind = stations::EquipmentKind::kTransporter;
    model.stations.push_back({"V", 3});
    model.stations[1].is_manual = false;
    ManualLine line(model);
    line.apply(SetStation{"WET-2", EquipmentState::kScheduledDown, "bath change"});
    line.start("L", 3);
    QCOMPARE(line.track_in("L", "WET-1", "30"), "lot-busy");
    QCOMPARE(line.apply(OrderDone{line.lot("L").order}), "ok");
    QCOMPARE(line.track_in("L", "WET-2", "30"), "station-unsuitable");
    QCOMPARE(line.apply(BeginRecovery{2}), "ok");
    QCOMPARE(line.holds("L"), "records-lost ");
  }

  void missingRecords_stillHoldALot_afterASecondRestart() {
    auto model = manual_model();
    model.stations[2].is_manual = false;
    ManualLine line(model);
    line.start("L");
    line.apply(BeginRecovery{2});
    QCOMPARE(line.apply(ReconcileTool{"OVEN", /*is_complete=*/false, 5}), "ok");
    line.start("new");
    QCOMPARE(line.apply(BeginRecovery{3}), "ok");
    QCOMPARE(line.apply(ReconcileTool{"OVEN", /*is_complete=*/true, 5}), "ok");
    for (const char* lot : {"L", "new"}) {
      TrackIn late = late_track_in("WET-1", "10", 0);
      late.lot = lot;
      QCOMPARE(line.apply(late), "ok");
      QCOMPARE(line.track_out(lot, 1), "ok");
    }
    QCOMPARE(line.holds("L"), "records-lost ");
    QCOMPARE(line.holds("new"), "");
  }

  void afterARestore_nothingStartsUntilThePlantIsResumed() {
    ManualLine line;
    line.start("L");
    QCOMPARE(line.apply(NoteDataLoss{7, /*pauses=*/false}), "ok");
    QCOMPARE(line.apply(ResumePlant{"", "checked"}), "plant-not-paused");
    QCOMPARE(line.apply(NoteDataLoss{8, /*pauses=*/true}), "ok");
    line.apply(BeginRecovery{2});
    line.apply(BeginRecovery{3});  // A power failure does not end the pause.
    QCOMPARE(line.track_in("L", "WET-1", "10"), "plant-paused");
    QCOMPARE(line.apply(ResumePlant{"WET-9", "checked"}), "station-unknown");
    QCOMPARE(line.apply(ResumePlant{"", "checked"}), "ok");
    QCOMPARE(line.holds("L"), "");
    QCOMPARE(line.track_in("L", "WET-1", "10"), "traveler-check-required");
  }

  void afterARestore_theLotsOfASwitchedToolAreHeld_data() {
    QTest::addColumn<bool>("is_in_file");
    QTest::newRow("the plant file shows the change") << true;
    QTest::newRow("the engineer names the tool") << false;
  }
  void afterARestore_theLotsOfASwitchedToolAreHeld() {
    QFETCH(bool, is_in_file);
    ManualLine line;
    line.start("L");
    line.start("M", 2);
    line.apply(NoteDataLoss{1, /*pauses=*/true});
    line.apply(BeginRecovery{2});
    auto model = manual_model();
    model.stations[0].is_manual = !is_in_file;
    QCOMPARE(line.apply(ChangeModel{model}), "ok");
    QCOMPARE(line.apply(ResumePlant{is_in_file ? "" : "WET-1", "checked"}), "ok");
    QCOMPARE(line.holds("L"), "records-lost ");
    QCOMPARE(line.holds("M"), "");
  }

  void lateEntry_inTime_withdrawsTheQueueTimeHold() {
    ManualLine line;
    line.start("L");
    line.advance_to(kPlantHour);
    line.track_in("L", "WET-1", "10");
    line.track_out("L", 1);
    line.advance_to(9 * kPlantHour);
    QCOMPARE(line.holds("L"), "queue-time ");
    QCOMPARE(line.apply(late_track_in("OVEN", "20", kPlantHour - 1)), "time-invalid");
    QCOMPARE(line.apply(late_track_in("OVEN", "20", 10 * kPlantHour)), "time-invalid");
    QCOMPARE(line.apply(late_track_in("OVEN", "20", 3 * kPlantHour)), "ok");
    QCOMPARE(line.apply(TrackOut{.lot = "L",
                                 .step = 2,
                                 .values = "thickness=10,10",
                                 .at_ms = 4 * kPlantHour,
                                 .reason = "outage"}),
             "ok");
    QCOMPARE(line.holds("L"), "");
    QCOMPARE(line.lot("L").history.back().started_ms, 3 * kPlantHour);
    QCOMPARE(line.lot("L").history.back().completed_ms, 4 * kPlantHour);
    QCOMPARE(line.lot("L").notes.back().at_ms, 9 * kPlantHour);
    QCOMPARE(line.book().counters.queue_limits_exceeded, 0U);
  }

  void lateEntry_afterTheLimit_leavesTheLotHeld() {
    ManualLine line;
    line.start("L");
    line.track_in("L", "WET-1", "10");
    line.track_out("L", 1);
    line.advance_to(9 * kPlantHour);
    QCOMPARE(line.apply(late_track_in("OVEN", "20", (2 * kPlantHour) + 1)), "ok");
    QCOMPARE(line.track_out("L", 2, "thickness=10,10"), "ok");
    QCOMPARE(line.holds("L"), "queue-time ");
    QCOMPARE(line.state("L"), "held");
  }

  void lateEntry_thatBrokeARule_holdsTheLot() {
    ManualLine line;
    line.start("L");
    line.apply(QualifyTool{"WET-1", "clean", false, "particles"});
    line.advance_to(kPlantHour);
    QCOMPARE(line.apply(late_track_in("WET-1", "10", kPlantMinute)), "ok");
    QCOMPARE(line.track_out("L", 1), "ok");
    QCOMPARE(line.holds("L"), "late-entry ");
  }

  void lateEntry_doesNotWaitForTheCurrentJob() {
    ManualLine line;
    line.start("L");
    line.start("M");
    line.advance_to(kPlantHour);
    QCOMPARE(line.track_in("M", "WET-1", "10"), "ok");
    QCOMPARE(line.apply(late_track_in("WET-1", "10", kPlantMinute)), "ok");
    QCOMPARE(line.track_out("L", 1), "ok");
    QCOMPARE(line.book().station("WET-1")->log.state, EquipmentState::kProductive);
    QCOMPARE(line.track_out("M", 1), "ok");
    QCOMPARE(line.book().station("WET-1")->log.state, EquipmentState::kStandby);
  }

  void connectedTool_needsItsPortConfirmed() {
    auto model = manual_model();
    model.stations[0].is_manual = false;
    ManualLine line(model);
    QCOMPARE(line.apply(SetLoadPorts{"WET-1", 2}), "ok");
    line.start("L");
    QVERIFY(line.book().orders.empty());
    TrackIn load{.lot = "L", .station = "WET-1", .operations = "10"};
    for (const char* wrong : {"", "0", "3", "x"}) {
      load.ports = wrong;
      QVERIFY(line.apply(load) != "ok");
    }
    load.ports = "2";
    QCOMPARE(line.apply(load), "ok");
    const Order order = line.book().orders.at(line.lot("L").order);
    QCOMPARE(order.start.state, StartState::kNotSent);
    QVERIFY(order.track_in.ports == std::vector<std::uint8_t>{2});
    QCOMPARE(line.track_out("L", 1), "lot-busy");
    QCOMPARE(line.apply(OrderDone{order.id}), "ok");
    QCOMPARE(line.lot("L").step, 2);
    QCOMPARE(line.state("L"), "waiting");
  }

  void busyTool_cannotBeConnected() {
    ManualLine line;
    line.start("L");
    line.track_in("L", "WET-1", "10");
    auto model = manual_model();
    model.stations[0].is_manual = false;
    QCOMPARE(line.apply(ChangeModel{model}), "model-in-use");
    line.track_out("L", 1);
    QCOMPARE(line.apply(ChangeModel{model}), "ok");
  }
};

QTEST_GUILESS_MAIN(TstTrackIn)
#include "tst_track_in.moc"

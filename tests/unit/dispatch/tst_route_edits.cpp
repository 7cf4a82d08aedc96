// Goal: rules follow an operation into a copy, a late entry is judged by its stated time, and queue
//   times survive mistakes. Method: examples on a small manual line. The sheet lines of the plant
//   simulator test the edits of a whole route.
#include <QtTest>

#include "services/plant_book/consequence.h"
#include "stations/model/step_matching.h"
#include "unit/dispatch/manual_line.h"

using namespace cohort;
using namespace cohort::services::dispatch;

namespace {

using manual_line::ManualLine;
using stations::kPlantHour;
using stations::kPlantMinute;

stations::PlantModel strict_model() {
  stations::PlantModel model = manual_line::manual_model();
  model.edition = kLatestEdition;
  return model;
}

/// Returns a line on which lot L has just completed operation 10.
ManualLine cleaned_line(const stations::PlantModel& model = strict_model()) {
  ManualLine line(model);
  line.start("L");
  line.track_in("L", "WET-1", "10");
  line.advance_to(10 * kPlantMinute);
  line.track_out("L", 1);
  return line;
}

/// Enters operation 20 of lot L late, and returns the kinds of the lot's holds.
std::string enter_oxidation(ManualLine& line, PlantTime at_ms) {
  line.apply(TrackIn{
      .lot = "L", .station = "OVEN", .operations = "20", .at_ms = at_ms, .reason = "on paper"});
  line.apply(TrackOut{
      .lot = "L", .step = 2, .values = "thickness=10,10", .at_ms = at_ms, .reason = "on paper"});
  return line.lot("L").step == 3 ? line.holds("L") : "not entered: " + line.refusal();
}

/// Returns a route of cleans. Each item is a label of one digit, followed by the instructions.
stations::Route route_of(const QString& rows) {
  stations::Route route;
  for (const QString& row : rows.split(' ')) {
    route.steps.push_back(0);
    route.operations.push_back(row.left(1).toStdString());
    route.step_specs[static_cast<std::uint16_t>(route.steps.size())].instructions =
        row.mid(1).toStdString();
  }
  return route;
}

}  // namespace

class TstRouteEdits : public QObject {
  Q_OBJECT

 private slots:
  void operations_areMatchedByTheirWork_data() {
    QTest::addColumn<QString>("edited");
    QTest::addColumn<QString>("matches");
    QTest::newRow("inserted and renumbered") << "1a 2x 3b 4c" << "134";
    QTest::newRow("swapped and renumbered") << "1a 2c 3b" << "132";
    QTest::newRow("new instructions") << "1a 2y 3c" << "123";
    QTest::newRow("copied under a new label") << "1a 2b 5b 3c" << "124";
    QTest::newRow("copied and renumbered") << "1a 2b 3b 4c" << "104";
    QTest::newRow("removed and renumbered") << "1a 2c" << "102";
  }
  void operations_areMatchedByTheirWork() {
    QFETCH(QString, edited);
    const stations::PlantModel model = strict_model();
    const auto matches =
        stations::match_steps(model, route_of("1a 2b 3c"), model, route_of(edited));
    QTEST(QString("%1%2%3").arg(matches[1]).arg(matches[2]).arg(matches[3]), "matches");
  }

  void copyOfAStep_hasItsQueueTime() {
    ManualLine line = cleaned_line();
    const EditRoute redo{.lot = "L",
                         .kind = RouteEditKind::kInsertAfter,
                         .step = 2,
                         .reason = "thicker",
                         .copies = "10\n20"};
    QCOMPARE(line.apply(redo), "ok");
    QCOMPARE(enter_oxidation(line, line.now), "");
    QCOMPARE(line.apply(TrackIn{.lot = "L", .station = "WET-1", .steps = "3"}), "ok");
    QCOMPARE(line.track_out("L", 3), "ok");
    line.advance_to(3 * kPlantHour);
    QCOMPARE(line.holds("L"), "queue-time ");
  }

  void lotThatStartsInsideAZone_getsItsLimit() {
    ManualLine line(strict_model());
    line.start("L", 2);
    QVERIFY(line.last.warning.contains("counts from the lot's start"));
    line.advance_to(3 * kPlantHour);
    QCOMPARE(line.holds("L"), "queue-time ");
  }

  void overdueTrackOut_countsFromThePlannedEnd_onlyInTheEdition() {
    for (const bool has_edition : {true, false}) {
      ManualLine line(has_edition ? strict_model() : manual_line::manual_model());
      line.start("L");
      line.track_in("L", "WET-1", "10");
      line.advance_to(60 * kPlantHour);
      QCOMPARE(line.track_out("L", 1), "ok");
      QVERIFY(line.last.notice.contains("took 60 h 0 min, but is planned for 10 min"));
      QCOMPARE(line.holds("L"), has_edition ? "queue-time " : "");
    }
  }

  void lateEntry_isJudgedByTheToolsStateAtItsTime() {
    for (const auto& [minute, holds] : {std::pair(15, ""), {25, "late-entry "}, {35, ""}}) {
      ManualLine line = cleaned_line();
      line.advance_to(20 * kPlantMinute);
      line.apply(SetStation{"OVEN", EquipmentState::kUnscheduledDown, "leak"});
      line.advance_to(30 * kPlantMinute);
      line.apply(SetStation{"OVEN", EquipmentState::kStandby, "repaired"});
      line.advance_to(kPlantHour);
      QCOMPARE(enter_oxidation(line, minute * kPlantMinute), holds);
    }
  }

  void lateEntry_beforeWhatTheBookRemembers_getsOneReviewHold() {
    ManualLine line = cleaned_line();
    for (std::size_t count = 0; count <= kMaxPastRestrictions; ++count) {
      line.advance_to(line.now + kPlantMinute);
      line.apply(SetStation{"OVEN", EquipmentState::kUnscheduledDown, "leak"});
      line.advance_to(line.now + kPlantMinute);
      line.apply(SetStation{"OVEN", EquipmentState::kStandby, "repaired"});
    }
    QCOMPARE(enter_oxidation(line, (12 * kPlantMinute) + 1), "late-entry ");
    QVERIFY(line.lot("L").holds.front().reason.contains("unknown"));
  }

  void lateEntry_fromBeforeAnEdit_recordsWhatWasUsed_andIsHeld() {
    ManualLine line(strict_model());
    line.start("L", 5);
    line.advance_to(kPlantHour);
    stations::PlantModel model = strict_model();
    model.routes.front().step_specs[5].materials = {"primer"};
    model.routes.front().step_specs[5].mask = "gate-b";
    QCOMPARE(line.apply(ChangeModel{model}), "ok");
    TrackIn entry{.lot = "L", .station = "LITHO", .steps = "5", .at_ms = 1, .reason = "on paper"};
    QVERIFY(line.apply(entry) != "ok" && line.refusal().contains("--mask"));
    entry.mask = "gate";
    QCOMPARE(line.apply(entry), "ok");
    QCOMPARE(line.holds("L"), "late-entry ");
    const StepDetails& job = line.lot("L").job;
    QVERIFY(job.materials.size() == 1 && job.materials.front().name == "gate");
    QCOMPARE(job.content_version, "");
  }

  void pastDisqualification_followsARename() {
    ManualLine line = cleaned_line(manual_line::manual_model());
    line.apply(QualifyTool{"OVEN", "oxidize", false, "particles"});
    line.advance_to(30 * kPlantMinute);
    line.apply(QualifyTool{"OVEN", "oxidize", true, "cleaned"});
    stations::PlantModel model = manual_line::manual_model();
    model.recipes.push_back(model.recipes[1]);
    model.routes.front().steps[1] = model.recipes.size() - 1;
    model.recipes.back().name = "oxidize-2";
    QCOMPARE(line.apply(ChangeModel{model}), "ok");
    QCOMPARE(line.apply(UpdateRoutes{"new name"}), "ok");
    QCOMPARE(enter_oxidation(line, 20 * kPlantMinute), "late-entry ");
  }

  void newMask_ofAPassedStep_isTheEngineersChoice() {
    stations::PlantModel model = strict_model();
    model.routes.front().step_specs[1].mask = "marks";
    ManualLine line = cleaned_line(model);
    model.routes.front().step_specs[1].mask = "marks-b";
    const auto preview = consequence_of(line.plant, ChangeModel{model}, line.now);
    QVERIFY(preview.value().contains("lot L will keep the old masks"));
    QCOMPARE(line.apply(ChangeModel{model}), "ok");
    QVERIFY(line.apply(UpdateRoutes{"new marks"}) != "ok");
    QCOMPARE(line.apply(UpdateRoutes{"new marks", /*takes_new_masks=*/true}), "ok");
  }

  void editThatStrandsADedicatedLot_namesIt() {
    ManualLine line = cleaned_line();
    QCOMPARE(line.apply(DedicateLot{"L", 3, "WET-2", "trial"}), "ok");
    stations::PlantModel model = strict_model();
    model.recipes.front().qualified_tools = {"WET-1"};
    QVERIFY(consequence_of(line.plant, ChangeModel{model}, line.now)
                .value()
                .contains("the dedicated tool of lot L can no longer"));
  }

  void measuringAgain_isNotARework() {
    stations::PlantModel model = strict_model();
    model.families[1].kind = stations::EquipmentKind::kMetrology;
    model.routes.front().step_rules[2].rework = {.to_step = 1, .max_reworks = 1};
    ManualLine line = cleaned_line(model);
    for (int repeat = 0; repeat < 3; ++repeat) {
      QCOMPARE(line.track_in("L", "OVEN", "20"), "ok");
      QCOMPARE(line.track_out("L", 2, "thickness=10,10"), "ok");
      QCOMPARE(line.apply(ReworkLot{"L", 2, "measure again"}), "ok");
    }
    QCOMPARE(line.apply(ReworkLot{"L", 1, "clean again"}), "ok");
  }
};

QTEST_GUILESS_MAIN(TstRouteEdits)
#include "tst_route_edits.moc"

// Goal: queue positions, explanations and figures agree with what the dispatcher does.
#include <QTest>

#include "services/plant_book/consequence.h"
#include "services/plant_book/report.h"
#include "services/running/scheduling/queries/answers.h"
#include "services/running/scheduling/queries/family_answers.h"
#include "unit/dispatch/manual_line.h"
#include "unit/dispatch/rule_line.h"

using namespace cohort;
using namespace cohort::services::dispatch;
using namespace cohort::services::scheduling;
using manual_line::ManualLine;
using rule_line::RuleLine;

namespace {

stations::PlantModel model_with_tools(int count) {
  stations::PlantModel model = rule_line::line_model();
  model.stations = {{"V", 1}};
  for (int tool = 1; tool <= count; ++tool) model.stations.push_back({fmt::format("T{}", tool), 0});
  return model;
}

/// Returns a text such as "2: T1 is busy".
QString queue_text(const RuleLine& line, const char* lot) {
  const auto queue = describe_queue_status(line.plant, line.lot(lot));
  if (!queue) return "not queued";
  return QString::fromStdString(fmt::format("{}: {}", queue->position, queue->status));
}

FamilyRow first_family(const PlantBook& plant) {
  return describe_families(plant, {}).families.at(0);
}

}  // namespace

class TstFigures : public QObject {
  Q_OBJECT

 private slots:
  void superHotLot_isFirst_andRunsNext() {
    RuleLine line(model_with_tools(1));
    for (const char* lot : {"L1", "L2", "L3"}) line.start(lot);
    QCOMPARE(queue_text(line, "L1"), "not queued");
    QCOMPARE(queue_text(line, "L3"), "2: T1 is busy");
    QVERIFY(line.apply(ExpediteLot{"L3", Priority::kSuperHot, 0}));
    QCOMPARE(queue_text(line, "L3"), "1: T1 is busy");
    QVERIFY(why(line.plant, line.lot("L2")).ends_with("; queue position 2"));
    line.finish("L1");
    QCOMPARE(line.tool_of("L3"), "T1");
  }

  void position_assumesTheSetupOfTheRunningJob() {
    stations::PlantModel model = model_with_tools(1);
    model.families[0].setup.recipe_ms = stations::kPlantMinute;
    RuleLine line(model);
    QVERIFY(line.apply(SetPolicy{"least-setup"}));
    line.start("L1", 4);
    line.start("L2", 1);
    line.start("L3", 4);
    QCOMPARE(queue_text(line, "L3"), "1: T1 is busy");
    line.finish("L1");
    QCOMPARE(line.tool_of("L3"), "T1");
  }

  void fullBatch_goesBeforeAnOlderLot() {
    stations::PlantModel model = model_with_tools(1);
    model.families[0].lots_most = 2;
    RuleLine line(model);
    line.take_down("T1");
    line.start("L1", 1);
    line.start("L2", 4);
    line.start("L3", 4);
    QVERIFY(line.apply(SetStation{"T1", EquipmentState::kScheduledDown, "clean"}));
    QCOMPARE(queue_text(line, "L1"), "3: T1 is in PM");
    QVERIFY(line.apply(SetStation{"T1", EquipmentState::kStandby, "done"}));
    QCOMPARE(line.tool_of("L3"), "T1");
  }

  void hotLot_isFirstForAVehicle() {
    PlantBook plant(model_with_tools(1), Policy::kFifo);
    plant.apply(ReleaseLots{"P", 3, ""}, 0);
    plant.apply(ReleaseLots{"P", 1, "H", Priority::kHot}, 1);
    QVERIFY(why(plant, *plant.book().lot("H")).ends_with(": queue position 1"));
  }

  void vehicles_belongToEveryArea() {
    const PlantBook plant(model_with_tools(1), Policy::kFifo);
    for (const std::string& area : plant.book().model.layout.areas) {
      const FamilyRow last = describe_families(plant, {.area = area}).families.back();
      QCOMPARE(last.family, plant.book().model.families[1].name);
      QCOMPARE(last.area, "");
    }
    QVERIFY(describe_families(plant, {.area = "Nowhere"}).families.empty());
  }

  void largeFamily_isExplainedInOneLine() {
    RuleLine line(model_with_tools(8));
    QVERIFY(line.apply(ReleaseLots{"P", 8, ""}));
    line.start("L");
    QCOMPARE(queue_text(line, "L"), "1: 8 qualified tools, all busy");
    QVERIFY(why(line.plant, line.lot("L"))
                .ends_with(": 8 qualified tools, all busy (T1, T2, T3, T4, T5, T6, T7, T8); queue "
                           "position 1"));
    for (std::size_t tool = 1; tool <= 8; ++tool) {
      QVERIFY(line.apply(OrderStarted{line.book().stations[tool].order}));
    }
    line.apply(StationCondition{"T1", Condition::kFailed, 0});
    line.apply(QualifyTool{"T8", "r1", false, "drift"});
    QCOMPARE(queue_text(line, "L"), "1: 7 qualified tools, 6 busy, 1 down");
    QVERIFY(
        why(line.plant, line.lot("L")).contains("6 busy (T2, T3, T4, T5, T6, T7), 1 down (T1);"));
    for (const char* tool : {"T4", "T5", "T6", "T7"})
      line.apply(QualifyTool{tool, "r1", false, "x"});
    QCOMPARE(queue_text(line, "L"), "1: T1 is down, T2 and T3 are busy");
    QVERIFY(
        why(line.plant, line.lot("L")).contains(": 3 of 8 tools can run r1; T1 is down with job"));
    QVERIFY(queue_lengths(line.plant) == (std::vector<std::size_t>{0, 1, 1, 1, 0, 0, 0, 0, 0}));
    for (const char* tool : {"T1", "T2", "T3"}) line.apply(QualifyTool{tool, "r1", false, "x"});
    QCOMPARE(queue_text(line, "L"), "0: no qualified tool");
  }

  void utilization_includesTheRunningJob() {
    RuleLine line(model_with_tools(2));
    line.start("L");
    line.advance_to(stations::kPlantHour);
    QCOMPARE(report_of(line.plant).stations.at(1).utilisation, 0.0);
    line.apply(OrderStarted{line.lot("L").order});
    line.advance_to(4 * stations::kPlantHour);
    QCOMPARE(report_of(line.plant).stations.at(1).utilisation, 0.75);
    QCOMPARE(first_family(line.plant).utilization, 0.375);
    line.apply(OrderDone{line.lot("L").order, stations::kPlantHour, line.now});
    QCOMPARE(report_of(line.plant).stations.at(1).utilisation, 0.75);
  }

  void utilization_keepsTheTimeOfAFailedJob() {
    for (const bool is_logged_down : {false, true}) {
      RuleLine line(model_with_tools(1));
      line.start("L");
      line.apply(OrderStarted{line.lot("L").order});
      line.advance_to(stations::kPlantHour);
      QVERIFY(is_logged_down
                  ? line.apply(SetStation{"T1", EquipmentState::kUnscheduledDown, "leak"})
                  : line.apply(OrderFailed{line.lot("L").order, false, "leak"}));
      QVERIFY(line.lot("L").state == LotState::kHeld);
      line.advance_to(2 * stations::kPlantHour);
      QCOMPARE(report_of(line.plant).stations.at(1).utilisation, 0.5);
    }
  }

  void wait_afterAHold_isTheSameInWhyAndFamilies() {
    ManualLine line;
    line.start("A");
    QCOMPARE(line.apply(HoldLot{"A", "scratch"}), "ok");
    line.advance_to(stations::kPlantHour);
    QCOMPARE(line.apply(ReleaseHold{"A"}), "ok");
    QCOMPARE(first_family(line.plant).longest_wait_ms.value_or(0), stations::kPlantHour);
    QVERIFY(why(line.plant, line.lot("A")).contains("since 0 d 00:00"));
  }

  void why_givesThePosition_atAManualTool() {
    ManualLine line;
    line.start("A", 2), line.start("B", 2), line.start("C", 2);
    QVERIFY(why(line.plant, line.lot("B")).ends_with("; queue position 2"));
    QCOMPARE(line.track_in("A", "OVEN", "20"), "ok");
    QVERIFY(why(line.plant, line.lot("B")).ends_with("; queue position 1"));
  }

  void newDueDate_isNotCountedAmongTheOtherLots() {
    ManualLine line;
    line.start("A"), line.start("B");
    const std::string text =
        consequence_of(line.plant, ExpediteLot{"A", std::nullopt, stations::kPlantHour}, 0).value();
    QVERIFY2(text.starts_with("lot A: due date changes from ") && text.ends_with("for 1 other lot"),
             text.c_str());
  }

  void moves_countLots_withoutUndoneSteps() {
    ManualLine line;
    line.start("A");
    QCOMPARE(row_of(line.book(), line.lot("A")).area, "Fab");
    QCOMPARE(line.track_in("A", "WET-1", "10"), "ok");
    line.advance_to(stations::kPlantMinute);
    QCOMPARE(first_family(line.plant).utilization, 0.5);
    QCOMPARE(line.track_out("A", 1), "ok");
    QCOMPARE(first_family(line.plant).moves.value_or(-1), 1);
    QCOMPARE(line.apply(UndoTrackOut{"A", 1, "wrong lot"}), "ok");
    QCOMPARE(first_family(line.plant).moves.value_or(-1), 0);
    QVERIFY(!first_family(RuleLine(model_with_tools(1), 4).plant).moves);
  }

  void queueTimeLimit_endsWhenItsLastStepStarts() {
    ManualLine line;
    line.start("A");
    QCOMPARE(line.track_in("A", "WET-1", "10"), "ok");
    QCOMPARE(line.track_out("A", 1), "ok");
    QVERIFY(why(line.plant, line.lot("A")).contains("queue-time limit expires"));
    QCOMPARE(line.track_in("A", "OVEN", "20"), "ok");
    QVERIFY(!why(line.plant, line.lot("A")).contains("queue-time limit expires"));
  }

  void stationRow_withManyDisqualifications_fitsInANewsItem() {
    stations::PlantModel model = model_with_tools(1);
    std::string reason;
    for (int letter = 0; letter < 256; ++letter) reason += "語";
    for (int number = 10; number < 30; ++number) {
      model.recipes.push_back({fmt::format("x{}", number), 0, stations::kPlantHour, false, {}, {}});
    }
    RuleLine line(model);
    for (int number = 10; number < 30; ++number) {
      line.now = number;
      QVERIFY(line.apply(QualifyTool{"T1", fmt::format("x{}", number), false, reason}));
    }
    const StationRow row = row_of(line.book(), *line.book().station("T1"));
    QCOMPARE(row.disqualified.at(0).recipe, "x29");
    QCOMPARE(row.disqualified_omitted, 12);
    QVERIFY(wire::to_message(row).encode().size() < 4000);
  }
};

QTEST_GUILESS_MAIN(TstFigures)
#include "tst_figures.moc"

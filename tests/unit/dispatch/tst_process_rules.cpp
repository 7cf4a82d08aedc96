// Goal: the book follows docs/rules/process.md.
// Method: a line with one family of two tools, whose transfers complete at once.
#include <fmt/format.h>

#include <QtTest>

#include "services/plant_book/plant_book.h"
#include "services/plant_book/report.h"
#include "services/plant_book/rules/stalls.h"
#include "services/plant_book/state/book_codec.h"
#include "unit/dispatch/rule_line.h"

using namespace cohort;
using namespace cohort::services::dispatch;

namespace {

using services::dispatch::rule_line::line_model;
using services::dispatch::rule_line::RuleLine;
using stations::kPlantHour;
using stations::kPlantMinute;

}  // namespace

class TstProcessRules : public QObject {
  Q_OBJECT
 private slots:
  void qualification_selectsToolAndRecallsJob() {
    auto model = line_model();
    model.recipes[0].qualified_tools = {"B"};
    RuleLine line(model);
    line.start("L");
    QCOMPARE(line.tool_of("L"), "B");
    QVERIFY(line.apply(QualifyTool{"B", "r1", false, "particles"}));
    QCOMPARE(line.tool_of("L"), "none");
    QCOMPARE(line.advice(), "cohort stations qualify B r1 --reason TEXT");
    QVERIFY(!line.apply(QualifyTool{"V", "r1", true, "x"}));
    QVERIFY(line.apply(QualifyTool{"A", "r1", true, "passed"}));
    QCOMPARE(line.tool_of("L"), "A");
  }

  void dedication_waitsForTheToolUntilCleared() {
    auto model = line_model();
    model.routes[0].step_rules[2].same_tool_as = 1;
    RuleLine line(model);
    line.start("L");
    line.apply(OrderStarted{line.lot("L").order});
    line.take_down("A");
    line.finish("L");
    QCOMPARE(line.tool_of("L"), "none");
    QCOMPARE(line.advice(), "cohort stations set A standby --reason TEXT");
    QVERIFY(line.apply(SplitLot{"L", 5, "M", "x"}));
    QCOMPARE(line.tool_of("M"), "none");
    QVERIFY(line.apply(DedicateLot{"L", 4, "A", "x"}));
    QVERIFY(line.apply(DedicateLot{"M", 4, "B", "x"}));
    QVERIFY(!line.apply(MergeLot{"M", "L", "x"}));
    QVERIFY(line.apply(DedicateLot{"L", 2, "", "overlay is not critical"}));
    QCOMPARE(line.tool_of("L"), "B");
  }

  void holdAtTheReworkLimit_namesItsKindAndTool_alsoInTheArchive() {
    auto model = line_model();
    model.routes[0].step_rules[2].rework = {
        .to_step = 1, .rate_ppm = stations::kAlwaysPpm, .max_reworks = 1};
    RuleLine line(model);
    line.start("L");
    line.run("L");
    const HoldCause expected{HoldKind::kReworkLimit, line.lot("L").history.back().station};
    QVERIFY(line.lot("L").holds.at(0).cause == expected);
    QVERIFY(line.apply(CancelLot{"L", "x"}));
    const auto archived = decode_content(encode_content(ArchivedLot{.lot = line.lot("L")}));
    QVERIFY(std::get<ArchivedLot>(archived.value()).lot.holds.at(0).cause == expected);
  }

  void merge_keepsAnAutomaticHold_besideAUsersWithTheSameReason() {
    RuleLine line(line_model());
    line.take_down("A");
    line.take_down("B");
    line.start("L");
    QVERIFY(line.apply(SplitLot{"L", 5, "M", "x"}));
    QVERIFY(line.apply(HoldLot{"L", "drift", 0, HoldCause{HoldKind::kUser}}));
    QVERIFY(line.apply(HoldLot{"M", "drift", 0, HoldCause{HoldKind::kChart, "A"}}));
    QVERIFY(line.apply(MergeLot{"M", "L", "x"}));
    QVERIFY((line.lot("L").holds.at(1).cause == HoldCause{HoldKind::kChart, "A"}));
  }

  void routeChange_movesDedicationWithItsStep() {
    auto model = line_model();
    RuleLine line(model);
    line.start("L");
    line.apply(HoldLot{"L", "x"});
    line.apply(DedicateLot{"L", 3, "B", "x"});
    model.routes[0].steps = {0, 1, 1, 2, 3};
    QVERIFY(line.apply(ChangeModel{model}));
    QVERIFY(line.apply(ChangeRoute{"L", 1, "x"}));
    QVERIFY((line.lot("L").flow.dedications == std::map<std::uint16_t, std::string>{{4, "B"}}));
  }

  void sampling_runsTheGivenFraction() {
    auto model = line_model();
    model.routes[0].step_rules[1].sampling_ppm = 300'000;
    RuleLine line(model);
    line.apply(ReleaseLots{"P", 1000, ""});
    const auto sampled = std::ranges::count_if(
        line.book().active, [](const auto& each) { return each.second.step == 1; });
    QVERIFY2(sampled > 255 && sampled < 345, "expected 300, within three standard deviations");
  }

  void skipStep_recordsReasonAndEndsQueueTime() {
    auto model = line_model();
    model.routes[0].queue_limits = {{1, 2, kPlantHour}};
    RuleLine line(model);
    line.start("L");
    QVERIFY(!line.apply(SkipStep{"L", 1, "already dispatched"}));
    line.apply(HoldLot{"L", "x", 2});
    line.finish("L");
    QVERIFY(line.apply(SkipStep{"L", 2, "tool is down"}));
    QVERIFY(!line.apply(SkipStep{"L", 2, "tool is down"}));
    QCOMPARE(line.lot("L").history.back().skip_reason, "tool is down");
    QVERIFY(line.lot("L").timers.empty());
    QCOMPARE(line.lot("L").state, LotState::kHeld);
    line.apply(ReleaseHold{"L"});
    QCOMPARE(line.run("L"), "1(2)34");
  }

  void level4_skipAfterRework_doesNotRestoreQueueTime() {
    auto model = line_model();
    model.routes[0].queue_limits = {{1, 2, kPlantHour}};
    model.routes[0].counted_limits = {{1, 3, kPlantHour}};
    RuleLine line(model, 4);
    line.start("L");
    line.apply(HoldLot{"L", "x", 2});
    line.finish("L");
    QVERIFY(!line.lot("L").timers.empty());
    QVERIFY(!line.lot("L").flow.counted_timers.empty());
    QVERIFY(line.apply(ReworkLot{"L", 1, "x"}));
    line.apply(HoldLot{"L", "recall the job"});
    QVERIFY(line.apply(SkipStep{"L", 1, "x"}));
    QVERIFY(line.lot("L").timers.empty());
    QVERIFY(line.lot("L").flow.counted_timers.empty());
  }

  void rework_runsItsRouteUpToTheLimit() {
    auto model = line_model();
    model.routes[0].step_rules[2].rework = {1, 1, stations::kAlwaysPpm, 2};
    RuleLine line(model);
    line.start("L");
    QCOMPARE(line.run("L"), "12312312(3)");
    QCOMPARE(line.lot("L").state, LotState::kHeld);
    QVERIFY(!line.apply(ReworkLot{"L", 1, "x"}));
    model.routes[0].step_rules[2].rework = {1, 1, 0, 3};
    line.apply(ChangeModel{model});
    QVERIFY(line.apply(ReworkLot{"L", 3, "x"}));
    line.apply(ReleaseHold{"L"});
    QCOMPARE(line.run("L"), "12312312(3)312(3)4");
    const auto archived = decode_content(encode_content(ArchivedLot{line.lot("L")}));
    QVERIFY(archived && std::get<ArchivedLot>(*archived).lot == line.lot("L"));
  }

  void timedWaits_addUpAndViolateCountedLimit() {
    auto model = line_model();
    model.routes[0].step_rules[1].wait_after_ms = kPlantHour;
    model.routes[0].step_rules[2] = {.sampling_ppm = 1, .wait_after_ms = kPlantHour};
    model.routes[0].counted_limits = {{1, 3, kPlantHour}};
    RuleLine line(model);
    line.start("L");
    QCOMPARE(line.run("L"), "1(2)");
    line.advance_to((2 * kPlantHour) - 1);
    QCOMPARE(line.tool_of("L"), "none");
    QVERIFY(line.plant.next_tick() == 2 * kPlantHour);
    line.advance_to(2 * kPlantHour);
    QCOMPARE(line.run("L"), "1(2)34");
    QCOMPARE(line.book().counters.queue_limits_exceeded, 1U);
  }

  void minimumRun_delaysOtherSetupsForADay() {
    auto model = line_model();
    model.families[0].setup_table = {{{"", "X", kPlantHour}, {"", "Y", kPlantHour}}, 3};
    model.recipes[0].setup = "X";
    model.recipes[1].setup = "Y";
    RuleLine line(model);
    line.take_down("B");
    line.start("L");
    QCOMPARE(line.run("L"), "1");
    line.start("M");
    QCOMPARE(line.run("M"), "1");
    RuleLine patient = line;
    patient.advance_to(24 * kPlantHour);
    QCOMPARE(patient.tool_of("L"), "A");
    line.start("N");
    line.finish("N");
    QCOMPARE(line.tool_of("L"), "A");
  }

  void batch_startsAtMinimumAndStopsAtMaximum() {
    auto model = line_model();
    model.families[0].lots_most = 6;
    model.recipes[0].min_batch_lots = 2;
    model.recipes[0].max_batch_lots = 3;
    RuleLine line(model);
    line.take_down("B");
    line.apply(ReleaseLots{"P", 7, ""});
    const auto job = [&line] { return line.book().orders.at(line.book().station("A")->order); };
    QCOMPARE(job().lots.size(), 2U);
    QVERIFY(!job().short_batch);
    line.finish("P-001");
    QCOMPARE(job().lots.size(), 3U);
  }

  void cascading_admitsOneFollowerAfterTheInterval() {
    auto model = line_model();
    model.recipes[3].cascade_ms = 20 * kPlantMinute;
    model.recipes[2].setup = "X";
    RuleLine line(model);
    line.take_down("B");
    line.start("L", 4);
    line.start("other-setup", 3);
    line.start("M", 4);
    line.start("N", 4);
    line.apply(OrderStarted{line.lot("L").order});
    QCOMPARE(line.tool_of("M"), "none");
    QVERIFY(line.plant.next_tick() == 20 * kPlantMinute);
    line.advance_to(20 * kPlantMinute);
    QCOMPARE(line.tool_of("M"), "A");
    line.apply(OrderStarted{line.lot("M").order});
    line.advance_to(kPlantHour);
    QCOMPARE(line.tool_of("N"), "none");
    line.apply(OrderDone{line.lot("L").order, 0, kPlantHour});
    QCOMPARE(line.tool_of("N"), "A");
    QCOMPARE(line.book().station("A")->log.state, EquipmentState::kProductive);
    line.apply(OrderDone{line.lot("M").order, 20 * kPlantMinute, 80 * kPlantMinute});
    QCOMPARE(line.book().station("A")->busy_ms, 80 * kPlantMinute);
  }

  void productivePeriod_spansOverlappingJobs_andEndsWhenTheToolIsEmpty() {
    auto model = line_model();
    model.recipes[3].cascade_ms = 20 * kPlantMinute;
    RuleLine line(model);
    line.take_down("B");
    const auto since_minutes = [&line] {
      return line.book().station("A")->log.since_ms / kPlantMinute;
    };
    line.start("L", 4);
    line.start("M", 4);
    line.advance_to(kPlantMinute);
    line.apply(OrderStarted{line.lot("L").order});
    line.advance_to(26 * kPlantMinute);
    QVERIFY(line.apply(OrderStarted{line.lot("M").order}));
    QCOMPARE(since_minutes(), 1);
    line.advance_to(kPlantHour);
    line.apply(OrderDone{line.lot("L").order, kPlantMinute, kPlantHour});
    QCOMPARE(since_minutes(), 1);
    line.advance_to(80 * kPlantMinute);
    line.apply(OrderDone{line.lot("M").order, 26 * kPlantMinute, 80 * kPlantMinute});
    line.start("N", 4);
    QCOMPARE(line.book().station("A")->log.state, EquipmentState::kStandby);
    line.advance_to(81 * kPlantMinute);
    QVERIFY(line.apply(OrderStarted{line.lot("N").order}));
    QCOMPARE(since_minutes(), 81);
    const auto times = line.book().station("A")->log.times(90 * kPlantMinute);
    QCOMPARE(times[std::size_t(EquipmentState::kProductive)], 88 * kPlantMinute);
  }

  void pmByWafers_waitsForSignOff() {
    auto model = line_model();
    model.families[0].pm_plans = {{"clean", true, 50, 50, kPlantHour, true}};
    RuleLine line(model);
    line.take_down("B");
    line.start("L");
    QVERIFY(!line.apply(CompletePm{"A", "clean", "the tool is busy"}));
    QCOMPARE(line.run("L"), "12");
    line.advance_to(9 * kPlantHour);
    QCOMPARE(line.book().station("A")->log.state, EquipmentState::kScheduledDown);
    QCOMPARE(line.advice(), "cohort stations complete-pm A clean --reason TEXT");
    QVERIFY(line.apply(CompletePm{"A", "clean", "done"}));
    QCOMPARE(line.run("L"), "1234");
  }

  void returnToProduction_duringPm_isNotConfirmed() {
    for (const bool needs_sign_off : {true, false}) {
      auto model = line_model();
      model.families[0].pm_plans = {{"clean", true, 50, 50, kPlantHour, needs_sign_off}};
      RuleLine line(model);
      line.take_down("B");
      line.start("L");
      QCOMPARE(line.run("L"), "12");
      const SetStation standby{"A", EquipmentState::kStandby, "finished"};
      const auto refusal = line.plant.apply(standby, line.now).refused;
      QVERIFY(refusal && refusal->cause == "pm-in-progress");
      // If a user has also logged the tool down, the command ends only that.
      line.take_down("A");
      const Applied applied = line.plant.apply(standby, line.now);
      QVERIFY(!applied.refused && applied.notice.contains("complete-pm A clean"));
      QVERIFY(line.apply(CompletePm{"A", "clean", "done"}));
      QCOMPARE(line.run("L"), "1234");
    }
  }

  void pmByTime_isStaggeredAndEndsByItself() {
    auto model = line_model();
    model.families[0].pm_plans = {
        {"daily", false, 24 * kPlantHour, 2 * kPlantHour, kPlantHour, false}};
    RuleLine line(model);
    std::string downs;
    for (int i = 0; i < 6; ++i) {
      line.advance_to(line.plant.next_tick().value_or(0));
      downs += fmt::format(" {}", line.now / kPlantHour);
      for (const BookStation& tool : line.book().stations) downs += tool.is_up() ? "" : tool.name;
    }
    QCOMPARE(downs, " 2A 3 14B 15 26A 27");
  }

  void pm_waitsForTheEndOfAnOutage() {
    auto model = line_model();
    model.families[0].pm_plans = {{"daily", false, 24 * kPlantHour, kPlantHour, kPlantHour, false}};
    for (const Condition condition : {Condition::kFailed, Condition::kSilent}) {
      RuleLine line(model);
      QVERIFY(line.apply(StationCondition{"A", condition, 0}));
      line.advance_to(kPlantHour);
      QCOMPARE(line.book().station("A")->log.state, EquipmentState::kUnscheduledDown);
      QVERIFY(line.apply(StationCondition{"A", Condition::kUp, kPlantHour}));
      QCOMPARE(line.book().station("A")->log.state, EquipmentState::kScheduledDown);
    }
  }

  void startOptions_areAppliedAndNeedLevel4() {
    RuleLine line(line_model());
    const ReleaseLots start{"P", 1, "L", Priority::kHot, {7, -kPlantHour, 3}};
    QCOMPARE(level_of(start), 4U);
    QVERIFY(line.apply(start));
    QCOMPARE(line.lot("L").wafers.size(), 7U);
    QCOMPARE(line.lot("L").due_ms, -kPlantHour);
    QCOMPARE(line.run("L"), "34");
    QVERIFY(!line.apply(ReleaseLots{"P", 1, "", Priority::kHot, {.wafers = 26}}));
    QVERIFY(!line.apply(ReleaseLots{"P", 1, "", Priority::kHot, {.step = 5}}));
  }
};

QTEST_GUILESS_MAIN(TstProcessRules)
#include "tst_process_rules.moc"

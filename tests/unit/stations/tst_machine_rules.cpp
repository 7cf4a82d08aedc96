// Goal: a simulated tool cascades, changes named setups, varies its process times and breaks down
//   as a forecast expects, even across restarts.
// Method: drive a machine on a manual clock, and restore copies of it from its log.
#include <QtTest>

#include "stations/model/breakdown_calendar.h"
#include "stations/model/limits.h"
#include "stations/model/lot_draws.h"
#include "stations/simulated/memory_log.h"

using namespace cohort;
using namespace cohort::stations;

namespace {

/// Loading and unloading take 1 ms each, and a change to setup B takes 30 ms.
StationModel implanter() {
  StationModel model;
  model.name = "IMP1";
  model.family.kind = EquipmentKind::kImplanter;
  model.family.load_ms = model.family.unload_ms = 1;
  model.family.setup_table.changes = {{"", "B", 30}};
  const auto add = [&model](const char* name, const char* setup, PlantTime process_ms,
                            PlantTime cascade_ms) {
    Recipe& recipe = model.recipes.emplace_back();
    recipe.name = name;
    recipe.setup = setup;
    recipe.process_ms = process_ms;
    recipe.cascade_ms = cascade_ms;
  };
  add("boron", "B", 100, 60);
  add("arsenic", "As", 100, 60);
  add("short", "", 10, 0);
  return model;
}

struct LoggedMachine : Machine {
  using Machine::Machine;

  StartOutcome enter(const std::string& lot, const char* recipe, PlantTime now) {
    const Job job{lot, "IMP1", 3, {lot}, {2}, "P", recipe, {}, {}};
    const StartOutcome outcome = start(job, now).outcome;
    if (outcome == StartOutcome::kStarted) log += memory_log::started_line(*last_started()) + "\n";
    return outcome;
  }
  QString completions_until(PlantTime now) {
    QStringList all;
    for (const EquipmentEvent& event : advance(now)) {
      all << QString("%1@%2").arg(event.job.key.c_str()).arg(event.status.completed_ms);
    }
    return all.join(' ');
  }
  std::string log;
};

}  // namespace

class TstMachineRules : public QObject {
  Q_OBJECT
 private slots:
  void cascade_admitsOneFollowerWithTheSameSetup() {
    LoggedMachine tool(implanter());
    QCOMPARE(tool.enter("A", "boron", 0), StartOutcome::kStarted);
    QCOMPARE(tool.enter("B", "arsenic", 40), StartOutcome::kRefusedBusy);
    QCOMPARE(tool.enter("B", "boron", 40), StartOutcome::kStarted);
    QCOMPARE(tool.enter("C", "boron", 131), StartOutcome::kRefusedBusy);
    QCOMPARE(tool.enter("C", "short", 132), StartOutcome::kStarted);
    QCOMPARE(tool.enter("D", "boron", 143), StartOutcome::kRefusedBusy);
    QCOMPARE(tool.completions_until(999), "A@132 B@142 C@144");
  }

  void follower_waitsForTheSetup_andCanFinishFirst() {
    LoggedMachine tool(implanter());
    tool.enter("A", "boron", 0);
    tool.enter("B", "short", 5);
    QCOMPARE(tool.query("B").setup_ms, 0);
    QCOMPARE(tool.next_event(), 42);
    QCOMPARE(tool.completions_until(999), "B@42 A@132");
  }

  void breakdown_stopsBothJobs_evenAfterARestartWithoutCascading() {
    LoggedMachine tool(implanter());
    tool.enter("A", "boron", 0);
    tool.enter("B", "boron", 60);
    tool.fail(70);
    StationModel changed = implanter();
    changed.recipes.front().cascade_ms = 0;
    LoggedMachine restarted(changed);
    QVERIFY(
        memory_log::restore(tool.log + memory_log::down_line(*tool.outage()) + "\n", restarted));
    for (LoggedMachine* const each : {&tool, &restarted}) {
      QCOMPARE(each->completions_until(1'070), "");
      each->repair(1'070);
      QCOMPARE(each->completions_until(9'999), "A@1132 B@1162");
    }
  }

  void restore_rejectsAThirdJobInside() {
    LoggedMachine tool(implanter());
    tool.enter("A", "boron", 0);
    tool.enter("B", "boron", 60);
    JobRecord third = *tool.last_started();
    third.job.key = third.job.lots.front() = "C";
    QVERIFY(!tool.restore(third));
  }

  void forgettingOldJobs_keepsTheCascade() {
    Machine tool(implanter());
    for (std::size_t i = 0; i < stations::limits::kJobsRemembered + 2; ++i) {
      const PlantTime now = 70 * static_cast<PlantTime>(i);
      tool.advance(now);
      tool.start({std::to_string(i), "IMP1", 0, {"L"}, {}, "P", "boron", {}, {}}, now);
      QCOMPARE(tool.running()->started_ms, std::max<PlantTime>(0, now - 70));
    }
  }

  void setup_survivesOtherRecipesAndLogRotation() {
    LoggedMachine tool(implanter());
    tool.enter("A", "boron", 0);
    tool.enter("B", "short", 200);
    tool.advance(300);
    const std::string rotated = memory_log::beginning(tool, {1}, PlantClock({1}, 0, 1), 300) + "\n";
    for (const std::string& log : {tool.log, rotated}) {
      LoggedMachine restarted(implanter());
      QVERIFY(memory_log::restore(log, restarted));
      QCOMPARE(restarted.enter("C", "boron", 400), StartOutcome::kStarted);
      QCOMPARE(restarted.query("C").setup_ms, 0);
      restarted.enter("D", "arsenic", 600);
      restarted.enter("E", "boron", 800);
      QCOMPARE(restarted.query("E").setup_ms, 30);
    }
  }

  void processTime_isDrawnByLotPassAndStep() {
    StationModel model = implanter();
    model.recipes.front().spread_ms = 90;
    LoggedMachine tool(model);
    tool.enter("A", "boron", 0);
    const PlantTime drawn = LotDraws(LotDraws::key_of("A"), 2, 3).process_ms(100, 90);
    QVERIFY(drawn != 100);
    QCOMPARE(tool.running()->plan.process, drawn);
  }

  void calendar_hasExponentialRepairsWithTheGivenMeans() {
    constexpr int kCount = 20'000;
    BreakdownCalendar calendar({9 * kPlantHour, kPlantHour, true}, "IMP1", 1);
    PlantTime down_ms = 0;
    int long_repairs = 0;
    for (int i = 0; i < kCount; ++i, calendar.next()) {
      down_ms += calendar.up_ms() - calendar.down_ms();
      if (calendar.up_ms() - calendar.down_ms() > 2 * kPlantHour) ++long_repairs;
    }
    QVERIFY(std::abs((down_ms / kCount) - kPlantHour) < 2 * kPlantMinute);
    QVERIFY(std::abs((calendar.down_ms() / kCount) - (10 * kPlantHour)) < 15 * kPlantMinute);
    QVERIFY(std::abs(long_repairs - (kCount * std::exp(-2))) < 200);
  }

  void breakdowns_followTheCalendarAcrossRestarts() {
    StationModel model = implanter();
    model.family.breakdowns = {2 * kPlantHour, kPlantHour, true};
    BreakdownCalendar expected(model.family.breakdowns, model.name, 7);
    constexpr PlantTime kEnd = 90 * kPlantHour;
    constexpr PlantTime kLifetime = 3 * kPlantHour;
    std::string log;
    for (PlantTime now = 0; now < kEnd; now += kLifetime) {
      Machine tool(model);
      QVERIFY(memory_log::restore(log, tool));
      tool.begin_upkeep(now, 7);
      for (const EquipmentEvent& event : tool.advance(now + kLifetime)) {
        QCOMPARE(event.at_ms, event.outage ? expected.down_ms() : expected.up_ms());
        log += event.outage ? memory_log::down_line(*event.outage)
                            : memory_log::repaired_line(event.at_ms);
        log += '\n';
        if (!event.outage) expected.next();
      }
    }
    QVERIFY(expected.up_ms() > kEnd);
  }
};

QTEST_GUILESS_MAIN(TstMachineRules)
#include "tst_machine_rules.moc"

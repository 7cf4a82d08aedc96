// Goal: no command erases a queue time, a dedication, a wait or an owed result.
// Method: examples, then random commands against a model that knows only what each wafer ran.
#include <fmt/format.h>

#include <QtTest>
#include <algorithm>
#include <array>
#include <map>
#include <set>

#include "platform/base/rng.h"
#include "services/plant_book/rules/derived_rules.h"
#include "services/plant_book/types/hold_facts.h"
#include "stations/model/step_matching.h"
#include "unit/dispatch/rule_line.h"

using namespace cohort;
using namespace cohort::services::dispatch;

namespace {

using services::dispatch::rule_line::line_model;
using services::dispatch::rule_line::RuleLine;
using stations::kPlantHour;
using stations::PlantModel;

constexpr std::uint32_t kLevel4 = 4;

/// Returns coat, expose, measure, strip and etch, with a rework loop and spare recipes.
PlantModel litho_model() {
  PlantModel model = line_model();
  for (const char* name : {"r5", "r6", "r7"})
    model.recipes.push_back({name, 0, kPlantHour, false, {}, {}});
  model.families.push_back(model.families[0]);
  model.families[2].name = "gauge";
  model.families[2].kind = stations::EquipmentKind::kMetrology;
  model.stations.push_back({"M", 2});
  model.recipes[2].family = 2;
  model.recipes[2].measures = stations::Measurement{"thickness", "nm", 395, 405};
  model.routes[0].steps = {0, 1, 2, 3, 4};
  model.routes[0].step_rules[3].rework = {.to_step = 1, .route_steps = 1, .max_reworks = 1};
  return model;
}

/// Starts lot L and runs it up to a hold before `step`.
void park(RuleLine& line, std::uint16_t step) {
  line.start("L");
  line.apply(HoldLot{"L", "parked", step});
  line.run("L");
}

void measure(RuleLine& line, const char* lot, double value) {
  line.apply(OrderDone{line.lot(lot).order, line.now, line.now, 0, value});
}

std::string hold_kinds(const Lot& lot) {
  std::string kinds;
  for (const Hold& hold : lot.holds)
    kinds += fmt::format("{} ", services::catalog::name_of(hold_cause(hold).kind));
  return kinds;
}

std::string note_kinds(const Lot& lot) {
  std::string kinds;
  for (const LotNote& note : lot.notes) kinds += fmt::format("{} ", to_string(note.kind));
  return kinds;
}

/// Returns a model of twelve steps, which is longer than the window of recent visits.
PlantModel random_model(Rng& random) {
  PlantModel model = line_model();
  stations::Route& route = model.routes[0];
  route.steps = {0, 1, 2, 3, 0, 1, 2, 3, 0, 1, 2, 3};
  const auto below = [&random](std::uint64_t end) {
    return static_cast<std::uint16_t>(random.next() % end);
  };
  for (std::uint16_t from = 1; from < 10; from = static_cast<std::uint16_t>(from + 3 + below(3))) {
    const auto to = static_cast<std::uint16_t>(from + 1 + below(3));
    (below(4) == 0 ? route.counted_limits : route.queue_limits)
        .push_back({from, to, (3 + below(9)) * kPlantHour});
  }
  route.step_rules[static_cast<std::uint16_t>(9 + below(4))].same_tool_as =
      static_cast<std::uint16_t>(1 + below(3));
  route.step_rules[5].same_tool_as = 4;
  route.step_rules[static_cast<std::uint16_t>(1 + below(10))].wait_after_ms = kPlantHour / 2;
  route.step_rules[7].sampling_ppm = stations::kAlwaysPpm / 2;
  return model;
}

struct Findings {
  int late_starts = 0;     ///< Number of wafers that started a step after their deadline.
  int unnoticed = 0;       ///< Number of those that had no queue-time hold since the limit began.
  int dedicated_runs = 0;  ///< Number of wafers that ran a step with a required tool.
  int wrong_tools = 0;
};

/// Sends random commands, and records when and where each wafer ran each step.
class RandomLine : public RuleLine {
 public:
  using Runs = std::map<std::uint16_t, std::pair<PlantTime, std::string>>;

  RandomLine(const PlantModel& model, std::uint64_t seed, std::uint32_t level)
      : RuleLine(model, level), random_(seed) {}

  void act() {
    if (book().active.size() < 2) apply(ReleaseLots{"P", 1, ""});
    const Lot some = pick();
    const auto step = static_cast<std::uint16_t>(1 + below(12));
    switch (below(12)) {
      case 0:
        return advance_to(now + (static_cast<PlantTime>(below(8)) * kPlantHour / 2));
      case 2:
        apply(ReworkLot{some.id, step, "x"});
        return;
      case 3:
        apply(SkipStep{some.id, some.step, "x"});
        return;
      case 4:
        if (book().active.size() < 5) apply(SplitLot{some.id, 3, "", "x"});
        return;
      case 5:
        apply(MergeLot{some.id, pick().id, "x"});
        return;
      case 6:
        apply(ScrapWafers{some.id, 1, "x"});
        return;
      case 1:
      case 7:
        if (!some.holds.empty()) apply(ReleaseHold{some.id, some.holds.front().number});
        return;
      default:
        return run_step(some);
    }
  }
  void dedicate() {
    const std::array<const char*, 3> tools{"A", "B", ""};
    apply(
        DedicateLot{pick().id, static_cast<std::uint16_t>(1 + below(12)), tools.at(below(3)), "x"});
  }

  /// Records the last time at which each wafer was seen with a queue-time hold.
  void note_holds() {
    for (const auto& [id, each] : book().active) {
      if (!std::ranges::any_of(
              each.holds, [](const Hold& hold) { return hold.reason.starts_with("queue time"); }))
        continue;
      for (const Wafer& wafer : each.wafers) held_ms_[{wafer.lot, wafer.number}] = now;
    }
  }

  Findings findings;

 private:
  std::uint64_t below(std::uint64_t end) { return random_.next() % end; }
  const Lot& pick() {
    return std::next(book().active.begin(),
                     static_cast<std::ptrdiff_t>(below(book().active.size())))
        ->second;
  }

  void run_step(const Lot& ordered) {
    if (ordered.order == 0) return;
    const std::string tool = tool_of(ordered.id.c_str());
    apply(OrderStarted{ordered.order});
    if (below(3) == 0) apply(HoldLot{ordered.id, "review"});  // Idle lots accept more commands.
    finish(ordered.id.c_str());
    note_holds();  // A start that turns out to have been late is held afterwards.
    const stations::Route& route = book().model.routes[0];
    for (const Wafer& wafer : ordered.wafers) {
      Runs& runs = runs_[{wafer.lot, wafer.number}];
      for (const stations::QueueLimit& limit : route.queue_limits) {
        if (limit.to_step != ordered.step || !runs.contains(limit.from_step)) continue;
        const PlantTime deadline = runs[limit.from_step].first + limit.limit_ms;
        if (now <= deadline) continue;
        ++findings.late_starts;
        if (held_ms_[{wafer.lot, wafer.number}] <= deadline) ++findings.unnoticed;
      }
      if (const auto source = runs.find(route.rule_at(ordered.step).same_tool_as);
          source != runs.end()) {
        ++findings.dedicated_runs;
        if (source->second.second != tool) ++findings.wrong_tools;
      }
      runs[ordered.step] = {now, tool};
    }
  }

  using WaferId = std::pair<std::uint64_t, std::uint8_t>;

  Rng random_;
  std::map<WaferId, Runs> runs_;
  std::map<WaferId, PlantTime> held_ms_;
};

Findings run_random_commands(std::uint32_t level) {
  Findings findings;
  for (std::uint64_t seed = 1; seed <= 30; ++seed) {
    Rng random(seed);
    RandomLine line(random_model(random), seed, level);
    line.findings = findings;
    for (int i = 0; i < 600; ++i) line.act(), line.note_holds();
    findings = line.findings;
  }
  return findings;
}

std::vector<QueueTimer> sorted(std::vector<QueueTimer> timers) {
  std::ranges::sort(timers, {}, &QueueTimer::from_step);
  return timers;
}

}  // namespace

class TstDerivedRules : public QObject {
  Q_OBJECT
 private slots:
  void reworkThenSkip_keepsTheQueueTime() {
    auto model = line_model();
    model.routes[0].queue_limits = {{1, 2, kPlantHour}};
    RuleLine line(model);
    park(line, 2);
    QVERIFY(line.apply(HoldLot{"L", "review"}));
    QVERIFY(line.apply(ReworkLot{"L", 1, "wrong lot"}));
    QVERIFY(line.lot("L").timers.empty());
    line.advance_to(2 * kPlantHour);
    QVERIFY(line.apply(SkipStep{"L", 1, "already coated"}));
    QCOMPARE(hold_kinds(line.lot("L")), "user user queue-time ");
    for (const std::uint32_t hold : {1U, 2U, 3U}) QVERIFY(line.apply(ReleaseHold{"L", hold, "ok"}));
    QCOMPARE(line.run("L"), "1(1)234");
    QCOMPARE(note_kinds(line.lot("L")), "hold hold correction hold release release waiver ");
    QCOMPARE(line.book().counters.queue_limits_exceeded, 1U);
  }

  void editedLimit_appliesToLotsInTheZone() {
    auto model = line_model();
    model.routes[0].counted_limits = {{1, 3, 5 * kPlantHour}};
    RuleLine line(model);
    park(line, 3);
    model.routes[0].queue_limits = {{1, 3, 5 * kPlantHour}, {2, 4, 4 * kPlantHour}};
    model.routes[0].counted_limits.clear();
    line.now = kPlantHour;
    QVERIFY(line.apply(ChangeModel{model}));
    QCOMPARE(line.lot("L").timers.at(0).until_ms, 5 * kPlantHour);
    QCOMPARE(line.lot("L").timers.at(1).until_ms, 4 * kPlantHour);
    model.routes[0].queue_limits.pop_back();
    QCOMPARE(lifted_restrictions(line.book(), line.lot("L"), model.routes[0]),
             std::vector<std::string>{"the queue-time limit from step 2 to step 4"});
  }

  void scrapOfTheOldestWafers_endsTheirDeadline() {
    auto model = line_model();
    model.routes[0].queue_limits = {{1, 2, 5 * kPlantHour}};
    RuleLine line(model);
    park(line, 2);
    line.start("N");
    line.apply(HoldLot{"N", "parked", 2});
    line.now = kPlantHour;
    line.run("N");
    QVERIFY(line.apply(ScrapWafers{"L", 24, "x"}) && line.apply(ScrapWafers{"N", 20, "x"}));
    QVERIFY(line.apply(MergeLot{"L", "N", "x"}));
    QCOMPARE(deadline_of(line.lot("N")), 5 * kPlantHour);
    QVERIFY(
        line.apply(ScrapWafers{"N", 0, "x", {6}}));  // The merged wafer took the first free slot.
    QCOMPARE(deadline_of(line.lot("N")), 6 * kPlantHour);
  }

  void routeChange_followsReplacedAndInsertedSteps() {
    auto model = litho_model();
    model.routes[0] = {"route", {0, 1, 3}, {{1, 2, 9 * kPlantHour}}};
    model.routes[0].step_rules[3].same_tool_as = 1;
    RuleLine line(model);
    park(line, 2);
    model.routes[0] = {"route", {4, 0, 5, 6}, {{2, 3, 8 * kPlantHour}}};
    model.routes[0].step_rules[4].same_tool_as = 2;
    QVERIFY(line.apply(ChangeModel{model, true}));
    QVERIFY(line.apply(ChangeRoute{"L", 3, "x"}));
    QCOMPARE(deadline_of(line.lot("L")), 8 * kPlantHour);
    QCOMPARE(line.lot("L").flow.dedications.at(4), "A");

    model.routes[0] = {"route", {0, 5, 6}, {}};
    QVERIFY(line.apply(ChangeModel{model, true}));
    const Lot before = line.lot("L");
    QVERIFY(!line.apply(ChangeRoute{"L", 2, "x"}));
    QVERIFY(line.lot("L") == before);
    QVERIFY(line.apply(ChangeRoute{"L", 2, "x", true}));
    QCOMPARE(note_kinds(line.lot("L")), "hold correction correction waiver waiver ");
  }

  void matchSteps_ofLevel5_prefersLabelsToRecipes() {
    const PlantModel model = litho_model();
    stations::Route from{"route", {0, 0, 2}, {}};
    stations::Route to{"route", {0, 0, 1}, {}};
    using Matches = std::vector<std::uint16_t>;
    QCOMPARE(stations::level5::match_steps(model, from, model, to), (Matches{0, 1, 2, 0, 4}));
    from.operations = {"10", "20", "30"};
    to.operations = {"20", "25", "10"};
    QCOMPARE(stations::level5::match_steps(model, from, model, to), (Matches{0, 3, 1, 0, 4}));
  }

  void dedicationOfAPerson_outlastsTheSourceStep() {
    auto model = line_model();
    model.routes[0].step_rules[3].same_tool_as = 1;
    RuleLine line(model);
    line.start("L");
    QVERIFY(line.apply(DedicateLot{"L", 3, "B", "tool matching"}));
    QCOMPARE(line.run("L"), "1234");
    QCOMPARE(line.lot("L").history.at(0).station + line.lot("L").history.at(2).station, "AB");
  }

  void correctedWait_appliesAtOnce() {
    auto model = line_model();
    model.routes[0].step_rules[1].wait_after_ms = 600 * kPlantHour;
    RuleLine line(model);
    line.start("L");
    QCOMPARE(line.run("L"), "1");
    line.now = kPlantHour;
    model.routes[0].step_rules[1].wait_after_ms = 2 * kPlantHour;
    QVERIFY(line.apply(ChangeModel{model}));
    QCOMPARE(line.lot("L").flow.wait_until_ms, 2 * kPlantHour);
    line.advance_to(2 * kPlantHour);
    QCOMPARE(line.run("L"), "1234");
  }

  void splitParts_shareTheSample() {
    auto model = line_model();
    model.routes[0].step_rules[3].sampling_ppm = stations::kAlwaysPpm / 2;
    std::set<std::string> outcomes;
    for (int i = 0; i < 12; ++i) {
      RuleLine line(model);
      const std::string name = fmt::format("L{}", i);
      line.start(name.c_str());
      line.apply(HoldLot{name, "split", 2});
      line.run(name.c_str());
      QVERIFY(line.apply(SplitLot{name, 20, "C", "x"}));
      QVERIFY(line.apply(ReleaseHold{name}) && line.apply(ReleaseHold{"C"}));
      QCOMPARE(line.run("C"), line.run(name.c_str()));
      outcomes.insert(line.run("C"));
    }
    QCOMPARE(outcomes, (std::set<std::string>{"12(3)4", "1234"}));
  }

  void releaseOfABadResult_doesNotWaiveTheNextMeasurement() {
    auto model = litho_model();
    RuleLine line(model);
    line.start("L");
    line.finish("L"), line.finish("L");
    measure(line, "L", 410);
    model.routes[0].step_rules[3].sampling_ppm = 0;
    QVERIFY(line.apply(ChangeModel{model, true}));
    QVERIFY(line.apply(ReworkLot{"L", 4, "out of limits"}));
    QVERIFY(line.apply(ReleaseHold{"L"}));
    for (int step = 0; step < 3; ++step) line.finish("L");
    measure(line, "L", 400);
    QCOMPARE(line.run("L"), "123(4)4123(4)5");
  }

  void routeChange_cannotEvadeAnOwedResult() {
    auto model = litho_model();
    RuleLine line(model);
    park(line, 2);
    QVERIFY(line.apply(ReworkLot{"L", 4, "bad coat"}));
    model.routes[0].steps.push_back(5);
    QVERIFY(line.apply(ChangeModel{model}));
    QVERIFY(line.apply(ChangeRoute{"L", 5, "x", true}));
    QCOMPARE(hold_kinds(line.lot("L")), "user result-owed ");
  }

  void routeChange_leavesAReworkOnlyIfItIsLifted() {
    for (std::uint16_t step = 1; step <= 6; ++step) {
      auto model = litho_model();
      RuleLine line(model);
      park(line, 2);
      QVERIFY(line.apply(ReworkLot{"L", 4, "bad coat"}));
      model.routes[0].steps.push_back(5);
      QVERIFY(line.apply(ChangeModel{model}));
      QCOMPARE(line.apply(ChangeRoute{"L", step, "x"}), step == 4);
    }
  }

  void routeChange_onAReworkRoute_dropsNoDedicationInSilence() {
    auto model = litho_model();
    RuleLine line(model);
    park(line, 2);
    QVERIFY(line.apply(DedicateLot{"L", 2, "B", "tool matching"}));
    QVERIFY(line.apply(ReworkLot{"L", 4, "bad coat"}));
    model.routes[0].steps.push_back(5);
    model.stations[1].family = 2;
    QVERIFY(line.apply(ChangeModel{model}));
    QVERIFY(!line.apply(ChangeRoute{"L", 4, "x"}));
    QVERIFY(line.apply(ChangeRoute{"L", 4, "x", true}));
    QVERIFY(line.lot("L").notes.back().text.starts_with("the dedication of step 2 to B"));
  }

  void rework_leavesAReworkRouteOnlyWithAWaiver() {
    RuleLine line(litho_model());
    park(line, 2);
    QVERIFY(line.apply(ReworkLot{"L", 4, "bad coat"}));
    QVERIFY(!line.apply(ReworkLot{"L", 3, "x"}));
    QVERIFY(line.apply(ReworkLot{"L", 3, "x", true}));
    QCOMPARE(line.lot("L").notes.back().text,
             "the lot leaves out the rework route of step 3 and the repetition of steps 1 to 2");
  }

  void lengthenedWait_appliesAfterARecalledJob() {
    auto model = line_model();
    RuleLine line(model);
    line.start("L");
    line.finish("L");
    model.routes[0].step_rules[1].wait_after_ms = kPlantHour;
    QVERIFY(line.apply(ChangeModel{model}));
    QCOMPARE(line.lot("L").flow.wait_until_ms, 0);
    QVERIFY(line.apply(OrderFailed{line.lot("L").order, true, "not ready"}));
    QCOMPARE(line.tool_of("L"), "none");
    QCOMPARE(line.lot("L").flow.wait_until_ms, kPlantHour);
  }

  void lengthenedWait_reachesALotFromBeforeTheUpgrade() {
    auto model = line_model();
    RuleLine line(model, kLevel4);
    park(line, 2);
    QVERIFY(line.apply(UseLevel{kNewestLevel}));
    model.routes[0].step_rules[1].wait_after_ms = kPlantHour;
    QVERIFY(line.apply(ChangeModel{model}));
    QCOMPARE(line.lot("L").flow.wait_until_ms, kPlantHour);
  }

  void skipOfAReworkStep_isAWaiver() {
    RuleLine line(litho_model());
    park(line, 2);
    QVERIFY(line.apply(ReworkLot{"L", 4, "bad coat"}));
    QCOMPARE(line.lot("L").state, LotState::kHeld);
    QVERIFY(line.apply(SkipStep{"L", 4, "stripped by hand"}));
    QCOMPARE(note_kinds(line.lot("L")), "hold correction waiver ");
  }

  void rework_saysThatAFutureHoldIsSuspended() {
    RuleLine line(line_model());
    park(line, 3);
    QVERIFY(line.plant.apply(ReworkLot{"L", 1, "x"}, 0).notice.starts_with("lot L can run now"));
    QCOMPARE(line.lot("L").holds.at(0).at_step, 3);
  }

  void resolvedMeasurement_isHeld() {
    RuleLine line(litho_model());
    line.start("L", 3);
    QVERIFY(line.apply(OrderFailed{line.lot("L").order, false, "no reply"}));
    QVERIFY(line.apply(ResolveLot{"L", true, "the tool shows it as complete"}));
    QCOMPARE(hold_kinds(line.lot("L")), "missing-values ");
    QCOMPARE(line.lot("L").state, LotState::kHeld);
  }

  void rework_entersItsRouteFromAnyStepOfTheLoop_andCounts() {
    RuleLine line(litho_model());
    park(line, 2);
    QCOMPARE(line.plant.apply(ReworkLot{"L", 1, "x"}, 0).refused.value().cause,
             "rework-route-bypassed");
    QVERIFY(line.apply(ReworkLot{"L", 4, "bad coat"}));
    QVERIFY(line.apply(ReleaseHold{"L"}));
    line.finish("L");
    QVERIFY(line.apply(HoldLot{"L", "again", 2}));
    QCOMPARE(line.run("L"), "1(2)(3)41");
    QCOMPARE(line.plant.apply(ReworkLot{"L", 4, "x"}, 0).refused.value().cause, "rework-limit");
    QCOMPARE(line.plant.apply(ReworkLot{"L", 1, "x", true}, 0).refused.value().cause,
             "rework-limit");
  }

  void bypassedReworkRoute_isRecordedAndCounts() {
    RuleLine line(litho_model());
    park(line, 2);
    QVERIFY(line.apply(ReworkLot{"L", 1, "stripped by hand", true}));
    QCOMPARE(line.lot("L").flow.reworks.at(3), 1);
    QCOMPARE(note_kinds(line.lot("L")), "hold correction waiver ");
  }

  void rework_countsAgainstEveryLoopThatItRepeats() {
    auto model = line_model();
    model.routes[0].step_rules[2].rework = {.to_step = 1, .max_reworks = 1};
    model.routes[0].step_rules[4].rework = {.to_step = 3, .max_reworks = 1};
    RuleLine line(model);
    park(line, 4);
    QVERIFY(line.apply(ReworkLot{"L", 1, "x"}));
    QCOMPARE(line.lot("L").flow.reworks.size(), 2U);
  }

  void holdNumbers_areNeverReused() {
    RuleLine line(line_model());
    line.start("L");
    QVERIFY(line.apply(HoldLot{"L", "review"}) && line.apply(ReleaseHold{"L", 1}));
    QVERIFY(line.apply(HoldLot{"L", "contamination"}));
    QVERIFY(!line.apply(ReleaseHold{"L", 1}));
    QCOMPARE(line.lot("L").holds.at(0).number, 2U);
  }

  void randomCommands_neverEraseARule() {
    const Findings findings = run_random_commands(kNewestLevel);
    QCOMPARE_GT(findings.late_starts, 100);
    QCOMPARE_GT(findings.dedicated_runs, 100);
    QCOMPARE(findings.unnoticed, 0);
    QCOMPARE(findings.wrong_tools, 0);
    // The model does notice the copies that level 4 loses.
    QCOMPARE_GT(run_random_commands(kLevel4).unnoticed, 0);
  }

  void randomCommands_keepTheStoredRulesCurrent() {
    for (std::uint64_t seed = 1; seed <= 20; ++seed) {
      Rng random(seed);
      RandomLine line(random_model(random), seed, kNewestLevel);
      for (int i = 0; i < 400; ++i) {
        line.act();
        if (i % 20 == 0) line.dedicate();
        for (const auto& [id, lot] : line.book().active) {
          const DerivedRules stored{lot.timers, lot.flow.counted_timers, lot.flow.wait_until_ms,
                                    lot.flow.dedications, lot.flow.reworks};
          QVERIFY2(stored == derive_rules(line.book().route_of(lot), lot, line.now), id.c_str());
        }
      }
      QVERIFY(PlantBook::decode(line.plant.encode()).value().book() == line.book());
    }
  }

  void upgrade_keepsRunningTimersWaitsAndDedications() {
    std::size_t timers = 0;
    std::size_t dedications = 0;
    for (std::uint64_t seed = 1; seed <= 150; ++seed) {
      Rng random(seed);
      RandomLine line(random_model(random), seed, kLevel4);
      if (seed % 2 == 0) line.apply(KeepArchive{{10, 2, 1000 * kPlantHour}});
      for (std::uint64_t i = 0; i < 30 + seed; ++i) {
        line.act();
        if (i % 25 == 0) line.dedicate();
      }
      const Book before = line.book();
      line.plant.apply(UseLevel{kNewestLevel}, line.now);
      for (const auto& [id, old] : before.active) {
        const Lot& lot = line.lot(id.c_str());
        const std::string where = fmt::format("seed {}, lot {}", seed, id);
        QVERIFY2(sorted(lot.timers) == sorted(old.timers), where.c_str());
        QVERIFY2(sorted(lot.flow.counted_timers) == sorted(old.flow.counted_timers), where.c_str());
        QVERIFY2(lot.flow.wait_until_ms == old.flow.wait_until_ms, where.c_str());
        for (std::uint16_t step = lot.step; step <= 12; ++step) {
          // A source step that is ahead of the lot will choose the tool again.
          if (before.model.routes[0].rule_at(step).same_tool_as >= lot.step) continue;
          auto tools = std::pair(lot.flow.dedications, old.flow.dedications);
          QVERIFY2(tools.first[step] == tools.second[step], where.c_str());
          if (!tools.first[step].empty()) ++dedications;
        }
        timers += lot.timers.size();
      }
      QVERIFY(check_invariants(line.book()));
    }
    QCOMPARE_GT(timers, 20U);
    QCOMPARE_GT(dedications, 20U);
  }
};

QTEST_GUILESS_MAIN(TstDerivedRules)
#include "tst_derived_rules.moc"

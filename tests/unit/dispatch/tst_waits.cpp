// Goal: lots wait where and only as long as docs/rules/lots.md says, and PMs follow the last
// PM. Method: a line with two areas, whose transfers complete at once; then random commands.
#include <QtTest>
#include <algorithm>
#include <functional>

#include "platform/base/rng.h"
#include "services/plant_book/report.h"
#include "services/plant_book/rules/admission.h"
#include "services/plant_book/state/pm_schedule.h"
#include "unit/dispatch/rule_line.h"

using namespace cohort;
using namespace cohort::services::dispatch;

namespace {

using services::dispatch::rule_line::RuleLine;
using stations::kPlantHour;
using stations::kPlantMinute;
using stations::PlantModel;

constexpr std::size_t kBayFamily = 2;

/// Returns a model whose route runs r1 on tool A or B, and then r2 on tool S in another area.
/// Product T has test wafers.
PlantModel two_areas() {
  PlantModel model = services::dispatch::rule_line::line_model();
  model.layout = {{"In", "Fab", "Bay", "Out"},
                  {{0, 1, 1000, false, ""}, {1, 2, 1000, false, ""}, {2, 3, 1000, false, ""}}};
  stations::Family& bay = model.families.emplace_back();
  bay.name = "bay";
  bay.kind = stations::EquipmentKind::kScanner;
  bay.area = 2;
  model.stations.push_back({"S", kBayFamily});
  model.recipes[1].family = kBayFamily;
  model.recipes[1].process_ms = 10 * kPlantMinute;
  model.routes[0].steps = {0, 1};
  model.products.push_back({"T", 0, 0, 0, true});
  return model;
}

PlantModel with_zone() {
  PlantModel model = two_areas();
  model.routes[0].queue_limits = {{1, 2, 2 * kPlantHour}};
  return model;
}

PlantModel with_stocker(PlantModel model, std::uint32_t places) {
  model.stations.push_back({"STK", model.families.size()});
  stations::Family& family = model.families.emplace_back();
  family.name = "stocker";
  family.kind = stations::EquipmentKind::kStocker;
  family.area = 2;
  family.places = places;
  return model;
}

PlantModel with_furnace(PlantModel model) {
  model.families[kBayFamily].kind = stations::EquipmentKind::kFurnace;
  model.families[kBayFamily].lots_most = 2;
  return model;
}

PlantModel with_pm(PlantModel model, std::vector<stations::PmPlan> plans) {
  model.families[kBayFamily].pm_plans = std::move(plans);
  return model;
}

stations::PmPlan every_wafers(const char* name, std::int64_t wafers, PlantTime length_ms,
                              bool needs_sign_off = true) {
  return {name, true, wafers, wafers, length_ms, needs_sign_off};
}

SetStation set_state(const char* station, EquipmentState state = EquipmentState::kStandby) {
  return {station, state, "test"};
}

std::string why_of(const RuleLine& line, const char* lot) {
  return why(line.plant, line.lot(lot));
}

/// Runs lots through step 2 only.
void run_at_bay(RuleLine& line, std::initializer_list<const char*> lots) {
  for (const char* lot : lots) {
    line.start(lot, 2);
    line.run(lot);
  }
}

std::int64_t due_of(const RuleLine& line, std::size_t plan = 0) {
  return line.book().station("S")->pm.counters.at(plan).due;
}

struct ZoneCase {
  PlantModel model;
  Command block;
  Command unblock;
  std::string reason;
};

std::vector<ZoneCase> zone_cases() {
  using enum EquipmentState;
  PlantModel reticle = with_zone();
  reticle.reticles = {{"M", {1}, 0}};
  PlantModel resist = with_zone();
  resist.families[kBayFamily].kind = stations::EquipmentKind::kTrack;
  resist.resists = {{"R", {1}, 1, 0, {}}};
  return {
      {with_zone(), set_state("S", kUnscheduledDown), set_state("S"), "S is unscheduled-down"},
      {with_zone(), set_state("S", kEngineering), set_state("S"), "S is engineering"},
      {with_zone(), StationCondition{"S", Condition::kFailed, 0},
       StationCondition{"S", Condition::kUp, 0}, "S is unscheduled-down"},
      {with_zone(), QualifyTool{"S", "r2", false, "test"}, QualifyTool{"S", "r2", true, "test"},
       "no tool is qualified"},
      {with_zone(), SetRecipe{"r2", RecipeState::kOnHold, "test"},
       SetRecipe{"r2", RecipeState::kReleased, "test"}, "recipe r2 is on-hold"},
      {reticle, DecideReticle{"M", false, "test"}, DecideReticle{"M", true, "test"},
       "reticle M is quarantined"},
      {resist, AddBottle{"new", "R", 1000, 0}, PlaceBottle{"new", "S"}, "no usable bottle of R"},
      {with_stocker(with_zone(), 4), set_state("STK", kScheduledDown), set_state("STK"),
       "stocker STK is scheduled-down"},
  };
}

/// Returns a model that combines zones, PMs, batches, sampling, waits and limited places.
PlantModel crowded_model(Rng& random) {
  PlantModel model = random.chance(0.6) ? with_furnace(two_areas()) : two_areas();
  model.stations.push_back({"S2", kBayFamily});
  if (random.chance(0.5)) model = with_stocker(std::move(model), 3);
  stations::Route& route = model.routes[0];
  route.steps = {0, 1, 2, 1, 3, 1};
  route.queue_limits = {{1, 2, 2 * kPlantHour}, {2, 3, 3 * kPlantHour}};
  route.step_rules[3].wait_after_ms = (random.chance(0.5) ? 1 : 30) * kPlantHour;
  route.step_rules[4].sampling_ppm = random.chance(0.5) ? 500'000 : stations::kAlwaysPpm;
  return with_pm(std::move(model),
                 {every_wafers("clean", 100, 3 * kPlantHour, random.chance(0.3)),
                  {"daily", false, 24 * kPlantHour, 5 * kPlantHour, 4 * kPlantHour, false}});
}

Command random_command(Rng& random, const Book& book) {
  const auto pick = [&random](const auto& all) -> decltype(auto) {
    return *std::next(all.begin(), static_cast<std::ptrdiff_t>(random.below(all.size())));
  };
  if (book.active.size() < 6) return ReleaseLots{random.chance(0.2) ? "T" : "P", 1, ""};
  if (!book.orders.empty() && random.chance(0.6)) {
    const std::uint64_t order = pick(book.orders).first;
    if (random.chance(0.2)) return PermitStart{order};
    return OrderDone{order, book.now_ms, book.now_ms};
  }
  const Lot& lot = pick(book.active).second;
  const std::string& station = pick(book.model.stations).name;
  const auto state =
      random.chance(0.5) ? EquipmentState::kEngineering : EquipmentState::kScheduledDown;
  const std::vector<Command> commands{
      Tick{},
      Tick{},
      SetStation{station, random.chance(0.8) ? EquipmentState::kStandby : state, "test"},
      CompletePm{station, "clean", "test"},
      DedicateLot{lot.id, static_cast<std::uint16_t>(1 + random.below(6)), station, "test"},
      HoldLot{lot.id, "test", static_cast<std::uint16_t>(random.below(6))},
      ReleaseHold{lot.id, lot.holds.empty() ? 0 : lot.holds.front().number},
      ReleaseHold{lot.id, lot.holds.empty() ? 0 : lot.holds.back().number}};
  return pick(commands);
}

}  // namespace

class TstWaits : public QObject {
  Q_OBJECT
 private slots:
  // ---- blocked zones

  void blockedZone_isNotEnteredUnderAnyRule_untilTheObstacleEnds() {
    for (const ZoneCase& each : zone_cases()) {
      for (const std::string_view rule : words(Policy{})) {
        RuleLine line(each.model);
        QVERIFY(line.apply(SetPolicy{std::string(rule)}));
        QVERIFY(line.apply(each.block));
        line.start("L");
        QCOMPARE(line.tool_of("L"), "none");
        QVERIFY2(why_of(line, "L").contains(each.reason), why_of(line, "L").c_str());
        QVERIFY(line.advice() != "none");
        line.advance_to(30 * kPlantHour);  // Ends the wait at a gate, but not at a blocked zone.
        QCOMPARE(line.tool_of("L"), "none");
        QVERIFY(line.apply(each.unblock));
        QCOMPARE(line.run("L"), "12");
      }
    }
  }

  void blockedZone_isEnteredAtLevel4() {
    RuleLine line(with_zone(), 4);
    line.take_down("S");
    line.start("L");
    QCOMPARE(line.tool_of("L"), "A");
  }

  void blockedZone_keepsTestWafersOutOfABatch() {
    PlantModel model = with_zone();
    model.families[0].kind = stations::EquipmentKind::kFurnace;
    model.families[0].lots_most = 2;
    RuleLine line(model);
    line.take_down("S");
    line.apply(ReleaseLots{"T", 1, "L", Priority::kSuperHot});
    QCOMPARE(line.tool_of("L"), "none");
    line.apply(set_state("S"));
    QCOMPARE(line.tool_of("L"), "A");
  }

  void blockedZone_recallsAJobWithoutAPermit() {
    RuleLine line(with_zone());
    line.start("L");
    line.take_down("S");
    line.apply(PermitStart{line.lot("L").order});
    QCOMPARE(line.tool_of("L"), "none");
  }

  void zone_includesChainedLimitsAndDedications_butNotSkippedStepsOrFutureHolds() {
    PlantModel model = two_areas();
    model.stations.push_back({"S2", kBayFamily});
    model.routes[0].steps = {0, 2, 1};
    model.routes[0].queue_limits = {{1, 2, 2 * kPlantHour}, {2, 3, 2 * kPlantHour}};
    for (const bool is_sampled : {true, false}) {
      model.routes[0].step_rules[3].sampling_ppm = is_sampled ? 999'999 : 1;
      RuleLine line(model);
      for (const char* tool : {"A", "B", "S"}) line.take_down(tool);
      line.start("L");
      QVERIFY(line.apply(HoldLot{"L", "review", 2}));
      QVERIFY(line.apply(DedicateLot{"L", 3, "S", "test"}));
      line.apply(set_state("A"));
      QCOMPARE(line.tool_of("L"), is_sampled ? "none" : "A");
      if (!is_sampled) continue;
      QCOMPARE(find_zone_obstacle(line.book(), line.plant.queues(), line.lot("L"))->step, 3);
      QCOMPARE(line.advice(), "cohort stations set S standby --reason TEXT");
      QVERIFY(line.apply(DedicateLot{"L", 3, "S2", "test"}));
      QCOMPARE(line.tool_of("L"), "A");
    }
  }

  void pm_blocksAZoneOnlyWhileItOutlastsTheLimit() {
    RuleLine line(with_pm(with_zone(), {every_wafers("lens", 25, 10 * kPlantHour, false)}));
    run_at_bay(line, {"first"});
    line.start("L");
    QVERIFY(why_of(line, "L").contains("S is in PM lens until"));
    line.advance_to(7 * kPlantHour);
    QCOMPARE(line.tool_of("L"), "none");
    line.advance_to(8 * kPlantHour);
    QCOMPARE(line.tool_of("L"), "A");
  }

  void pm_keepsAZoneBlockedWhileTheToolIsSilent() {
    RuleLine line(with_pm(with_zone(), {every_wafers("lens", 25, 10 * kPlantHour, false)}));
    run_at_bay(line, {"first"});
    line.start("L");
    line.apply(StationCondition{"S", Condition::kSilent, line.book().now_ms});
    line.advance_to(8 * kPlantHour);
    QCOMPARE(line.tool_of("L"), "none");
    line.apply(StationCondition{"S", Condition::kUp, line.book().now_ms});
    QCOMPARE(line.tool_of("L"), "A");
  }

  void pmWithSignOff_blocksAZoneHoweverShortItsPlan() {
    RuleLine line(with_pm(with_zone(), {every_wafers("lens", 25, kPlantMinute)}));
    line.start("first", 2);
    line.apply(OrderStarted{line.lot("first").order});
    line.start("L");
    QVERIFY(why_of(line, "L").contains("S is due for PM lens"));
    line.finish("first");
    QCOMPARE(line.advice(), "cohort stations complete-pm S lens --reason TEXT");
    QVERIFY(line.apply(CompletePm{"S", "lens", "done"}));
    QCOMPARE(line.tool_of("L"), "A");
  }

  void pmThatWillBeDueByTime_blocksAZone() {
    for (const int due_minutes : {30, 90}) {
      RuleLine line(with_pm(with_zone(), {{"weekly", false, stations::kPlantWeek,
                                           due_minutes * kPlantMinute, 9 * kPlantHour, false}}));
      line.start("L");
      QCOMPARE(line.tool_of("L"), due_minutes < 60 ? "none" : "A");
    }
  }

  void pmThatTheLotsAheadMakeDue_blocksAZone() {
    for (const std::int64_t wafers : {25, 26}) {
      RuleLine line(with_pm(with_zone(), {every_wafers("lens", wafers, 10 * kPlantHour, false)}));
      line.start("ahead");
      line.start("L");
      QCOMPARE(line.tool_of("ahead"), "A");
      QCOMPARE(line.tool_of("L"), wafers == 25 ? "none" : "B");
    }
  }

  void coldBottle_blocksAZoneUntilItIsNearlyWarm() {
    PlantModel model = with_zone();
    model.families[kBayFamily].kind = stations::EquipmentKind::kTrack;
    model.resists = {{"R", {1}, 1, 8 * kPlantHour, {}}};
    RuleLine line(model);
    line.apply(AddBottle{"new", "R", 1000, 0});
    line.apply(PlaceBottle{"new", "S"});
    line.start("L");
    QCOMPARE(line.tool_of("L"), "none");
    line.advance_to(7 * kPlantHour);
    QCOMPARE(line.tool_of("L"), "A");
  }

  // ---- PM counters

  void editedPeriod_countsFromTheLastPm() {
    const auto edit = [](std::int64_t wafers) {
      return with_pm(two_areas(), {every_wafers("bowl", wafers, kPlantHour)});
    };
    RuleLine line(edit(1000));
    run_at_bay(line, {"L1"});
    QVERIFY(line.apply(CompletePm{"S", "bowl", "early"}));
    run_at_bay(line, {"L2", "L3"});
    QVERIFY(line.apply(ChangeModel{edit(2000)}));
    QCOMPARE(due_of(line), 2025);
    QVERIFY(line.apply(ChangeModel{edit(40)}));
    QCOMPARE(due_of(line), 65);
    QCOMPARE(line.book().station("S")->log.reason, "PM bowl");
  }

  void renamedPlan_keepsItsCountAndItsOpenPm() {
    const stations::PmPlan other = every_wafers("other", 500, kPlantHour);
    RuleLine line(with_pm(two_areas(), {other, every_wafers("claen", 50, kPlantHour)}));
    run_at_bay(line, {"L1", "L2"});
    const PlantModel renamed = with_pm(two_areas(), {every_wafers("clean", 50, kPlantHour)});
    QVERIFY(lifted_pm_restrictions(line.book(), renamed).empty());
    QVERIFY(line.apply(ChangeModel{renamed}));
    QCOMPARE(due_of(line), 50);
    QCOMPARE(line.book().station("S")->log.reason, "PM clean");
    line.start("L", 2);
    QCOMPARE(line.tool_of("L"), "none");
    QVERIFY(line.apply(CompletePm{"S", "clean", "done"}));
    QCOMPARE(line.tool_of("L"), "S");
  }

  void discardedPmAndSignOff_areLiftedRestrictions() {
    RuleLine line(with_pm(two_areas(), {every_wafers("clean", 25, kPlantHour)}));
    QVERIFY(lifted_pm_restrictions(line.book(), two_areas()).empty());
    run_at_bay(line, {"L"});
    using Texts = std::vector<std::string>;
    QCOMPARE(lifted_pm_restrictions(line.book(), two_areas()), Texts{"the open PM clean of S"});
    const PlantModel automatic =
        with_pm(two_areas(), {every_wafers("clean", 25, kPlantHour, false)});
    QCOMPARE(lifted_pm_restrictions(line.book(), automatic),
             Texts{"the sign-off of the open PM clean of S"});
  }

  void upgrade_keepsPmCounts() {
    for (const bool had_pm : {false, true}) {
      PlantModel model = with_pm(
          two_areas(), {{"bowl", true, 1000, 1500, kPlantHour, true},
                        {"lamp", false, 90 * kPlantHour, 9 * kPlantHour, kPlantHour, true}});
      RuleLine line(model, 4);
      run_at_bay(line, {"L1"});
      if (had_pm) QVERIFY(line.apply(CompletePm{"S", "bowl", "done"}));
      run_at_bay(line, {"L2"});
      QVERIFY(line.apply(UseLevel{kNewestLevel}));
      QCOMPARE(due_of(line), had_pm ? 1025 : 1500);
      QCOMPARE(due_of(line, 1), 9 * kPlantHour);
      QVERIFY(PlantBook::decode(line.plant.encode())->book() == line.book());
      model.families[kBayFamily].pm_plans[0] = every_wafers("bowl", 100, kPlantHour);
      QVERIFY(line.apply(ChangeModel{model}));
      QCOMPARE(due_of(line), had_pm ? 125 : 100);
    }
  }

  // ---- needless waits

  void longTimedWait_leavesTheToolToOtherLots_data() {
    QTest::addColumn<bool>("has_stocker");
    QTest::newRow("stocker") << true;
    QTest::newRow("load ports") << false;
  }
  void longTimedWait_leavesTheToolToOtherLots() {
    QFETCH(bool, has_stocker);
    PlantModel model = with_furnace(has_stocker ? with_stocker(two_areas(), 2) : two_areas());
    model.routes[0].step_rules[1].wait_after_ms = 72 * kPlantHour;
    RuleLine line(model);
    line.apply(SetLoadPorts{"A", 1});
    line.apply(SetLoadPorts{"B", 1});
    line.apply(SetLoadPorts{"S", 2});
    for (const char* lot : {"W1", "W2", "W3"}) {
      line.start(lot);
      QCOMPARE(line.run(lot), "1");
      QCOMPARE(line.lot(lot).area, "Bay");
    }
    QVERIFY(why_of(line, "W3").contains("is in a timed wait"));
    line.start("L", 2);
    QCOMPARE(line.run("L"), "2");
    QVERIFY(line.plant.next_tick() == (72 * kPlantHour) - (30 * kPlantMinute));
    line.advance_to(*line.plant.next_tick());
    const auto is_ready = [](const auto& each) { return each.second.state == LotState::kWaiting; };
    QCOMPARE(std::ranges::count_if(line.book().active, is_ready), 2);
    line.advance_to(72 * kPlantHour);
    QCOMPARE(line.book().orders.at(line.book().station("S")->order).lots.size(), 2U);
  }

  void batch_waitsOnlyForLotsThatWillCome() {
    using Edit = std::function<void(stations::Route&)>;
    const Edit none = [](stations::Route&) {};
    const std::vector<std::pair<Edit, Command>> cases{
        {[](stations::Route& route) { route.step_rules[2].sampling_ppm = 1; }, Tick{}},
        {[](stations::Route& route) { route.step_rules[1].wait_after_ms = 30 * kPlantHour; },
         Tick{}},
        {none, HoldLot{"upstream", "review", 2}},
        {none, DedicateLot{"upstream", 2, "S2", "test"}},
        {none, Tick{}}};
    for (const auto& each : cases) {
      PlantModel model = with_furnace(two_areas());
      model.stations.push_back({"S2", kBayFamily});
      each.first(model.routes[0]);
      RuleLine line(model);
      line.take_down("S2");
      line.start("upstream");
      line.start("L", 2);
      QVERIFY(line.apply(each.second));
      QCOMPARE(line.tool_of("L"), &each == &cases.back() ? "none" : "S");
    }
  }

  void reworkBatch_doesNotWaitForLotsOnTheNormalFlow() {
    PlantModel model = with_furnace(two_areas());
    model.routes[0].steps = {0, 2, 1, 3};
    model.routes[0].step_rules[2].rework = {2, 1, stations::kAlwaysPpm, 1};
    RuleLine line(model);
    line.start("upstream");
    line.start("L", 2);
    line.finish("L");
    QCOMPARE(line.tool_of("L"), "S");
  }

  void engineeringTool_runsOnlyItsDedicatedTestLots() {
    for (const PlantModel& model : {two_areas(), with_furnace(two_areas())}) {
      RuleLine line(model);
      line.apply(SetLoadPorts{"S", 1});
      line.start("product");
      QVERIFY(line.apply(DedicateLot{"product", 2, "S", "test"}));
      line.apply(HoldLot{"product", "test", 2});
      line.finish("product");
      line.take_down("S");
      line.apply(ReleaseHold{"product", 0});
      line.apply(ReleaseLots{"T", 1, "qual", Priority::kNormal, {.step = 2}});
      QCOMPARE(line.book().station("S")->order, 0U);
      QVERIFY(line.apply(DedicateLot{"qual", 2, "S", "test"}));
      line.apply(PermitStart{line.lot("qual").order});
      line.apply(OrderStarted{line.lot("qual").order});
      QCOMPARE(line.tool_of("qual"), "S");
      QCOMPARE(line.book().station("S")->log.state, EquipmentState::kEngineering);
      line.finish("qual");
      QCOMPARE(line.tool_of("product"), "none");
    }
  }

  void stockerThatIsDown_neitherGetsNorGivesLots_unlessHandledManually() {
    for (const Command& down :
         std::vector<Command>{set_state("STK", EquipmentState::kScheduledDown),
                              StationCondition{"STK", Condition::kFailed, 0}}) {
      RuleLine line(with_stocker(two_areas(), 4));
      line.start("inside", 2);
      QVERIFY(line.apply(down));
      line.start("outside", 2);
      QCOMPARE(line.tool_of("inside"), "none");
      QCOMPARE(line.lot("outside").area, "In");
      for (const char* lot : {"inside", "outside"}) QVERIFY(why_of(line, lot).contains("STK is"));
      QCOMPARE(line.advice(), "cohort stations set STK standby --reason TEXT");
      QCOMPARE(find_stalls(line.book()).at(0).lots.size(), 2U);
      line.apply(set_state("STK", EquipmentState::kUnscheduledDown));
      QCOMPARE(line.tool_of("inside"), "S");
      QCOMPARE(line.lot("outside").area, "Bay");
    }
  }

  void dedicationAdvice_restoresTheToolIfItExists() {
    PlantModel model = with_pm(two_areas(), {every_wafers("clean", 25, kPlantHour)});
    model.stations.push_back({"S2", kBayFamily});
    RuleLine line(model);
    run_at_bay(line, {"first"});
    line.start("L");
    QVERIFY(line.apply(DedicateLot{"L", 2, "S", "test"}));
    line.finish("L");
    QCOMPARE(line.advice(), "cohort stations complete-pm S clean --reason TEXT");
    QVERIFY(line.apply(QualifyTool{"S", "r2", false, "test"}));
    QCOMPARE(line.advice(), "cohort stations qualify S r2 --reason TEXT");
    Book book = line.book();
    book.active.at("L").flow.dedications[2] = "removed";
    QCOMPARE(format_command_line(find_stalls(book).at(0).recommended),
             "cohort lots dedicate L --step 2 --clear --reason TEXT");
  }

  /// A member that has just loaded the book checks every station, the others only the candidates.
  void members_decideAlike() {
    std::size_t blocked = 0;
    for (std::uint64_t seed = 1; seed <= 60; ++seed) {
      Rng random(seed);
      PlantBook plant(crowded_model(random), Policy::kFifo);
      plant.apply(UseLevel{kNewestLevel}, 0);
      for (const char* tool : {"A", "B", "S", "S2"}) {
        if (seed % 2 == 0) plant.apply(SetLoadPorts{tool, 2}, 0);
      }
      for (int i = 0; i < 600; ++i) {
        const Command command = random_command(random, plant.book());
        const PlantTime now =
            plant.book().now_ms + (static_cast<PlantTime>(random.below(25)) * kPlantMinute);
        PlantBook loaded(plant.book());
        loaded.apply(command, now);
        plant.apply(command, now);
        QVERIFY2(loaded.book() == plant.book() && loaded.next_tick() == plant.next_tick(),
                 qPrintable(QStringLiteral("seed %1, command %2").arg(seed).arg(i)));
        if (waits_for_blocked_zone(plant.book(), plant.queues(), plant.book().stations[0]))
          ++blocked;
      }
    }
    QVERIFY(blocked > 1000);
  }
};

QTEST_GUILESS_MAIN(TstWaits)
#include "tst_waits.moc"

// Goal: static loads are correct for every feature of the model, and the reported bottleneck is the
// resource whose extra capacity raises output.
// Method: compare loads with calculated values, simulate just below and above the highest start
// rate, and add one tool or person to each resource in turn.
#include <map>

#include "services/planning/simulation/study/next_tool.h"
#include "unit/simulation/small_study.h"

using namespace cohort::services::simulation;

namespace {

struct LoadCase {
  const char* bottleneck;
  double load;
  void (*edit)(SmallFab& small, ToolGroup& group, Step& step);
};

/// Adds a second product at the main group, with its own setup. Both start at random times.
void add_second_setup(SmallFab& small) {
  small.fab.steps[1].setup = small.setup(0, 0, 12 * kMinute);
  small.fab.lots[0].between = {2 * kHour, Distribution::kExponential};
  const auto route = small.route({step_at(0, 30 * kMinute, small.setup(0, 0, 12 * kMinute))});
  small.lots(route, {2 * kHour, Distribution::kExponential});
}

/// Edits to a fab that starts a lot every hour, with 5 minutes at a helper group and then 30
/// minutes at the main group.
const std::map<std::string, LoadCase> kLoadCases = {
    {"plain", {"G0", 0.5, [](SmallFab&, ToolGroup&, Step&) {}}},
    {"sampling", {"G0", 0.2, [](SmallFab&, ToolGroup&, Step& step) { step.share = 400'000; }}},
    {"rework",
     {"G0", 0.5 / 0.8,
      [](SmallFab&, ToolGroup&, Step& step) {
        step.rework = 200'000;
        step.rework_to = 0;
      }}},
    {"rework of sampled lots",
     {"G0", 0.5,
      [](SmallFab&, ToolGroup&, Step& step) {
        step.share = step.rework = 500'000;
        step.rework_to = 1;
      }}},
    {"upstream yield",
     {"G0", 0.4, [](SmallFab& small, ToolGroup&, Step&) { small.fab.steps[0].yield = 800'000; }}},
    {"breakdowns",
     {"G0", 0.5 / 0.9,
      [](SmallFab&, ToolGroup& group, Step&) {
        group.breakdowns = {.first = kHour, .between = 9 * kHour, .repair = kHour};
      }}},
    {"shifts and PM",
     {"G0", 84.0 / (80 - 7),
      [](SmallFab&, ToolGroup& group, Step&) {
        group.hours = cohort::stations::daily_hours(0, 16 * kHour, 5);
        group.maintenance = {{.period = kDay, .length = {kHour}}};
      }}},
    {"PM by wafers",
     {"G0", 0.75,
      [](SmallFab&, ToolGroup& group, Step&) {
        group.maintenance = {{.by_wafers = true, .period = 100, .length = {kHour}}};
      }}},
    {"batches with time per wafer",
     {"G0", (30 + 75) / 180.0,
      [](SmallFab&, ToolGroup& group, Step& step) {
        group.kind = GroupKind::kBatch;
        step.min_batch_wafers = 25;
        step.max_batch_wafers = 90;
        step.per_wafer = {kMinute};
      }}},
    {"cascading",
     {"G0", 0.25,
      [](SmallFab&, ToolGroup& group, Step& step) {
        group.kind = GroupKind::kCascading;
        step.interval = 10 * kMinute;
      }}},
    {"furnace that is always busy",
     {"G0", 0.5,
      [](SmallFab& small, ToolGroup&, Step&) {
        small.fab.groups[1].kind = GroupKind::kBatch;
        small.fab.steps[0].process = {2 * kHour};
        small.fab.steps[0].min_batch_wafers = 25;
        small.fab.steps[0].max_batch_wafers = 200;
      }}},
    {"setups", {"G0", 0.6, [](SmallFab& small, ToolGroup&, Step&) { add_second_setup(small); }}},
    {"sequence-dependent setups",
     {"G0", 0.7,
      [](SmallFab& small, ToolGroup&, Step&) {
        add_second_setup(small);
        small.fab.changeovers.push_back({.from = 1, .to = 2, .length = 36 * kMinute});
      }}},
    {"avoidable setups",
     {"G0", 0.5,
      [](SmallFab& small, ToolGroup& group, Step&) {
        group.same_setup_first = true;
        add_second_setup(small);
      }}},
    {"listed engineering lots",
     {"G0", (30 + 12 + 6) / 60.0,
      [](SmallFab& small, ToolGroup&, Step& step) {
        step.setup = small.setup(0, 0, 12 * kMinute);
        step.setup_always = true;
        step.per_wafer = {kMinute};
        for (Ms at = 0; at < 400 * kDay; at += 2 * kHour) {
          small.fab.lots[0].listed.push_back({.start = at, .wafers = 2});
          small.fab.lots[0].listed.push_back({.start = at, .wafers = 10});
        }
      }}},
    {"operator with breaks",
     {"loaders", 0.8,
      [](SmallFab& small, ToolGroup& group, Step&) {
        small.fab.crews = {{"loaders", 1, 4 * kHour, kHour}};
        group.tools = 9;
        group.loaders = 1;
        group.load = group.unload = 18 * kMinute;
      }}},
    {"one technician for many tools",
     {"technicians", 2,
      [](SmallFab& small, ToolGroup& group, Step& step) {
        small.fab.crews = {{"technicians"}};
        group.tools = 20;
        group.repairers = 1;
        group.breakdowns = {.first = kHour, .between = 9 * kHour, .repair = kHour};
        step.process = {6 * kHour};
      }}},
};

Scenario load_scenario(const std::string& name) {
  SmallFab small;
  const auto main = small.group(1);
  small.lots(small.route({step_at(small.group(1), 5 * kMinute), step_at(main, 30 * kMinute)}),
             {kHour});
  kLoadCases.at(name).edit(small, small.fab.groups[main], small.fab.steps[1]);
  return scenario_of(small.fab);
}

Outcome simulate_at_load(const Scenario& scenario, double load) {
  const double percent = 100 * load * *scenario.capacity().max_factor();
  return simulate(changed(scenario, "starts " + QString::number(percent).toStdString() + "%"));
}

void add_load_rows() {
  QTest::addColumn<std::string>("name");
  for (const auto& [name, ignored] : kLoadCases) QTest::newRow(name.c_str()) << name;
}

}  // namespace

class TestCapacity : public QObject {
  Q_OBJECT
 private slots:
  void load_matchesCalculationAndSimulation_data() { add_load_rows(); }
  void load_matchesCalculationAndSimulation() {
    QFETCH(std::string, name);
    const Scenario scenario = load_scenario(name);
    const double load = scenario.capacity().resources.front().load;
    QCOMPARE_LT(std::abs(load - kLoadCases.at(name).load), 1e-6);
    const Outcome below = simulate_at_load(scenario, 0.9);
    QVERIFY(below.trend.is_settled());
    QCOMPARE(below.bottleneck->name, kLoadCases.at(name).bottleneck);
    QCOMPARE(to_string(simulate_at_load(scenario, 1.05).trend.state), "growing");
  }

  void onlyTheBottleneck_raisesOutput_data() { add_load_rows(); }
  void onlyTheBottleneck_raisesOutput() {
    QFETCH(std::string, name);
    std::vector outcomes = {simulate_at_load(load_scenario(name), 1.3)};
    const std::string bottleneck = outcomes[0].bottleneck->name;
    auto candidates = *next_tool_scenarios(outcomes[0], 8);
    QVERIFY(candidates.size() >= 2);
    std::ranges::reverse(candidates);
    for (const Scenario& candidate : candidates) {
      outcomes.push_back(simulate(candidate, &outcomes[0]));
      const double gain = *outcomes.back().changes->wafer_outs.mean;
      // The gain is 30 % in most cases, but only 10 % if most lots skip the bottleneck.
      QVERIFY2(candidate.name.contains(bottleneck) ? gain > 0.08 : gain < 0.03,
               candidate.name.c_str());
    }
    rank_candidates(outcomes);
    QVERIFY(outcomes[1].scenario.name.contains(bottleneck));
  }

  void sharedWork_goesToTheCrewWithSpareTime() {
    SmallFab small;
    small.lots(small.route({step_at(small.group(9), kMinute), step_at(small.group(9), kMinute)}),
               {kHour});
    small.fab.crews = {{"both"}, {"helper"}};
    small.fab.groups[0].loaders = 0b01;
    small.fab.groups[0].load = 30 * kMinute;
    small.fab.groups[1].loaders = 0b11;
    small.fab.groups[1].load = 15 * kMinute;
    QCOMPARE(analyze_capacity(small.fab).resources[0].load, 0.5);
    QCOMPARE(analyze_capacity(small.fab).resources[1].load, 0.25);
    const auto crews = simulate(scenario_of(small.fab)).summary.crews;
    QCOMPARE(*crews[0].busy.mean + *crews[1].busy.mean, 0.75);
    small.fab.groups[1].load = kHour;
    QCOMPARE(analyze_capacity(small.fab).resources[0].load, 0.75);
    QCOMPARE(analyze_capacity(small.fab).resources[1].load, 0.75);
  }

  void alternatingSetups_areTakenFromTheSimulation() {
    SmallFab small;
    const auto implant = small.group(1);
    const auto etch = small.group(1);
    for (int product = 0; product < 2; ++product) {
      const Step step = step_at(implant, 20 * kMinute, small.setup(implant, 0, 36 * kMinute));
      small.lots(small.route({step, step_at(etch, 48 * kMinute)}), {2 * kHour});
    }
    const Outcome outcome = simulate(scenario_of(small.fab));
    QCOMPARE(outcome.capacity.resources.front().index, etch);
    QCOMPARE(outcome.bottleneck->index, implant);
  }

  void fewLotsAtOnce_areNoOverload() {
    SmallFab small;
    small.lots(small.route({step_at(small.group(1), kHour)}), {kMinute});
    QCOMPARE(load_warnings(small.fab, analyze_capacity(small.fab)).size(), 1U);
    small.fab.lots[0].max_lots = 6;
    QVERIFY(load_warnings(small.fab, analyze_capacity(small.fab)).empty());
  }
};

QTEST_GUILESS_MAIN(TestCapacity)
#include "tst_capacity.moc"

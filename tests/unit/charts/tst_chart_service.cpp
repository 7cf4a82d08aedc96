// Goal: a saved chart checks each run once and reports what it cannot do. The plant simulator
// and tst_chart_checks check the holds (guarantee G45).
// Method: the table alone, and the charts and alarm services on three in-memory sites.
#include <QtTest>

#include "sensors/runs/run_record.h"
#include "sensors/store/memory_store.h"
#include "services/running/alarms/service.h"
#include "services/running/charts/service.h"
#include "services/running/news/service.h"
#include "unit/services/service_plant.h"

using namespace cohort;
using namespace cohort::services;
using namespace cohort::services::charts;

namespace {

SaveChart save_command(const std::string& name = "flow") {
  return {{name, {{"T.flow", "etch", "", "T"}}, {.process = {0, 1}, .unit = "sccm"}, true}};
}

wire::Message run_update(std::int64_t number, double value, std::uint64_t revision = 1) {
  const spc::RunSample run{std::to_string(number), {number}, {"L"}, 1, value, value, value};
  return to_update(ChartProgress{"flow", revision, {run}});
}

template <typename T>
task::Task<void> store_result(task::Task<T> work, std::optional<T>* result) {
  T value = co_await std::move(work);
  result->emplace(std::move(value));
}

class ChartPlant {
 public:
  ChartPlant() {
    start_charts();
    // The chart is saved, but there is no scheduling service to confirm it.
    QCOMPARE(wait(save(app_->process(), save_command())).error().code, Errc::kOutcomeUnknown);
  }
  void start_charts() {
    for (std::uint16_t site = 1; site <= 3; ++site) {
      open<ChartService>(kGroup, site, sensors::Client(nullptr, {.store = history}));
    }
  }
  void start_alarms() {
    open<news::NewsService>("news", 3);
    open<alarms::AlarmService>(alarms::kGroup, 3, alarms::Minimums{{kGroup, 1}});
  }
  /// Adds a run with one reading. A `route_step` of zero makes it an imported run.
  void add_run(double value, std::uint32_t route_step = 0, const char* recipe = "etch") {
    const WallTime now{plant.now().time_since_epoch().count()};
    history->append(sensor_, {.time = now, .value = value}).value();
    if (is_complete) history->append_progress({{sensor_, {{now.ns + 1}, ""}}}).value();
    append_run(*history,
               {std::to_string(++runs_), "T", recipe, now, {now.ns + 1}, {{"L"}}, route_step})
        .value();
    plant.run(seconds(3));
  }
  ChartStatus status() { return wait(find(app_->process(), "flow")).value(); }
  alarms::AlarmRow alarm(const std::string& name) {
    const alarms::Alarms all = wait(alarms::ask(app_->process())).value();
    const auto found =
        std::ranges::find(all.alarms, "chart.flow." + name, &alarms::AlarmRow::alarm);
    return found == all.alarms.end() ? alarms::AlarmRow() : *found;
  }
  void remove_chart() { QVERIFY(wait(charts::remove(app_->process(), "flow")).has_value()); }

  test::Plant plant{std::uint16_t{3}};
  std::shared_ptr<sensors::MemoryStore> history = std::make_shared<sensors::MemoryStore>();
  bool is_complete = true;

 private:
  template <typename Service>
  void open(const char* name, std::uint16_t site, auto... arguments) {
    const auto member = std::make_shared<test::Member<Service>>();
    member->app = app_ = &plant.open(site, name);
    member->service = app_->keep(std::make_shared<Service>(
        app_->process(), test::options_of(member, plant, name, site), arguments...));
    app_->spawn(test::start_member(member));
    QVERIFY(plant.run_until([&] { return member->up(); }, seconds(60)));
  }
  template <typename T>
  T wait(task::Task<T> work) {
    std::optional<T> result;
    app_->spawn(store_result(std::move(work), &result));
    plant.run_until([&] { return result.has_value(); });
    return result.value();
  }

  sensors::SensorId sensor_ = history->declare({"T.flow", "T", "flow", "sccm"}).value();
  test::App* app_ = nullptr;
  int runs_ = 0;
};

}  // namespace

class TstChartService : public QObject {
  Q_OBJECT
 private slots:
  void repeatedAndLateRuns_countOnce_inBoundedState() {
    ChartTable table;
    table.apply(to_update(save_command()));
    for (std::int64_t run = 2; run <= 100; run += 2) {
      for (const std::int64_t number : {run, run - 1, run, run / 2})
        table.apply(run_update(number, 9));
      QVERIFY(table.restore(table.snapshot()).has_value());
    }
    QCOMPARE(table.find("flow")->status.violations, 100U);
    QCOMPARE(table.find("flow")->pending_holds.size(), 100U);
    QCOMPARE(table.find("flow")->recent_runs.size(), kRememberedRuns);
  }

  void replacedChart_keepsItsPosition_andIgnoresStaleProgress() {
    ChartTable table;
    SaveChart command = save_command();
    table.apply(to_update(command));
    table.apply(run_update(1, 9));
    QVERIFY(table.apply(to_update(command)).text("error").contains("--replace"));
    command.replace = true;
    command.chart.saved = {10};
    QVERIFY(table.apply(to_update(command)).flag("ok"));
    for (const auto& update : {run_update(2, 9, 1), run_update(1, 9, 2), run_update(2, 0, 2)})
      table.apply(update);
    QCOMPARE(table.find("flow")->status.checked_runs, 1U);
    QCOMPARE(table.find("flow")->pending_holds.size(), 1U);
  }

  void violations_nameTheLotsSinceTheLastGoodRun() {
    ChartTable table;
    SaveChart command = save_command();
    command.chart.spec.rules = spc::rule_bit(1);
    table.apply(to_update(command));
    scheduling::ChartPassages log;
    const auto check = [&](std::int64_t number, double value) {
      const std::string run = std::to_string(number);
      log.passages.push_back({"U" + run, "", 2 * number});
      log.passages.push_back({"M" + run, run, (2 * number) + 1});
      ChartProgress progress{"flow", 1, {{run, {number}, {"M" + run}, 1, value, value, value}}};
      progress.keeps_results = true;
      progress.passages = log;
      table.apply(to_update(progress));
      QVERIFY(table.restore(table.snapshot()).has_value());
    };
    check(1, 0), check(2, 9), check(3, 9);
    const std::vector<std::string> lots{"U2", "M2", "U3", "M3"};
    QVERIFY(
        (table.find("flow")->status.excursions == std::vector<Excursion>{{"3", "1", lots, true}}));
    QCOMPARE(table.find("flow")->alarms().front().facts.lots, lots);
    QVERIFY(table.find("flow")->violation_alarm.text.contains("good run: U2, M2, U3, M3; see"));
    for (std::int64_t run = 4; run < 300; ++run) check(run, run > 200 || run % 2 == 1 ? 9 : 0);
    const ChartState& state = *table.find("flow");
    QCOMPARE(state.status.excursions.size(), kMaxExcursions);
    QCOMPARE(state.status.excursions.back().lots.size(), 198U);
    QCOMPARE(state.results.size(), kRememberedResults);
    QVERIFY(state.violation_alarm.text.ends_with("more; see cohort charts show flow"));
  }

  void invalidCharts_areRefused() {
    ChartTable table;
    for (const char* name : {"", "a.b", "a b"})
      QVERIFY(!table.apply(to_update(save_command(name))).flag("ok"));
    for (const double sigma : {0.0, -1.0, HUGE_VAL, std::nan("")}) {
      SaveChart command = save_command();
      command.chart.baseline.process.sigma = sigma;
      QVERIFY(!table.apply(to_update(command)).flag("ok"));
    }
    for (std::size_t i = 0; i <= kMaxCharts; ++i) {
      QCOMPARE(table.apply(to_update(save_command(std::to_string(i)))).flag("ok"), i < kMaxCharts);
    }
  }

  void ruleHistory_survivesRestartAndFailover() {
    ChartPlant fixture;
    for (int run = 1; run <= 8; ++run) {
      if (run == 3) test::restart_daemons(fixture.plant), fixture.start_charts();
      if (run == 6) fixture.plant.kill_site(1);
      fixture.add_run(99, 0, "other recipe");
      fixture.add_run(0.5);
    }
    QCOMPARE(fixture.status().checked_runs, 8U);
    QCOMPARE(fixture.status().violations, 1U);
    QVERIFY(fixture.status().last_result.contains("rule 4"));
  }

  void violation_isListed_evenIfItEndsWhileTheAlarmServiceIsDown() {
    ChartPlant fixture;
    fixture.add_run(9), fixture.add_run(0);
    fixture.start_alarms();
    fixture.plant.run(seconds(35));
    QCOMPARE(fixture.alarm("violation").state, "returned");
    QCOMPARE(fixture.alarm("violation").times, 1U);
    QCOMPARE(format_state(fixture.status()), "in control");  // An imported run needs no hold.
  }

  void incompleteRun_isSkippedAfterAWait() {
    ChartPlant fixture;
    fixture.add_run(0);
    fixture.is_complete = false;
    fixture.add_run(9, 1);
    QCOMPARE(fixture.status().skipped_runs, 0U);
    fixture.plant.run(seconds(30));
    QCOMPARE(fixture.status().skipped_runs, 1U);
    QCOMPARE(fixture.status().violations, 0U);
  }

  void changedUnit_stallsTheChartWithoutAViolation() {
    ChartPlant fixture;
    QVERIFY(fixture.history->declare({"T.flow", "T", "flow", "slm"}).has_value());
    fixture.add_run(9);
    fixture.plant.run(seconds(30));
    QVERIFY(fixture.status().problem.contains("'slm'"));
    QCOMPARE(fixture.status().violations, 0U);
  }

  void holdWithoutScheduling_raisesAnAlarm_untilTheChartIsRemoved() {
    ChartPlant fixture;
    fixture.start_alarms();
    fixture.add_run(9, 1);
    fixture.plant.run(seconds(30));
    QVERIFY(fixture.alarm("stalled").text.contains("cannot hold lot L"));
    QVERIFY(fixture.alarm("violation").active);
    fixture.remove_chart();
    fixture.plant.run(seconds(2));
    QVERIFY(!fixture.alarm("stalled").active && !fixture.alarm("violation").active);
  }
};

QTEST_GUILESS_MAIN(TstChartService)
#include "tst_chart_service.moc"

// Goal: the HTML report shows the simulation results and escapes names.
// Method: simulate a three-tool fab, search the generated page and sum the recorded activity.
#include <numeric>

#include "services/planning/simulation/report/chart.h"
#include "services/planning/simulation/report/figures.h"
#include "services/planning/simulation/report/page.h"
#include "unit/simulation/small_study.h"

using namespace cohort::services::simulation;

namespace {

SmallFab busy_fab() {
  SmallFab small;
  const auto etch = small.group(2);
  const auto litho = small.group(1);
  small.fab.groups[litho].name = "Litho <1> & \"2\"";
  small.fab.groups[litho].breakdowns = {.first = 3 * kHour, .between = 9 * kHour, .repair = kHour};
  Step step = step_at(litho, kHour);
  step.setup = small.setup(litho, 0, 5 * kMinute);
  const auto route = small.route({step_at(etch, kHour), step});
  small.lots(route, {.mean = 2 * kHour, .half = kHour});
  return small;
}

RunResult result_of(const Fab& fab) {
  auto result = run(fab, {.days = 20, .seed = 3, .measured_from = 10, .records_last_day = true});
  if (!result) qFatal("%s", result.error().text.c_str());
  return std::move(*result);
}

/// Returns the concatenated pages for all kinds of study.
std::string page_of(const Fab& fab, const std::string& name) {
  Scenario scenario = scenario_of(fab);
  scenario.name = name;
  const Outcome baseline = evaluate(scenario, {result_of(fab)});
  const std::vector outcomes = {baseline, evaluate(scenario, baseline.runs, &baseline)};
  std::string pages = capacity_page(name, std::array{name}, scenario);
  using enum Study::Kind;
  for (const Study::Kind kind : {kSingle, kRules, kWhatIf, kCurve, kNextTool}) {
    pages += report_page(name, std::array{name}, {kind, outcomes});
  }
  return pages;
}

}  // namespace

class TestSimulationReport : public QObject {
  Q_OBJECT
 private slots:
  void lots_areCountedTheSameByDayAndByCycleTime() {
    const SmallFab small = busy_fab();
    const RunResult result = result_of(small.fab);
    std::uint64_t by_day = 0;
    for (const DayResult& day : result.days) by_day += day.finished;
    const auto& bins = result.types.front().cycle_times.counts;
    QVERIFY(result.types.front().finished > 100);
    QCOMPARE(by_day, result.types.front().finished);
    QCOMPARE(std::accumulate(bins.begin(), bins.end(), std::uint64_t{0}), by_day);
    QCOMPARE(std::uint64_t{result.days.back().lots_in_fab}, result.lots_at_end);
  }

  void toolOnTheLastDay_doesOneThingAtATime() {
    const SmallFab small = busy_fab();
    const RunResult result = result_of(small.fab);
    std::vector<Ms> work_until(3);
    std::size_t works = 0;
    for (const ToolActivity& activity : result.last_day) {
      QVERIFY(activity.to > 19 * kDay && activity.to > activity.from);
      if (activity.what == ToolActivity::What::kDown) continue;
      QVERIFY(activity.from >= work_until[activity.tool]);
      work_until[activity.tool] = activity.to;
      works += activity.what == ToolActivity::What::kWork ? 1 : 0;
    }
    QVERIFY(works > 15);
  }

  void names_areEscaped() {
    const SmallFab small = busy_fab();
    const std::string page = page_of(small.fab, "<b>mine</b>");
    QVERIFY(page.find("<b>") == std::string::npos);
    QVERIFY(page.find("Litho <") == std::string::npos);
    QVERIFY(page.find("Litho &lt;1&gt; &amp; &quot;2&quot;") != std::string::npos);
  }

  void page_needsNoOtherFile() {
    const SmallFab small = busy_fab();
    const std::string page = page_of(small.fab, "fab");
    for (const char* const reference : {"http:", "https:", "src=", "url(", "<link", "<script"}) {
      QVERIFY2(page.find(reference) == std::string::npos, reference);
    }
  }

  void overloadedFab_hasAWarningAndItsBottleneck() {
    SmallFab small = busy_fab();
    QVERIFY(!page_of(small.fab, "fab").contains("Not settled"));
    small.fab.lots[0].between = {50 * kMinute};
    const std::string page = page_of(small.fab, "fab");
    QVERIFY(page.contains("Not settled") && page.contains("The bottleneck is Litho"));
  }

  void intervals_stayWithinPossibleValues() {
    QCOMPARE(format_percent(Estimate{0.885, 0.012}), "88.5 ± 1.2 %");
    QCOMPARE(format_percent(Estimate{0.885, 1.466}), "88.5 % (0.0 to 100.0)");
    QCOMPARE(format_amount(Estimate{3, 6.1}), "3.00 (0.00 to 9.10)");
    QCOMPARE(format_change(Estimate{-0.5, 0.7}), "-50.0 % (-100.0 to +20.0)");
  }

  void longNames_keepBothEndsInCharts() {
    const Bar bar{.name = "Ätzanlage für die Rückseite, Halle 2", .parts = {1}, .text = ""};
    QVERIFY(bar_chart({bar}, {"load"}, 1).contains(">Ätzanlage für d… Halle 2<"));
  }

  void fabWithoutLots_hasAPageToo() {
    SmallFab small;
    small.route({step_at(small.group(1), kHour)});
    const std::string page = page_of(small.fab, "empty");
    QVERIFY(page.find("No lots completed.") != std::string::npos);
    QVERIFY(page.find("nan") == std::string::npos);
  }
};

QTEST_GUILESS_MAIN(TestSimulationReport)
#include "tst_simulation_report.moc"

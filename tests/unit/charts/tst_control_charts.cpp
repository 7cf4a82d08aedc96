// Goal: control limits, rules and capability match published values, and unusable data never causes
// a violation or a NaN.
// Method: examples of the NIST/SEMATECH e-Handbook, tabulated constants and seeded random runs.
#include <QtTest>
#include <cmath>
#include <numbers>

#include "platform/base/rng.h"
#include "sensors/charts/chart.h"

using namespace cohort;
using namespace cohort::sensors::spc;

namespace {

const std::vector<double> kFlowRates{49.6, 47.6, 49.9, 51.3, 47.8, 51.2, 52.6, 52.4, 53.6, 52.1};
const ChartSpec kIndividuals{{"T.flow"}};
const ChartSpec kXbarS{{"T.flow"}, ChartType::kXbarS};

double rounded(double value, int digits) {
  return std::round(value * std::pow(10, digits)) / std::pow(10, digits);
}

RunSample& add_run(RunSeries& series, double mean, std::uint64_t count = 100,
                   double deviation = 1) {
  const auto number = std::ssize(series.runs) + 1;
  series.runs.push_back({std::to_string(number),
                         {number},
                         {},
                         count,
                         mean,
                         mean - deviation,
                         mean + deviation,
                         deviation});
  return series.runs.back();
}

RunSeries series_of(const std::vector<double>& means, std::uint64_t count = 100) {
  RunSeries series;
  for (const double mean : means) add_run(series, mean, count);
  return series;
}

Chart chart_of(const RunSeries& series, const ChartSpec& spec = kIndividuals) {
  return build_chart(spec, series, {.run_count = 10}).value();
}

/// Returns the violated rules of each value, with a dot for none.
std::string violations_of(const std::vector<double>& sigmas, int side,
                          sensors::spc::RuleSet rules = kAllRules) {
  RuleChecker checker;
  std::string text;
  for (const double value : sigmas) {
    const sensors::spc::RuleSet violated = checker.add({10, 0.1}, {10 + 0.1 * side * value}, rules);
    text += violated == 0 ? "." : format_rules(violated);
  }
  return text;
}

}  // namespace

class TstControlCharts : public QObject {
  Q_OBJECT
 private slots:
  void individuals_matchTheNistExample() {
    const Chart chart = chart_of(series_of(kFlowRates));
    const ChartPoint& last = chart.points.back();
    QCOMPARE(rounded(last.limits->centre, 4), 50.81);
    QCOMPARE(rounded(last.limits->lower, 4), 45.8159);
    QCOMPARE(rounded(last.limits->upper, 4), 55.8041);
    QCOMPARE(rounded(last.spread_limits->centre, 4), 1.8778);
    QCOMPARE(rounded(*last.spread, 4), 1.5);
    QCOMPARE(std::ranges::count(chart.points, 0, &ChartPoint::violations), 10);
    QVERIFY(chart.warnings.at(0).contains("provisional"));
  }

  void capability_matchesTheNistExample() {
    const CapabilityIndices both = compute_indices({16, 2}, {8, 20});
    QCOMPARE(*both.potential, 1.0);
    QCOMPARE(rounded(*both.actual, 4), 0.6667);
    const CapabilityIndices lower = compute_indices({16, 2}, {.lower = 8});
    QVERIFY(!lower.potential);
    QCOMPARE(rounded(*lower.actual, 4), 1.3333);
    QVERIFY(!compute_indices({16, 2}, {}).actual);
    QVERIFY(!compute_indices({16, 0}, {8, 20}).actual);
  }

  void xbarAndS_matchTheTabulatedConstants() {
    const std::tuple<std::uint64_t, double, double, double> table[] = {{2, 2.659, 0, 3.267},
                                                                       {5, 1.427, 0, 2.089},
                                                                       {10, 0.975, 0.284, 1.716},
                                                                       {25, 0.606, 0.565, 1.435}};
    for (const auto& [size, a3, b3, b4] : table) {
      const ChartPoint point = chart_of(series_of(kFlowRates, size), kXbarS).points.back();
      QCOMPARE(rounded(point.limits->upper - 50.81, 3), a3);
      QCOMPARE(rounded(point.spread_limits->lower, 3), b3);
      QCOMPARE(rounded(point.spread_limits->upper, 3), b4);
    }
  }

  void xbarAndS_adaptToTheNumberOfWafers() {
    RunSeries series = series_of(std::vector<double>(10, 50), 25);
    add_run(series, 51, 3), add_run(series, 51, 1, 0), add_run(series, 51, 25),
        add_run(series, 50, 25, 2);
    const Chart chart = chart_of(series, kXbarS);
    QCOMPARE(describe(chart.points[10]) + describe(chart.points[11]), "");
    QVERIFY(!chart.points[11].spread);
    QCOMPARE(chart.points[12].violations, rule_bit(1));
    QCOMPARE(chart.points[13].violations, kHighDeviation);
  }

  void rules_flagOnlyTheRunThatCompletesThePattern() {
    for (const int side : {1, -1}) {
      QCOMPARE(violations_of({3, 0, 0, 3.01, 0}, side), "...1.");
      QCOMPARE(violations_of({2.1, -2.1, 2.1, 2.1, 0, 0, 2.1}, side), "..22...");
      QCOMPARE(violations_of({1.1, 1.1, -1, 1.1, 1.1, 1, 1.1}, side), "....3..");
      QCOMPARE(violations_of({1, 1, 1, 1, 1, 1, 1, 1, 1, 0, 1}, side), ".......44..");
      QCOMPARE(violations_of({4, 4}, side, rule_bit(2)), ".2");
    }
  }

  /// The e-Handbook gives 371 points between false alarms for rule 1, and 91.75 for all four rules.
  void averageRunLength_matchesThePublishedValues() {
    constexpr int kTrials = 4'000;
    Rng rng(1);
    const auto normal = [&rng] {
      const double radius = std::sqrt(-2 * std::log(1 - rng.unit()));
      return radius * std::cos(2 * std::numbers::pi * rng.unit());
    };
    for (const auto& [rules, expected] :
         {std::pair(rule_bit(1), 371.0), std::pair(kAllRules, 91.75)}) {
      double runs = kTrials;
      for (int trial = 0; trial < kTrials; ++trial) {
        for (RuleChecker checker; checker.add({0, 1}, {normal()}, rules) == 0;) ++runs;
      }
      QVERIFY2(std::abs(runs / kTrials / expected - 1) < 0.05,
               std::to_string(runs / kTrials).c_str());
    }
  }

  void unusableBaseline_givesAReasonAndNoLimits() {
    const std::tuple<RunSeries, ChartSpec, const char*> cases[] = {
        {{}, kIndividuals, "has 0"},
        {series_of({1, 2, 900}), kIndividuals, "has 3"},
        {series_of({0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 9}), kIndividuals, "no variation"},
        {series_of({.3, .1 + .2, .3, .1 + .2, .3, .1 + .2, .3, .1 + .2, .3, .3, 9}), kIndividuals,
         "no variation"},
        {series_of({5, 5, 5, 6, 5, 5, 5, 5, 5, 5, 6}), kIndividuals, "too coarse"},
        {series_of(kFlowRates, 1), kXbarS, "use an individuals chart"}};
    for (const auto& [series, spec, reason] : cases) {
      const Chart chart = chart_of(series, spec);
      QVERIFY2(!chart.baseline && summarize(chart).back().second.contains(reason), reason);
      for (const ChartPoint& point : chart.points) QVERIFY(point.value && point.violations == 0);
    }
  }

  void unusableRun_isSkippedWithAReason() {
    RunSeries series = series_of(kFlowRates);
    add_run(series, 0, 0), add_run(series, 99, 3), add_run(series, std::nan(""));
    add_run(series, 99).has_gap = true;
    add_run(series, 99).is_pending = true;
    const Chart chart = build_chart(kIndividuals, series, {}).value();
    QCOMPARE(rounded(chart.baseline->process.mean, 4), 50.81);
    std::size_t index = 10;
    for (const char* reason : {"no readings", "(3, usually 100)", "beyond", "gap", "not yet"}) {
      const ChartPoint& point = chart.points[index++];
      QVERIFY2(describe(point).contains(reason) && !point.value && point.violations == 0, reason);
    }
    QVERIFY(chart_of(series_of(kFlowRates, 3)).baseline.has_value());
  }

  void baseline_canBeChosen() {
    std::vector<double> values = kFlowRates;
    values.insert(values.begin() + 4, 500);
    values.insert(values.begin(), 700);
    values.push_back(900);
    const RunSeries series = series_of(values);
    const Chart chart = build_chart(kIndividuals, series, {"2", 11, {"6"}}).value();
    QCOMPARE(rounded(chart.points[0].limits->upper, 4), 55.8041);
    QVERIFY(
        build_chart(kIndividuals, series, {"2", 11})->warnings.back().contains("not in control"));
    QVERIFY(!build_chart(kIndividuals, series, {"typo"}));
    QVERIFY(!build_chart(kIndividuals, series, {"2", 11, {"1"}}));
    QVERIFY(!build_chart({.source = {"T.flow"}, .spec_limits = {2, 1}}, series, {}));
  }

  void extremeValues_giveOnlyFiniteResults() {
    const std::array scales{0.0, 1e-320, 1e-99, 1.0, 1e99, 1e308, HUGE_VAL};
    const std::array<std::uint64_t, 5> counts{1, 3, 300, 301, 10'000'000};
    int with_limits = 0;
    for (std::uint64_t seed = 0; seed < 500; ++seed) {
      Rng rng(seed);
      RunSeries series;
      for (int run = 0; run < 20; ++run) {
        const double scale = scales[(rng.chance(0.05) ? rng.next() : seed) % scales.size()];
        add_run(series, scale * (rng.unit() - 0.5), counts[seed % counts.size()], scale);
      }
      const Chart chart = chart_of(
          series,
          {.source = {"T.flow"}, .type = ChartType(seed % 2), .spec_limits = {-1e100, 1e100}});
      if (chart.baseline) ++with_limits;
      for (const auto& [label, text] : summarize(chart))
        QVERIFY2(!text.contains("nan") && !text.contains("inf"), text.c_str());
      for (const ChartPoint& point : chart.points)
        QVERIFY(std::isfinite(point.value.value_or(0) + point.spread.value_or(0)));
    }
    QVERIFY(with_limits > 100);
  }
};

QTEST_GUILESS_MAIN(TstControlCharts)
#include "tst_control_charts.moc"

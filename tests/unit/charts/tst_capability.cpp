// Goal: capability describes the individual wafers, whatever the chart type.
// Method: chart runs from a store in memory, and compare with values calculated by hand.
#include <QTest>
#include <cmath>

#include "platform/task/scheduler.h"
#include "sensors/charts/reader.h"
#include "sensors/runs/run_record.h"
#include "sensors/store/memory_store.h"

using namespace cohort;
using namespace cohort::sensors::spc;

namespace {

/// Twelve lots whose means alternate between 399.5 and 400.5. Each run has the wafers in the step
/// "measure", between two other steps with a reading of zero. Without a list of wafers, the same
/// values are a trace.
class MeasuredLots {
 public:
  explicit MeasuredLots(const std::vector<double>& offsets, const char* wafers = "1,2") {
    const sensors::SensorId sensor = store_->declare({"T.cd", "T", "cd", "nm"}).value();
    for (std::int64_t lot = 1; lot <= 12; ++lot) {
      const WallTime from{1'000 * lot};
      WallTime time = from;
      store_->append(sensor, {.time = time}).value();
      for (const double offset : offsets) {
        ++time.ns;
        store_->append(sensor, {.time = time, .value = (lot % 2 == 0 ? 400.5 : 399.5) + offset})
            .value();
      }
      ++time.ns;
      store_->append(sensor, {.time = time}).value();
      sensors::Run run{std::to_string(lot), "T", "cd", from, time};
      run.lots = {{"L", wafers}};
      run.recipe_steps = {{"load", from}, {"measure", {from.ns + 1}}, {"unload", time}};
      append_run(*store_, run).value();
    }
  }

  Chart plot(ChartSpec spec, bool counts = true) const {
    spec.source = {"T.cd", "cd", "measure"};
    Chart chart;
    task::Scheduler scheduler;
    scheduler.spawn(read(sensors::Client(nullptr, {.store = store_}), spec, counts, &chart));
    scheduler.run({});
    return chart;
  }

 private:
  static task::Task<void> read(sensors::Client history, ChartSpec spec, bool counts, Chart* chart) {
    const RunRange range;
    const auto series = co_await read_series(history, spec.source, range);
    *chart = build_chart(spec, series.value(), {.run_count = 10}).value();
    if (counts) *chart = co_await count_out_of_spec(history, *chart);
  }

  std::shared_ptr<sensors::MemoryStore> store_ = std::make_shared<sensors::MemoryStore>();
};

std::string summary_row(const Chart& chart, std::string_view label) {
  for (const auto& [name, text] : summarize(chart)) {
    if (name == label) return text;
  }
  return "no such row";
}

}  // namespace

class TstCapability : public QObject {
  Q_OBJECT

 private slots:
  void indices_describeWafers_onBothChartTypes() {
    // s is 6 and c4(5) is 0.94. The 50 wafers have a deviation of sqrt(1452.5 / 49) = 5.445.
    const MeasuredLots lots({-6, -6, 0, 6, 6});
    for (const ChartType type : {ChartType::kIndividuals, ChartType::kXbarS}) {
      const Chart chart = lots.plot({.type = type, .spec_limits = {394, 412}});
      QCOMPARE(summary_row(chart, "Capability"),
               "Cp 0.47, Cpk 0.31, Pp 0.55, Ppk 0.37 in 10 baseline runs");
      QCOMPARE(summary_row(chart, "Out of spec"), "12 of 60 values (20 %) in all 12 runs");
    }
  }

  void cpkOfATrace_countsEachRunOnce() {
    // The moving range is 1, so sigma is 1 / 1.128 however steady each run is.
    for (const double noise : {0.01, 0.1}) {
      const Chart chart = MeasuredLots({-noise, 0, noise}, "").plot({.spec_limits = {399, 401}});
      QVERIFY(std::abs(chart.capability.value().within.actual.value() - 1.128 / 3) < 1e-3);
      QCOMPARE(chart.capability->values.count, 30U);
    }
  }

  void ppkFarBelowCpk_isStatedFirst() {
    const Chart chart = MeasuredLots({-0.01, 0, 0.01}).plot({.spec_limits = {.upper = 401}});
    QCOMPARE(summary_row(chart, "Capability"),
             "Ppk is far below Cpk: Ppk 0.66, but Cpk 29.54 (one-sided) in 10 baseline runs");
  }

  void countWithoutReadings_isALowerBound() {
    const Chart chart = MeasuredLots({-6, -6, 0, 6, 6}).plot({.spec_limits = {394, 412}}, false);
    QVERIFY(summary_row(chart, "Out of spec").starts_with("at least 6 of 60"));
  }

  void singleValues_useTheMovingRange_evenWithoutControlLimits() {
    const Chart chart =
        MeasuredLots({0.0}).plot({.type = ChartType::kXbarS, .spec_limits = {.upper = 400.5}});
    QVERIFY(!chart.baseline);
    // The sigmas are 1 / 1.128 and sqrt(2.5 / 9). A value on the limit is in specification.
    QCOMPARE(summary_row(chart, "Capability"),
             "Cpk 0.19, Ppk 0.32 (one-sided) in 10 baseline runs");
    QVERIFY(summary_row(chart, "Out of spec").starts_with("0 of 12 values"));
  }

  void limitsOfAnotherStatistic_applyToThatStatistic() {
    const Chart chart =
        MeasuredLots({-6, 0, 6}).plot({.statistic = Statistic::kMax, .spec_limits = {400, 406}});
    QVERIFY(summary_row(chart, "Out of spec").starts_with("6 of 12 values"));
  }

  void savedChart_describesItsPlottedRuns() {
    const Chart plotted = MeasuredLots({-1, 1}).plot({.spec_limits = {399, 410}});
    RunSeries series{.unit = "nm"};
    for (const ChartPoint& point : plotted.points) series.runs.push_back(point.sample);
    const auto show = [&] {
      return build_chart(plotted.spec, series, plotted.baseline.value(), {});
    };
    QCOMPARE(summary_row(show(), "Out of spec"), "6 of 24 values (25 %) in all 12 runs");
    series.runs.resize(9);
    QCOMPARE(summary_row(show(), "Capability"), "needs 10 usable runs");
  }
};

QTEST_GUILESS_MAIN(TstCapability)
#include "tst_capability.moc"

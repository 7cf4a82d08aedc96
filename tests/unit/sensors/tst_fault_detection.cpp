// Goal: with default options, a comparison flags and names faults, however many runs share them,
// and leaves normal runs alone.
// Method: generate the statistics of etch runs from seeded Gaussian readings.
#include <QTest>
#include <algorithm>
#include <cmath>
#include <functional>
#include <numbers>

#include "platform/base/rng.h"
#include "sensors/runs/comparison.h"

using namespace cohort;
using namespace cohort::sensors;

namespace {

/// The main step of a run, which is followed by 20 seconds of overetch.
struct EtchSettings {
  int seconds = 60;
  std::function<double(int)> power = [](int) { return 300.0; };
  double reflected = 0;
  bool has_overetch = true;
  bool has_gap = false;
  std::string wafers = "1-25";
};

EtchSettings at_power(double watts) {
  return {.power = [watts](int) { return watts; }};
}

class EtchHistory {
 public:
  explicit EtchHistory(int good_runs, std::uint64_t seed = 1) : random_(seed) {
    add(good_runs, {});
  }

  void add(int count, const EtchSettings& settings) {
    for (int i = 0; i < count; ++i) add_run(settings);
  }

  Comparison compare(std::size_t index) const {
    const auto runs = with_candidates(runs_[index], runs_, kDefaultBaselineRuns + kExtraCandidates);
    RunFeatures features(runs, 2);
    for (const RunSummaryAnswer* const all : {&power_, &reflected_}) {
      RunSummaryAnswer answer{all->sensor, {}};
      answer.summaries.reserve(runs.size());
      for (const sensors::Run& run : runs)
        answer.summaries.push_back(all->summaries[std::stoul(run.name)]);
      features.add_sensor(answer);
    }
    features.add_durations();
    return compare_features(features, kDefaultBaselineRuns, BaselineKind::kAutomatic);
  }
  Comparison compare_last() const { return compare(runs_.size() - 1); }
  int count_flagged(std::size_t first, std::size_t end) const {
    int count = 0;
    for (std::size_t i = first; i < end; ++i) count += compare(i).is_flagged() ? 1 : 0;
    return count;
  }

 private:
  RunStatistics measure(int seconds, const std::function<double(int)>& level, double noise) {
    RunStatistics result{.min = HUGE_VAL, .max = -HUGE_VAL};
    double squares = 0;
    for (int second = 0; second < seconds; ++second) {
      const double radius = std::sqrt(-2 * std::log(1 - random_.unit()));
      const double value =
          level(second) + noise * radius * std::cos(2 * std::numbers::pi * random_.unit());
      const double delta = value - result.mean;
      result.mean += delta / static_cast<double>(++result.count);
      squares += delta * (value - result.mean);
      result.min = std::min(result.min, value);
      result.max = std::max(result.max, value);
    }
    result.deviation = std::sqrt(squares / (seconds - 1));
    return result;
  }

  void add_run(const EtchSettings& settings) {
    const auto at = [this](int second) {
      return WallTime{(1'000 * (std::ssize(runs_) + 1) + second) * 1'000'000'000};
    };
    const int seconds = settings.seconds + static_cast<int>(random_.below(3)) - 1;
    const int total = seconds + (settings.has_overetch ? 20 : 0);
    sensors::Run run{std::to_string(runs_.size()), "T", "poly", at(0), at(total),
                     {{"L", settings.wafers}},     1};
    run.recipe_steps.push_back({"etch", at(0)});
    if (settings.has_overetch) run.recipe_steps.push_back({"overetch", at(seconds)});
    const auto summarize = [&](const std::function<double(int)>& level, double noise, double rest) {
      RunSummary summary;
      summary.has_gap = settings.has_gap;
      summary.steps.push_back(measure(seconds, level, noise));
      if (settings.has_overetch)
        summary.steps.push_back(measure(20, at_power(rest).power, rest / 300));
      summary.overall.count = static_cast<std::uint64_t>(total);
      return summary;
    };
    power_.summaries.push_back(summarize(settings.power, 1, 300));
    reflected_.summaries.push_back(summarize(at_power(settings.reflected).power, 0, 0));
    runs_.push_back(std::move(run));
  }

  Rng random_;
  std::vector<sensors::Run> runs_;
  RunSummaryAnswer power_{{"T.power", "T", "power", "W"}, {}};
  RunSummaryAnswer reflected_{{"T.reflected", "T", "reflected", "W"}, {}};
};

/// Returns what flags a run that follows 50 good ones and four like itself.
std::string finding_for(const EtchSettings& settings) {
  EtchHistory history(50);
  history.add(5, settings);
  const std::string result = history.compare_last().result_text();
  return result.starts_with("Flagged") ? result.substr(result.find("): ") + 3) : "none";
}

}  // namespace

class TstFaultDetection : public QObject {
  Q_OBJECT

 private slots:
  void gaussianNoise_flagsAtMostOnePercent() {
    for (const int size : {7, 12, 30, 200}) {
      int flagged = 0;
      int total = 0;
      for (std::uint64_t seed = 1; total < 500; ++seed, total += size) {
        flagged += EtchHistory(size, seed).count_flagged(0, static_cast<std::size_t>(size));
      }
      qInfo("histories of %d runs: %d of %d flagged", size, flagged, total);
      QVERIFY(100 * flagged <= total);
    }
  }

  void faults_areNamed() {
    const auto spike = [](double watts) {
      return EtchSettings{.power = [watts](int second) { return second == 30 ? watts : 300; }};
    };
    QCOMPARE(finding_for(at_power(297)), "mean of T.power in step etch");
    QCOMPARE(finding_for(spike(270)), "minimum of T.power in step etch");
    QCOMPARE(finding_for(spike(330)), "maximum of T.power in step etch");
    QCOMPARE(finding_for({.power = [](int second) { return second % 2 == 0 ? 297.0 : 303.0; }}),
             "deviation of T.power in step etch");
    QCOMPARE(finding_for({.reflected = 80}), "mean of T.reflected in step etch");
    QCOMPARE(finding_for({.seconds = 30}), "duration of step etch");
    QCOMPARE(finding_for({.has_overetch = false}), "duration of step overetch");
  }

  void harmlessDifferences_flagNoRun() {
    QCOMPARE(finding_for({.reflected = 1}), "none");
    QCOMPARE(finding_for({.seconds = 64}), "none");
    QCOMPARE(finding_for({.seconds = 30, .wafers = "1-12"}), "none");
  }

  void faultyLot_isFlagged_andLeftOutOfOtherBaselines() {
    EtchHistory history(50);
    history.add(25, at_power(298));
    history.add(5, {});
    QCOMPARE(history.count_flagged(50, 75), 25);
    QCOMPARE(history.count_flagged(0, 50) + history.count_flagged(75, 80), 0);
    QCOMPARE(history.compare_last().baseline_text(), "50 runs (25 left out as different)");
  }

  void incompleteRuns_doNotMakeAFaultNormal() {
    EtchHistory history(50);
    history.add(15, {.has_gap = true});
    history.add(15, at_power(298));
    QCOMPARE(history.count_flagged(65, 80), 15);
  }

  void grossFault_staysFlaggedInALongSeries() {
    EtchHistory history(100);
    history.add(70, at_power(150));
    QCOMPARE(history.count_flagged(100, 170), 70);
    QCOMPARE(history.count_flagged(90, 100), 0);
  }

  void lastingShift_becomesNormal_withAWarning() {
    EtchHistory history(50);
    history.add(40, at_power(297));
    QCOMPARE(history.count_flagged(0, 90), 0);
    QVERIFY(
        history.compare_last().result_text().ends_with("50 earlier runs differ from its baseline"));
  }
};

QTEST_GUILESS_MAIN(TstFaultDetection)
#include "tst_fault_detection.moc"

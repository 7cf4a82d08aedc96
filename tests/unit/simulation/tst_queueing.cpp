// Goal: simulated cycle times match the results of queueing theory.
// Method: run each model 20 times, and check that the analytical value lies within the 99 %
// confidence interval of the mean.
#include <cmath>

#include "services/planning/simulation/summary.h"
#include "unit/simulation/small_fab.h"

using namespace cohort::services::simulation;

namespace {

constexpr std::uint32_t kRuns = 20;
/// Student's t value for a 99 % confidence interval with 20 runs.
constexpr double kStudent99 = 2.861;
constexpr double kStudent95 = 2.093;
constexpr Ms kService = 10 * kMinute;

/// Returns the probability that all servers of an M/M/c queue are busy (Erlang C).
double erlang_c(int servers, double offered) {
  double term = 1;
  double sum = 1;
  for (int n = 1; n < servers; ++n) sum += term *= offered / n;
  const double busy = term * offered / servers / (1 - offered / servers);
  return busy / (sum + busy);
}

/// Estimates a lot type's mean cycle time, in multiples of the service time.
Estimate cycle_times(const Fab& fab, std::size_t type) {
  std::vector<double> values;
  for (std::uint64_t seed = 1; seed <= kRuns; ++seed) {
    const auto result = run(fab, {.days = 400, .seed = seed});
    if (!result) return {};
    values.push_back(static_cast<double>(result->types[type].cycle_time) /
                     static_cast<double>(result->types[type].finished) / kService);
  }
  return estimate_of(values);
}

void compare(const Estimate& simulated, double exact) {
  QVERIFY(simulated.mean && simulated.ci95);
  const double half = *simulated.ci95 / kStudent95 * kStudent99;
  QVERIFY2(std::abs(*simulated.mean - exact) <= half,
           qPrintable(QString("%1 +- %2, exact %3").arg(*simulated.mean).arg(half).arg(exact)));
}

Distribution exponential(double services) {
  return {static_cast<Ms>(services * kService), Distribution::kExponential};
}

SmallFab queue_of(std::uint16_t servers, Distribution between, Distribution service) {
  SmallFab small;
  Step step = step_at(small.group(servers), 0);
  step.process = service;
  small.lots(small.route({step}), between);
  return small;
}

}  // namespace

class TestQueueing : public QObject {
  Q_OBJECT
 private slots:
  void multipleTools_matchErlangC() {
    for (const int servers : {1, 3, 8}) {
      const double load = 0.8;
      const auto tools = static_cast<std::uint16_t>(servers);
      const SmallFab small = queue_of(tools, exponential(1 / load / servers), exponential(1));
      const double wait = erlang_c(servers, load * servers) / (servers * (1 - load));
      compare(cycle_times(small.fab, 0), 1 + wait);
    }
  }

  void uniformTimes_matchPollaczekKhinchine() {
    const double load = 0.75;
    const SmallFab small = queue_of(1, exponential(1 / load), {kService, kService / 2});
    const double variance = 1.0 / 12;  // Variance of a uniform distribution from 0.5 to 1.5.
    compare(cycle_times(small.fab, 0), 1 + load * (1 + variance) / 2 / (1 - load));
  }

  void regularStarts_matchTheDM1Queue() {
    const double load = 0.8;
    const SmallFab small = queue_of(1, {static_cast<Ms>(kService / load), 0}, exponential(1));
    double root = 0.5;
    for (int round = 0; round < 200; ++round) root = std::exp(-(1 - root) / load);
    compare(cycle_times(small.fab, 0), 1 / (1 - root));
  }

  void hotLots_matchCobhamsFormula() {
    const double hot = 0.2;
    const double regular = 0.6;
    SmallFab small = queue_of(1, exponential(1 / regular), exponential(1));
    small.lots(0, exponential(1 / hot), 20);
    const double rest = hot + regular;
    compare(cycle_times(small.fab, 1), 1 + rest / (1 - hot));
    compare(cycle_times(small.fab, 0), 1 + rest / (1 - hot) / (1 - hot - regular));
  }

  void availability_matchesMtbfAndMttr() {
    SmallFab small = queue_of(4, exponential(1), exponential(1));
    small.fab.groups[0].breakdowns = {.first = kDay, .between = kDay, .repair = kDay / 4};
    std::vector<double> down;
    for (std::uint64_t seed = 1; seed <= kRuns; ++seed) {
      const auto result = run(small.fab, {.days = 400, .seed = seed, .measured_from = 10});
      QVERIFY(result);
      down.push_back(static_cast<double>(result->groups[0].repairs) / (4 * 390.0 * kDay));
    }
    compare(estimate_of(down), 0.2);
  }
};

QTEST_GUILESS_MAIN(TestQueueing)
#include "tst_queueing.moc"

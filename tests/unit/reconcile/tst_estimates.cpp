// Goal: several readings become one value as the published formulas say, and a bad one is noticed.
// Method: published and exactly computed examples; random signals through the swinging door.
#include "sensors/reconcile/estimates.h"

#include <QtTest>
#include <cmath>

#include "platform/base/rng.h"
#include "sensors/reconcile/swinging_door.h"

using namespace cohort;
using namespace cohort::reconcile;

namespace {

bool is_near(double left, double right, double most = 5e-7) {
  return std::abs(left - right) <= most;
}

std::vector<Sample> thinned(const std::vector<Sample>& signal, double error) {
  SwingingDoor door(error);
  std::vector<Sample> kept;
  for (const Sample& sample : signal) {
    if (const auto keep = door.take(sample)) kept.push_back(*keep);
  }
  if (const auto last = door.finish()) kept.push_back(*last);
  return kept;
}

double farthest(const std::vector<Sample>& signal, const std::vector<Sample>& kept) {
  double error = 0;
  std::size_t next = 1;
  for (const Sample& sample : signal) {
    while (next + 1 < kept.size() && kept[next].time_ns < sample.time_ns) ++next;
    const Sample& from = kept[next - 1];
    const Sample& to = kept[next];
    const double share = static_cast<double>(sample.time_ns - from.time_ns) /
                         static_cast<double>(to.time_ns - from.time_ns);
    error = std::max(error, std::abs(from.value + share * (to.value - from.value) - sample.value));
  }
  return error;
}

}  // namespace

class TstEstimates : public QObject {
  Q_OBJECT
 private slots:
  void midpointAndMean_ignoreTheOneThatIsFarOff() {
    const std::vector<double> readings{-3, 1, 2, 4, 900};
    QCOMPARE(fault_tolerant_midpoint(readings, 1).value(), 2.5);
    QCOMPARE(fault_tolerant_midpoint(readings, 3).error().code, Errc::kRefused);
    QVERIFY(is_near(egocentric_mean(0, readings, 10), 0.666667));
    QCOMPARE(egocentric_mean(7, {}, 10), 7.0);
  }

  void weightedMean_trustsTheMorePreciseOnes() {
    const std::vector<Estimate> estimates{{20.1, 0.04}, {20.5, 0.16}, {19.9, 0.04}};
    const Estimate mean = weighted_mean(estimates);
    QVERIFY(is_near(mean.value, 20.055556) && is_near(mean.variance, 0.017778));
  }

  void midValue_saysHowFarItCanBeTrusted() {
    using Readings = std::vector<std::optional<double>>;
    const auto is = [](const Readings& readings, double value, Trust trust) {
      const Selected selected = mid_value(readings);
      return selected.value == value && selected.trust == trust;
    };
    QVERIFY(is({10.0, 10.2, 57.0}, 10.2, Trust::kGood));
    QVERIFY(is({10.0, {}, 11.0}, 10.5, Trust::kUncertain));
    QVERIFY(is({{}, {}, 11.0}, 11.0, Trust::kUncertain));
    QVERIFY(is({{}, {}, {}}, 0, Trust::kBad));
  }

  void voteOfTwoOfThree_degradesAsItIsTold() {
    using Votes = std::vector<std::optional<bool>>;
    const auto trips = [](const Votes& votes, Degrades how) { return vote(votes, 2, how).trips; };
    QVERIFY(!trips({true, false, false}, Degrades::kSafe));
    QVERIFY(trips({true, false, true}, Degrades::kSafe));
    QVERIFY(trips({true, false, {}}, Degrades::kSafe));        // 1 of 2
    QVERIFY(!trips({true, false, {}}, Degrades::kAvailable));  // 2 of 2
    QVERIFY(trips({true, true, {}}, Degrades::kAvailable));
    QVERIFY(!trips({false, {}, {}}, Degrades::kSafe));
    QVERIFY(trips({true, {}, {}}, Degrades::kAvailable));
    QVERIFY(trips({{}, {}, {}}, Degrades::kAvailable));
    QVERIFY(vote(Votes{true, false, {}}, 2, Degrades::kSafe).is_degraded);
  }

  void swingingDoor_keepsWhatTheLineWouldMiss() {
    const std::vector<Sample> corner{{0, 0}, {1, 0}, {2, 1.4}};
    QVERIFY(thinned(corner, 0.5) == corner);
    const std::vector<Sample> signal{{0, 0},   {1, .4}, {2, .9},  {3, 1.2}, {4, 3},
                                     {5, 5.1}, {6, 7},  {7, 7.1}, {8, 6.9}, {9, 7}};
    const std::vector<Sample> kept = thinned(signal, 0.5);
    QVERIFY((kept == std::vector<Sample>{{0, 0}, {3, 1.2}, {6, 7}, {9, 7}}));
    QVERIFY(is_near(farthest(signal, kept), 0.1333, 5e-5));
  }

  void swingingDoor_isNeverOffByMoreThanItsError() {
    Rng random(31);
    for (int run = 0; run < 300; ++run) {
      std::vector<Sample> signal;
      double value = 0;
      std::int64_t time = 0;
      for (int i = 0; i < 100; ++i) {
        time += 1 + static_cast<std::int64_t>(random.below(50));
        value += random.chance(0.1) ? 20 * random.unit() - 10 : random.unit() - 0.5;
        signal.push_back({time, value});
      }
      const double error = random.unit() * 3;
      QVERIFY(farthest(signal, thinned(signal, error)) <= error + 1e-9);
    }
  }
};

QTEST_GUILESS_MAIN(TstEstimates)
#include "tst_estimates.moc"

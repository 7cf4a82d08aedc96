// Goal: a comparison reports a best case only if the difference is statistically significant.
// Method: compare fixed samples of overdue lots and cycle times for several seeds.
#include "services/programs/cli/simulate/best_cases.h"

#include <QtTest>

using namespace cohort::cli;

namespace {

CaseSamples samples(std::string name, std::vector<double> late, std::vector<double> cycles = {}) {
  return {.name = "with " + std::move(name), .late = std::move(late), .cycles = std::move(cycles)};
}

}  // namespace

class TstBestCases : public QObject {
  Q_OBJECT

 private slots:
  void fewerLateLotsInEverySeed_wins() {
    const std::string text =
        format_verdict({samples("A", {12, 30, 21}), samples("B", {10, 28, 20})});
    QCOMPARE(text, "On-time delivery is best with B: 19.3 late lots on average.");
  }

  void insignificantDifference_isATie() {
    const std::string text = format_verdict(
        {samples("A", {2, 3, 2, 3}), samples("B", {3, 2, 3, 1}), samples("C", {9, 9, 8, 9})});
    QCOMPARE(text,
             "On-time delivery is tied with B and with A (no significant difference over 4 seeds): "
             "2.2 to 2.5 late lots on average.");
  }

  void tie_isBrokenByCycleTime() {
    const std::string text = format_verdict({samples("A", {0, 0, 0}, {30, 31, 33}),
                                             samples("B", {0, 0, 0}, {28, 29, 31}),
                                             samples("C", {0, 0, 0}, {28, 30, 30})});
    QCOMPARE(text,
             "On-time delivery is tied with A, with B and with C (no significant difference over 3 "
             "seeds): all lots on time. Among these, cycle time is shortest with B and with C.");
  }

  void singleSeed_isAlwaysATie() {
    QCOMPARE(find_best_cases({samples("A", {4}), samples("B", {1})}),
             (std::vector<std::size_t>{1, 0}));
  }

  void caseWithMissingSeeds_isNotCompared() {
    QCOMPARE(find_lowest({{3, 4}, {1}, {}}), (std::vector<std::size_t>{1}));
  }
};

QTEST_GUILESS_MAIN(TstBestCases)
#include "tst_best_cases.moc"

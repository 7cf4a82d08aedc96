// Goal: the checkers accept a correct run whose processes all stop during a site view change, as
// they can when a real plant shuts down.
// Method: seeded runs, each cut just before the first record of every site view.
#include <QtTest>
#include <set>

#include "platform/sim/run.h"

using namespace cohort;

class TstInterruptedHistories : public QObject {
  Q_OBJECT

 private slots:
  void historyThatEndsBeforeASiteView_violatesNothing() {
    int interrupted_removals = 0;
    for (std::uint64_t seed = 1; seed <= 10; ++seed) {
      sim::RunSettings settings;
      settings.seed = seed;
      settings.keep_history = true;
      const std::vector<wire::HistoryRecord> history = sim::run_seed(settings).history;
      std::set<std::uint64_t> views;
      for (std::size_t cut = 1; cut < history.size(); ++cut) {
        const wire::HistoryRecord& next = history[cut];
        if (next.kind != wire::HistoryKind::kSites || !views.insert(next.view).second) continue;
        if (history[cut - 1].text.starts_with("site failed")) ++interrupted_removals;
        sim::checkers::Suite suite;
        for (std::size_t i = 0; i < cut; ++i) suite.feed(history[i]);
        for (const sim::checkers::Violation& violation : suite.finish()) {
          QFAIL(("seed " + std::to_string(seed) + ": " + to_text(violation)).c_str());
        }
      }
    }
    QVERIFY(interrupted_removals >= 5);
  }
};

QTEST_GUILESS_MAIN(TstInterruptedHistories)
#include "tst_interrupted_histories.moc"

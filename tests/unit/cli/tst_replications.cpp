// Goal: simulation results do not depend on where the runs execute or on whether hosts fail.
// Method: use a thread to emulate a remote host that either completes its runs or never returns
// results.
#include "services/programs/cli/simulate/replications.h"

#include <QtTest>
#include <thread>

#include "services/plant_book/dispatching/plant_fab.h"
#include "services/programs/cli/simulate/run_request.h"
#include "unit/simulation/small_study.h"
#include "unit/stations/mini_fab.h"

using namespace cohort;
using namespace cohort::services::simulation;

namespace {

const std::atomic<bool> kNeverStops = false;
constexpr std::uint32_t kSeeds = 6;

Result<cli::ScenarioRuns> replicate(const Fab& fab, cli::RemoteRunQueue* queue) {
  cli::Replications request;
  request.run.days = 60;
  request.run.records_last_day = true;
  request.seeds = kSeeds;
  request.threads = 1;
  request.queue = queue;
  const std::array scenarios = {changed(scenario_of(fab), "tools " + fab.groups[0].name + " +1"),
                                scenario_of(fab)};
  return cli::run_replications(scenarios, request, kNeverStops, [](double) {});
}

}  // namespace

class TstReplications : public QObject {
  Q_OBJECT

 private slots:
  void remoteRuns_giveTheSameResults() {
    auto plant = fab_of(test::mini_fab());
    QVERIFY(plant);
    plant->fab.groups[1].breakdowns = {.first = kDay, .between = kDay, .repair = kHour};
    cli::RemoteRunQueue queue;
    std::atomic<std::uint32_t> completed = 0;
    std::atomic<bool> stopping = false;
    std::thread worker([&] {
      while (!stopping) {
        const auto run = queue.take();
        if (!run) continue;
        const auto answer =
            cli::execute_run_request(cli::encode_run_request(*run->fab, run->options));
        if (!answer) qFatal("%s", answer.error().text.c_str());
        queue.submit(*run, *cli::decode_run_result(*answer));
        ++completed;
      }
    });
    const auto together = replicate(plant->fab, &queue);
    stopping = true;
    worker.join();
    QVERIFY(completed > 0);
    QVERIFY(*together == *replicate(plant->fab, nullptr));
  }

  void hostThatNeverAnswers_changesNothing() {
    SmallFab small;
    small.lots(small.route({step_at(small.group(1), 10 * kMinute)}), {12 * kMinute, 0});
    cli::RemoteRunQueue queue;
    std::thread worker([&] {
      for (std::uint32_t claimed = 0; claimed < 2;) {
        if (queue.take()) ++claimed;
      }
    });
    const auto results = replicate(small.fab, &queue);
    worker.join();
    QCOMPARE(results->front().size(), std::size_t{kSeeds});
    QVERIFY(*results == *replicate(small.fab, nullptr));
  }

  void requestFromAnotherBuild_isRefused() {
    Bytes request = cli::encode_run_request({}, {});
    ++request.at(3);
    const auto answer = cli::execute_run_request(request);
    QVERIFY(!answer && answer.error().text.starts_with("the request is from a different build"));
  }
};

QTEST_GUILESS_MAIN(TstReplications)
#include "tst_replications.moc"

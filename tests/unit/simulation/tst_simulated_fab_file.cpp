// Goal: a fab model is unchanged after a round trip through a plant file, and errors are reported
// with their locations.
// Method: compare full runs before and after the round trip, using the bundled example plants and
// SMT2020 (if available in COHORT_TEST_DATA).
#include "services/planning/simulation/config/fab_reader.h"
#include "services/planning/simulation/config/fab_writer.h"
#include "services/planning/simulation/tables/smt2020.h"
#include "services/plant_book/dispatching/plant_fab.h"
#include "unit/simulation/small_fab.h"
#include "unit/stations/mini_fab.h"

using namespace cohort::services::simulation;
using cohort::Result;

namespace {

/// Describes how the round trip changed the results; empty if it did not.
QString difference(const Fab& fab, const RunOptions& options) {
  const auto again = parse_fab(write_fab(fab, "fab"), "fab.toml");
  if (!again) return QString::fromStdString(again.error().text);
  if (!*again) return "the file has no table [simulation]";
  const auto first = run(fab, options);
  const auto second = run((*again)->fab, options);
  if (!first || !second) return "a run failed";
  return *first == *second ? QString() : "the results differ";
}

/// Returns a plant file with `setup_keys` added to a setup and `step_keys` added to a batch step.
std::string file_with(const std::string& setup_keys, const std::string& step_keys) {
  return R"([plant]
name = "small"
[simulation]
lots = [{ name = "chips", route = "chip", minutes = 120 }]
[[simulation.groups]]
name = "furnace"
kind = "batch"
[[simulation.groups]]
name = "etch"
setups = [{ name = "oxide", )" +
         setup_keys + R"( }]
[[simulation.routes]]
name = "chip"
steps = [{ group = "furnace", minutes = 60, )" +
         step_keys + " }]\n";
}

QString faults_of(const std::string& text) {
  const auto read = parse_fab(text, "fab.toml");
  return read ? QString() : QString::fromStdString(read.error().text);
}

}  // namespace

class TestFabFile : public QObject {
  Q_OBJECT

 private slots:
  void shippedPlants_writtenAndRead_behaveTheSame() {
    for (const auto* model : {&cohort::test::mini_fab(), &cohort::test::bay()}) {
      const auto made = fab_of(*model);
      QVERIFY(made);
      QCOMPARE(difference(made->fab, {.days = 60}), QString());
    }
  }

  void testbed_writtenAndRead_behavesTheSame() {
    const std::filesystem::path data = qEnvironmentVariable("COHORT_TEST_DATA").toStdString();
    if (!std::filesystem::exists(data / "smt2020")) {
      QSKIP("set COHORT_TEST_DATA to a folder with the SMT2020 data (tests/README.md)");
    }
    for (const char* name : {"SMT2020_HVLM", "SMT2020_LVHM"}) {
      const auto files = read_folder(data / "smt2020" / name);
      QVERIFY(files);
      const auto fab = read_smt2020(*files);
      QVERIFY(fab);
      QCOMPARE(difference(*fab, {.days = 40}), QString());
      QCOMPARE(difference(*fab, {.days = 20, .rule = Rule::kPlannedClock}), QString());
    }
  }

  void allErrors_areReportedWithLocations() {
    const QString faults = faults_of(R"([plant]
name = "small"
[simulation]
[[simulation.groups]]
name = "furnace"
kind = "batch"
tols = 2
[[simulation.routes]]
name = "chip"
steps = [
  { group = "furnace", minutes = 60, batch_least = 75, batch_most = 50 },
  { group = "etch", minutes = 5 },
]
[[simulation.lots]]
name = "chips"
route = "chip"
minutes = 120
)");
    QVERIFY2(faults.contains("fab.toml:7:1: key 'simulation.groups[1].tols': is unknown"),
             qPrintable(faults));
    QVERIFY2(faults.contains("fab.toml:11:38: key 'simulation.routes[1].steps[1].batch_least'"),
             qPrintable(faults));
    QVERIFY2(faults.contains("fab.toml:12:5: key 'simulation.routes[1].steps[2].group': 'etch'"),
             qPrintable(faults));
  }

  void validationErrors_areReportedWithParseErrors() {
    const QString faults = faults_of(R"([plant]
name = "small"
[simulation]
crews = [{ name = "idle", break_every_minutes = 10, break_minutes = 10 }]
[[simulation.groups]]
name = "etch"
breakdowns = { hours_between = 10 }
[[simulation.routes]]
name = "chip"
steps = [
  { group = "etch", minutes = 5, rework_percent = 100, rework_to = 1 },
  { group = "etch", minutes = 5, rework_percent = 1, rework_to = 3 },
  { group = "etch", minutes = 5, queue_until = 3, queue_minutes = 9 },
  { group = "etch", minutes = 5, queue_over = "scrap" },
  { minutes = 5 },
]
[[simulation.lots]]
name = "chips"
route = "chip"
)");
    const QStringList lines = faults.split('\n');
    const QStringList expected = {
        "fab.toml:4:1: key 'simulation.crews': the breaks of crew idle leave no working time",
        "fab.toml:7:1: key 'simulation.groups[1].breakdowns'",
        "fab.toml:11:34: key 'simulation.routes[1].steps[1].rework_percent': every lot",
        "fab.toml:12:54: key 'simulation.routes[1].steps[2].rework_to'",
        "fab.toml:13:34: key 'simulation.routes[1].steps[3].queue_until'",
        "fab.toml:14:34: key 'simulation.routes[1].steps[4].queue_over'",
        "fab.toml:15:3: key 'simulation.routes[1].steps[5].group': is missing",
        "fab.toml:17:1: key 'simulation.lots[1].minutes'"};
    QVERIFY2(lines.size() == expected.size(), qPrintable(faults));
    for (qsizetype at = 0; at < lines.size(); ++at) {
      QVERIFY2(lines[at].startsWith(expected[at]), qPrintable(faults));
    }
  }

  void queueTimeAction_survivesARoundTrip() {
    Fab fab = fab_of(cohort::test::bay()).value().fab;
    const auto limited = std::ranges::find_if(
        fab.steps, [](const Step& step) { return step.queue_time.until != kNoStep; });
    QVERIFY(limited != fab.steps.end());
    limited->queue_time.over = QueueTimes::kRework;
    const auto again = parse_fab(write_fab(fab, "fab"), "fab.toml");
    QVERIFY(again && *again);
    const auto at = static_cast<std::size_t>(limited - fab.steps.begin());
    QCOMPARE((*again)->fab.steps[at].queue_time.over, QueueTimes::kRework);
  }

  void releasedKeys_areAliasesOfTheStandardKeys() {
    for (const std::string& text :
         {file_with("min_lots = 3", "min_batch = 50, max_batch = 75"),
          file_with("lots_least = 3", "batch_least = 50, batch_most = 75")}) {
      const auto read = parse_fab(text, "fab.toml");
      QVERIFY2(read && *read, qPrintable(faults_of(text)));
      const std::string written = write_fab((*read)->fab, "fab");
      QVERIFY(written.contains("min_lots = 3"));
      QVERIFY(written.contains("min_batch = 50, max_batch = 75"));
    }
  }

  void bothSpellingsOfAKey_areAnError() {
    const QString faults =
        faults_of(file_with("min_lots = 3, lots_least = 3",
                            "min_batch = 50, batch_least = 50, max_batch = 75, batch_most = 75"));
    for (const char* key : {"min_lots", "min_batch", "max_batch"}) {
      QVERIFY2(faults.contains(QString("is an alias of '%1'").arg(key)), qPrintable(faults));
    }
  }

  void livePlantFile_hasNoSimulatedFab() {
    const auto read = parse_fab("[plant]\nname = \"live\"\n", "live.toml");
    QVERIFY(read);
    QVERIFY(!*read);
  }
};

QTEST_GUILESS_MAIN(TestFabFile)
#include "tst_simulated_fab_file.moc"

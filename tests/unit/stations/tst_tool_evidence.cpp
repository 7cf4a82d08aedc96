// Goal: an end or a value counts only if it can be attributed to the job.
// Method: run the real host against a scripted tool in virtual time, with other runs and failovers.
#include <QtTest>

#include "stations/model/limits.h"
#include "unit/stations/tool_bench.h"

using namespace cohort;
using namespace cohort::stations;
using test::object_reply;
using test::ToolBench;

namespace {

constexpr int kStateId = 20;
constexpr const char* kIdleValue = "<U1 1>";
constexpr const char* kUnnamedEvents = R"(
events = [{ id = 1, means = "job-started" }, { id = 2, means = "job-complete" }]
)";
constexpr const char* kNamedEvents = R"(
events = [
  { id = 1, means = "job-started", job = 12 },
  { id = 2, means = "job-complete", job = 12 },
  { id = 3, means = "job-aborted", job = 12 },
]
)";
constexpr const char* kRecoverSteps = R"(
steps.recover = [
  { read = 30 },
  { when = "{lot}", outcome = "running" },
  { for_each = "lot", read = 31, take = { result = "2={lot}/3" } },
  { for_each = "lot", when = { result = "OK" }, outcome = "completed" },
  { for_each = "lot", when = { result = "ABORT" }, outcome = "aborted" },
]
)";
// Not a raw string, in which moc would take the path for the start of a comment.
constexpr const char* kValueEvents =
    "\nevents = [{ id = 2, means = 'job-complete', job = 12 }, { id = 5, means = 'measured', "
    "carrier = 13, slot = 14, value = { variable = 15, path = '2/*' } }]\n";

/// A tool with remote commands and a state variable, which is busy at first.
struct RemoteBench : ToolBench {
  explicit RemoteBench(const std::string& keys)
      : ToolBench("job.method = 'remote-command'\njob.state = 20\njob.idle = [1]\n" + keys) {
    variables[kStateId] = "<U1 3>";
  }
  void finish_run(const std::string& names = "<A 'L1'>") {
    emit_event(2, {{12, names}, {kStateId, kIdleValue}});
  }
  void measure(const std::string& carrier, int slot, const std::string& sites) {
    emit_event(5, {{13, "<A '" + carrier + "'>"},
                   {14, "<U1 " + std::to_string(slot) + ">"},
                   {15, "<L <A 'nm'> <F8 " + sites + ">>"}});
  }
  JobStatus status() {
    wait(60);
    return end.value_or(JobStatus());
  }
};

/// Lists the results as "quantity lot slot/site=value ... -missing;".
std::string format_results(const JobStatus& status) {
  std::string text;
  for (const QuantityResult& entry : status.results.entries) {
    text += entry.quantity + " " + entry.lot;
    for (const WaferResult& wafer : entry.wafers) {
      for (const SiteResult& each : wafer.sites)
        text += QString::asprintf(" %d/%d=%g", wafer.slot, each.site, each.value).toStdString();
    }
    text += entry.missing == 0 ? ";" : " -" + std::to_string(entry.missing) + ";";
  }
  return text;
}

/// A tool that sends one event for each site of each quantity.
struct SiteBench : RemoteBench {
  explicit SiteBench(const std::string& keys = "")
      : RemoteBench(keys +
                    "\njob.quantity_names = { thickness = 'Layer 1 THK' }\n"
                    "events = [{ id = 2, means = 'job-complete', job = 12 }, { id = 5, means = "
                    "'measured', job = 12, slot = 14, value = 15, quantity = 16, site = 17 }]") {
    job.quantities = {"thickness", "index"};
  }
  void report(const std::string& name, int slot, const std::string& site, int value) {
    emit_event(5, {{12, "<A 'L1'>"},
                   {14, "<U1 " + std::to_string(slot) + ">"},
                   {15, "<F8 " + std::to_string(value) + ">"},
                   {16, "<A '" + name + "'>"},
                   {17, "<A '" + site + "'>"}});
  }
};

}  // namespace

class TstToolEvidence : public QObject {
  Q_OBJECT
 private slots:
  void unnamedEnd_countsOnlyWithoutInterruption() {
    for (const std::string_view between : {"nothing", "failover", "another start"}) {
      RemoteBench bench(kUnnamedEvents);
      bench.start();
      bench.emit_event(1);
      if (between == "failover") bench.fail_over();
      if (between == "another start") bench.emit_event(1);
      bench.finish_run();
      QCOMPARE(bench.state(), between == "nothing" ? "completed" : "unknown");
    }
  }

  void listOfLots_isCompared_data() {
    QTest::addColumn<QString>("names");
    QTest::addColumn<QString>("state");
    QTest::newRow("all") << "<L <A 'L2'> <A 'L1'> <A 'DUMMY'>>" << "completed";
    QTest::newRow("some") << "<L <A 'L1'> <A 'DUMMY'>>" << "unknown";
    QTest::newRow("others") << "<L <A 'E1'> <A 'E2'>>" << "unknown";
    QTest::newRow("the lot that the tool was told") << "<A 'L1'>" << "completed";
  }
  void listOfLots_isCompared() {
    QFETCH(QString, names);
    RemoteBench bench(kNamedEvents);
    bench.add_second_lot();
    bench.start();
    bench.finish_run(names.toStdString());
    QTEST(QString::fromStdString(bench.state()), "state");
  }

  void endsOfSingleLots_addUpAcrossFailover() {
    RemoteBench bench(std::string("job.end_names_all_lots = true") + kNamedEvents);
    bench.add_second_lot();
    bench.start();
    bench.emit_event(2, {{12, "<A 'L1'>"}});
    bench.fail_over();
    QCOMPARE(bench.state(), "running");
    bench.finish_run("<A 'L2'>");
    QCOMPARE(bench.state(), "completed");
  }

  void spooledEvents_applyToLaterTakeover() {
    for (const std::string_view state : {"completed", "aborted", "unknown"}) {
      RemoteBench bench(kNamedEvents);
      bench.connect();
      if (state == "aborted") bench.emit_event(3, {{12, "<A 'L1'>"}});
      bench.finish_run();
      if (state == "unknown") bench.wait(61);
      bench.take_over();
      QCOMPARE(bench.state(), std::string(state));
    }
  }

  void endOfPreviousRun_doesNotEndNextRun() {
    RemoteBench bench(kNamedEvents);
    bench.connect();
    bench.emit_event(2, {{12, "<A 'L1'>"}});
    bench.start();
    QCOMPARE(bench.state(), "running");
  }

  void toolAssignedId_namesJobAfterFailover() {
    RemoteBench bench(
        std::string("steps.start = [{ use = 'start-command', take = { tool_job = '2' } }]") +
        kNamedEvents);
    bench.replies["START"] = {"<L <B 0> <U4 77>>"};
    bench.start();
    bench.fail_over();
    bench.finish_run("<U2 77>");
    QCOMPARE(bench.state(), "completed");
  }

  void idleState_completesJobOnlyIfProfileAcceptsRisk() {
    for (const bool accepts : {false, true}) {
      RemoteBench bench(accepts ? "job.idle_means_complete = true" : "");
      bench.start();
      bench.variables[kStateId] = kIdleValue;
      QCOMPARE(bench.state(), accepts ? "completed" : "unknown");
    }
  }

  void loadedLots_makeUnnamedEndCountAgain() {
    for (const bool is_own : {true, false}) {
      RemoteBench bench(std::string(kUnnamedEvents) + kRecoverSteps);
      bench.start();
      bench.variables[30] = is_own ? "<L <A 'L1'>>" : "<L <A 'E1'>>";
      bench.fail_over();
      bench.finish_run();
      QCOMPARE(bench.state(), is_own ? "completed" : "unknown");
    }
  }

  void runLog_countsOnlyNewEntries_data() {
    QTest::addColumn<QString>("row");
    QTest::addColumn<QString>("state");
    QTest::newRow("completed") << "<L <U4 8> <A 'L1'> <A 'OK'>>" << "completed";
    QTest::newRow("aborted") << "<L <U4 8> <A 'L1'> <A 'ABORT'>>" << "aborted";
    QTest::newRow("earlier visit") << "<L <U4 8> <A 'E1'> <A 'OK'>>" << "unknown";
  }
  void runLog_countsOnlyNewEntries() {
    QFETCH(QString, row);
    RemoteBench bench(std::string(kUnnamedEvents) + kRecoverSteps);
    const std::string log = "<L <L <U4 7> <A 'L1'> <A 'OK'>>";
    bench.variables[31] = log + ">";
    bench.start();
    bench.variables = {{31, log + row.toStdString() + ">"}, {kStateId, kIdleValue}};
    bench.fail_over();
    QTEST(QString::fromStdString(bench.state()), "state");
  }

  void values_areKeptByWaferWithoutForeignOrRepeatedOnes() {
    RemoteBench bench(kValueEvents);
    bench.start();
    bench.measure("ENG", 1, "900");
    bench.measure("C1", 1, "10 12");
    bench.fail_over();
    bench.measure("C1", 1, "10 12");
    bench.finish_run();
    bench.measure("C1", 3, "20 22");
    const JobStatus status = bench.status();
    QVERIFY(status.wafer_values == (std::vector<WaferValue>{{"L1", 1, 11}, {"L1", 3, 21}}));
    QCOMPARE(status.measured.value_or(0), 16.0);
    QVERIFY(status.missing_values.empty());
    QCOMPARE(bench.deleted_reports, 0);
  }

  void missingValues_areReadFromToolOrReported() {
    for (const std::string carrier : {"C1", "ENG"}) {
      RemoteBench bench(std::string(kValueEvents) +
                        "steps.results = [{ read = 40, record = { carrier = '1', slot = '2/*/1', "
                        "value = '2/*/2' } }]");
      bench.start();
      bench.measure("C1", 1, "10");
      bench.fail_over();
      bench.variables[40] =
          "<L <A '" + carrier + "'> <L <L <U1 1> <F4 10>> <L <U1 3> <A '30.0'>>>>";
      bench.finish_run();
      const JobStatus status = bench.status();
      QCOMPARE(status.measured.value_or(0), carrier == "C1" ? 20.0 : 10.0);
      QVERIFY(status.missing_values ==
              std::vector<MissingValues>(carrier == "C1" ? 0 : 1, {"L1", 1, 2}));
    }
  }

  void sitesFromResults_doNotOutweighWaferValues() {
    RemoteBench bench(std::string(kValueEvents) +
                      "steps.results = [{ read = 40, record = { slot = '1', value = '2/*' } }]");
    bench.start();
    bench.measure("C1", 1, "10");
    bench.variables[40] = "<L <U1 3> <F4 29 30 31>>";
    bench.finish_run();
    QCOMPARE(bench.status().measured.value_or(0), 20.0);
  }

  void profileWithoutNames_reportsWaferMeansOfTheFirstQuantity() {
    RemoteBench bench(kValueEvents);
    bench.job.quantities = {"thickness", "index"};
    bench.start();
    bench.measure("C1", 1, "10 12");
    bench.measure("C1", 3, "20 22");
    bench.finish_run();
    QCOMPARE(format_results(bench.status()), "thickness L1 1/0=11 3/0=21;index L1 -1;");
  }

  void quantitiesAndSites_stayApartAcrossFailover() {
    SiteBench bench;
    bench.start();
    bench.report("index", 1, "P300", 2);
    bench.report("Layer 1 THK", 1, "TOP", 10);
    bench.fail_over();
    bench.report("Layer 1 THK", 1, "FLAT", 12);
    bench.report("Layer 1 THK", 3, "7", 20);
    bench.report("Layer 1 THK", 3, "4", 22);
    bench.report("index", 3, "", 3);
    bench.report("fit", 3, "1", 99);
    bench.report("", 3, "1", 98);
    bench.finish_run();
    const JobStatus status = bench.status();
    QCOMPARE(format_results(status),
             "thickness L1 1/1=10 1/2=12 3/7=20 3/4=22;index L1 1/300=2 3/0=3;fit L1 3/1=99;"
             "unnamed L1 3/1=98;");
    QCOMPARE(status.measured.value_or(0), 16.0);
    QVERIFY(bench.errors.contains("lacks a variable"));
  }

  void waferWithFewerSites_isMissingOnlyAfterAGap() {
    for (const bool has_gap : {false, true}) {
      SiteBench bench;
      bench.job.quantities = {"index"};
      bench.start();
      bench.report("index", 1, "1", 1);
      if (has_gap) bench.fail_over();
      bench.report("index", 3, "1", 2);
      bench.report("index", 3, "2", 3);
      bench.finish_run();
      QCOMPARE(bench.status().results.has_missing(), has_gap);
    }
  }

  void missingQuantity_isReadFromANestedResultTable() {
    SiteBench bench(
        "steps.results = [{ read = 40, record = { slot = '*/1', quantity = '*/2/*/1', "
        "site = '*/2/*/2/*/1', value = '*/2/*/2/*/2' } }]");
    bench.start();
    for (const int slot : {1, 3}) bench.report("Layer 1 THK", slot, "1", 10);
    const std::string wafer =
        " <L <L <A 'Layer 1 THK'> <L <L <U1 1> <F4 10>>>>"
        " <L <A 'index'> <L <L <U1 5> <F4 2>> <L <U1 9> <F4 3>>>>>>";
    bench.variables[40] = "<L <L <U1 1>" + wafer + " <L <U1 3>" + wafer + ">";
    bench.finish_run();
    QCOMPARE(format_results(bench.status()),
             "thickness L1 1/1=10 3/1=10;index L1 1/5=2 1/9=3 3/5=2 3/9=3;");
  }

  void unknownRecipe_neverTakesOneOfSeveralQuantitiesForTheMean() {
    for (const bool has_second : {false, true}) {
      SiteBench bench;
      bench.job.quantities.reset();
      bench.start();
      for (const int slot : {1, 3}) bench.report("index", slot, "1", 2);
      if (has_second) bench.report("Layer 1 THK", 1, "1", 400);
      bench.finish_run();
      const JobStatus status = bench.status();
      QCOMPARE(status.measured.has_value(), !has_second);
      QCOMPARE(status.missing_values.empty(), !has_second);
    }
  }

  void longQuantityNames_stayDistinct_upToTheLimit() {
    constexpr std::size_t kMax = stations::limits::kMaxQuantitiesPerJob;
    for (const std::size_t count : {kMax, kMax + 1}) {
      SiteBench bench;
      bench.job.quantities.emplace();
      bench.start();
      for (std::size_t i = 0; i < count; ++i)
        bench.report(std::string(70, 'x') + std::to_string(i), 1, "1", 1);
      bench.finish_run();
      const JobResults results = bench.status().results;
      QCOMPARE(results.entries.size(), kMax);
      QCOMPARE(results.entries.back().quantity.size(), stations::limits::kNameBytes);
      QCOMPARE(results.is_truncated, count > kMax);
    }
  }

  void invalidQuantityKeys_areRejected() {
    for (const auto& [keys, error] : std::map<std::string, std::string>{
             {"events = [{ id = 1, site = 2 }]", "events[1].site': has no effect"},
             {"events = [{ id = 1, quantity = 2, values = { a = 3 } }]",
              "events[1].quantity': has no effect"},
             {"events = [{ id = 1, values = {} }]", "events[1].values': has 0 quantities"},
             {"events = [{ id = 1, values = { 'a b' = 3 } }]",
              "'a b' is not a valid quantity name"},
             {"events = [{ id = 1, values = { a = 0.5 } }]", "values.a': is not a valid ID"},
             {"steps.results = [{ read = 1, record = { values = { a = '0' } } }]",
              "positions start at 1"},
             {"job.quantity_names = { a = 'X', b = 'X' }", "lists 'X' twice"}}) {
      const auto file = parse_profile_file(keys, "x1.toml");
      QVERIFY2(!file, keys.c_str());
      QVERIFY2(file.error().text.contains(error), file.error().text.c_str());
    }
  }

  void valueLimit_isReportedAsMissingValues() {
    for (const std::size_t excess : {0U, 1U}) {
      RemoteBench bench(std::string("job.measured_wafers = 1") + kValueEvents);
      bench.start();
      std::string sites;
      for (std::size_t i = 0; i < stations::limits::kMaxValuesPerJob + excess; ++i) sites += "1 ";
      bench.measure("C1", 1, sites);
      bench.finish_run();
      QCOMPARE(bench.state(), "completed");
      QCOMPARE(bench.status().missing_values.size(), excess);
      QCOMPARE(bench.status().results.is_truncated, excess == 1);
    }
  }

  void unnamedEvents_doNotCountForQueuedJob() {
    ToolBench bench(
        "events = [{ id = 2, means = 'job-complete' }, { id = 5, means = 'measured', value = 15 "
        "}]");
    bench.replies["ProcessJob"] = {object_reply("J1", "PRJobState", 0)};
    bench.start();
    bench.emit_event(5, {{15, "<F4 900>"}});
    bench.replies["ProcessJob"] = {object_reply("J1", "PRJobState", 3)};
    bench.emit_event(5, {{15, "<F4 10>"}});
    bench.replies["ProcessJob"] = {test::kNoObjects};
    bench.emit_event(2);
    QCOMPARE(bench.state(), "completed");
    QCOMPARE(bench.end.value_or(JobStatus()).measured.value_or(0), 10.0);
  }

  void lastValueOfAnotherRun_doesNotCountForQueuedJob() {
    ToolBench bench(
        "events = [{ id = 1, means = 'job-started' }, { id = 5, means = 'measured', value = 15 }]");
    bench.replies["ProcessJob"] = {object_reply("J1", "PRJobState", 0)};
    bench.start();
    bench.replies["ProcessJob"] = {"", object_reply("J1", "PRJobState", 4)};
    bench.emit_event(5, {{15, "<F4 900>"}});
    bench.emit_event(5, {{15, "<F4 901>"}});  // Must not cause a second query.
    bench.emit_event(1);
    bench.emit_event(5, {{15, "<F4 10>"}});
    QCOMPARE(bench.state(), "completed");
    QCOMPARE(bench.end.value_or(JobStatus()).measured.value_or(0), 10.0);
  }

  void valueAfterTwoUnseenRuns_doesNotCountForQueuedJob() {
    ToolBench bench(
        "events = [{ id = 2, means = 'job-complete' }, { id = 5, means = 'measured', value = 15 "
        "}]");
    bench.replies["ProcessJob"] = {object_reply("J1", "PRJobState", 0)};
    bench.start();
    bench.replies["ProcessJob"] = {""};
    for (const char* const value : {"<F4 10>", "<F4 900>"}) {
      bench.emit_event(5, {{15, value}});
      bench.emit_event(2);
    }
    bench.replies["ProcessJob"] = {object_reply("J1", "PRJobState", 4)};
    bench.state();
    bench.emit_event(5, {{15, "<F4 901>"}});
    QCOMPARE(bench.state(), "completed");
    QCOMPARE(bench.end.value_or(JobStatus()).measured.value_or(0), 0.0);
  }

  void unnamedValueAfterEnd_countsOnlyForMissingWafer() {
    RemoteBench bench(
        "events = [{ id = 2, means = 'job-complete' }, { id = 5, means = 'measured', slot = 14, "
        "value = { variable = 15, path = '2' } }]");
    bench.start();
    bench.measure("", 1, "10");
    bench.finish_run();
    bench.measure("", 1, "900");
    bench.measure("", 3, "20");
    QCOMPARE(bench.status().measured.value_or(0), 15.0);
  }

  void runBetweenTwoPolls_isFoundInRunLog() {
    RemoteBench bench(kRecoverSteps);
    bench.variables[kStateId] = kIdleValue;
    bench.start();
    QCOMPARE(bench.state(), "running");
    bench.variables[31] = "<L <L <U4 7> <A 'L1'> <A 'OK'>>>";
    QCOMPARE(bench.state(), "completed");
  }

  void unansweredUndo_blocksNextStart() {
    RemoteBench bench("link.t3 = 1\nsteps.undo = [{ send = \"S2F41 W <L <A 'CLEAR'> <L>>\" }]");
    bench.replies["CLEAR"] = {"", test::hcack(0)};
    bench.start(true);
    QCOMPARE(bench.outcome, "later");
    bench.start();
    QCOMPARE(bench.commands, "CLEAR CLEAR PP-SELECT START");
  }

  void unansweredEventSetup_isRepeated() {
    for (const std::size_t lost : {2U, 3U}) {
      RemoteBench bench(std::string("link.t3 = 0.2") + kUnnamedEvents);
      bench.replies["S2F37"].assign(lost, "");
      bench.replies["S2F37"].emplace_back("<B 0>");
      bench.connect();
      QCOMPARE(bench.errors.contains("cannot enable event 1"), lost == 3);
    }
  }

  void valuesBeforeTakeover_countOnceAndSurviveSecondFailover() {
    for (const bool fails_again : {false, true}) {
      ToolBench bench("events = [{ id = 5, means = 'measured', job = 12, value = 15 }]");
      bench.replies["ProcessJob"] = {object_reply("J1", "PRJobState", 4)};
      bench.connect();
      bench.emit_event(5, {{12, "<A 'J1'>"}, {15, "<F4 10>"}});
      if (fails_again) bench.connect();
      bench.take_over();
      QCOMPARE(bench.state(), "completed");
      QVERIFY(bench.end.value_or(JobStatus()).missing_values ==
              (std::vector<MissingValues>{{"L1", 1, 2}}));
    }
  }

  void manyValuesBeforeTakeover_displaceOnlyThoseOfOlderJobs() {
    ToolBench bench(
        "events = [{ id = 5, means = 'measured', job = 12, value = { variable = 15, path = '*' } "
        "}]");
    bench.replies["ProcessJob"] = {object_reply("J1", "PRJobState", 4)};
    bench.connect();
    std::string values = "<F4";
    for (std::size_t i = 0; i < stations::limits::kMaxValuesPerJob; ++i) values += " 10";
    values += ">";
    for (const std::string job : {"E1", "E2", "E3", "E4", "E5", "J1"})
      bench.emit_event(5, {{12, "<A '" + job + "'>"}, {15, values}});
    std::uint64_t replicated = 0;
    for (const JobNote& each : bench.notes.jobs()) replicated += each.values;
    QCOMPARE(replicated, 4 * stations::limits::kMaxValuesPerJob);
    bench.fail_over();
    QCOMPARE(bench.state(), "completed");
    QCOMPARE(bench.end.value_or(JobStatus()).measured.value_or(0), 10.0);
  }

  void runOfSameLotWhileQueued_makesOutcomeUnknown() {
    ToolBench bench(kNamedEvents);
    bench.replies["ProcessJob"] = {object_reply("J1", "PRJobState", 0)};
    bench.start();
    bench.emit_event(1, {{12, "<A 'L1'>"}});
    bench.replies["ProcessJob"] = {object_reply("J1", "PRJobState", 3)};
    bench.emit_event(2);
    bench.emit_event(1);
    bench.fail_over();
    bench.replies["ProcessJob"] = {object_reply("J1", "PRJobState", 4)};
    QCOMPARE(bench.state(), "unknown");
    QVERIFY(bench.end.value_or(JobStatus()).reason.contains("twice"));
  }

  void unknownReports_areReplacedOnlyBeforeNextJob() {
    RemoteBench bench(kNamedEvents);
    bench.start();
    bench.notes = {};
    bench.fail_over();
    bench.finish_run();
    QCOMPARE(bench.state(), "completed");
    QCOMPARE(bench.deleted_reports, 0);
    bench.job.key = "J2";
    bench.start();
    QCOMPARE(bench.deleted_reports, 3);
    bench.finish_run();
    QCOMPARE(bench.state(), "completed");
  }

  void vendorErrorForMissingJob_isCheckedAgainstJobList() {
    ToolBench bench("");
    bench.replies["ProcessJob"] = {object_reply("J1", "PRJobState", 3)};
    bench.start();
    const std::string error = "<L <L> <L <U1 1> <L <L <U4 33001> <A ''>>>>>";
    bench.replies["ProcessJob"] = {error};
    bench.replies["ProcessJob list"] = {object_reply("J0", "PRJobState", 3), test::kNoObjects};
    QCOMPARE(bench.state(), "unknown");
  }

  void endJustAfterDeletion_counts() {
    ToolBench bench(kNamedEvents);
    bench.replies["ProcessJob"] = {object_reply("J1", "PRJobState", 3)};
    bench.start();
    bench.replies["ProcessJob"] = {test::kNoObjects};
    bench.emit_event(1, {{12, "<A 'J1'>"}});  // Triggers a poll.
    bench.emit_event(2);
    QCOMPARE(bench.state(), "completed");
  }

  void traceOfAnotherHost_isIgnored() {
    ToolBench bench("readings = [{ variable = 1, sensor = 'p' }]");
    bench.connect();
    bench.send({6, 1, true, test::sml_item("<L <U4 9> <U4 1> <A ''> <L <F4 2>>>")});
    QCOMPARE(bench.reading_count, 0U);
    bench.send({6, 1, true, test::sml_item("<L <U4 1> <U4 1> <A ''> <L <F4 2>>>")});
    QCOMPARE(bench.reading_count, 1U);
  }

  void carriers_areReadyOnlyWithEvidenceForEach() {
    ToolBench bench("events = [{ id = 9, means = 'carrier-ready' }]");
    bench.add_second_lot();
    bench.replies["ProcessJob"] = {object_reply("J1", "PRJobState", 4)};
    bench.start();
    bench.emit_event(9);
    QCOMPARE(bench.state(), "running");
    bench.replies["Carrier"] = {object_reply("C", "CarrierAccessingStatus", 2)};
    bench.replies["LoadPort"] = {object_reply("LP2", "PortTransferState", 1)};
    bench.fail_over();
    QCOMPARE(bench.state(), "running");
    bench.replies["LoadPort"] = {object_reply("LP2", "PortTransferState", 3)};
    QCOMPARE(bench.state(), "completed");
  }
};

QTEST_GUILESS_MAIN(TstToolEvidence)
#include "tst_tool_evidence.moc"

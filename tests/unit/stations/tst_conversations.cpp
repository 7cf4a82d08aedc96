// Goal: the host sends what a profile's steps say, and never repeats the marked step on a guess.
// Method: run the real host against a scripted tool in virtual time.
#include <QtTest>

#include "program/paths.h"
#include "unit/stations/tool_bench.h"

using namespace cohort;
using namespace cohort::stations;
using test::hcack;
using test::object_reply;
using test::sml_item;
using test::ToolBench;

namespace {

constexpr const char* kRemoteCommands = "job.method = 'remote-command'\n";
constexpr const char* kBatchSteps = R"([steps]
start = [
  { use = "select-recipe", wait_event = 110, fail_event = 111 },
  { for_each = "lot", send = 'S2F41 W <L <A "ADD"> <L <A "{lot}"> <U1 {index} {count}>>>' },
  { read = "STATE", until = "READY", timeout = 20 },
  { use = "start-command", retry = 0x40 },
]
undo = [{ send = 'S2F41 W <L <A "CLEAR"> <L>>' }]
)";
constexpr const char* kWaitingCarriers = R"(events = [
  { id = 1, means = "carrier-waiting", carrier = 10, port = 11 },
  { id = 2, means = "carrier-waiting", carrier = 10, slot_map = 12 },
  { id = 3, job = 13, run = "go" },
]
job.method = "process-job"
carriers.notify = false
steps.go = [{ use = "start-control-job", when = {} }]
)";

/// A tool without an ID reader, which waits until the host accepts the carrier on a port.
constexpr const char* kPortOnlyEvents = R"(events = [{ id = 1, port = 11, run = "accept" }]
job.method = "remote-command"
steps.accept = [{ send = 'S2F41 W <L <A "ACCEPT"> <U1 {port}>>' }]
)";

std::string shipped_profile(const std::string& name) {
  return read_profile_file(tests::source_path("deploy/config/profiles/") + name + ".toml")
      .value()
      .text;
}

}  // namespace

class TstConversations : public QObject {
  Q_OBJECT
 private slots:
  void batch_waitsForEachStep() {
    ToolBench bench(kBatchSteps);
    bench.add_second_lot();
    bench.start();
    QCOMPARE(bench.commands, "PP-SELECT");
    bench.emit_event(110);
    bench.wait(10);
    QCOMPARE(bench.commands, "PP-SELECT ADD ADD");
    QVERIFY(bench.last["ADD"] == sml_item("<L <A 'ADD'> <L <A 'L2'> <U1 2 2>>>"));
    QCOMPARE(bench.obstacle, "waiting for value = READY; steps.start[3] at x1.toml:5");
    bench.variables[std::string("STATE")] = "<A 'READY  '>";
    bench.wait(1);
    QCOMPARE(bench.commands, "PP-SELECT ADD ADD START");
    QCOMPARE(bench.outcome, "started");
    QCOMPARE(bench.obstacle, "");
  }

  void failureBeforeMark_isUndoneAndNamesItsLine() {
    ToolBench bench(kBatchSteps);
    bench.event_after["PP-SELECT"] = 111;
    bench.start();
    QCOMPARE(bench.commands, "PP-SELECT CLEAR");
    QCOMPARE(bench.outcome, "refused");
    QCOMPARE(
        bench.reason,
        "the tool rejected job J1 (event 111; step 'select-recipe', steps.start[1] at x1.toml:3)");
    bench.event_after["PP-SELECT"] = 110;
    bench.start();
    bench.wait(20);
    QCOMPARE(bench.commands, "PP-SELECT CLEAR PP-SELECT ADD CLEAR");
    QCOMPARE(bench.outcome, "later");
  }

  void resumedOrAbandonedJob_isUndone() {
    ToolBench bench(kBatchSteps);
    bench.event_after["PP-SELECT"] = 110;
    bench.variables[std::string("STATE")] = "<A 'READY'>";
    bench.replies["START"] = {hcack(0x40)};
    bench.start(true);
    QCOMPARE(bench.outcome, "refused-busy");
    bench.host->abandon("J1");
    bench.wait(1);
    QCOMPARE(bench.commands, "CLEAR PP-SELECT ADD START CLEAR");
  }

  void abandonedJob_stopsWaiting() {
    ToolBench bench(kBatchSteps);
    bench.start();
    bench.host->abandon("J1");
    bench.wait(1);
    QCOMPARE(bench.commands, "PP-SELECT CLEAR");
    QCOMPARE(bench.outcome, "later");
  }

  void busyStart_isRepeatedAloneUntilAnotherRunEnds() {
    ToolBench bench(std::string(kRemoteCommands) + "events = [{ id = 2, means = 'job-complete' }]");
    bench.replies["PP-SELECT"] = {hcack(4), hcack(5)};
    bench.replies["START"] = {hcack(2), hcack(5), hcack(0)};
    bench.start();
    bench.start();
    QCOMPARE(bench.commands, "PP-SELECT START START");
    bench.emit_event(2);
    bench.start();
    QCOMPARE(bench.commands, "PP-SELECT START START PP-SELECT START");
    QCOMPARE(bench.outcome, "started");
    QCOMPARE(bench.state(), "running");
  }

  void replyToStep_decidesOutcome_data() {
    QTest::addColumn<QString>("request");
    QTest::addColumn<QString>("reply");
    QTest::addColumn<QString>("outcome");
    QTest::newRow("select unanswered") << "PP-SELECT" << "" << "later";
    QTest::newRow("select busy") << "PP-SELECT" << "<L <B 2> <L>>" << "later";
    QTest::newRow("select refused") << "PP-SELECT" << "<L <B 3> <L>>" << "refused";
    QTest::newRow("start unanswered") << "START" << "" << "unknown";
    QTest::newRow("start malformed") << "START" << "<L <A 'START'>>" << "unknown";
    QTest::newRow("start refused") << "START" << "<L <B 0x41> <L>>" << "refused-invalid";
  }
  void replyToStep_decidesOutcome() {
    QFETCH(QString, request);
    QFETCH(QString, reply);
    ToolBench bench(kRemoteCommands);
    bench.replies[request.toStdString()] = {reply.toStdString()};
    bench.start();
    bench.wait(200);
    QTEST(QString::fromStdString(bench.outcome), "outcome");
    QCOMPARE(bench.commands, request == "START" ? "PP-SELECT START" : "PP-SELECT");
  }

  void partlyStartedBatch_hasUnknownOutcome() {
    ToolBench bench("steps.start = [{ use = 'start-command', for_each = 'lot' }]");
    bench.add_second_lot();
    bench.replies["START"] = {hcack(0), hcack(3)};
    bench.start();
    QCOMPARE(bench.outcome, "unknown");
  }

  void controlJob_namesCarriersAndIsStarted() {
    ToolBench bench("job.materials = 'wafers'\ncarriers.release = true");
    bench.replies["ProcessJob"] = {object_reply("J1", "PRJobState", 0)};
    bench.replies["ControlJob"] = {test::kNoObjects, object_reply("J1", "State", 2),
                                   object_reply("J1", "State", 3)};
    bench.start();
    bench.replies["ProcessJob"] = {object_reply("J1", "PRJobState", 4)};
    QCOMPARE(bench.state(), "completed");
    QCOMPARE(bench.commands, "CarrierNotification S16F11 S14F9 S16F27 CarrierRelease");
    QVERIFY(bench.last["S16F11"].items()[3] == sml_item("<L <A 'C1.01'> <A 'C1.03'>>"));
    QVERIFY(bench.last["S14F9"].items()[2].items()[1] ==
            sml_item("<L <A 'CarrierInputSpec'> <L <A 'C1'>>>"));
  }

  void announcement_isRepeatedOnlyForUnknownCarrier() {
    for (const bool is_known : {true, false}) {
      ToolBench bench("");
      bench.profile.carriers.bind = true;
      bench.job.carriers[0].is_announced = true;
      bench.replies["Carrier"] = {is_known ? object_reply("C1", "CarrierIDStatus", 0)
                                           : test::kNoObjects};
      bench.start();
      QCOMPARE(bench.commands, is_known ? "S16F11" : "Bind S16F11");
      QVERIFY(is_known || bench.last["Bind"].items()[3] == secs::Item::u1(1));
    }
  }

  void rejectedJob_includesCarrierError() {
    ToolBench bench("");
    bench.replies["CarrierNotification"] = {hcack(5)};
    bench.replies["S16F11"] = {"<L <A 'J1'> <L <BOOLEAN F> <L <L <U4 3> <A 'C1 is not here'>>>>>"};
    bench.replies["ProcessJob"] = {test::kNoObjects};
    bench.start();
    QCOMPARE(bench.outcome, "refused-busy");
    QVERIFY2(bench.reason.contains("C1 is not here") && bench.reason.contains("CAACK 5"),
             bench.reason.c_str());
  }

  void waitingCarrier_isAnsweredBySuccessorOnceItHasAJob() {
    ToolBench bench(kWaitingCarriers);
    bench.replies["ProcessJob"] = {object_reply("J1", "PRJobState", 0)};
    bench.connect();
    bench.emit_event(1, {{10, "<A 'C1'>"}, {11, "<A 'LP2'>"}});
    bench.connect();
    QCOMPARE(bench.commands, "");
    bench.start();
    QCOMPARE(bench.commands, "ProceedWithCarrier S16F11");
    QVERIFY(bench.last["ProceedWithCarrier"].items()[3] == secs::Item::u1(2));
    bench.emit_event(2, {{12, "<U1 3 3 3>"}});
    QVERIFY2(bench.obstacle.starts_with("slot 2 of C1 is occupied"), bench.obstacle.c_str());
    bench.emit_event(2, {{12, "<A '313'>"}});
    bench.emit_event(3, {{13, "<A 'ENGINEERING'>"}});
    bench.emit_event(3, {{13, "<A 'J1'>"}});
    QCOMPARE(bench.commands, "ProceedWithCarrier S16F11 ProceedWithCarrier S16F27");
  }

  void carrierAtUnknownPort_proceedsWithEmptyPort() {
    ToolBench bench("");
    bench.job.carriers[0].port = 0;
    bench.replies["ProcessJob"] = {object_reply("J1", "PRJobState", 0)};
    bench.replies["Carrier"] = {object_reply("C1", "CarrierIDStatus", 1)};
    bench.start();
    QVERIFY(bench.last["ProceedWithCarrier"].items().at(3) == sml_item("<U1>"));
  }

  void carrierStateThatLags_isNotAcceptedTwice() {
    ToolBench bench("events = [{ id = 1, means = 'carrier-id-read' }]");
    bench.replies["ProcessJob"] = {object_reply("J1", "PRJobState", 0)};
    bench.replies["Carrier"] = {object_reply("C1", "CarrierIDStatus", 1)};
    bench.start();
    bench.emit_event(1);
    QCOMPARE(QString::fromStdString(bench.commands).count("ProceedWithCarrier"), 1);
  }

  void connection_usesGreetingAndIdFormats() {
    ToolBench bench(R"(ids.format = "I2"
events = [{ id = 7, job = "LOT" }]
steps.connect = [{ send = 'S1F13 W <L <A "FAB"> <A "2">>' }, { send = 'S2F41 W <L <A "REMOTE"> <L>>' }])");
    bench.connect();
    QVERIFY(bench.last["S1F13"] == sml_item("<L <A 'FAB'> <A '2'>>"));
    QVERIFY(bench.last["S2F33"] == sml_item("<L <I2 0> <L <L <I2 7> <L <A 'LOT'>>>>>"));
    QCOMPARE(bench.commands, "REMOTE");
  }

  void deniedCommunication_isRetriedWithName() {
    ToolBench bench("");
    bench.replies["S1F13"] = {hcack(1), hcack(0)};
    bench.connect();
    QVERIFY(bench.host->is_up());
    QCOMPARE(bench.last["S1F13"].size(), 2U);
  }

  void earlyTakeover_doesNotWaitForT5() {
    ToolBench bench("link.t5 = 60");
    bench.connect();
    StationClient next(
        bench.io, {.station = "X1", .address = "tool", .port = 5000, .profile = bench.profile});
    next.keep_link(false);
    next.keep_link(true);
    bench.io->run_for(millis(50));
    bench.host->keep_link(false);
    bench.wait(2);
    QVERIFY(next.is_up());
  }

  void occupiedPort_isRetried() {
    ToolBench bench("link.tool_connects = true");
    auto other = bench.io->listen("", 5000, "", [](auto) {}).value();
    bench.connect();
    QVERIFY(!bench.host->is_up());
    other.reset();
    bench.wait(30);
    QVERIFY(bench.host->is_up());
  }

  void mirraProfile_followsItsOwnPort() {
    ToolBench bench(shipped_profile("applied-mirra"));
    bench.job.carriers[0].port = 3;
    bench.event_after = {
        {"LOCK_POD", 4121}, {"LOAD_POD", 4310}, {"START", 1300}, {"UNLOAD_POD", 4325}};
    bench.start();
    QCOMPARE(bench.commands, "LOCK_POD");
    bench.emit_event(4321);
    bench.wait(1);
    bench.emit_event(1100);
    bench.emit_event(1101);
    QCOMPARE(bench.state(), "running");
    bench.emit_event(1301);
    QCOMPARE(bench.state(), "completed");
    QCOMPARE(bench.commands,
             "LOCK_POD LOAD_POD PP_SELECT SETMID MAPCASS START UNLOAD_POD UNLOCK_POD");
    QVERIFY(bench.last["START"] == sml_item("<L <A 'START'> <L <L <A 'PORT_ID'> <U4 3>>>>"));
  }

  void monarchProfile_ignoresEndOfModule() {
    ToolBench bench(shipped_profile("monarch25"));
    bench.event_after = {
        {"CLAMP", 741}, {"LOAD", 791}, {"PP_SELECT", 520}, {"UNLOAD", 801}, {"UNCLAMP", 751}};
    bench.start();
    QVERIFY(bench.last["START"].items().at(1).items().at(1) ==
            sml_item("<L <A 'PORT_ID'> <A '1'>>"));
    bench.emit_event(856, {{5114, "<A 'L1'>"}, {6102, "<U1 1>"}});
    QCOMPARE(bench.state(), "running");
    bench.emit_event(852);
    QCOMPARE(bench.state(), "completed");
  }

  void handLoadedJob_runsOnItsConfirmedPort() {
    ToolBench bench(shipped_profile("monarch25"));
    bench.job.is_hand_loaded = true;
    bench.job.carriers[0].port = 2;
    bench.event_after = {
        {"CLAMP", 742}, {"LOAD", 792}, {"PP_SELECT", 521}, {"UNLOAD", 802}, {"UNCLAMP", 752}};
    bench.connect();
    bench.emit_event(3, {{6102, "<U1 1>"}});  // Someone else's carrier.
    bench.start();
    QVERIFY(bench.last["START"].items().at(1).items().at(1) ==
            sml_item("<L <A 'PORT_ID'> <A '2'>>"));
    bench.emit_event(852, {{5114, "<A 'L1'>"}, {6102, "<U1 2>"}});
    QCOMPARE(bench.state(), "completed");
  }

  void handLoadedJob_acceptsOnlyTheLatestCarrierOnItsPort() {
    ToolBench bench(std::string(kPortOnlyEvents) + "carriers.ports = 2");
    bench.job.is_hand_loaded = true;
    bench.job.carriers[0].port = 2;
    bench.connect();
    // The two events for port 2 differ in their bytes, as they would by their DATAID.
    for (const char* port : {"<U2 2>", "<U1 1>", "<U1 2>"}) bench.emit_event(1, {{11, port}});
    bench.start();
    QCOMPARE(bench.outcome, "started");
    QCOMPARE(QString::fromStdString(bench.commands).count("ACCEPT"), 1);
    QVERIFY(bench.last["ACCEPT"] == sml_item("<L <A 'ACCEPT'> <U1 2>>"));
  }

  void handLoadedJob_withoutPort_isRefused() {
    ToolBench bench(kPortOnlyEvents);
    bench.job.is_hand_loaded = true;
    bench.job.carriers[0].port = 0;
    bench.connect();
    bench.emit_event(1, {{11, "<U1 1>"}});
    bench.start();
    QCOMPARE(bench.outcome, "refused");
    QVERIFY2(bench.reason.contains("set carriers.ports"), bench.reason.c_str());
    QCOMPARE(bench.commands, "");
  }

  void deliveredJob_withoutPort_isRefusedInTheEdition() {
    for (const bool is_strict : {false, true}) {
      ToolBench bench(kPortOnlyEvents);
      bench.profile.job.needs_known_port = is_strict;
      bench.job.carriers[0].port = 0;
      bench.connect();
      bench.emit_event(1, {{11, "<U1 1>"}});
      bench.start();
      QCOMPARE(bench.outcome, is_strict ? "refused" : "started");
    }
  }

  void fluidMoveProfile_knowsVendorCodes() {
    ToolBench bench(shipped_profile("nordson-fluidmove"));
    bench.event_after["PP-SELECT"] = 3720;
    bench.replies["START"] = {"<A 'START'>", hcack(0x41), hcack(0)};
    bench.variables[37] = "<U1 2>";
    for (const char* outcome : {"refused-invalid", "refused-busy", "started"}) {
      bench.start();
      QCOMPARE(bench.outcome, outcome);
    }
    bench.variables[37] = "<U1 1>";
    QCOMPARE(bench.state(), "completed");
  }

  void thunderProfile_answersRecentOpeningOnly() {
    for (const int age : {10, 70}) {
      ToolBench bench(shipped_profile("thunder"));
      bench.event_after = {{"LGIT_PP_SELECT", 10702}, {"LGIT_EEPROM_DATA", 10710}};
      bench.connect();
      bench.emit_event(10701, {{10024, "<L <L <U4 1> <A 'L1'>>>"}});
      bench.wait(age);
      bench.start();
      QCOMPARE(bench.commands, age == 10 ? "LGIT_PP_SELECT LGIT_LOT_START LGIT_EEPROM_DATA" : "");
      QCOMPARE(bench.state(), age == 10 ? "completed" : "running");
    }
  }
};

QTEST_GUILESS_MAIN(TstConversations)
#include "tst_conversations.moc"

// Goal: no job is sent to a tool that has another job for its lots, or the wrong wafers.
// Method: run the real host against a scripted tool in virtual time.
#include <QtTest>

#include "unit/stations/tool_bench.h"

using namespace cohort;

namespace {

struct ProcessJobBench : test::ToolBench {
  explicit ProcessJobBench(const std::string& settings = "")
      : ToolBench("job.method = 'process-job'\ncarriers.notify = false\nlink.t3 = 1\n" + settings) {
    replies["ProcessJob"] = {test::object_reply("J1", "PRJobState", 3)};
  }
  void list_job(const std::string& id, int state, const std::string& materials) {
    replies["ProcessJob list"] = {"<L <L <L <A 'E1'> <L>> <L <A '" + id +
                                  "'> <L <L <A 'PRJobState'> <U1 " + std::to_string(state) +
                                  ">> <L <A 'PRMtlNameList'> <L " + materials +
                                  ">>>>> <L <U1 0> <L>>>"};
  }
  static std::string verified_carrier(const std::string& slot_map) {
    return "<L <L <L <A 'C'> <L <L <A 'SlotMapStatus'> <U1 2>> <L <A 'SlotMap'> <A '" + slot_map +
           "'>>>>> <L <U1 0> <L>>>";
  }
};

}  // namespace

class TstStartChecks : public QObject {
  Q_OBJECT
 private slots:
  void unfinishedJobForSameMaterial_preventsStart_data() {
    QTest::addColumn<QString>("id");
    QTest::addColumn<int>("state");
    QTest::addColumn<QString>("materials");
    QTest::addColumn<bool>("starts");
    QTest::newRow("queued carrier") << "OLD" << 0 << "<L <A 'C1'> <L <U1 1>>>" << false;
    QTest::newRow("running lot") << "OLD" << 3 << "<A 'L1'>" << false;
    QTest::newRow("paused wafer") << "OLD" << 7 << "<A 'C1.03'>" << false;
    QTest::newRow("second lot") << "OLD" << 0 << "<A 'C9'> <A 'C2'>" << false;
    QTest::newRow("similar names") << "OLD" << 0 << "<A 'C10'> <A 'L1.1'>" << true;
    QTest::newRow("complete") << "OLD" << 4 << "<A 'C1'>" << true;
    QTest::newRow("aborted") << "OLD" << 11 << "<A 'C1'>" << true;
    QTest::newRow("this job") << "J1" << 0 << "<A 'C1'>" << true;
  }
  void unfinishedJobForSameMaterial_preventsStart() {
    QFETCH(QString, id);
    QFETCH(int, state);
    QFETCH(QString, materials);
    QFETCH(bool, starts);
    ProcessJobBench bench;
    bench.add_second_lot();
    bench.list_job(id.toStdString(), state, materials.toStdString());
    bench.start();
    QCOMPARE(bench.outcome, starts ? "started" : "refused-duplicate");
    QCOMPARE(bench.commands, starts ? "S16F11" : "");
    QVERIFY(starts || bench.reason.contains("job OLD"));
  }

  void lostReply_doesNotSkipCheck() {
    ProcessJobBench bench;
    bench.list_job("OLD", 0, "<A 'C1'>");
    bench.replies["ProcessJob list"].push_front("");
    bench.start();
    QCOMPARE(bench.outcome, "later");
    bench.start();
    QCOMPARE(bench.outcome, "refused-duplicate");
    bench.replies["ProcessJob list"] = {""};
    for (int attempt = 0; attempt < 5; ++attempt) bench.start();
    QCOMPARE(bench.commands, "");
  }

  void toolThatIgnoresQueries_runsJobsWithWarning() {
    ProcessJobBench bench;
    bench.replies["ProcessJob list"] = bench.replies["Carrier"] = {""};
    for (int attempt = 0; attempt < 4 && bench.outcome != "started"; ++attempt) bench.start();
    QCOMPARE(bench.outcome, "started");
    QVERIFY2(bench.errors.contains("duplicate") && bench.errors.contains("slot map"),
             bench.errors.c_str());
  }

  void verifiedCarrierWithWrongWafers_waitsForOperator() {
    for (const char* settings : {"", "carriers.auto_proceed = false"}) {
      ProcessJobBench bench(settings);
      bench.replies["Carrier"] = {ProcessJobBench::verified_carrier("333")};
      bench.start();
      bench.wait(20);
      QCOMPARE(bench.commands, "");
      QVERIFY2(bench.obstacle.starts_with("slot 2 of C1 is occupied"), bench.obstacle.c_str());
      bench.host->decide("C1", true, [](const Result<void>& decided) { QVERIFY(decided); });
      bench.start();
      QCOMPARE(bench.commands, "S16F11");
      QCOMPARE(bench.obstacle, "");
    }
  }

  void acceptance_coversOnlyReportedSlotMap() {
    ProcessJobBench bench;
    bench.replies["Carrier"] = {ProcessJobBench::verified_carrier("333")};
    bench.start();
    bench.host->decide("C1", true, [](const auto&) {});
    bench.replies["Carrier"] = {ProcessJobBench::verified_carrier("3333")};
    bench.start();
    QCOMPARE(bench.commands, "");
  }

  void rejectedCarrier_endsJobBeforeItIsSent() {
    ProcessJobBench bench;
    bench.replies["Carrier"] = {ProcessJobBench::verified_carrier("333"), test::kNoObjects};
    bench.start();
    bench.host->decide("C1", false, [](const auto&) {});
    bench.start();
    QCOMPARE(bench.reason, "an operator rejected carrier C1");
    QVERIFY(bench.commands.starts_with("CancelCarrier") && !bench.commands.contains("S16F11"));
  }

  void everyCarrierOfBatch_isChecked() {
    ProcessJobBench bench;
    bench.add_second_lot();
    bench.replies["Carrier"] = {ProcessJobBench::verified_carrier("313")};
    bench.start();
    QVERIFY2(bench.reason.starts_with("slot 3 of C2 is occupied"), bench.reason.c_str());
    QCOMPARE(bench.commands, "");
  }

  void correctedOrUnreadSlotMap_allowsStart() {
    for (const char* slot_map : {"313", "000", ""}) {
      ProcessJobBench bench;
      bench.replies["Carrier"] = {ProcessJobBench::verified_carrier("333")};
      bench.start();
      bench.replies["Carrier"] = {ProcessJobBench::verified_carrier(slot_map)};
      bench.start();
      QCOMPARE(bench.outcome, "started");
      QCOMPARE(bench.obstacle, "");
    }
  }
};

QTEST_GUILESS_MAIN(TstStartChecks)
#include "tst_start_checks.moc"

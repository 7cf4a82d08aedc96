// Goal: an order's result states exactly what is known about its lots. Method: build the result for
// each way in which a job can end.
#include <QTest>

#include "services/running/station_service/order_results.h"

using namespace cohort;
using namespace cohort::services::station_service;

namespace {

Order order() {
  Order made;
  made.station = "T1";
  made.lots = {"L1"};
  made.from = "In";
  return made;
}

}  // namespace

class TstOrderResults : public QObject {
  Q_OBJECT
 private slots:
  void completedJob_hasItsTimes_andItsValue() {
    stations::JobStatus status;
    status.started_ms = 5;
    status.completed_ms = 9;
    wire::Message result = completed_result(order(), status);
    QCOMPARE(result.text("outcome"), std::string("completed"));
    QCOMPARE(result.integer("completed_ms") - result.integer("started_ms"), std::int64_t{4});
    QVERIFY(!result.has("measured") && !result.has("suspects"));
    status.measured = 1.5;
    QCOMPARE(completed_result(order(), status).real("measured"), 1.5);
  }

  void abortedJob_includesTheStationsReason() {
    stations::JobStatus status;
    status.state = stations::JobState::kStopped;
    status.reason = "door open";
    const wire::Message result = aborted_result(order(), status);
    QCOMPARE(result.text("outcome"), std::string("aborted"));
    QCOMPARE(result.text("reason"), std::string("the job was stopped at T1: door open"));
  }

  void jobThatDidNotBegin_isRefused_unlessItMayHaveBegun() {
    const auto of = [](Errc code) { return not_started_result(Error{code, "why"}); };
    QCOMPARE(of(Errc::kOutcomeUnknown).text("outcome"), std::string("unknown"));
    QCOMPARE(of(Errc::kInvalidArgument).text("outcome"), std::string("refused"));
    QVERIFY(of(Errc::kRefused).flag("done_before"));
    QVERIFY(of(Errc::kCorrupt).flag("hold") && !of(Errc::kRefused).flag("hold"));
  }

  void withdrawnTransfer_reportsVehiclePosition() {
    const wire::Message result = withdrawn_result(order());
    QCOMPARE(result.text("outcome"), std::string("refused"));
    QCOMPARE(result.text("position"), std::string("In"));
  }
};

QTEST_GUILESS_MAIN(TstOrderResults)
#include "tst_order_results.moc"

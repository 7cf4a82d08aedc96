// Goal: a failing sink is reported as lost after the grace period, even if clocks jump.
// Method: feed status reports with fixed timestamps to the sink table.
#include "services/running/gateways/forwarding/sink_table.h"

#include <QtTest>

using namespace cohort;
using services::gateways::SinkTable;
using State = sensors::SinkReport::State;

namespace {

bool is_lost_after(SinkTable& table, State state, Duration at) {
  constexpr std::int64_t kNowNs = 1'800'000'000'000'000'000;
  sensors::SinkReport report;
  report.state = state;
  const auto row = table.next("archive", report, WallTime{kNowNs + at.count()});
  table.put("archive", row, {"archive"});
  return row.is_lost;
}

}  // namespace

class TstSinkTable : public QObject {
  Q_OBJECT

 private slots:
  void sinkThatFails_isLostAfterTheTolerance_untilItWorks() {
    SinkTable table;
    QVERIFY(!is_lost_after(table, State::kFailing, seconds(0)));
    QVERIFY(!is_lost_after(table, State::kFailing, SinkTable::kTolerance - seconds(1)));
    QVERIFY(is_lost_after(table, State::kFailing, SinkTable::kTolerance + seconds(1)));
    QVERIFY(!is_lost_after(table, State::kWorking, seconds(20)));
    QVERIFY(!is_lost_after(table, State::kFailing, seconds(21)));
  }

  void failingSink_isLostAfterTheClockIsSetBack() {
    SinkTable table;
    QVERIFY(!is_lost_after(table, State::kFailing, seconds(7200)));
    QVERIFY(is_lost_after(table, State::kFailing, seconds(20)));
  }
};

QTEST_GUILESS_MAIN(TstSinkTable)
#include "tst_sink_table.moc"

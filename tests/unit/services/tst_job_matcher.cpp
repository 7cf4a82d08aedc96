/// Tests which recall periods match a job after a host clock has been set back.
#include <QTest>

#include "services/running/scheduling/queries/job_matcher.h"

using namespace cohort;
using namespace cohort::services;

namespace {

constexpr std::int64_t kDayMs = 24 * stations::kPlantHour;
/// The day that the clock showed while it was wrong.
constexpr int kWrongDay = 9'000;

std::int64_t utc_ms(int day) {
  return 1'800'000'000'000 + (day * kDayMs);
}

WallTime date(int day) {
  return {utc_ms(day) * 1'000'000};
}

}  // namespace

class TestJobMatcher : public QObject {
  Q_OBJECT

 private slots:
  /// The job ran from day 4 to day 7, and the lot's previous step began on day 2.
  void job_matchesEveryDayOnWhichItMayHaveRun_data() {
    QTest::addColumn<bool>("is_finished");
    QTest::addColumn<int>("recorded_start");
    QTest::addColumn<int>("recorded_end");
    QTest::addColumn<QString>("days");
    QTest::newRow("finished") << true << 4 << 7 << "4567";
    QTest::newRow("finished, wrong start") << true << kWrongDay << 7 << "4567";
    QTest::newRow("finished, wrong end") << true << 4 << kWrongDay << "4567";
    QTest::newRow("unfinished") << false << 4 << 7 << "4567";
    QTest::newRow("unfinished, wrong start") << false << kWrongDay << 7 << "234567";
    QTest::newRow("unfinished, wrong end") << false << 4 << kWrongDay << "4567";
    QTest::newRow("unfinished, both wrong") << false << kWrongDay << kWrongDay << "234567";
  }
  void job_matchesEveryDayOnWhichItMayHaveRun() {
    QFETCH(bool, is_finished);
    QFETCH(int, recorded_start);
    QFETCH(int, recorded_end);
    dispatch::StepDetails details;
    details.started_utc_ms = utc_ms(recorded_start);
    details.completed_utc_ms = utc_ms(recorded_end);
    scheduling::JobView job{1, "ETC1", details, {(is_finished ? 4 : 7) * kDayMs, 7 * kDayMs}};
    if (!is_finished) job.earliest_start_ms = 2 * kDayMs;
    const std::vector<catalog::LostPeriod> setbacks{
        {.cause = std::string(catalog::loss::kClock), .from = date(1), .until = date(kWrongDay)}};

    QString matched;
    for (int day = 0; day < 10; ++day) {
      const scheduling::TraceFilter filter{.from = date(day), .to = date(day + 1)};
      scheduling::JobMatcher matcher(filter, {date(0), 0, 1.0}, setbacks);
      if (matcher.matches(job)) matched += QString::number(day);
    }
    QTEST(matched, "days");
  }
};

QTEST_GUILESS_MAIN(TestJobMatcher)
#include "tst_job_matcher.moc"

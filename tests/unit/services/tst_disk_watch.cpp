// Goal: disk status is reported on each change and repeated while a warning is active. Alarms
// include the estimated time until the disk is full.
// Method: feed in a sequence of disk usage forecasts.
#include "services/running/remote_execution/disk_watch.h"

#include <QtTest>

#include "services/clients/news/api.h"
#include "services/running/alarms/alarm_table.h"

using namespace cohort;
using namespace cohort::services;
using remote_execution::DiskWatch;
using store::Outlook;

class TstDiskWatch : public QObject {
  Q_OBJECT

 private slots:
  void changesAreReportedOnce_warningsRepeat() {
    DiskWatch watch;
    const auto report = [&watch](const Outlook& outlook, std::int64_t at_s) {
      return watch.update(outlook, WallTime{0}, MonotonicTime{seconds(at_s)}).has_value();
    };
    const Outlook calm{{80, 100}};
    QVERIFY(report(calm, 0));
    QVERIFY(!report(calm, 30));
    QVERIFY(!report(calm, 100'000));
    const Outlook fills{{20, 100}, seconds(7'200)};
    QVERIFY(report(fills, 100'001));
    QVERIFY(!report(fills, 100'010));
    QVERIFY(report(fills, 100'061));  // The report is repeated in case the news service was down.
    QVERIFY(!report(fills, 100'600));
    QVERIFY(report(fills, 100'661));
    QVERIFY(report(calm, 100'662));
  }

  void healthyStart_isNotReportedAsARecovery() {
    DiskWatch watch;
    watch.assume_healthy();
    QVERIFY(!watch.update({{80, 100}}, {}, {}));
    QVERIFY(watch.update({{20, 100}, seconds(7'200)}, {}, {}));
    QVERIFY(watch.update({{80, 100}}, {}, {}));
  }

  void alarms_giveTimeUntilFullAndFreeSpace() {
    DiskWatch watch;
    const Outlook fills{{20'000'000'000, 100'000'000'000}, std::chrono::hours(5)};
    const WallTime midnight{1'800'057'600'000'000'000};
    auto body = watch.update(fills, midnight, MonotonicTime{});
    QVERIFY(body.has_value());
    body->set("site", 2);
    auto causes = alarms::causes_of(news::kDisk, *body, {});
    QCOMPARE(causes.size(), std::size_t{2});
    QCOMPARE(causes[0].alarm, std::string("site.2.disk"));
    QCOMPARE(causes[0].text,
             std::string("is running out of disk space: full in about 5 hours (2027-01-16 05:00 "
                         "UTC) at the current rate; 20.0 GB of 100.0 GB free"));
    QVERIFY(causes[0].raises && !causes[1].raises);
    const Outlook full{{4'000'000, 48'000'000}, std::nullopt, true, store::CleanupStage::kLogs, 2};
    body = watch.update(full, midnight, MonotonicTime{seconds(1)});
    QVERIFY(body.has_value());
    causes = alarms::causes_of(news::kDisk, body->set("site", 2), {});
    QVERIFY(!causes[0].raises && causes[1].raises);
    QVERIFY(causes[1].text.size() <= alarms::AlarmTable::kWords);
    QVERIFY(causes[1].text.find("4.0 MB of 48.0 MB free") != std::string::npos);
  }
};

QTEST_GUILESS_MAIN(TstDiskWatch)
#include "tst_disk_watch.moc"

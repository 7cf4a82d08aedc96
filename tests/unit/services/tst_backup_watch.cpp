// Goal: backups start when they are due, whatever the clock does, and a failure raises an alarm.
// Method: examples with given times.
#include <QtTest>

#include "services/running/remote_execution/backup_watch.h"

using namespace cohort;
using services::remote_execution::BackupWatch;

namespace {

WallTime at_hour(int hour) {
  return {Duration(std::chrono::hours(500'000 + hour)).count()};
}

}  // namespace

class TstBackupWatch : public QObject {
  Q_OBJECT
 private slots:
  void backup_isDueOncePerInterval_evenIfTheClockIsSetBack() {
    BackupWatch watch(std::chrono::hours(24), at_hour(0));
    QVERIFY(!watch.update({}, at_hour(0)));
    QVERIFY(watch.update({}, at_hour(1)));
    QVERIFY(!watch.update({}, at_hour(2)));
    watch.on_exit("");
    QVERIFY(!watch.update(at_hour(2), at_hour(25)));
    QVERIFY(watch.update(at_hour(2), at_hour(26)));
    watch.on_exit("");
    QVERIFY(watch.update(at_hour(26), at_hour(-1000)));
    QVERIFY(!watch.alarm(SiteId{1}));
  }

  void failure_raisesAnAlarm_untilAnyBackupSucceeds() {
    BackupWatch watch(std::chrono::hours(24), at_hour(0));
    QVERIFY(watch.update(at_hour(-30), at_hour(0)));
    watch.on_exit("disk full");
    QVERIFY(!watch.update(at_hour(-30), at_hour(0)));
    const std::string text = watch.alarm(SiteId{1})->text;
    QVERIFY2(text.contains("30 h old") && text.ends_with("disk full"), text.c_str());
    QVERIFY(watch.update(at_hour(-30), at_hour(1)));
    watch.on_exit("disk full");
    QVERIFY(!watch.update(at_hour(1), at_hour(1)));
    QVERIFY(!watch.alarm(SiteId{1}));
  }

  void backupThatNeverEnds_raisesTheAlarm() {
    BackupWatch watch(std::chrono::hours(24), at_hour(0));
    QVERIFY(watch.update({}, at_hour(1)));
    QVERIFY(!watch.update({}, at_hour(25)));
    QVERIFY(watch.alarm(SiteId{1}).has_value());
  }
};

QTEST_GUILESS_MAIN(TstBackupWatch)
#include "tst_backup_watch.moc"

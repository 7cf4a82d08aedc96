// Goal: a program names the very build that it is, as other tools see it in its file.
#include "platform/config/version.h"
#include "program/paths.h"

#include <QProcess>
#include <QRegularExpression>
#include <QtTest>

using namespace cohort;

class TstVersion : public QObject {
  Q_OBJECT
 private slots:
  void version_namesTheBuildThatTheFileHas() {
    QProcess file;
    file.start("readelf", {"--notes", QCoreApplication::applicationFilePath()});
    QVERIFY(file.waitForFinished());
    const auto build = QRegularExpression("Build ID: ([0-9a-f]{16})").match(file.readAll());
    QVERIFY(build.hasMatch());
    const QString text = QString::fromStdString(config::version_text("cohort"));
    QVERIFY2(text.startsWith("cohort 0."), qPrintable(text));
    QVERIFY2(text.endsWith(", build " + build.captured(1)), qPrintable(text));
  }

  void quickBuild_isNamed_andWarnsOnlyAboveItsLimit() {
    QFile cache(tests::build_path("CMakeCache.txt"));
    QVERIFY(cache.open(QIODevice::ReadOnly));
    const bool is_quick = cache.readAll().contains("COHORT_QUICK:BOOL=ON");
    QCOMPARE(config::version_text("cohort").contains("(quick)"), is_quick);
    QVERIFY(!config::quick_build_warning(config::kMaxQuickBuildStations));
    QCOMPARE(config::quick_build_warning(config::kMaxQuickBuildStations + 1).has_value(), is_quick);
  }
};

QTEST_GUILESS_MAIN(TstVersion)
#include "tst_version.moc"

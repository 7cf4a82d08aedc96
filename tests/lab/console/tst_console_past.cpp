// Goal: a live console shows historical states as recorded, fails over when its daemon is killed,
// and reports the events that it missed.
// Method: run the demo, which kills the console's site. Then compare each list shown for a past
// time with the output of `cohort --json record at`.
#include <QCoreApplication>
#include <QDateTime>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QProcess>
#include <QTemporaryDir>
#include <QtTest/QTest>

#include "console/bridge/live/live_source.h"
#include "console/models/shell/missed_text.h"
#include "console/pages/shell/main_window.h"
#include "console/pages/shell/preferences.h"
#include "console/pages/timeline/timeline_controller.h"
#include "program/paths.h"

using namespace cohort;
using namespace cohort::console;

namespace {

constexpr int kStartMs = 60'000;
constexpr int kKillMs = 120'000;

QString program(const char* name) {
  return QCoreApplication::applicationDirPath() + QLatin1Char('/') + QLatin1String(name);
}

/// Runs the demo, which kills site 1, restarts it and keeps running.
struct Demo {
  Demo() {
    process.setProcessChannelMode(QProcess::ForwardedErrorChannel);
    process.start(
        program("cohort-demo"),
        {QStringLiteral("--project"), QString::fromUtf8(tests::source_path()),
         QStringLiteral("--programs"), QCoreApplication::applicationDirPath(),
         QStringLiteral("--directory"), folder.filePath(QStringLiteral("run")),
         QStringLiteral("--lots"), QStringLiteral("20"), QStringLiteral("--clock-factor"),
         QStringLiteral("1200"), QStringLiteral("--kill-site"), QStringLiteral("1"),
         QStringLiteral("--keep"), QStringLiteral("--no-console"), QStringLiteral("--no-tour")});
  }
  ~Demo() {
    process.terminate();
    if (!process.waitForFinished(30'000)) process.kill();
  }
  QString plantFile() const { return folder.filePath(QStringLiteral("run/plant.toml")); }

  QTemporaryDir folder;
  QProcess process;
};

bool serves(const QString& plant, int site) {
  QProcess cohort;
  cohort.start(program("cohort"), {QStringLiteral("--config"), plant, QStringLiteral("--site"),
                                   QString::number(site), QStringLiteral("lots")});
  return cohort.waitForFinished(30'000) && cohort.exitCode() == 0;
}

QJsonObject recordAt(const QString& plant, qint64 ms) {
  QProcess cohort;
  // Query the end of the millisecond, because the console includes all events within that
  // millisecond.
  const QString time =
      QDateTime::fromMSecsSinceEpoch(ms, Qt::UTC).toString(Qt::ISODateWithMs).chopped(1) +
      QStringLiteral("999999Z");
  cohort.start(program("cohort"), {QStringLiteral("--config"), plant, QStringLiteral("--json"),
                                   QStringLiteral("record"), QStringLiteral("at"), time});
  cohort.waitForFinished(30'000);
  return QJsonDocument::fromJson(cohort.readAllStandardOutput()).object();
}

/// Formats each row as "name: value".
QStringList wordsOf(const QJsonObject& moment, const char* rows, const char* name,
                    const char* value) {
  QStringList words;
  for (const QJsonValue& row : moment.value(QLatin1String(rows)).toArray()) {
    words += QStringLiteral("%1: %2").arg(row[QLatin1String(name)].toString(),
                                          row[QLatin1String(value)].toVariant().toString());
  }
  words.sort();
  return words;
}

template <typename Rows, typename Words>
QStringList wordsOf(const Rows& rows, Words words) {
  QStringList all;
  for (const auto& row : rows) all += words(row);
  all.sort();
  return all;
}

}  // namespace

class TstConsolePast : public QObject {
  Q_OBJECT

 private slots:
  void pastStatesAndGaps_matchRecord() {
    Demo demo;
    QTRY_VERIFY_WITH_TIMEOUT(QFile::exists(demo.plantFile()), kStartMs);
    const auto plant = config::read_plant_file(demo.plantFile().toStdString());
    QVERIFY(plant.has_value());
    // A console that starts together with the plant connects to whichever daemon is ready first.
    QTRY_VERIFY_WITH_TIMEOUT(serves(demo.plantFile(), 1), kStartMs);
    LiveSource source(*plant, SiteId{1});
    Preferences preferences{false};
    MainWindow window(&source, &preferences, false,
                      [] { return QDateTime::currentMSecsSinceEpoch(); });
    window.show();
    source.start();
    const auto state = [&window]() -> const PlantState& { return *window.snapshot().state; };
    QTRY_VERIFY_WITH_TIMEOUT(state().linked, kStartMs);
    QCOMPARE(state().atSite, 1);

    QTRY_VERIFY_WITH_TIMEOUT(state().linked && state().atSite == 2, kKillMs);
    QTRY_COMPARE(throughText(state()), QStringLiteral("via beta, alpha is down"));
    QTRY_VERIFY_WITH_TIMEOUT(state().missed.away, kStartMs);
    QVERIFY(missedText(state(), Zone::kUtc).contains(QStringLiteral("alpha failed")));

    const qint64 nowMs = QDateTime::currentMSecsSinceEpoch();
    for (const qint64 agoMs : {3'000, 8'000, 15'000}) {
      const qint64 atMs = (nowMs - agoMs) / 1'000 * 1'000;
      window.time()->show(atMs);
      QTRY_VERIFY_WITH_TIMEOUT(window.snapshot().past && window.snapshot().past->atMs == atMs,
                               kStartMs);
      const QJsonObject moment = recordAt(demo.plantFile(), atMs);
      QCOMPARE(moment[QStringLiteral("at_ns")].toInteger(), (atMs + 1) * 1'000'000 - 1);
      QCOMPARE(moment[QStringLiteral("number")].toInteger(),
               qint64(window.snapshot().past->number));
      compare(state(), moment);
    }
  }

 private:
  static void compare(const PlantState& state, const QJsonObject& moment) {
    QVERIFY(!moment.isEmpty());
    QCOMPARE(wordsOf(state.lots,
                     [](const Lot& lot) {
                       return QStringLiteral("%1: %2").arg(lot.name).arg(lot.step);
                     }),
             wordsOf(moment, "lots", "lot", "step"));
    QCOMPARE(wordsOf(state.figures.stations,
                     [](const StationState& station) {
                       return QStringLiteral("%1: %2").arg(station.name, station.state);
                     }),
             wordsOf(moment, "stations", "station", "state"));
    QCOMPARE(wordsOf(state.alarms.alarms,
                     [](const PlantAlarm& alarm) {
                       return QStringLiteral("%1: %2").arg(alarm.name, alarm.text);
                     }),
             wordsOf(moment, "alarms", "alarm", "text"));
    for (const QJsonValue& service : moment.value(QStringLiteral("services")).toArray()) {
      const GroupState* group = findGroup(state, service[QStringLiteral("service")].toString());
      QVERIFY(group != nullptr);
      QCOMPARE(group->members.size(), service[QStringLiteral("processes")].toArray().size());
    }
  }
};

QTEST_MAIN(TstConsolePast)
#include "tst_console_past.moc"

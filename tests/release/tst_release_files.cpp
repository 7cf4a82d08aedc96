// Goal: console settings, recordings and process histories written by a released version are still
// interpreted correctly.
// Method: read the recorded files with the current classes.
#include <QDir>
#include <QFile>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QSettings>
#include <QTemporaryDir>
#include <QtTest>

#include "console/models/feed/recording.h"
#include "console/pages/shell/preferences.h"
#include "platform/wire/history.h"
#include "program/paths.h"

using namespace cohort::console;

namespace {

/// Removes empty fields, which are equivalent to absent ones.
QJsonValue withoutEmptyFields(const QJsonValue& value) {
  if (value.isArray()) {
    QJsonArray all;
    for (const QJsonValue& each : value.toArray()) all.append(withoutEmptyFields(each));
    return all;
  }
  if (!value.isObject()) return value;
  QJsonObject object = value.toObject();
  for (const QString& field : object.keys()) {
    const QJsonValue part = withoutEmptyFields(object[field]);
    const bool is_empty = part == QJsonValue(QString()) || part == QJsonValue(0) ||
                          part == QJsonValue(false) || part == QJsonValue(QJsonArray());
    if (is_empty) {
      object.remove(field);
    } else {
      object[field] = part;
    }
  }
  return object;
}

QString releasedFile(const char* name) {
  QFETCH_GLOBAL(QString, commit);
  return cohort::tests::source_path("tests/release/") + commit + "/" + name;
}

}  // namespace

class TstReleaseFiles : public QObject {
  Q_OBJECT

 private slots:
  void initTestCase_data() {
    QTest::addColumn<QString>("commit");
    QTest::newRow("0.1") << "27fe7dc";
    QTest::newRow("0.2") << "0a4dde65";
    QTest::newRow("0.3") << "3d414700";
    QTest::newRow("0.4") << "1b73a661";
  }

  void releasedSettings_arePreserved() {
    const QTemporaryDir home;
    QVERIFY(QDir(home.path()).mkpath("cohort"));
    QVERIFY(QFile::copy(releasedFile("console.ini"), home.filePath("cohort/console.ini")));
    QSettings::setPath(QSettings::IniFormat, QSettings::UserScope, home.path());
    const Preferences kept(true);
    QVERIFY(kept.dark());
    QCOMPARE(kept.zone(), Zone::kLocal);
  }

  void releasedRecording_roundTrips() {
    QFile file(releasedFile("console.jsonl"));
    QVERIFY(file.open(QIODevice::ReadOnly));
    int events = 0;
    while (!file.atEnd()) {
      const QByteArray line = file.readLine().trimmed();
      QString wrong;
      const PlantEvent event = parseLine(line, wrong);
      QVERIFY2(wrong.isEmpty(), qPrintable(wrong + " in " + line));
      const QJsonObject then =
          withoutEmptyFields(QJsonDocument::fromJson(line).object()).toObject();
      const QJsonObject now =
          withoutEmptyFields(QJsonDocument::fromJson(toLine(event)).object()).toObject();
      for (const QString& field : then.keys()) {
        QVERIFY2(now[field] == then[field], qPrintable(field + " is lost of " + line));
      }
      ++events;
    }
    QVERIFY(events > 20);
  }

  void releasedHistory_roundTrips() {
    QFile file(releasedFile("histories.txt"));
    QVERIFY(file.open(QIODevice::ReadOnly));
    int records = 0;
    for (; !file.atEnd(); ++records) {
      const std::string line = file.readLine().trimmed().toStdString();
      const auto record = cohort::wire::parse_history_line(line);
      QVERIFY2(record.has_value(), line.c_str());
      QCOMPARE(cohort::wire::to_line(*record), line);
    }
    QVERIFY(records > 20);
  }
};

QTEST_GUILESS_MAIN(TstReleaseFiles)
#include "tst_release_files.moc"

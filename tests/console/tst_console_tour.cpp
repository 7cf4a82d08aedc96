// Goal: the shipped recording is of a whole plant at work, and the tour writes every picture of it,
// none blank, twice the same. Method: fold it; run the tour offscreen into two folders and compare.
#include "console/app/tour.h"

#include <QApplication>
#include <QDir>
#include <QFile>
#include <QImage>
#include <QSet>
#include <QTemporaryDir>
#include <QTest>

#include "console/app/recorder.h"
#include "console/bridge/recording/recorded_source.h"
#include "console/models/feed/recording.h"
#include "console/models/feed/state_builder.h"
#include "console/pages/shell/main_window.h"
#include "console/pages/shell/preferences.h"
#include "console/pages/style/theme.h"
#include "program/paths.h"

using namespace cohort::console;

namespace {

TourResult tourInto(const QString& folder, const QList<PlantEvent>& events) {
  Preferences preferences(false);
  RecordedSource source(events);
  MainWindow window(&source, &preferences, true, [&source] { return source.nowMs(); });
  return tourRecording(window, source, preferences, folder);
}

QByteArray contents(const QString& path) {
  QFile file(path);
  return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

}  // namespace

class TstConsoleTour : public QObject {
  Q_OBJECT

 private slots:
  void initTestCase() {
    QString wrong;
    events_ = parseRecording(
        contents(QString::fromUtf8(cohort::tests::source_path("console/demo/three-sites.jsonl"))),
        wrong);
    QCOMPARE(wrong, QString());
  }

  void recordingThatIsFull_ends_andCanBeShown() {
    const QTemporaryDir folder;
    const QString path = folder.filePath(QStringLiteral("record.jsonl"));
    constexpr qint64 kMost = 50'000;
    Recorder recorder(kMost);
    QCOMPARE(recorder.open(path), QString());
    for (const PlantEvent& event : events_) recorder.write({event});
    const QByteArray recorded = contents(path);
    QVERIFY(recorded.size() > kMost / 2 && recorded.size() <= kMost);
    QString wrong;
    QVERIFY(!parseRecording(recorded, wrong).isEmpty());
    QCOMPARE(wrong, QString());
  }

  /// What console/demo/record is to have caught: all screens have something to show.
  void recording_isOfAPlantAtWork_thatHasLostASite() {
    RecordedSource source(events_);
    StateBuilder builder(false);
    connect(&source, &PlantSource::batch, this, [&builder](const QList<PlantEvent>& events) {
      for (const PlantEvent& event : events) builder.apply(event);
    });
    QVERIFY(source.playTo(QStringLiteral("live")));
    const PlantStatePtr state = builder.publish();
    QVERIFY(!state->lots.isEmpty() && !state->sensors.isEmpty() && !state->alarms.alarms.isEmpty());
    QCOMPARE(std::ranges::count_if(state->sites, &SiteState::inView), 2);
    for (const ServiceInfo& service : state->plant.services) {
      const GroupState* const group = findGroup(*state, service.name);
      QVERIFY2(group != nullptr && group->members.size() == 2, qPrintable(service.name));
    }
    for (const char* subject : {"lot.step-started", "service.takeover", "lot.finished"}) {
      const auto is_it = [subject](const NewsRow& row) {
        return row.subject == QLatin1String(subject);
      };
      QVERIFY2(std::ranges::any_of(state->news, is_it), subject);
    }
  }

  void tour_writesAllPicturesTwiceTheSame() {
    applyTheme(*qApp, false);
    QTemporaryDir first;
    QTemporaryDir second;
    const TourResult result = tourInto(first.path(), events_);
    QCOMPARE(result.fault, QString());
    tourInto(second.path(), events_);
    const QStringList names = QDir(first.path()).entryList({QStringLiteral("*.png")});
    QCOMPARE(names.size(), result.pictures);
    for (const char* name :
         {"overview-live-light-1366x768.png", "groups-live-dark-1920x1080.png",
          "history-offline-dark-1366x768.png", "incidents-blocked-light-1920x1080.png",
          "overview-stale-light-1366x768.png"}) {
      QVERIFY2(names.contains(QString::fromLatin1(name)), name);
    }
    for (const QString& name : names) {
      QVERIFY2(contents(first.filePath(name)) == contents(second.filePath(name)), qPrintable(name));
      const QImage image(first.filePath(name));
      QSet<QRgb> colours;
      for (int y = 0; y < image.height(); y += 7) {
        for (int x = 0; x < image.width(); x += 3) colours.insert(image.pixel(x, y));
      }
      QVERIFY2(colours.size() > 12, qPrintable(name));
    }
  }

 private:
  QList<PlantEvent> events_;
};

QTEST_MAIN(TstConsoleTour)
#include "tst_console_tour.moc"

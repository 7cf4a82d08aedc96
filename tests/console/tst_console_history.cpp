// Goal: the history screen does by keys and by mouse what its guide says, also with a
// million readings.
// Method: the real window offscreen over a recorded plant; press, drag, read the widgets and files.
#include "console/pages/history/history_page.h"

#include <QApplication>
#include <QLabel>
#include <QLineEdit>
#include <QMessageBox>
#include <QTemporaryDir>
#include <QTest>
#include <algorithm>

#include "console/bridge/recording/recorded_source.h"
#include "console/pages/common/data_table.h"
#include "console/pages/history/trend_view.h"
#include "console/pages/shell/main_window.h"
#include "console/pages/shell/preferences.h"
#include "console/pages/style/theme.h"
#include "console/plant_fixture.h"
#include "console/workloads.h"

using namespace cohort::console;
using namespace cohort::console::fixture;

namespace {

struct HistoryBench {
  explicit HistoryBench(int readings = 3'000) : HistoryBench(plantWithReadings(readings)) {}
  explicit HistoryBench(const QList<PlantEvent>& events)
      : source(events),
        window(&source, &preferences, false, [this] { return source.nowMs(); }),
        page(qobject_cast<HistoryPage*>(window.page(QStringLiteral("history")))),
        trends(page->findChild<TrendView*>()) {
    window.resize(1366, 768);
    window.show();
    source.playToEnd();
    window.goTo(QStringLiteral("history"));
    settle();
  }
  void settle() {
    do {
      QApplication::processEvents();
    } while (page->review().waiting());
  }
  void press(int key, Qt::KeyboardModifiers modifiers = Qt::NoModifier) {
    QTest::keyClick(window.focusWidget(), Qt::Key(key), modifiers);
    settle();
  }
  DataTable* table(const char* spoken) {
    for (auto* one : page->findChildren<DataTable*>()) {
      if (one->accessibleName() == QLatin1String(spoken)) return one;
    }
    return nullptr;
  }
  Review& review() { return page->review(); }

  Preferences preferences{false};
  RecordedSource source;
  MainWindow window;
  HistoryPage* page;
  TrendView* trends;
};

QByteArray contents(const QString& path) {
  QFile file(path);
  return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

}  // namespace

class TstConsoleHistory : public QObject {
  Q_OBJECT

 private slots:
  void initTestCase() { applyTheme(*qApp, false); }

  void keys_actWhileTheSensorTableHasTheFocus() {
    HistoryBench bench;
    QVERIFY(QTest::qWaitForWindowExposed(&bench.window));
    QVERIFY(bench.table("Sensors")->hasFocus());
    const TimeSpan live = bench.review().time().span();
    bench.press(Qt::Key_C);
    QCOMPARE(bench.review().cursors().size(), 1);
    bench.press(Qt::Key_Plus);
    QCOMPARE(bench.review().time().span().length(), live.length() / 2);
    bench.press(Qt::Key_C);
    DataTable* statistics = bench.table("Cursor values and statistics");
    QVERIFY(statistics->isVisible());
    QCOMPARE(statistics->rows()->rowCount(), 1);
    bench.press(Qt::Key_Backspace);
    QCOMPARE(bench.review().time().span(), live);
    bench.press(Qt::Key_M);
    QVERIFY(bench.review().shiftNs() != 0);
    QVERIFY(!bench.review().time().live());
    bench.press(Qt::Key_End);
    QVERIFY(bench.review().time().live());
    bench.press(Qt::Key_Escape);
    QCOMPARE(bench.review().shiftNs(), qint64{0});
  }

  void keptSensor_staysWhenAnotherIsSelected() {
    HistoryBench bench;
    QCOMPARE(bench.review().panels().size(), 1);
    bench.press(Qt::Key_Return);
    bench.press(Qt::Key_Down);
    QCOMPARE(bench.review().panels().size(), 2);
    QCOMPARE(bench.review().panels().first().sensor.name, QStringLiteral("Ma.flow"));
    bench.press(Qt::Key_Up);
    bench.press(Qt::Key_Return);
    QCOMPARE(bench.review().panels().size(), 1);
  }

  void mouse_movesChoosesAndDragsCursors() {
    HistoryBench bench;
    Review& review = bench.review();
    const TimeAxis before = bench.trends->axis();
    const auto at = [](double x) { return QPoint(int(x), 100); };
    const double middle = before.left + 400;
    QTest::mousePress(bench.trends, Qt::LeftButton, {}, at(middle));
    QTest::mouseMove(bench.trends, at(middle + 100));
    QTest::mouseRelease(bench.trends, Qt::LeftButton, {}, at(middle + 100));
    QVERIFY(!review.time().live());
    QVERIFY(std::abs(review.time().span().fromNs - before.at(before.left - 100)) < kNsPerSecond);
    QVERIFY(review.back());

    const TimeAxis axis = bench.trends->axis();
    QTest::mousePress(bench.trends, Qt::LeftButton, Qt::ShiftModifier, at(middle));
    QTest::mouseMove(bench.trends, at(middle + 200));
    QTest::mouseRelease(bench.trends, Qt::LeftButton, Qt::ShiftModifier, at(middle + 200));
    QCOMPARE(review.time().span(), (TimeSpan{axis.at(middle), axis.at(middle + 200)}));

    QTest::mouseDClick(bench.trends, Qt::LeftButton, {}, at(middle));
    QCOMPARE(review.cursors().size(), 1);
    const qint64 dropped = review.cursors().first();
    QTest::mousePress(bench.trends, Qt::LeftButton, {}, at(middle));
    QTest::mouseMove(bench.trends, at(middle + 50));
    QTest::mouseRelease(bench.trends, Qt::LeftButton, {}, at(middle + 50));
    QVERIFY(review.cursors().first() > dropped);
  }

  void typedMoment_isShownOrExplained() {
    HistoryBench bench;
    auto* field = bench.page->findChild<QLineEdit*>(QStringLiteral("moment"));
    QVERIFY(field != nullptr);
    bench.press(Qt::Key_Colon);
    QVERIFY(field->hasFocus());
    QTest::keyClicks(field, QStringLiteral("14:02"));
    bench.press(Qt::Key_Return);
    QVERIFY(bench.review().time().span().contains(kStartNs + 120 * kNsPerSecond));
    QVERIFY(!bench.review().time().live());
    field->setText(QStringLiteral("soon"));
    bench.page->goToTyped();
    const auto labels = bench.page->findChildren<QLabel*>();
    QVERIFY(std::any_of(labels.cbegin(), labels.cend(), [](const QLabel* label) {
      return label->text().contains(QStringLiteral("soon"));
    }));
  }

  void export_writesWhatIsAskedForOrSaysWhyNot() {
    HistoryBench bench;
    const QTemporaryDir folder;
    const QString all = folder.filePath(QStringLiteral("all.csv"));
    bench.page->exportTo(all, false);
    QTRY_COMPARE(contents(all).count('\n'), 3'001);
    QVERIFY(bench.page->findChild<QMessageBox*>() == nullptr);
    const QString drawn = folder.filePath(QStringLiteral("drawn.jsonl"));
    bench.page->exportTo(drawn, true);
    QVERIFY(contents(drawn).startsWith("{\"sensor\":\"Ma.flow\""));
    const QString picture = folder.filePath(QStringLiteral("trends.png"));
    bench.page->exportTo(picture, false);
    QCOMPARE(QImage(picture).size(), bench.trends->size());
    bench.page->exportTo(folder.filePath(QStringLiteral("none/all.csv")), false);
    const auto labels = bench.page->findChildren<QLabel*>();
    QVERIFY(std::any_of(labels.cbegin(), labels.cend(), [](const QLabel* label) {
      return label->text().startsWith(QStringLiteral("Could not write"));
    }));
  }

  void export_withGuardedCells_reportsTheirNumber() {
    SensorInfo sensor = sensorNamed("Ma.flow");
    sensor.quantity = QStringLiteral("+5V");
    HistoryBench bench(plantWithReadings(30) << heardAt(3'000, SensorCatalogue{{sensor}}));
    const QTemporaryDir folder;
    bench.page->exportTo(folder.filePath(QStringLiteral("all.csv")), false);
    QTRY_VERIFY(bench.page->findChild<QMessageBox*>() != nullptr);
    const QString note = bench.page->findChild<QMessageBox*>()->informativeText();
    QVERIFY2(note.contains(QStringLiteral("apostrophe to 30 cells")), qPrintable(note));
  }

  void export_namesAnOpenLostPeriod() {
    AlarmTable table;
    table.known = true;
    PlantAlarm& alarm = table.alarms.emplace_back();
    alarm.name = QStringLiteral("plant.lost-period-1");
    alarm.text = QStringLiteral("entries from Monday to Tuesday may be missing");
    HistoryBench bench(plantWithReadings(30) << heardAt(3'000, table));
    const QTemporaryDir folder;
    bench.page->exportTo(folder.filePath(QStringLiteral("all.csv")), false);
    QTRY_VERIFY(bench.page->findChild<QMessageBox*>() != nullptr);
    const QString text = bench.page->findChild<QMessageBox*>()->text();
    QVERIFY2(text.contains(alarm.text), qPrintable(text));
  }

  void overlayExport_containsBothRuns() {
    HistoryBench bench;
    const QTemporaryDir folder;
    bench.review().dropCursor(kStartNs + 50 * kNsPerSecond);
    bench.review().dropCursor(kStartNs + 100 * kNsPerSecond);
    QVERIFY(bench.review().compareRuns());
    bench.settle();
    for (const bool plotted : {false, true}) {
      const QString path = folder.filePath(QStringLiteral("%1.csv").arg(plotted));
      bench.page->exportTo(path, plotted);
      QTRY_VERIFY(contents(path).contains(",run,lot,seconds"));
      QVERIFY(contents(path).count(",A,") > 100);
      QCOMPARE(contents(path).count(",B,"), contents(path).count(",A,"));
    }
  }

  void future_isNotHatched() {
    HistoryBench bench;
    const qint64 nowNs = bench.source.nowMs() * kNsPerMs;
    bench.review().show({nowNs - 600 * kNsPerSecond, nowNs + 600 * kNsPerSecond});
    bench.settle();
    const Review::Run& run = bench.review().panels().first().run;
    QVERIFY(run.trend.span.toNs > nowNs + 10 * kNsPerSecond);
    QVERIFY(!run.silences.isEmpty());  // The time before the first reading.
    QVERIFY(run.silences.last().span.toNs <= nowNs);
  }

  void millionReadings_areReducedToScreenResolution() {
    HistoryBench bench(500'000);
    bench.page->toggleKept(QStringLiteral("Ma.flow"));
    bench.page->toggleKept(QStringLiteral("Ma.pressure"));
    bench.review().show({kStartNs, kStartNs + 50'000 * kNsPerSecond});
    bench.settle();
    QCOMPARE(bench.review().panels().size(), 2);
    for (const auto& panel : bench.review().panels()) {
      int readings = 0;
      for (const TrendPoint& point : panel.run.trend.points) readings += point.count;
      QCOMPARE(readings, 500'000);
      QVERIFY(panel.run.trend.points.size() <= kTrendPoints);
    }
    QVERIFY(!bench.trends->grab().isNull());
  }
};

QTEST_MAIN(TstConsoleHistory)
#include "tst_console_history.moc"

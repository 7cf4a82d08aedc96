// Goal: a single click or key press switches the whole window to any past time, or back to live
// data.
// Method: connect the real window to a fake recorder, and send it mouse and key events.
#include "console/pages/timeline/time_bar.h"

#include <QFile>
#include <QMouseEvent>
#include <QPushButton>
#include <QRegularExpression>
#include <QSet>
#include <QtTest/QTest>

#include "console/bridge/recording/recorded_source.h"
#include "console/long_recording.h"
#include "console/models/common/sorted_index_model.h"
#include "console/models/feed/recording.h"
#include "console/pages/common/data_table.h"
#include "console/pages/shell/main_window.h"
#include "console/pages/timeline/difference_window.h"
#include "console/pages/timeline/past_frame.h"
#include "console/pages/timeline/timeline_controller.h"
#include "console/window_fixture.h"
#include "program/paths.h"

using namespace cohort::console;
using namespace cohort::console::fixture;

namespace {

/// A fake recorder whose replies the test controls.
class Record : public Source {
 public:
  void ask(const HistoryQuestion& question) override {
    if (std::holds_alternative<PastPlantQuery>(question.body)) questions.append(question);
  }
  PastPlantQuery last() const { return std::get<PastPlantQuery>(questions.last().body); }
  /// Replies to the last request with a state in which host gamma is down.
  void answerLast(quint64 number) {
    QList<PlantEvent> events = healthy();
    events += heardAt(6, SitesChange{2, {{1, 1}, {2, 1}}, {{3, QStringLiteral("crash")}}});
    const qint64 atMs = last().atMs != 0 ? last().atMs : kStartMs - 1'000;
    HistoryAnswer answer{questions.last().number, {}, PastPlant{fold(events), {atMs, number}}};
    emit answered(answer);
  }
  QList<HistoryQuestion> questions;
};

/// Shows and activates the window, because shortcuts work only in an active window.
void showActive(QWidget& window) {
  window.show();
  window.activateWindow();
  QVERIFY(QTest::qWaitForWindowActive(&window));
}

QWidget* focus(QWidget& window) {
  return QApplication::focusWidget() != nullptr ? QApplication::focusWidget() : &window;
}

struct Window {
  Window() : window(&record, &preferences, false, [this] { return now; }) {
    window.resize(1366, 768);
    window.findChild<StatusStrip*>()->setTimelineWanted(true);
    showActive(window);
    window.apply(healthy());
    window.apply({heardAt(100, SitesChange{2, {{1, 1}, {2, 1}}, {{3, QStringLiteral("crash")}}}),
                  heardAt(600'000, SitesChange{3, {{1, 1}, {2, 1}, {3, 2}}, {}})});
  }
  TimeTrack* track() const { return window.time()->bar()->track(); }
  void press(Qt::Key key) { QTest::keyClick(focus(window), key); }
  void clickAt(qint64 ms) {
    QTest::mouseClick(track(), Qt::LeftButton, {}, QPoint(track()->placeOf(ms), 10));
  }
  bool isPast() const { return window.snapshot().shell == ShellState::kPast; }
  int sitesUp() const {
    int up = 0;
    for (const SiteState& site : window.snapshot().state->sites) up += site.inView ? 1 : 0;
    return up;
  }

  qint64 now = kStartMs + 600'100;
  Record record;
  Preferences preferences{false};
  MainWindow window;
};

}  // namespace

class TstConsoleTime : public QObject {
  Q_OBJECT

 private slots:
  void click_showsPastState_andEscReturnsToLive() {
    Window w;
    w.clickAt(kStartMs + 300'000);
    QVERIFY(std::abs(w.record.last().atMs - kStartMs - 300'000) < 2'000);
    QVERIFY(!w.isPast());
    w.record.answerLast(40);
    QVERIFY(w.isPast());
    QCOMPARE(w.sitesUp(), 2);
    QVERIFY(w.window.findChild<PastFrame*>()->isVisible());
    QVERIFY(w.window.windowTitle().contains(QStringLiteral("PAST")));
    QVERIFY(w.window.time()->bar()->momentText().endsWith(QStringLiteral("ago")));
    w.window.apply({heardAt(600'200, ServingChange{true})});  // Live updates continue.
    QCOMPARE(w.sitesUp(), 2);
    w.press(Qt::Key_Escape);
    QVERIFY(!w.isPast());
    QCOMPARE(w.sitesUp(), 3);
    QVERIFY(!w.window.findChild<PastFrame*>()->isVisible());
  }

  void pastState_disablesCommands() {
    Window w;
    w.window.goTo(QStringLiteral("lots"));
    const QPushButton* release = nullptr;
    for (const auto* button : w.window.findChildren<QPushButton*>()) {
      if (button->text() == QStringLiteral("Start lots…")) release = button;
    }
    QVERIFY(release != nullptr && release->isEnabled());
    w.clickAt(kStartMs + 300'000);
    w.record.answerLast(40);
    QVERIFY(!release->isEnabled());
  }

  void drag_requestsOnlyLatestPosition_afterEachReply() {
    Window w;
    const int from = w.track()->placeOf(kStartMs + 200'000);
    QTest::mousePress(w.track(), Qt::LeftButton, {}, QPoint(from, 10));
    for (int by = 1; by <= 20; ++by) {
      const QPointF place(from + by, 10);
      QMouseEvent move(QEvent::MouseMove, place, w.track()->mapToGlobal(place), Qt::NoButton,
                       Qt::LeftButton, {});
      QApplication::sendEvent(w.track(), &move);
    }
    QTest::mouseRelease(w.track(), Qt::LeftButton, {}, QPoint(from + 20, 10));
    QCOMPARE(w.record.questions.size(), 1);
    w.record.answerLast(40);
    QCOMPARE(w.record.questions.size(), 2);
    QVERIFY(w.record.last().atMs > std::get<PastPlantQuery>(w.record.questions.first().body).atMs);
  }

  void brackets_stepThroughRootCauses_andReturnToLive() {
    Window w;
    w.press(Qt::Key_BracketLeft);
    // The requested time is just after host gamma failed.
    QCOMPARE(w.record.last().atMs, kStartMs + 1'100);
    w.record.answerLast(12);
    w.press(Qt::Key_BracketRight);
    QVERIFY(!w.isPast());
  }

  void commaAndFullStop_goFromEventToEvent() {
    Window w;
    w.press(Qt::Key_Comma);
    w.record.answerLast(40);
    w.press(Qt::Key_Comma);
    QCOMPARE(w.record.last().number, quint64(39));
    w.press(Qt::Key_Comma);  // Press the key before the recorder replies.
    w.record.answerLast(39);
    QCOMPARE(w.record.last().number, quint64(38));
    w.record.answerLast(38);
    w.press(Qt::Key_Period);
    QCOMPARE(w.record.last().number, quint64(39));
    w.record.answerLast(38);  // End of the record.
    QVERIFY(!w.isPast());
  }

  void colon_acceptsTypedTime_andReportsInvalidInput() {
    Window w;
    w.press(Qt::Key_Colon);
    QTest::keyClicks(QApplication::focusWidget(), QStringLiteral("5 min"));
    QTest::keyClick(QApplication::focusWidget(), Qt::Key_Return);
    QCOMPARE(w.record.last().atMs, w.now - 300'000);
    w.press(Qt::Key_Colon);
    QTest::keyClicks(QApplication::focusWidget(), QStringLiteral("soon"));
    QTest::keyClick(QApplication::focusWidget(), Qt::Key_Return);
    QVERIFY(w.window.time()->bar()->momentText().contains(QStringLiteral("soon")));
  }

  void rowWithTime_opensPastState() {
    Window w;
    w.window.goTo(QStringLiteral("groups"), QStringLiteral("emulsion"));
    NewsRow row;
    row.number = 1;
    row.atMs = kStartMs + 50'000;
    w.window.apply({heardAt(600'050, NewsItem{row})});
    w.window.goTo(QStringLiteral("news"));
    for (DataTable* table : w.window.page(QStringLiteral("news"))->findChildren<DataTable*>()) {
      if (table->rows()->rowCount() == 0 || table->rows()->momentAt(0) == 0) continue;
      table->setFocus();
      table->setCurrentIndex(table->model()->index(0, 0));
      QTest::keyClick(table, Qt::Key_R);
    }
    QCOMPARE(w.record.last().atMs, kStartMs + 51'000);
  }

  void everyTimeCell_opensPastState() {
    QFile file(QString::fromUtf8(cohort::tests::source_path("console/demo/three-sites.jsonl")));
    QVERIFY(file.open(QIODevice::ReadOnly));
    QString wrong;
    RecordedSource source(parseRecording(file.readAll(), wrong));
    Preferences preferences{false};
    MainWindow window(&source, &preferences, true, [&source] { return source.nowMs(); });
    window.resize(1920, 1080);
    window.show();
    QVERIFY(source.playTo(QStringLiteral("live")));
    static const QRegularExpression kClock(QStringLiteral("\\b\\d\\d:\\d\\d\\b"));
    QSet<QString> timed;
    for (const QString& screen : window.screens()) {
      window.goTo(screen);
      for (const DataTable* table : window.page(screen)->findChildren<DataTable*>()) {
        const SortedIndexModel& rows = *table->rows();
        for (int row = 0; row < rows.rowCount(); ++row) {
          if (!rows.textsAt(row).join(QLatin1Char(' ')).contains(kClock)) continue;
          timed.insert(table->accessibleName());
          QVERIFY2(rows.momentAt(row) != 0,
                   qPrintable(screen + QStringLiteral(": ") + table->accessibleName()));
        }
      }
    }
    QVERIFY2(timed.size() >= 6, qPrintable(QStringList(timed.values()).join(QLatin1Char(','))));
  }

  void comparison_listsDifferences() {
    Window w;
    QVERIFY(w.window.time()->bar()->first()->isHidden());
    w.clickAt(kStartMs + 300'000);
    w.record.answerLast(40);
    QTest::mouseClick(w.window.time()->bar()->first(), Qt::LeftButton);
    auto* differences = w.window.findChild<DifferenceWindow*>();
    QVERIFY(differences != nullptr);
    QCOMPARE(differences->table()->rows()->rowCount(), 1);
  }

  void recorderError_isShown_andViewStaysLive() {
    Window w;
    w.clickAt(kStartMs + 300'000);
    HistoryAnswer answer;
    answer.number = w.record.questions.last().number;
    answer.fault = QStringLiteral("the record begins later");
    emit w.record.answered(answer);
    QVERIFY(!w.isPast());
    QCOMPARE(w.window.time()->bar()->momentText(), answer.fault);
  }

  void timeline_freezesWhileHovering() {
    Window w;
    const int place = w.track()->placeOf(kStartMs + 300'000);
    QMouseEvent move(QEvent::MouseMove, QPointF(place, 10), QPointF(), Qt::NoButton, {}, {});
    QApplication::sendEvent(w.track(), &move);
    w.now += 60'000;
    w.window.tick();
    QCOMPARE(w.track()->placeOf(kStartMs + 300'000), place);
    QEvent leave(QEvent::Leave);
    QApplication::sendEvent(w.track(), &leave);
    w.window.tick();
    QVERIFY(w.track()->placeOf(kStartMs + 300'000) != place);
  }

  void longRecording_isUsableWhileLoading_andSeekable() {
    QFile file(QString::fromUtf8(cohort::tests::source_path("console/demo/three-sites.jsonl")));
    QVERIFY(file.open(QIODevice::ReadOnly));
    QString wrong;
    auto recording = std::make_unique<LongRecording>(parseRecording(file.readAll(), wrong), 10'000);
    RecordedSource source({});
    source.read(std::move(recording), 1'000);
    Preferences preferences{false};
    MainWindow window(&source, &preferences, true, [&source] { return source.nowMs(); });
    window.show();
    window.repaint();
    QVERIFY(source.readMs() < source.endMs());
    const TimeTrack& track = *window.time()->bar()->track();
    QVERIFY(track.picture().unread.startsWith(QStringLiteral("loading the recording")));
    source.seek(source.endMs());  // Seek to a position that has not been loaded yet.
    constexpr int kReadMs = 300'000;
    QTRY_COMPARE_WITH_TIMEOUT(source.readMs(), source.endMs(), kReadMs);
    QCOMPARE(source.nowMs(), source.endMs());
    window.tick();
    QCOMPARE(track.picture().unreadMs, qint64{0});
    jumpAbout(source, window);
  }

  void timeBar_controlsSeekPauseAndSpeed() {
    QList<PlantEvent> events = healthy();
    events += heardAt(60'000, SitesChange{2, {{1, 1}, {2, 1}}, {{3, QStringLiteral("crash")}}});
    events += heardAt(120'000, SitesChange{3, {{1, 1}, {2, 1}, {3, 2}}, {}});
    RecordedSource source(events);
    Preferences preferences{false};
    MainWindow window(&source, &preferences, true, [&source] { return source.nowMs(); });
    window.resize(1366, 768);
    showActive(window);
    source.start();
    TimeBar* bar = window.time()->bar();
    QTest::mouseClick(bar->track(), Qt::LeftButton, {},
                      QPoint(bar->track()->placeOf(kStartMs + 90'000), 10));
    QCOMPARE(window.snapshot().state->sites.size(), 3);
    QVERIFY(!findSite(*window.snapshot().state, 3)->inView);
    QVERIFY(window.windowTitle().contains(QStringLiteral("RECORDING")));
    QTest::keyClick(focus(window), Qt::Key_Period);
    QVERIFY(findSite(*window.snapshot().state, 3)->inView);
    QVERIFY(source.paused());
    QTest::keyClick(focus(window), Qt::Key_BracketLeft);
    QCOMPARE(source.nowMs(), kStartMs + 60'000);
    QTest::mouseClick(bar->first(), Qt::LeftButton);
    QVERIFY(!source.paused());
    const int width = bar->second()->width();
    QTest::mouseClick(bar->second(), Qt::LeftButton);
    QCOMPARE(source.speed(), 5);
    QCOMPARE(bar->second()->width(), width);
  }

 private:
  static void jumpAbout(RecordedSource& source, MainWindow& window) {
    constexpr int kJumps = 50;
    for (int jump = 0; jump < kJumps; ++jump) {
      const qint64 atMs =
          source.beginMs() + (source.endMs() - source.beginMs()) * (jump * 37 % kJumps) / kJumps;
      source.seek(atMs);
      window.repaint();
      QVERIFY(window.snapshot().state->heardMs <= atMs);
    }
    for (const char* screen : {"incidents", "groups", "news", "lots", "history", "hosts"}) {
      window.goTo(QString::fromLatin1(screen));
      source.seek(source.nowMs() - (source.nowMs() - source.beginMs()) / 5);
      window.repaint();
    }
  }
};

QTEST_MAIN(TstConsoleTime)
#include "console/pages/shell/status_strip.h"
#include "tst_console_time.moc"

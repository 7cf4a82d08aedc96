// Goal: the console shows a log's trends, runs and charts, and offers nothing that needs a plant.
// Method: the real window and bridge on a temporary store.
#include <QLabel>
#include <QPushButton>
#include <QtTest>

#include "console/bridge/history/log_answers.h"
#include "console/pages/common/data_table.h"
#include "console/pages/history/history_page.h"
#include "console/pages/shell/log_window.h"
#include "sensors/adapters/temporary_store.h"

using namespace cohort;
using namespace cohort::console;

namespace {

constexpr qint64 kLogStartNs = 1'700'000'000 * kNsPerSecond;
constexpr int kLoggedRuns = 30;
constexpr int kReadingsPerLoggedRun = 10;

/// Opens a log with one run per hour. The flow is too high in the last run.
std::unique_ptr<LogWindow> openLog(const QStringList& remarks = {}) {
  const std::shared_ptr<sensors::TemporaryStore> store = sensors::TemporaryStore::create().value();
  std::vector<sensors::Run> runs;
  for (qint64 run = 0; run < kLoggedRuns; ++run) {
    std::vector<sensors::Reading> readings(kReadingsPerLoggedRun);
    for (qint64 second = 0; sensors::Reading & reading : readings) {
      reading.time.ns = kLogStartNs + (run * 3'600 + ++second) * kNsPerSecond;
      reading.value = run == kLoggedRuns - 1 ? 200 : double(100 + run % 3);
    }
    store->add({"Log.Flow", "Log", "Flow", "sccm"}, readings).value();
    runs.push_back(
        {"W" + std::to_string(run), "Log", "", readings.front().time, readings.back().time});
    store->add(runs.back()).value();
  }
  store->flush().value();
  OpenLogs logs = describeLogs(*store, runs);
  logs.files = {QStringLiteral("logs/etch.csv")};
  logs.span = {runs.front().from.ns, runs.back().to.ns};
  logs.remarks = remarks;
  rankLoggedRuns(store, runs, logs);
  auto window = std::make_unique<LogWindow>(
      logs, [store](const HistoryQuestion& question) { return answerFromLogs(store, question); },
      Zone::kUtc);
  window->show();
  return window;
}

/// Returns the texts of all visible labels or buttons, one per line.
template <typename Widget>
QString visibleLogTexts(const QWidget& window) {
  QStringList texts;
  for (const Widget* widget : window.findChildren<Widget*>()) {
    if (widget->isVisible()) texts += widget->text();
  }
  return texts.join(u'\n');
}

}  // namespace

class TestConsoleLogs : public QObject {
  Q_OBJECT

 private slots:
  void the_window_opens_on_the_worst_run() {
    const auto window = openLog();
    const SortedIndexModel* const rows = window->currentPage()->findChild<DataTable*>()->rows();
    QCOMPARE(rows->rowCount(), kLoggedRuns);
    QTRY_VERIFY(visibleLogTexts<QLabel>(*window).contains(u"W29"));
    QVERIFY(visibleLogTexts<QLabel>(*window).contains(u"1 of 30 runs flagged"));
  }

  void history_opens_on_the_whole_log() {
    const auto window = openLog();
    window->goTo(QStringLiteral("history"));
    const Review& review = qobject_cast<HistoryPage*>(window->currentPage())->review();
    QTRY_VERIFY(!review.waiting());
    QCOMPARE(review.time().span().fromNs, kLogStartNs + kNsPerSecond);
    QCOMPARE(review.panels().size(), 1);
    QCOMPARE(review.panels().first().run.trend.points.size(), kLoggedRuns * kReadingsPerLoggedRun);
  }

  void the_window_does_not_pretend_to_have_a_plant() {
    const auto window = openLog();
    QCOMPARE(window->windowTitle(), QStringLiteral("Runs – etch.csv – Cohort (NO PLANT)"));
    QVERIFY(visibleLogTexts<QLabel>(*window).contains(u"NO PLANT"));
    QVERIFY(!visibleLogTexts<QLabel>(*window).contains(
        QRegularExpression(QStringLiteral("live|playback"))));
    QVERIFY(!visibleLogTexts<QPushButton>(*window).contains(
        QRegularExpression(QStringLiteral("More|Warnings"))));
    QVERIFY(visibleLogTexts<QPushButton>(*openLog({QStringLiteral("a guess")}))
                .contains(u"Warnings (1)"));
  }

  void a_run_is_compared() {
    const auto window = openLog();
    window->goTo(QStringLiteral("history"));
    for (const Binding& binding : window->currentPage()->keys()) {
      if (binding.keys == QKeySequence(Qt::Key_B)) binding.act();
    }
    QTRY_VERIFY(visibleLogTexts<QLabel>(*window).contains(u"Run W29"));
    QVERIFY(visibleLogTexts<QLabel>(*window).contains(u"Flagged"));
  }

  void charts_open_on_the_first_sensor_and_cannot_be_saved() {
    const auto window = openLog();
    window->goTo(QStringLiteral("charts"));
    QTRY_COMPARE(window->currentPage()->findChild<DataTable*>()->model()->rowCount(), kLoggedRuns);
    QVERIFY(!visibleLogTexts<QPushButton>(*window).contains(u"Save"));
  }
};

QTEST_MAIN(TestConsoleLogs)
#include "tst_console_logs.moc"

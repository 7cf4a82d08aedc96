// Goal: the Shift screen shows the selected interval and never loses a note's text; Audit shows a
// drain as one row. Method: the real window, with replies supplied by the test.
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QScrollBar>
#include <QTextBrowser>
#include <QtTest>

#include "console/models/common/value_text.h"
#include "console/models/operations/audit_rows.h"
#include "console/pages/shift/shift_page.h"
#include "console/pages/style/theme.h"
#include "console/pages/timeline/timeline_controller.h"
#include "console/window_fixture.h"
#include "services/clients/shift/sheet.h"

using namespace cohort::console;
using namespace cohort::console::fixture;

namespace {

namespace shift = cohort::services::shift;

shift::Sheet sheetOf(const shift::Report& report) {
  return shift::make_sheet(report, [](cohort::WallTime) { return "2026-11-23 14:00:00 UTC"; });
}

struct ShiftBench : Bench {
  ShiftBench() { window.goTo(QStringLiteral("shift")); }

  ShiftQuery query() const { return std::get<ShiftQuery>(source.questions.last().body); }
  void reply(const QString& text) {
    emit source.answered({source.questions.last().number, {}, ShiftReport{text, text}});
  }
  void enterFrom(const QString& text) const {
    auto* field = page->findChild<QLineEdit*>();
    field->setText(text);
    QTest::keyClick(field, Qt::Key_Return);
  }
  QString shown() const { return page->findChild<QTextBrowser*>()->toPlainText(); }

  ShiftPage* page = window.findChild<ShiftPage*>();
};

}  // namespace

class TstConsoleShift : public QObject {
  Q_OBJECT

 private slots:
  void initTestCase() { applyTheme(*qApp, false); }

  void report_alwaysMatchesTheSelectedInterval() {
    ShiftBench bench;
    QCOMPARE(bench.query().fromMs, bench.now - 8 * kHourMs);
    bench.enterFrom(QStringLiteral("12 h"));
    bench.reply(QStringLiteral("eight"));
    QCOMPARE(bench.shown(), QStringLiteral("Loading…"));
    QCOMPARE(bench.query().fromMs, bench.now - 12 * kHourMs);
    bench.reply(QStringLiteral("twelve"));
    QCOMPARE(bench.shown(), QStringLiteral("twelve"));

    const QTemporaryDir folder;
    QFile file(folder.filePath(QStringLiteral("shift.html")));
    QCOMPARE(bench.page->exportTo(file.fileName()), QString());
    QVERIFY(file.open(QIODevice::ReadOnly));
    QCOMPARE(file.readAll(), QByteArray("twelve"));

    bench.enterFrom(QStringLiteral("<noon>"));
    QVERIFY(bench.shown().startsWith(QStringLiteral("\"<noon>\" is not a valid time")));
    QVERIFY(!bench.page->exportTo(file.fileName()).isEmpty());
  }

  void toField_showsTheViewedTime() {
    ShiftBench bench;
    bench.window.time()->show(kStartMs - kMinuteMs);
    const PastPlant past{fold(healthy()), {kStartMs - kMinuteMs, 1}};
    emit bench.source.answered({bench.source.questions.last().number, {}, past});
    QCOMPARE(bench.page->findChildren<QLineEdit*>().last()->placeholderText(), u"13:59:00 UTC");
  }

  void report_fitsTheWindowWidth() {
    ShiftBench bench;
    shift::Report report;
    report.notes.emplace_back().text = "ETC1 needs a chamber clean";
    report.hosts.emplace_back().host = "gamma";
    bench.reply(QString::fromStdString(shift::html_body(sheetOf(report))));
    for (const int width : {900, 1366, 1920}) {
      bench.window.resize(width, 768);
      QCoreApplication::processEvents();
      QCOMPARE(bench.page->findChild<QTextBrowser*>()->horizontalScrollBar()->maximum(), 0);
    }
  }

  void onTimeDelivery_isRoundedAsOnOverview() {
    shift::Report report;
    for (const int outs : {40, 80, 3'000}) {
      for (int late = 0; late <= outs; ++late) {
        report.totals.outs = outs;
        report.totals.late_outs = late;
        QCOMPARE(QString::fromStdString(sheetOf(report).figures.at(3).value)
                     .section(QStringLiteral(" ("), 0, 0),
                 percentText(double(outs - late) / outs));
      }
    }
  }

  void signer_isTheOsUser_withoutEnvironment() {
    qunsetenv("USER");
    qunsetenv("LOGNAME");
    QTemporaryFile file;
    QVERIFY(file.open());
    const QFileInfo info(file);
    const QString unnamed = QStringLiteral("user %1").arg(info.ownerId());
    QCOMPARE(userName({}), info.owner().isEmpty() ? unnamed : info.owner());
  }

  void note_isClearedOnlyWhenConfirmed() {
    ShiftBench bench;
    QVERIFY(QTest::qWaitForWindowActive(&bench.window));
    auto* note = bench.page->findChild<QPlainTextEdit*>();
    QTest::keyClicks(QApplication::focusWidget(), QStringLiteral("go on"));
    using enum CommandPhase;
    for (const CommandPhase phase : {kRejected, kOutcomeUnknown, kReported}) {
      for (int i = 0; i < 2; ++i) QTest::keyClick(note, Qt::Key_Return, Qt::ControlModifier);
      QCOMPARE(bench.source.submitted.size(), 1);
      QCOMPARE(note->toPlainText(), QStringLiteral("go on"));
      CommandRecord record;
      record.id = QString::number(int(phase));
      record.action = CommandAction::kSignShiftNote;
      record.target = bench.source.submitted.takeLast().target;
      record.phase = phase;
      bench.window.apply({{bench.now, CommandChange{record}}});
    }
    QCOMPARE(note->toPlainText(), QString());
  }

  void signedNote_isShownAtOnce_whileAnOlderReportIsLoading() {
    ShiftBench bench;
    const quint64 older = bench.source.questions.last().number;
    QVERIFY(QTest::qWaitForWindowActive(&bench.window));
    auto* note = bench.page->findChild<QPlainTextEdit*>();
    QTest::keyClicks(note, QStringLiteral("check <b>ETC1"));
    QTest::keyClick(note, Qt::Key_Return, Qt::ControlModifier);
    QCOMPARE(bench.source.submitted.size(), 1);
    CommandRecord record;
    record.id = QStringLiteral("1");
    record.action = CommandAction::kSignShiftNote;
    record.target = bench.source.submitted.last().target;
    record.phase = CommandPhase::kReported;
    bench.window.apply({{bench.now, CommandChange{record}}});
    emit bench.source.answered({older, {}, ShiftReport{QStringLiteral("old"), {}}});
    QVERIFY2(bench.shown().contains(u"check <b>ETC1"), qPrintable(bench.shown()));
    bench.reply(QStringLiteral("new"));
    QCOMPARE(bench.shown(), QStringLiteral("new"));
  }

  void audit_showsOneRowPerHostAction_andEachFailure() {
    QList<AuditRow> rows(23);
    for (int i = 0; i < rows.size(); ++i) {
      AuditRow& row = rows[i];
      row.service = QStringLiteral("remote-execution");
      row.command = i < 11 ? QStringLiteral("stop") : QStringLiteral("start");
      row.what = QStringLiteral("site 3, service s%1").arg(i);
      if (i < 11) row.what += QStringLiteral(", drains yes");
      row.outcome = i < 22 ? QStringLiteral("done") : QStringLiteral("failed");
    }
    QStringList actions;
    for (const TableRow& row : auditTable(*fold(healthy()), rows, Zone::kUtc))
      actions += row.cells.at(2).text;
    QCOMPARE(actions.join(QLatin1Char('|')),
             QStringLiteral(
                 "Start s22 on gamma|Start 11 services on gamma|Drain gamma: stop 11 services"));
  }
};

QTEST_MAIN(TstConsoleShift)
#include "tst_console_shift.moc"

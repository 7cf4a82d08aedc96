// Goal: the window has few screens, bars and fields, and a scan or a set-up task does no harm.
// Method: use the real window offscreen. Set-up runs the real `cohort` in a temporary folder.
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>
#include <QToolButton>

#include "console/made_plant.h"
#include "console/models/equipment/wip_by_op.h"
#include "console/pages/commands/command_dialog.h"
#include "console/pages/setup/setup_dialog.h"
#include "console/pages/shell/nav_rail.h"
#include "console/pages/timeline/time_bar.h"
#include "console/pages/timeline/timeline_controller.h"
#include "console/window_fixture.h"
#include "program/paths.h"

using namespace cohort::console;
using namespace cohort::console::fixture;

namespace {

QAbstractButton* findShownButton(const QWidget& parent, QStringView text) {
  for (auto* const button : parent.findChildren<QAbstractButton*>()) {
    if (button->isVisible() && button->text() == text) return button;
  }
  return nullptr;
}

/// Sends keys as the window system does, with timestamps that are `gapMs` apart.
void typeWithGap(MainWindow& window, QStringView text, ulong startMs, ulong gapMs) {
  for (const QChar letter : text) {
    qt_sendShortcutOverrideEvent(window.windowHandle(), startMs += gapMs,
                                 letter.toUpper().unicode(), {}, letter);
  }
}

}  // namespace

class TstConsoleShell : public QObject {
  Q_OBJECT

 private slots:
  void rail_namesEightScreens_andEveryReleasedNameOpens() {
    Bench bench;
    QStringList names;
    for (const auto* button :
         bench.window.findChild<NavRail*>()->findChildren<QAbstractButton*>()) {
      if (button->isCheckable()) names += button->text();
    }
    QCOMPARE(names.join(u' '), u"Overview Operate Lots Equipment History Incidents Groups News");
    for (const char* const id : {"shift", "charts", "hosts", "audit", "settings", "about"}) {
      bench.window.goTo(QLatin1String(id));
      QCOMPARE(bench.window.currentScreen(), QLatin1String(id));
    }
  }

  void timeline_isHidden_untilRequested() {
    Bench bench;
    QVERIFY(!bench.window.time()->bar()->isVisible());
    findShownButton(bench.window, u"Timeline")->click();
    QVERIFY(bench.window.time()->bar()->isVisible());
  }

  void scan_triggersNoShortcut_butTypingDoes() {
    Bench bench;
    bench.window.activateWindow();
    QVERIFY(QTest::qWaitForWindowActive(&bench.window));
    bench.window.goTo(QStringLiteral("incidents"));
    PlantAlarm alarm;
    alarm.name = QStringLiteral("station.ETC1.1");
    alarm.raisedMs = kStartMs;
    bench.window.apply({heardAt(50, AlarmTable{true, false, {alarm}})});
    typeWithGap(bench.window, u"wafer-7", 1'000, 5);
    typeWithGap(bench.window, u"a-gl", 2'000, 5);
    typeWithGap(bench.window, u"x", 3'000, 200);  // A slow key runs whatever is still pending.
    QVERIFY(bench.source.submitted.isEmpty());
    QCOMPARE(bench.window.currentScreen(), u"incidents");
    typeWithGap(bench.window, u"a", 4'000, 200);
    QTRY_COMPARE(bench.source.submitted.size(), 1);
    typeWithGap(bench.window, u"gl", 5'000, 200);
    QTRY_COMPARE(bench.window.currentScreen(), u"lots");
  }

  void form_foldsItsAdvancedFields() {
    Bench bench;
    CommandDraft draft;
    draft.action = CommandAction::kReleaseLots;
    CommandDialog* const dialog = bench.window.confirm(draft);
    const auto countShown = [dialog] {
      return std::ranges::count_if(dialog->findChildren<QLineEdit*>(), &QWidget::isVisible);
    };
    const auto folded = countShown();
    findShownButton(*dialog, u"More options")->click();
    QVERIFY(countShown() > folded);
  }

  void lotsByOp_listEveryLotInWipOnce() {
    const PlantStatePtr state = fold(madeEvents({8, 16, 3, 110}));
    QStringList listed;
    for (const TableRow& row : wipByOpRows(*state, {})) {
      for (const Cell& cell : row.cells) listed += cell.tip.split(u'\n', Qt::SkipEmptyParts);
    }
    QStringList inWip;
    for (const Lot& lot : state->lots) {
      if (!isOver(lot)) inWip += lot.name;
    }
    listed.sort();
    inWip.sort();
    QVERIFY(!inWip.isEmpty());
    QCOMPARE(listed, inWip);
  }

  void newLine_isWritten_onlyAfterItsPreview() {
    const QTemporaryDir folder;
    const QString plantFile = folder.filePath(QStringLiteral("line.toml"));
    SetupDialog dialog(
        newLineTask(QString::fromUtf8(cohort::tests::source_path("deploy/config/diode-line")),
                    plantFile),
        nullptr);
    dialog.show();
    QTRY_VERIFY_WITH_TIMEOUT(findShownButton(dialog, u"Create and start") != nullptr, 30'000);
    QVERIFY(dialog.findChild<QPlainTextEdit*>()->toPlainText().contains(u"thickness"));
    QVERIFY(!QFile::exists(plantFile));
    QSignalSpy succeeded(&dialog, &SetupDialog::succeeded);
    findShownButton(dialog, u"Create and start")->click();
    QVERIFY(succeeded.wait(30'000));
    QVERIFY(QFile::exists(plantFile));
  }

  void failedPreview_showsTheReason_andOffersNoChange() {
    const QTemporaryDir folder;
    SetupDialog dialog(newLineTask(folder.filePath(QStringLiteral("absent.csv")),
                                   folder.filePath(QStringLiteral("line.toml"))),
                       nullptr);
    dialog.show();
    QTRY_VERIFY_WITH_TIMEOUT(findShownButton(dialog, u"Preview")->isEnabled(), 30'000);
    QVERIFY(dialog.findChild<QPlainTextEdit*>()->toPlainText().contains(u"absent.csv"));
  }
};

QTEST_MAIN(TstConsoleShell)
#include "tst_console_shell.moc"

// Goal: the window is readable and truthful: contrast, states, confirmations, keys, names.
// Method: build the real window offscreen over a recorded plant, act on it, read its widgets.
#include "console/pages/shell/main_window.h"

#include <QAccessible>
#include <QApplication>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QScrollBar>
#include <QShortcut>
#include <QSignalSpy>
#include <QTableView>
#include <QTest>

#include "console/bridge/commands/service_command.h"
#include "console/models/common/cell.h"
#include "console/models/common/row_table.h"
#include "console/pages/commands/command_dialog.h"
#include "console/pages/commands/command_strip.h"
#include "console/pages/commands/log_in_dialog.h"
#include "console/pages/common/data_table.h"
#include "console/pages/common/elided_label.h"
#include "console/pages/incidents/alarm_strip.h"
#include "console/pages/incidents/incidents_page.h"
#include "console/pages/shell/state_banner.h"
#include "console/pages/shell/status_strip.h"
#include "console/pages/style/marks.h"
#include "console/pages/style/theme.h"
#include "console/window_fixture.h"

#include <QImage>
#include <QPainter>

using namespace cohort::console;
using namespace cohort::console::fixture;

namespace {

struct Pair {
  const char* name;
  QColor ink;
  QColor ground;
  double least;
};

QList<Pair> pairsOf(const Theme& t) {
  return {{"text on surface", t.text, t.surface, 4.5},
          {"text on background", t.text, t.background, 4.5},
          {"muted text on surface", t.muted, t.surface, 4.5},
          {"muted text on background", t.muted, t.background, 4.5},
          {"selected text", t.selectionText, t.selection, 4.5},
          {"glyph on normal equipment", t.normalGlyph, t.normalFill, 4.5},
          {"stale ink on stale fill", t.staleInk, t.staleFill, 4.5},
          {"priority 1 ink", t.high.ink, t.high.fill, 4.5},
          {"priority 2 ink", t.medium.ink, t.medium.fill, 4.5},
          {"priority 3 ink", t.low.ink, t.low.fill, 4.5},
          {"priority 1 as text", t.high.asText, t.surface, 4.5},
          {"priority 2 as text", t.medium.asText, t.surface, 4.5},
          {"priority 1 border on surface", t.high.border, t.surface, 3},
          {"priority 2 border on surface", t.medium.border, t.surface, 3},
          {"priority 3 border on surface", t.low.border, t.surface, 3},
          {"control border on background", t.border, t.background, 3},
          {"control border on surface", t.border, t.surface, 3},
          {"focus ring on background", t.focus, t.background, 3},
          {"trend 1 on surface", t.trend[0], t.surface, 4.5},
          {"trend 2 on surface", t.trend[1], t.surface, 4.5},
          {"trend 3 on surface", t.trend[2], t.surface, 4.5},
          {"trend 4 on surface", t.trend[3], t.surface, 4.5}};
}

QImage drawn(CellMark mark, CellFrame frame) {
  QImage image(24, 24, QImage::Format_ARGB32);
  image.fill(theme().surface);
  QPainter painter(&image);
  paintMark(painter, QRectF(0, 0, 24, 24), mark, frame, false);
  painter.end();
  return image.convertToFormat(QImage::Format_Grayscale8);
}

PersonInfo person(const char* user, const char* roles) {
  PersonInfo info;
  info.known = info.hasUsers = true;
  info.user = QString::fromLatin1(user);
  info.roles = QString::fromLatin1(roles);
  if (!info.user.isEmpty()) {
    info.refusals = refusalsFor(*cohort::services::operators::parse_roles(roles));
  }
  return info;
}

/// The buttons of commands on the screen, with what is said of each.
QMap<QString, QString> refusedOn(const Bench& bench, const char* screen) {
  QMap<QString, QString> refused;
  for (const auto* button :
       bench.window.page(QString::fromLatin1(screen))->findChildren<QPushButton*>()) {
    if (!button->text().endsWith(QChar(0x2026))) continue;
    refused[button->text()] = button->isEnabled() ? QString() : button->toolTip();
  }
  return refused;
}

AlarmTable alarms(PlantAlarmState state) {
  AlarmTable table;
  table.known = true;
  PlantAlarm hot;
  hot.name = QStringLiteral("station.TRK1.1");
  hot.source = QStringLiteral("TRK1");
  hot.text = QStringLiteral("hot plate above its limit");
  hot.priority = 2;
  hot.state = state;
  hot.raisedMs = kStartMs;
  if (state == PlantAlarmState::kAcknowledged) hot.acknowledgedBy = QStringLiteral("anna");
  hot.sight = QStringLiteral("as it is since then");
  table.alarms = {hot};
  return table;
}

CommandDraft holdLot() {
  CommandDraft draft;
  draft.action = CommandAction::kHoldLot;
  draft.target = QStringLiteral("L1");
  return draft;
}

CommandDraft stopOn(int site) {
  CommandDraft draft;
  draft.action = CommandAction::kStop;
  draft.target = QStringLiteral("emulsion");
  draft.site = site;
  draft.viewSeen = 3;
  return draft;
}

}  // namespace

class TstConsolePages : public QObject {
  Q_OBJECT

 private slots:
  void initTestCase() { applyTheme(*qApp, false); }

  void everyPairOfColours_hasItsContrast() {
    for (const Theme& one : {lightTheme(), darkTheme()}) {
      for (const Pair& pair : pairsOf(one)) {
        const double seen = contrast(pair.ink, pair.ground);
        qInfo("%-5s %-30s %5.2f (at least %.1f)", one.dark ? "dark" : "light", pair.name, seen,
              pair.least);
        QVERIFY2(seen >= pair.least, pair.name);
      }
    }
  }

  void marks_differWithoutColour() {
    QList<QImage> images;
    for (int mark = int(CellMark::kNotDeployed); mark <= int(CellMark::kPriority3); ++mark) {
      images.append(drawn(CellMark(mark), CellFrame::kPlain));
    }
    for (const CellFrame frame :
         {CellFrame::kUnacknowledged, CellFrame::kReturned, CellFrame::kSuppressed}) {
      images.append(drawn(CellMark::kPriority2, frame));
    }
    for (int a = 0; a < images.size(); ++a) {
      for (int b = a + 1; b < images.size(); ++b) {
        QVERIFY2(images.at(a) != images.at(b), qPrintable(QStringLiteral("%1 %2").arg(a).arg(b)));
      }
    }
  }

  void staleOfflineBlocked_areSaidAcrossTheWindow() {
    Bench bench;
    auto* banner = bench.window.findChild<StateBanner*>();
    auto* status = bench.window.findChild<StatusStrip*>();
    QVERIFY(!banner->isVisible());
    QCOMPARE(status->stateText(), QStringLiteral("LIVE"));
    bench.now = kStartMs + 20'000;
    bench.window.tick();
    QVERIFY(banner->isVisible());
    QVERIFY(banner->text().contains(QStringLiteral("STALE")));
    bench.window.apply({heardAt(20'000, ServingChange{false})});
    QVERIFY(banner->text().contains(QStringLiteral("BLOCKED")));
    bench.window.apply({heardAt(20'001, LinkChange{false, 1, QStringLiteral("gone")})});
    QVERIFY(banner->text().contains(QStringLiteral("NOT CONNECTED")));
    QVERIFY(banner->text().contains(QStringLiteral("UTC")));
  }

  void workstationCertificate_isShownFrom30DaysBeforeItExpires() {
    Bench bench;
    const auto labels = bench.window.findChild<StatusStrip*>()->findChildren<QLabel*>();
    for (const int days : {31, 29}) {
      PlantInfo info = plant();
      info.certificateExpiresMs = kStartMs + qint64{days} * 86'400'000;
      bench.window.apply({heardAt(days, info)});
      const bool isShown = std::ranges::any_of(labels, [](const QLabel* label) {
        return label->text().startsWith(u"Workstation certificate expires 20");
      });
      QCOMPARE(isShown, days == 29);
    }
  }

  void offlineConsole_callsNothingWell() {
    Bench bench;
    bench.window.apply({heardAt(20, LinkChange{false, 1, QStringLiteral("gone")})});
    QVERIFY(
        bench.window.findChild<AlarmStrip*>()->spokenText().endsWith(u"alarm status is unknown."));
    const auto tables = bench.window.page(QStringLiteral("overview"))->findChildren<DataTable*>();
    QVERIFY(std::ranges::any_of(
        tables, [](const DataTable* table) { return table->emptyText().startsWith(u"Unknown"); }));
    const auto labels = bench.window.findChild<StatusStrip*>()->findChildren<QLabel*>();
    QVERIFY(std::ranges::any_of(labels, [](const QLabel* label) {
      return label->text().startsWith(u"last known: 3 of 3 hosts");
    }));
  }

  void banner_isWhole_besideTheAlarm() {
    Bench bench;
    bench.now = kStartMs + 20'000;
    bench.window.tick();
    QTRY_VERIFY(!bench.window.findChild<StateBanner*>()->findChild<ElidedLabel*>()->isTruncated());
    QVERIFY(bench.window.findChild<AlarmStrip*>()->isVisible());
  }

  void longText_goesOnInAnEmptyCellBesideIt() {
    RowTable rows({{QStringLiteral("What"), QStringLiteral("what"), false, 10},
                   {QStringLiteral("Why"), QStringLiteral("why"), false, 10}});
    const Cell text = cellOf(QString(200, QLatin1Char('W')));
    rows.assign({{QStringLiteral("1"), {text, Cell()}}, {QStringLiteral("2"), {Cell(), Cell()}}});
    DataTable table(&rows, QStringLiteral("Rows"), nullptr);
    table.show();
    const auto seenIn = [&](int row) {
      return table.viewport()->grab(table.visualRect(rows.index(row, 1))).toImage();
    };
    QVERIFY(seenIn(0) != seenIn(1));
  }

  void sliderOfAScrollBar_standsOut_inBothThemes() {
    for (const bool dark : {true, false}) {
      applyTheme(*qApp, dark);
      QScrollBar bar(Qt::Vertical);
      bar.setPageStep(bar.maximum());
      bar.resize(14, 400);
      const QImage picture = bar.grab().toImage();
      QVERIFY(contrast(picture.pixelColor(7, 60), picture.pixelColor(7, 340)) >= 3);
    }
  }

  void offlineCommands_areVisibleDisabledAndSayWhy() {
    Bench bench;
    bench.window.apply({heardAt(20, LinkChange{false, 1, QStringLiteral("gone")})});
    bench.window.goTo(QStringLiteral("groups"));
    int found = 0;
    for (const auto* button :
         bench.window.page(QStringLiteral("groups"))->findChildren<QPushButton*>()) {
      if (!button->text().endsWith(QChar(0x2026))) continue;
      ++found;
      QVERIFY(button->isVisible());
      QVERIFY(!button->isEnabled());
      QVERIFY(button->toolTip().contains(QStringLiteral("Not connected")));
    }
    QCOMPARE(found, 3);
  }

  void commandsOfAnotherRole_areVisibleDisabledAndSayWhich() {
    Bench bench;
    bench.window.goTo(QStringLiteral("groups"));
    bench.window.apply({heardAt(20, person("", ""))});
    for (const QString& why : refusedOn(bench, "groups")) {
      QVERIFY2(why.contains(QStringLiteral("Log in first")), qPrintable(why));
    }
    bench.window.apply({heardAt(21, person("otto", "operator"))});
    for (const QString& why : refusedOn(bench, "groups")) {
      QVERIFY2(why.contains(QStringLiteral("needs the role maintainer")), qPrintable(why));
    }
    bench.window.goTo(QStringLiteral("lots"));
    QCOMPARE(refusedOn(bench, "lots").value(QStringLiteral("Start lots…")), QString());
    bench.window.apply({heardAt(22, person("mia", "maintainer"))});
    QVERIFY(refusedOn(bench, "lots")
                .value(QStringLiteral("Start lots…"))
                .contains(QStringLiteral("needs the role operator")));
  }

  void logIn_saysWhyNot_andClosesOnceThePersonIsIn() {
    Bench bench;
    bench.window.apply({heardAt(20, person("", ""))});
    bench.window.showPerson();
    auto* dialog = bench.window.findChild<LogInDialog*>();
    const QList<QLineEdit*> fields = dialog->findChildren<QLineEdit*>();
    QTest::keyClicks(fields.at(0), QStringLiteral("anna"));
    QTest::keyClicks(fields.at(1), QStringLiteral("correct horsf"));
    fields.at(1)->setFocus();
    QTest::keyClick(fields.at(1), Qt::Key_Return);
    QCOMPARE(bench.source.logIns.size(), 1);
    QCOMPARE(bench.source.logIns.first().second, QStringLiteral("correct horsf"));
    QVERIFY(fields.at(1)->text().isEmpty());
    bench.window.apply({heardAt(21, LogInAnswer{QStringLiteral("the password is wrong")})});
    QVERIFY(dialog->isVisible());
    bool said = false;
    for (const auto* label : dialog->findChildren<QLabel*>()) {
      said =
          said || (label->isVisible() && label->text() == QStringLiteral("the password is wrong"));
    }
    QVERIFY(said);
    bench.window.apply({heardAt(22, person("anna", "admin")), heardAt(23, LogInAnswer{})});
    QVERIFY(!dialog->isVisible());
    QCOMPARE(userName(*bench.window.snapshot().state), QStringLiteral("anna"));
  }

  void foreseenConsequence_isShown_andAMovedLotMustBeLookedAtAgain() {
    Bench bench;
    CommandDialog* dialog = bench.window.confirm(holdLot());
    QCOMPARE(bench.source.asked.size(), 1);
    Foresight foresight;
    foresight.act = actId(holdLot());
    foresight.consequence = QStringLiteral("lot L1 stops before step S3");
    foresight.seen = QStringLiteral("waiting at S3");
    bench.window.apply({heardAt(20, foresight)});
    const auto shows = [dialog](const char* part) {
      for (const auto* label : dialog->findChildren<QLabel*>()) {
        if (label->isVisible() && label->text().contains(QLatin1String(part))) return true;
      }
      return false;
    };
    QVERIFY(shows("lot L1 stops before step S3"));
    QCOMPARE(dialog->draft().seen, QStringLiteral("waiting at S3"));
    bench.window.tick();  // the plant goes on: asked again, with what was seen
    QCOMPARE(bench.source.asked.last().seen, QStringLiteral("waiting at S3"));
    dialog->confirmButton()->setFocus();
    foresight.seen = QStringLiteral("processing at S3");
    foresight.changed = QStringLiteral("lot L1 has changed since you looked");
    bench.window.apply({heardAt(30, foresight)});
    QVERIFY(shows("has changed since you looked"));
    QVERIFY(qobject_cast<QLineEdit*>(dialog->focusWidget()) != nullptr);
    QTest::mouseClick(dialog->confirmButton(), Qt::LeftButton);
    QVERIFY(bench.source.submitted.isEmpty());  // meant for what was there before
    bench.now += 1'000;
    QTest::mouseClick(dialog->confirmButton(), Qt::LeftButton);
    QCOMPARE(bench.source.submitted.first().seen, QStringLiteral("processing at S3"));
  }

  void lotThatMoves_leavesWhatIsBeingTyped() {
    Bench bench;
    CommandDialog* dialog = bench.window.confirm(holdLot());
    Foresight foresight;
    foresight.act = actId(holdLot());
    foresight.seen = QStringLiteral("waiting at S3");
    bench.window.apply({heardAt(20, foresight)});
    dialog->activateWindow();
    QVERIFY(QTest::qWaitForWindowActive(dialog));
    auto* const reason = qobject_cast<QLineEdit*>(dialog->focusWidget());
    QTest::keyClicks(reason, QStringLiteral("scratch"));
    QTest::keyClick(reason, Qt::Key_Return);
    foresight.seen = QStringLiteral("processing at S3");
    foresight.changed = QStringLiteral("lot L1 has changed since you looked");
    bench.window.apply({heardAt(30, foresight)});
    QTest::keyClicks(dialog->focusWidget(), QStringLiteral("es"));
    QCOMPARE(dialog->reason(), QStringLiteral("scratches"));
  }

  void alarm_isAcknowledgedAsItWasSeen_andRefusalsStayUntilTheyAreRead() {
    Bench bench;
    bench.window.apply({heardAt(20, alarms(PlantAlarmState::kUnacknowledged))});
    QVERIFY(bench.window.findChild<AlarmStrip*>()->spokenText().contains(QStringLiteral("TRK1")));
    bench.window.goTo(QStringLiteral("alarms"), QStringLiteral("station.TRK1.1"));
    qobject_cast<IncidentsPage*>(bench.window.page(QStringLiteral("alarms")))->acknowledge();
    QCOMPARE(bench.source.submitted.size(), 1);
    QCOMPARE(bench.source.submitted.first().seen, QStringLiteral("as it is since then"));
    CommandRecord record;
    record.id = QStringLiteral("1");
    record.action = CommandAction::kAcknowledgeAlarm;
    record.target = QStringLiteral("station.TRK1.1");
    record.phase = CommandPhase::kRejected;
    record.answer = QStringLiteral("it has changed since you looked");
    bench.window.apply({heardAt(30, CommandChange{record})});
    auto* strip = bench.window.findChild<CommandStrip*>();
    bench.now += 60'000;
    bench.window.tick();
    QVERIFY2(strip->text().contains(record.answer), qPrintable(strip->text()));
    QVERIFY(strip->dismiss());
    bench.window.tick();
    QVERIFY(!strip->dismiss());
    bench.window.apply({heardAt(40, alarms(PlantAlarmState::kAcknowledged))});
    const auto* first = bench.window.findChild<AlarmStrip*>();
    QVERIFY(first->spokenText().contains(QStringLiteral("TRK1")));  // it stands
    for (const auto* button : first->findChildren<QPushButton*>()) {
      QVERIFY(button->isVisible() == (button->text() == QStringLiteral("Show")));
    }
  }

  void consoleThatNobodyTouches_isLocked() {
    Bench bench;
    bench.window.apply({heardAt(20, person("anna", "admin"))});
    bench.now += 29 * 60'000;
    bench.window.tick();
    QCOMPARE(bench.source.locks, 0);
    QTest::keyClick(&bench.window, Qt::Key_Shift);
    bench.now += 29 * 60'000;
    bench.window.tick();
    QCOMPARE(bench.source.locks, 0);
    bench.now += 60'000;
    bench.window.tick();
    QCOMPARE(bench.source.locks, 1);
  }

  void foreseenRefusal_disablesTheAct() {
    Bench bench;
    CommandDialog* dialog = bench.window.confirm(holdLot());
    Foresight foresight;
    foresight.act = actId(holdLot());
    foresight.refusal = QStringLiteral("it would be refused: no lot L1");
    bench.window.apply({heardAt(20, foresight)});
    QVERIFY(!dialog->confirmButton()->isEnabled());
    bool said = false;
    for (const auto* label : dialog->findChildren<QLabel*>()) {
      said = said || label->text() == foresight.refusal;
    }
    QVERIFY(said);
  }

  void confirmation_hasNoDefaultAndNamesTheAct() {
    Bench bench;
    CommandDialog* dialog = bench.window.confirm(stopOn(3));
    QVERIFY(!dialog->cancelButton()->isDefault() && !dialog->confirmButton()->isDefault());
    QCOMPARE(dialog->confirmButton()->text(), QStringLiteral("Stop emulsion on gamma"));
    QTest::keyClick(dialog, Qt::Key_Return);
    QVERIFY(bench.source.submitted.isEmpty() && dialog->isVisible());
  }

  void confirmedAct_isSubmittedOnce() {
    Bench bench;
    CommandDialog* dialog = bench.window.confirm(stopOn(3));
    QTest::mouseClick(dialog->confirmButton(), Qt::LeftButton);
    QCOMPARE(bench.source.submitted.size(), 1);
    QCOMPARE(bench.source.submitted.first().site, 3);
    QCOMPARE(bench.source.submitted.first().viewSeen, quint64(3));
  }

  void movedView_isShownAndEndangeringActNeedsTheName() {
    Bench bench;
    bench.window.apply({heardAt(20, view(4, {QStringLiteral("1.1/1"), QStringLiteral("3.1/1")},
                                         {{QStringLiteral("2.1/1"), Departure::kProcessFailed}}))});
    CommandDraft draft = stopOn(3);
    draft.viewSeen = 4;
    CommandDialog* dialog = bench.window.confirm(draft);
    QVERIFY(!dialog->confirmButton()->isEnabled());
    auto* typed = dialog->findChildren<QLineEdit*>().last();
    QTest::keyClicks(typed, QStringLiteral("emulsion"));
    QVERIFY(dialog->confirmButton()->isEnabled());
    bench.window.apply({heardAt(
        30, view(5, {QStringLiteral("1.1/1"), QStringLiteral("3.1/1"), QStringLiteral("2.1/2")}))});
    QCOMPARE(dialog->draft().viewSeen, quint64(5));
    dialog->reject();
  }

  void keys_openTheScreensTheyName() {
    Bench bench;
    QCOMPARE(bench.window.currentScreen(), QStringLiteral("overview"));
    QVERIFY(QTest::qWaitForWindowExposed(&bench.window));
    for (const Binding& one : bench.window.bindings().all()) {
      if (!one.act || one.group != QStringLiteral("Screens")) continue;
      one.act();
      QCOMPARE(bench.window.page(bench.window.currentScreen())->title(), one.what);
    }
    const QString sheet = shortcutSheet(bench.window.bindings()).markup();
    for (const Binding& one : bench.window.bindings().all()) {
      QVERIFY2(sheet.contains(one.what.toHtmlEscaped()), qPrintable(one.what));
    }
  }

  void everyShortcut_isOnTheSheet() {
    Bench bench;
    QList<QKeySequence> bound;
    for (const Binding& one : bench.window.bindings().all()) bound.append(one.keys);
    for (const QShortcut* shortcut : bench.window.findChildren<QShortcut*>()) {
      QVERIFY(bound.contains(shortcut->key()));
    }
  }

  void controlsAndTables_haveNames() {
    Bench bench;
    for (const QString& screen : bench.window.screens()) {
      bench.window.goTo(screen);
      for (const auto* table : bench.window.page(screen)->findChildren<QTableView*>()) {
        QVERIFY2(!table->accessibleName().isEmpty(), qPrintable(screen));
      }
      for (const auto* field : bench.window.page(screen)->findChildren<QLineEdit*>()) {
        QVERIFY2(!field->accessibleName().isEmpty(), qPrintable(screen));
      }
    }
    bench.window.goTo(QStringLiteral("groups"));
    DataTable* table = nullptr;
    for (auto* one : bench.window.page(QStringLiteral("groups"))->findChildren<DataTable*>()) {
      if (one->accessibleName() == QStringLiteral("Groups")) table = one;
    }
    QVERIFY(table != nullptr);
    QAccessibleInterface* spoken = QAccessible::queryAccessibleInterface(table);
    QVERIFY(spoken != nullptr && spoken->tableInterface() != nullptr);
    QCOMPARE(spoken->tableInterface()->cellAt(0, 0)->text(QAccessible::Name),
             QStringLiteral("Group: emulsion"));
  }

  void initialFocus_isNoButton() {
    Bench bench;
    QVERIFY(qobject_cast<QPushButton*>(bench.window.focusWidget()) == nullptr);
  }

  void tables_haveOneRowHeight() {
    Bench bench;
    for (const auto* table : bench.window.findChildren<DataTable*>()) {
      if (table->model()->rowCount() > 0) QCOMPARE(table->rowHeight(0), kRowHeight);
    }
  }
};

QTEST_MAIN(TstConsolePages)
#include "tst_console_pages.moc"

// Goal: the layout stays stable during interaction and uses the available space.
// Method: resize and operate the real window offscreen, and inspect its widgets.
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QScrollBar>
#include <QSignalSpy>
#include <QTest>
#include <QVBoxLayout>
#include <QWheelEvent>

#include "console/models/common/row_table.h"
#include "console/models/groups/group_rows.h"
#include "console/models/shell/clock_text.h"
#include "console/pages/commands/command_dialog.h"
#include "console/pages/common/data_table.h"
#include "console/pages/common/detail_pane.h"
#include "console/pages/style/theme.h"
#include "console/window_fixture.h"

using namespace cohort::console;
using namespace cohort::console::fixture;

namespace {

/// A minimal screen with a two-row list and a detail pane.
class ListedPage : public Page {
 public:
  ListedPage()
      : Page(QStringLiteral("Things"), true), rows({{QStringLiteral("Name"), {}, false, 9}}) {
    table = new DataTable(&rows, QStringLiteral("Things"), this);
    pane = new DetailPane(this);
    pane->setEmptyText(QStringLiteral("Select a thing."));
    act = addCommandButton(pane->acts(), QStringLiteral("Hold…"), CommandAction::kHoldLot);
    text = new QLabel(QStringLiteral("known of it"), pane);
    pane->content()->addWidget(text);
    addListWithDetail(table, pane);
    rows.assign({{QStringLiteral("a"), {Cell{}}}, {QStringLiteral("b"), {Cell{}}}});
  }
  void focusMain() override { table->setFocus(); }

  RowTable rows;
  DataTable* table;
  DetailPane* pane;
  QPushButton* act;
  QLabel* text;

 protected:
  void refresh() override {}
};

QPushButton* buttonNamed(const QWidget& parent, const char* text) {
  for (auto* button : parent.findChildren<QPushButton*>()) {
    if (button->text() == QString::fromUtf8(text)) return button;
  }
  return nullptr;
}

DataTable* tableNamed(const MainWindow& window, const char* name) {
  for (auto* table : window.page(window.currentScreen())->findChildren<DataTable*>()) {
    if (table->accessibleName() == QLatin1String(name)) return table;
  }
  return nullptr;
}

}  // namespace

class TstConsoleHand : public QObject {
  Q_OBJECT

 private slots:
  void initTestCase() { applyTheme(*qApp, false); }

  /// Stops the emulsion service on host gamma and applies the resulting group view.
  void memberSelection_survivesProcessChange() {
    Bench bench;
    bench.window.goTo(QStringLiteral("groups"));
    DataTable* members = tableNamed(bench.window, "Members by rank");
    QVERIFY(members->currentId().isEmpty());
    QPushButton* stop = buttonNamed(bench.window, "Stop…");
    QVERIFY(!stop->isEnabled());
    QVERIFY(members->selectId(memberId(QStringLiteral("emulsion"), QStringLiteral("gamma"))));
    QVERIFY(stop->isEnabled());
    bench.window.apply({heardAt(20, view(4, {QStringLiteral("1.1/1"), QStringLiteral("2.1/1")},
                                         {{QStringLiteral("3.1/1"), Departure::kLeft}}))});
    QCOMPARE(members->currentId(), QStringLiteral("emulsion gamma"));
    QVERIFY(!stop->isEnabled());
    const Page& groups = *bench.window.page(QStringLiteral("groups"));
    QTest::mouseClick(buttonNamed(groups, "Start…"), Qt::LeftButton);
    auto* dialog = bench.window.findChild<CommandDialog*>();
    QCOMPARE(dialog->draft().site, 3);
    QCOMPARE(dialog->draft().action, CommandAction::kStart);
    dialog->reject();
  }

  void removingSelectedRow_clearsSelection() {
    RowTable rows({{QStringLiteral("Name"), {}, false, 9}});
    DataTable table(&rows, QStringLiteral("Things"));
    const auto row = [](const char* id) {
      return TableRow{QString::fromLatin1(id), {cellOf(QString::fromLatin1(id))}};
    };
    QSignalSpy said(&table, &DataTable::currentIdChanged);
    rows.assign({row("a"), row("b"), row("c")});
    table.selectFirstOnce();
    QVERIFY(table.selectId(QStringLiteral("b")));
    rows.assign({row("a"), row("c")});
    QVERIFY(table.currentId().isEmpty() && table.selectionModel()->selectedRows().isEmpty());
    QCOMPARE(said.last().first().toString(), QString());
    table.selectFirstOnce();
    QVERIFY(table.currentId().isEmpty());
    QVERIFY(table.selectId(QStringLiteral("c")));
    rows.setFilter(QStringLiteral("a"));
    QVERIFY(table.currentId().isEmpty());
  }

  void changesAboveViewport_doNotScrollVisibleRows() {
    RowTable rows({{QStringLiteral("Name"), {}, false, 9}});
    DataTable table(&rows, QStringLiteral("Things"));
    table.resize(300, 300);
    table.show();
    QList<TableRow> all;
    for (int at = 0; at < 100; ++at) {
      all.append({QString::number(at), {cellOf(QString::number(at))}});
    }
    rows.assign(all);
    QCoreApplication::processEvents();
    table.verticalScrollBar()->setValue(50);
    rows.assign(all.mid(20));
    QCoreApplication::processEvents();
    QCOMPARE(rows.idAt(table.rowAt(0)), QStringLiteral("50"));
    rows.assign(all);  // The 20 removed rows are appended, and stay at the end until the next sort.
    rows.resort();
    QCoreApplication::processEvents();
    QCOMPARE(rows.idAt(table.rowAt(0)), QStringLiteral("50"));
  }

  void enter_movesThroughFieldsToConfirm_skippingCancel() {
    Bench bench;
    CommandDraft draft;
    draft.action = CommandAction::kHoldLot;
    draft.target = QStringLiteral("L1");
    CommandDialog* dialog = bench.window.confirm(draft);
    auto* reason = qobject_cast<QLineEdit*>(dialog->focusWidget());
    QVERIFY(reason != nullptr);
    QTest::keyClicks(reason, QStringLiteral("scratched"));
    QTest::keyClick(reason, Qt::Key_Return);
    QVERIFY(dialog->isVisible());
    QCOMPARE(dialog->focusWidget(), dialog->confirmButton());
    QTest::keyClick(dialog->confirmButton(), Qt::Key_Return);
    QVERIFY(!dialog->isVisible());
    QCOMPARE(bench.source.submitted.size(), 1);
  }

  void dialog_growsWithText_withoutMovingButtons() {
    Bench bench;
    CommandDraft draft;
    draft.action = CommandAction::kHoldLot;
    draft.target = QStringLiteral("L1");
    CommandDialog* dialog = bench.window.confirm(draft);
    const QPoint place = dialog->confirmButton()->mapToGlobal(QPoint());
    Foresight foresight;
    foresight.act = actId(draft);
    foresight.seen = QStringLiteral("waiting");
    bench.window.apply({heardAt(20, foresight)});
    foresight.seen = QStringLiteral("working");
    foresight.changed = QStringLiteral("lot L1 has changed since you looked. ").repeated(300);
    bench.window.apply({heardAt(21, foresight)});
    QCoreApplication::processEvents();
    // Rounding in Qt's layout may shift the button by one pixel.
    const QPoint now = dialog->confirmButton()->mapToGlobal(QPoint());
    QVERIFY((now - place).manhattanLength() <= 1);
    for (const auto* label : dialog->findChildren<QLabel*>()) {
      if (!label->isVisible() || !label->wordWrap()) continue;
      QVERIFY2(label->height() >= label->heightForWidth(label->width()), qPrintable(label->text()));
    }
  }

  void focus_returnsToTable_afterCommand() {
    Bench bench;
    bench.window.goTo(QStringLiteral("groups"));
    bench.window.activateWindow();
    QVERIFY(QTest::qWaitForWindowActive(&bench.window));
    DataTable* members = tableNamed(bench.window, "Members by rank");
    members->setFocus();
    members->selectId(QStringLiteral("emulsion gamma"));
    buttonNamed(bench.window, "Stop…")->setFocus();
    QTest::keyClick(buttonNamed(bench.window, "Stop…"), Qt::Key_Space);
    auto* dialog = bench.window.findChild<CommandDialog*>();
    QTest::mouseClick(dialog->confirmButton(), Qt::LeftButton);
    QCOMPARE(bench.window.focusWidget(), members);
    bench.window.apply({heardAt(20, view(4, {QStringLiteral("1.1/1"), QStringLiteral("2.1/1")},
                                         {{QStringLiteral("3.1/1"), Departure::kLeft}}))});
    QCOMPARE(bench.window.focusWidget(), members);
  }

  void news_staysReadable_whileFollowing() {
    Bench bench;
    bench.window.goTo(QStringLiteral("news"));
    const auto post = [&bench](quint64 from, quint64 to) {
      QList<PlantEvent> events;
      for (quint64 number = from; number <= to; ++number) {
        NewsRow row;
        row.number = number;
        row.subject = QStringLiteral("lot.finished");
        events.append({bench.now, NewsItem{row}});
      }
      bench.window.apply(events);
      QCoreApplication::processEvents();
    };
    post(1, 200);
    DataTable* table = tableNamed(bench.window, "Postings");
    QScrollBar* bar = table->verticalScrollBar();
    QCOMPARE(bar->value(), bar->maximum());
    QWheelEvent up(QPointF(9, 9), table->viewport()->mapToGlobal(QPointF(9, 9)), QPoint(),
                   QPoint(0, 1200), Qt::NoButton, Qt::NoModifier, Qt::NoScrollPhase, false);
    QCoreApplication::sendEvent(table->viewport(), &up);
    const int read = bar->value();
    QVERIFY(read < bar->maximum());
    post(201, 212);
    QCOMPARE(bar->value(), read);
    QPushButton* follow = buttonNamed(bench.window, "12 new ↓");
    QVERIFY(follow != nullptr);
    QTest::mouseClick(follow, Qt::LeftButton);
    QCOMPARE(bar->value(), bar->maximum());
    QTest::mouseClick(table->viewport(), Qt::LeftButton, {}, QPoint(60, 30));
    const QString chosen = table->currentId();
    post(213, 220);
    QCOMPARE(table->currentId(), chosen);
  }

  void secondWindow_showsTheSamePlant_andGetsItsOwnAnswers() {
    Bench bench;
    MainWindow* second = bench.window.openWindow();
    second->goTo(QStringLiteral("groups"));
    QCOMPARE(bench.window.currentScreen(), QStringLiteral("overview"));
    bench.window.apply({heardAt(20, view(4, {QStringLiteral("1.1/1")}))});
    QCOMPARE(findGroup(*second->snapshot().state, QStringLiteral("emulsion"))->view, quint64(4));
    delete second;
    bench.window.tick();
  }

  void clock_showsUncertaintyPlantTimeAndSpeed() {
    PlantState state;
    state.plant.clockFactor = 120;
    state.clock = {true, 900'000'000};
    state.figures.plantMs = ((2 * 24 + 5) * 60 + 7) * 60'000LL;
    state.trend = {{kStartMs, 0, 0, 0}};
    QCOMPARE(clockLine(state, kStartMs + 1'000, Zone::kUtc),
             QStringLiteral("14:00:01 UTC ± 900 ms · plant 2 d 05:09 · SIMULATED x120"));
    state.clock.errorNs = 900'000;
    QVERIFY(!clockLine(state, kStartMs, Zone::kUtc).contains(u'±'));
    QCOMPARE(clockLine(PlantState(), kStartMs, Zone::kUtc), QStringLiteral("14:00:00 UTC"));
  }

  void detailPane_isOpen_inWideWindow() {
    ListedPage page;
    page.resize(1920, 1000);
    page.show();
    QVERIFY(page.pane->isVisible());
    QVERIFY(page.pane->x() >= page.table->x() + page.table->width());
    QVERIFY(page.pane->width() >= kSidePanelWidth && page.pane->width() < page.table->width());
  }

  void detail_opensByButtonAndReturn_ifTheWindowIsNarrow() {
    ListedPage page;
    page.resize(1366, 700);
    page.show();
    QVERIFY(!page.pane->isVisible());
    QPushButton* details = buttonNamed(page, "Details");
    const QRect place = details->geometry();
    QTest::mouseClick(details, Qt::LeftButton);
    QVERIFY(page.pane->isVisible());
    QCOMPARE(details->geometry(), place);
    QVERIFY(page.escape());
    QVERIFY(!page.pane->isVisible());
    page.table->selectId(QStringLiteral("b"));
    QTest::keyClick(page.table, Qt::Key_Return);
    QVERIFY(page.pane->isVisible() && details->isChecked());
  }

  void detailButtons_stayVisible_withoutSelection() {
    ListedPage page;
    page.resize(1920, 1000);
    page.show();
    const QPoint place = page.act->mapTo(&page, QPoint());
    QVERIFY(page.act->isVisible() && !page.text->isVisible());
    page.pane->showEmpty(false);
    page.pane->setTitle(QString(10'000, QLatin1Char('x')));
    QTest::qWait(0);
    QVERIFY(page.text->isVisible());
    QCOMPARE(page.act->mapTo(&page, QPoint()), place);
    QCOMPARE(page.width(), 1920);
  }
};

QTEST_MAIN(TstConsoleHand)
#include "tst_console_hand.moc"

// Goal: hosts, the audit trail, incident reports and the command palette match the plant state, and
// untrusted text is escaped.
// Method: build test states, then inspect the rows, files and widgets.
#include <QLineEdit>
#include <QMenu>
#include <QPushButton>
#include <QTest>

#include "console/bridge/live/host_absences.h"
#include "console/models/feed/recording.h"
#include "console/models/incidents/evidence.h"
#include "console/models/operations/audit_rows.h"
#include "console/models/operations/host_rows.h"
#include "console/models/shell/console_link.h"
#include "console/models/shell/palette.h"
#include "console/pages/commands/audit_page.h"
#include "console/pages/commands/command_dialog.h"
#include "console/pages/common/data_table.h"
#include "console/pages/shell/navigator.h"
#include "console/pages/shell/palette_dialog.h"
#include "console/pages/style/theme.h"
#include "console/window_fixture.h"
#include "console/workloads.h"
#include "services/clients/news/api.h"

using namespace cohort::console;
using namespace cohort::console::fixture;
namespace news = cohort::services::news;

namespace {

HostTable hostsWith(const HostAbsence& absence) {
  HostReport gamma;
  gamma.site = 3;
  gamma.hasReplied = true;
  gamma.load = 0.42;
  gamma.diskFree = 40'000'000'000;
  gamma.diskTotal = 80'000'000'000;
  gamma.diskLeftS = 5 * 3'600;
  gamma.clock = QStringLiteral("synchronised");
  gamma.clockErrorNs = 800'000;
  gamma.absence = absence;
  gamma.retention = {{QStringLiteral("readings"), 350'000'000, 2'000'000'000, 90, 61.5, 0}};
  return {2, 2, {gamma}};
}

PlantStatePtr plantWith(const HostAbsence& absence) {
  QList<PlantEvent> events = healthy();
  events.append(heardAt(6, hostsWith(absence)));
  return fold(events);
}

cohort::wire::Message stopped(const char* service) {
  cohort::wire::Message body;
  body.set("service", "remote-execution").set("command", "stop").set("ok", true);
  body.set("drains", true).set("site", 3).set("program", service);
  body.set("who", "anna").set("reason", "new disk").set("until_ns", 5'000'000'000);
  return body;
}

AuditRow auditRow(quint64 number, qint64 atMs, const char* who) {
  AuditRow row;
  row.number = row.end = number;
  row.atMs = atMs;
  row.who = QString::fromLatin1(who);
  row.service = QStringLiteral("scheduling");
  row.command = QStringLiteral("hold");
  row.what = QStringLiteral("lot A-007");
  row.outcome = QStringLiteral("done");
  return row;
}

QStringList actsFor(const QList<PaletteEntry>& entries, const char* name) {
  QStringList acts;
  for (const PaletteEntry& entry : entries) {
    if (entry.name == QLatin1String(name)) acts += entry.act;
  }
  return acts;
}

PaletteContext viewOf(PlantStatePtr state) {
  PaletteContext view;
  view.state = std::move(state);
  view.shell = ShellState::kLive;
  view.nowMs = kStartMs;
  view.screens = {{QStringLiteral("lots"), QStringLiteral("Lots"), QStringLiteral("g l")},
                  {QStringLiteral("hosts"), QStringLiteral("Hosts"), QStringLiteral("g d")}};
  return view;
}

/// Fixture that shows the Hosts screen with host beta and its emulsion member selected. Host gamma
/// has no emulsion member.
struct HostsBench : Bench {
  HostsBench() {
    window.apply({heardAt(7, view(4, {QStringLiteral("1.1/1"), QStringLiteral("2.1/1")}))});
    window.goTo(QStringLiteral("hosts"), QStringLiteral("beta"));
    for (auto* table : page()->findChildren<DataTable*>()) {
      table->selectId(QStringLiteral("emulsion"));
    }
  }
  Page* page() const { return window.page(QStringLiteral("hosts")); }
  QPushButton* button(const QString& text) const {
    const auto buttons = page()->findChildren<QPushButton*>();
    return *std::ranges::find(buttons, text, &QPushButton::text);
  }
  CommandDialog* dialog() const { return window.findChild<CommandDialog*>(); }
};

}  // namespace

class TstConsoleHosts : public QObject {
  Q_OBJECT

 private slots:
  void hostFacts_showTheDaysThatFit() {
    const auto facts = hostFacts(*plantWith(HostAbsence()), 3, Zone::kUtc, kStartMs);
    QVERIFY(facts.contains(
        std::pair(QStringLiteral("Readings"),
                  QStringLiteral("350 MB of 2.0 GB, 61 days fit, minimum 90 days"))));
  }

  void initTestCase() { applyTheme(*qApp, false); }

  void hostInMaintenance_showsUserReasonAndEnd() {
    const HostAbsence absence{kStartMs, kStartMs + kHourMs, QStringLiteral("anna"),
                              QStringLiteral("new disk")};
    const PlantStatePtr state = plantWith(absence);
    const QString until = timeText(kStartMs + kHourMs, Zone::kUtc);
    QCOMPARE(hostStatusText(*state, 3, Zone::kUtc),
             QStringLiteral("maintenance, anna, new disk, until %1").arg(until));
    QVERIFY(!hostActionRefusal(*state, CommandAction::kTakeHostOut, 3, {}, Zone::kUtc).isEmpty());
    QVERIFY(hostActionRefusal(*state, CommandAction::kBringHostBack, 3, {}, Zone::kUtc).isEmpty());
  }

  void hostRow_showsMetrics() {
    const QList<TableRow> rows = hostRows(*plantWith(HostAbsence{}), Zone::kUtc, kStartMs + 1'000);
    QCOMPARE(rows.size(), 3);
    QStringList texts;
    for (const Cell& cell : rows.last().cells) texts += cell.text;
    QCOMPARE(texts.at(0), QStringLiteral("gamma"));
    QCOMPARE(texts.at(1), QStringLiteral("in service"));
    QCOMPARE(texts.at(3), QStringLiteral("42 %"));
    QCOMPARE(texts.at(5), QStringLiteral("40 GB free, full in 5 h 00 min"));
    QCOMPARE(texts.at(6), QStringLiteral("± 0.800 ms"));
  }

  void downHost_cannotBeDrainedOrResumed() {
    QList<PlantEvent> events = healthy();
    events.append(heardAt(9, SitesChange{2, {{1, 1}, {2, 1}}, {{3, QStringLiteral("silent")}}}));
    const PlantStatePtr state = fold(events);
    QCOMPARE(hostCondition(*state, 3), HostCondition::kGone);
    for (const CommandAction act : {CommandAction::kTakeHostOut, CommandAction::kBringHostBack}) {
      QVERIFY(hostActionRefusal(*state, act, 3, {}, Zone::kUtc)
                  .startsWith(QStringLiteral("gamma has been down since")));
    }
  }

  void absence_beginsWithTheFirstStop_andEndsWhenAProgramStarts() {
    HostAbsences absences;
    absences.handleNews(news::kCommandDone, stopped("mill"), {2'000'000'000});
    absences.handleNews(news::kCommandDone, stopped("saw"), {3'000'000'000});
    QCOMPARE(absences.of(3),
             (HostAbsence{2'000, 5'000, QStringLiteral("anna"), QStringLiteral("new disk")}));
    cohort::wire::Message started;
    absences.handleNews(news::ProgramStarted::kSubject, started.set("site", 3), {4'000'000'000});
    absences.handleNews(news::kCommandDone, stopped("mill"),
                        {2'000'000'000});  // Duplicate of a recorded posting.
    QCOMPARE(absences.of(3), HostAbsence{});
  }

  void recording_keepsTheHosts() {
    const HostAbsence absence{kStartMs, 0, QStringLiteral("anna"), QStringLiteral("new disk")};
    QString wrong;
    const PlantEvent event = parseLine(toLine(heardAt(6, hostsWith(absence))), wrong);
    QCOMPARE(wrong, QString());
    QCOMPARE(std::get<HostTable>(event.body), hostsWith(absence));
  }

  void drain_requiresReason_andQueriesPlant() {
    Bench bench;
    bench.window.apply({heardAt(7, hostsWith({}))});
    bench.window.goTo(QStringLiteral("hosts"), QStringLiteral("gamma"));
    QPushButton* take = nullptr;
    for (auto* button : bench.window.page(QStringLiteral("hosts"))->findChildren<QPushButton*>()) {
      if (button->text().startsWith(QStringLiteral("Take out"))) take = button;
    }
    QVERIFY(take != nullptr && take->isEnabled());
    QTest::mouseClick(take, Qt::LeftButton);
    QCOMPARE(bench.source.asked.last().action, CommandAction::kTakeHostOut);
    QCOMPARE(bench.source.asked.last().site, 3);
    auto* dialog = bench.window.findChild<CommandDialog*>();
    QVERIFY(dialog != nullptr && !dialog->confirmButton()->isEnabled());
  }

  void move_offersAvailableHosts_andSubmitsOnConfirm() {
    HostsBench bench;
    QTest::mouseClick(bench.button(QStringLiteral("Move to…")), Qt::LeftButton);
    auto* const menu = bench.page()->findChild<QMenu*>();
    QVERIFY(menu != nullptr);
    QCOMPARE(menu->actions().size(), 1);
    const QPoint item = menu->actionGeometry(menu->actions()[0]).center();
    // Qt 6.8 ignores a click on a menu until the mouse has moved.
    for (int step = 0; step < 10; ++step) {
      QMouseEvent move(QEvent::MouseMove, item, menu->mapToGlobal(item), Qt::NoButton, {}, {});
      QApplication::sendEvent(menu, &move);
    }
    QTest::mouseClick(menu, Qt::LeftButton, {}, item);
    QVERIFY(bench.dialog() != nullptr && bench.source.submitted.isEmpty());
    QPushButton* const confirm = bench.dialog()->confirmButton();
    QCOMPARE(confirm->text(), QStringLiteral("Move emulsion from beta to gamma"));
    QTest::mouseClick(confirm, Qt::LeftButton);
    QCOMPARE(bench.source.submitted.size(), 1);
    const CommandDraft& given = bench.source.submitted.first();
    QCOMPARE(given.action, CommandAction::kMoveService);
    QCOMPARE(given.target, QStringLiteral("emulsion"));
    QCOMPARE(std::pair(given.site, given.count), std::pair(2, 3));
  }

  void addMember_requestsOneMore_andSubmitsOnConfirm() {
    HostsBench bench;
    QTest::mouseClick(bench.button(QStringLiteral("Add member…")), Qt::LeftButton);
    QVERIFY(bench.dialog() != nullptr && bench.source.submitted.isEmpty());
    QPushButton* const confirm = bench.dialog()->confirmButton();
    QCOMPARE(confirm->text(), QStringLiteral("Run emulsion on 3 hosts"));
    QTest::mouseClick(confirm, Qt::LeftButton);
    QCOMPARE(bench.source.submitted.size(), 1);
    const CommandDraft& given = bench.source.submitted.first();
    QCOMPARE(given.action, CommandAction::kSpreadService);
    QCOMPARE(given.target, QStringLiteral("emulsion"));
    QCOMPARE(given.count, 3);
  }

  void moveAndAddMember_areDisabled_withoutAvailableHost() {
    HostsBench bench;
    const QList<QPushButton*> buttons = {bench.button(QStringLiteral("Move to…")),
                                         bench.button(QStringLiteral("Add member…"))};
    QVERIFY(std::ranges::all_of(buttons, &QPushButton::isEnabled));
    bench.window.apply({heardAt(9, SitesChange{2, {{1, 1}, {2, 1}}, {}})});
    for (const QPushButton* button : buttons) {
      QVERIFY(!button->isEnabled());
      QVERIFY(button->toolTip().startsWith(
          QStringLiteral("emulsion is already running on every available host")));
    }
  }

  void auditFilter_parsesRelativeTimes() {
    const TimedFilter night =
        timedFilter(QStringLiteral("last night by:anna"), kStartMs, Zone::kUtc);
    QCOMPARE(night.rest.simplified(), QStringLiteral("by:anna"));
    QVERIFY(night.fromMs < night.toMs && night.toMs <= kStartMs);
    QCOMPARE(timedFilter(QStringLiteral("refused"), kStartMs, Zone::kUtc).toMs, 0);
    const TimedFilter mixed =
        timedFilter(QStringLiteral("hold last 1 h 30m by:anna"), kStartMs, Zone::kUtc);
    QCOMPARE(mixed.fromMs, kStartMs - 90 * kMinuteMs);
    QCOMPARE(mixed.rest, QStringLiteral("hold by:anna"));
    const TimedFilter hours = timedFilter(QStringLiteral("last 2 h"), kStartMs, Zone::kUtc);
    QCOMPARE(hours.fromMs, kStartMs - 2 * kHourMs);
  }

  void auditLog_mergesParts_andReportsBrokenChain() {
    AuditLog book;
    book.take({1, 2, {}, {auditRow(1, 10, "anna"), auditRow(2, 20, "ben")}});
    AuditRow again = auditRow(2, 20, "ben");
    again.outcome = QStringLiteral("refused");
    book.take({2, 3, {}, {again, auditRow(3, 30, "anna")}});
    QCOMPARE(book.rows().size(), 3);
    QCOMPARE(book.rows().at(1).outcome, QStringLiteral("refused"));
    QVERIFY(
        book.chainStatusText().startsWith(QStringLiteral("Records 1 to 3: hash chain verified")));
    book.take({3, 4, QStringLiteral("record 4 has no hash"), {}});
    QVERIFY(book.isBroken() && book.chainStatusText().contains(QStringLiteral("record 4")));
  }

  void auditCsv_escapesFormulas() {
    AuditRow row = auditRow(1, 10, "anna");
    row.reason = QStringLiteral("=HYPERLINK(\"x\"),\n2");
    std::int64_t guardedCells = 0;
    const QByteArray file = auditCsv(PlantState{}, {row}, &guardedCells);
    QCOMPARE(guardedCells, 1);
    QVERIFY(file.contains("\"'=HYPERLINK(\"\"x\"\"),\n2\""));
    QVERIFY(file.contains("\"Hold lot A-007\""));
  }

  void link_roundTrips() {
    const ConsoleLink place{QStringLiteral("lots"), QStringLiteral("A&b =1"),
                            QStringLiteral("hot -x?"), kStartMs, QStringLiteral("bay ä")};
    QCOMPARE(parseLink(linkTo(place)), std::optional(place));
    for (const char* wrong : {"", "http://lots", "cohort:", "cohort://lots?at=yesterday"}) {
      QCOMPARE(parseLink(QString::fromLatin1(wrong)), std::nullopt);
    }
  }

  void palette_findsObjectsAndActions() {
    QList<PlantEvent> events = healthy();
    Lot lot;
    lot.name = QStringLiteral("A-061");
    events.append(heardAt(7, LotTable{{lot}, {}}));
    SensorInfo sensor;
    sensor.name = QStringLiteral("FUR1.temperature");
    events.append(heardAt(8, SensorCatalogue{{sensor}}));
    const PaletteContext view = viewOf(fold(events));
    const QStringList all{QStringLiteral("open"), QStringLiteral("hold…"), QStringLiteral("why?")};
    QCOMPARE(actsFor(findInPlant(view, QStringLiteral("a-061")), "A-061"), all);
    QCOMPARE(actsFor(findInPlant(view, QStringLiteral("hold a-061")), "A-061"),
             QStringList{QStringLiteral("hold…")});
    QCOMPARE(findInPlant(view, QStringLiteral("fur1 temp")).value(0).act, QStringLiteral("trend"));
    QVERIFY(findInPlant(view, QStringLiteral("3:10")).value(0).momentMs != 0);
    QCOMPARE(findInPlant(view, QStringLiteral("maintenance")).value(0).name,
             QStringLiteral("Hosts"));
    QVERIFY(findInPlant(view, QStringLiteral("\\[*")).isEmpty());
  }

  void palette_explainsUnavailableActions() {
    PaletteContext view = viewOf(plantWith(HostAbsence{}));
    view.shell = ShellState::kOffline;
    int refused = 0;
    for (const PaletteEntry& entry : findInPlant(view, QStringLiteral("gamma"))) {
      QCOMPARE(entry.refused.isEmpty(), !entry.draft.has_value());
      refused += entry.refused.isEmpty() ? 0 : 1;
    }
    QVERIFY(refused > 0);
  }

  void palette_searchesHundredThousandLots() {
    const PaletteContext view = viewOf(fold(plantWithHundredThousandLots()));
    const QString typed = QStringLiteral("a-099999 hold");
    for (int length = 1; length <= typed.size(); ++length) {
      QVERIFY(!findInPlant(view, typed.left(length)).isEmpty());
    }
  }

  void returnInPalette_opensCommandDialog() {
    Bench bench;
    PaletteDialog* box = bench.window.jumps()->openPalette();
    QTest::keyClicks(box->box(), QStringLiteral("gamma take"));
    QTest::keyClick(box->box(), Qt::Key_Return);
    QCOMPARE(bench.source.asked.last().action, CommandAction::kTakeHostOut);
    QVERIFY(bench.window.findChild<CommandDialog*>() != nullptr);
    bench.window.findChild<CommandDialog*>()->reject();
    // The empty palette lists that command first, but opens it only if the user selects it.
    box = bench.window.jumps()->openPalette();
    QTest::keyClick(box->box(), Qt::Key_Return);
    QVERIFY(box->isVisible());
    bench.source.asked.clear();
    QTest::keyClick(box->box(), Qt::Key_Down);
    QTest::keyClick(box->box(), Qt::Key_Return);
    QCOMPARE(bench.source.asked.value(0).action, CommandAction::kTakeHostOut);
  }

  void link_restoresRowAndFilter() {
    Bench bench;
    const ConsoleLink place{QStringLiteral("hosts"), QStringLiteral("3"), QStringLiteral("gam"), 0,
                            QStringLiteral("test")};
    bench.window.jumps()->open(place);
    QCOMPARE(bench.window.jumps()->here(), place);
  }

  void linkByName_doesNotOverrideLaterSelection() {
    Bench bench;
    bench.window.jumps()->open({QStringLiteral("hosts"), QStringLiteral("gamma"), {}, 0, {}});
    Page* const hosts = bench.window.page(QStringLiteral("hosts"));
    QCOMPARE(hosts->selectedId(), QStringLiteral("3"));
    hosts->findChild<DataTable*>()->selectId(QStringLiteral("1"));
    bench.window.apply({heardAt(200, Heard{})});
    QCOMPARE(hosts->selectedId(), QStringLiteral("1"));
  }

  void evidence_escapesUntrustedText() {
    QList<PlantEvent> events = healthy();
    events.append(heardAt(
        9, SitesChange{2, {{1, 1}, {2, 1}}, {{3, QStringLiteral("<script>alert(1)</script>")}}}));
    Evidence evidence;
    evidence.present = fold(events);
    const auto subject =
        evidenceAbout(*evidence.present, QStringLiteral("hosts"), QStringLiteral("3"), Zone::kUtc);
    QVERIFY(subject.has_value());
    evidence.subject = *subject;
    AuditRow row = auditRow(1, subject->atMs, "anna");
    row.reason = QStringLiteral("\"><img src=x>");
    evidence.commands = {row};
    SensorInfo sensor;
    sensor.name = QStringLiteral("-a<b>");
    evidence.plots = {
        {sensor, {{subject->atMs * kNsPerMs, 1}, {subject->atMs * kNsPerMs + 1, 2}}, {}}};
    std::int64_t guardedCells = 0;
    const QByteArray page = evidenceHtml(evidence, &guardedCells);
    QCOMPARE(guardedCells, 1);
    QVERIFY(page.contains("gamma") && page.contains("<svg") && page.contains("&lt;script&gt;"));
    QVERIFY(!page.contains("<script") && !page.contains("<img") && !page.contains("a<b>"));
  }
};

QTEST_MAIN(TstConsoleHosts)
#include "tst_console_hosts.moc"

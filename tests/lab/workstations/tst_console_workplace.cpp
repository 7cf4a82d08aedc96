// Goal: twelve everyday jobs work on a remote console, each in at most eight acts. An act is a
// click, a shortcut or a typed field.
// Method: an engineer uses the real window, connected through the workstation gateway to a manual
// line with 554 lots, process rules and a chart that is out of control. The command line checks the
// results. The tests follow one another. If COHORT_PICTURES names a folder, screenshots go there.
#include <QHeaderView>
#include <QLabel>
#include <QPushButton>
#include <QTabBar>
#include <QtTest>

#include "console/bridge/live/live_source.h"
#include "console/models/common/sorted_index_model.h"
#include "console/models/stations/station_text.h"
#include "console/pages/commands/command_dialog.h"
#include "console/pages/commands/lot_list_dialog.h"
#include "console/pages/common/data_table.h"
#include "console/pages/history/run_window.h"
#include "console/pages/shell/preferences.h"
#include "console/pages/style/theme.h"
#include "lab/console/console_driver.h"
#include "lab/free_port.h"
#include "lab/workstations/gateway_plant.h"
#include "program/paths.h"

using namespace cohort;
using namespace cohort::console;
using lab::until;

namespace {

constexpr int kMaxActs = 8;
constexpr int kLotCount = 554;

constexpr const char* kLine = R"(
[[stations]]
name = "ETCH-"
count = 2
family = "etch"
manual = true
[[stations]]
name = "GAUGE-1"
family = "gauge"
manual = true
[[stations]]
name = "CLEAN-"
count = 2
family = "clean"
manual = true
[fab]
transport = "manual"
families = [
  { name = "etch", kind = "process", area = "Etch" },
  { name = "gauge", kind = "metrology", area = "Metrology" },
  { name = "clean", kind = "process", area = "Wet", pm = [
    { name = "bath", every_hours = 1000, first_hours = 0.01, minutes = 30 }] },
]
recipes = [
  { name = "etch", family = "etch", minutes = 30 },
  { name = "depth", family = "gauge", minutes = 10 },
  { name = "inspect", family = "gauge", minutes = 10 },
  { name = "clean", family = "clean", minutes = 20, qualified_tools = ["CLEAN-1"] },
]
products = [{ name = "A", route = "main" }]
[[fab.routes]]
name = "main"
queue_limits = [{ from = "10", to = "20", minutes = 6000 }]
step_rules = [{ step = "40", sampling_percent = 50 }]
steps = [
  { op = "10", recipe = "etch" },
  { op = "20", recipe = "depth", measures = [{ name = "depth", unit = "nm", low = 90, high = 110, wafers = 2 }] },
  { op = "30", recipe = "clean" },
  { op = "40", recipe = "inspect" },
  { op = "50", recipe = "clean" },
]
[[services]]
name = "sensors"
sites = [1, 2]
[[services]]
name = "charts"
sites = [1, 2]
[[services]]
name = "recorder"
sites = [1, 2]
)";

/// The plant and the terminal that prepares and checks it.
class Line : public lab::GatewayPlant {
 public:
  Line()
      : GatewayPlant(tests::source_path("deploy/certificates"),
                     fmt::format("port = {}", test::free_port()), {kLine, {}}) {
    for (const char* service : {"sensors", "charts", "recorder"}) {
      for (const int site : {1, 2}) start(service, site);
    }
  }

  QByteArray type(const QString& line) const { return command(line.split(u' '), kPassword); }
  bool shows(const QString& line, const char* text) const {
    QByteArray output;
    const auto hasText = [&] {
      return succeeds(line.split(u' '), &output) && output.simplified().contains(text);
    };
    if (until(hasText)) return true;
    qInfo("%s", output.constData());
    return false;
  }

  void etch(const QString& lot, const QString& tool) const {
    type(QString("lots start A --lot %1").arg(lot));
    type(QString("lots track-in %1 --station %2 --op 10").arg(lot, tool));
    type(QString("lots track-out %1 --op 10").arg(lot));
  }
  void measure(const QString& lot, double depth) const {
    type(QString("lots track-in %1 --station GAUGE-1 --op 20").arg(lot));
    type(QString("lots track-out %1 --op 20 --value depth@1=%2 --value depth@2=%3")
             .arg(lot)
             .arg(depth - 0.5)
             .arg(depth + 0.5));
  }

  /// Runs a baseline. Then lot M-1 skips the measurement, and lot V-1 violates the chart.
  void prepare() const {
    QVERIFY(until([this] { return succeeds({"stations", "queue", "ETCH-1"}); }));
    for (int run = 1; run <= 10; ++run) {
      etch(QString("B-%1").arg(run), "ETCH-1");
      measure(QString("B-%1").arg(run), 99 + (run * 7 % 5) * 0.5);
    }
    QVERIFY(shows("charts plot GAUGE-1.measured_depth", "B-10"));
    type("charts save depth GAUGE-1.measured_depth --baseline-runs 10 --rules 1 --hold");
    etch("G-1", "ETCH-1");
    measure("G-1", 100);
    for (const char* lot : {"M-1", "V-1", "Q-2", "Q-1"}) etch(lot, "ETCH-2");
    type("lots skip-step M-1 --op 20 --reason queue");
    measure("V-1", 112);
    QVERIFY(shows("charts show depth", "M-1, V-1"));
    type("lots start A --lot S-1 --op 40");
    type(QString("lots start A --count %1").arg(kLotCount - 16));
    type("users add anna --roles admin");
    type("login anna");
    type("users add erik --roles engineer");
    type("logout");
    create_bundle("desk");
  }
};

struct Desk {
  explicit Desk(const Line& line)
      : source(config::read_plant_file(line.path("desk/plant.toml")).value(), SiteId{1}) {
    QObject::connect(&ticker, &QTimer::timeout, &window, &MainWindow::tick);
    ticker.start(kPollMs);
    window.resize(1920, 1080);
    window.show();
    source.start();
  }

  LiveSource source;
  Preferences preferences{false};
  MainWindow window{&source, &preferences, false, QDateTime::currentMSecsSinceEpoch};
  QTimer ticker;
  ConsoleDriver driver{window};
};

}  // namespace

class TstConsoleWorkplace : public QObject {
  Q_OBJECT

 private slots:
  void initTestCase() {
    applyTheme(*qApp, false);
    line_ = std::make_unique<Line>();
    line_->prepare();
    if (QTest::currentTestFailed()) return;
    desk_ = std::make_unique<Desk>(*line_);
    QVERIFY(until([this] { return state().person.hasUsers && state().lots.size() == kLotCount; }));
    desk_->source.logIn("erik", Line::kPassword);
    QVERIFY(until([this] { return state().person.user == "erik"; }));
  }
  void cleanupTestCase() {
    desk_.reset();
    line_.reset();
  }
  void init() {
    while (QWidget* const dialog = QApplication::activeModalWidget()) dialog->hide();
    desk_->window.goTo("about");
    takeActs();
  }

  void job1_findALot() {
    search("a-417");
    QVERIFY(driver().page()->selectedId() == "A-417" && sees("25 wafers in box"));
    checkActs();
  }

  void job2_seeAToolsNextLots_andExpedite() {
    driver().click("Equipment");
    driver().clickRow("Tools", "ETCH-1");
    for (QPushButton* const button : driver().page()->findChildren<QPushButton*>()) {
      if (button->text() == "Operate") driver().click(button, button->rect().center());
    }
    QVERIFY(until([this] { return nextLot().startsWith("A-001"); }));
    search("expedite a-300");
    driver().submitByMouse({});
    QVERIFY2(until([this] { return nextLot().startsWith("A-300"); }), qPrintable(nextLot()));
    checkActs();
  }

  void job3_reworkALot() {
    search("b-1");
    driver().click("Rework…");
    enterReason("residue");
    driver().submitByMouse({});
    QVERIFY(line_->shows("lots show B-1", "rework from step 3 to step 2; reason: residue"));
    checkActs();
  }

  void job4_handOver() {
    driver().clickSecondTab("Overview");
    enter("watch ETCH-2");
    driver().click("Sign");
    QVERIFY(line_->shows("shift", "watch ETCH-2"));
    checkActs();
  }

  void violation_showsItsLotsToolsAndTraces() {
    driver().clickSecondTab("History");
    QVERIFY(until(
        [this] { return column("Suspect tools", "tool") == QStringList{"GAUGE-1", "ETCH-2"}; }));
    QCOMPARE(column("Affected lots", "lot"), QStringList({"M-1", "V-1"}));
    QCOMPARE(driver().table("Affected lots")->selectedIds(), QStringList("V-1"));
    QCOMPARE(column("Charted runs", "notes").join(QString()), QString());
    picture("violation");
    driver().click("Traces");
    auto* const traces = driver().page()->findChild<RunWindow*>();
    QVERIFY(until([traces] { return traces->comparison().runs.value(0).lots == "V-1"; }));
    traces->reject();
  }

  void job5_chartViolationToDisposition() {
    QCOMPARE(incidentOf("lot.V-1.held").cause, incidentOf("chart.depth.violation").id);
    driver().click("Incidents");
    driver().clickRow("Incidents", incidentOf("chart.depth.violation").id);
    driver().click("Go to source");
    driver().click("Use as is…");
    enter("gauge was not zeroed");
    picture("use-as-is");
    confirmAll({"done", "done"});
    checkActs();
    QVERIFY(line_->shows("lots show V-1", "chart depth): gauge was not zeroed"));
    QVERIFY(until([this] { return findLot(state(), "V-1")->stage != LotStage::kHeld; }));
    QVERIFY(sees("Use as is (V-1): gauge was not zeroed (erik)"));
  }

  void unmeasuredLot_isRemeasured_andTheToolIsStopped() {
    driver().clickSecondTab("History");
    driver().clickRow("Affected lots", "M-1");
    driver().click("Remeasure…");
    enter("never measured");
    confirmAll({"done", "done"});
    QVERIFY(line_->shows("lots show M-1", "rework from step 3 to step 2; reason: Remeasure (run "));
    driver().clickRow("Suspect tools", "ETCH-2");
    driver().click("Stop tool…");
    driver().press(Qt::Key_Down);  // The cause has no default.
    enterReason("etches too deep");
    confirmAll({"done", "done"});
    QVERIFY(line_->shows("stations show ETCH-2", "etches too deep"));
    QVERIFY(sees("Remeasure (M-1): never measured") && sees("Stop tool (ETCH-2): etches too deep"));
    picture("decided");
  }

  void history_showsValuesAndTheDecision() {
    search("v-1");
    QVERIFY(sees("gauge was not zeroed"));
    picture("lot");
    clickTab("History");
    driver().clickRow("Wafer history", "step 1");
    QCOMPARE(column("Values of the op", "value"), QStringList({"111.5 nm", "112.5 nm"}));
    picture("history");
    driver().click("2");
    QCOMPARE(column("Values of the op", "wafer"), QStringList("V-1.02"));
    clickTab("Route");
  }

  void job6_rankLotsByRemainingQueueTime() {
    driver().click("Lots");
    const DataTable* const table = driver().table("WIP");
    const QList<Column>& columns = table->rows()->columns();
    const auto section =
        int(std::ranges::find(columns, QString("qtime"), &Column::key) - columns.begin());
    QHeaderView* const header = table->horizontalHeader();
    driver().click(header->viewport(), {header->sectionViewportPosition(section) + 20, 8});
    QStringList lots = column("WIP", "lot").first(4);
    lots.removeIf([](const QString& lot) { return !lot.startsWith("Q-"); });
    QCOMPARE(lots, QStringList({"Q-2", "Q-1"}));
    checkActs();
  }

  void job7_seeDuePms_andSignOneOff() {
    driver().click("Equipment");
    QVERIFY(until([this] { return column("Tools", "pm").join(u' ').contains("bath"); }));
    driver().clickRow("Tools", "CLEAN-1");
    clickTab("PM");
    driver().click("Sign off…");
    enterReason("bath changed");
    driver().submitByMouse({});
    QVERIFY(line_->shows("audit", "bath changed"));
    QVERIFY(until([this] { return findStation(state(), "CLEAN-1")->state == "standby"; }));
    checkActs();
  }

  void job8_qualifyATool() {
    driver().click("Equipment");
    driver().clickRow("Tools", "CLEAN-2");
    clickTab("Recipes");
    driver().click("Qualify…");
    enterReason("monitor wafers passed");
    driver().submitByMouse({});
    QVERIFY(line_->shows("stations show CLEAN-2", "monitor wafers passed"));
    checkActs();
  }

  void job9_skipASampledStep_orForceIt() {
    search("skip s-1");
    driver().press(Qt::Key_Down);
    enterReason("gauge is busy");
    driver().submitByMouse({});
    QVERIFY(until([this] { return findLot(state(), "S-1")->step == 5; }));
    checkActs();
    search("rework s-1");
    enterReason("inspect after all");
    driver().submitByMouse({});
    QVERIFY(until([this] { return findLot(state(), "S-1")->step == 4; }));
    checkActs();
  }

  void job10_scrapTwoBrokenWafers() {
    search("b-2");
    driver().click("7");
    driver().click("12");
    driver().click("Scrap…");
    enter("broken");
    picture("scrap");
    driver().submitByMouse({});
    checkActs();
    QVERIFY(until([this] { return findLot(state(), "B-2")->wafers == 23; }));
    QVERIFY(until([this] {
      return driver().button("12")->accessibleDescription() == "B-2.12, scrapped: broken";
    }));
    QCOMPARE(driver().button("7")->accessibleDescription(), "B-2.07, scrapped: broken");
    QVERIFY(driver().button("24")->isEnabled() && driver().button("25")->isEnabled());
  }

  void experiment_splitsOffThePickedWafers() {
    search("a-100");
    driver().click("4");
    driver().click("5");
    driver().click("Experiment…");
    driver().press(Qt::Key_Down);
    fill("variant", "short");
    fill("instructions", "Etch for 20 s.");
    enterReason("trial");
    picture("experiment");
    confirmAll({"done"});
    QVERIFY(line_->shows("lots show A-100-X1", "etch+short"));
    QVERIFY(until([this] { return findLot(state(), "A-100")->wafers == 23; }));
  }

  void command_appliesToAllSelectedLots() {
    search("b-3");
    driver().click("Hold…");
    driver().submitByMouse("particles");
    QVERIFY(until([this] { return findLot(state(), "B-3")->stage == LotStage::kHeld; }));
    driver().clickFilter();
    driver().type("lot:b- -b-1 -b-2");
    driver().clickRow("WIP", "B-3");
    driver().press(Qt::Key_A, Qt::ControlModifier);
    QVERIFY(sees("all selected lots (175 wafers)"));
    picture("selection");
    driver().click("Release hold…");
    QVERIFY(
        until([this] { return column("Preview and results", "status").count("excluded") == 6; }));
    picture("release");
    driver().click("Cancel");
    driver().click("Hold…");
    enter("bath contaminated");
    confirmAll(QStringList(7, "done"));
    QVERIFY(line_->shows("lots show B-9", "bath contaminated"));
    driver().page()->setFilterText({});
  }

  void job11_holdAllLotsThatAToolRan() {
    driver().click("Lots");
    driver().click("Recall…");
    enter("ETCH-2");
    QWidget* const matches = QApplication::activePopupWidget();
    QVERIFY(matches != nullptr);
    driver().click(matches, {10, 10});
    QVERIFY(until([this] {
      return column("Preview and results", "name") == QStringList{"M-1", "Q-1", "Q-2", "V-1"};
    }));
    picture("recall");
    confirmAll(QStringList(4, "held"));
    checkActs();
    QVERIFY(line_->shows("lots show Q-2", "by erik: recall: station ETCH-2"));
  }

  void holdReworkAndScrap_appearOnTheLotAndTheChart() {
    const auto decide = [this](const char* lot, const QString& title, const QString& reason) {
      driver().clickSecondTab("History");
      QVERIFY(until([&] { return column("Affected lots", "lot").contains(lot); }));
      driver().clickRow("Affected lots", lot);
      driver().click(qPrintable(title + "…"));
      enterReason(reason);
      confirmAll({"done", "done"});
      QVERIFY(line_->shows(QString("lots show %1").arg(lot), qPrintable(reason)));
      QVERIFY(sees(qPrintable(QString("%1 (%2): %3").arg(title, lot, reason))));
    };
    decide("M-1", "Hold", "awaits the customer");
    decide("V-1", "Rework", "check the depth again");
    QVERIFY(until([this] { return findLot(state(), "V-1")->step == 2; }));
    decide("M-1", "Scrap", "etched through");
    QVERIFY(until([this] { return findLot(state(), "M-1")->wafers == 0; }));
  }

  void recall_ofAnUnknownMaterial_isNoAllClear() {
    driver().click("Lots");
    driver().click("Recall…");
    fill("material", "PR-9");
    QVERIFY(sees("Cannot trace"));
    QVERIFY(!lotList()->confirmButton()->isEnabled());
    driver().click("Cancel");
  }

  void job12_hostKilled_incidentGroupsAndNews() {
    QVERIFY(line_->kill_process("cohortd", 3));
    QVERIFY(until([this] { return !state().failures.isEmpty(); }));
    driver().click("Incidents");
    QVERIFY(until([this] { return tableSays("Incidents", "s3"); }));
    driver().click("Groups");
    QVERIFY(until([this] { return tableSays("Groups", "below minimum"); }));
    driver().click("News");
    QVERIFY(until([this] { return tableSays("Postings", "s3"); }));
    checkActs();
  }

 private:
  const ConsoleDriver& driver() const { return desk_->driver; }
  const PlantState& state() const { return *desk_->window.snapshot().state; }
  QWidget* top() const {
    QWidget* const modal = QApplication::activeModalWidget();
    return modal != nullptr ? modal : &desk_->window;
  }
  LotListDialog* lotList() const { return qobject_cast<LotListDialog*>(top()); }

  int takeActs() { return std::exchange(acts_, 0) + driver().takeActionCount(); }
  void checkActs() {
    const int acts = takeActs();
    qInfo("%d acts", acts);
    QVERIFY(acts > 0 && acts <= kMaxActs);
  }

  /// Types a field, which counts as an act of its own.
  void enter(const QString& text) {
    acts_ = takeActs();
    driver().type(text);
  }
  void fill(const char* field, const QString& text) {
    auto* const input = top()->findChild<QWidget*>(field);
    QVERIFY2(input != nullptr, field);
    driver().click(input, input->rect().center());
    enter(text);
  }
  void enterReason(const QString& text) { fill("reason", text); }
  void search(const QString& text) {
    driver().press(Qt::Key_K, Qt::ControlModifier);
    enter(text);
    driver().press(Qt::Key_Return);
    QCoreApplication::processEvents();
  }
  void clickTab(const QString& title) {
    for (QTabBar* const bar : driver().page()->findChildren<QTabBar*>()) {
      for (int tab = 0; tab < bar->count(); ++tab) {
        if (bar->isVisible() && bar->tabText(tab) == title)
          return driver().click(bar, bar->tabRect(tab).center());
      }
    }
    QFAIL(qPrintable(title));
  }
  /// Confirms the open list of lots, checks its results and closes it.
  void confirmAll(const QStringList& results) {
    QVERIFY(lotList() != nullptr);
    QPushButton* const confirm = lotList()->confirmButton();
    QVERIFY2(until([confirm] { return confirm->isEnabled(); }), qPrintable(visibleText()));
    driver().click(confirm, confirm->rect().center());
    QVERIFY2(until([this] { return lotList()->isFinished(); }), qPrintable(visibleText()));
    QVERIFY2(column("Preview and results", "status") == results, qPrintable(visibleText()));
    picture(QString("results-%1").arg(QTest::currentTestFunction()));
    driver().click("Close");
  }

  QStringList column(const char* table, const char* key) const {
    QStringList texts;
    for (const ConsoleDriver::Row& row : driver().rows(table)) texts += row[key];
    return texts;
  }
  bool tableSays(const char* table, const char* text) const {
    return std::ranges::any_of(driver().rows(table), [text](const ConsoleDriver::Row& row) {
      return row.values().join(u' ').contains(text);
    });
  }
  QString visibleText() const {
    QStringList texts;
    for (const QLabel* const label : top()->findChildren<QLabel*>()) {
      if (label->isVisible()) texts += label->text();
    }
    return texts.join(u'|');
  }
  bool sees(const char* text) const {
    if (until([&] { return visibleText().contains(text); })) return true;
    qInfo("%s", qPrintable(visibleText()));
    return false;
  }
  Incident incidentOf(const QString& alarm) const {
    const QList<Incident>& incidents = desk_->window.snapshot().incidents;
    const auto found = std::ranges::find(incidents, alarm, &Incident::alarm);
    return found == incidents.end() ? Incident() : *found;
  }
  /// Returns the first entry of the dispatch list on the Operate screen.
  QString nextLot() const {
    QMap<int, QString> entries;
    for (const QAbstractButton* const button : driver().page()->findChildren<QAbstractButton*>()) {
      if (button->isVisible() && button->text().startsWith("A-"))
        entries[button->y()] = button->text();
    }
    return entries.isEmpty() ? QString() : entries.first();
  }

  void picture(const QString& name) {
    const QString folder = qEnvironmentVariable("COHORT_PICTURES");
    if (folder.isEmpty()) return;
    for (const bool isDark : {true, false}) {
      desk_->preferences.setDark(isDark);
      for (const QSize size : {QSize(1366, 768), QSize(1920, 1080)}) {
        desk_->window.resize(size);
        QCoreApplication::processEvents();
        driver().page()->showDetail();
        for (int round = 0; round < 4; ++round) QCoreApplication::processEvents();
        QVERIFY(top()->grab().save(QString("%1/%2-%3-%4.png")
                                       .arg(folder, name, isDark ? "dark" : "light")
                                       .arg(size.width())));
      }
    }
  }

  std::unique_ptr<Line> line_;
  std::unique_ptr<Desk> desk_;
  int acts_ = 0;
};

QTEST_MAIN(TstConsoleWorkplace)
#include "tst_console_workplace.moc"

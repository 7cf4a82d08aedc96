// Goal: an operator can do the tasks of docs/guide/operate.md with a scanner and taps.
// Method: the real window at 1366x768, on a manual line of 36 tools that runs as real processes.
// The tests follow one another. If COHORT_PICTURES names a folder, screenshots are saved there.
#include <QPushButton>
#include <QTabBar>
#include <QtTest>

#include "console/bridge/live/live_source.h"
#include "console/models/news/news_text.h"
#include "console/operator_hands.h"
#include "console/pages/commands/recall_dialog.h"
#include "console/pages/common/data_table.h"
#include "console/pages/operate/touch_widgets.h"
#include "console/pages/shell/preferences.h"
#include "console/pages/style/theme.h"
#include "lab/service_plant.h"
#include "platform/config/plant_file.h"

using namespace cohort::console;
using cohort::lab::ServicePlant;
using cohort::lab::until;

namespace {

constexpr const char* kLine = R"(
[[services]]
name = "scheduling"
sites = [1, 2, 3]
minimum = 2
[[services]]
name = "operators"
sites = [1, 2, 3]
minimum = 2
[[stations]]
name = "WET-"
count = 12
family = "wet"
manual = true
[[stations]]
name = "FURNACE-"
count = 20
family = "furnace"
manual = true
[[stations]]
name = "ALIGNER-"
count = 4
family = "aligner"
manual = true
[fab]
transport = "manual"
families = [
  { name = "wet", kind = "process", area = "Main bay", max_lots = 2 },
  { name = "furnace", kind = "process", area = "Main bay" },
  { name = "aligner", kind = "process", area = "Yellow room" },
]
recipes = [
  { name = "RCA", family = "wet", minutes = 30 },
  { name = "OXIDE-100", family = "furnace", minutes = 180 },
  { name = "PATTERN", family = "aligner", minutes = 45 },
]
products = [{ name = "Diode", route = "diode" }]
[[fab.routes]]
name = "diode"
queue_limits = [{ from = "10", to = "20", minutes = 1200 }]
[[fab.routes.steps]]
op = "10"
recipe = "RCA"
instructions = "SC-1 and SC-2 for 10 min each. Rinse and dry."
[[fab.routes.steps]]
op = "20"
recipe = "OXIDE-100"
module = "Field oxide"
instructions = "Dry oxidation at 1000 °C. Measure one wafer at the center and four edge sites."
measures = [{ name = "thickness", unit = "nm", low = 90, target = 100, high = 110, sites = 5 }]
[[fab.routes.steps]]
op = "30"
recipe = "PATTERN"
instructions = "Coat, expose at 340 mJ/cm² and develop. Inspect every wafer."
materials = ["HPR504", "FHD-5"]
mask = "contact"
measures = [{ name = "pattern", unit = "pass/fail", wafers = "all" }]
)";
constexpr const char* kPassword = "correct horse";

struct LiveTerminal {
  explicit LiveTerminal(const std::vector<std::string>& services = {"news", "scheduling", "alarms"})
      : plant("", services, {kLine, {}}) {
    for (int site = 1; site <= 3; ++site) plant.start("operators", site);
    QObject::connect(&ticker, &QTimer::timeout, &window, &MainWindow::tick);
    ticker.start(kPollMs);
    window.resize(1366, 768);
    window.show();
    source.start();
  }

  ServicePlant plant;
  LiveSource source{cohort::config::read_plant_file(plant.file()).value(), cohort::SiteId{1}};
  Preferences preferences{false};
  MainWindow window{&source, &preferences, false, QDateTime::currentMSecsSinceEpoch};
  QTimer ticker;
  fixture::OperatorHands hands{window};
};

}  // namespace

#define AWAIT_MESSAGE(text) \
  QVERIFY2(until([&] { return hands().says(text); }), qPrintable(hands().message()))

class TstConsoleOperator : public QObject {
  Q_OBJECT

 private slots:
  void initTestCase() {
    applyTheme(*qApp, false);
    terminal_ = std::make_unique<LiveTerminal>();
    qputenv("COHORT_SESSION", terminal_->plant.path("session").c_str());
    // The plant reaches its level shortly after it has started.
    QVERIFY(until([this] { return terminal_->plant.succeeds({"stations", "queue", "WET-1"}); }));
    for (const char* lot : {"2649-01", "2650-01", "2651-01", "2652-01", "2653-01"}) {
      run(QStringLiteral("lots start Diode --wafers 4 --box BOX-%1 --lot %1").arg(lot));
    }
    run("lots hold 2653-01 --reason particles");
    hands().arrive();
    AWAIT_MESSAGE("Scan a tool or a lot");
  }
  void cleanupTestCase() { terminal_.reset(); }

  void trackIn_takesTwoScansAndOneTap() {
    QVERIFY(until([this] { return hands().find("WET-1") != nullptr; }));
    picture("tools");
    hands().tap("Change user");
    hands().enter("maria");
    hands().enter("WET-1");
    hands().enter("BOX-2649-01");
    confirm("Track in");
    AWAIT_MESSAGE("Start processing 2649-01 on WET-1");
    QVERIFY(until([this] { return hands().canTap("Track out"); }));
    picture("started");
    hands().tap("Track in");
    hands().enter("BOX-2649-01");
    QVERIFY(until([this] { return hands().canTap("Track out"); }));
    QVERIFY(hands().says("Start processing"));
    const QByteArray queue = run("stations queue WET-1");
    qInfo("\n%s", queue.constData());
    QVERIFY(queue.contains("maria") && queue.contains("on hold: particles"));
    QVERIFY(run("--json stations queue WET-2").contains(R"("can_track_in":true)"));
    confirm("Track out");
    AWAIT_MESSAGE("Next: op 20 on FURNACE-1");
  }

  void wrongScans_areExplained() {
    hands().enter("2653-01");
    AWAIT_MESSAGE("on hold: particles");
    QVERIFY(!hands().canTap("Track in"));
    hands().enter("2649-01");
    AWAIT_MESSAGE("not on WET-1");
    picture("refused");
    hands().enter("2649-1");
    AWAIT_MESSAGE("\"2649-1\" is not a known tool");
  }

  void batch_isTrackedInTogether_andLeavesOneByOne() {
    for (const char* text : {"2650-01", "2651-01", "2651-01"}) hands().enter(text);
    AWAIT_MESSAGE("Tap Track in.");
    picture("batch");
    confirm("Track in 2 lots");
    AWAIT_MESSAGE("Start processing 2650-01, 2651-01");
    confirm("Track out");
    AWAIT_MESSAGE("Still in the tool: 2651-01");
    picture("rest");
    hands().tap("Select 2651-01");
    confirm("Abort…");
    hands().enter("2651-01");  // A scan lands in the reason field, and confirms nothing.
    hands().press(Qt::Key_Return);
    hands().tap("Wrong tool");
    picture("abort");
    confirm("Not started");
    AWAIT_MESSAGE("Aborted op 10 of 2651-01. Next: op 10");
  }

  void valueOutsideItsLimits_isMarked_andHoldsTheLot_untilItIsCorrected() {
    hands().enter("FURNACE-1");
    hands().enter("2649-01");
    confirm("Track in");
    QVERIFY(until([this] { return hands().find("thickness on slot 2") != nullptr; }));
    hands().tap("thickness on slot 2");
    for (const char* value : {"99,5", "101.2", "118", "100,4"}) hands().enter(value);
    const auto* const cell = hands().find<QLineEdit>("thickness, slot 2, site 3");
    QVERIFY(cell != nullptr);
    QCOMPARE(static_cast<const TouchEdit*>(cell)->status(), operate::ValueStatus::kTooHigh);
    QVERIFY(!hands().canTap("Track out and hold"));
    hands().enter("98,9");
    QCOMPARE(hands().focusName(), QStringLiteral("Scan"));
    picture("values");
    confirm("Track out and hold");
    AWAIT_MESSAGE("On hold");
    confirm("Undo…");
    hands().tap("Wrong value");
    confirm("Undo track-out");
    QVERIFY(until([this] { return hands().find("thickness on slot 2") != nullptr; }));
    picture("undone");
    QCOMPARE(hands().textOf("thickness, slot 2, site 2"), QStringLiteral("101.2"));
    hands().tap<QLineEdit>("thickness, slot 2, site 3");
    hands().enter("108");
    hands().press(Qt::Key_Escape);
    confirm("Track out");
    AWAIT_MESSAGE("Next: op 30");
    QVERIFY(run("--json lots show 2649-01").contains("99.5"));
  }

  void batchesAreScanned_andVerdictsTapped() {
    for (const char* text : {"2649-01", "ALIGNER-1", "B-1207", "B-1207"}) hands().enter(text);
    AWAIT_MESSAGE("Scan the batch of FHD-5");
    for (const char* text : {"D-88", "gate"}) hands().enter(text);
    AWAIT_MESSAGE("Wrong mask: gate");
    picture("mask");
    hands().enter("contact");
    AWAIT_MESSAGE("Mask contact is correct");
    picture("materials");
    confirm("Track in");
    QVERIFY(until([this] { return hands().find("pattern: pass all") != nullptr; }));
    hands().tap("pattern, slot 3, site 1: Fail");
    hands().tap("pattern: pass all");
    AWAIT_MESSAGE("1 value is out of spec");
    picture("verdicts");
    for (const auto* area : hands().page().findChildren<QScrollArea*>()) {
      QVERIFY(area->widget()->width() <= area->viewport()->width());
    }
    confirm("Track out and hold");
    AWAIT_MESSAGE("On hold");
    const QByteArray history = run("lots show 2649-01");
    QVERIFY2(history.contains("B-1207") && history.contains("D-88"), history.constData());
  }

  void forgottenTrackOut_isPointedOut_andAnUndoneStepReturnsToTheQueue() {
    run("lots track-in 2652-01 --station WET-3 --op 10");
    for (const char* text : {"FURNACE-3", "2652-01"}) hands().enter(text);
    AWAIT_MESSAGE("2652-01 has not been tracked out of WET-3");
    picture("forgotten");
    confirm("Track out");
    AWAIT_MESSAGE("Tracked out 2652-01 from op 10");
    for (const char* button : {"Undo…", "Wrong lot", "Undo track-out", "Not done…", "Wrong lot"}) {
      confirm(button);
    }
    picture("not-done");
    confirm("Return to queue");
    AWAIT_MESSAGE("as not done. Next: op 10");
  }

  void repeatedRequest_succeedsWithoutEffect() {
    CommandDraft draft = draftOf(CommandAction::kTrackIn, QStringLiteral("2651-01"),
                                 {{"station", "WET-5"}, {"steps", "1"}});
    draft.requestId = 68;
    QList<CommandPhase> replies;
    const QObject listener;
    connect(&terminal_->source, &PlantSource::batch, &listener,
            [&](const QList<PlantEvent>& events) {
              for (const PlantEvent& event : events) {
                const auto* const change = std::get_if<CommandChange>(&event.body);
                if (change != nullptr && !isPending(change->record))
                  replies += change->record.phase;
              }
            });
    for (const int count : {1, 2}) {
      terminal_->source.submit(draft, QStringLiteral("maria"), {});
      QVERIFY(until([&] { return replies.size() == count; }));
      QCOMPARE(replies.last(), CommandPhase::kReported);
    }
  }

  void otherScreens_showTheLine() {
    run("lots track-in 2650-01 --station FURNACE-2 --op 20");
    MainWindow& window = terminal_->window;
    window.goTo(QStringLiteral("lots"), QStringLiteral("2649-01"));
    Page* const lots = window.page(QStringLiteral("lots"));
    lots->showDetail();
    for (QTabBar* const bar : lots->findChildren<QTabBar*>()) {
      if (bar->tabText(1) == u"History") bar->setCurrentIndex(1);
    }
    QVERIFY(until([lots] {
      return std::ranges::any_of(lots->findChildren<DataTable*>(), [](const DataTable* table) {
        return table->accessibleName() == u"Wafer history" && table->isVisible() &&
               table->model()->rowCount() > 0;
      });
    }));
    picture("lot");
    QVERIFY(until([&] {
      return findLot(*window.snapshot().state, "2650-01")->station == QStringLiteral("FURNACE-2");
    }));
    const PlantState& state = *window.snapshot().state;
    QVERIFY(std::ranges::any_of(state.news, [&state](const NewsRow& row) {
      return newsSentence(state.plant, row).contains(u"118 nm in slot 2 at site #3");
    }));
    for (const char* screen : {"overview", "incidents", "groups", "shift", "news"}) {
      window.goTo(screen);
      picture(screen);
    }
    window.goTo(QStringLiteral("overview"), QStringLiteral("FURNACE-2"));
    picture("station");
    window.goTo(QStringLiteral("operate"));
  }

  void recallByMaterial_holdsOnlyTheLotsThatUsedIt() {
    for (const char* number : {"1", "2"}) {
      run(QStringLiteral("lots start Diode --wafers 4 --op 30 --lot R-%1").arg(number));
      run(QStringLiteral("lots track-in R-%1 --station ALIGNER-%1 --op 30 --mask contact "
                         "--material HPR504=B-%1 --material FHD-5=D-1")
              .arg(number));
    }
    MainWindow& window = terminal_->window;
    emit window.page(QStringLiteral("lots"))->recallWanted({{"material", "B-2"}});
    auto* const dialog = window.findChild<RecallDialog*>();
    QVERIFY(until([dialog] { return dialog->confirmButton()->isEnabled(); }));
    QCOMPARE(dialog->confirmButton()->text(), QStringLiteral("Hold lot R-2"));
    dialog->confirmButton()->click();
    QVERIFY(until([dialog] { return dialog->isFinished(); }));
    const SortedIndexModel& rows = *dialog->findChild<DataTable*>()->rows();
    QCOMPARE(rows.rowCount(), 1);
    QVERIFY2(rows.textsAt(0).at(1).startsWith(u"held"), qPrintable(rows.textsAt(0).join(u'|')));
    dialog->reject();
    const auto holdOf = [&window](const char* lot) {
      const Lot* const found = findLot(*window.snapshot().state, QString::fromLatin1(lot));
      return found == nullptr ? QString() : QString(found->holdReason);
    };
    QVERIFY(until([&] { return holdOf("R-2").contains(u"B-2"); }));
    QCOMPARE(holdOf("R-1"), QString());
    hands().arrive();
  }

  void inAPlantWithUsers_theOperatorLogsIn() {
    terminal_->plant.command({"users", "add", "anna", "--roles", "admin"}, kPassword);
    hands().enter("WET-2");
    hands().enter("2652-01");
    AWAIT_MESSAGE("Log in to track");
    QVERIFY(!hands().canTap("Track in"));
    hands().tap("Change user");
    hands().enter("anna");
    picture("login");
    hands().enter(kPassword);
    confirm("Track in");
    AWAIT_MESSAGE("Start processing 2652-01");
    QVERIFY(run("stations queue WET-2").contains("anna"));
  }

  void withoutTheService_nothingCanBeConfirmed() {
    QVERIFY(until([this] { return hands().canTap("Track out"); }));
    for (int site = 1; site <= 3; ++site) terminal_->plant.kill("scheduling", site);
    AWAIT_MESSAGE("Cannot update this screen");
    QVERIFY(!hands().canTap("Track out"));
    picture("outage");
  }

  void command_waitsForAServiceThatIsStarting() {
    const auto state = [this] { return terminal_->window.snapshot().state; };
    terminal_.reset();
    terminal_ = std::make_unique<LiveTerminal>(std::vector<std::string>{"news"});
    // In a new plant, the first member is in the view but does not serve without a majority.
    terminal_->plant.start("scheduling", 1);
    QVERIFY(until([&] { return !state()->lotsUnknown.isEmpty(); }));
    const qsizetype sent = state()->commands.size();
    terminal_->source.submit(draftOf(CommandAction::kReleaseLots, QStringLiteral("Diode")),
                             QStringLiteral("anna"), {});
    QVERIFY(until([&] { return state()->commands.size() > sent; }));
    for (const int site : {2, 3}) terminal_->plant.start("scheduling", site);
    QVERIFY(until([&] { return !isPending(state()->commands.last()); }));
    QVERIFY2(state()->commands.last().phase == CommandPhase::kReported,
             qPrintable(state()->commands.last().answer));
  }

 private:
  const fixture::OperatorHands& hands() const { return terminal_->hands; }
  QByteArray run(const QString& line) const { return terminal_->plant.command(line.split(u' ')); }
  void confirm(const char* button) const {
    QVERIFY2(until([&] { return hands().canTap(button); }), qPrintable(hands().message()));
    hands().tap(button);
  }
  void picture(const char* name) const {
    const QString folder = qEnvironmentVariable("COHORT_PICTURES");
    if (folder.isEmpty()) return;
    fixture::OperatorHands::settle();
    QVERIFY(terminal_->window.grab().save(QStringLiteral("%1/operate-%2.png").arg(folder, name)));
  }

  std::unique_ptr<LiveTerminal> terminal_;
};

QTEST_MAIN(TstConsoleOperator)
#include "tst_console_operator.moc"

// Goal: the tasks in docs/guide/console.md work as documented, by mouse and by keyboard, in at
// most four actions each.
// Method: drive the real window against a small live plant with a failed service. Count the actions
// until the result appears in the window, the plant or a file.
#include <QDir>
#include <QFileDialog>
#include <QTest>
#include <QTextBrowser>

#include "console/models/common/sorted_index_model.h"
#include "console/models/incidents/incident_text.h"
#include "console/models/operations/audit_rows.h"
#include "console/models/operations/host_rows.h"
#include "console/models/stations/plant_map_model.h"
#include "console/pages/common/data_table.h"
#include "console/pages/history/history_page.h"
#include "console/pages/stations/plant_view.h"
#include "console/pages/style/theme.h"
#include "console/pages/timeline/timeline_controller.h"
#include "lab/console/live_console.h"
#include "lab/until.h"

using namespace cohort;
using namespace cohort::console;
using cohort::lab::LiveConsole;
using cohort::lab::until;

namespace {

constexpr int kActsMost = 4;
/// Timeout for draining a host, which stops one service at a time.
constexpr int kHostMs = 120'000;
constexpr const char* kCause = "service processing";
constexpr const char* kSensor = "ETC1.pressure";

QString text(const char* words) {
  return QString::fromUtf8(words);
}

}  // namespace

class TstConsoleJobs : public QObject {
  Q_OBJECT

 private slots:
  /// Stops two of the three processing members, so that the service falls below its minimum member
  /// count.
  void initTestCase() {
    applyTheme(*qApp, false);
    QDir::setCurrent(folder_.path());
    console_ = std::make_unique<LiveConsole>();
    QVERIFY(until([this] { return console_->isWhole(); }));
    runCommand("lots start A --count 3");
    QVERIFY(until([this] { return console_->state().lots.size() == 3; }));
    // Wait for the first reading, which must precede the failure. A sensor can be listed before it
    // has any data.
    QVERIFY(until([this] {
      const SensorInfo* const sensor = findSensor(console_->state(), text(kSensor));
      return sensor != nullptr && sensor->newest.atNs != 0;
    }));
    runCommand("services stop processing@beta --yes");
    runCommand("services stop processing@gamma --yes");
    QVERIFY(until([this] { return cause() != nullptr && !cause()->alarm.isEmpty(); }));
    // Wait until the incident is three seconds old, because the console treats any time within the
    // last second as live.
    QVERIFY(until([this] { return snapshot().nowMs - cause()->sinceMs > 3'000; }));
    causeMs_ = cause()->sinceMs;
  }
  void cleanupTestCase() {
    console_.reset();
    QDir::setCurrent(QDir::rootPath());
    for (const QString& job : std::as_const(done_)) qInfo("%s", qPrintable(job));
  }
  /// Starts each task on the same screen, with live data.
  void init() { begin(); }

  void rootCause_isFound() {
    driver().click("Show");
    isDone("mouse", [this] { return shows("incidents", text(kCause)); });
    driver().type(text("gi"));
    isDone("keys", [this] { return shows("incidents", text(kCause)); });
  }

  void pastState_isShown() {
    driver().clickTime(causeMs_);
    isDone("mouse", [this] { return isThen(); });
    driver().press(Qt::Key_BracketLeft);
    isDone("keys", [this] { return isThen(); });
  }

  void readingsBeforeFailure_areShown() {
    driver().clickTime(causeMs_);
    driver().click("History");
    driver().clickRow("Sensors", text(kSensor));
    isDone("mouse", [this] { return hasTrendOfThen(); });
    driver().press(Qt::Key_BracketLeft);
    driver().press(Qt::Key_K, Qt::ControlModifier);
    driver().type(text("etc1 pressure"));
    driver().press(Qt::Key_Return);
    isDone("keys", [this] { return hasTrendOfThen(); });
  }

  void evidence_isWritten() {
    driver().click("Show");
    driver().click("Evidence…");
    driver().click("Save");
    isDone("mouse", [this] { return hasEvidence(); });
    driver().type(text("gi"));
    driver().press(Qt::Key_E, Qt::ControlModifier);
    driver().press(Qt::Key_Return);
    isDone("keys", [this] { return hasEvidence(); });
  }

  void service_isStartedOnAnotherHost() {
    driver().click("Show");
    driver().click("Start…");
    driver().submitByMouse({});
    isDone("mouse", [this] { return console_->members("processing") == 2; });
    driver().press(Qt::Key_K, Qt::ControlModifier);
    driver().type(text("run processing"));
    driver().press(Qt::Key_Return);
    driver().submitByKeyboard({});
    isDone("keys", [this] { return console_->isWhole(); });
  }

  void lot_isHeld() {
    driver().click("Lots");
    driver().clickRow("WIP", lot(0).name);
    driver().click("Hold…");
    driver().submitByMouse(text("scratched"));
    isDone("mouse", [this] { return lot(0).holdReason == text("scratched"); });
    driver().press(Qt::Key_K, Qt::ControlModifier);
    driver().type(text("hold ") + lot(1).name.toLower());
    driver().press(Qt::Key_Return);
    driver().submitByKeyboard(text("to be measured"));
    isDone("keys", [this] { return lot(1).holdReason == text("to be measured"); });
  }

  void lot_showsEta() {
    driver().click("Lots");
    driver().clickRow("WIP", lot(2).name);
    isDone("mouse", [this] { return saysWhenReady(lot(2).name); });
    driver().press(Qt::Key_K, Qt::ControlModifier);
    driver().type(lot(2).name.toLower());
    driver().press(Qt::Key_Return);
    isDone("keys", [this] { return saysWhenReady(lot(2).name); });
  }

  void vehiclesAndCarriers_areFound() {
    driver().click("Overview");
    QVERIFY(until([this] { return seesVehicle(); }));
    driver().click("Lots");
    isDone("mouse", [this] { return seesCarriers(); });
    driver().type(text("go"));
    QVERIFY(until([this] { return seesVehicle(); }));
    driver().type(text("gl"));
    isDone("keys", [this] { return seesCarriers(); });
  }

  void lastNightsCommands_areFound() {
    driver().clickSecondTab("News");
    QVERIFY(until([this] { return moments().size() >= 5; }));
    const QList<qint64> all = moments();
    driver().clickFilter();
    driver().type(text("last night"));
    isDone("mouse", [&] { return moments() == ofTheNight(all); });
    driver().type(text("gu"));
    driver().press(Qt::Key_Slash);
    driver().type(text("last night"));
    isDone("keys", [&] { return moments() == ofTheNight(all); });
  }

  void shift_isHandedOver() {
    const auto isSigned = [this](const char* note) {
      return driver().page()->findChild<QTextBrowser*>()->toPlainText().contains(text(note));
    };
    driver().clickSecondTab("Overview");
    driver().type(text("watch the etcher"));
    driver().click("Sign");
    isDone("mouse", [&] { return isSigned("watch the etcher"); });
    driver().type(text("gf"));
    driver().type(text("go on with lot 3"));
    driver().press(Qt::Key_Return, Qt::ControlModifier);
    isDone("keys", [&] { return isSigned("go on with lot 3"); });
    const QJsonObject report = console_->plant.ask("shift").value(0);
    QCOMPARE(report[text("notes")][1][text("text")].toString(), text("watch the etcher"));
  }

  /// This test must run last, because it leaves host gamma out of service.
  void host_isTakenOut() {
    driver().clickSecondTab("Groups");
    driver().clickRow("Hosts", text("3"));
    driver().click("Take out for maintenance…");
    driver().submitByMouse(text("new disk"));
    isDone(
        "mouse", [this] { return stateOfGamma().startsWith(text("maintenance, ")); }, kHostMs,
        kActsMost + 1);  // Hosts is the second tab of Groups.
    runCommand("services resume gamma");
    QVERIFY(QTest::qWaitFor([this] { return console_->isWhole(); }, kHostMs));
    QVERIFY(until([this] { return stateOfGamma() == text("in service"); }));
    driver().press(Qt::Key_K, Qt::ControlModifier);
    driver().type(text("take gamma"));
    driver().press(Qt::Key_Return);
    driver().submitByKeyboard(text("new disk"));
    isDone("keys", [this] { return stateOfGamma().startsWith(text("maintenance, ")); }, kHostMs);
  }

 private:
  const ConsoleDriver& driver() const { return console_->driver; }
  const Snapshot& snapshot() const { return console_->window.snapshot(); }
  const Incident* cause() const { return findIncident(snapshot().incidents, text(kCause)); }
  const Lot& lot(int at) const { return console_->state().lots.at(at); }
  QString stateOfGamma() const { return hostStatusText(console_->state(), 3, Zone::kUtc); }

  void runCommand(const char* words) const {
    QVERIFY2(!console_->plant.ask(words).isEmpty(), words);
  }

  void begin() {
    console_->window.time()->backToLive();
    console_->window.page(console_->window.currentScreen())->setFilterText({});
    console_->window.goTo(text("about"));
    driver().takeActionCount();
  }

  void isDone(const char* way, const std::function<bool()>& is_so, int patienceMs = 30'000,
              int maxActs = kActsMost) {
    const int acts = driver().takeActionCount();
    const bool isSo = QTest::qWaitFor(is_so, patienceMs);
    const QString job =
        QStringLiteral("%1, by %2: %3 acts").arg(text(QTest::currentTestFunction()), text(way));
    done_ += job.arg(acts);
    QVERIFY2(isSo, qPrintable(done_.last()));
    QVERIFY2(acts > 0 && acts <= maxActs, qPrintable(done_.last()));
    begin();
  }

  bool shows(const char* screen, const QString& id) const {
    return console_->window.currentScreen() == text(screen) && driver().page()->selectedId() == id;
  }

  /// Returns true if the window shows the plant just after the failure.
  bool isThen() const {
    return snapshot().past && snapshot().past->atMs >= causeMs_ &&
           snapshot().past->atMs < causeMs_ + 10'000;
  }

  bool hasTrendOfThen() const {
    if (!isThen() || !shows("history", text(kSensor))) return false;
    const Review& review = qobject_cast<HistoryPage*>(driver().page())->review();
    return review.time().span().toNs / kNsPerMs <= snapshot().past->atMs &&
           !review.panels().isEmpty() && !review.panels().first().run.trend.points.isEmpty();
  }

  /// Checks that the report was written, and closes the confirmation box.
  bool hasEvidence() const {
    QWidget* const said = QApplication::activeModalWidget();
    const QStringList files = QDir().entryList({text("*.html")});
    if (said == nullptr || qobject_cast<QFileDialog*>(said) != nullptr || files.isEmpty()) {
      return false;
    }
    said->close();
    QFile file(files.first());
    return file.open(QIODevice::ReadOnly) && file.readAll().contains("processing") && file.remove();
  }

  bool saysWhenReady(const QString& lot) const {
    if (!shows("lots", lot)) return false;
    for (const ConsoleDriver::Row& row : driver().rows("WIP")) {
      if (row[text("lot")] == lot) return row[text("ready")].startsWith(QLatin1Char('~'));
    }
    return false;
  }

  bool seesVehicle() const {
    const auto* const view = driver().page()->findChild<PlantView*>();
    if (view == nullptr || !view->isVisible()) return false;
    const auto* const picture = qobject_cast<const PlantMapModel*>(view->model());
    const int row = picture->rowOf(text("VEH1"));
    return row >= 0 && !picture->tile(row).at.isEmpty() &&
           view->viewport()->rect().contains(view->visualRect(picture->index(row)));
  }

  bool seesCarriers() const {
    const QList<ConsoleDriver::Row> rows = driver().rows("WIP");
    return !rows.isEmpty() && std::ranges::all_of(rows, [](const ConsoleDriver::Row& row) {
      return row[text("carrier")].size() > 1;
    });
  }

  /// Returns the times of the commands on the Audit screen.
  QList<qint64> moments() const {
    QList<qint64> all;
    const DataTable* const table = driver().table("User commands");
    for (int row = 0; table != nullptr && row < table->rows()->rowCount(); ++row) {
      all += table->rows()->momentAt(row);
    }
    return all;
  }
  QList<qint64> ofTheNight(QList<qint64> all) const {
    const TimedFilter night = timedFilter(text("last night"), snapshot().nowMs, snapshot().zone);
    all.removeIf([&](qint64 ms) { return ms < night.fromMs || ms > night.toMs; });
    return all;
  }

  QTemporaryDir folder_;
  std::unique_ptr<LiveConsole> console_;
  qint64 causeMs_ = 0;
  QStringList done_;
};

QTEST_MAIN(TstConsoleJobs)
#include "tst_console_jobs.moc"

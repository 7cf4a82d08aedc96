// Goal: the console and the plant stay consistent while services and hosts are killed, a host is
// partitioned and lots move.
// Method: drive the real window against a small live plant. After each step, wait until all lists
// match `cohort --json` and the commands are in the audit trail.
#include <QComboBox>
#include <QJsonArray>
#include <QLabel>
#include <QTabBar>
#include <QTest>

#include "console/models/common/sorted_index_model.h"
#include "console/models/groups/group_rows.h"
#include "console/models/incidents/incident_advice.h"
#include "console/models/operations/host_rows.h"
#include "console/models/stations/station_text.h"
#include "console/pages/commands/command_dialog.h"
#include "console/pages/common/data_table.h"
#include "console/pages/stations/station_pane.h"
#include "console/pages/style/theme.h"
#include "lab/console/comparison.h"
#include "lab/console/live_console.h"
#include "lab/until.h"

using namespace cohort;
using namespace cohort::console;
using cohort::lab::LiveConsole;
using cohort::lab::until;

namespace {

/// Timeout for the console and the plant to agree.
constexpr int kAgreeMs = 20'000;
/// Timeout for an excluded daemon to restart with all its services.
constexpr int kRestartTimeoutMs = 90'000;

QString text(const char* words) {
  return QString::fromUtf8(words);
}

/// Saves screenshots in both themes if COHORT_PICTURES names a folder.
void savePictures(QWidget& widget, const char* name) {
  const QString folder = qEnvironmentVariable("COHORT_PICTURES");
  if (folder.isEmpty()) return;
  for (const bool dark : {true, false}) {
    applyTheme(*qApp, dark);
    QCoreApplication::processEvents();
    QVERIFY(widget.grab().save(
        text("%1/%2-%3.png").arg(folder, text(name), text(dark ? "dark" : "light"))));
  }
}

}  // namespace

class TstConsoleActs : public QObject {
  Q_OBJECT

 public:
  static void initMain() { lab::ownNetwork(); }

 private slots:
  void initTestCase() {
    applyTheme(*qApp, false);
    console_ = std::make_unique<LiveConsole>();
    QVERIFY(until([this] { return console_->isWhole(); }));
    // Scheduling's members are in the view before they answer requests.
    QVERIFY(until([this] { return !console_->state().figures.stations.isEmpty(); }));
  }
  void cleanupTestCase() { console_.reset(); }

  void lots_areStarted() {
    driver().type(text("gl"));
    driver().click("Start lots…");
    // Confirm the only available product and move to the lot count field.
    driver().press(Qt::Key_Return);
    driver().type(text("5"));
    driver().submitByKeyboard(text("for the trial"));
    const bool hasLots = until([this] { return console_->state().lots.size() == 5; });
    for (const CommandRecord& each : console_->state().commands) {
      if (!hasLots) qInfo("%s: %s", qPrintable(each.reason), qPrintable(each.answer));
    }
    QVERIFY(hasLots);
    QVERIFY(waitUntilDone("release", text("product A"), text("for the trial")));
    agree();
  }

  void lot_isHeld_expedited_andReleased() {
    QCOMPARE(console_->state().lots.size(), 5);
    const QString lot = console_->state().lots.last().name;
    const QString target = text("lot ") + lot;
    driver().type(text("gl"));
    driver().clickRow("WIP", lot);
    driver().click("Hold…");
    driver().submitByMouse(text("scratched"));
    QVERIFY(waitUntilDone("hold", target, text("scratched")));
    agree();
    driver().type(text("gl"));
    driver().click("Priority…");
    driver().submitByKeyboard(text("the customer waits"));
    QVERIFY(waitUntilDone("expedite", target, text("the customer waits")));
    agree();
    driver().type(text("gl"));
    driver().click("Release hold…");
    driver().submitByKeyboard(text("it can be used"));
    QVERIFY(waitUntilDone("release-hold", target, text("it can be used")));
    agree();
    const Lot& now = console_->state().lots.last();
    QCOMPARE(now.priority, text("hot"));
    QCOMPARE(now.holdReason, QString());
  }

  void service_isStopped_andStartedAgain() {
    driver().type(text("gg"));
    driver().clickRow("Groups", text("processing"));
    driver().clickRow("Members by rank", memberId(text("processing"), text("beta")));
    driver().click("Stop…");
    driver().submitByMouse({});
    QVERIFY(until([this] { return console_->members("processing") == 2; }));
    QVERIFY(waitUntilDone("stop", text("site 2"), {}));
    agree();
    driver().click("Start…");
    driver().submitByKeyboard(text("looked at"));
    QVERIFY(until([this] { return console_->isWhole(); }));
    QVERIFY(waitUntilDone("start", text("site 2"), text("looked at")));
    agree();
  }

  void host_isDrained_andReturnedToService() {
    driver().type(text("gd"));
    driver().clickRow("Hosts", text("3"));
    driver().click("Take out for maintenance…");
    driver().submitByKeyboard(text("new disk"));
    QVERIFY(until([this] { return stateOfGamma().startsWith(text("maintenance, ")); }));
    QVERIFY2(stateOfGamma().contains(text("new disk")), qPrintable(stateOfGamma()));
    QVERIFY(waitUntilDone("stop", text("site 3"), text("new disk")));
    agree();
    driver().type(text("gd"));
    driver().click("Return to service…");
    driver().submitByMouse({});
    QVERIFY(until([this] { return stateOfGamma() == text("in service"); }));
    QVERIFY(waitUntilDone("start", text("site 3"), {}));
    agree();
  }

  void killedService_isShownRestarting() {
    const quint64 before = viewOf(console_->state(), text("scheduling"));
    console_->plant.killService("scheduling", 1);
    QVERIFY(until([&] { return viewOf(console_->state(), text("scheduling")) > before; }));
    QVERIFY(until([this] { return console_->isWhole(); }));
    agree();
  }

  void killedHost_raisesAlarm_andRecovers() {
    console_->plant.killHost(3);
    QVERIFY(until([this] { return stateOfGamma() == text("down"); }));
    agree();
    driver().type(text("gi"));
    const QString alarm = text("site.3.lost");
    QVERIFY(until([&] { return findAlarm(console_->state(), alarm) != nullptr; }));
    const Incident lost = *incidentOf(console_->window.snapshot().incidents, alarm);
    driver().clickRow("Incidents", lost.id);
    QVERIFY(adviceFor(console_->state(), lost).sentences.first().contains(u"has exited"));
    driver().press(Qt::Key_A);
    QVERIFY(until([&] { return !findAlarm(console_->state(), alarm)->acknowledgedBy.isEmpty(); }));
    QVERIFY(waitUntilDone("acknowledge", text("alarm ") + alarm, {}));
    agree();
    console_->plant.startHost(3);
    QVERIFY(until([this] { return console_->isWhole(); }));
    agree();
  }

  /// Partitions the console's own host. Its daemon keeps running, but without a quorum.
  void partitionedHost_isReported_andRecovers() {
    if (!lab::ownNetwork().isEmpty()) QSKIP(qPrintable(lab::ownNetwork()));
    const quint64 before = viewOf(console_->state(), text("scheduling"));
    console_->plant.cutOff(1);
    QVERIFY(until([this] { return console_->window.snapshot().shell != ShellState::kLive; }));
    QVERIFY(until([this] { return sitesInView() == 2; }));
    console_->plant.heal();
    // The view from before the partition also contains all members, so wait for a newer view.
    const auto recovered = [&] {
      return console_->window.snapshot().shell == ShellState::kLive &&
             viewOf(console_->state(), text("scheduling")) > before && console_->isWhole();
    };
    QVERIFY(QTest::qWaitFor(recovered, kRestartTimeoutMs));
    agree();
  }

  /// The daemon freezes during a command, so the outcome is unknown.
  void unresponsiveDaemon_causesFailover() {
    const int site = console_->state().atSite;
    driver().type(text("gl"));
    driver().clickRow("WIP", console_->state().lots.last().name);
    driver().click("Hold…");
    QVERIFY(until([this] { return driver().dialog() != nullptr; }));
    driver().type(text("to be looked at"));
    console_->plant.freezeDaemon(site);
    driver().submitByMouse({});
    QVERIFY(until([this] { return console_->window.snapshot().shell == ShellState::kStale; }));
    QVERIFY(isPending(console_->state().commands.last()));
    QVERIFY(until([&] { return console_->state().atSite != site; }));
    console_->plant.thawDaemon(site);
    QVERIFY(QTest::qWaitFor([this] { return console_->isWhole(); }, kRestartTimeoutMs));
    agree();
  }

  void tool_isDisqualifiedAndQualified_andShowsItsMessages() {
    console_->window.goTo(text("equipment"), text("MET1"));
    auto* const tabs = driver().page()->findChild<QTabBar*>();
    driver().click(tabs, tabs->tabRect(2).center());
    const auto isQualified = [this](const char* answer) {
      return until([&] {
        return driver().rows("Qualifications").value(0).value(text("qualified")) == text(answer);
      });
    };
    QVERIFY(isQualified("yes"));
    driver().click("Disqualify…");
    driver().submitByKeyboard(text("drift"));
    QVERIFY(isQualified("no"));
    QCOMPARE(driver().rows("Qualifications").first().value(text("reason")), text("drift"));
    driver().click("Qualify…");
    driver().submitByKeyboard(text("calibrated"));
    QVERIFY(isQualified("yes"));
    driver().click(tabs, tabs->tabRect(4).center());
    QVERIFY(until([this] {
      return std::ranges::any_of(driver().rows("SECS messages"), [](const ConsoleDriver::Row& row) {
        return row.value(text("direction")) == u"sent" &&
               row.value(text("message")).startsWith(u'S');
      });
    }));
  }

  /// Runs last, because it may leave a lot with an unresolved job.
  void station_isLoggedDown_withForecast() {
    const QString name = console_->state().figures.stations.first().name;
    console_->window.goTo(text("overview"), name);
    driver().page()->findChild<StationPane*>()->requestWhatIf(4 * kHourMs);
    driver().click("Log down…");
    CommandDialog* const dialog = driver().dialog();
    QVERIFY(dialog != nullptr);
    QVERIFY(until([this] {
      // The dialog and the faceplate each show a forecast.
      return std::ranges::count(console_->window.findChildren<QLabel*>(), text("With outage"),
                                &QLabel::text) == 2;
    }));
    dialog->findChild<QComboBox*>()->setCurrentText(text("Breakdown (unscheduled)"));
    savePictures(*dialog, "log-down");
    savePictures(*driver().page()->findChild<StationPane*>(), "what-if");
    driver().submitByKeyboard(text("pump failed"));
    const auto isDown = [&] {
      return findStation(console_->state(), name)->state == u"unscheduled-down";
    };
    QVERIFY(until(isDown));
    driver().click("Return to production…");
    driver().submitByMouse({});
    QVERIFY(until([&] { return !isDown(); }));
    driver().press(Qt::Key_Escape);
  }

 private:
  const ConsoleDriver& driver() const { return console_->driver; }

  /// Waits until the audit trail shows the command as done. agree() cannot replace this: console
  /// and plant also agree while the command is still pending.
  bool waitUntilDone(const char* command, const QString& target, const QString& reason) const {
    return until([&] { return lab::isInTrail(console_->plant, command, target, reason); });
  }

  /// Returns the number of sites in the view, as reported by site 2.
  qsizetype sitesInView() const {
    return console_->plant.ask("--site 2 sites").value(0).value(text("members")).toArray().size();
  }

  void agree() {
    QStringList shown;
    QStringList said;
    const bool isSame = QTest::qWaitFor(
        [&] {
          shown = lab::shownBy(driver());
          said = lab::saidBy(console_->plant);
          return shown == said;
        },
        kAgreeMs);
    QVERIFY2(isSame, qPrintable(lab::difference(shown, said)));
  }

  /// Returns the state of host gamma as shown on the Hosts screen.
  QString stateOfGamma() const { return hostStatusText(console_->state(), 3, Zone::kUtc); }

  std::unique_ptr<LiveConsole> console_;
};

QTEST_MAIN(TstConsoleActs)
#include "tst_console_acts.moc"

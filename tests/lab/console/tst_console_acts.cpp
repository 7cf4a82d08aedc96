// Goal: what a person sees and does at the console is what the plant says and gets, while services
// and hosts are killed, a host is cut off, and lots move.
// Method: a small plant of real processes, and the real window with clicks and keys. After each
// step all lists are compared with `cohort --json` until both agree, and the commands are in the
// trail.
#include <QJsonArray>
#include <QTest>

#include "console/models/group_rows.h"
#include "console/models/host_rows.h"
#include "console/models/sorted_index_model.h"
#include "console/pages/data_table.h"
#include "console/pages/theme.h"
#include "lab/console/comparison.h"
#include "lab/console/desk.h"
#include "lab/until.h"

using namespace cohort;
using namespace cohort::console;
using cohort::lab::Desk;
using cohort::lab::until;

namespace {

/// By then console and plant have to agree on everything.
constexpr int kAgreeMs = 20'000;
/// A daemon that the others have given up begins anew, with all its services.
constexpr int kNewLifeMs = 90'000;

QString text(const char* words) {
  return QString::fromUtf8(words);
}

}  // namespace

class TstConsoleActs : public QObject {
  Q_OBJECT

 public:
  static void initMain() { lab::ownNetwork(); }

 private slots:
  void initTestCase() {
    applyTheme(*qApp, false);
    desk_ = std::make_unique<Desk>();
    QVERIFY(until([this] { return desk_->isWhole(); }));
  }
  void cleanupTestCase() { desk_.reset(); }

  void lots_areReleased() {
    hand().type(text("gl"));
    hand().click("Release…");
    hand().press(Qt::Key_Return);  // the only product; then the number of lots
    hand().type(text("5"));
    hand().giveByKeys(text("for the trial"));
    QVERIFY(until([this] { return desk_->state().lots.size() == 5; }));
    QVERIFY(waitUntilDone("release", text("product A"), text("for the trial")));
    agree();
  }

  void lot_isHeld_hurried_andReleased() {
    const QString lot = desk_->state().lots.last().name;
    const QString target = text("lot ") + lot;
    hand().type(text("gl"));
    hand().clickRow("Lots in the plant", lot);
    hand().click("Hold…");
    hand().giveByMouse(text("scratched"));
    QVERIFY(waitUntilDone("hold", target, text("scratched")));
    agree();
    hand().type(text("gl"));
    hand().click("Priority…");
    hand().giveByKeys(text("the customer waits"));
    QVERIFY(waitUntilDone("expedite", target, text("the customer waits")));
    agree();
    hand().type(text("gl"));
    hand().click("Resume…");
    hand().giveByKeys(text("it can be used"));
    QVERIFY(waitUntilDone("release-hold", target, text("it can be used")));
    agree();
    const Lot& now = desk_->state().lots.last();
    QCOMPARE(now.priority, text("hot"));
    QCOMPARE(now.holdReason, QString());
  }

  void service_isStopped_andStartedAgain() {
    hand().type(text("gg"));
    hand().clickRow("Groups", text("processing"));
    hand().clickRow("Members by rank", memberId(text("processing"), text("beta")));
    hand().click("Stop…");
    hand().giveByMouse({});
    QVERIFY(until([this] { return desk_->members("processing") == 2; }));
    QVERIFY(waitUntilDone("stop", text("site 2"), {}));
    agree();
    hand().click("Start…");
    hand().giveByKeys(text("looked at"));
    QVERIFY(until([this] { return desk_->isWhole(); }));
    QVERIFY(waitUntilDone("start", text("site 2"), text("looked at")));
    agree();
  }

  void host_isTakenOut_andBroughtBack() {
    hand().type(text("gd"));
    hand().clickRow("Hosts", text("3"));
    hand().click("Take out for maintenance…");
    hand().giveByKeys(text("new disk"));
    QVERIFY(until([this] { return stateOfGamma().startsWith(text("out, ")); }));
    QVERIFY2(stateOfGamma().contains(text("new disk")), qPrintable(stateOfGamma()));
    QVERIFY(waitUntilDone("stop", text("site 3"), text("new disk")));
    agree();
    hand().type(text("gd"));
    hand().click("Bring back…");
    hand().giveByMouse({});
    QVERIFY(until([this] { return stateOfGamma() == text("in service"); }));
    QVERIFY(waitUntilDone("start", text("site 3"), {}));
    agree();
  }

  void killedService_isSeenToComeBack() {
    const quint64 before = viewOf(desk_->state(), text("scheduling"));
    desk_->plant.killService("scheduling", 1);
    QVERIFY(until([&] { return viewOf(desk_->state(), text("scheduling")) > before; }));
    QVERIFY(until([this] { return desk_->isWhole(); }));
    agree();
  }

  void killedHost_isAlarmed_acknowledged_andBack() {
    desk_->plant.killHost(3);
    QVERIFY(until([this] { return stateOfGamma() == text("gone"); }));
    agree();
    hand().type(text("gi"));
    const QString alarm = text("site.3.lost");
    QVERIFY(until([&] { return findAlarm(desk_->state(), alarm) != nullptr; }));
    hand().clickRow("Incidents", incidentOf(desk_->window.snapshot().incidents, alarm)->id);
    hand().press(Qt::Key_A);
    QVERIFY(until([&] { return !findAlarm(desk_->state(), alarm)->acknowledgedBy.isEmpty(); }));
    QVERIFY(waitUntilDone("acknowledge", text("alarm ") + alarm, {}));
    agree();
    desk_->plant.startHost(3);
    QVERIFY(until([this] { return desk_->isWhole(); }));
    agree();
  }

  /// The console's own: its daemon runs, and knows that it may not serve.
  void hostThatIsCutOff_isSaidToBe_andBack() {
    if (!lab::ownNetwork().isEmpty()) QSKIP(qPrintable(lab::ownNetwork()));
    const quint64 before = viewOf(desk_->state(), text("scheduling"));
    desk_->plant.cutOff(1);
    QVERIFY(until([this] { return desk_->window.snapshot().shell != ShellState::kLive; }));
    QVERIFY(until([this] { return sitesInView() == 2; }));
    desk_->plant.heal();
    // The views from before the cut are whole too, so wait for a newer one.
    const auto recovered = [&] {
      return desk_->window.snapshot().shell == ShellState::kLive &&
             viewOf(desk_->state(), text("scheduling")) > before && desk_->isWhole();
    };
    QVERIFY(QTest::qWaitFor(recovered, kNewLifeMs));
    agree();
  }

  /// In mid-command: whether that was carried out is not known.
  void daemonThatStopsAnswering_isLeftForAnother() {
    const int site = desk_->state().atSite;
    hand().type(text("gl"));
    hand().clickRow("Lots in the plant", desk_->state().lots.last().name);
    hand().click("Hold…");
    QVERIFY(until([this] { return hand().dialog() != nullptr; }));
    hand().type(text("to be looked at"));
    desk_->plant.freezeDaemon(site);
    hand().giveByMouse({});
    QVERIFY(until([this] { return desk_->window.snapshot().shell == ShellState::kStale; }));
    QVERIFY(isPending(desk_->state().commands.last()));
    QVERIFY(until([&] { return desk_->state().atSite != site; }));
    desk_->plant.thawDaemon(site);
    QVERIFY(QTest::qWaitFor([this] { return desk_->isWhole(); }, kNewLifeMs));
    agree();
  }

 private:
  const ConsoleHand& hand() const { return desk_->hand; }

  /// Waits until the audit trail shows the command as done. agree() cannot replace this: console
  /// and plant also agree while the command is still pending.
  bool waitUntilDone(const char* command, const QString& target, const QString& reason) const {
    return until([&] { return lab::isInTrail(desk_->plant, command, target, reason); });
  }

  /// Returns the number of sites in the view, as site 2 sees it.
  qsizetype sitesInView() const {
    return desk_->plant.ask("--site 2 sites").value(0).value(text("members")).toArray().size();
  }

  void agree() {
    QStringList shown;
    QStringList said;
    const bool isSame = QTest::qWaitFor(
        [&] {
          shown = lab::shownBy(hand());
          said = lab::saidBy(desk_->plant);
          return shown == said;
        },
        kAgreeMs);
    QVERIFY2(isSame, qPrintable(lab::difference(shown, said)));
  }

  /// What the screen Hosts says of gamma.
  QString stateOfGamma() const { return hostWords(desk_->state(), 3, Zone::kUtc); }

  std::unique_ptr<Desk> desk_;
};

QTEST_MAIN(TstConsoleActs)
#include "tst_console_acts.moc"

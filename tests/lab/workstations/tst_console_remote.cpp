// Goal: a console that has only its bundle follows the plant through the loss of its host, marks
// its data as stale in the meantime, and then holds a lot.
// Method: the console runs in its own network namespace, connected to the plant's by a veth pair.
#include <sched.h>

#include <QtTest>

#include "console/bridge/live/live_source.h"
#include "console/models/state/shell_state.h"
#include "console/pages/shell/preferences.h"
#include "lab/console/console_driver.h"
#include "lab/console/live_plant.h"
#include "lab/workstations/gateway_plant.h"
#include "program/paths.h"

using namespace cohort;
using namespace cohort::console;
using lab::until;

namespace {

bool runShell(const QString& script) {
  return QProcess::execute("sh", {"-ec", "PATH=$PATH:/usr/sbin:/sbin; " + script}) == 0;
}

}  // namespace

class TstConsoleRemote : public QObject {
  Q_OBJECT

 public:
  static void initMain() { lab::ownNetwork(); }

 private slots:
  void console_survivesTheLossOfItsHost_andHoldsALot() {
    if (!lab::ownNetwork().isEmpty()) QSKIP(qPrintable(lab::ownNetwork()));
    QVERIFY(
        runShell("ip link add name hosts type veth peer name desk; ip link set dev hosts up; "
                 "for n in 3 2 1; do ip address add 192.0.2.$n/24 dev hosts; done"));
    lab::GatewayPlant plant(
        tests::source_path("deploy/certificates"),
        "port = 7402\naddresses = { s1 = '192.0.2.1', s2 = '192.0.2.2', s3 = '192.0.2.3' }");
    for (int site = 1; site <= 3; ++site) plant.start("recorder", site);
    plant.command({"lots", "start", "A", "--count", "2"});
    plant.command({"users", "add", "anna", "--roles", "admin"}, lab::GatewayPlant::kPassword);
    plant.create_bundle("desk");

    // This moves the current thread, and with it the threads that the console starts.
    QCOMPARE(unshare(CLONE_NEWNET), 0);
    const QString inPlant =
        QString("nsenter -n -t %1 ").arg(plant.process("cohortd", 3).processId());
    QVERIFY(runShell(inPlant + "ip link set dev desk netns $$; ip link set dev desk up; "
                               "ip address add 192.0.2.100/24 dev desk"));
    LiveSource source(config::read_plant_file(plant.path("desk/plant.toml")).value(), SiteId{1});
    Preferences preferences(false);
    MainWindow window(&source, &preferences, false, QDateTime::currentMSecsSinceEpoch);
    QTimer ticker;
    connect(&ticker, &QTimer::timeout, &window, &MainWindow::tick);
    ticker.start(kPollMs);
    window.resize(1920, 1080);
    window.show();
    source.start();
    const auto state = [&window] { return window.snapshot().state; };
    const auto isLive = [&window] { return window.snapshot().shell == ShellState::kLive; };
    QVERIFY(until([&] { return isLive() && state()->person.hasUsers; }));
    QCOMPARE(state()->atSite, 1);
    source.logIn("anna", lab::GatewayPlant::kPassword);
    QVERIFY(until([&] { return state()->person.user == "anna"; }));

    // Remove the address first, so that the console receives no reset, as in a power failure.
    QVERIFY(runShell(inPlant + "ip address del 192.0.2.1/24 dev hosts"));
    QVERIFY(plant.kill_process("cohortd", 1));
    const qint64 lostMs = QDateTime::currentMSecsSinceEpoch();
    QVERIFY(until([&] { return isStale(window.snapshot().shell); }));
    QVERIFY(until([&] { return isLive() && state()->atSite == 2; }));
    QVERIFY(until([&] { return state()->missed.away; }));
    QVERIFY(state()->missed.fromMs <= lostMs + kPollMs);

    const ConsoleDriver driver(window);
    driver.click("Lots");
    driver.clickRow("WIP", "A-002");
    driver.click("Hold…");
    driver.submitByMouse("scratched");
    QVERIFY(until([&] { return plant.command({"lots", "show", "A-002"}).contains("scratched"); }));
  }
};

QTEST_MAIN(TstConsoleRemote)
#include "tst_console_remote.moc"

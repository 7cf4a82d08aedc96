// Goal: a simulation distributed over the plant's hosts gives the same result even if a host fails.
// Method: using real processes, compare a local run with a distributed run in which a worker site
// is killed.
#include <QtTest>
#include <csignal>
#include <fstream>

#include "lab/service_plant.h"
#include "program/paths.h"

using cohort::lab::ServicePlant;
using cohort::lab::until;

namespace {

/// A fab model that takes about one second per simulation run.
constexpr const char* kFab = R"(
[plant]
name = "small"
[simulation]
[[simulation.groups]]
name = "etch"
tools = 4
breakdowns = { hours_between = 50, repair_minutes = 90 }
[[simulation.routes]]
name = "chip"
steps = [
  { group = "etch", minutes = 1, spread_minutes = 0.5 },
  { group = "etch", minutes = 1, spread_minutes = 0.5 },
]
[[simulation.lots]]
name = "chips"
route = "chip"
minutes = 0.7
due_hours = 24
)";

bool hasChildren(qint64 pid) {
  QProcess pgrep;
  pgrep.start("pgrep", {"-P", QString::number(pid)});
  return pgrep.waitForFinished() && pgrep.exitCode() == 0;
}

}  // namespace

class TstSimulationHosts : public QObject {
  Q_OBJECT

 private slots:
  void hostKilledMidRun_doesNotChangeTheResult() {
    ServicePlant plant("", {"remote-execution"});
    const QString fab = QString::fromStdString(plant.path("fab.toml"));
    std::ofstream(fab.toStdString()) << kFab;
    const QStringList words{"--config", QString::fromStdString(plant.path("plant.toml")),
                            "--json",   "simulate",
                            fab,        "--days",
                            "1500",     "--seeds",
                            "9",        "--threads",
                            "1"};
    QProcess alone;
    alone.start(cohort::tests::build_path("bin/cohort"), words);
    QVERIFY(alone.waitForFinished(120'000));
    QCOMPARE(alone.exitCode(), 0);

    QProcess together;
    together.start(cohort::tests::build_path("bin/cohort"), words + QStringList{"--plant"});
    const auto computes = [&plant](int site) {
      return hasChildren(plant.process("cohort-remote-execution", site).processId());
    };
    QVERIFY(until([&] { return computes(2) && computes(3); }));
    // Remote runs have the lowest CPU priority. On a busy machine the command would finish all runs
    // locally, so suspend it until site 2 has produced a result.
    const auto command = static_cast<pid_t>(together.processId());
    QCOMPARE(::kill(command, SIGSTOP), 0);
    QVERIFY(plant.kill_process("cohortd", 3));
    plant.kill("remote-execution", 3);
    QTRY_VERIFY_WITH_TIMEOUT(!computes(2), 240'000);
    QCOMPARE(::kill(command, SIGCONT), 0);
    QVERIFY(together.waitForFinished(120'000));
    const QByteArray said = together.readAllStandardError();
    QVERIFY2(together.exitCode() == 0 && said.contains("completed on s2"), said.constData());
    QCOMPARE(together.readAllStandardOutput(), alone.readAllStandardOutput());
  }
};

QTEST_GUILESS_MAIN(TstSimulationHosts)
#include "tst_simulation_hosts.moc"

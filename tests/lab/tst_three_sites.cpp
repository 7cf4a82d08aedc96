// Goal: three real daemons form a view; a killed one is removed and comes back as a new
// incarnation; clients see it all and talk to each other. Method: cohortd processes on free
// loopback ports, watched through the client library.
#include <QProcess>
#include <QtTest>
#include <csignal>
#include <filesystem>
#include <map>

#include "lab/process_plant.h"
#include "platform/client/adapters/host.h"

using namespace cohort;

namespace {

constexpr Duration kPatience = seconds(30);

/// What a watching client found in the end.
struct Seen {
  ProcessId process;
  wire::SiteView sites;
  bool serving = false;
};

task::Task<int> watch(client::Host& host, std::size_t sites, Seen* seen) {
  const auto connected = co_await host.process().connect();
  if (!connected) co_return 1;
  const MonotonicTime deadline = host.scheduler().now() + kPatience;
  while (host.scheduler().now() < deadline) {
    *seen = {host.process().id(), host.process().sites(), host.process().serving()};
    if (seen->serving && seen->sites.members.size() == sites) co_return 0;
    co_await host.scheduler().sleep_for(millis(10));
  }
  co_return 1;
}

/// Creates or joins a group and waits until it has so many members and so many words were heard.
task::Task<int> converse(client::Host& host, std::size_t members, std::vector<std::string>* heard) {
  constexpr std::uint8_t kWordEntry = client::kFirstApplicationEntry;
  host.process().bind_update(kWordEntry, {}, [heard](const client::Delivery& delivery) {
    heard->push_back(delivery.message.text("word"));
    return std::optional<client::Message>();
  });
  const auto connected = co_await host.process().connect();
  if (!connected) co_return 1;
  const auto joined = co_await host.process().join_group("talk", true);
  if (!joined) co_return host.fail(joined.error());
  const GroupId group = joined->group;
  const MonotonicTime deadline = host.scheduler().now() + kPatience;
  while (host.process().view_of(group)->members.size() < members) {
    if (host.scheduler().now() > deadline) co_return 1;
    co_await host.scheduler().sleep_for(millis(10));
  }
  client::Message word;
  word.set("word", to_string(host.process().id()));
  const client::Destinations everybody{{group}, {}};
  const auto sent = host.process().multicast(client::Order::kTotal, everybody, kWordEntry, word);
  if (!sent) co_return host.fail(sent.error());
  while (heard->size() < members) {
    if (host.scheduler().now() > deadline) co_return 1;
    co_await host.scheduler().sleep_for(millis(10));
  }
  // All must have heard all before the first one leaves.
  co_await host.scheduler().sleep_for(millis(500));
  co_return 0;
}

}  // namespace

class TstThreeSites : public QObject {
  Q_OBJECT

 private slots:
  void initTestCase();
  void cleanupTestCase();
  void started_formsAViewOfThree();
  void members_hearAbcastsInOneOrder();
  void killed_isRemoved();
  void restarted_rejoinsAsANewIncarnation();
  void frozen_isExcludedAndReplacesItselfByANewLife();
  void startedTwice_isRefused();
  void terminated_leavesInOrder();
  void newDiskOfTheOlderOfTwo_plantWaitsUntilAnOperatorDecides();

 private:
  QProcess& daemon_at(int site) const { return harness_.process("cohortd", site); }
  /// What `cohort` prints at site 2, behind its exit code.
  QString command(const QStringList& words) const;
  Seen watch_from(int number, std::size_t sites);
  std::unique_ptr<client::Host> open(int number, bool record);

  lab::ProcessPlant harness_;
  config::PlantFile plant_;
};

void TstThreeSites::initTestCase() {
  harness_.write_plant_file();
  auto plant = config::read_plant_file(harness_.file());
  QVERIFY2(plant, plant ? "" : plant.error().text.c_str());
  plant_ = *plant;
}

void TstThreeSites::cleanupTestCase() {
  harness_.kill_all();
}

std::unique_ptr<client::Host> TstThreeSites::open(int number, bool record) {
  for (int attempt = 0; attempt < 500; ++attempt) {
    client::HostOptions options;
    options.program = "lab";
    options.plant = plant_;
    options.site = SiteId{static_cast<std::uint16_t>(number)};
    options.record_history = record;
    options.handle_signals = false;
    auto host = client::Host::open(std::move(options));
    if (host) return std::move(*host);
    QTest::qWait(20);
  }
  return nullptr;
}

QString TstThreeSites::command(const QStringList& words) const {
  const lab::CommandResult result = harness_.run(QStringList{"--site", "2"} + words);
  return QString::number(result.exit_code) + " " + QString::fromUtf8(result.output + result.errors);
}

Seen TstThreeSites::watch_from(int number, std::size_t sites) {
  Seen seen;
  const auto host = open(number, false);
  if (host) host->run(watch(*host, sites, &seen));
  return seen;
}

void TstThreeSites::started_formsAViewOfThree() {
  harness_.launch_daemons();
  for (int number = 1; number <= 3; ++number) {
    const Seen seen = watch_from(number, 3);
    QCOMPARE(seen.sites.members.size(), std::size_t{3});
    QVERIFY(seen.serving);
  }
}

void TstThreeSites::members_hearAbcastsInOneOrder() {
  std::vector<std::thread> threads;
  std::map<int, std::vector<std::string>> heard{{1, {}}, {2, {}}, {3, {}}};
  std::map<int, int> codes{{1, -1}, {2, -1}, {3, -1}};
  for (int number = 1; number <= 3; ++number) {
    auto host = open(number, true);
    QVERIFY(host);
    threads.emplace_back(
        [host = std::move(host), words = &heard.at(number), code = &codes.at(number)] {
          *code = host->run(converse(*host, 3, words));
        });
  }
  for (std::thread& thread : threads) thread.join();
  for (int number = 1; number <= 3; ++number) {
    QCOMPARE(codes[number], 0);
    QCOMPARE(heard[number].size(), std::size_t{3});
    QVERIFY(heard[number] == heard[1]);
    const QDir histories(QString::fromStdString(
        config::history_directory(plant_, SiteId{static_cast<std::uint16_t>(number)})));
    QCOMPARE(histories.entryList({"*.history"}, QDir::Files).size(), 1);
  }
}

void TstThreeSites::killed_isRemoved() {
  daemon_at(1).kill();
  const Seen seen = watch_from(2, 2);
  QCOMPARE(seen.sites.members.size(), std::size_t{2});
  QVERIFY(seen.serving);
  QVERIFY(seen.sites.members[0].site == SiteId{2});
}

void TstThreeSites::restarted_rejoinsAsANewIncarnation() {
  daemon_at(1).waitForFinished();
  harness_.launch("cohortd", 1);
  const Seen seen = watch_from(1, 3);
  QCOMPARE(seen.sites.members.size(), std::size_t{3});
  QCOMPARE(QString::fromStdString(to_string(seen.sites.members.back())), QString("1.2"));
  QVERIFY((seen.process.life() == SiteLife{SiteId{1}, Incarnation{2}}));
}

void TstThreeSites::frozen_isExcludedAndReplacesItselfByANewLife() {
  const auto frozen = static_cast<pid_t>(daemon_at(2).processId());
  QCOMPARE(::kill(frozen, SIGSTOP), 0);
  const Seen without = watch_from(3, 2);
  QCOMPARE(::kill(frozen, SIGCONT), 0);
  QCOMPARE(without.sites.members.size(), std::size_t{2});
  const Seen again = watch_from(3, 3);
  QCOMPARE(again.sites.members.size(), std::size_t{3});
  QCOMPARE(QString::fromStdString(to_string(again.sites.members.back())), QString("2.2"));
  QCOMPARE(static_cast<pid_t>(daemon_at(2).processId()), frozen);
}

void TstThreeSites::startedTwice_isRefused() {
  QProcess second;
  second.start(lab::program_path("cohortd"), harness_.at_site(2));
  QVERIFY(second.waitForFinished());
  QCOMPARE(second.exitCode(), 3);
  const QString said = QString::fromUtf8(second.readAllStandardError());
  QVERIFY2(said.contains(QString("process %1").arg(daemon_at(2).processId())), qPrintable(said));
}

void TstThreeSites::terminated_leavesInOrder() {
  daemon_at(3).terminate();
  QVERIFY(daemon_at(3).waitForFinished());
  QCOMPARE(daemon_at(3).exitStatus(), QProcess::NormalExit);
  QCOMPARE(daemon_at(3).exitCode(), 0);
  QCOMPARE(watch_from(2, 2).sites.members.size(), std::size_t{2});
  const QString sites = command({"--json", "sites"}).remove(' ');
  QVERIFY2(sites.contains(R"("cause":"left")"), qPrintable(sites));
}

void TstThreeSites::newDiskOfTheOlderOfTwo_plantWaitsUntilAnOperatorDecides() {
  QVERIFY(watch_from(2, 2).sites.members.front().site == SiteId{1});
  for (int number = 1; number <= 3; ++number) harness_.kill_process("cohortd", number);
  std::filesystem::remove_all(config::site_directory(plant_, SiteId{1}));
  harness_.launch_daemons();

  QString said;
  QTRY_VERIFY2_WITH_TIMEOUT((said = command({"sites", "disk", "1"})).contains("has a new disk"),
                            qPrintable(said), 30'000);
  QVERIFY2(said.startsWith("1 ") && said.contains("only running site is lost"), qPrintable(said));
  said = command({"sites", "disk", "3", "--new", "--reason", "the wrong site"});
  QVERIFY2(said.startsWith("1 ") && said.contains("is not waiting for site"), qPrintable(said));

  said = command({"sites", "disk", "1", "--new", "--reason", "J. Meier"});
  QVERIFY2(said.startsWith("0 "), qPrintable(said));
  QVERIFY(watch_from(2, 3).serving);
  said = command({"sites"});
  QVERIFY2(said.contains("J. Meier"), qPrintable(said));
}

QTEST_GUILESS_MAIN(TstThreeSites)
#include "tst_three_sites.moc"

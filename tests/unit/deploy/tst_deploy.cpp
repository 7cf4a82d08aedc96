// Goal: the driver of the demonstration judges lots rightly, prepares its folder without losing an
// earlier run, names who holds a port, and ends the processes that it started.
// Method: the pure parts by hand-made records; the others with real folders, ports and processes.
#include <QTemporaryDir>
#include <QTest>

#include <arpa/inet.h>
#include <signal.h>
#include <sys/resource.h>
#include <sys/socket.h>
#include <unistd.h>

#include <fmt/format.h>

#include <filesystem>
#include <fstream>
#include <sstream>

#include "deploy/driver/afterwards.h"
#include "deploy/driver/child_process.h"
#include "deploy/driver/interrupt.h"
#include "deploy/driver/options.h"
#include "deploy/driver/plant_runner.h"
#include "deploy/driver/ports.h"
#include "deploy/driver/run_directory.h"
#include "deploy/driver/run_record.h"
#include "deploy/driver/station_audit.h"
#include "deploy/driver/text_report.h"
#include "program/paths.h"

using namespace cohort;
using namespace cohort::deploy;

namespace {

LotRecord finished_lot(const std::string& name) {
  LotRecord lot{name, "Pa", "finished", 6, {}};
  for (const char* step : {"S1", "S2", "S3", "S4", "S5", "S6"}) lot.history.push_back({step, "Ma"});
  return lot;
}

RunRecord record_of(std::vector<LotRecord> lots) {
  RunRecord record;
  record.planned = static_cast<std::int64_t>(lots.size());
  record.lots = std::move(lots);
  return record;
}

const char* const kPlant =
    "[plant]\nname = \"p\"\nclock_factor = 5 # fast\n"
    "data_directory = \"d\"\n[[sites]]\nnumber = 1\nname = \"a\"\naddress = \"127.0.0.1\"\n"
    "port = 7401\n";

bool ends_within(ChildProcesses& children, pid_t child, int limit_ms) {
  for (int waited = 0; children.runs(child) && waited < limit_ms; waited += 10) {
    sleep_ms(10);
    children.reap();
  }
  return !children.runs(child);
}

/// Whether a process of the group is there that is no mere entry of an ended one (state Z).
bool anything_runs_in_group(pid_t group) {
  for (const auto& entry : std::filesystem::directory_iterator("/proc")) {
    std::ifstream file(entry.path() / "stat");
    std::string text;
    if (!std::getline(file, text)) continue;
    std::istringstream fields(text.substr(text.rfind(')') + 1));
    char state = 0;
    pid_t parent = 0;
    pid_t its_group = 0;
    if (fields >> state >> parent >> its_group && its_group == group && state != 'Z') return true;
  }
  return false;
}

/// A one-site plant whose programs are shell scripts. By default, they run until they are killed.
struct ScriptedPlant {
  ScriptedPlant() {
    options.programs = path;
    for (const char* program : {"cohort-station", "cohortd", "cohort-remote-execution"}) {
      write_program(program, "exec sleep 100");
    }
    plant.path = path / "plant.toml";
    plant.plant.data_directory = path;
    plant.sites.push_back({SiteId{1}, "alpha", "127.0.0.1", 7401});
    plant.stations.emplace_back().name = "Ma";
    std::filesystem::create_directories(path / "log");
    std::filesystem::create_directories(config::log_directory(plant, SiteId{1}));
  }

  void write_program(const std::string& name, const std::string& script) const {
    std::ofstream(path / name) << "#!/bin/sh\n" << script << "\n";
    std::filesystem::permissions(path / name, std::filesystem::perms::owner_all);
  }

  QTemporaryDir folder;
  std::filesystem::path path = folder.path().toStdString();
  Options options;
  config::PlantFile plant;
  ChildProcesses children;
  PlantRunner runner{options, plant, children};
};

int nice_value(pid_t process) {
  return getpriority(PRIO_PROCESS, static_cast<id_t>(process));
}

}  // namespace

class TstDeploy : public QObject {
  Q_OBJECT
 private slots:
  void lots_throughEveryStepOnce_areAccepted() {
    QVERIFY(judge_lots(record_of({finished_lot("L1"), finished_lot("L2")})).empty());
  }
  void lots_missedStep_isRefused() {
    LotRecord lot = finished_lot("L1");
    lot.history.erase(lot.history.begin() + 2);
    QCOMPARE(judge_lots(record_of({lot})),
             std::vector<std::string>{"lot L1 skipped S3: S1 S2 S4 S5 S6"});
  }
  void lots_stepTwice_isRefused() {
    LotRecord lot = finished_lot("L1");
    lot.history.push_back({"S3", "Me"});
    QCOMPARE(judge_lots(record_of({lot})).size(), 1u);
  }
  void lots_outOfOrder_areRefused() {
    LotRecord lot = finished_lot("L1");
    std::swap(lot.history[0], lot.history[1]);
    QCOMPARE(judge_lots(record_of({lot})).size(), 1u);
  }
  void lots_unfinishedMissingOrDoubled_areRefused() {
    LotRecord lot = finished_lot("L1");
    lot.state = "waiting";
    QCOMPARE(judge_lots(record_of({lot})).size(), 1u);
    RunRecord missing = record_of({finished_lot("L1")});
    missing.planned = 2;
    QCOMPARE(judge_lots(missing).size(), 1u);
    QVERIFY(!judge_lots(record_of({finished_lot("L1"), finished_lot("L1")})).empty());
  }
  void lots_takenOutByAPerson_oweNoMoreSteps_butStillNoneTwice() {
    LotRecord lot = finished_lot("L1");
    lot.state = "scrapped";
    lot.history.resize(2);
    QVERIFY(judge_lots(record_of({lot})).empty());
    lot.history.push_back(lot.history.back());
    QCOMPARE(judge_lots(record_of({lot})).size(), 1u);
  }
  void report_hasTheForecastBesideWhatHappened() {
    LotRecord lot = finished_lot("L1");
    lot.cycle_time_h = 30;
    RunRecord record = record_of({lot});
    QVERIFY(to_text(record).find("Forecast") == std::string::npos);
    record.forecast_h["L1"] = 24;
    const std::string text = to_text(record);
    QVERIFY2(text.contains("all         1               24.0 h  30.0 h     +25.0 %"), text.c_str());
    QVERIFY(to_json(record).find("\"forecast_cycle_time_h\": 24.0") != std::string::npos);
  }
  void report_saysSoIfThePlantFellBehindItsClock() {
    LotRecord lot = finished_lot("L1");
    lot.cycle_time_h = 31;
    RunRecord record = record_of({lot});
    record.clock_factor = 6000;
    record.forecast_h["L1"] = 20;
    QVERIFY(to_text(record).contains("fell behind its clock"));
    QVERIFY(to_text(record).contains("adds 100 minutes"));
    QVERIFY(to_json(record).contains("\"fell_behind\": true"));
    record.forecast_h["L1"] = 28;
    QVERIFY(!to_text(record).contains("fell behind"));
  }
  void report_startsWithTheVerdict_andHasColumnHeadings() {
    RunRecord record = record_of({finished_lot("L1"), finished_lot("L2")});
    record.finished = 2;
    record.daemons = {{3, 77, 2, 3, "3.2", "gamma", 1}};
    record.kills = {{"site 3, all processes", 70, 50, 0.25, 5.5, "gamma"}};
    const std::string text = to_text(record);
    QVERIFY2(text.starts_with("\nPassed: 2 of 2 lots completed"), text.c_str());
    QVERIFY(
        text.contains("Killed        At  Failover  Restored\n"
                      "host gamma  50 s    0.25 s     5.5 s\n"));
    QVERIFY(
        text.contains("Host   Site  Restarts  Hosts connected\n"
                      "gamma     3         1           1 of 1\n"));
    record.problems.emplace_back("lot L1 skipped S3");
    QVERIFY(to_text(record).starts_with("\nFailed: 1 problem.\nPROBLEM: lot L1 skipped S3\n"));
  }
  void report_ofProblems_saysFailedInBothForms() {
    RunRecord record = record_of({});
    QVERIFY(to_text(record).find("Passed") != std::string::npos);
    record.problems.emplace_back("lot L1 skipped S3");
    QVERIFY(to_text(record).find("PROBLEM: lot L1 skipped S3") != std::string::npos);
    QVERIFY(to_json(record).find("\"passed\": false") != std::string::npos);
  }

  void warmUp_needsARunningBuild_andNeverChangesARequestedLotCount() {
    const auto warms_up = [](std::vector<const char*> words) {
      words.insert(words.begin(), "cohort-demo");
      int exit_code = 0;
      return parse_options(static_cast<int>(words.size()), const_cast<char**>(words.data()),
                           exit_code)
          .value()
          .warm_up;
    };
    const std::string builder = fmt::format("--builder={}", getpid());
    QVERIFY(warms_up({builder.c_str()}));
    QVERIFY(!warms_up({}));
    QVERIFY(!warms_up({builder.c_str(), "--lots=5"}));
    QVERIFY(!warms_up({builder.c_str(), "--continue"}));
    QVERIFY(!warms_up({builder.c_str(), "--no-console", "--no-tour"}));
  }

  void workBegunTwice_byTheStationsOwnWord_isAnObjection() {
    QTemporaryDir folder;
    const auto write = [&folder](const char* station, const char* name, const std::string& text) {
      const std::filesystem::path path = folder.filePath(station).toStdString();
      std::filesystem::create_directories(path);
      std::ofstream(path / name) << text;
    };
    const auto begun = [](const char* station, int step) {
      return fmt::format(
          R"({{"record":"started","job":{{"station":"{}","step":{},"lots":["L"]}}}})", station,
          step);
    };
    write("A", "memory.jsonl", begun("A", 1) + "\n" + begun("A", 2) + "\n{\"record\":\"star");
    QVERIFY(audit_stations(folder.path().toStdString()).empty());
    std::vector<LotRecord> lots{finished_lot("L")};
    lots[0].skipped = {{.step = 2, .pass = 1}, {.step = 3}};
    QVERIFY(audit_stations(folder.path().toStdString(), lots).empty());
    lots[0].skipped.push_back({.step = 2});
    QCOMPARE(audit_stations(folder.path().toStdString(), lots).at(0),
             "step 2 of lot L is recorded as skipped, but A ran it");
    write("B", "memory-lost.jsonl", begun("B", 2) + "\n");
    const auto objections = audit_stations(folder.path().toStdString());
    QCOMPARE(objections.size(), std::size_t{1});
    QCOMPARE(objections.front(),
             std::string("processing of lot L at step 2 was started 2 times, at A, B"));
    write("C", "memory.jsonl", "nonsense\n");
    QCOMPARE(audit_stations(folder.path().toStdString()).size(), std::size_t{2});
  }

  void moveThatWasWithdrawn_isDoneAgain_andOneThatWasDone_isAnObjection() {
    QTemporaryDir folder;
    const auto move = [](const char* key, const char* from, const char* to, int started) {
      return fmt::format(R"({{"record":"started","started_ms":{},"job":{{"key":"{}","station":"V",)"
                         R"("step":2,"lots":["L"],"from":"{}","to":"{}"}}}})",
                         started, key, from, to) +
             "\n";
    };
    const std::string withdrawn = "{\"record\":\"withdrawn\",\"key\":\"1-1\",\"at_ms\":5}\n";
    const auto objections = [&](const char* name, const std::string& text) {
      std::ofstream(folder.filePath(name).toStdString()) << text;
      const auto found = audit_stations(folder.path().toStdString());
      QFile::remove(folder.filePath(name));
      return found.size();
    };
    const std::string twice = move("1-1", "A", "B", 1) + withdrawn + move("1-2", "A", "B", 9);
    QCOMPARE(objections("memory.jsonl", twice), std::size_t{0});
    QCOMPARE(objections("memory.jsonl", twice + move("1-3", "A", "B", 20)), std::size_t{1});
    // A controller is not told the step: a carrier that was brought away is not there any more.
    QCOMPARE(objections("vehicle-1.jsonl", twice + move("1-3", "B", "A", 20)), std::size_t{0});
    QCOMPARE(objections("vehicle-1.jsonl", twice + move("1-3", "A", "B", 20)), std::size_t{1});
    // Another controller, whose clock is behind, brings the carrier back.
    QVERIFY(QDir(folder.path()).mkdir("W"));
    std::ofstream(folder.filePath("W/vehicle-1.jsonl").toStdString()) << move("1-9", "B", "A", 2);
    QCOMPARE(objections("vehicle-1.jsonl", twice + move("1-10", "A", "B", 20)), std::size_t{0});
    QCOMPARE(objections("vehicle-1.jsonl", twice + move("1-10", "B", "A", 20)), std::size_t{1});
  }

  void orderThatPeopleSayWasNotDone_isDoneAgain_andAnyOther_isAnObjection() {
    QTemporaryDir folder;
    const auto begun = [](const char* key, bool moves) {
      return fmt::format(R"({{"record":"started","started_ms":1,"job":{{"key":"{}","station":"V",)"
                         R"("step":2,"lots":["L","M"]{}}}}})",
                         key, moves ? R"(,"from":"A","to":"B")" : "") +
             "\n";
    };
    const auto objections = [&](const char* file, const std::string& text,
                                std::vector<std::string> undone_of_m) {
      std::ofstream(folder.filePath(file).toStdString()) << text;
      std::vector<LotRecord> lots{finished_lot("L"), finished_lot("M")};
      lots[0].undone = {"1-1"};
      lots[1].undone = std::move(undone_of_m);
      const auto found = audit_stations(folder.path().toStdString(), lots);
      QFile::remove(folder.filePath(file));
      return found.size();
    };
    for (const bool moves : {false, true}) {
      const std::string twice = begun("1-1", moves) + begun("1-2", moves);
      QCOMPARE(objections("memory.jsonl", twice, {"1-1"}), std::size_t{0});
      QCOMPARE(objections("memory.jsonl", twice, {}), std::size_t{1});  // of the other lot
      QCOMPARE(objections("memory.jsonl", twice + begun("1-3", moves), {"1-1"}), std::size_t{2});
      // A word counts once: the same order begun again by a station that has forgotten it.
      const std::string again = begun("1-1", moves) + twice;
      QCOMPARE(objections("memory.jsonl", again, {"1-1"}), std::size_t{2});
    }
    const std::string brought_twice = begun("1-1", true) + begun("1-2", true);
    QCOMPARE(objections("vehicle-1.jsonl", brought_twice, {"1-1"}), std::size_t{0});
    QCOMPARE(objections("vehicle-1.jsonl", brought_twice, {"1-7"}), std::size_t{1});
  }

  void stations_thatPlayTools_haveTheirProfiles_andNoOtherLineChanges() {
    const std::string_view plant =
        "[[services]]\nname = \"Mb\"\n[[stations]]\nname = \"Ma\"\n[[stations]]\nname = \"Mb\"\n";
    const std::string changed = with_profiles(plant, {{"Mb", "profiles/furnace.toml"}});
    QCOMPARE(changed, std::string(plant) + "profile = \"profiles/furnace.toml\"\n");
  }

  void plantText_isAdapted_andStillReads() {
    const std::string text = adapted_plant_text(kPlant, 6000, 100);
    const Result<config::PlantFile> plant = config::parse_plant_file(text, "/x/plant.toml");
    QVERIFY2(plant.has_value(), plant ? "" : plant.error().text.c_str());
    QCOMPARE(plant->plant.clock_factor, 6000.0);
    QCOMPARE(plant->sites[0].port, std::uint16_t{7501});
    QCOMPARE(plant->plant.data_directory, std::filesystem::path("/x/data"));
    QVERIFY(plant->plant.histories);
    QCOMPARE(adapted_plant_text(text, 0, 0), text);
  }

  void plantText_movesThePortsThatThePlantHas_notThoseOfOtherSystems() {
    const std::string text = adapted_plant_text(std::string(kPlant) +
                                                    "[gateways.mes]\nport = 7480\n"
                                                    "[gateways.mqtt]\nport = 1883\n",
                                                0, 100);
    QVERIFY(text.contains("port = 7580\n"));
    QVERIFY(text.contains("port = 1883\n"));
    QCOMPARE(gateway_ports(std::string_view(text)), std::vector<std::uint16_t>{7580});
  }

  void options_ofAPlantOfOnesOwn_killNothingUnlessAsked() {
    const auto kills = [](std::vector<const char*> words) {
      words.insert(words.begin(), {"cohort-demo", "--project", "."});
      int exit_code = 0;
      const auto options = parse_options(static_cast<int>(words.size()),
                                         const_cast<char**>(words.data()), exit_code);
      return options && options->kills;
    };
    QVERIFY(kills({}));
    QVERIFY(!kills({"--no-kill"}));
    QVERIFY(!kills({"--plant", "mine.toml"}));
    QVERIFY(kills({"--plant", "mine.toml", "--kill-every", "20"}));
  }

  void directory_ofARunThatIsNotOver_isInUse() {
    QTemporaryDir folder;
    const std::filesystem::path path = folder.path().toStdString();
    QVERIFY(!is_in_use(path / "new"));
    QVERIFY(!is_in_use(path));
    use_directory(path);
    QVERIFY(is_in_use(path));
  }

  void directory_freshStart_setsTheLastRunAside() {
    QTemporaryDir folder;
    const Options options = options_in(folder);
    QVERIFY(prepare_directory(options).has_value());
    std::ofstream(options.directory / "mark") << "1";
    QVERIFY(prepare_directory(options).has_value());
    QVERIFY(!std::filesystem::exists(options.directory / "mark"));
    QVERIFY(std::filesystem::exists(options.directory.string() + ".previous/mark"));
  }
  void directory_continue_keepsTheLastRun() {
    QTemporaryDir folder;
    Options options = options_in(folder);
    options.start = Start::kContinue;
    QCOMPARE(prepare_directory(options).error().code, Errc::kRefused);
    options.start = Start::kFresh;
    QVERIFY(prepare_directory(options).has_value());
    std::ofstream(options.directory / "mark") << "1";
    options.start = Start::kContinue;
    options.clock_factor = 1;
    const Result<config::PlantFile> plant = prepare_directory(options);
    QVERIFY(std::filesystem::exists(options.directory / "mark"));
    QCOMPARE(plant->plant.clock_factor, 6000.0);
  }
  void directory_faultyPlantFile_leavesTheLastRunAlone() {
    QTemporaryDir folder;
    const Options options = options_in(folder);
    QVERIFY(prepare_directory(options).has_value());
    std::ofstream(options.plant) << "[plant]\nnonsense = 1\n";
    QCOMPARE(prepare_directory(options).error().code, Errc::kInvalidArgument);
    QVERIFY(std::filesystem::exists(options.directory / "plant.toml"));
  }

  void port_taken_isNamedWithItsHolder() {
    const int listener = socket(AF_INET, SOCK_STREAM, 0);
    sockaddr_in address{};
    address.sin_family = AF_INET;
    address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
    QCOMPARE(bind(listener, reinterpret_cast<sockaddr*>(&address), sizeof(address)), 0);
    QCOMPARE(listen(listener, 1), 0);
    socklen_t size = sizeof(address);
    getsockname(listener, reinterpret_cast<sockaddr*>(&address), &size);
    config::PlantFile plant;
    plant.sites.push_back({SiteId{1}, "alpha", "127.0.0.1", ntohs(address.sin_port)});
    const std::vector<std::string> taken = taken_ports(plant);
    QCOMPARE(taken.size(), 1u);
    QVERIFY2(taken[0].find("process " + std::to_string(getpid())) != std::string::npos,
             taken[0].c_str());
    QVERIFY(answers("127.0.0.1", plant.sites[0].port));
    const std::uint16_t offset = free_port_offset(plant);
    QVERIFY(offset > 0);
    plant.sites[0].port += offset;
    QVERIFY(taken_ports(plant).empty());
    plant.sites[0].port -= offset;
    close(listener);
    QVERIFY(taken_ports(plant).empty());
    QVERIFY(!answers("127.0.0.1", plant.sites[0].port));
  }

  void whatAVisitorKills_isStartedAgain_whereThePlantStaysUp() {
    ScriptedPlant scripted;
    ChildProcesses& children = scripted.children;
    PlantRunner& runner = scripted.runner;
    const auto kill_daemon = [&] {
      const pid_t daemon = runner.daemon_pid(SiteId{1});
      kill(daemon, SIGKILL);
      return ends_within(children, daemon, 5000);
    };
    QVERIFY(runner.start_station("Ma").has_value());
    QVERIFY(runner.start_daemon(SiteId{1}).has_value());
    const pid_t station = runner.station_pid("Ma");
    std::vector<std::string> told;
    runner.on_mended = [&told](const std::string& what) { told.push_back(what); };
    for (int time = 1; time <= 5; ++time) {
      QVERIFY(kill_daemon());
      QVERIFY(runner.check().has_value());
      QVERIFY(children.runs(runner.daemon_pid(SiteId{1})));
      QCOMPARE(told.size(), static_cast<std::size_t>(time));
    }
    QCOMPARE(runner.station_pid("Ma"), station);
    QVERIFY(kill_daemon());
    QVERIFY(!runner.check().has_value());  // it will not get well by itself
  }

  void runner_givesTheDaemonPriority_overStationsAndServices() {
    constexpr int kMaxNice = 19;
    const int own = nice_value(getpid());
    if (own == kMaxNice) QSKIP("the test already runs at the lowest priority");
    ScriptedPlant scripted;
    QVERIFY(scripted.runner.start_station("Ma").has_value());
    QVERIFY(scripted.runner.start_daemon(SiteId{1}).has_value());
    QVERIFY(scripted.runner.start_services(SiteId{1}).has_value());
    const pid_t services = scripted.runner.let_services_end(SiteId{1});
    QTRY_VERIFY(nice_value(scripted.runner.station_pid("Ma")) > own);
    QTRY_VERIFY(nice_value(services) > own);
    QCOMPARE(nice_value(scripted.runner.daemon_pid(SiteId{1})), own);
  }

  void runner_servicesLoseTheirDaemon_errorQuotesTheDaemon() {
    ScriptedPlant scripted;
    std::ofstream(config::log_directory(scripted.plant, SiteId{1}) / "cohortd.out")
        << "an earlier warning\nremoved from the site view\n";
    scripted.write_program("cohort-remote-execution", "exit 5");
    QVERIFY(scripted.runner.start_daemon(SiteId{1}).has_value());
    QVERIFY(scripted.runner.start_services(SiteId{1}).has_value());
    QTRY_VERIFY(!scripted.runner.check().has_value());
    const std::string error = scripted.runner.check().error().text;
    QVERIFY2(error.contains("exit code 5 (the daemon's last message: removed from the site view)"),
             error.c_str());
  }

  void children_end_andTellHow() {
    QTemporaryDir folder;
    ChildProcesses children;
    const Result<pid_t> child = children.start(shell(folder, "exit 3"));
    QVERIFY(child.has_value());
    QVERIFY(ends_within(children, *child, 5000));
    QCOMPARE(children.ending(*child)->exit_code, 3);
  }
  void children_absentProgram_isRefusedWithItsName() {
    QTemporaryDir folder;
    ChildProcesses children;
    Command command = shell(folder, "");
    command.program = "/nowhere/program";
    QVERIFY(children.start(command).error().text.find("/nowhere/program") != std::string::npos);
  }
  void children_ofOneGroup_areKilledTogether() {
    QTemporaryDir folder;
    ChildProcesses children;
    const Result<pid_t> first = children.start(shell(folder, "sleep 100"));
    Command second = shell(folder, "sleep 100");
    second.group = *first;
    const Result<pid_t> other = children.start(second);
    const Result<pid_t> apart = children.start(shell(folder, "sleep 100"));
    children.signal_group(*first, SIGKILL);
    QVERIFY(ends_within(children, *first, 5000));
    QVERIFY(ends_within(children, *other, 5000));
    QCOMPARE(children.ending(*other)->signal, SIGKILL);
    children.reap();
    QVERIFY(children.runs(*apart));
  }
  void failedConsistencyCheck_quotesTheFirstViolation() {
    const QTemporaryDir folder;
    const Result<config::PlantFile> plant = prepare_directory(options_in(folder));
    QVERIFY(plant);
    const auto histories = config::history_directory(*plant, SiteId{1});
    std::filesystem::create_directories(histories);
    std::ofstream(histories / "a.history") << "kind=begin process=1.1/1 sequence=2\n";
    ChildProcesses children;
    RunRecord record;
    check_histories(tests::build_path("bin"), *plant, children, record);
    QCOMPARE(record.problems.size(), std::size_t{1});
    QVERIFY2(record.problems[0].contains("H1: the records of 1.1/1"), record.problems[0].c_str());
  }
  void children_thatIgnoreTheStop_areKilled() {
    QTemporaryDir folder;
    ChildProcesses children;
    const Result<pid_t> child = children.start(shell(folder, "trap '' TERM; sleep 100 & wait"));
    children.stop_all(200);
    QVERIFY(!children.runs(*child));
    // A killed orphan stays listed until the machine's first process has taken note of its end.
    QTRY_VERIFY(!anything_runs_in_group(*child));
  }

 private:
  static Options options_in(const QTemporaryDir& folder) {
    Options options;
    options.clock_factor = 6000;
    options.plant = folder.filePath("given.toml").toStdString();
    options.directory = folder.filePath("run").toStdString();
    std::ofstream(options.plant) << kPlant;
    return options;
  }
  static Command shell(const QTemporaryDir& folder, const std::string& script) {
    Command command;
    command.program = "/bin/sh";
    command.arguments = {"-c", script};
    command.log = folder.filePath("out").toStdString();
    return command;
  }
};

QTEST_GUILESS_MAIN(TstDeploy)
#include "tst_deploy.moc"

// Goal: a station answers over HSMS, forgets nothing when its process restarts, and serves whoever
// has to act at it, one after the other.
// Method: server and clients on one event loop, real sockets and files, a fast plant clock.
#include <QTemporaryDir>
#include <QtTest>

#include "lab/free_port.h"
#include "stations/adapters/held_recipes.h"
#include "stations/adapters/simulated/station_server.h"
#include "stations/adapters/station_client.h"
#include "stations/model/limits.h"
#include "stations/model/recipe_text.h"
#include "stations/model/way.h"
#include "stations/station_words.h"
#include "unit/stations/mini_fab.h"

using namespace cohort;
using namespace cohort::stations;

namespace {

static_assert(test::kSecondPort == kDataPortOffset, "both of a station's ports are free");
constexpr double kFactor = 60'000;  // a lithography job of 75 minutes takes 75 ms

struct Lab {
  net::Runtime runtime;
  QTemporaryDir folder;
  StationModel station = test::mini_fab_station("Me");
  std::uint16_t port = test::free_port();
  std::unique_ptr<StationServer> server;
  bool manages_recipes = true;
  std::optional<MonotonicTime> clock_origin;
  std::size_t messages_of_stream_7 = 0;  ///< that came to the station

  /// Opens the station, also again on its port; false: it said why it does not open.
  bool open(double factor = kFactor) {
    ServerOptions options;
    options.station = station;
    options.address = "127.0.0.1";
    options.port = port;
    options.memory = folder.filePath("Me/memory.jsonl").toStdString();
    options.clock_factor = factor;
    options.clock_origin = clock_origin;
    options.manages_recipes = manages_recipes;
    options.log_message = [this](const std::string& text) {
      if (text.starts_with("< S7")) ++messages_of_stream_7;
    };
    options.on_failure = [](const Error& error) { qFatal("%s", error.text.c_str()); };
    auto opened = StationServer::open(runtime, std::move(options));
    if (!opened) {
      qWarning("%s", opened.error().text.c_str());
      return false;
    }
    server = std::move(*opened);
    return true;
  }

  std::unique_ptr<StationClient> client(std::string expected) {
    ClientOptions options;
    options.station = std::move(expected);
    options.address = "127.0.0.1";
    options.port = port;
    options.retry = millis(10);
    options.idle = millis(50);
    return std::make_unique<StationClient>(runtime, std::move(options));
  }

  /// Runs the loop until it is so, ten seconds at most.
  bool run_until(const std::function<bool()>& so) {
    const MonotonicTime end = net::Runtime::now() + seconds(10);
    while (!so() && net::Runtime::now() < end) {
      runtime.context().run_one_for(std::chrono::milliseconds(50));
    }
    return so();
  }

  template <typename Value>
  Result<Value> wait(const std::function<void(std::function<void(Result<Value>)>)>& ask) {
    std::optional<Result<Value>> answer;
    ask([&answer](Result<Value> value) { answer = std::move(value); });
    if (answer) qFatal("a callback ran inside the call");
    if (!run_until([&answer] { return answer.has_value(); })) qFatal("no answer");
    return *answer;
  }
};

Job job(const std::string& key, const std::string& lot) {
  Job made;
  made.key = key;
  made.station = "Me";
  made.step = 3;
  made.lots = {lot};
  made.product = "Pa";
  made.recipe = "resist-1";
  return made;
}

}  // namespace

class TstStationLink : public QObject {
  Q_OBJECT
 private:
  static Result<StartReply> start(Lab& lab, StationClient& client, const Job& what) {
    return lab.wait<StartReply>([&](auto done) { client.start(what, std::move(done)); });
  }
  static Result<JobStatus> query(Lab& lab, StationClient& client, const std::string& key) {
    return lab.wait<JobStatus>([&](auto done) { client.query(key, std::move(done)); });
  }

 private slots:
  void job_startedByOneClient_isSeenByTheNext_onceTheFirstLetsGo() {
    Lab lab;
    QVERIFY(lab.open());
    auto first = lab.client("Me");
    auto second = lab.client("Me");
    QCOMPARE(start(lab, *first, job("1-1", "L1"))->outcome, StartOutcome::kStarted);
    QVERIFY(first->is_up());
    QCOMPARE(start(lab, *second, job("1-1", "L1"))->outcome, StartOutcome::kRefusedDuplicate);
    QVERIFY(!first->is_up() && second->is_up());
    std::optional<JobStatus> completed;
    first->await_completion("1-1", [&](JobStatus status) { completed = std::move(status); });
    QVERIFY(lab.run_until([&] { return completed.has_value(); }));
    QCOMPARE(completed->completed_ms - completed->started_ms, 75 * kPlantMinute);
    QCOMPARE(query(lab, *second, "9-9")->state, JobState::kUnknown);
  }

  void lingeringLink_staysOpenUntilReleased() {
    Lab lab;
    QVERIFY(lab.open());
    auto first = lab.client("Me");
    auto second = lab.client("Me");
    first->set_linger(true);
    QVERIFY(query(lab, *first, "1-1"));
    const MonotonicTime long_idle = net::Runtime::now() + millis(150);
    QVERIFY(lab.run_until([&] { return net::Runtime::now() > long_idle; }));
    QVERIFY(first->is_up());
    first->set_linger(false);
    QVERIFY(query(lab, *second, "1-1"));
  }

  void suspendedLink_freesTheStation_andThenResumesItsWait() {
    Lab lab;
    QVERIFY(lab.open());
    auto first = lab.client("Me");
    auto second = lab.client("Me");
    QCOMPARE(start(lab, *first, job("1-1", "L1"))->outcome, StartOutcome::kStarted);
    std::optional<JobStatus> completed;
    first->await_completion("1-1", [&](JobStatus status) { completed = std::move(status); });
    first->set_suspended(true);
    QVERIFY(!query(lab, *first, "1-1"));
    QVERIFY(query(lab, *second, "1-1"));
    QVERIFY(!completed);
    first->set_suspended(false);
    QVERIFY(lab.run_until([&] { return completed.has_value(); }));
    QCOMPARE(completed->state, JobState::kCompleted);
  }

  void jobThatTheStationCannotDo_isRefused_withTheReason() {
    Lab lab;
    QVERIFY(lab.open(1'000));
    auto client = lab.client("Me");
    Job wrong = job("1-1", "L1");
    wrong.step = 1;
    wrong.recipe = "drive-in";
    const auto refused = start(lab, *client, wrong);
    QCOMPARE(refused->outcome, StartOutcome::kRefusedInvalid);
    QVERIFY(!refused->reason.empty());
    QCOMPARE(start(lab, *client, job("1-2", "L1"))->outcome, StartOutcome::kStarted);
    QCOMPARE(start(lab, *client, job("1-3", "L2"))->outcome, StartOutcome::kRefusedBusy);
  }

  void recipe_isGivenOnce_isKept_andAJobWantsItsVersion() {
    Lab lab;
    QVERIFY(lab.open(1'000));
    auto client = lab.client("Me");
    const std::string text = recipe_text(lab.station.family, *lab.station.recipe("resist-1"));
    Job wanted = job("1-1", "L1");
    wanted.recipe_version = recipe_version(text);
    QCOMPARE(start(lab, *client, wanted)->outcome, StartOutcome::kRefusedBusy);
    const auto hold = [&](const std::string& what) {
      std::optional<Result<void>> held;
      client->hold_recipe("resist-1", what,
                          [&held](Result<void> given) { held = std::move(given); });
      if (!lab.run_until([&held] { return held.has_value(); })) qFatal("no answer");
      return *held;
    };
    QCOMPARE(hold("no recipe").error().code, Errc::kInvalidArgument);
    QVERIFY(hold(text).has_value());
    QVERIFY(hold(text).has_value());
    QCOMPARE(start(lab, *client, wanted)->outcome, StartOutcome::kStarted);
    QCOMPARE(lab.server->machine().last_started()->job.recipe_version, wanted.recipe_version);
    lab.server.reset();
    QVERIFY(lab.run_until([&] { return !client->is_up(); }));
    QVERIFY(lab.open(1'000));
    QCOMPARE(lab.server->machine().last_started()->job.recipe_version, wanted.recipe_version);
    const auto read = lab.wait<std::optional<std::string>>(
        [&](auto done) { client->read_recipe("resist-1", std::move(done)); });
    QVERIFY(read->has_value());
    QCOMPARE(**read, text);
  }

  void stationWithoutStream7_isAskedOnce_andWorksWithoutARecipe() {
    Lab lab;
    lab.manages_recipes = false;
    QVERIFY(lab.open(1'000));
    auto client = lab.client("Me");
    const auto hold = [&] {
      std::optional<Result<void>> held;
      client->hold_recipe("resist-1", "a text",
                          [&held](Result<void> given) { held = std::move(given); });
      if (!lab.run_until([&held] { return held.has_value(); })) qFatal("no answer");
      return held->error();
    };
    const Error first = hold();
    QCOMPARE(first.code, Errc::kRefused);
    QVERIFY2(first.text.find("S7F5 with S9F3") != std::string::npos, first.text.c_str());
    const std::size_t asked = lab.messages_of_stream_7;
    QVERIFY(asked > 0);
    QCOMPARE(hold().text, first.text);
    QCOMPARE(lab.messages_of_stream_7, asked);
    QCOMPARE(start(lab, *client, job("1-1", "L1"))->outcome, StartOutcome::kStarted);
  }

  void equipmentThatSaysS7F0_managesNoRecipes_onlyWhereItIsOnline() {
    net::Runtime runtime;
    bool is_online = false;
    int asked = 0;
    const auto io = hsms::make_asio_io(runtime);
    HeldRecipes recipes(*io, [&](const secs::Message& message, auto done) {
      if (message.stream == 7 && message.function == 5) ++asked;
      if (message.stream == 1 && is_online) {
        return done(secs::Message{1, 4, false, secs::Item::list({secs::Item::u8(0)})});
      }
      done(make_error(Errc::kRefused, "it says SxF0"));
    });
    const auto hold = [&] {
      Errc code = Errc::kOk;
      recipes.hold("r", "a text", [&code](const Result<void>& held) { code = held.error().code; });
      runtime.context().poll();  // what is remembered is told in a later turn
      return code;
    };
    QCOMPARE(hold(), Errc::kTimedOut);
    QCOMPARE(hold(), Errc::kTimedOut);
    QCOMPARE(asked, 2);
    is_online = true;
    QCOMPARE(hold(), Errc::kRefused);
    QCOMPARE(hold(), Errc::kRefused);
    QCOMPARE(asked, 3);
  }

  void vehicle_isFollowedFromAreaToArea_alsoOverARestart() {
    Lab lab;
    lab.station = test::mini_fab_station("T1");
    QVERIFY(lab.open(600));  // a plant minute takes 100 ms
    auto client = lab.client("T1");
    const Layout& layout = lab.station.layout;
    Job move;
    move.key = "1-1";
    move.station = "T1";
    move.step = 1;
    move.lots = {"L1"};
    move.product = "Pa";
    move.recipe = "move";
    move.from = layout.entry();
    move.to = layout.exit();
    std::vector<Stretch> way;
    add_stretches(layout, *way_between(layout, layout.areas[lab.station.family.area], move.from),
                  way);
    add_stretches(layout, *way_between(layout, move.from, move.to), way);
    QCOMPARE(start(lab, *client, move)->outcome, StartOutcome::kStarted);
    std::optional<JobStatus> completed;
    std::vector<std::size_t> behind;
    client->await_completion("1-1", [&](JobStatus status) { completed = std::move(status); });
    client->follow("1-1", [&](const std::vector<std::string>& areas) {
      behind.push_back(stretches_behind(way, areas));
    });
    QVERIFY(lab.run_until([&] { return !behind.empty() && behind.back() > 0; }));
    QVERIFY(!completed.has_value());
    lab.server.reset();
    QVERIFY(lab.run_until([&] { return !client->is_up(); }));
    QVERIFY(lab.open(600));
    QVERIFY(lab.run_until([&] { return completed.has_value(); }));
    QVERIFY(std::ranges::is_sorted(behind));
    QCOMPARE(behind.back(), way.size());
  }

  void port0_isAnyFreePair() {
    Lab lab;
    lab.port = 0;
    QVERIFY(lab.open());
    QVERIFY(lab.server->port() != 0 && lab.server->data_port() != 0);
    QVERIFY(lab.server->port() != lab.server->data_port());
  }

  void station_restarted_remembersAndTheClientComesBack() {
    Lab lab;
    QVERIFY(lab.open(1'000));  // 75 minutes take 4.5 s
    auto client = lab.client("Me");
    const auto started = start(lab, *client, job("1-1", "L1"));
    QCOMPARE(started->outcome, StartOutcome::kStarted);
    std::optional<JobStatus> completed;
    client->await_completion("1-1", [&](JobStatus status) { completed = std::move(status); });
    lab.server.reset();
    QVERIFY(lab.run_until([&] { return !client->is_up(); }));
    QVERIFY(lab.open(1'000));
    QCOMPARE(query(lab, *client, "1-1")->state, JobState::kRunning);
    QCOMPARE(start(lab, *client, job("1-1", "L1"))->outcome, StartOutcome::kRefusedDuplicate);
    QCOMPARE(start(lab, *client, job("9-9", "L1"))->outcome, StartOutcome::kRefusedDuplicate);
    QVERIFY(lab.run_until([&] { return completed.has_value(); }));
    QCOMPARE(completed->started_ms, started->status.started_ms);
    QCOMPARE(completed->completed_ms, started->status.completed_ms);
    lab.server.reset();
    QVERIFY(lab.run_until([&] { return !client->is_up(); }));
    QVERIFY(lab.open(1'000));
    QCOMPARE(query(lab, *client, "1-1")->state, JobState::kCompleted);
    QCOMPARE(lab.server->machine().duplicates_refused(), 2u);
  }

  void station_stopsWhileAStartIsOut_theOutcomeIsUnknown() {
    Lab lab;
    QVERIFY(lab.open());
    auto client = lab.client("Me");
    QVERIFY(query(lab, *client, "1-1"));
    std::optional<Errc> failed;
    Job move = job("1-1", "L1");
    move.to = "Out";  // without carriers to announce: the start is its first message
    client->start(move, [&](const Result<StartReply>& reply) {
      failed = reply ? Errc::kOk : reply.error().code;
    });
    lab.server.reset();
    QVERIFY(lab.run_until([&] { return failed.has_value(); }));
    QCOMPARE(*failed, Errc::kOutcomeUnknown);
  }

  void clockOrigin_appliesOnlyToANewStation() {
    Lab lab;
    for (const int hours : {1, 5}) {
      lab.server.reset();
      lab.clock_origin = net::Runtime::now() - std::chrono::hours(hours) - seconds(1);
      QVERIFY(lab.open(1));
      QCOMPARE(lab.server->clock().at(net::Runtime::wall_now()) / kPlantHour, 1);
    }
  }

  void memory_inUse_refusesASecondProcess() {
    Lab lab;
    QVERIFY(lab.open());
    Machine machine(lab.station);
    const auto second =
        MemoryFile::open(lab.folder.filePath("Me/memory.jsonl").toStdString(), machine, nullptr);
    QVERIFY(!second.has_value());
    QVERIFY(second.error().text.find("another process") != std::string::npos);
  }

  void memoryThatBeganAnew_hasTheLastTwoFiles_alsoAfterACrashBetweenTheirNames() {
    const QTemporaryDir folder;
    const std::filesystem::path path = folder.filePath("memory.jsonl").toStdString();
    const StationModel station = test::mini_fab_station("Me");
    for (std::size_t life = 1; life <= 4; ++life) {
      Machine machine(station);
      if (life == 4) std::filesystem::rename(path, path.string() + ".new");
      net::Runtime runtime;
      auto memory =
          MemoryFile::open(path, machine, std::make_shared<gem::CommitQueue>(runtime, nullptr));
      QVERIFY2(memory.has_value(), memory ? "" : memory.error().text.c_str());
      const PlantTime now = 100 * kPlantHour * static_cast<PlantTime>(life);
      machine.advance(now);
      QCOMPARE(machine.jobs_started(), std::uint64_t{life - 1});
      QCOMPARE(machine.records().size(), std::min<std::size_t>(life - 1, 1));
      const std::string number = std::to_string(life);
      QCOMPARE(machine.start(job(number, "L" + number), now).outcome, StartOutcome::kStarted);
      memory->append(memory_log::started_line(*machine.last_started()));
      machine.advance(now + kPlantHour * 50);
      const PlantClock clock(WallTime{1}, 0, 1);
      const std::string lines = memory_log::beginning(machine, WallTime{7}, clock, now);
      memory->start_anew(lines);
    }
    QCOMPARE(QDir(folder.path()).entryList(QDir::Files),
             QStringList({"memory-earlier.jsonl", "memory.jsonl"}));
  }

  void client_ofAnotherStation_staysDown() {
    Lab lab;
    QVERIFY(lab.open());
    auto client = lab.client("Ma");
    std::string reason;
    client->on_link([&](bool, const std::string& why) { reason = why; });
    client->await_completion("1-1", [](const JobStatus&) {});
    QVERIFY(lab.run_until([&] { return !reason.empty(); }));
    QVERIFY(!client->is_up());
    QVERIFY2(reason.find("a different station (Me) answered") != std::string::npos, reason.c_str());
  }

  void calls_aboveTheLimit_areRefused() {
    Lab lab;
    QVERIFY(lab.open());
    auto client = lab.client("Me");
    std::size_t answered = 0;
    std::size_t refused = 0;
    for (std::size_t i = 0; i <= stations::limits::kOutstandingCallsPerClient; ++i) {
      client->query("1-1", [&](const Result<JobStatus>& status) {
        ++answered;
        if (!status && status.error().code == Errc::kLimit) ++refused;
      });
    }
    QVERIFY(lab.run_until(
        [&] { return answered == stations::limits::kOutstandingCallsPerClient + 1; }));
    QCOMPARE(refused, std::size_t{1});
  }

  void station_thatIsNotThere_isToldAsSuch_andNothingWasSent() {
    Lab lab;
    QVERIFY(lab.open());
    lab.server.reset();
    ClientOptions options;
    options.station = "Me";
    options.address = "127.0.0.1";
    options.port = lab.port;
    options.call_timeout = millis(200);
    StationClient client(lab.runtime, options);
    QCOMPARE(start(lab, client, job("1-1", "L1")).error().code, Errc::kClosed);
    QCOMPARE(query(lab, client, "1-1").error().code, Errc::kClosed);
  }
};

QTEST_GUILESS_MAIN(TstStationLink)
#include "tst_station_link.moc"

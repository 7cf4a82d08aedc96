// Goal: a station's readings arrive as it has them, and a station that is lost or is another one is
// left and tried again. Method: a simulated station and its feed on one event loop, real sockets.
#include "sensors/app/station_feed.h"

#include <QTemporaryDir>
#include <QtTest>
#include <optional>

#include "lab/free_port.h"
#include "stations/adapters/simulated/station_server.h"
#include "stations/hsms/adapters/link.h"
#include "stations/secs/sml.h"
#include "stations/station_words.h"
#include "unit/stations/mini_fab.h"

using namespace cohort;
using namespace cohort::sensors;

namespace {

struct Bench {
  net::Runtime runtime;
  QTemporaryDir folder;
  std::unique_ptr<stations::StationServer> server;
  std::uint16_t port = test::free_port();
  int ups = 0;
  std::vector<std::string> downs;
  std::vector<stations::Reading> received;
  std::vector<std::string> conditions;
  std::optional<StationFeed> feed;

  void open_station(const std::string& name) {
    stations::ServerOptions options;
    options.station = test::mini_fab_station("Ma");
    options.station.name = name;
    options.address = "127.0.0.1";
    options.port = port;
    options.memory = folder.filePath("memory.jsonl").toStdString();
    options.on_failure = [](const Error& error) { qFatal("%s", error.text.c_str()); };
    auto opened = stations::StationServer::open(runtime, options);
    if (!opened) qFatal("%s", opened.error().text.c_str());
    server = std::move(*opened);
  }
  void listen_to(const std::string& name, Duration missed_after = kMissedAfter) {
    config::Station station;
    station.name = name;
    station.address = "127.0.0.1";
    station.port = port + stations::kDataPortOffset;
    FeedHandlers handlers;
    handlers.on_up = [this] { ++ups; };
    handlers.on_down = [this](const std::string& reason) { downs.push_back(reason); };
    handlers.on_readings = [this](const std::vector<stations::Reading>& some) {
      received.insert(received.end(), some.begin(), some.end());
    };
    handlers.on_condition = [this](std::uint8_t condition) {
      conditions.push_back(condition == stations::kConditionUp ? "up" : "not up");
    };
    handlers.on_silent = [this] { conditions.emplace_back("silent"); };
    feed.emplace(runtime, station, std::move(handlers), missed_after);
  }
  template <typename Condition>
  bool until(Condition condition) {
    for (int turn = 0; turn < 800 && !condition(); ++turn) {
      runtime.context().run_one_for(std::chrono::milliseconds(20));
    }
    return condition();
  }
};

}  // namespace

class TstStationFeed : public QObject {
  Q_OBJECT
 private slots:
  void readings_arriveAsTheStationHasThem() {
    Bench bench;
    bench.open_station("Ma");
    bench.listen_to("Ma");
    QVERIFY(bench.until([&] { return bench.received.size() >= 6; }));
    QCOMPARE(bench.ups, 1);
    const stations::Reading& first = bench.received.front();
    QCOMPARE(first.station, std::string("Ma"));
    QCOMPARE(first.sensor, std::string("temperature"));
    QCOMPARE(first.unit, std::string("degC"));
    QVERIFY(std::abs(first.value - 600) < 10 && first.error == 1.0);
    QVERIFY(first.wall.ns > 0 && first.wall_error == Duration(millis(1)));
    QCOMPARE(bench.received[1].sensor, std::string("pressure"));
    QVERIFY(bench.received[3].wall.ns > first.wall.ns);
  }

  void stationThatRestarts_isFoundAgain() {
    Bench bench;
    bench.open_station("Ma");
    bench.listen_to("Ma");
    QVERIFY(bench.until([&] { return !bench.received.empty(); }));
    bench.server.reset();
    QVERIFY(bench.until([&] { return bench.downs.size() == 1; }));
    bench.open_station("Ma");
    QVERIFY(bench.until([&] { return bench.ups == 2; }));
  }

  void stationThatDoesNotAnswer_isMissedOnce_andToldOfAgainWhenItIsBack() {
    Bench bench;
    bench.open_station("Ma");
    bench.server.reset();
    bench.listen_to("Ma", millis(600));
    QVERIFY(bench.until([&] { return bench.conditions.size() == 1; }));
    bench.open_station("Ma");
    QVERIFY(bench.until([&] { return bench.conditions.size() == 2; }));
    bench.server.reset();
    QVERIFY(bench.until([&] { return bench.conditions.size() == 3; }));
    bench.open_station("Ma");
    QVERIFY(bench.until([&] { return bench.conditions.size() == 4; }));
    QVERIFY((bench.conditions == std::vector<std::string>{"silent", "up", "silent", "up"}));
  }

  void subscription_coversOnlyAlarmsAndTrace_andTimestampsAreExact() {
    Bench bench;
    std::unique_ptr<hsms::Link> tool;
    std::optional<secs::Item> enabled;
    const std::map<std::string, const char*> replies{
        {"S1F13", "S1F14 <L <B 0> <L>>."},
        {"S1F3", "S1F4 <L <A 'Ma'>>."},
        {"S1F11", "S1F12 <L <L <U4 100> <A 'pressure'> <A 'Pa'>>>."},
        {"S5F3", "S5F4 <B 0>."},
        {"S5F5", "S5F6 <L>."},
        {"S2F23", "S2F24 <B 0>."}};
    hsms::LinkOptions how;
    how.port = bench.port + stations::kDataPortOffset;
    hsms::LinkHandlers handlers;
    handlers.on_link = [](bool, const Error&) {};
    handlers.on_message = [&](const hsms::Request& request, const secs::Message& message) {
      const std::string name = secs::name_of(message);
      QVERIFY2(replies.contains(name), name.c_str());
      if (name == "S5F3") enabled = *message.item->at(1);
      tool->answer(request, *secs::parse_message(replies.at(name)));
    };
    tool = std::move(*hsms::Link::open(bench.runtime, how, handlers));
    bench.listen_to("Ma");
    QVERIFY(bench.until([&] { return bench.ups == 1; }));
    QVERIFY(!enabled->is_list() && enabled->size() == 0);
    const char* const sample =
        "S6F1 <L <U1 1> <U1 1> <A ''> <L <U1 2> <F8 5> <F8 1> <I8 77> <I8 1800000000000000001> <I8 "
        "9>>>.";
    tool->ask(*secs::parse_message(sample), [](const Result<secs::Message>&) {});
    QVERIFY(bench.until([&] { return !bench.received.empty(); }));
    const stations::Reading expected{
        "Ma", "pressure", "Pa", 5, 1, 77, WallTime{1800000000000000001}, Duration(9)};
    QVERIFY(bench.received == std::vector{expected});
    QCOMPARE(bench.conditions.at(0), "not up");
  }

  void stationOfAnotherName_isLeft() {
    Bench bench;
    bench.open_station("Mb");
    bench.listen_to("Ma");
    QVERIFY(bench.until([&] { return !bench.downs.empty(); }));
    QVERIFY2(bench.downs.front().contains("Mb"), bench.downs.front().c_str());
    QVERIFY(bench.until([&] { return bench.downs.size() > 1; }));
    QVERIFY(bench.received.empty());
  }
};

QTEST_GUILESS_MAIN(TstStationFeed)
#include "tst_station_feed.moc"

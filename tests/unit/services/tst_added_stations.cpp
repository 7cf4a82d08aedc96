// Goal: stations added by a model change receive orders, even from a member that starts later with
// a plant file that does not list them.
// Method: run the scheduling and transport services in an in-memory plant.
#include <QtTest>

#include "platform/store/memory_store.h"
#include "services/clients/operators/service_call.h"
#include "services/running/scheduling/member/service.h"
#include "unit/services/service_plant.h"
#include "unit/tools/tool_house.h"

using namespace cohort;
using namespace services::station_service;
namespace dispatch = services::dispatch;
namespace scheduling = services::scheduling;
using scheduling::SchedulingService;

namespace {

struct Fixture {
  explicit Fixture(std::uint32_t level) : plant(1, level) {
    test::App* const app = scheduler->app = &plant.open(1, "scheduling");
    const auto log = app->keep(std::make_shared<store::MemoryStore>(
        std::make_shared<store::MemoryStore::Disk>(),
        [app](std::function<void()> function) { app->scheduler().post(function); }));
    SchedulingService::Options options;
    options.member = test::options_of(scheduler, plant, "scheduling", 1);
    options.model = test::mini_fab();
    options.clock_factor = kClockFactor;
    scheduler->service =
        app->keep(std::make_shared<SchedulingService>(app->process(), options, *log));
    app->spawn(test::start_member(scheduler));
    std::ranges::find(model.stations, "T1", &stations::Station::name)->name = "T2";
    machines.add("T1");
    machines.add(stations::station_model(model, *model.station("T2")));
    restart_transport();
    person = &plant.open(1, "person");
    test::begin(*person, person->process().connect());
    plant.run(seconds(8));
  }

  /// Starts a transport member whose plant file lists only vehicle "T1".
  void restart_transport() {
    if (transport) plant.kill(*transport->app);
    links.clear();
    ports.clear();
    StationService::Options options;
    options.connect = [this](const StationConnection& station) -> Result<StationLink> {
      ports[station.name] = station.port;
      auto& link = links[station.name];
      if (!link) {
        link = transport->app->keep(
            std::make_shared<test::MachineLink>(*transport->app, machines, station.name));
      }
      return StationLink{link.get()};
    };
    transport =
        test::add_station_member(plant, machines, 1, "transport", {"T1"}, false, {}, options);
  }

  bool send(const client::Message& change) {
    const auto outcome = test::begin(
        *person, services::operators::change_service(person->process(), scheduling::kGroup,
                                                     scheduling::kUpdateEntry, change));
    return plant.run_until([&] { return outcome->has_value(); }) && (*outcome)->has_value();
  }
  bool apply(const Bytes& connections) {
    return send(scheduling::message_of(dispatch::ChangeModel{model})
                    .set(dispatch::kConnectionsField, connections));
  }
  bool moves_a_lot() {
    const auto before = book().counters.orders_done;
    return send(scheduling::message_of(dispatch::ReleaseLots{"Pa", 1, ""})) &&
           plant.run_until([&] { return book().counters.orders_done > before; }, seconds(10));
  }
  const dispatch::Book& book() const { return scheduler->service->state().book().book(); }

  static constexpr double kClockFactor = 1000;
  test::Plant plant;
  test::Machines machines{plant, kClockFactor};
  stations::PlantModel model = test::mini_fab();  ///< This model has vehicle "T2" instead of "T1".
  std::shared_ptr<test::Member<SchedulingService>> scheduler =
      std::make_shared<test::Member<SchedulingService>>();
  std::shared_ptr<test::StationMember> transport;
  test::App* person = nullptr;
  std::map<std::string, std::shared_ptr<test::MachineLink>> links;
  std::map<std::string, int> ports;
};

Bytes encode(const StationConnection& station) {
  return wire::to_message(StationConnections{{station}}).encode();
}

}  // namespace

class TstAddedStations : public QObject {
  Q_OBJECT

 private slots:
  void addedVehicle_worksAtOnce_andAfterARestart() {
    Fixture fixture(kNewestLevel);
    QVERIFY(fixture.apply(encode({"T2", "127.0.0.1", 7000})));
    QVERIFY(fixture.moves_a_lot());
    fixture.restart_transport();
    QVERIFY(fixture.moves_a_lot());
    QCOMPARE(fixture.book().counters.orders_failed, std::uint64_t{0});
    QCOMPARE(fixture.ports.at("T2"), 7000);

    QVERIFY(fixture.apply(encode({"T2", "127.0.0.1", 7001})));
    fixture.plant.run(StationDirectory::kPollInterval + seconds(1));
    QCOMPARE(fixture.ports.at("T2"), 7001);
    const auto copy =
        dispatch::PlantBook::decode(fixture.scheduler->service->state().book().encode());
    QVERIFY(copy && copy->book().attachments == fixture.book().attachments);
  }

  void addedVehicle_isUnknownAtLevel3() {
    Fixture fixture(3);
    QVERIFY(fixture.apply(encode({"T2", "127.0.0.1", 7000})));
    QVERIFY(!fixture.moves_a_lot());
    QVERIFY(fixture.book().attachments == dispatch::Attachments());
  }

  void appliedTool_getsItsLoadPorts() {
    Fixture fixture(kNewestLevel);
    QVERIFY(fixture.apply(encode({"Me", "127.0.0.1", 7000, "me.toml", 2})));
    QVERIFY(
        fixture.plant.run_until([&] { return fixture.book().station("Me")->ports.count == 2; }));
  }

  void invalidAddresses_leaveTheModelUnchanged() {
    Fixture fixture(kNewestLevel);
    QVERIFY(!fixture.apply(Bytes{0xff, 0xff}));
    QVERIFY(fixture.book().model == test::mini_fab());
  }
};

QTEST_GUILESS_MAIN(TstAddedStations)
#include "tst_added_stations.moc"

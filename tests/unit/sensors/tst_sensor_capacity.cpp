// Goal: withdrawing an import frees exactly its unused sensors on all members, and dropped readings
//   raise an alarm.
// Method: real members on three sites of an in-memory plant.
#include <QTest>

#include "unit/sensors/stored_plant.h"

using namespace cohort;
using namespace cohort::sensors;

namespace {

struct CapacityPlant : StoredPlant {
  CapacityPlant() {
    reads = false;
    open_all();
  }
  void open_all() {
    for (std::uint16_t site = 1; site <= 3; ++site) open(site);
    run(seconds(5));
  }
  /// Imports one reading for each of the sensors Rig.FIRST to Rig.END, excluding END.
  bool import_sensors(std::size_t first, std::size_t end, std::int64_t time,
                      const std::string& unit = "V") {
    Batch batch{WallTime{time}};
    ChangeRequest request{.change = "import", .text = "a file"};
    for (std::size_t i = first; i < end; ++i) {
      const std::string name = "Rig." + std::to_string(i);
      batch.sensors.push_back({name, "Rig", "voltage", unit});
      batch.readings.push_back({name, {Reading{.time = {time}}}});
      request.stretches.push_back({name, {time}, {time}});
    }
    return import(batch, wire::to_message(request)).flag("ok");
  }
  /// Withdraws an import and waits for the stores, as the command line does.
  bool withdraw(std::int64_t number, int level = 4) {
    const ChangeRequest request{.change = "withdraw", .text = "wrong file", .import = number};
    const bool ok = command(wire::to_message(request).set("level", level)).flag("ok");
    members.at(1)->app->spawn(wait_for_stores(members.at(1)->app));
    run(millis(300));
    return ok;
  }
  static task::Task<void> wait_for_stores(test::App* app) {
    const Client client(&app->process());
    const Result<void> stored = co_await client.until_stored();
    stored.value();
  }
  bool all_list(std::size_t count) {
    return std::ranges::all_of(members, [&](const auto& member) {
      const CalledStore store(stores[member.first], member.second->service->intake());
      return store.sensors().size() == count;
    });
  }
  /// Returns the texts of the active alarms, as the alarm service would poll them.
  std::vector<std::string> alarm_texts() {
    std::vector<std::string> texts;
    members.at(1)->app->spawn(poll_alarms(members.at(1)->app, &texts));
    plant.run(millis(300));
    return texts;
  }
  static task::Task<void> poll_alarms(test::App* app, std::vector<std::string>* texts) {
    auto asking = services::news::ask_standing(app->process(), "sensors", {});
    const auto reports = co_await asking;
    for (const auto& [member, report] : reports.value()) {
      for (const auto& alarm : report.standing) texts->push_back(alarm.body.text("text"));
    }
  }
};

}  // namespace

class TstSensorCapacity : public QObject {
  Q_OBJECT
 private slots:
  void withdrawal_keepsSensorsWithOtherReadingsOrEvents() {
    CapacityPlant plant;
    QVERIFY(plant.import_sensors(0, 4, 1));
    QVERIFY(plant.import_sensors(0, 1, 2));
    const ChangeRequest note{.change = "annotate", .text = "loose", .sensor = "Rig.1"};
    QVERIFY(plant.command(wire::to_message(note)).flag("ok"));
    QVERIFY(!plant.import_sensors(3, 4, 5, "mV"));
    QVERIFY(plant.withdraw(1));
    QVERIFY(plant.all_list(2));
    QVERIFY(plant.withdraw(2));
    QVERIFY(plant.all_list(1));
    QVERIFY(plant.import_sensors(3, 4, 1, "mV"));
    QVERIFY(plant.becomes_equal());
    QVERIFY(plant.all_list(2));
  }

  void fullPlant_raisesAlarms_andRecoversAfterAWithdrawal_acrossRestarts() {
    CapacityPlant plant;
    constexpr std::size_t kImportSize = 512;
    constexpr std::size_t kRemaining = sensors::limits::kSensors - kImportSize;
    for (std::size_t first = 0; first <= kRemaining; first += kImportSize) {
      QVERIFY(plant.import_sensors(first, first + kImportSize, 1));
    }
    plant.reads = true;
    plant.run(millis(300));
    std::vector<std::string> alarms = plant.alarm_texts();
    const auto is_warning = [](const std::string& text) { return text.contains("near its limit"); };
    QCOMPARE(std::erase_if(alarms, is_warning), 1U);
    QCOMPARE(alarms.size(), kStations.size());
    QVERIFY(alarms.front().contains(".flow: the limit is 16384 sensors"));

    plant.kill(3);
    QVERIFY(plant.withdraw(2));
    plant.run(seconds(1));
    QVERIFY(plant.all_list(kRemaining + kStations.size()));
    plant.open(3);
    QVERIFY(plant.becomes_equal());
    QVERIFY(plant.all_list(kRemaining + kStations.size()));

    for (std::uint16_t site = 1; site <= 3; ++site) plant.kill(site);
    plant.run(seconds(1));
    plant.open_all();
    QVERIFY(plant.becomes_equal());
    QVERIFY(plant.all_list(kRemaining + kStations.size()));
  }

  void withdrawalBelowLevel4_keepsTheSensors() {
    CapacityPlant plant;
    QVERIFY(plant.import_sensors(0, 2, 1));
    QVERIFY(plant.withdraw(1, 3));
    QVERIFY(plant.all_list(2));
  }

  void outdatedRemoval_isIgnored() {
    CapacityPlant plant;
    QVERIFY(plant.import_sensors(0, 1, 1));
    const auto send = [](test::App* app, std::uint64_t writes) -> task::Task<void> {
      const auto view = co_await app->process().look_up("sensors");
      client::Destinations to;
      to.groups.push_back(view->group);
      const client::Message removal =
          wire::to_message(SensorRemoval{view->number, writes, {"Rig.0"}});
      app->process().multicast(client::Order::kTotal, to, SensorRemoval::kEntry, removal).value();
    };
    // The import consists of two writes: its permission and its batch.
    for (const std::uint64_t writes : {1U, 2U}) {
      plant.members.at(1)->app->spawn(send(plant.members.at(1)->app, writes));
      plant.run(millis(300));
      for (const auto& [site, member] : plant.members) {
        QCOMPARE(member->service->intake().knows("Rig.0"), writes == 1);
      }
    }
  }

  void invalidReading_raisesAnAlarmThatClears_andAUnitIsOptional() {
    CapacityPlant plant;
    Outbox& outbox = plant.members.at(plant.collectors.at("Ma"))->service->outbox();
    QVERIFY(!outbox.add({"Ma.early", "Ma", "flow", "sccm"}, {.time = {-1}}, {}));
    QVERIFY(outbox.add({"Ma.ratio", "Ma", "ratio", ""}, {.time = {1}}, {}));
    QVERIFY(plant.alarm_texts().at(0).contains("Ma.early: invalid reading timestamp"));
    QCOMPARE(plant.readings(2), 1U);
    plant.run(DropAlarms::kClearDelay);
    QVERIFY(plant.alarm_texts().empty());
  }

  void sensorWithoutUnit_canBeAddedOnlyFromLevel4() {
    CapacityPlant plant;
    client::Message change = wire::to_message(ChangeRequest{.change = "add-sensor",
                                                            .text = "new",
                                                            .sensor = "Lab.pH",
                                                            .described = {"", "Lab", "pH", ""}});
    QCOMPARE(plant.command(change).text("error"), std::string("a sensor's unit is empty"));
    QVERIFY(plant.command(change.set("level", 4)).flag("ok"));
  }
};

QTEST_GUILESS_MAIN(TstSensorCapacity)
#include "tst_sensor_capacity.moc"

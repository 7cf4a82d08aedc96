// Goal: a transfer controller understands its host by the bytes, uses its vehicles side by side,
// and the book gives it as many moves as it can do. Method: messages by hand as raw bytes; told
// time.
#include <QtTest>

#include "services/planning/forecast/offline_plant.h"
#include "services/plant_book/plant_book.h"
#include "services/plant_book/rules/moves.h"
#include "stations/host/transfers.h"
#include "stations/model/equipment_tables.h"
#include "stations/simulated/transfer_words.h"
#include "unit/secs/hex.h"
#include "unit/stations/mini_fab.h"

using namespace cohort;
using namespace cohort::stations;
using secs::Item;
using secs::Message;
using test::hex;

namespace {

constexpr PlantTime minutes(std::int64_t count) {
  return count * kPlantMinute;
}

/// S2F49 TRANSFER, command "T1": carrier "L1" from "A" to "B".
constexpr const char* kTransferT1 =
    "0104 b10400000001 4100 41085452414e53464552 0102"
    "  0102 410b434f4d4d414e44494e464f 0103"
    "    0102 4109434f4d4d414e444944 41025431"
    "    0102 41085052494f52495459 a9020001"
    "    0102 41075245504c414345 a9020000"
    "  0102 410c5452414e53464552494e464f 0103"
    "    0102 4109434152524945524944 41024c31"
    "    0102 410a534f55524345504f5254 410141"
    "    0102 410844455354504f5254 410142";
/// S2F41 CANCEL, command "T1".
constexpr const char* kCancelT1 = "0102 410643414e43454c 0101 0102 4109434f4d4d414e444944 41025431";
constexpr const char* kAbortT1 = "0102 410541424f5254 0101 0102 4109434f4d4d414e444944 41025431";
/// FAIL of vehicle 1.
constexpr const char* kFailFirst = "0102 41044641494c 0101 0102 410756454849434c45 a50101";
constexpr const char* kPause = "0102 41055041555345 0100";
constexpr const char* kResume = "0102 4106524553554d45 0100";

/// HCACK and no bad parameter.
Bytes answered(const char* code) {
  return hex(("0102 2101" + std::string(code) + " 0100").c_str());
}

/// A and B, ten minutes apart; two vehicles that stand at A.
StationModel controller() {
  StationModel model;
  model.name = "TSC";
  model.family.kind = EquipmentKind::kTransferController;
  model.family.vehicles = 2;
  model.family.load_ms = minutes(1);
  model.family.unload_ms = minutes(1);
  model.layout.areas = {"A", "B"};
  model.layout.paths = {{0, 1, minutes(10), false, ""}};
  return model;
}

struct Controller {
  Controller() : fleet(controller()), equipment(settings()) {
    TransferDesk::Hooks hooks;
    hooks.now = [this] {
      go_on();
      return now;
    };
    hooks.keep = [this](const std::string& key, std::optional<PlantTime>) { kept.push_back(key); };
    hooks.carry_out = [this](const gem::Effects& effects) {
      for (const gem::Effect& effect : effects) {
        if (const auto* sent = std::get_if<gem::Send>(&effect)) told.push_back(sent->message);
      }
    };
    hooks.keep_outage = [](std::size_t) {};
    hooks.change_alarm = [this](std::uint64_t alarm, bool is_set) {
      static_cast<void>(equipment.alarms.change(alarm, is_set));
    };
    desk = std::make_unique<TransferDesk>(equipment, fleet, std::move(hooks));
    desk->add_vehicles(equipment);
    equipment.on_selected();
    equipment.on_message({1, 13, true, Item::list({})}, clock);
    ask(2, 37, "0102 250101 0100");  // tell me of all events
  }
  static gem::Settings settings() {
    gem::Settings settings;
    settings.model = "TSC";
    settings.software = "1";
    settings.at_first = gem::ControlState::kOnlineRemote;
    settings.clock = [] { return WallTime{}; };
    return settings;
  }
  Bytes ask(std::uint8_t stream, std::uint8_t function, const char* text) {
    Message message{stream, function, true};
    message.item = *secs::decode(hex(text));
    for (const gem::Effect& effect : equipment.on_message(message, clock)) {
      const auto* reply = std::get_if<gem::Reply>(&effect);
      if (reply != nullptr && reply->message.item) return encode(*reply->message.item);
    }
    return {};
  }
  void go_on() {
    for (const EquipmentEvent& event : fleet.advance(now)) desk->ended(event);
  }
  /// The events that the host was told, by their ids; forgets them.
  std::vector<std::uint64_t> events() {
    std::vector<std::uint64_t> ids;
    for (const Message& message : std::exchange(told, {})) {
      if (message.stream != 6 || message.function != 11) continue;
      ids.push_back(static_cast<std::uint64_t>(message.item->at(1)->integer().value_or(0)));
    }
    return ids;
  }

  Fleet fleet;
  gem::Equipment equipment;
  std::unique_ptr<TransferDesk> desk;
  PlantTime now = 0;
  MonotonicTime clock{seconds(100)};
  std::vector<std::string> kept;
  std::vector<Message> told;
};

using Events = std::vector<std::uint64_t>;

/// The bay with one controller of three vehicles instead of its own.
PlantModel bay_with_controller() {
  PlantModel model = test::bay();
  for (Family& family : model.families) {
    if (family.kind != EquipmentKind::kTransporter) continue;
    family.kind = EquipmentKind::kTransferController;
    family.vehicles = 3;
    family.lots_most = 1;
  }
  std::erase_if(model.stations, [](const Station& station) {
    return station.name == "VEH2" || station.name == "VEH3";
  });
  return model;
}

}  // namespace

class TstTransfers : public QObject {
  Q_OBJECT
 private slots:
  void transfer_isCarriedOut_andItsHostIsTold() {
    Controller controller;
    QCOMPARE(controller.ask(2, 49, kTransferT1), answered("04"));
    QVERIFY((controller.events() == Events{kTransferInitiated}));
    QVERIFY((controller.kept == std::vector<std::string>{"T1"}));
    QCOMPARE(controller.ask(2, 49, kTransferT1), answered("05"));  // it has that one
    controller.now = minutes(12);
    controller.go_on();
    QVERIFY((controller.events() == Events{kTransferCompleted}));
    const Bytes value = controller.ask(1, 3, "0101 a501d2");
    const auto status = transfer_status(*secs::decode(value)->at(0), "T1");
    QCOMPARE(status->state, JobState::kCompleted);
    QCOMPARE(status->completed_ms, minutes(12));
    QCOMPARE(transfer_status(*secs::decode(value)->at(0), "T9")->state, JobState::kUnknown);
  }

  void hostsOwnMessages_areTheHandWrittenOnes() {
    Job job;
    job.key = "T1";
    job.lots = {"L1"};
    job.from = "A";
    job.to = "B";
    QCOMPARE(encode(*transfer_command(job).item), hex(kTransferT1));
    QCOMPARE(encode(*cancel_command("T1").item), hex(kCancelT1));
    QCOMPARE(*transfer_outcome(*secs::decode(answered("04"))), StartOutcome::kStarted);
    QCOMPARE(*transfer_outcome(*secs::decode(answered("02"))), StartOutcome::kRefusedBusy);
    QCOMPARE(*transfer_outcome(*secs::decode(answered("05"))), StartOutcome::kRefusedDuplicate);
    QCOMPARE(*transfer_outcome(*secs::decode(answered("03"))), StartOutcome::kRefusedInvalid);
    QVERIFY(!transfer_outcome(Item::ascii("what")).has_value());
  }

  void lotInACarrierOfAnotherName_isMovedByTheCarriersName() {
    Job job;
    job.lots = {"L1"};
    job.carriers = {{"C0001", kFullCarrier}};
    const secs::Message command = transfer_command(job);
    QCOMPARE(command.item->at(3)->at(1)->at(1)->at(0)->at(1)->text(), "C0001");
  }

  void controllerOfAnotherMaker_isSpokenToByItsProfile() {
    TransferRules rules;
    rules.ports = {{"A", "STK1_OUT1"}};
    rules.priority = 50;
    rules.has_replace = false;
    Job job;
    job.key = "T1";
    job.lots = {"L1"};
    job.from = "A";
    job.to = "B";
    QCOMPARE(encode(*transfer_command(job, rules).item),
             hex("0104 b10400000001 4100 4108 'TRANSFER' 0102"
                 "0102 410b 'COMMANDINFO' 0102 0102 4109 'COMMANDID' 4102 'T1'"
                 "0102 4108 'PRIORITY' a9020032"
                 "0102 410c 'TRANSFERINFO' 0103 0102 4109 'CARRIERID' 4102 'L1'"
                 "0102 410a 'SOURCEPORT' 4109 'STK1_OUT1' 0102 4108 'DESTPORT' 4101 'B'"));
    // Its list of active transfers: COMMANDID, PRIORITY, REPLACE; and CARRIERID, from, to.
    const Item active = *secs::decode(
        hex("0101 0102 0103 4102 'T1' a9020032 a9020000 0103 4102 'L1' 4101 'a' 4101 'b'"));
    QCOMPARE(transfer_status(active, "T1")->state, JobState::kRunning);
    QCOMPARE(transfer_status(active, "T2")->state, JobState::kUnknown);
  }

  void loadPort_hasItsOwnNameAtTheController_orThatOfItsArea() {
    TransferRules rules;
    rules.ports = {{"Bay", "BAY_IN"}, {"X9:2", "ETCH9_LP2"}};
    Job job;
    job.lots = {"L1"};
    job.from = "Bay";
    job.from_port = "X9:1";
    job.to = "Bay";
    job.to_port = "X9:2";
    const secs::Message command = transfer_command(job, rules);
    const Item* const transfer = command.item->at(3)->at(1)->at(1);
    QCOMPARE(transfer->at(1)->at(1)->text(), "BAY_IN");
    QCOMPARE(transfer->at(2)->at(1)->text(), "ETCH9_LP2");
  }

  void transferWithItsCarrierOnBoard_isNeitherCancelledNorAborted() {
    Controller controller;
    controller.ask(2, 49, kTransferT1);
    controller.events();
    controller.now = minutes(2);
    QCOMPARE(controller.ask(2, 41, kCancelT1), answered("02"));
    QCOMPARE(controller.ask(2, 41, kAbortT1), answered("02"));
    QVERIFY((controller.events() == Events{kTransferCancelFailed, kTransferAbortFailed}));
    controller.now = minutes(12);
    controller.go_on();
    QVERIFY((controller.events() == Events{kTransferCompleted}));
  }

  void vehicleThatFailsWithItsCarrier_isToldWithIt() {
    Controller controller;
    controller.ask(2, 49, kTransferT1);
    controller.now = minutes(2);
    controller.events();
    QCOMPARE(controller.ask(2, 41, kFailFirst), answered("00"));
    QVERIFY((controller.events() == Events{kCarrierStranded}));
    QVERIFY(controller.equipment.alarms.is_set(kVehicleAlarm + 1));
    QVERIFY(!controller.equipment.alarms.is_set(kFailureAlarm));
    const Bytes value = controller.ask(1, 3, "0101 a501d7");
    QCOMPARE(value, hex("0101 0102"
                        "  0104 a50101 a50101 41025431 41024c31"
                        "  0104 a50102 a50100 4100 4100"));
    const auto rows = vehicles_of(*secs::decode(value)->at(0));
    QVERIFY((*rows == std::vector<VehicleRow>{{true, "T1", "L1"}, {false, "", ""}}));
    QVERIFY(!vehicles_of(Item::u1(1)).has_value());
  }

  void vehicleOnItsWayToTheCarrier_isCancelled() {
    Controller controller;
    Job first;
    first.key = "T0";
    first.station = "TSC";
    first.step = 1;
    first.lots = {"L0"};
    first.from = "A";
    first.to = "B";
    for (const char* key : {"T0", "T00"}) {  // both vehicles stand at B then
      first.key = key;
      QCOMPARE(controller.fleet.start(first, 0).outcome, StartOutcome::kStarted);
    }
    first.key = "T000";
    QCOMPARE(controller.fleet.start(first, 1).outcome, StartOutcome::kRefusedBusy);
    controller.now = minutes(20);
    controller.go_on();
    controller.events();
    controller.ask(2, 49, kTransferT1);
    controller.now = minutes(25);
    QCOMPARE(controller.ask(2, 41, kCancelT1), answered("04"));
    controller.now = minutes(30);
    controller.go_on();
    QVERIFY((controller.events() == Events{kTransferInitiated, kTransferCancelCompleted}));
  }

  void pausedController_takesNothing_andSaysWhenItStandsStill() {
    Controller controller;
    const auto state = [&controller] {  // TSCState
      const Item values = *secs::decode(controller.ask(1, 3, "0101 a501d3"));
      return static_cast<ControllerState>(values.at(0)->unsigned_integer().value_or(0));
    };
    controller.ask(2, 49, kTransferT1);
    controller.events();
    QCOMPARE(controller.ask(2, 41, kPause), answered("04"));
    QVERIFY((controller.events() == Events{kControllerPausing}));
    QCOMPARE(state(), ControllerState::kPausing);
    Job other;
    other.key = "T2";
    QCOMPARE(controller.fleet.start(other, 1).outcome, StartOutcome::kRefusedBusy);
    controller.now = minutes(12);
    controller.go_on();
    QVERIFY((controller.events() == Events{kTransferCompleted, kControllerPaused}));
    QCOMPARE(state(), ControllerState::kPaused);
    QCOMPARE(controller.ask(2, 41, kResume), answered("04"));
    QVERIFY((controller.events() == Events{kControllerAuto}));
    QCOMPARE(state(), ControllerState::kAuto);
  }

  void book_givesAControllerAsManyMovesAsItHasVehicles() {
    using namespace services::dispatch;
    const PlantModel model = bay_with_controller();
    QVERIFY2(check_model(model).has_value(), "the plant is sound");
    PlantBook book(model, Policy::kFifo);
    QVERIFY(!book.apply(ReleaseLots{"A", 5, ""}, 0).refused);
    QCOMPARE(book.book().orders.size(), std::size_t{3});
    QVERIFY(PlantBook::decode(book.encode()).has_value());
    for (const std::uint64_t order : {2u, 1u, 3u}) {
      QVERIFY(!book.apply(OrderDone{order, 0, 1, 0}, 1).refused);
    }
    QVERIFY(!book.apply(SetVehicleLevel{"VEH1", "respected"}, 1).refused);
    for (const auto& [id, order] : book.book().orders) QVERIFY(order.id > 3);
    QVERIFY(PlantBook::decode(book.encode()).has_value());
  }

  void controllerThatHasFailed_getsNoMoves_untilItIsUp() {
    using namespace services::dispatch;
    PlantBook book(bay_with_controller(), Policy::kFifo);
    book.apply(StationCondition{"VEH1", Condition::kFailed, 1}, 1);
    QVERIFY(!book.apply(ReleaseLots{"A", 5, ""}, 2).refused);
    QVERIFY(book.book().orders.empty());
    book.apply(StationCondition{"VEH1", Condition::kUp, 3}, 3);
    QCOMPARE(book.book().orders.size(), std::size_t{3});
  }

  void plan_withAController_letsEveryLotOut() {
    services::planning::PlanOptions options;
    options.model = bay_with_controller();
    options.lots_most = 40;
    const auto result = services::planning::run_plan(options);
    QVERIFY2(result.has_value(), result ? "" : result.error().text.c_str());
    QCOMPARE(result->report.finished, std::uint64_t{40});
  }
};

QTEST_GUILESS_MAIN(TstTransfers)
#include "tst_transfers.moc"

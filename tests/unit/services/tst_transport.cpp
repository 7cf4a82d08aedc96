// Goal: vehicles that share a block are on it one after the other, whoever dies, and a move can be
// taken back at every moment. Method: the real service on a plant in memory, two vehicles, one
// lift.
#include <QtTest>

#include "service_plant.h"
#include "services/clients/station_service/protocol.h"
#include "services/running/station_service/service.h"

using namespace cohort;
namespace station_service = services::station_service;
using stations::kPlantMinute;
using test::Machines;
using test::Plant;
using test::StationMember;

namespace {

constexpr const char* kService = "transport";

/// A and B with a lift between them, and C behind B; the vehicles stand at A.
stations::StationModel vehicle(const std::string& name) {
  stations::StationModel model;
  model.name = name;
  model.family.name = "vehicle";
  model.family.kind = stations::EquipmentKind::kTransporter;
  model.family.load_ms = kPlantMinute;
  model.family.unload_ms = kPlantMinute;
  model.layout.areas = {"A", "B", "C"};
  model.layout.paths = {{0, 1, 20 * kPlantMinute, false, "lift"},
                        {1, 2, 20 * kPlantMinute, false, ""}};
  return model;
}

station_service::Order move_order(std::uint64_t number, const std::string& by,
                                  const std::string& from, const std::string& to) {
  station_service::Order order;
  order.number = number;
  order.key = "1-" + std::to_string(number);
  order.kind = "move";
  order.station = by;
  order.step = 1;
  order.lots = {"L" + std::to_string(number)};
  order.product = "Pa";
  order.from = from;
  order.to = to;
  order.at = "A";
  const stations::Layout layout = vehicle(by).layout;
  stations::add_stretches(layout, *stations::way_between(layout, order.at, from), order.way);
  stations::add_stretches(layout, *stations::way_between(layout, from, to), order.way);
  return order;
}

struct Caller {
  test::App* app = nullptr;
  GroupId group;
  std::map<std::uint64_t, client::Message> replies;  ///< by order
  std::vector<Result<void>> changed;
};

task::Task<void> reach(std::shared_ptr<Caller> caller) {
  const auto connected = co_await caller->app->process().connect();
  if (!connected) co_return;
  const auto view = co_await caller->app->process().look_up(kService);
  if (view) caller->group = view->group;
}

task::Task<void> ask(std::shared_ptr<Caller> caller, station_service::Order order) {
  auto reply =
      co_await tools::call_cohort(caller->app->process(), caller->group,
                                  station_service::kOrderEntry, station_service::to_message(order));
  if (reply) caller->replies.emplace(order.number, std::move(*reply));
}

task::Task<void> tell(std::shared_ptr<Caller> caller, client::Message change) {
  auto done = co_await station_service::change(caller->app->process(), kService, std::move(change));
  caller->changed.push_back(std::move(done));
}

}  // namespace

class TstTransport : public QObject {
  Q_OBJECT

  std::unique_ptr<Plant> plant_;
  std::unique_ptr<Machines> machines_;
  std::vector<std::shared_ptr<StationMember>> members_;
  std::shared_ptr<Caller> caller_;

  void set_up() {
    plant_ = std::make_unique<Plant>(std::uint16_t{3});
    machines_ = std::make_unique<Machines>(*plant_, 600.0);
    members_.clear();
    for (const char* name : {"V1", "V2"}) machines_->add(vehicle(name));
    for (std::uint16_t site = 1; site <= 3; ++site) {
      members_.push_back(
          test::add_station_member(*plant_, *machines_, site, kService, {"V1", "V2"}));
      const auto member = members_.back();
      QVERIFY(plant_->run_until([member] { return member->up(); }));
    }
    caller_ = std::make_shared<Caller>();
    caller_->app = &plant_->open(2, "caller");
    caller_->app->spawn(reach(caller_));
    QVERIFY(plant_->run_until([this] { return caller_->group.valid(); }));
  }
  void send(const station_service::Order& order) { caller_->app->spawn(ask(caller_, order)); }
  void change(client::Message message) {
    const std::size_t before = caller_->changed.size();
    caller_->app->spawn(tell(caller_, std::move(message)));
    QVERIFY(plant_->run_until([&] { return caller_->changed.size() > before; }));
    QVERIFY(caller_->changed.back().has_value());
  }
  void withdraw(const station_service::Order& order) {
    client::Message message = station_service::to_message(order);
    message.set("change", "withdraw");
    change(std::move(message));
  }
  bool runs(const char* name) { return machines_->at(name).running() != nullptr; }
  bool answered(std::uint64_t order) const { return caller_->replies.contains(order); }
  std::string outcome(std::uint64_t order) const {
    return caller_->replies.at(order).text("outcome");
  }
  /// At every living member.
  bool all_blocks_are_free() const {
    for (const auto& member : members_) {
      if (!member->app->alive()) continue;
      for (const auto& row : member->service->blocks()->rows()) {
        if (!row.holders.empty() || !row.waiting.empty()) return false;
      }
    }
    return true;
  }
  void expectOneAfterTheOther() {
    constexpr auto kUntilItLeaves = 21 * kPlantMinute;  // it takes its carrier, and goes to B
    const auto first = machines_->at("V1").query("1-1").started_ms;
    const auto second = machines_->at("V2").query("1-2").started_ms;
    QVERIFY(second >= first + kUntilItLeaves || first >= second + kUntilItLeaves);
    QVERIFY(plant_->run_until([this] { return all_blocks_are_free(); }, seconds(10)));
  }

 private slots:
  void twoVehicles_withOneLift_useItOneAfterTheOther() {
    set_up();
    send(move_order(1, "V1", "A", "B"));
    send(move_order(2, "V2", "A", "B"));
    QVERIFY(plant_->run_until([this] { return answered(1) && answered(2); }, seconds(60)));
    QCOMPARE(outcome(1), std::string("completed"));
    QCOMPARE(outcome(2), std::string("completed"));
    expectOneAfterTheOther();
  }

  void vehicleThatHasLeftTheLift_letsTheNextOneIn_longBeforeItsEnd_data() {
    QTest::addColumn<bool>("itsCoordinatorDies");
    QTest::newRow("alive") << false;
    QTest::newRow("dead") << true;
  }
  void vehicleThatHasLeftTheLift_letsTheNextOneIn_longBeforeItsEnd() {
    QFETCH(bool, itsCoordinatorDies);
    set_up();
    const auto far = std::make_shared<Caller>();
    far->app = &plant_->open(1, "caller");
    far->app->spawn(reach(far));
    QVERIFY(plant_->run_until([far] { return far->group.valid(); }));
    far->app->spawn(ask(far, move_order(1, "V1", "A", "C")));  // its coordinator is at site 1
    QVERIFY(plant_->run_until([this] { return runs("V1"); }));
    if (itsCoordinatorDies) plant_->kill(*members_[0]->app);
    send(move_order(2, "V2", "A", "B"));
    QVERIFY(plant_->run_until([this] { return runs("V2"); }, seconds(60)));
    const stations::Machine& first = machines_->at("V1");
    QVERIFY(first.running() != nullptr);
    QCOMPARE(first.areas_reached(machines_->plant_now()).back(), std::string("B"));
    send(move_order(1, "V1", "A", "C"));
    QVERIFY(plant_->run_until([this] { return answered(1) && answered(2); }, seconds(60)));
    QCOMPARE(outcome(1), std::string("completed"));
    QVERIFY(plant_->run_until([this] { return all_blocks_are_free(); }, seconds(10)));
  }

  void memberDies_whileItsVehicleIsInTheLift_nobodyElseEntersIt_data() {
    QTest::addColumn<bool>("wholeSite");
    QTest::newRow("process") << false;
    QTest::newRow("site") << true;
  }
  void memberDies_whileItsVehicleIsInTheLift_nobodyElseEntersIt() {
    QFETCH(bool, wholeSite);
    set_up();
    const auto far = std::make_shared<Caller>();
    far->app = &plant_->open(1, "caller");
    far->app->spawn(reach(far));
    QVERIFY(plant_->run_until([far] { return far->group.valid(); }));
    far->app->spawn(ask(far, move_order(1, "V1", "A", "B")));  // its coordinator is at site 1
    QVERIFY(plant_->run_until([this] { return runs("V1"); }));
    send(move_order(2, "V2", "A", "B"));
    plant_->run(millis(300));
    if (wholeSite) {
      plant_->kill_site(1);
    } else {
      plant_->kill(*members_[0]->app);
    }
    send(move_order(1, "V1", "A", "B"));
    while (runs("V1") && machines_->at("V1").areas_reached(machines_->plant_now()).empty()) {
      QVERIFY(!runs("V2"));
      plant_->run(millis(20));
    }
    QVERIFY(plant_->run_until([this] { return answered(1) && answered(2); }, seconds(60)));
    QCOMPARE(outcome(1), std::string("completed"));
    QCOMPARE(outcome(2), std::string("completed"));
    QCOMPARE(machines_->at("V1").jobs_started(), std::uint64_t{1});
    expectOneAfterTheOther();
  }

  void moveThatWaitsForTheLift_isWithdrawn_andItsVehicleNeverDeparts() {
    set_up();
    send(move_order(1, "V1", "A", "B"));
    QVERIFY(plant_->run_until([this] { return runs("V1"); }));
    send(move_order(2, "V2", "A", "B"));
    plant_->run(millis(300));
    withdraw(move_order(2, "V2", "A", "B"));
    QVERIFY(plant_->run_until([this] { return answered(2); }));
    QCOMPARE(outcome(2), std::string("refused"));
    QVERIFY(runs("V1"));
    QVERIFY(plant_->run_until([this] { return answered(1); }, seconds(60)));
    QCOMPARE(machines_->at("V2").jobs_started(), std::uint64_t{0});
    QVERIFY(plant_->run_until([this] { return all_blocks_are_free(); }, seconds(10)));
  }

  void vehicleThatIsNotReached_isExplainedToItsWatchers_untilItDeparts() {
    set_up();
    machines_->profile.link.persistent = true;  // as one that has not been reached yet
    machines_->trouble = "the station cannot be reached";
    const auto watchers = test::add_watchers(*plant_, 3);
    station_service::Order order = move_order(1, "V1", "A", "B");
    order.watchers = watchers->group;
    send(order);
    QVERIFY(plant_->run_until([watchers] { return !watchers->reasons.empty(); }, seconds(5)));
    QCOMPARE(watchers->reasons.front(), machines_->trouble);
    machines_->trouble.clear();
    QVERIFY(plant_->run_until([this] { return answered(1); }, seconds(60)));
    QCOMPARE(watchers->reasons.back(), std::string());
  }

  void vehicleOnItsWayToTheCarrier_isWithdrawn_andStopsThere() {
    set_up();
    const station_service::Order order = move_order(1, "V1", "C", "B");
    send(order);
    QVERIFY(plant_->run_until([this] { return runs("V1"); }));
    withdraw(order);
    QVERIFY(plant_->run_until([this] { return answered(1); }, seconds(60)));
    QCOMPARE(outcome(1), std::string("refused"));
    QCOMPARE(caller_->replies.at(1).text("position"), std::string("C"));
    QCOMPARE(machines_->at("V1").position(), std::string("C"));
  }

  void vehicleWithItsCarrier_isWithdrawn_andBringsItToTheEnd() {
    set_up();
    const station_service::Order order = move_order(1, "V1", "A", "C");
    send(order);
    QVERIFY(plant_->run_until([this] {
      return machines_->at("V1").moment(machines_->plant_now()).phase ==
             stations::MachinePhase::kProcess;
    }));
    withdraw(order);
    QVERIFY(plant_->run_until([this] { return answered(1); }, seconds(60)));
    QCOMPARE(outcome(1), std::string("completed"));
    QCOMPARE(machines_->at("V1").position(), std::string("C"));
  }

  void orderThatNobodyHasHeardOf_isWithdrawnBeforeItComes() {
    set_up();
    const station_service::Order order = move_order(1, "V1", "A", "B");
    withdraw(order);
    send(order);
    QVERIFY(plant_->run_until([this] { return answered(1); }));
    QCOMPARE(outcome(1), std::string("refused"));
    QCOMPARE(machines_->at("V1").jobs_started(), std::uint64_t{0});
  }

  void vehicleThatIsLostInTheLift_keepsItUntilItIsTakenOut() {
    set_up();
    send(move_order(1, "V1", "A", "B"));
    QVERIFY(plant_->run_until([this] { return runs("V1"); }));
    QVERIFY(machines_->at("V1").fail(machines_->plant_now()));
    send(move_order(2, "V2", "A", "B"));
    plant_->run(seconds(10));
    QVERIFY(!answered(1) && !runs("V2"));
    client::Message out;
    out.set("change", "vehicles-out").set("stations", station_service::to_lots({"V1"}));
    change(std::move(out));
    QVERIFY(plant_->run_until([this] { return answered(1) && answered(2); }, seconds(60)));
    QCOMPARE(outcome(1), std::string("unknown"));
    QCOMPARE(outcome(2), std::string("completed"));
  }

  void vehicleThatStandsElsewhere_isNotSent_andSaysWhere() {
    set_up();
    station_service::Order order = move_order(1, "V1", "A", "B");
    order.at = "C";
    send(order);
    QVERIFY(plant_->run_until([this] { return answered(1); }));
    QCOMPARE(outcome(1), std::string("refused"));
    QCOMPARE(caller_->replies.at(1).text("position"), std::string("A"));
    QCOMPARE(machines_->at("V1").jobs_started(), std::uint64_t{0});
  }
};

QTEST_GUILESS_MAIN(TstTransport)
#include "tst_transport.moc"

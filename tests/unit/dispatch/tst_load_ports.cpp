// Goal: a load port is never assigned two carriers at once and no lot waits indefinitely for a
// port, regardless of faults and commands.
// Method: run lots twice through a bay with few ports, and track the carriers in an independent
// model.
#include "platform/base/feature_table.h"
#include "services/plant_book/rules/load_ports.h"

#include <QtTest>

#include "platform/base/rng.h"
#include "services/plant_book/plant_book.h"
#include "services/plant_book/report.h"
#include "unit/stations/mini_fab.h"

using namespace cohort;
using namespace cohort::services::dispatch;

namespace {

/// Returns the bay model with the stockers removed and each route's step sequence doubled.
stations::PlantModel bay() {
  stations::PlantModel model = test::bay();
  std::erase_if(model.stations, [&model](const stations::Station& station) {
    return model.family_of(station).kind == stations::EquipmentKind::kStocker;
  });
  model.reticles.clear();
  model.resists.clear();
  for (stations::Route& route : model.routes) {
    route.queue_limits.clear();  // Queue times are not under test.
    const std::vector<std::size_t> once = route.steps;
    route.steps.insert(route.steps.end(), once.begin(), once.end());
  }
  return model;
}

bool is_tool(const Book& book, const BookStation& station) {
  return !stations::moves_carriers(book.family_of(station).kind);
}

/// A book and the physical locations of its carriers.
class World {
 public:
  explicit World(std::uint64_t seed = 1, std::uint8_t ports = 0)
      : book(bay(), Policy::kFifo), random_(seed) {
    say(UseLevel{feature::kLoadPorts.level});
    for (const BookStation& station : std::vector(book.book().stations.all())) {
      const auto some = static_cast<std::uint8_t>(1 + random_.below(3));
      if (is_tool(book.book(), station)) say(SetLoadPorts{station.name, ports == 0 ? some : ports});
    }
  }

  Applied say(const Command& command) {
    at += 1'000;
    PlantBook unindexed(book.book());
    unindexed.apply(command, at);
    Applied applied = book.apply(command, at);
    const Book& now = book.book();
    if (unindexed.book() != now) faults.emplace_back("the indexes and a full scan disagree");
    std::erase_if(places, [&now](const auto& each) { return !now.active.contains(each.first); });
    for (const auto& [id, lot] : now.active) places.try_emplace(id, lot.area);
    for (const Order& order : applied.orders) take(order);
    if (!check_ports(now)) faults.push_back(check_ports(now).error().text);
    return applied;
  }
  const Lot& lot(const std::string& id) const { return book.book().active.at(id); }
  std::string why_of(const std::string& id) const { return why(book, lot(id)); }

  /// Completes the lot's current order.
  void finish(const std::string& id) { end(lot(id).order, 0); }
  /// Ends an order as completed, never started, or with an unknown outcome.
  void end(std::uint64_t id, std::uint64_t fate) {
    const Order order = book.book().orders.at(id);
    const bool was_done = fate != 1 && (fate != 2 || random_.below(2) == 0);
    if (was_done) carry(order);
    if (fate == 0) {
      say(OrderDone{id, at, at});
    } else {
      say(OrderFailed{id, fate == 1, "trouble"});
    }
    if (fate != 2) return;
    for (const std::string& lot : order.lots) outcomes[lot] = was_done;
  }
  void disturb();
  /// Repairs all stations and releases all holds. Returns true if every lot finishes.
  bool finishes_all_lots();

  PlantBook book;
  PlantTime at = 0;
  /// Carrier location by lot: a port such as "FUR1:2", or an area.
  std::map<std::string, std::string> places;
  std::map<std::string, bool> outcomes;  ///< Actual outcomes of unresolved orders.
  std::vector<std::string> faults;

 private:
  /// Records a transfer's destination, or checks that a job's carriers are on the tool's ports.
  void take(const Order& order) {
    for (const std::string& id : order.lots) {
      const LotPorts& ports = lot(id).ports;
      const bool is_at_port = places.at(id).starts_with(order.station + ":");
      if (order.kind == OrderKind::kStep && !is_at_port) {
        faults.push_back(order.station + " begins with " + id + ", which is at " + places.at(id));
      }
      if (order.kind == OrderKind::kStep) continue;
      const BookStation* const tool = book.book().station(ports.ahead);
      goals_[id] =
          tool == nullptr ? order.to : ports.ahead + ":" + std::to_string(port_of(*tool, id));
    }
  }
  void carry(const Order& order) {
    if (order.kind == OrderKind::kStep) return;
    for (const std::string& id : order.lots) {
      const std::string& goal = goals_.at(id);
      const bool is_port = goal.find(':') != std::string::npos;
      for (const auto& [other, place] : places) {
        if (is_port && other != id && place == goal) {
          faults.push_back(id + " comes to " + goal + ", where " + other + " is");
        }
      }
      places[id] = goal;
    }
  }
  std::string some_lot() {
    const auto& lots = book.book().active;
    if (lots.empty()) return "none";
    return std::next(lots.begin(), static_cast<std::ptrdiff_t>(random_.below(lots.size())))->first;
  }
  void resolve(const std::string& id) {
    const auto outcome = outcomes.extract(id);
    if (!outcome.empty()) say(ResolveLot{id, outcome.mapped(), "seen"});
  }

  std::map<std::string, std::string> goals_;  ///< Latest transfer destination, by lot.
  Rng random_;
};

void World::disturb() {
  const Book& now = book.book();
  const std::string id = some_lot();
  const auto station = [&] { return now.stations[random_.below(now.stations.size())].name; };
  switch (random_.below(24)) {
    case 0:
      if (now.active.size() < 30) say(ReleaseLots{"A", 4, ""});
      return;
    case 1:
      say(StationCondition{station(), Condition(random_.below(4)), at});
      return;
    case 2:
    case 3:
      say(StationCondition{station(), Condition::kUp, at});
      return;
    case 4:
      say(HoldLot{id, "look"});
      return;
    case 5:
      say(random_.below(4) == 0 ? Command(CancelLot{id, "broken"}) : Command(ReleaseHold{id}));
      return;
    case 6:
      say(SplitLot{id, 3, "", "test"});
      return;
    case 7:
      say(ReworkLot{id, static_cast<std::uint16_t>(1 + random_.below(6)), "again"});
      return;
    case 8:
      return resolve(id);
    case 9:
      at += 11 * stations::kPlantMinute;
      say(Tick{});
      return;
    default:
      break;
  }
  if (now.orders.empty()) return;
  const auto order =
      std::next(now.orders.begin(), static_cast<std::ptrdiff_t>(random_.below(now.orders.size())));
  const std::uint64_t fate = random_.below(12);
  const bool turns_round = !order->second.move.withdrawal.empty() && random_.below(2) == 0;
  end(order->first, turns_round ? 1 : fate > 2 ? 0 : fate);
}

bool World::finishes_all_lots() {
  for (const BookStation& station : std::vector(book.book().stations.all())) {
    say(StationCondition{station.name, Condition::kUp, at});
  }
  for (int i = 0; i < 20'000 && !book.book().active.empty(); ++i) {
    std::vector<std::string> lots;
    for (const auto& [id, lot] : book.book().active) {
      if (lot.state == LotState::kHeld) lots.push_back(id);
    }
    for (const std::string& id : lots) {
      resolve(id);
      const auto held = book.book().active.find(id);
      if (held != book.book().active.end() && !held->second.holds.empty()) {
        say(ReleaseHold{id, held->second.holds.front().number});
      }
    }
    if (book.book().orders.empty()) {
      at += 11 * stations::kPlantMinute;
      say(Tick{});
    } else {
      end(book.book().orders.begin()->first, 0);
    }
  }
  return book.book().active.empty();
}

}  // namespace

class TstLoadPorts : public QObject {
  Q_OBJECT
 private slots:
  void move_leadsToAFreePortOfTheEmptiestTool() {
    World world(1, 2);
    for (const char* id : {"L1", "L2", "L3"}) world.say(ReleaseLots{"A", 1, id});
    QCOMPARE(world.lot("L1").ports.ahead, std::string("TRK1"));
    QCOMPARE(world.lot("L2").ports.ahead, std::string("TRK2"));
    QCOMPARE(world.lot("L3").ports.ahead, std::string("TRK1"));
    world.finish("L3");
    QCOMPARE(world.places["L3"], std::string("TRK1:2"));
    QCOMPARE(world.lot("L3").state, LotState::kReserved);
    world.finish("L3");
    world.finish("L3");  // The lot moves on to the next tool.
    QCOMPARE(port_of(*world.book.book().station("TRK1"), "L3"), std::uint8_t{0});
    QVERIFY(world.faults.empty());
  }

  void toolFailure_divertsInboundCarrier() {
    World world(1, 2);
    world.say(ReleaseLots{"A", 1, "L1"});
    const std::string tool = world.lot("L1").ports.ahead;
    const std::uint64_t move = world.lot("L1").order;
    QVERIFY2(world.why_of("L1").contains("to load port 1 of " + tool), world.why_of("L1").c_str());
    world.say(StationCondition{tool, Condition::kFailed, world.at});
    const std::string told = world.why_of("L1");
    QVERIFY2(told.contains(tool + " is unscheduled-down: another tool"), told.c_str());
    world.end(move, 1);                   // The transfer ends before pickup.
    QVERIFY(world.lot("L1").order != 0);  // The lot is dispatched again without a retry delay.
    QVERIFY(world.lot("L1").ports.ahead != tool);
    const std::string after = world.why_of("L1");
    QVERIFY2(after.contains("diverted from " + tool), after.c_str());
  }

  void toolFailure_divertsWaitingCarrierIfPossible() {
    World world(1, 1);
    world.say(ReleaseLots{"A", 1, "L1"});
    const std::string tool = world.lot("L1").ports.ahead;
    const std::string other = tool == "TRK1" ? "TRK2" : "TRK1";
    world.say(StationCondition{other, Condition::kMaintenance, world.at});
    world.say(StationCondition{tool, Condition::kFailed, world.at});
    world.finish("L1");
    QCOMPARE(world.lot("L1").state, LotState::kWaiting);
    world.say(StationCondition{other, Condition::kUp, world.at});
    QCOMPARE(world.lot("L1").ports.ahead, other);
    world.finish("L1");
    QCOMPARE(world.lot("L1").state, LotState::kReserved);
    QVERIFY(world.faults.empty());
  }

  void lotWithoutFreePort_waitsAndListsOccupants() {
    World world(1, 1);
    for (const char* id : {"L1", "L2", "L3"}) world.say(ReleaseLots{"A", 1, id});
    QCOMPARE(world.lot("L3").state, LotState::kAwaitingMove);
    const std::string told = world.why_of("L3");
    QVERIFY2(told.contains("for a load port since") &&
                 told.contains("TRK1 is occupied by L1, TRK2 is occupied by L2"),
             told.c_str());
  }

  void toolThatBecomesAVehicle_losesItsPorts() {
    World world(1, 2);
    stations::PlantModel model = bay();
    const auto tool = std::ranges::find(model.stations, "MET2", &stations::Station::name);
    tool->family = world.book.book().station("VEH1")->family;
    QVERIFY(!world.say(ChangeModel{model}).refused);
    QVERIFY(world.book.book().station("MET2")->ports == LoadPorts());
    QVERIFY(PlantBook::decode(world.book.encode()).has_value());
  }

  void olderLevelsAndToolsWithoutPorts_areUnaffected() {
    PlantBook book(bay(), Policy::kFifo);
    book.apply(ReleaseLots{"A", 1, "L1"}, 0);
    QVERIFY(book.book().active.at("L1").ports == LotPorts());
    QCOMPARE(level_of(SetLoadPorts{"TRK1", 2}), feature::kLoadPorts.level);
    book.apply(UseLevel{feature::kLoadPorts.level}, 0);
    book.apply(SetLoadPorts{"TRK1", 2}, 0);  // TRK2 has no ports, so lots wait in the area.
    book.apply(OrderDone{1, 0, 0}, 0);
    QCOMPARE(book.book().active.at("L1").state, LotState::kReserved);
    QVERIFY(book.book().active.at("L1").ports == LotPorts());
    QVERIFY(book.apply(SetLoadPorts{"VEH1", 2}, 0).refused.has_value());
  }

  void randomPlants_neverShareAPort_andFinishEveryLot_data() {
    QTest::addColumn<quint64>("seed");
    for (quint64 seed = 1; seed <= 20; ++seed) QTest::addRow("%llu", seed) << seed;
  }
  void randomPlants_neverShareAPort_andFinishEveryLot() {
    QFETCH(quint64, seed);
    World world(seed);
    for (int i = 0; i < 2'000; ++i) {
      world.disturb();
      if (i % 50 != 0) continue;
      auto again = PlantBook::decode(world.book.encode());
      QVERIFY2(again.has_value(), again ? "" : again.error().text.c_str());
      QVERIFY(again->book() == world.book.book());
      world.book = std::move(*again);
    }
    const bool is_over = world.finishes_all_lots();
    QVERIFY2(world.faults.empty(), world.faults.empty() ? "" : world.faults.front().c_str());
    if (is_over) return;
    QFAIL(world.why_of(world.book.book().active.begin()->first).c_str());
  }
};

QTEST_GUILESS_MAIN(TstLoadPorts)
#include "tst_load_ports.moc"

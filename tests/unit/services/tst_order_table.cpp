// Goal: a joining member can decode every reachable state of the order table.
// Method: apply random updates, including orders that share a key but have different paths.
#include <QTest>

#include "platform/base/rng.h"
#include "services/running/station_service/order_table.h"
#include "services/running/station_service/persistent_links.h"

using namespace cohort;
using services::station_service::link_owner;
using services::station_service::Order;
using services::station_service::OrderTable;

namespace {

class Draw {
 public:
  explicit Draw(unsigned seed) : random_(seed) {}

  unsigned below(unsigned count) { return static_cast<unsigned>(random_.next() % count); }
  static ProcessId at(std::uint16_t site) {
    return ProcessId::make({SiteId{site}, Incarnation{1}}, 1);
  }
  static inline const std::vector<ProcessId> kMembers{at(1), at(2), at(3)};
  ProcessId process() { return kMembers[below(3)]; }
  Order order() {
    Order order;
    order.number = below(6);
    order.key = "order " + std::to_string(order.number);
    order.kind = "move";
    order.station = "VEH" + std::to_string(below(2));
    order.lots = {"A-1"};
    for (unsigned left = below(5); left > 0; --left) {
      order.way.push_back({"area " + std::to_string(left), "block"});
    }
    return order;
  }

 private:
  Rng random_;
};

void change(OrderTable& table, Draw& draw) {
  const Order order = draw.order();
  const std::string carrier = "C" + std::to_string(draw.below(3));
  switch (draw.below(9)) {
    case 8:
      return table.set_out({order.station});
    case 6:
      return table.carriers().expect(
          order.station, {{order.lots.front(), {carrier, 3, 1}, draw.below(2)}}, GroupId());
    case 7:
      return table.carriers().record_announcement(order.station, carrier, 1, draw.below(2) == 0);
    case 0:
      return static_cast<void>(table.begun(order, draw.process(), draw.below(100)));
    case 1:
      return static_cast<void>(table.withdraw(order));
    case 2:
      return table.came_on(order.key, draw.below(7));
    case 3:
      return table.member_gone(draw.process());
    case 4:
      return table.taken_over(order, draw.below(9), draw.process(), draw.process());
    default:
      static_cast<void>(table.done(order, wire::Message().set("ok", true)));
  }
}

}  // namespace

class TestOrderTable : public QObject {
  Q_OBJECT
 private slots:
  void everyState_isReadByAMemberThatJoins() {
    for (unsigned seed = 1; seed <= 200; ++seed) {
      Draw draw(seed);
      OrderTable table;
      for (int step = 0; step < 40; ++step) {
        change(table, draw);
        OrderTable joined;
        const Result<void> read = joined.decode(table.encode());
        QVERIFY2(read, read ? "" : read.error().text.c_str());
        QCOMPARE(joined.running().size(), table.running().size());
        QCOMPARE(joined.blocks_needed().size(), table.blocks_needed().size());
        for (const std::string station : {"VEH0", "VEH1"}) {
          QCOMPARE(joined.coordinator_at(station, Draw::kMembers),
                   table.coordinator_at(station, Draw::kMembers));
          QCOMPARE(joined.has_job(station, "A-1"), table.has_job(station, "A-1"));
        }
        QVERIFY(joined.carriers().tools() == table.carriers().tools());
        QVERIFY(joined.carriers().may_be_announced("VEH0", "C0") ==
                table.carriers().may_be_announced("VEH0", "C0"));
      }
    }
  }

  void successor_knowsWhetherTheJobMayHaveBegun() {
    const Order order = Draw(1).order();
    OrderTable table;
    table.begun(order, Draw::at(1), 0);
    QVERIFY(!table.find(order.key)->may_have_begun);
    // The same member repeats the call, adding the ID of the tool's job history.
    table.begun(order, Draw::at(1), 7);
    QVERIFY(!table.find(order.key)->may_have_begun);
    QCOMPARE(table.find(order.key)->memory_since_ns.value_or(0), std::int64_t{7});
    table.member_gone(Draw::at(1));
    table.begun(order, Draw::at(2), 9);
    QVERIFY(table.find(order.key)->may_have_begun);
    QCOMPARE(table.find(order.key)->memory_since_ns.value_or(0), std::int64_t{7});
  }

  void successorOfAMemberThatAnnouncedNothing_isTheFirst() {
    const Order order = Draw(1).order();
    OrderTable table;
    table.taken_over(order, 2, Draw::at(1), Draw::at(2));
    table.begun(order, Draw::at(2), 7);
    QVERIFY(!table.find(order.key)->may_have_begun);
  }

  void linkOwner_isLastCoordinatorOrOldestMember() {
    const Order order = Draw(1).order();
    OrderTable table;
    const auto keeper = [&](const std::vector<ProcessId>& members) {
      return link_owner(table, members, order.station);
    };
    QCOMPARE(keeper(Draw::kMembers), Draw::at(1));
    table.begun(order, Draw::at(3), 0);
    QCOMPARE(keeper(Draw::kMembers), Draw::at(3));
    static_cast<void>(table.done(order, {}));
    QCOMPARE(keeper(Draw::kMembers), Draw::at(3));
    QCOMPARE(keeper({Draw::at(2), Draw::at(1)}), Draw::at(2));

    Order other = order;
    other.station = "other";
    for (std::size_t count = 0; count < OrderTable::kDoneKept; ++count) {
      QCOMPARE(keeper(Draw::kMembers), Draw::at(3));
      other.key = std::to_string(count);
      table.done(other, {});
    }
    QCOMPARE(keeper(Draw::kMembers), Draw::at(1));
  }
};

QTEST_GUILESS_MAIN(TestOrderTable)
#include "tst_order_table.moc"

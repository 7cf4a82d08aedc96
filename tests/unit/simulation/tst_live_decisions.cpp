// Goal: the simulation of a plant file makes the same decisions as the live plant.
// Method: mirror every change in the bay plant's book to the simulation's dispatcher. After each
// command, check that the plant and the simulation have started the same lots at the same stations.
#include <QtTest>
#include <algorithm>
#include <map>
#include <optional>
#include <set>

#include "services/planning/forecast/offline_plant.h"
#include "services/planning/simulation/dispatcher/dispatcher.h"
#include "services/plant_book/dispatching/plant_fab.h"
#include "unit/stations/mini_fab.h"

using namespace cohort;
using namespace cohort::services;
using simulation::Dispatcher;
using simulation::Fab;

namespace {

/// The station and lots of each started job, formatted as "SCN1: A-001, B-002".
using Starts = std::set<std::string>;

std::string text_of(const std::string& station, std::vector<std::string> lots) {
  std::ranges::sort(lots);
  std::string text = station + ":";
  for (const std::string& lot : lots) text += " " + lot;
  return text;
}

/// Mirrors the book's changes to a dispatcher that decides independently.
class Shadow {
 public:
  Shadow(const dispatch::Book& book, const Fab& fab, const simulation::RuleSet& rule)
      : fab_(fab), dispatcher_(fab, {.rule = rule}) {
    std::map<std::size_t, std::uint32_t> next;  // Next tool index by group.
    for (const dispatch::BookStation& station : book.stations) {
      const std::size_t group = group_of(book.family_of(station));
      if (group == fab.groups.size()) continue;
      const std::uint32_t tool =
          dispatcher_.first_tool(static_cast<std::uint16_t>(group)) + next[group]++;
      stations_.push_back({station.name, tool});
    }
  }

  /// Applies the book's changes since the last call and returns the jobs that the dispatcher
  /// starts.
  Starts follow(const dispatch::Book& book, const std::vector<dispatch::Order>& orders) {
    for (; book.now_ms >= next_day_; next_day_ += simulation::kDay) dispatcher_.new_day();
    std::vector<const dispatch::Lot*> arrived;
    for (const auto& [id, lot] : book.active) {
      const std::optional<std::uint32_t> step = next_step(lot);
      if (std::exchange(steps_[lot.serial], step) != step) arrived.push_back(&lot);
    }
    std::ranges::sort(arrived, {}, [](const dispatch::Lot* lot) {
      return std::pair(lot->since_ms, lot->serial);
    });
    for (const dispatch::Lot* const lot : arrived) enqueue(*lot, book.now_ms);
    for (auto& [name, tool] : stations_) {
      dispatcher_.set_tool_up(tool, book.station(name)->is_up());
      const bool got_order = std::ranges::any_of(
          orders, [&name](const dispatch::Order& order) { return order.station == name; });
      if (got_order || book.station(name)->is_free(book.now_ms)) {
        dispatcher_.on_tool_free(tool, true, book.now_ms);
      } else {
        dispatcher_.on_tool_closed(tool);
      }
    }
    dispatcher_.advance_time(book.now_ms);
    Starts starts;
    while (const simulation::Start* const start = dispatcher_.next_start(book.now_ms)) {
      std::vector<std::string> lots;
      for (const std::uint32_t lot : start->lots) lots.push_back(names_.at(lot));
      starts.insert(text_of(std::ranges::find(stations_, start->tool, &Station::tool)->name, lots));
    }
    return starts;
  }

 private:
  struct Station {
    std::string name;
    std::uint32_t tool = 0;
  };

  std::size_t group_of(const stations::Family& family) const {
    if (stations::moves_carriers(family.kind)) return fab_.vehicles;
    const auto found = std::ranges::find(fab_.groups, family.name, &simulation::ToolGroup::name);
    return static_cast<std::size_t>(found - fab_.groups.begin());
  }

  /// Returns the fab step that the lot last queued for. A transfer precedes each route step.
  std::uint32_t next_step(const dispatch::Lot& lot) const {
    const simulation::Route& route =
        *std::ranges::find(fab_.routes, lot.product, &simulation::Route::name);
    return route.first + 2 * (lot.step - 1U) + (dispatch::waits_for_step(lot) ? 1 : 0);
  }

  void enqueue(const dispatch::Lot& lot, simulation::Ms now) {
    const auto id = static_cast<std::uint32_t>(lot.serial);
    names_[id] = lot.id;
    simulation::Ms deadline = 0;
    for (const dispatch::QueueTimer& timer : lot.timers) deadline = timer.until_ms;
    dispatcher_.on_lot_queued({.lot = id,
                               .step = next_step(lot),
                               .wafers = 25,
                               .priority = 10,
                               .released = lot.released_ms,
                               .due = lot.due_ms,
                               .deadline = deadline},
                              now);
  }

  const Fab& fab_;
  Dispatcher dispatcher_;
  std::vector<Station> stations_;
  simulation::Ms next_day_ = simulation::kDay;
  std::map<std::uint64_t, std::optional<std::uint32_t>> steps_;  ///< Keyed by lot serial.
  std::map<std::uint32_t, std::string> names_;
};

}  // namespace

class TestLiveDecisions : public QObject {
  Q_OBJECT

 private slots:
  void dayOfTheBay_replayed_leadsToTheSameDecisions_data() {
    QTest::addColumn<QString>("rule");
    QTest::addColumn<int>("days");
    for (const char* rule :
         {"fifo", "least-setup", "earliest-due", "critical-ratio", "last-step-first", "slack",
          "first-released", "shortest-step", "operation-due"}) {
      QTest::newRow(rule) << rule << 1;
    }
    // The planned-clock rule updates its estimates daily.
    QTest::newRow("planned-clock") << "planned-clock" << 3;
  }
  void dayOfTheBay_replayed_leadsToTheSameDecisions() {
    QFETCH(QString, rule);
    QFETCH(int, days);
    planning::PlanOptions options;
    options.model = test::bay();
    options.policy = dispatch::parse<dispatch::Policy>(rule.toStdString()).value();
    planning::OfflinePlant plant(options);
    const auto fab = simulation::fab_of(options.model);
    QVERIFY(fab);
    Shadow shadow(plant.book().book(), fab->fab,
                  simulation::parse_rule(rule.toStdString()).value());
    std::size_t decisions = 0;
    plant.watch([&](const dispatch::PlantBook& book, const dispatch::Applied& applied) {
      Starts live;
      for (const dispatch::Order& order : applied.orders) {
        live.insert(text_of(order.station, order.lots));
      }
      const Starts simulated = shadow.follow(book.book(), applied.orders);
      decisions += live.size();
      if (live == simulated) return;
      const auto joined = [](const Starts& starts) {
        QStringList list;
        for (const std::string& start : starts) list += QString::fromStdString(start);
        return list.join("; ");
      };
      QFAIL(qPrintable(QString("at %1 min the plant begins {%2}, the simulation {%3}")
                           .arg(book.book().now_ms / stations::kPlantMinute)
                           .arg(joined(live), joined(simulated))));
    });
    QVERIFY(plant.command(dispatch::ReleasePlan{"week", 0, 0, 7}));
    while (plant.now_ms() < days * simulation::kDay && !QTest::currentTestFailed()) {
      QVERIFY(plant.next());
    }
    QVERIFY2(decisions > 400, qPrintable(QString::number(decisions)));
  }
};

QTEST_GUILESS_MAIN(TestLiveDecisions)
#include "tst_live_decisions.moc"

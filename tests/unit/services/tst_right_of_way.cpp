// Goal: vehicles that share blocks never meet in one and never wait for each other in a circle.
// Method: random layouts and random moves, each vehicle ended at a random moment.
#include "services/clients/transport/blocks/right_of_way.h"

#include <QtTest>

#include <span>
#include <tuple>

#include "platform/base/rng.h"
#include "services/planning/forecast/offline_plant.h"
#include "stations/model/way.h"
#include "stations/simulated/machine.h"
#include "unit/stations/mini_fab.h"

using namespace cohort;
using services::transport::RightOfWay;

namespace {

/// A ring of areas, so that all are connected, and random paths across; most have a block.
stations::Layout random_layout(Rng& random) {
  stations::Layout layout;
  const std::size_t areas = 3 + random.below(8);
  for (std::size_t i = 0; i < areas; ++i) layout.areas.push_back("a" + std::to_string(i));
  const std::size_t paths = areas + random.below(areas);
  for (std::size_t i = 0; i < paths; ++i) {
    stations::Path path{i % areas, (i + 1) % areas, stations::kPlantMinute, random.below(3) == 0,
                        ""};
    if (i >= areas) path.to = random.below(areas);
    if (random.below(4) > 0) path.block = "b" + std::to_string(random.below(5));
    layout.paths.push_back(path);
  }
  return layout;
}

using Way = std::vector<stations::Stretch>;

/// A vehicle's way to a carrier and with it.
Way way_over(const stations::Layout& layout, const std::string& at, const std::string& from,
             const std::string& to) {
  Way way;
  stations::add_stretches(layout, *stations::way_between(layout, at, from), way);
  stations::add_stretches(layout, *stations::way_between(layout, from, to), way);
  return way;
}
Way random_way(const stations::Layout& layout, Rng& random) {
  const auto area = [&] { return layout.areas[random.below(layout.areas.size())]; };
  const std::string at = area();
  const std::string from = area();
  return way_over(layout, at, from, area());
}

/// The vehicles' jobs: those that wait for their way, and those on it.
struct Traffic {
  struct Job {
    Way way;
    std::size_t behind = 0;
  };
  RightOfWay right_of_way;
  std::map<std::uint64_t, Job> waiting;
  std::map<std::uint64_t, Job> under_way;

  void depart(std::uint64_t job) { under_way.insert(waiting.extract(job)); }
  void send(std::uint64_t job, const Way& way) {
    waiting.emplace(job, Job{way});
    if (right_of_way.ask(job, stations::blocks_of(way))) depart(job);
  }
  /// One stretch further, or to its end.
  void go_on(std::uint64_t number) {
    Job& job = under_way.at(number);
    const bool is_over = job.behind == job.way.size();
    if (!is_over) ++job.behind;
    const auto free =
        is_over ? right_of_way.leave(number)
                : right_of_way.keep(number,
                                    stations::blocks_of(std::span(job.way).subspan(job.behind)));
    if (is_over) under_way.erase(number);
    for (const std::uint64_t next : free) depart(next);
  }
  /// Two are in one block, or one is where others may come too.
  bool any_meet() const {
    std::set<std::string> taken;
    for (const auto& [number, job] : under_way) {
      if (job.behind == job.way.size()) continue;
      const std::string& block = job.way[job.behind].block;
      if (block.empty()) continue;
      const auto& held = right_of_way.table().semaphores().at(block).held;
      const bool is_its = held.size() == 1 && held.front().request.agent == number;
      if (!is_its || !taken.insert(block).second) return true;
    }
    return false;
  }
};

/// The bay's own vehicles, each with a next move as soon as it is free: from one area to the next
/// one, at random.
class BusyBay {
  using PlantTime = stations::PlantTime;

 public:
  explicit BusyBay(bool frees_as_it_leaves) : frees_as_it_leaves_(frees_as_it_leaves) {
    for (const stations::Station& station : test::bay().stations) {
      const auto model = stations::station_model(test::bay(), station);
      if (model.moves()) vehicles_.emplace_back(model);
    }
  }
  /// Moves an hour.
  double run(PlantTime until) {
    for (std::size_t i = 0; i < vehicles_.size(); ++i) send(i);
    while (now_ < until) {
      PlantTime next = until;
      for (const stations::Machine& vehicle : vehicles_) {
        next = std::min(next, vehicle.next_event().value_or(until));
        next = std::min(next, vehicle.next_area(now_).value_or(until));
      }
      now_ = next;
      for (std::size_t i = 0; i < vehicles_.size(); ++i) look(i);
    }
    return static_cast<double>(done_) * stations::kPlantHour / static_cast<double>(until);
  }

 private:
  void send(std::size_t vehicle) {
    const stations::Layout& layout = test::bay().layout;
    const std::size_t from = random_.below(layout.areas.size() - 1);
    stations::Job job;
    job.key = std::to_string(++jobs_);
    job.station = vehicles_[vehicle].station().name;
    job.step = 1;
    job.lots = {"L"};
    job.from = layout.areas[from];
    job.to = layout.areas[from + 1];
    const Way way = way_over(layout, vehicles_[vehicle].position(), job.from, job.to);
    orders_[jobs_] = {vehicle, job, way};
    if (right_of_way_.ask(jobs_, stations::blocks_of(way))) depart(jobs_);
  }
  void depart(std::uint64_t order) {
    const auto& [vehicle, job, way] = orders_.at(order);
    const auto reply = vehicles_[vehicle].start(job, now_);
    if (reply.outcome != stations::StartOutcome::kStarted) qFatal("%s", reply.reason.c_str());
  }
  void look(std::size_t vehicle) {
    stations::Machine& machine = vehicles_[vehicle];
    if (machine.running() == nullptr) return;
    const std::uint64_t order = std::stoull(machine.running()->job.key);
    const Way way = std::get<Way>(orders_.at(order));
    const std::size_t behind = stations::stretches_behind(way, machine.areas_reached(now_));
    const bool is_over = !machine.advance(now_).empty();
    std::vector<std::uint64_t> free;
    if (is_over) {
      free = right_of_way_.leave(order);
    } else if (frees_as_it_leaves_) {
      free = right_of_way_.keep(order, stations::blocks_of(std::span(way).subspan(behind)));
    }
    for (const std::uint64_t next : free) depart(next);
    if (!is_over) return;
    ++done_;
    send(vehicle);
  }

  bool frees_as_it_leaves_;
  Rng random_{3};
  RightOfWay right_of_way_;
  std::vector<stations::Machine> vehicles_;
  std::map<std::uint64_t, std::tuple<std::size_t, stations::Job, Way>> orders_;
  std::uint64_t jobs_ = 0;
  std::uint64_t done_ = 0;
  PlantTime now_ = 0;
};

}  // namespace

class TstRightOfWay : public QObject {
  Q_OBJECT
 private slots:
  void randomVehicles_neverMeetInABlock_andAllArrive() {
    Rng random(11);
    std::size_t waited = 0;
    for (int round = 0; round < 400; ++round) {
      const stations::Layout layout = random_layout(random);
      const std::size_t vehicles = 2 + random.below(8);
      Traffic traffic;
      std::uint64_t jobs = 0;
      while (jobs < 60 || !traffic.under_way.empty()) {
        const std::size_t busy = traffic.waiting.size() + traffic.under_way.size();
        if (jobs < 60 && busy < vehicles && random.chance(0.7)) {
          traffic.send(++jobs, random_way(layout, random));
        } else if (busy > 0) {
          QVERIFY2(!traffic.under_way.empty(), "all vehicles wait for each other");
          auto one = traffic.under_way.begin();
          std::advance(one, random.below(traffic.under_way.size()));
          traffic.go_on(one->first);
        }
        QVERIFY(!traffic.any_meet());
        waited += traffic.waiting.size();
      }
      QVERIFY(traffic.waiting.empty());
      for (const auto& [name, block] : traffic.right_of_way.table().semaphores()) {
        QVERIFY(block.held.empty() && block.waiting.empty());
      }
    }
    QVERIFY(waited > 1000);  // they do get in each other's way
  }

  void vehicles_waitInTheOrderOfTheirQuestions() {
    RightOfWay way;
    QVERIFY(way.ask(1, {"a", "b"}));
    QVERIFY(!way.ask(2, {"b"}));
    QVERIFY(!way.ask(3, {"a", "b"}));
    QVERIFY(way.ask(4, {"c"}));
    QVERIFY((way.leave(1) == std::vector<std::uint64_t>{2}));
    QVERIFY((way.leave(2) == std::vector<std::uint64_t>{3}));
    QVERIFY(way.leave(3).empty());
    QVERIFY(way.leave(99).empty());
  }

  void vehicleThatHasLeftABlock_letsTheNextOneDepart() {
    RightOfWay way;
    QVERIFY(way.ask(1, {"a", "b"}));
    QVERIFY(!way.ask(2, {"a"}));
    QVERIFY(!way.ask(3, {"b"}));
    QVERIFY(way.keep(1, {"a", "b"}).empty());
    QVERIFY((way.keep(1, {"b"}) == std::vector<std::uint64_t>{2}));
    QVERIFY(way.keep(1, {"b"}).empty());
    QVERIFY((way.leave(1) == std::vector<std::uint64_t>{3}));
    QVERIFY(way.keep(99, {}).empty());
  }

  void bay_movesMoreAnHour_whereEachBlockIsFreedAsItIsLeft() {
    const double before = BusyBay(false).run(stations::kPlantWeek);
    const double after = BusyBay(true).run(stations::kPlantWeek);
    qInfo("moves an hour: %.1f with the blocks kept to the end, %.1f freed as they are left",
          before, after);
    QVERIFY(after > before);
  }

  void plan_withOneNarrowAisle_takesLongerAndEveryLotGetsOut() {
    services::planning::PlanOptions options;
    options.model = test::bay();
    options.lots_most = 40;
    const auto wide = services::planning::run_plan(options);
    for (stations::Path& path : options.model.layout.paths) path.block = "aisle";
    const auto narrow = services::planning::run_plan(options);
    QVERIFY2(narrow.has_value(), narrow ? "" : narrow.error().text.c_str());
    QCOMPARE(narrow->report.finished, std::uint64_t{40});
    QVERIFY(narrow->report.mean_cycle_ms > wide->report.mean_cycle_ms);
  }
};

QTEST_GUILESS_MAIN(TstRightOfWay)
#include "tst_right_of_way.moc"

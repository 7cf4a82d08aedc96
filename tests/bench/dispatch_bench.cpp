/// Measures the latency of dispatch decisions in a plant the size of the SMT2020 testbed: 1,043
/// tools, 2,255 lots and their vehicles. A decision is one complete command: a job finishes, its
/// lot advances, and idle stations receive new jobs.
#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <chrono>
#include <functional>
#include <queue>
#include <string>
#include <vector>

#include "platform/base/rng.h"
#include "services/plant_book/dispatch_list.h"
#include "services/plant_book/plant_book.h"
#include "services/plant_book/report.h"
#include "services/plant_book/rules/model_change.h"
#include "services/plant_book/types/limits.h"

namespace {

using namespace cohort;
using namespace cohort::services::dispatch;
using stations::kPlantMinute;

constexpr std::size_t kFamilies = 105;
constexpr std::size_t kTools = 1'043;
constexpr std::size_t kLots = 2'255;
constexpr std::size_t kControllers = 4;
constexpr std::uint32_t kVehicles = 60;  ///< Number of vehicles per controller.
constexpr PlantTime kMove = 7 * kPlantMinute;
/// Interval between lot starts on each route.
constexpr PlantTime kStartInterval = 52 * kPlantMinute;

/// Builds a plant with routes of 583 and 343 steps across all families, at 85 % utilization.
stations::PlantModel large_plant(Rng& random) {
  stations::PlantModel model;
  model.layout.areas = {"Source", "Fab", "Out"};
  model.layout.paths = {{.from = 0, .to = 1, .travel_ms = kMove, .block = {}},
                        {.from = 1, .to = 2, .travel_ms = kMove, .block = {}}};
  for (std::size_t at = 0; at < kFamilies; ++at) {
    stations::Family& family = model.families.emplace_back();
    family.name = fmt::format("family-{}", at);
    family.kind = stations::EquipmentKind::kEtcher;
    family.area = 1;
    family.lots_most = at < 10 ? 4 : 1;
  }
  for (std::size_t at = 0; at < kTools; ++at) {
    model.stations.push_back({fmt::format("tool-{}", at), at % kFamilies});
  }
  stations::Family& vehicles = model.families.emplace_back();
  vehicles.name = "vehicles";
  vehicles.kind = stations::EquipmentKind::kTransferController;
  vehicles.vehicles = kVehicles;
  for (std::size_t at = 0; at < kControllers; ++at) {
    model.stations.push_back({fmt::format("vehicles-{}", at), kFamilies});
  }
  std::vector<std::int64_t> visits(kFamilies);
  for (const std::size_t steps : {583U, 343U}) {
    stations::Route& route = model.routes.emplace_back();
    route.name = fmt::format("route-{}", steps);
    for (std::size_t step = 0; step < steps; ++step) {
      stations::Recipe& recipe = model.recipes.emplace_back();
      recipe.name = fmt::format("{}-{}", route.name, step + 1);
      recipe.family = random.below(kFamilies);
      ++visits[recipe.family];
      route.steps.push_back(model.recipes.size() - 1);
    }
    for (std::uint16_t step = 10; step + 2U < steps; step = static_cast<std::uint16_t>(step + 14)) {
      route.queue_limits.push_back({step, static_cast<std::uint16_t>(step + 1), 90 * kMove});
    }
    stations::Product& product = model.products.emplace_back();
    product.name = fmt::format("product-{}", steps);
    product.route = model.routes.size() - 1;
  }
  for (stations::Recipe& recipe : model.recipes) {
    const auto lots =
        static_cast<std::int64_t>(kTools / kFamilies) * model.families[recipe.family].lots_most;
    recipe.process_ms = kStartInterval * lots * 85 / 100 / visits[recipe.family];
  }
  return model;
}

/// Where carriers wait for their tools. By default, space is unlimited.
struct Storage {
  unsigned load_ports = 0;
  std::uint32_t stocker_places = 0;
};

void add_stations(Book& book, const Storage& storage) {
  if (storage.stocker_places > 0) {
    book.model.stations.push_back({"stocker", book.model.families.size()});
    stations::Family& family = book.model.families.emplace_back();
    family.name = "stocker";
    family.kind = stations::EquipmentKind::kStocker;
    family.area = 1;
    family.places = storage.stocker_places;
  }
  std::vector<BookStation> entries = stations_for(book.model, {});
  for (std::size_t at = 0; at < kTools; ++at) {
    entries[at].ports.count = static_cast<std::uint8_t>(storage.load_ports);
  }
  book.stations.assign(std::move(entries));
}

/// Builds a book in which every lot is queued at a random step.
Book large_book(Rng& random, const Storage& storage, std::uint32_t level) {
  Book book;
  book.level = level;
  book.model = large_plant(random);
  add_stations(book, storage);
  book.archive.rules = {services::dispatch::limits::kLotsOverKept,
                        services::dispatch::limits::kStepsKept, services::dispatch::limits::kYear};
  for (std::size_t at = 0; at < kLots; ++at) {
    Lot lot;
    lot.id = fmt::format("lot-{:04}", at);
    lot.serial = ++book.counters.lots_released;
    lot.carrier = ++book.counters.carriers;
    const stations::Product& product = book.model.products[at % 2];
    lot.product = product.name;
    for (std::uint8_t wafer = 1; wafer <= 25; ++wafer)
      lot.wafers.push_back({lot.serial, wafer, wafer});
    lot.state = storage.load_ports > 0 ? LotState::kAwaitingMove : LotState::kWaiting;
    lot.area = "Fab";
    lot.step =
        static_cast<std::uint16_t>(1 + random.below(book.model.route_of(product).steps.size()));
    lot.earlier.last_step = static_cast<std::uint16_t>(lot.step - 1);
    lot.due_ms = static_cast<PlantTime>(random.below(40)) * 24 * stations::kPlantHour;
    book.active.emplace(lot.id, lot);
  }
  return book;
}

/// A simulated plant that completes each job after its nominal duration.
class Plant {
 public:
  Plant(Book book, Policy policy) : book_(std::move(book)) {
    take(book_.apply(SetPolicy{std::string(to_string(policy))}, 0));
  }

  /// Returns the latencies, in microseconds, of the next `count` commands that create a job.
  std::vector<double> decide(std::size_t count) {
    std::vector<double> times;
    while (times.size() < count && !running_.empty()) {
      const Running next = running_.top();
      running_.pop();
      const OrderDone done{
          .order = next.order, .started_ms = next.from_ms, .completed_ms = next.at_ms};
      const auto begin = std::chrono::steady_clock::now();
      const Applied applied = book_.apply(done, next.at_ms, origin_);
      const std::chrono::duration<double, std::micro> took =
          std::chrono::steady_clock::now() - begin;
      if (!applied.orders.empty()) times.push_back(took.count());
      take(applied);
    }
    return times;
  }

  const PlantBook& plant() const { return book_; }
  std::size_t book_bytes() const { return book_.encode().size(); }

 private:
  struct Running {
    PlantTime at_ms = 0;
    PlantTime from_ms = 0;
    std::uint64_t order = 0;
    auto operator<=>(const Running&) const = default;
  };

  void take(const Applied& applied) {
    const Book& book = book_.book();
    for (const Order& order : applied.orders) {
      PlantTime length = kMove;
      if (order.kind == OrderKind::kStep) {
        length = book.recipe_of(*book.lot(order.lots.front())).process_ms;
      }
      running_.push({book.now_ms + length, book.now_ms, order.id});
    }
  }

  PlantBook book_;
  Origin origin_{{}, stations::PlantClock(WallTime{1'800'000'000'000'000'000}, 0, 1)};
  std::priority_queue<Running, std::vector<Running>, std::greater<>> running_;
};

/// Returns the shortest of several runs, in microseconds.
double time_query(const std::function<void()>& query) {
  std::chrono::duration<double, std::micro> best = std::chrono::hours(1);
  for (int run = 0; run < 10; ++run) {
    const auto begin = std::chrono::steady_clock::now();
    query();
    best = std::min<decltype(best)>(best, std::chrono::steady_clock::now() - begin);
  }
  return best.count();
}

/// Times the figures that a station list and a console ask for.
void print_query_times(const PlantBook& plant) {
  const Book& book = plant.book();
  const Queues& queues = plant.queues();
  std::size_t queued = 0;
  const double lengths = time_query([&plant] { queue_lengths(plant); });
  const double places = time_query([&] {
    queued = 0;
    for (std::size_t family = 0; family < kFamilies; ++family) {
      queued += queue_positions(book, queues, family).size();
      for (const WaitingLot& lot : queues.waiting(family)) queue_status(book, queues, lot);
    }
  });
  fmt::print("queue lengths: {:.0f} us; positions and statuses of {} queued lots: {:.0f} us\n",
             lengths, queued, places);
}

}  // namespace

int main(int argc, char** argv) {
  CLI::App app("Times decisions of the live plant's book in a plant as large as SMT2020");
  std::size_t count = 20'000;
  std::string policy = "fifo";
  bool json = false;
  app.add_option("--decisions", count, "number of decisions to time, after an equal warm-up");
  app.add_option("--policy", policy, all_words<Policy>());
  Storage storage;
  app.add_option("--load-ports", storage.load_ports, "number of load ports at each tool")
      ->check(CLI::Range(0, 255));
  app.add_option("--stocker", storage.stocker_places, "capacity of one stocker for all tools")
      ->excludes("--load-ports");
  std::uint32_t level = kNewestLevel;
  app.add_option("--level", level, "level of the book; 4 has the rules and format of release 0.3")
      ->check(CLI::Range(std::uint32_t{4}, kNewestLevel));
  app.add_flag("--json", json, "print JSON");
  CLI11_PARSE(app, argc, argv);
  const auto known = parse<Policy>(policy);
  if (!known) {
    fmt::print(stderr, "unknown dispatch rule; allowed: {}\n", all_words<Policy>());
    return 2;
  }
  Rng random(1);
  Plant plant(large_book(random, storage, level), *known);
  plant.decide(count);
  std::vector<double> times = plant.decide(count);
  if (times.empty()) {
    fmt::print(stderr, "no jobs were dispatched\n");
    return 1;
  }
  std::ranges::sort(times);
  const double median = times[times.size() / 2];
  const double slow = times[times.size() * 99 / 100];
  if (json) {
    fmt::print(
        "{{\"decisions\": {}, \"median_us\": {:.2f}, \"p99_us\": {:.2f}, \"book_bytes\": {}}}\n",
        times.size(), median, slow, plant.book_bytes());
  } else {
    fmt::print("{} decisions by {}: median {:.1f} us, 99 % within {:.1f} us; book: {} bytes\n",
               times.size(), policy, median, slow, plant.book_bytes());
    print_query_times(plant.plant());
  }
  return 0;
}

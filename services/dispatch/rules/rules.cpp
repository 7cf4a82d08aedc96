#include "services/dispatch/rules/rules.h"

#include <algorithm>
#include <array>
#include <map>
#include <utility>

#include "platform/base/instrument.h"
#include "services/dispatch/rules/load_ports.h"
#include "services/dispatch/rules/materials.h"
#include "services/dispatch/rules/moves.h"
#include "services/dispatch/rules/queue_time.h"
#include "services/dispatch/rules/recipe_states.h"
#include "services/dispatch_rules/value.h"

namespace cohort::services::dispatch {
namespace {

constexpr PlantTime kFlowFactor = 3;

/// Longer than any plant lives: before a lot's timetable, so to say.
constexpr PlantTime kEver = PlantTime{1} << 50;

PlantTime setup_of(const Book& book, const BookStation& station, const WaitingLot& lot) {
  if (lot.lot->state != LotState::kWaiting) return 0;
  return stations::setup_time(book.family_of(station).setup, station.tooling,
                              book.model.recipes[lot.recipe].name, lot.stream->product->name);
}

/// The policies are rules that simulated fabs have too.
simulation::Rule rule_of(Policy policy) {
  using simulation::Rule;
  constexpr std::array kRules{
      Rule::kFifo,        Rule::kLeastSetup,    Rule::kLastStepFirst,     Rule::kFirstStepFirst,
      Rule::kEarliestDue, Rule::kCriticalRatio, Rule::kShortestRemaining, Rule::kPlannedClock,
      Rule::kSlack,       Rule::kFirstReleased, Rule::kShortestStep,      Rule::kOperationDue};
  static_assert(kRules.size() == words(Policy{}).size());
  return kRules[static_cast<std::size_t>(policy)];
}

/// A lot as a rule asks for it, for one station.
struct AskedLot {
  const Book& book;
  const BookStation& station;
  const WaitingLot& lot;

  PlantTime changeover() const { return setup_of(book, station, lot); }
  PlantTime released() const { return lot.released_ms; }
  PlantTime due() const { return lot.due_ms; }
  PlantTime work_left() const { return lot.stream->work_left[lot.step]; }
  PlantTime route_work() const { return lot.stream->work_left[1]; }
  PlantTime step_work() const { return work_left() - work_after(); }
  PlantTime work_after() const {
    const std::size_t next = lot.step + std::size_t{1};
    return next < lot.stream->work_left.size() ? lot.stream->work_left[next] : 0;
  }
  std::int64_t step() const { return lot.step; }
  /// The only station for a step does not change its set-up as long as lots wait for the present
  /// one: there is none beside it that they could go to.
  PlantTime planned_arrival() const {
    const bool keeps_setup =
        book.level >= kLevelOfWholeClock && book.stations_of(station.family) == 1;
    const PlantTime planned = lot.released_ms + lot.stream->timetable[lot.step];
    return planned + (keeps_setup && changeover() > 0 ? kEver : 0);
  }
};

/// By the planned clock a station changes its set-up only for enough lots. What is urgent waits for
/// no others.
class Changeovers {
 public:
  Changeovers(const Book& book, const Queues& queues, const BookStation& station)
      : book_(book), queues_(queues), station_(station) {}

  bool are_worth_it(const WaitingLot& lot) {
    if (book_.policy != Policy::kPlannedClock || book_.level < kLevelOfWholeClock) return true;
    if (lot.priority != Priority::kNormal || lot.deadline_ms != WaitingLot::kNoDeadline)
      return true;
    if (setup_of(book_, station_, lot) == 0) return true;
    std::size_t wafers = 0;
    if (book_.level >= kLevelOfBoundedWaits) {
      // No other station can take a lot from this station's load port.
      if (!lot.lot->ports.at.empty() && !COHORT_MUTANT("changeover_ignores_ports")) return true;
      // A cached answer must hold for every lot that shares it: members list lots in different
      // orders.
      if (lot.stream->product->is_test_wafers) {
        return simulation::justifies_changeover(lots_for(lot), stations_for(lot));
      }
      wafers = lot.lot->wafers.size();
    }
    const auto [known, is_new] = known_.try_emplace({lot.recipe, lot.stream->product, wafers});
    if (is_new) {
      known->second = simulation::justifies_changeover(lots_for(lot), stations_for(lot));
    }
    return known->second;
  }

 private:
  /// Those that could take the lot and have its set-up.
  std::size_t stations_for(const WaitingLot& lot) const;
  /// Those that wait for its set-up.
  std::size_t lots_for(const WaitingLot& lot) const;

  const Book& book_;
  const Queues& queues_;
  const BookStation& station_;
  std::map<std::tuple<std::size_t, const stations::Product*, std::size_t>, bool> known_;
};

std::size_t Changeovers::stations_for(const WaitingLot& lot) const {
  return static_cast<std::size_t>(
      std::ranges::count_if(book_.stations.of_family(station_.family), [&](std::size_t place) {
        const BookStation& other = book_.stations[place];
        // One that has never worked takes any set-up without a changeover.
        if (!other.is_up() || other.tooling.recipe.empty()) return false;
        if (other.paused_until_ms > book_.now_ms) return false;
        if (setup_of(book_, other, lot) > 0 || !may_visit(book_, other, lot)) return false;
        const stations::Recipe& recipe = book_.model.recipes[lot.recipe];
        return supplies_for(book_, other, recipe, lot.lot->wafers.size()).has_value();
      }));
}

std::size_t Changeovers::lots_for(const WaitingLot& lot) const {
  const auto& recipes = book_.model.recipes;
  const stations::Tooling for_lot{recipes[lot.recipe].name, lot.stream->product->name, {}};
  return static_cast<std::size_t>(
      std::ranges::count_if(queues_.waiting(station_.family), [&](const WaitingLot& other) {
        return stations::setup_time(book_.family_of(station_).setup, for_lot,
                                    recipes[other.recipe].name, other.stream->product->name) == 0;
      }));
}

std::optional<Order> choose_single(const Book& book, const Queues& queues,
                                   const BookStation& station) {
  const WaitingLot* best = nullptr;
  Rank best_rank;
  Supplies supplies;
  Changeovers changeovers(book, queues, station);
  for (const WaitingLot& lot : queues.waiting(station.family)) {
    const Rank rank = rank_of(book, station, lot);
    if (best != nullptr && best_rank < rank) continue;
    if (!may_visit(book, station, lot) || !can_reach(book, station, lot)) continue;
    if (!passes_gate(book, queues, lot)) continue;
    if (!recipe_obstacle(book, *lot.lot).empty() || !changeovers.are_worth_it(lot)) continue;
    const stations::Recipe& recipe = book.model.recipes[lot.recipe];
    auto taken = supplies_for(book, station, recipe, lot.lot->wafers.size());
    if (!taken) continue;
    best = &lot;
    best_rank = rank;
    supplies = std::move(*taken);
  }
  if (best == nullptr) return std::nullopt;
  Order job;
  job.step = best->step;
  job.lots = {best->lot->id};
  job.product = best->lot->product;
  job.recipe = book.model.recipes[best->recipe].name;
  job.supplies = std::move(supplies);
  return job;
}

}  // namespace

std::optional<Order> choose_job(const Book& book, const Queues& queues,
                                const BookStation& station) {
  const stations::Family& family = book.family_of(station);
  if (stations::moves_carriers(family.kind)) return choose_move(book, queues, station);
  if (family.kind == stations::EquipmentKind::kStocker) return std::nullopt;
  if (queues.waiting(station.family).empty()) return std::nullopt;
  return family.lots_most > 1 ? choose_batch(book, queues, station)
                              : choose_single(book, queues, station);
}

bool may_visit(const Book& book, const BookStation& station, const Lot& lot) {
  if (!book.product_of(lot).is_test_wafers || book.stations_of(station.family) == 1) return true;
  const auto has_visited = [&lot](const BookStation& each) {
    return lot.earlier.stations.contains(each.name) ||
           std::ranges::find(lot.history, each.name, &StepRecord::station) != lot.history.end();
  };
  if (!has_visited(station)) return true;
  if (book.level < kLevelOfBoundedWaits || COHORT_MUTANT("test_wafers_run_out_of_stations")) {
    return false;
  }
  return std::ranges::all_of(book.stations.of_family(station.family),
                             [&](std::size_t index) { return has_visited(book.stations[index]); });
}

bool passes_gate(const Book& book, const Queues& queues, const WaitingLot& lot) {
  return may_enter(book, queues, lot) || queues.is_exempt_from_gate(*lot.lot);
}

bool may_visit(const Book& book, const BookStation& station, const WaitingLot& lot) {
  return !lot.stream->product->is_test_wafers || may_visit(book, station, *lot.lot);
}

Rank rank_of(const Book& book, const BookStation& station, const WaitingLot& lot) {
  const std::int64_t value =
      simulation::value_of(rule_of(book.policy), AskedLot{book, station, lot}, book.now_ms);
  return {-static_cast<int>(lot.priority), lot.deadline_ms, value, lot.since_ms, lot.serial};
}

void keep_first(std::vector<RankedLot>& lots, std::size_t most) {
  const auto end = lots.begin() + static_cast<std::ptrdiff_t>(std::min(most, lots.size()));
  std::ranges::partial_sort(lots, end, {}, &RankedLot::rank);
  lots.erase(end, lots.end());
}

PlantTime planned_cycle(const stations::PlantModel& model, const stations::Product& product) {
  return product.cycle_ms != 0 ? product.cycle_ms
                               : kFlowFactor * model.work_from(model.route_of(product), 1);
}

}  // namespace cohort::services::dispatch

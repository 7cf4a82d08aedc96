#include "services/plant_book/rules/rules.h"
#include "services/plant_book/rules/admission.h"

#include <algorithm>
#include <array>
#include <map>
#include <utility>

#include "platform/base/feature_table.h"
#include "platform/base/instrument.h"
#include "services/plant_book/dispatching/choice.h"
#include "services/plant_book/dispatching/value.h"
#include "services/plant_book/rules/engineering.h"
#include "services/plant_book/rules/load_ports.h"
#include "services/plant_book/rules/materials.h"
#include "services/plant_book/rules/moves.h"
#include "services/plant_book/rules/queue_time.h"
#include "services/plant_book/rules/recipe_states.h"

namespace cohort::services::dispatch {
namespace {

/// Rank penalty for a setup change; larger than any value of a dispatch rule.
constexpr PlantTime kSetupPenalty = PlantTime{1} << 56;

PlantTime setup_of(const Book& book, const BookStation& station, const WaitingLot& lot) {
  if (lot.lot->state != LotState::kWaiting) return 0;
  return stations::setup_time(book.family_of(station), station.tooling,
                              book.model.recipes[lot.recipe], lot.stream->product->name);
}

/// A change between named setups counts even if it takes no time.
bool changes_setup(const Book& book, const stations::Tooling& tooling, const WaitingLot& lot) {
  if (lot.lot->state != LotState::kWaiting) return false;
  const stations::Recipe& recipe = book.model.recipes[lot.recipe];
  if (!recipe.setup.empty()) return recipe.setup != tooling.setup;
  return stations::setup_time(book.model.families[recipe.family], tooling, recipe,
                              lot.stream->product->name) > 0;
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
  PlantTime planned_arrival() const { return lot.released_ms + lot.stream->timetable[lot.step]; }
};

bool prefers_same_setup(const Book& book, const BookStation& station) {
  if (book.family_of(station).setup_table.same_setup_first) return true;
  return book.policy == Policy::kPlannedClock && book.rules().has(feature::kFullPlannedClock) &&
         simulation::keeps_setup(rule_of(book.policy), book.stations_of(station.family));
}

/// A tool of the book as a simulation::SingleLotTool.
class SingleLotView : public LotRanking {
 public:
  SingleLotView(const LotRanking& ranking, const Queues& queues)
      : LotRanking(ranking), queues_(queues) {}

  bool admits(const WaitingLot& lot) const {
    if (is_in_engineering(book, station) &&
        !is_engineering_run(book, station, *lot.lot, lot.step)) {
      return false;
    }
    return may_visit(book, station, lot) && can_reach(book, station, lot) &&
           passes_gate(book, queues_, lot) && recipe_obstacle(book, *lot.lot).empty();
  }
  bool has_materials(const WaitingLot& lot) const {
    const auto taken = supplies(station, lot);
    return taken && (station.order == 0 || taken->reticle.empty());
  }
  bool needs_setup(const WaitingLot& lot) const {
    return changes_setup(book, station.tooling, lot);
  }
  bool is_in_min_run(const WaitingLot& lot) const {
    return book.now_ms < lot.wait_limit_ms && is_held_by_min_run(book, station, *lot.lot);
  }
  bool must_drain(const WaitingLot& /*lot*/) const { return station.order != 0; }
  bool may_defer_setup(const WaitingLot& lot) const;
  simulation::SetupDemand setup_demand(const WaitingLot& lot) const;

  Result<Supplies> supplies(const BookStation& tool, const WaitingLot& lot) const {
    return supplies_for(book, tool, book.model.recipes[lot.recipe], lot.lot->wafers.size());
  }

 private:
  /// Counts the tools that have the lot's setup and could take the lot.
  std::size_t count_tools(const WaitingLot& lot) const;
  /// Counts the queued lots that need the same setup.
  std::size_t count_lots(const WaitingLot& lot) const;

  const Queues& queues_;
  /// Cache keyed by recipe, product and wafer count.
  mutable std::map<std::tuple<std::size_t, const stations::Product*, std::size_t>,
                   simulation::SetupDemand>
      demands_;
};

bool SingleLotView::may_defer_setup(const WaitingLot& lot) const {
  if (book.policy != Policy::kPlannedClock || !book.rules().has(feature::kFullPlannedClock))
    return false;
  if (lot.priority != Priority::kNormal || lot.deadline_ms != WaitingLot::kNoDeadline) return false;
  if (station.tooling.setup.empty() && !book.model.recipes[lot.recipe].setup.empty()) return false;
  if (dedicated_tool(*lot.lot, lot.step) != nullptr) return false;
  // No other station can take a lot from this station's load port.
  return !book.rules().has(feature::kBoundedWaits) || lot.lot->ports.at.empty() ||
         COHORT_MUTANT("changeover_ignores_ports");
}

simulation::SetupDemand SingleLotView::setup_demand(const WaitingLot& lot) const {
  // A cached answer must hold for every lot that shares it: members list lots in different orders.
  const bool is_exact = book.rules().has(feature::kBoundedWaits);
  if (is_exact && lot.stream->product->is_test_wafers) return {count_lots(lot), count_tools(lot)};
  const auto [known, is_new] = demands_.try_emplace(
      {lot.recipe, lot.stream->product, is_exact ? lot.lot->wafers.size() : 0});
  if (is_new) known->second = {count_lots(lot), count_tools(lot)};
  return known->second;
}

std::size_t SingleLotView::count_tools(const WaitingLot& lot) const {
  return static_cast<std::size_t>(
      std::ranges::count_if(book.stations.of_family(station.family), [&](std::size_t place) {
        const BookStation& other = book.stations[place];
        const bool has_worked = !other.tooling.recipe.empty() || !other.tooling.setup.empty();
        if (!other.is_up() || !has_worked || other.paused_until_ms > book.now_ms) return false;
        return !changes_setup(book, other.tooling, lot) && may_visit(book, other, lot) &&
               supplies(other, lot).has_value();
      }));
}

std::size_t SingleLotView::count_lots(const WaitingLot& lot) const {
  const stations::Recipe& recipe = book.model.recipes[lot.recipe];
  const stations::Tooling for_lot{recipe.name, lot.stream->product->name, {}, {}, recipe.setup};
  return static_cast<std::size_t>(
      std::ranges::count_if(queues_.waiting(station.family), [&](const WaitingLot& other) {
        return book.model.recipes[other.recipe].setup == recipe.setup &&
               !changes_setup(book, for_lot, other);
      }));
}

std::optional<Order> choose_single(const Book& book, const Queues& queues,
                                   const BookStation& station) {
  const SingleLotView tool({book, station}, queues);
  const WaitingLot* const best = simulation::choose_lot(queues.waiting(station.family), tool);
  if (best == nullptr) return std::nullopt;
  Order job;
  job.step = best->step;
  job.lots = {best->lot->id};
  job.product = best->lot->product;
  job.recipe = book.model.recipes[best->recipe].name;
  job.supplies = *tool.supplies(station, *best);
  job.short_batch = min_batch_size(book, book.model.recipes[best->recipe]) > 1 &&
                    is_in_engineering(book, station);
  return job;
}

}  // namespace

std::optional<Order> choose_job(const Book& book, const Queues& queues,
                                const BookStation& station) {
  const stations::Family& family = book.family_of(station);
  if (stations::moves_carriers(family.kind)) return choose_move(book, queues, station);
  if (family.kind == stations::EquipmentKind::kStocker) return std::nullopt;
  if (queues.waiting(station.family).empty()) return std::nullopt;
  if (queues.places().is_cut_off(station.family)) return std::nullopt;
  // Two test-wafer lots never share a batch, so an engineering run has one lot.
  if (family.lots_most < 2 || is_in_engineering(book, station)) {
    return choose_single(book, queues, station);
  }
  return station.order == 0 ? choose_batch(book, queues, station) : std::nullopt;
}

bool is_held_by_min_run(const Book& book, const BookStation& tool, const Lot& lot) {
  if (tool.lots_to_run == 0 || book.family_of(tool).setup_table.min_run_lots == 0) return false;
  if (is_in_engineering(book, tool)) return false;
  const std::string& setup = book.recipe_of(lot).setup;
  return !setup.empty() && setup != tool.tooling.setup && lot.timers.empty() &&
         lot.ports.at.empty() && !COHORT_MUTANT("min_run_ignored");
}

bool passes_gate(const Book& book, const Queues& queues, const WaitingLot& lot) {
  return (may_enter(book, queues, lot) || queues.is_exempt_from_gate(*lot.lot)) &&
         !is_zone_blocked(book, queues, lot);
}

Rank rank_of(const Book& book, const BookStation& station, const WaitingLot& lot) {
  std::int64_t value =
      simulation::value_of(rule_of(book.policy), AskedLot{book, station, lot}, book.now_ms);
  if (prefers_same_setup(book, station) && changes_setup(book, station.tooling, lot)) {
    value += kSetupPenalty;
  }
  return {-static_cast<int>(lot.priority), lot.deadline_ms, value, lot.since_ms, lot.serial};
}

PlantTime planned_cycle(const stations::PlantModel& model, const stations::Product& product) {
  return product.cycle_ms != 0 ? product.cycle_ms
                               : kDueFactor * model.work_from(model.route_of(product), 1);
}

}  // namespace cohort::services::dispatch

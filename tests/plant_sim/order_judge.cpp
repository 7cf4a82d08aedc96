#include "tests/plant_sim/order_judge.h"

#include <limits>

#include "services/plant_book/state/stockers.h"

namespace cohort::plant_sim {

namespace {

constexpr PlantTime kNoPlannedEnd = std::numeric_limits<PlantTime>::max();
/// Upper bound for the duration of any generated job.
constexpr PlantTime kMaxJobMs = 45 * stations::kPlantMinute;

}  // namespace

void OrderJudge::observe(const dispatch::Book& book) {
  before_ = std::exchange(after_, {});
  for (const dispatch::BookStation& station : book.stations) {
    // This state is a person's decision to handle a stocker's carriers manually.
    const bool is_manual = book.family_of(station).kind == stations::EquipmentKind::kStocker &&
                           station.decided == dispatch::EquipmentState::kUnscheduledDown;
    if (is_manual) continue;
    for (const stations::PmPlan& plan : book.family_of(station).pm_plans) {
      if (plan.name == station.pm.due_plan && station.pm.started_ms)
        after_.stations[station.name] = *station.pm.started_ms + plan.length_ms;
    }
    if (station.decided || station.condition != dispatch::Condition::kUp)
      after_.stations[station.name] = kNoPlannedEnd;
  }
  for (const auto& [recipe, decision] : book.recipes) after_.recipes.insert(recipe);
  const std::uint64_t known = std::exchange(last_order_, book.counters.orders_created);
  if (context_.now() <= context_.upgraded_at) return;
  for (auto each = book.orders.upper_bound(known); each != book.orders.end(); ++each) {
    const dispatch::Order& order = each->second;
    if (book.recovery.is_paused && order.start.state == dispatch::StartState::kNotSent)
      context_.fail("start", "job {} is ordered while the plant is paused", order.id);
    if (order.kind == dispatch::OrderKind::kMove) check_destination(book, order);
    // A track-in into a blocked zone only causes a warning.
    if (order.kind != dispatch::OrderKind::kStep || order.track_in.is_tracked_in) continue;
    for (const std::string& lot : order.lots) check_zones(book, book.active.at(lot));
  }
}

bool OrderJudge::is_down(const std::string& station, PlantTime end_ms) const {
  return std::ranges::all_of(std::array{&before_, &after_}, [&](const Outages* outages) {
    return outages->stations.contains(station) && outages->stations.at(station) >= end_ms;
  });
}

bool OrderJudge::is_blocked(const dispatch::Book& book, const stations::Recipe& recipe,
                            PlantTime end_ms) const {
  if (before_.recipes.contains(recipe.name) && after_.recipes.contains(recipe.name)) return true;
  return std::ranges::all_of(book.model.stations, [&](const stations::Station& station) {
    return station.family != recipe.family || is_down(station.name, end_ms);
  });
}

void OrderJudge::check_zones(const dispatch::Book& book, const dispatch::Lot& lot) {
  const stations::Route& route = book.route_of(lot);
  for (const stations::QueueLimit& limit : route.queue_limits) {
    if (limit.from_step != lot.step) continue;
    context_.count("zone entries checked");
    for (std::uint16_t step = limit.from_step + 1; step <= limit.to_step; ++step) {
      if (route.rule_at(step).sampling_ppm != stations::kAlwaysPpm ||
          route.rework_origin(step) != 0)
        continue;
      const stations::Recipe& recipe = book.model.recipe_at(route, step);
      if (!is_blocked(book, recipe, book.now_ms + kMaxJobMs + limit.limit_ms)) continue;
      const bool may_use_engineering =
          book.product_of(lot).is_test_wafers && lot.flow.dedications.contains(step);
      const dispatch::BookStation* const tool =
          may_use_engineering ? book.station(lot.flow.dedications.at(step)) : nullptr;
      if (tool != nullptr && tool->decided == dispatch::EquipmentState::kEngineering) continue;
      context_.fail("zone", "lot {} enters the zone from step {} to {}, but no tool can run {}",
                    lot.id, limit.from_step, limit.to_step, recipe.name);
    }
  }
}

void OrderJudge::check_destination(const dispatch::Book& book, const dispatch::Order& move) {
  const dispatch::BookStation* const stocker = stocker_at(book, move.to);
  if (stocker == nullptr || !move.to_port.empty()) return;
  context_.count("stocker transfers checked");
  if (!is_down(stocker->name, kNoPlannedEnd)) return;
  context_.fail("stocker", "order {} sends lot {} to {}, which is down", move.id,
                fmt::join(move.lots, ","), stocker->name);
}

}  // namespace cohort::plant_sim

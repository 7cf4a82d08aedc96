#include "services/plant_book/rules/admission.h"

#include <fmt/format.h>

#include <algorithm>
#include <limits>
#include <utility>
#include <vector>

#include "platform/base/feature_table.h"
#include "services/plant_book/dispatching/value.h"
#include "services/plant_book/queues/steps_ahead.h"
#include "services/plant_book/rules/eligibility.h"
#include "services/plant_book/rules/materials.h"
#include "services/plant_book/rules/stalls.h"
#include "services/plant_book/state/book_time.h"
#include "services/plant_book/state/pm_schedule.h"
#include "services/plant_book/state/stockers.h"
#include "services/plant_book/types/limits.h"

namespace cohort::services::dispatch {
namespace {

using stations::QueueLimit;

/// The lots on a route, whatever their product is, as simulation::may_enter_zone() asks for
/// them.
struct LotsOnRoute {
  const Queues& queues;
  const stations::Route& route;

  std::int64_t sum(const auto& count) const {
    std::size_t lots = 0;
    for (const auto& [key, stream] : queues.streams()) {
      if (stream.route == &route) lots += count(stream);
    }
    return static_cast<std::int64_t>(lots);
  }
  std::int64_t begun(std::uint32_t step) const {
    return sum([step](const Stream& stream) { return stream.begun[step]; });
  }
  std::int64_t at(std::uint32_t step) const {
    return sum([step](const Stream& stream) { return stream.at[step].size(); });
  }
  PlantTime work(std::uint32_t step) const { return queues.work_share(route.steps[step - 1]); }
};

bool may_begin_limits(const Book& book, const Queues& queues, const stations::Route& route,
                      std::uint16_t step) {
  return std::ranges::all_of(route.queue_limits, [&](const QueueLimit& limit) {
    return limit.from_step != step ||
           simulation::may_enter_zone(LotsOnRoute{queues, route}, limit.from_step, limit.to_step,
                                      queues.passage_ms(book, route, limit), limit.limit_ms);
  });
}

PlantTime job_time(const Book& book, const stations::Recipe& recipe) {
  const stations::Family& family = book.model.families[recipe.family];
  return family.load_ms + recipe.process_ms + family.unload_ms;
}

/// A later step of a zone, if the lot starts its next step now.
struct ZoneVisit {
  std::uint16_t step = 0;
  PlantTime arrival_ms = 0;  ///< Time of arrival without any queueing.
  /// Time that the lot can wait for the step before a queue-time warning is raised.
  PlantTime slack_ms = std::numeric_limits<PlantTime>::max();
};

std::vector<ZoneVisit> plan_visits(const Book& book, const Queues& queues,
                                   const stations::Route& route, const Lot& lot) {
  std::vector<ZoneVisit> visits;
  for (const std::uint16_t step : zone_steps_ahead(route, lot)) visits.push_back({step});
  const auto start_limits = [&](std::uint16_t from_step, PlantTime start_ms) {
    for (const QueueLimit& limit : route.queue_limits) {
      if (limit.from_step != from_step) continue;
      const PlantTime passage_ms = queues.passage_ms(book, route, limit);
      const PlantTime slack_ms = std::max<PlantTime>(
          0, (limit.limit_ms * limits::kQueueTimeWarnedPercent / 100) - passage_ms);
      const PlantTime end_ms = start_ms + job_time(book, book.model.recipe_at(route, from_step));
      PlantTime arrival_ms = end_ms + passage_ms;
      for (std::uint16_t step = limit.to_step; step > from_step; --step) {
        if (step < limit.to_step) arrival_ms -= book.model.work_at(route, step);
        const auto visit = std::ranges::find(visits, step, &ZoneVisit::step);
        if (visit == visits.end()) continue;
        visit->arrival_ms = std::max({visit->arrival_ms, arrival_ms, end_ms});
        visit->slack_ms = std::min(visit->slack_ms, slack_ms);
      }
    }
  };
  if (!visits.empty()) start_limits(lot.step, book.now_ms);
  for (const ZoneVisit& visit : visits) start_limits(visit.step, visit.arrival_ms);
  return visits;
}

/// Finds what will keep a tool from one step of a zone although no operator has to act yet.
class OutageForecast {
 public:
  OutageForecast(const Book& book, const Queues& queues, const Lot& lot, const ZoneVisit& visit)
      : book_(book), lot_(lot), visit_(visit), recipe_(book.route_of(lot).steps[visit.step - 1U]) {
    // A lot that was admitted is part of the load, and must not wait for the lots behind it.
    if (lot.order != 0 || !lot.timers.empty()) return;
    loads_ = &queues.zone_loads().of_family(book.model.recipes[recipe_].family);
    for (const auto& [recipe, load] : *loads_) queue_ms_ += load.lots * queues.work_share(recipe);
  }

  /// Returns the reason, or an empty string if the tool will be available in time.
  std::string find(const BookStation& tool) const {
    if (tool.condition == Condition::kMaintenance) return tool.name + " reports maintenance";
    // A tool may be switched off during a PM. That raises no alarm, but it may not come back.
    if (tool.condition == Condition::kSilent) return tool.name + " does not respond";
    if (tool.paused_until_ms > book_.now_ms && is_too_late(tool.paused_until_ms)) {
      return fmt::format("{} could not start a job (retry at {})", tool.name,
                         format_book_time(book_, tool.paused_until_ms));
    }
    std::string reason = find_pm(tool);
    return reason.empty() ? find_resist_gap(tool) : reason;
  }

 private:
  bool is_too_late(PlantTime available_ms) const {
    return available_ms + queue_ms_ - visit_.arrival_ms > visit_.slack_ms;
  }

  std::string find_pm(const BookStation& tool) const {
    const std::vector<stations::PmPlan>& plans = book_.family_of(tool).pm_plans;
    if (plans.empty()) return {};
    PlantTime free_ms = book_.now_ms;
    const stations::PmPlan* const running = running_pm(book_, tool);
    if (running != nullptr) {
      free_ms = *tool.pm.started_ms + running->length_ms;
      if (is_too_late(free_ms)) {
        return fmt::format("{} is in PM {} until {}", tool.name, running->name,
                           format_book_time(book_, free_ms));
      }
    } else if (tool.order != 0 && tool.order != lot_.order) {
      const Order& job = book_.orders.at(tool.order);
      const stations::Recipe& recipe = book_.recipe_of(book_.active.at(job.lots.front()));
      free_ms = std::max(free_ms, job.created_ms + job_time(book_, recipe));
    }
    for (const stations::PmPlan& plan : plans) {
      const PmCounter* const counter = find_pm_counter(tool, plan);
      if (&plan == running || counter == nullptr) continue;
      const bool is_due =
          plan.name == tool.pm.due_plan || counter->due <= pm_meter(book_, tool, plan.by_wafers);
      if (!is_due && !will_be_due(tool, plan, *counter)) continue;
      if (!is_due && !plan.by_wafers) free_ms = std::max(free_ms, counter->due);
      free_ms += plan.length_ms;
      if (!plan.needs_sign_off && !is_too_late(free_ms)) continue;
      return fmt::format("{} {} due for PM {}", tool.name, is_due ? "is" : "will be", plan.name);
    }
    return {};
  }

  /// Returns true if the PM will become due before the lot's turn.
  bool will_be_due(const BookStation& tool, const stations::PmPlan& plan,
                   const PmCounter& counter) const {
    if (!plan.by_wafers) {
      // If the lot's way is longer than the period, no start time avoids the PM.
      return plan.period > visit_.arrival_ms - book_.now_ms &&
             counter.due <= visit_.arrival_ms + queue_ms_;
    }
    if (loads_ == nullptr) return false;
    const std::int64_t left = counter.due - tool.pm.wafers;
    std::int64_t ahead = 0;
    for (const auto& [recipe, load] : *loads_) {
      if (is_qualified(tool, book_.model.recipes[recipe])) ahead += load.wafers;
    }
    // The other tools take an equal share of the lots ahead, until their own PM is due.
    constexpr auto kLot = static_cast<std::int64_t>(limits::kWafersPerLot);
    for (const std::size_t index : book_.stations.of_family(tool.family)) {
      if (ahead < left) break;
      const BookStation& other = book_.stations[index];
      const PmCounter* const its = find_pm_counter(other, plan);
      if (&other == &tool || its == nullptr || !other.is_in_service()) continue;
      if (!is_qualified(other, book_.model.recipes[recipe_])) continue;
      const std::int64_t share = std::clamp<std::int64_t>(its->due - other.pm.wafers, 0, left);
      ahead -= (share + kLot - 1) / kLot * kLot;
    }
    return ahead >= left;
  }

  std::string find_resist_gap(const BookStation& tool) const {
    const stations::Resist* const resist = resist_of(book_, recipe_);
    if (resist == nullptr) return {};
    for (const auto& [name, bottle] : book_.bottles) {
      if (bottle.station != tool.name) continue;
      const bool is_cold = bottle.warm_ms > book_.now_ms && is_too_late(bottle.warm_ms);
      const bool expires = bottle.expires_ms != 0 && bottle.expires_ms <= visit_.arrival_ms;
      if (!is_cold && !expires &&
          will_be_usable(book_, bottle, tool, *resist, lot_.wafers.size())) {
        return {};
      }
    }
    return fmt::format("the {} at {} will be cold or expired", resist->name, tool.name);
  }

  const Book& book_;
  const Lot& lot_;
  ZoneVisit visit_;
  std::size_t recipe_;
  const ZoneLoads::ByRecipe* loads_ = nullptr;  ///< The lots ahead; null if they do not count.
  PlantTime queue_ms_ = 0;                      ///< Time that the lots ahead need at the family.
};

/// Returns why the lot could not start the step in time, or an empty string.
std::string visit_obstacle(const Book& book, const Queues& queues, const stations::Route& route,
                           const Lot& lot, const ZoneVisit& visit) {
  if (const auto stall = find_step_stall(book, lot, visit.step)) return stall->cause;
  const std::size_t family = book.model.recipe_at(route, visit.step).family;
  const std::string& area = book.model.area_at(route, visit.step);
  if (queues.places().is_cut_off(family)) return stocker_outage_text(*stocker_at(book, area));
  if (const auto stall = find_stocker_stall(book, queues, area)) return stall->cause;
  const OutageForecast forecast(book, queues, lot, visit);
  std::string first_reason;
  for (const std::size_t index : book.stations.of_family(family)) {
    const BookStation& tool = book.stations[index];
    if (!may_visit(book, tool, lot, visit.step)) continue;
    if (find_tool_stall(book, tool, lot, visit.step)) continue;
    std::string reason = forecast.find(tool);
    if (reason.empty()) return {};
    if (first_reason.empty()) first_reason = std::move(reason);
  }
  return first_reason;
}

}  // namespace

bool may_enter(const Book& book, const Queues& queues, const Lot& lot) {
  return may_begin_limits(book, queues, book.route_of(lot), lot.step) &&
         queues.is_gate_open(book, lot);
}

bool may_enter(const Book& book, const Queues& queues, const WaitingLot& lot) {
  return !lot.starts_queue_timer || (may_begin_limits(book, queues, *lot.stream->route, lot.step) &&
                                     queues.is_gate_open(book, *lot.lot));
}

std::optional<ZoneObstacle> find_zone_obstacle(const Book& book, const Queues& queues,
                                               const Lot& lot) {
  if (!book.rules().has(feature::kBlockedZones)) return std::nullopt;
  const stations::Route& route = book.route_of(lot);
  const std::vector<ZoneVisit> visits = plan_visits(book, queues, route, lot);
  if (visits.empty()) return std::nullopt;
  for (const ZoneVisit& visit : visits) {
    std::string reason = visit_obstacle(book, queues, route, lot, visit);
    if (!reason.empty()) return ZoneObstacle{visit.step, std::move(reason)};
  }
  const std::optional<Stall> transport = find_transport_stall(book);
  if (!transport) return std::nullopt;
  return ZoneObstacle{visits.front().step, transport->cause};
}

bool waits_for_blocked_zone(const Book& book, const Queues& queues, const BookStation& station) {
  return std::ranges::any_of(queues.waiting(station.family), [&](const WaitingLot& lot) {
    return is_zone_blocked(book, queues, lot);
  });
}

}  // namespace cohort::services::dispatch

#include "services/plant_book/rules/tool_usage.h"

#include <fmt/ranges.h>

#include <algorithm>
#include <ranges>
#include <utility>

#include "platform/base/feature_table.h"
#include "platform/base/instrument.h"
#include "services/plant_book/rules/permits.h"
#include "services/plant_book/rules/station_states.h"
#include "services/plant_book/rules/working_time.h"
#include "services/plant_book/state/pm_schedule.h"

namespace cohort::services::dispatch {

void record_track_in(const Book& book, BookStation& tool, const Order& order) {
  if (order.kind != OrderKind::kStep || !book.rules().has(feature::kProcessRules)) return;
  const stations::Family& family = book.family_of(tool);
  const stations::Recipe& recipe = book.recipe_of(book.active.at(order.lots.front()));
  if (!recipe.setup.empty() && recipe.setup != tool.tooling.setup) {
    tool.tooling.setup = recipe.setup;
    tool.lots_to_run = family.setup_table.min_run_lots;
  }
  if (tool.lots_to_run > 0) --tool.lots_to_run;
  tool.cascade_from_ms = 0;
  if (recipe.cascade_ms > 0 && order.supplies.reticle.empty()) {
    tool.cascade_from_ms =
        book.now_ms + (COHORT_MUTANT("cascade_too_early") ? 1 : recipe.cascade_ms);
  }
  if (family.pm_plans.empty()) return;
  for (const std::string& id : order.lots) tool.pm.wafers += std::ssize(book.active.at(id).wafers);
}

const Order* overlapping_job(const Book& book, const BookStation& tool, std::uint64_t order) {
  if (tool.next_order == 0) return nullptr;
  const Order& other = book.orders.at(order == tool.order ? tool.next_order : tool.order);
  return other.started ? &other : nullptr;
}

PlantTime elapsed_job_time(const Book& book, const Order& order) {
  if (!order.started) return 0;
  PlantTime from_ms = std::max(order.created_ms, order.start.earliest_ms);
  PlantTime to_ms = book.now_ms;
  if (order.kind == OrderKind::kStep && !order.lots.empty()) {
    const auto open = book.manual.open_steps.find(order.lots.front());
    const bool is_open = open != book.manual.open_steps.end();
    from_ms = is_open ? open->second.started_ms : book.active.at(order.lots.front()).since_ms;
    if (is_open) to_ms = open->second.ended_ms.value_or(to_ms);
  }
  return std::max<PlantTime>(0, to_ms - from_ms);
}

void record_aborted_job(Change& change, const Order& order) {
  Book& book = change.book;
  if (!book.rules().has(feature::kCompleteHistory) || COHORT_MUTANT("failed_job_not_busy")) return;
  BookStation& tool = book.stations.edit(change.queues.candidates().station_with(order.id));
  // The overlap is counted when the other job ends.
  const Order* const other = overlapping_job(book, tool, order.id);
  const PlantTime overlap_ms = other == nullptr ? 0 : elapsed_job_time(book, *other);
  const PlantTime elapsed_ms = elapsed_job_time(book, order);
  add_busy_time(book, tool, book.now_ms - elapsed_ms,
                std::max<PlantTime>(0, elapsed_ms - overlap_ms));
}

void release_station(const Book& book, BookStation& station, std::uint64_t order) {
  if (overlapping_job(book, station, order) == nullptr) station.cascade_from_ms = 0;
  if (station.order == order) station.order = station.next_order;
  station.next_order = 0;
}

void advance_tools(Change& change) {
  Book& book = change.book;
  change.queues.update(book);
  std::set<std::size_t> changed_families;
  for (const std::size_t index : change.queues.due_tools(book.now_ms)) {
    BookStation& tool = book.stations.edit(index);  // The edit makes the tool a candidate.
    const auto event_ms = next_pm_event(book, tool);
    if (!event_ms || *event_ms > book.now_ms) continue;
    const std::optional<PlantTime> started_ms = tool.pm.started_ms;
    const std::string due_plan = tool.pm.due_plan;
    advance_pm(book, tool);
    const bool is_renamed =
        started_ms && tool.pm.due_plan != due_plan && book.rules().has(feature::kLastPm);
    const bool has_new_state = tool.pm.started_ms != started_ms || is_renamed;
    if (has_new_state) update_equipment_state(book, tool, book.now_ms, false);
    if (has_new_state) changed_families.insert(tool.family);
    change.queues.on_state_changed(book, index);
  }
  if (changed_families.empty()) return;
  recall_blocked_orders(change, changed_families);
  advance_tools(change);  // A recall can empty another tool whose PM is due.
}

Result<void> carry_out(Change& change, const CompletePm& complete) {
  Book& book = change.book;
  if (auto reason = check_reason(book, complete.reason); !reason) return reason;
  const auto entries = book.stations.named(complete.station);
  if (entries.empty())
    return invalid(cause::kStationUnknown, "station '{}' is unknown", complete.station);
  BookStation& tool = book.stations.edit(entries.front());
  const auto& plans = book.family_of(tool).pm_plans;
  if (plans.empty())
    return invalid(cause::kPmPlanUnknown, "{} has no PM plans in the plant file", tool.name);
  const auto plan = std::ranges::find(plans, complete.plan, &stations::PmPlan::name);
  if (plan == plans.end()) {
    const auto names = plans | std::views::transform(&stations::PmPlan::name);
    return invalid(cause::kPmPlanUnknown, "{} has no PM plan '{}'; allowed: {}", tool.name,
                   complete.plan, fmt::join(names.begin(), names.end(), ", "));
  }
  if (tool.order != 0) {
    return refused(cause::kStationBusy,
                   "cannot sign off a PM while {} has job {}; wait until the tool is empty",
                   tool.name, tool.order);
  }
  restart_pm_period(book, tool, *plan);
  update_equipment_state(book, tool, book.now_ms, false);
  change.queues.on_state_changed(book, entries.front());
  return {};
}

}  // namespace cohort::services::dispatch

#include "services/dispatch/book/pm_schedule.h"

#include <algorithm>
#include <utility>

#include "platform/base/instrument.h"

namespace cohort::services::dispatch {
namespace {

using stations::PmPlan;

/// Returns the current value of the quantity that a plan or counter counts.
std::int64_t pm_meter(const Book& book, const BookStation& tool, bool by_wafers) {
  return by_wafers ? tool.pm.wafers : book.now_ms;
}

/// Returns the latest possible due value. A counter exceeds it only if its plan was shortened.
std::int64_t max_pm_due(const Book& book, const BookStation& tool, const PmPlan& plan) {
  return pm_meter(book, tool, plan.by_wafers) + plan.first + plan.period;
}

bool is_counter_of(const PmCounter& counter, const PmPlan& plan) {
  return counter.plan == plan.name && counter.by_wafers == plan.by_wafers;
}

bool has_current_counters(const Book& book, const BookStation& tool) {
  return std::ranges::equal(tool.pm.counters, book.family_of(tool).pm_plans,
                            [&](const PmCounter& counter, const PmPlan& plan) {
                              return is_counter_of(counter, plan) &&
                                     counter.due <= max_pm_due(book, tool, plan);
                            });
}

std::int64_t first_pm_due(const Book& book, const BookStation& tool, const PmPlan& plan) {
  const auto family = book.stations.of_family(tool.family);
  const auto position =
      std::ranges::lower_bound(family, book.stations.named(tool.name).front()) - family.begin();
  return pm_meter(book, tool, plan.by_wafers) + plan.first +
         (position * plan.period / std::ssize(family));
}

void clear_due_pm(PmState& pm) {
  pm.due_plan.clear();
  pm.started_ms.reset();
}

void adopt_plans(const Book& book, BookStation& tool) {
  if (has_current_counters(book, tool)) return;
  const std::vector<PmCounter> known = std::exchange(tool.pm.counters, {});
  bool has_due_plan = false;
  for (const PmPlan& plan : book.family_of(tool).pm_plans) {
    const auto kept = std::ranges::find_if(
        known, [&plan](const PmCounter& counter) { return is_counter_of(counter, plan); });
    const std::int64_t due = kept == known.end()
                                 ? first_pm_due(book, tool, plan)
                                 : std::min(kept->due, max_pm_due(book, tool, plan));
    tool.pm.counters.push_back({plan.name, plan.by_wafers, due});
    if (plan.name == tool.pm.due_plan) has_due_plan = true;
  }
  if (!has_due_plan) clear_due_pm(tool.pm);
}

PmCounter& counter_of(BookStation& tool, const PmPlan& plan) {
  return *std::ranges::find(tool.pm.counters, plan.name, &PmCounter::plan);
}

/// A PM waits for a failed or silent tool, so that it does not hide the outage and its alarms.
bool can_start_pm(const BookStation& tool) {
  return !tool.pm.due_plan.empty() && !tool.pm.started_ms && tool.order == 0 &&
         tool.condition != Condition::kFailed && tool.condition != Condition::kSilent;
}

}  // namespace

const PmPlan* running_pm(const Book& book, const BookStation& tool) {
  if (!tool.pm.started_ms) return nullptr;
  const auto& plans = book.family_of(tool).pm_plans;
  const auto found = std::ranges::find(plans, tool.pm.due_plan, &PmPlan::name);
  return found == plans.end() ? nullptr : &*found;
}

std::optional<PlantTime> next_pm_event(const Book& book, const BookStation& tool) {
  if (!has_current_counters(book, tool) || can_start_pm(tool)) return book.now_ms;
  if (const PmPlan* const plan = running_pm(book, tool); plan != nullptr && !plan->needs_sign_off) {
    return *tool.pm.started_ms + plan->length_ms;
  }
  if (!tool.pm.due_plan.empty() || COHORT_MUTANT("pm_ignored")) return std::nullopt;
  std::optional<PlantTime> next;
  for (const PmCounter& counter : tool.pm.counters) {
    if (counter.by_wafers && counter.due <= tool.pm.wafers) return book.now_ms;
    if (!counter.by_wafers) next = std::min(counter.due, next.value_or(counter.due));
  }
  return next;
}

void advance_pm(const Book& book, BookStation& tool) {
  adopt_plans(book, tool);
  PmState& pm = tool.pm;
  const PmPlan* const plan = running_pm(book, tool);
  if (plan != nullptr && !plan->needs_sign_off && book.now_ms >= *pm.started_ms + plan->length_ms) {
    // One PM covers all periods that have passed, for example while the plant was stopped.
    std::int64_t& due = counter_of(tool, *plan).due;
    const std::int64_t overdue = pm_meter(book, tool, plan->by_wafers) - due;
    if (overdue >= 0) due += (overdue / plan->period + 1) * plan->period;
    clear_due_pm(pm);
  }
  for (const PmCounter& counter : pm.counters) {
    const bool is_due = counter.due <= pm_meter(book, tool, counter.by_wafers);
    if (is_due && pm.due_plan.empty()) pm.due_plan = counter.plan;
  }
  if (can_start_pm(tool)) pm.started_ms = book.now_ms;
}

void restart_pm_period(const Book& book, BookStation& tool, const PmPlan& plan) {
  adopt_plans(book, tool);
  counter_of(tool, plan).due = pm_meter(book, tool, plan.by_wafers) + plan.period;
  if (tool.pm.due_plan == plan.name) clear_due_pm(tool.pm);
}

}  // namespace cohort::services::dispatch

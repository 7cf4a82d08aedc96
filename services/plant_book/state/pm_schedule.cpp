#include "services/plant_book/state/pm_schedule.h"

#include <fmt/format.h>

#include <algorithm>

#include "platform/base/feature_table.h"
#include "platform/base/instrument.h"
#include "services/plant_book/state/level4_pm.h"

namespace cohort::services::dispatch {
namespace {

using stations::PmPlan;

PmOrigin current_meters(const Book& book, const BookStation& tool, bool is_pm) {
  return {book.now_ms, tool.pm.wafers, is_pm};
}

std::int64_t& meter_of(PmOrigin& origin, bool by_wafers) {
  return by_wafers ? origin.wafers : origin.at_ms;
}

std::int64_t due_value(const Book& book, const BookStation& tool, const PmPlan& plan,
                       PmOrigin origin) {
  return meter_of(origin, plan.by_wafers) +
         (origin.is_pm ? plan.period : first_pm_interval(book, tool, plan));
}

/// Reconstructs the origin of a level-4 counter, such that its due value stays the same.
PmOrigin infer_origin(const Book& book, const BookStation& tool, const PmPlan& plan,
                      const PmCounter& counter) {
  const std::int64_t first = first_pm_interval(book, tool, plan);
  const bool is_first = counter.due - plan.period > pm_meter(book, tool, counter.by_wafers) ||
                        (counter.by_wafers && counter.due == first);
  PmOrigin origin = current_meters(book, tool, !is_first);
  meter_of(origin, counter.by_wafers) = counter.due - (is_first ? first : plan.period);
  return origin;
}

/// Returns, for each plan, the counter that it continues, or null for a new plan. If one edit
/// removes a name and adds another with the same unit, the plan counts as renamed.
std::vector<const PmCounter*> match_counters(const Book& book, const BookStation& tool,
                                             const std::vector<PmPlan>& plans) {
  std::vector<const PmCounter*> matches(plans.size());
  const auto match_by = [&](const auto& is_match) {
    for (std::size_t i = 0; i < plans.size(); ++i) {
      for (const PmCounter& counter : tool.pm.counters) {
        if (matches[i] != nullptr || !is_match(counter, plans[i])) continue;
        if (std::ranges::find(matches, &counter) == matches.end()) matches[i] = &counter;
      }
    }
  };
  const auto has_unit = [](const PmCounter& counter, const PmPlan& plan) {
    return counter.by_wafers == plan.by_wafers;
  };
  match_by([](const PmCounter& counter, const PmPlan& plan) { return counter.plan == plan.name; });
  // Among several candidates, an unchanged schedule identifies the renamed plan.
  match_by([&](const PmCounter& counter, const PmPlan& plan) {
    return has_unit(counter, plan) && counter.origin &&
           counter.due == due_value(book, tool, plan, *counter.origin);
  });
  match_by(has_unit);
  return matches;
}

void clear_due_pm(PmState& pm) {
  pm.due_plan.clear();
  pm.started_ms.reset();
}

/// Returns the tool's PM state under the current plans.
PmState current_pm_state(const Book& book, const BookStation& tool) {
  const std::vector<PmPlan>& plans = book.family_of(tool).pm_plans;
  PmState pm{tool.pm.wafers, {}, tool.pm.due_plan, tool.pm.started_ms};
  if (book.rules().has(feature::kLastPm)) {
    const std::vector<const PmCounter*> matches = match_counters(book, tool, plans);
    for (std::size_t i = 0; i < plans.size(); ++i) {
      const PmPlan& plan = plans[i];
      PmOrigin origin = current_meters(book, tool, false);
      if (const PmCounter* const known = matches[i]) {
        origin = known->origin ? *known->origin : infer_origin(book, tool, plan, *known);
        if (known->plan == tool.pm.due_plan) pm.due_plan = plan.name;
      }
      pm.counters.push_back(
          {plan.name, plan.by_wafers, due_value(book, tool, plan, origin), origin});
    }
  } else {
    pm.counters = level4::current_pm_counters(book, tool);
  }
  if (std::ranges::find(plans, pm.due_plan, &PmPlan::name) == plans.end()) clear_due_pm(pm);
  return pm;
}

bool has_current_counters(const Book& book, const BookStation& tool) {
  if (tool.pm.counters.empty()) return book.family_of(tool).pm_plans.empty();
  return tool.pm.counters == current_pm_state(book, tool).counters;
}

void adopt_plans(const Book& book, BookStation& tool) {
  tool.pm = current_pm_state(book, tool);
}

PmCounter& counter_of(BookStation& tool, const PmPlan& plan) {
  return *std::ranges::find(tool.pm.counters, plan.name, &PmCounter::plan);
}

/// Records a PM that counts as done at the given value of the plan's meter.
void record_pm(const Book& book, BookStation& tool, const PmPlan& plan, std::int64_t meter) {
  PmCounter& counter = counter_of(tool, plan);
  counter.due = meter + plan.period;
  if (!book.rules().has(feature::kLastPm)) return;
  counter.origin = current_meters(book, tool, true);
  meter_of(*counter.origin, plan.by_wafers) = meter;
}

/// A PM waits for a failed or silent tool, so that it does not hide the outage and its alarms.
bool can_start_pm(const BookStation& tool) {
  return !tool.pm.due_plan.empty() && !tool.pm.started_ms && tool.order == 0 &&
         tool.condition != Condition::kFailed && tool.condition != Condition::kSilent;
}

void add_lifted_pms(const Book& book, const BookStation& tool, const std::vector<PmPlan>& plans,
                    std::vector<std::string>& lifted) {
  const std::vector<const PmCounter*> matches = match_counters(book, tool, plans);
  for (const PmPlan& plan : book.family_of(tool).pm_plans) {
    const PmCounter* const counter = find_pm_counter(tool, plan);
    if (counter == nullptr) continue;
    const bool is_current = plan.name == tool.pm.due_plan;
    if (!is_current && counter->due > pm_meter(book, tool, plan.by_wafers)) continue;
    const std::string name =
        fmt::format("the {} PM {} of {}", is_current && tool.pm.started_ms ? "open" : "due",
                    plan.name, tool.name);
    const auto match = std::ranges::find(matches, counter);
    if (match == matches.end()) {
      lifted.push_back(name);
    } else if (plan.needs_sign_off &&
               !plans[static_cast<std::size_t>(match - matches.begin())].needs_sign_off) {
      lifted.push_back("the sign-off of " + name);
    }
  }
}

}  // namespace

std::int64_t pm_meter(const Book& book, const BookStation& tool, bool by_wafers) {
  return by_wafers ? tool.pm.wafers : book.now_ms;
}

std::int64_t first_pm_interval(const Book& book, const BookStation& tool, const PmPlan& plan) {
  const auto family = book.stations.of_family(tool.family);
  const auto position =
      std::ranges::lower_bound(family, book.stations.named(tool.name).front()) - family.begin();
  return plan.first + (position * plan.period / std::ssize(family));
}

const PmCounter* find_pm_counter(const BookStation& tool, const PmPlan& plan) {
  const auto found = std::ranges::find(tool.pm.counters, plan.name, &PmCounter::plan);
  return found == tool.pm.counters.end() || found->by_wafers != plan.by_wafers ? nullptr : &*found;
}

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
    const PmCounter& counter = counter_of(tool, *plan);
    const std::int64_t meter = pm_meter(book, tool, plan->by_wafers);
    if (meter >= counter.due) {
      record_pm(book, tool, *plan, meter - ((meter - counter.due) % plan->period));
    } else if (counter.origin) {
      record_pm(book, tool, *plan, meter);  // The period was extended during the PM.
    }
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
  record_pm(book, tool, plan, pm_meter(book, tool, plan.by_wafers));
  if (tool.pm.due_plan == plan.name) clear_due_pm(tool.pm);
}

std::vector<std::string> lifted_pm_restrictions(const Book& book,
                                                const stations::PlantModel& model) {
  std::vector<std::string> lifted;
  if (!book.rules().has(feature::kLastPm)) return lifted;
  for (const stations::Station& station : model.stations) {
    const BookStation* const tool = book.station(station.name);
    if (tool != nullptr) add_lifted_pms(book, *tool, model.family_of(station).pm_plans, lifted);
  }
  return lifted;
}

}  // namespace cohort::services::dispatch

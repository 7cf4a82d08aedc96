#include "services/plant_book/rules/derived_rules.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <optional>
#include <utility>

#include "platform/base/feature_table.h"
#include "platform/base/instrument.h"
#include "services/plant_book/state/book_time.h"
#include "services/plant_book/state/wafer_groups.h"
#include "services/plant_book/types/limits.h"

namespace cohort::services::dispatch {
namespace {

using stations::QueueLimit;
using stations::Route;

/// Returns the time from which a limit runs for some wafers, unless they have not run its first
/// step or have been held for it.
std::optional<PlantTime> start_of_limit(const QueueLimit& limit, const WaferPast& past) {
  if (!past.completed.contains(limit.from_step)) return std::nullopt;
  const Visit* const visit = find_visit(past, limit.from_step);
  // A forgotten visit counts from the earliest possible time, so it never excuses a violation.
  const PlantTime start_ms = visit == nullptr ? 0 : visit->completed_ms;
  const bool was_held = std::ranges::any_of(past.violations, [&](const HeldViolation& held) {
    return held.from_step == limit.from_step && held.to_step == limit.to_step &&
           start_ms + limit.limit_ms <= held.until_ms;
  });
  return was_held ? std::nullopt : std::optional(start_ms);
}

/// Returns the timers of the zones that the lot is in. The oldest wafers set each deadline.
std::vector<QueueTimer> derive_timers(const std::vector<QueueLimit>& known, const Lot& lot) {
  std::vector<QueueTimer> timers;
  for (const QueueLimit& limit : known) {
    if (!is_in_zone(limit, lot.step)) continue;
    std::optional<PlantTime> first_ms;
    for (const WaferGroup& group : lot.groups) {
      const std::optional<PlantTime> start_ms = start_of_limit(limit, group.past);
      if (start_ms && (!first_ms || *start_ms < *first_ms)) first_ms = start_ms;
    }
    if (!first_ms) continue;
    timers.push_back({limit.from_step, limit.to_step, *first_ms + limit.limit_ms,
                      *first_ms + (limit.limit_ms * limits::kQueueTimeWarnedPercent / 100)});
  }
  return timers;
}

/// The required tool of a lot whose wafers need different ones. No tool can have this name, so the
/// lot waits for a person.
constexpr const char* kSeveralTools = "(several tools)";

void require_tool(DerivedRules& rules, std::uint16_t step, const std::string& tool) {
  if (tool.empty()) return;
  const auto [known, is_new] = rules.dedications.try_emplace(step, tool);
  if (!is_new && known->second != tool) known->second = kSeveralTools;
}

void derive_tools(const Route& route, std::uint16_t next_step, const WaferGroup& group,
                  DerivedRules& rules) {
  const auto& overrides = group.overrides.dedications;
  for (const auto& [step, tool] : overrides) require_tool(rules, step, tool);
  for (const auto& [step, rule] : route.step_rules) {
    // A source step that is still ahead will choose the tool again.
    if (rule.same_tool_as == 0 || rule.same_tool_as >= next_step || overrides.contains(step))
      continue;
    const Visit* const visit = find_visit(group.past, rule.same_tool_as);
    if (visit != nullptr) require_tool(rules, step, visit->station);
  }
}

std::string format_timer(const QueueTimer& timer) {
  return fmt::format("the queue-time limit from step {} to step {}", timer.from_step,
                     timer.to_step);
}

std::string format_dedication(std::uint16_t step, const std::string& tool) {
  return fmt::format("the dedication of step {} to {}", step, tool);
}

/// Returns true if the lot's wait would end although it does not go back to repeat its step.
bool loses_wait(const Book& book, const Lot& lot, const Route& route, const Lot& moved,
                const std::vector<std::uint16_t>& matches) {
  const auto waits = [&route](const WaferGroup& group) {
    return total_wait(route, group.past) > 0;
  };
  if (lot.flow.wait_until_ms <= book.now_ms || std::ranges::any_of(moved.groups, waits))
    return false;
  return std::ranges::any_of(lot.groups, [&](const WaferGroup& group) {
    return std::ranges::any_of(group.past.passed, [&](std::uint16_t step) {
      const bool is_repeated = step < lot.step && matches[step] >= moved.step;
      return book.route_of(lot).rule_at(step).wait_after_ms > 0 && !is_repeated;
    });
  });
}

}  // namespace

DerivedRules derive_rules(const Route& route, const Lot& lot, PlantTime now_ms) {
  DerivedRules rules;
  rules.timers = derive_timers(route.queue_limits, lot);
  rules.counted_timers = derive_timers(route.counted_limits, lot);
  for (QueueTimer& timer : rules.counted_timers) timer.warn_ms = 0;
  // An edit must not revive the wait before a step whose job is open or unresolved.
  const bool has_job = !lot.job.recipe.empty();
  for (const WaferGroup& group : lot.groups) {
    const PlantTime wait_ms =
        has_job || COHORT_MUTANT("timed_wait_ignored") ? 0 : total_wait(route, group.past);
    if (wait_ms > 0 && group.past.idle_since_ms + wait_ms > now_ms) {
      rules.wait_until_ms = std::max(rules.wait_until_ms, group.past.idle_since_ms + wait_ms);
    }
    derive_tools(route, lot.step, group, rules);
    for (const auto& [step, count] : group.past.reworks) {
      rules.reworks[step] = std::max(rules.reworks[step], count);
    }
  }
  return rules;
}

void update_rules(const Book& book, Lot& lot) {
  if (!book.rules().has(feature::kDerivedRules)) return;
  const Route& route = book.route_of(lot);
  compact_groups(route, lot, book.now_ms);
  DerivedRules rules = derive_rules(route, lot, book.now_ms);
  lot.timers = std::move(rules.timers);
  lot.flow.counted_timers = std::move(rules.counted_timers);
  lot.flow.wait_until_ms = rules.wait_until_ms;
  lot.flow.dedications = std::move(rules.dedications);
  lot.flow.reworks = std::move(rules.reworks);
}

std::uint16_t first_remaining_step(const Route& route, const Lot& lot) {
  const std::uint16_t inspection = route.rework_origin(lot.step);
  return inspection == 0 ? lot.step : route.rule_at(inspection).rework.to_step;
}

std::string format_restrictions(const Book& book, const Lot& lot) {
  std::vector<std::string> parts;
  parts.reserve(lot.timers.size());
  for (const QueueTimer& timer : lot.timers) {
    parts.push_back(
        fmt::format("{} until {}", format_timer(timer), format_book_time(book, timer.until_ms)));
  }
  if (lot.flow.wait_until_ms != 0) {
    parts.push_back("the wait until " + format_book_time(book, lot.flow.wait_until_ms));
  }
  for (const auto& [step, tool] : lot.flow.dedications) {
    if (step >= lot.step) parts.push_back(format_dedication(step, tool));
  }
  return parts.empty() ? "none" : fmt::format("{}", fmt::join(parts, ", "));
}

std::vector<std::string> lifted_restrictions(const Book& book, const Lot& lot, const Route& route) {
  return lifted_restrictions(book, lot, route, lot, stations::same_steps(route));
}

std::vector<std::string> lifted_restrictions(const Book& book, const Lot& lot, const Route& route,
                                             const Lot& moved,
                                             const std::vector<std::uint16_t>& matches,
                                             bool may_leave_zones) {
  std::vector<std::string> lifted;
  if (!book.rules().has(feature::kDerivedRules)) return lifted;
  const DerivedRules after = derive_rules(route, moved, book.now_ms);
  for (const QueueTimer& timer : lot.timers) {
    const std::uint16_t from = matches[timer.from_step];
    const std::uint16_t to = matches[timer.to_step];
    const bool leaves_zone =
        may_leave_zones && (from >= moved.step || (to != 0 && to < moved.step));
    const bool is_kept = std::ranges::any_of(after.timers, [from, to](const QueueTimer& kept) {
      return kept.from_step == from && kept.to_step == to;
    });
    if (!leaves_zone && !is_kept) lifted.push_back(format_timer(timer));
  }
  if (loses_wait(book, lot, route, moved, matches)) {
    lifted.push_back(fmt::format("the timed wait before step {}", lot.step));
  }
  const std::uint16_t first = first_remaining_step(book.route_of(lot), lot);
  const std::uint16_t moved_first = first_remaining_step(route, moved);
  for (const auto& [step, tool] : lot.flow.dedications) {
    if (step < first || matches[step] < moved_first) continue;
    const auto kept = after.dedications.find(matches[step]);
    const bool repeats_source = route.rule_at(matches[step]).same_tool_as >= moved_first;
    if (kept == after.dedications.end() ? !repeats_source : kept->second != tool) {
      lifted.push_back(format_dedication(step, tool));
    }
  }
  return lifted;
}

}  // namespace cohort::services::dispatch

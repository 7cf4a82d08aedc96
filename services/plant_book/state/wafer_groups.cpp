#include "services/plant_book/state/wafer_groups.h"

#include <algorithm>
#include <cstddef>
#include <map>
#include <ranges>
#include <utility>

#include "platform/base/instrument.h"
#include "services/plant_book/types/limits.h"
#include "stations/model/lot_draws.h"

namespace cohort::services::dispatch {
namespace {

using StepMatches = std::vector<std::uint16_t>;

std::uint32_t slot_bit(const Wafer& wafer) {
  return std::uint32_t{1} << wafer.slot;
}

std::uint32_t occupied_slots(const Lot& lot) {
  std::uint32_t slots = 0;
  for (const Wafer& wafer : lot.wafers) slots |= slot_bit(wafer);
  return slots;
}

void renumber_list(std::vector<std::uint16_t>& steps, const StepMatches& matches) {
  for (std::uint16_t& step : steps) step = matches[step];
  std::erase(steps, 0);
  std::ranges::sort(steps);
}

template <typename Value>
void renumber_keys(std::map<std::uint16_t, Value>& values, const StepMatches& matches) {
  for (auto& [step, value] : std::exchange(values, {})) {
    if (matches[step] != 0) values.emplace(matches[step], std::move(value));
  }
}

/// Returns the steps whose visits the route's rules can still need. The start of a limit that has
/// expired is not among them: derive_rules() takes a forgotten visit to be long ago.
StepSet needed_visits(const stations::Route& route, std::uint16_t next_step, const WaferPast& past,
                      PlantTime now_ms) {
  StepSet needed;
  for (const auto& [step, rule] : route.step_rules) {
    if (rule.same_tool_as != 0) needed.insert(rule.same_tool_as);
  }
  for (const auto* const list : {&route.queue_limits, &route.counted_limits}) {
    for (const stations::QueueLimit& limit : *list) {
      if (!past.completed.contains(limit.from_step)) continue;
      const Visit* const visit = find_visit(past, limit.from_step);
      if (visit == nullptr) continue;
      if (next_step <= limit.to_step || visit->completed_ms + limit.limit_ms >= now_ms) {
        needed.insert(limit.from_step);
      }
    }
  }
  return needed;
}

void forget_visits(const stations::Route& route, std::uint16_t next_step, WaferPast& past,
                   PlantTime now_ms) {
  if (past.visits.size() <= limits::kRecentVisits) return;
  const StepSet needed = needed_visits(route, next_step, past, now_ms);
  const auto recent = past.visits.end() - static_cast<std::ptrdiff_t>(limits::kRecentVisits);
  const auto is_unused = [&needed](const Visit& visit) { return !needed.contains(visit.step); };
  past.visits.erase(std::remove_if(past.visits.begin(), recent, is_unused), recent);
}

}  // namespace

const Visit* find_visit(const WaferPast& past, std::uint16_t step) {
  const auto found = std::ranges::find(past.visits, step, &Visit::step);
  return found == past.visits.end() ? nullptr : &*found;
}

PlantTime total_wait(const stations::Route& route, const WaferPast& past) {
  PlantTime wait_ms = 0;
  for (const std::uint16_t step : past.passed) wait_ms += route.rule_at(step).wait_after_ms;
  return wait_ms;
}

bool owes_result(const Lot& lot, std::uint16_t step) {
  return std::ranges::any_of(lot.groups, [step](const WaferGroup& group) {
    return std::ranges::binary_search(group.past.owed, step);
  });
}

void start_past(Lot& lot) {
  WaferGroup group;
  group.slot_mask = occupied_slots(lot);
  group.past.sample_key = stations::LotDraws::key_of(lot.id);
  group.past.idle_since_ms = lot.released_ms;
  lot.groups = {std::move(group)};
}

void record_visit(WaferPast& past, Visit visit) {
  std::erase_if(past.visits, [&visit](const Visit& old) { return old.step == visit.step; });
  past.completed.insert(visit.step);
  past.visits.push_back(std::move(visit));
}

void record_violation(WaferPast& past, const HeldViolation& violation) {
  std::erase_if(past.violations, [&violation](const HeldViolation& old) {
    return old.from_step == violation.from_step && old.to_step == violation.to_step;
  });
  past.violations.push_back(violation);
}

void owe_result(Lot& lot, std::uint16_t step) {
  for (WaferGroup& group : lot.groups) {
    std::vector<std::uint16_t>& owed = group.past.owed;
    const auto place = std::ranges::lower_bound(owed, step);
    if (place == owed.end() || *place != step) owed.insert(place, step);
  }
}

void settle_result(Lot& lot, std::uint16_t step) {
  for (WaferGroup& group : lot.groups) std::erase(group.past.owed, step);
}

void drop_absent_wafers(Lot& lot) {
  for (WaferGroup& group : lot.groups) group.slot_mask &= occupied_slots(lot);
  std::erase_if(lot.groups, [](const WaferGroup& group) { return group.slot_mask == 0; });
}

void merge_groups(Lot& into, const Lot& from) {
  for (WaferGroup group : from.groups) {
    const std::uint32_t old_slots = std::exchange(group.slot_mask, 0);
    for (const Wafer& wafer : from.wafers) {
      if ((old_slots & slot_bit(wafer)) == 0) continue;
      const auto is_same = [&wafer](const Wafer& moved) { return moved.is_same(wafer); };
      group.slot_mask |= slot_bit(*std::ranges::find_if(into.wafers, is_same));
    }
    if (COHORT_MUTANT("merge_drops_dedication")) {
      group.overrides = {};
      for (Visit& visit : group.past.visits) visit.station.clear();
    }
    into.groups.push_back(std::move(group));
  }
}

void renumber_steps(Lot& lot, const StepMatches& matches) {
  for (WaferGroup& group : lot.groups) {
    WaferPast& past = group.past;
    const StepSet completed = std::exchange(past.completed, {});
    const auto end = static_cast<std::uint16_t>(matches.size());
    for (std::uint16_t step = 1; step < end; ++step) {
      if (completed.contains(step) && matches[step] != 0) past.completed.insert(matches[step]);
    }
    for (Visit& visit : past.visits) visit.step = matches[visit.step];
    std::erase_if(past.visits, [](const Visit& visit) { return visit.step == 0; });
    for (HeldViolation& violation : past.violations) {
      violation.from_step = matches[violation.from_step];
      violation.to_step = matches[violation.to_step];
    }
    std::erase_if(past.violations, [](const HeldViolation& violation) {
      return violation.from_step == 0 || violation.to_step == 0;
    });
    renumber_list(past.passed, matches);
    renumber_list(past.owed, matches);
    renumber_keys(past.reworks, matches);
    renumber_keys(group.overrides.dedications, matches);
  }
}

void compact_groups(const stations::Route& route, Lot& lot, PlantTime now_ms) {
  for (WaferGroup& group : lot.groups) {
    std::erase_if(group.past.violations, [&lot](const HeldViolation& violation) {
      return !is_in_zone({violation.from_step, violation.to_step}, lot.step);
    });
    forget_visits(route, lot.step, group.past, now_ms);
  }
  if (lot.groups.size() < 2) return;
  for (WaferGroup& group : std::exchange(lot.groups, {})) {
    const auto equal = std::ranges::find_if(lot.groups, [&group](const WaferGroup& other) {
      return other.past == group.past && other.overrides == group.overrides;
    });
    if (equal == lot.groups.end()) {
      lot.groups.push_back(std::move(group));
    } else {
      equal->slot_mask |= group.slot_mask;
    }
  }
}

bool has_valid_groups(const stations::Route& route, const Lot& lot) {
  const auto exists = [&route](std::size_t step) {
    return step >= 1 && step <= route.steps.size();
  };
  std::uint32_t covered = 0;
  for (const auto& [slots, past, overrides] : lot.groups) {
    const bool has_valid_steps =
        std::ranges::all_of(past.visits, exists, &Visit::step) &&
        std::ranges::all_of(past.violations, exists, &HeldViolation::from_step) &&
        std::ranges::all_of(past.violations, exists, &HeldViolation::to_step) &&
        std::ranges::all_of(past.passed, exists) && std::ranges::all_of(past.owed, exists) &&
        std::ranges::all_of(std::views::keys(past.reworks), exists) &&
        std::ranges::all_of(std::views::keys(overrides.dedications), exists);
    if (!has_valid_steps || slots == 0 || (covered & slots) != 0) return false;
    covered |= slots;
  }
  return lot.groups.empty() || covered == occupied_slots(lot);
}

}  // namespace cohort::services::dispatch

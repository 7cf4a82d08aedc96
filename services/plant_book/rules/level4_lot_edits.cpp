#include <algorithm>
#include <map>
#include <utility>
#include <vector>

#include "services/plant_book/rules/level4_copied_rules.h"

namespace cohort::services::dispatch::level4 {
namespace {

using stations::Route;

/// Of two limits that both run, the sooner one counts for all wafers.
void take_timers(std::vector<QueueTimer>& into, const std::vector<QueueTimer>& from) {
  for (const QueueTimer& timer : from) {
    const auto same = std::ranges::find_if(into, [&](const QueueTimer& known) {
      return known.from_step == timer.from_step && known.to_step == timer.to_step;
    });
    if (same == into.end()) {
      into.push_back(timer);
    } else {
      same->until_ms = std::min(same->until_ms, timer.until_ms);
      same->warn_ms = std::min(same->warn_ms, timer.warn_ms);
    }
  }
}

/// Searches the new route, starting at `from_step`, for a step with the same recipe as `step` in
/// the old route. Returns the first match, or zero if there is none.
std::uint16_t counterpart(const Route& old_route, std::uint16_t step, const Route& new_route,
                          std::uint16_t from_step) {
  if (step == stations::step_out(old_route)) return stations::step_out(new_route);
  for (std::size_t at = from_step; at <= new_route.steps.size(); ++at) {
    if (new_route.steps[at - 1] == old_route.steps[step - 1u])
      return static_cast<std::uint16_t>(at);
  }
  return 0;
}

/// Maps active queue timers to the matching steps of the new route, and drops those without a
/// matching limit.
void remap_timers(std::vector<QueueTimer>& timers, const std::vector<stations::QueueLimit>& known,
                  const Route& old_route, const Route& new_route, std::uint16_t next_step) {
  for (const QueueTimer& timer : std::exchange(timers, {})) {
    const auto same = std::ranges::find_if(known, [&](const stations::QueueLimit& limit) {
      return limit.from_step < next_step && limit.to_step >= next_step &&
             new_route.steps[limit.from_step - 1u] == old_route.steps[timer.from_step - 1u] &&
             new_route.steps[limit.to_step - 1u] == old_route.steps[timer.to_step - 1u];
    });
    if (same == known.end()) continue;
    timers.push_back({same->from_step, same->to_step, timer.until_ms, timer.warn_ms});
  }
}

/// Maps future holds to the matching steps of the new route. A hold without a match takes effect
/// immediately.
void remap_holds(Lot& lot, const Route& old_route, const Route& new_route,
                 std::uint16_t next_step) {
  for (Hold& hold : lot.holds) {
    if (hold.at_step > lot.step)
      hold.at_step = counterpart(old_route, hold.at_step, new_route, next_step);
    else
      hold.at_step = 0;
  }
}

/// Maps values by step to the new route. The n-th remaining use of a recipe matches its n-th use
/// from `next_step` on, and completed steps are matched in the same way backwards.
template <typename Value>
void remap_by_step(std::map<std::uint16_t, Value>& values, const Route& old_route, int old_step,
                   const Route& new_route, int next_step) {
  const auto recipe_at = [](const Route& route, int step) {
    return route.steps[static_cast<std::size_t>(step - 1)];
  };
  for (auto& [step, value] : std::exchange(values, {})) {
    const int direction = step >= old_step ? 1 : -1;
    const int offset = std::min(direction, 0);
    const std::size_t recipe = recipe_at(old_route, step);
    int other_uses = 0;
    for (int at = old_step + offset; at != step; at += direction) {
      if (recipe_at(old_route, at) == recipe) ++other_uses;
    }
    for (int at = next_step + offset; at >= 1 && at < stations::step_out(new_route);
         at += direction) {
      if (recipe_at(new_route, at) != recipe || other_uses-- > 0) continue;
      values.emplace(static_cast<std::uint16_t>(at), std::move(value));
      break;
    }
  }
}

/// Queue times that the route no longer has end.
void drop_timers(const std::vector<stations::QueueLimit>& known, std::vector<QueueTimer>& timers) {
  std::erase_if(timers, [&known](const QueueTimer& timer) {
    return std::ranges::none_of(known, [&timer](const stations::QueueLimit& limit) {
      return limit.from_step == timer.from_step && limit.to_step == timer.to_step;
    });
  });
}

}  // namespace

void merge_rules(Lot& into, const Lot& from) {
  take_timers(into.timers, from.timers);
  take_timers(into.flow.counted_timers, from.flow.counted_timers);
  into.flow.wait_until_ms = std::max(into.flow.wait_until_ms, from.flow.wait_until_ms);
  for (const auto& [step, count] : from.flow.reworks) {
    into.flow.reworks[step] = std::max(into.flow.reworks[step], count);
  }
  into.flow.dedications.insert(from.flow.dedications.begin(), from.flow.dedications.end());
}

void remap_rules(const Book& book, Lot& lot, std::uint16_t next_step) {
  const Route& old_route = book.route_of(lot);
  const Route& new_route = book.model.route_of(book.product_of(lot));
  remap_timers(lot.timers, new_route.queue_limits, old_route, new_route, next_step);
  remap_timers(lot.flow.counted_timers, new_route.counted_limits, old_route, new_route, next_step);
  remap_by_step(lot.flow.dedications, old_route, lot.step, new_route, next_step);
  remap_by_step(lot.flow.reworks, old_route, lot.step, new_route, next_step);
  remap_holds(lot, old_route, new_route, next_step);
}

void drop_stale_timers(const Book& book, Lot& lot) {
  drop_timers(book.route_of(lot).queue_limits, lot.timers);
  drop_timers(book.route_of(lot).counted_limits, lot.flow.counted_timers);
}

void dedicate(Lot& lot, std::uint16_t step, const std::string& tool) {
  if (tool.empty()) {
    lot.flow.dedications.erase(step);
  } else {
    lot.flow.dedications[step] = tool;
  }
}

}  // namespace cohort::services::dispatch::level4

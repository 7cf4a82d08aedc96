#include "services/dispatch/rules/routes.h"

#include <fmt/ranges.h>

#include <algorithm>
#include <functional>
#include <optional>
#include <set>
#include <utility>

#include "platform/base/feature_table.h"
#include "platform/base/time_text.h"
#include "services/dispatch/rules/change.h"
#include "services/dispatch/rules/holds.h"
#include "services/dispatch/rules/lots.h"
#include "services/dispatch/rules/recovery.h"
#include "services/dispatch/types/limits.h"

namespace cohort::services::dispatch {
namespace {

using stations::PlantModel;
using stations::Route;

constexpr std::size_t kMaxListedLots = 20;

/// A recipe's counterpart in a new model.
struct RecipeMapping {
  /// Index in the new model, or nullopt if the recipe was removed.
  std::optional<std::size_t> place;
  bool changes_kind = false;  ///< True if the equipment kind changes.
};

std::vector<RecipeMapping> map_recipes(const PlantModel& from, const PlantModel& to) {
  std::map<std::string_view, std::size_t> places;
  for (std::size_t at = 0; at < to.recipes.size(); ++at) places.emplace(to.recipes[at].name, at);
  std::vector<RecipeMapping> mappings;
  for (const stations::Recipe& recipe : from.recipes) {
    RecipeMapping& mapping = mappings.emplace_back();
    const auto found = places.find(recipe.name);
    if (found == places.end()) continue;
    mapping.place = found->second;
    mapping.changes_kind =
        from.families[recipe.family].kind != to.families[to.recipes[found->second].family].kind;
  }
  return mappings;
}

/// Returns the first recipe at or after `from_step` whose mapping satisfies the predicate, or null.
const stations::Recipe* first_recipe(const Book& book, const Route& route, std::uint16_t from_step,
                                     const std::vector<RecipeMapping>& mappings, auto holds) {
  for (std::size_t at = from_step - 1u; at < route.steps.size(); ++at) {
    if (std::invoke(holds, mappings[route.steps[at]])) return &book.model.recipes[route.steps[at]];
  }
  return nullptr;
}

/// Explains why the lot could not complete its route. Returns an empty string if it can.
std::string obstacle_to(const Book& book, const Lot& lot,
                        const std::vector<RecipeMapping>& mappings, bool keeps_version) {
  const Route& route = book.route_of(lot);
  const auto* other = first_recipe(book, route, lot.step, mappings, &RecipeMapping::changes_kind);
  if (other != nullptr) {
    return format_text<texts::kRecipeChangesKind>(book.level, other->name);
  }
  if (!keeps_version) return {};
  const auto is_gone = [](const RecipeMapping& mapping) { return !mapping.place; };
  const auto* gone = first_recipe(book, route, 1, mappings, is_gone);
  if (gone == nullptr) return {};
  return format_text<texts::kRecipeRemoved>(book.level, gone->name);
}

bool has_same_steps(const Route& left, const std::vector<RecipeMapping>& mappings,
                    const Route& right) {
  // A lot must not find itself on a rework route, or off one, because of an edit.
  for (std::uint16_t step = 1; step < stations::step_out(left); ++step) {
    if (left.rework_origin(step) != right.rework_origin(step)) return false;
  }
  return std::ranges::equal(left.steps, right.steps, [&mappings](std::size_t from, std::size_t to) {
    return mappings[from].place == to;
  });
}

/// Adds the lot's route version to `kept` and returns the version number.
/// Requires: all recipes of that version still exist.
std::uint32_t retain_version(const Book& book, const Lot& lot,
                             const std::vector<RecipeMapping>& mappings,
                             std::map<std::uint32_t, EarlierRoute>& kept) {
  const auto before = book.earlier_routes.find(lot.route);
  const bool is_new = before == book.earlier_routes.end();
  EarlierRoute version{book.route_of(lot), is_new ? book.now_ms : before->second.until_ms};
  for (std::size_t& recipe : version.route.steps) recipe = *mappings[recipe].place;
  for (const auto& [number, known] : kept) {
    if (known == version) return number;
  }
  const auto last = [](const auto& versions) {
    return versions.empty() ? 0 : versions.rbegin()->first;
  };
  const std::uint32_t number =
      is_new ? std::max(last(book.earlier_routes), last(kept)) + 1 : lot.route;
  kept.emplace(number, std::move(version));
  return number;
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

std::string listed(const std::vector<std::string>& steps) {
  return steps.empty() ? "none" : fmt::format("{}", fmt::join(steps, ", "));
}

}  // namespace

const Route& RouteAssignment::route_of(const PlantModel& model, const Lot& lot) const {
  const std::uint32_t number = by_lot.at(lot.id);
  return number == 0 ? model.route_of(*model.product(lot.product)) : earlier.at(number).route;
}

RouteAssignment assign_routes(const Book& book, const PlantModel& model) {
  RouteAssignment after;
  const std::vector<RecipeMapping> mappings = map_recipes(book.model, model);
  std::map<std::pair<const Route*, const Route*>, bool> compared;
  for (const auto& [id, lot] : book.active) {
    const stations::Product* const product = model.product(lot.product);
    if (product == nullptr) continue;
    const Route& old_route = book.route_of(lot);
    const Route& new_route = model.route_of(*product);
    const auto [same, is_new] = compared.try_emplace({&old_route, &new_route});
    if (is_new) same->second = has_same_steps(old_route, mappings, new_route);
    std::string obstacle = obstacle_to(book, lot, mappings, !same->second);
    if (!obstacle.empty()) {
      after.obstacles[std::move(obstacle)].push_back(id);
      continue;
    }
    after.by_lot[id] = same->second ? 0 : retain_version(book, lot, mappings, after.earlier);
  }
  return after;
}

Result<void> check_model_supported(const Book& book, const PlantModel& model) {
  if (!book.rules().has(feature::kLargePlants) && stations::exceeds_legacy_limits(model)) {
    return refused(
        cause::kUpgradeRequired,
        "cannot have more than {} stations or families until every host is upgraded; to list the "
        "remaining hosts, run: cohort sites",
        stations::limits::kMaxLegacyStations);
  }
  if (!book.rules().has(feature::kProcessRules) && stations::has_process_rules(model)) {
    return refused(
        cause::kUpgradeRequired,
        "cannot use process rules, such as sampling or PM plans, until every host is upgraded; to "
        "list the remaining hosts, run: cohort sites");
  }
  if (book.rules().has(feature::kRouteVersions)) return {};
  const RouteAssignment after = assign_routes(book, model);
  std::vector<std::string> lots;
  for (const auto& [obstacle, stopped] : after.obstacles) {
    lots.insert(lots.end(), stopped.begin(), stopped.end());
  }
  for (const auto& [id, route] : after.by_lot) {
    if (route != 0) lots.push_back(id);
  }
  if (lots.empty()) return {};
  return refused(
      cause::kUpgradeRequired,
      "cannot change the route of {} until every host is upgraded; to list the remaining hosts, "
      "run: cohort sites",
      lots_text(lots));
}

std::string lots_text(const std::vector<std::string>& lots) {
  const auto named =
      lots.begin() + static_cast<std::ptrdiff_t>(std::min(lots.size(), kMaxListedLots));
  const std::string more =
      named == lots.end() ? "" : fmt::format(" and {} more", lots.end() - named);
  return fmt::format("{} {}{}", lots.size() == 1 ? "lot" : "lots",
                     fmt::join(lots.begin(), named, ", "), more);
}

std::string route_text(const Book& book, const Lot& lot) {
  if (lot.route == 0) return "route " + book.route_of(lot).name;
  return route_text(book.earlier_routes.at(lot.route));
}

std::string route_text(const EarlierRoute& version) {
  return fmt::format("route {} as it was until {}", version.route.name,
                     format_plant_time(version.until_ms));
}

std::string step_text(const Book& book, const Lot& lot) {
  if (book.is_done(lot)) return "the exit transfer";
  return fmt::format("S{} ({})", lot.step, book.recipe_of(lot).name);
}

std::string difference_text(const Book& book, const Lot& lot, std::uint16_t next_step) {
  const Route& old_route = book.route_of(lot);
  const Route& new_route = book.model.route_of(book.product_of(lot));
  std::multiset<std::size_t> done(old_route.steps.begin(),
                                  old_route.steps.begin() + (lot.step - 1));
  std::vector<std::string> left_out;
  std::vector<std::string> again;
  for (std::size_t at = 1; at <= new_route.steps.size(); ++at) {
    const std::size_t recipe = new_route.steps[at - 1];
    const auto before = done.find(recipe);
    const bool is_done = before != done.end();
    if (is_done) done.erase(before);
    const bool is_ahead = at >= next_step;
    if (is_ahead != is_done) continue;
    (is_ahead ? again : left_out)
        .push_back(fmt::format("S{} ({})", at, book.model.recipes[recipe].name));
  }
  return fmt::format("skipped steps: {}; repeated steps: {}", listed(left_out), listed(again));
}

std::vector<std::string> moved_limits(const PlantModel& before, const PlantModel& after) {
  std::vector<std::string> lines;
  for (const Route& new_route : after.routes) {
    const auto old_route = std::ranges::find(before.routes, new_route.name, &Route::name);
    if (old_route == before.routes.end()) continue;
    for (const stations::QueueLimit& limit : new_route.queue_limits) {
      const bool is_kept =
          std::ranges::find(old_route->queue_limits, limit) != old_route->queue_limits.end();
      const auto same_at = [&](std::uint16_t step) {
        return after.recipe_at(new_route, step).name == before.recipe_at(*old_route, step).name;
      };
      if (!is_kept || (same_at(limit.from_step) && same_at(limit.to_step))) continue;
      lines.push_back(fmt::format(
          "route {}: check the queue-time limit from step S{} to S{}, which now applies between {} "
          "and {} (previously {} and {})",
          new_route.name, limit.from_step, limit.to_step,
          after.recipe_at(new_route, limit.from_step).name,
          after.recipe_at(new_route, limit.to_step).name,
          before.recipe_at(*old_route, limit.from_step).name,
          before.recipe_at(*old_route, limit.to_step).name));
    }
  }
  return lines;
}

Result<void> carry_out(Change& change, const ChangeRoute& to) {
  Book& book = change.book;
  if (auto reason = check_reason(book, to.reason); !reason) return reason;
  const auto found = find_active(book, to.lot);
  if (!found) return std::unexpected(found.error());
  Lot& lot = **found;
  if (lot.route == 0) {
    return refused<texts::kRouteIsCurrent>(cause::kRouteCurrent, book, lot.id,
                                           route_text(book, lot));
  }
  if (is_ordered(lot.state) || lot.question.order != 0) {
    return refused<texts::kHoldBeforeRouteChange>(
        cause::kLotNotHeld, book, lot.id,
        is_ordered(lot.state) ? to_string(lot.state)
                              : format_text<texts::kAwaitingResolve>(book.level));
  }
  if (auto verified = check_verified(book, lot); !verified) return verified;
  const Route& new_route = book.model.route_of(book.product_of(lot));
  if (to.next_step < 1 || to.next_step > stations::step_out(new_route)) {
    return invalid<texts::kBadRouteStep>(cause::kStepInvalid, book, to.next_step, new_route.name,
                                         new_route.steps.size(), stations::step_out(new_route));
  }
  if (lot.pass == limits::kPassesPerLot ||
      lot.earlier.steps + lot.history.size() + new_route.steps.size() > limits::kStepsDone) {
    return limit_exceeded<texts::kReworkLimit>(cause::kReworkLimit, book, lot.id, lot.pass);
  }
  const Route& old_route = book.route_of(lot);
  remap_timers(lot.timers, new_route.queue_limits, old_route, new_route, to.next_step);
  remap_timers(lot.flow.counted_timers, new_route.counted_limits, old_route, new_route,
               to.next_step);
  remap_by_step(lot.flow.dedications, old_route, lot.step, new_route, to.next_step);
  remap_by_step(lot.flow.reworks, old_route, lot.step, new_route, to.next_step);
  remap_holds(lot, old_route, new_route, to.next_step);
  lot.route = 0;
  lot.step = to.next_step;
  lot.rerouted.push_back(++lot.pass);
  queue_for_next_step(book, lot);
  apply_pending_holds(change, lot);
  return {};
}

Result<void> carry_out(Change& change, const UseLevel& use) {
  change.book.level = std::max(change.book.level, use.level);
  return {};
}

void drop_routes_without_lots(Book& book, const Queues& queues) {
  std::erase_if(book.earlier_routes,
                [&queues](const auto& version) { return !queues.is_route_in_use(version.first); });
}

}  // namespace cohort::services::dispatch

#include "services/plant_book/rules/routes.h"

#include <fmt/ranges.h>

#include <algorithm>
#include <functional>
#include <optional>
#include <set>
#include <utility>

#include "platform/base/feature_table.h"
#include "platform/base/time_text.h"
#include "services/plant_book/rules/change.h"
#include "services/plant_book/rules/lots.h"
#include "services/plant_book/rules/records.h"
#include "services/plant_book/state/book_time.h"
#include "services/plant_book/types/limits.h"
#include "stations/model/step_matching.h"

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

/// Explains why a variant ahead of the lot could not run under the new model, or returns an empty
/// string. Requires: all recipes of the lot's route still exist.
std::string variant_obstacle(const Route& route, const Lot& lot, const PlantModel& model,
                             const std::vector<RecipeMapping>& mappings) {
  for (const auto& [step, spec] : route.step_specs) {
    if (step < lot.step || spec.variant.empty()) continue;
    const stations::Recipe& recipe =
        model.recipes[mappings[route.steps[step - 1U]].place.value_or(0)];
    std::string problem = find_variant_problem(model, recipe, spec.variant);
    if (!problem.empty()) return problem;
  }
  return {};
}

bool has_same_steps(const Route& left, const std::vector<RecipeMapping>& mappings,
                    const Route& right) {
  // A lot must not find itself on a rework route, or off one, because of an edit.
  for (std::uint16_t step = 1; step < stations::step_out(left); ++step) {
    if (left.rework_origin(step) != right.rework_origin(step)) return false;
    const std::uint16_t namesake = right.find_operation(left.operation_at(step));
    if (namesake != 0 && namesake != step) return false;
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
    if (known == version && !is_private(version.route)) return number;
  }
  const auto last = [](const auto& versions) {
    return versions.empty() ? 0 : versions.rbegin()->first;
  };
  const std::uint32_t number =
      is_new ? std::max(last(book.earlier_routes), last(kept)) + 1 : lot.route;
  kept.emplace(number, std::move(version));
  return number;
}

std::string listed(const std::vector<std::string>& steps) {
  return steps.empty() ? "none" : fmt::format("{}", fmt::join(steps, ", "));
}

/// A route without the steps that were added to it.
struct BaseRoute {
  Route route;                               ///< Only its steps and labels are set.
  std::vector<std::uint16_t> numbers = {0};  ///< The number of each step in the full route.

  explicit BaseRoute(const Route& full) {
    for (std::uint16_t step = 1; step < stations::step_out(full); ++step) {
      if (full.spec_at(step).is_added()) continue;
      route.steps.push_back(full.steps[step - 1U]);
      route.operations.emplace_back(full.operation_at(step));
      numbers.push_back(step);
    }
    numbers.push_back(stations::step_out(full));
  }
};

/// Works like difference_text() for a lot on a private route, whose recipes do not identify steps.
std::string private_difference_text(const Book& book, const Lot& lot, std::uint16_t first_open,
                                    std::uint16_t next_step) {
  const Route& old_route = book.route_of(lot);
  const Route& new_route = book.model.route_of(book.product_of(lot));
  const auto name = [&book](const Route& route, std::uint16_t step) {
    return fmt::format("S{} ({})", step, stations::step_title(book.model, route, step));
  };
  const std::vector<std::uint16_t> matches = match_versions(book.model, old_route, new_route);
  const std::set<std::uint16_t> done(matches.begin(), matches.begin() + first_open);
  std::vector<std::string> left_out;
  std::vector<std::string> again;
  for (std::uint16_t step = 1; step < stations::step_out(new_route); ++step) {
    if ((step >= next_step) != done.contains(step)) continue;
    (step >= next_step ? again : left_out).push_back(name(new_route, step));
  }
  std::vector<std::string> dropped;
  for (const auto& [step, spec] : old_route.step_specs) {
    if (step >= lot.step && spec.edit != stations::StepEdit::kNone)
      dropped.push_back(name(old_route, step));
  }
  return fmt::format("skipped steps: {}; repeated steps: {}; private steps that will not run: {}",
                     listed(left_out), listed(again), listed(dropped));
}

}  // namespace

bool is_private(const Route& route) {
  return std::ranges::any_of(route.step_specs, [](const auto& entry) {
    return entry.second.edit != stations::StepEdit::kNone;
  });
}

std::vector<std::uint16_t> match_versions(const PlantModel& model, const Route& from,
                                          const Route& to) {
  if (!is_private(from) && !is_private(to)) return stations::match_steps(model, from, model, to);
  BaseRoute before(from);
  const BaseRoute after(to);
  if (before.route.operations == after.route.operations) {
    // Undo the replacements, so that they match even if they have no label and another family.
    for (std::size_t step = 1; step <= before.route.steps.size(); ++step) {
      const bool is_replaced =
          from.spec_at(before.numbers[step]).edit == stations::StepEdit::kReplaced ||
          to.spec_at(after.numbers[step]).edit == stations::StepEdit::kReplaced;
      if (is_replaced) before.route.steps[step - 1] = after.route.steps[step - 1];
    }
  }
  const auto base_matches = stations::match_steps(model, before.route, model, after.route);
  std::vector<std::uint16_t> matches(from.steps.size() + 2);
  for (std::size_t step = 1; step < base_matches.size(); ++step) {
    matches[before.numbers[step]] = after.numbers[base_matches[step]];
  }
  for (const auto& [step, spec] : from.step_specs) {
    const std::uint16_t namesake =
        spec.is_added() ? to.find_operation(from.operation_at(step)) : std::uint16_t{0};
    if (namesake == 0 || std::ranges::count(matches, namesake) > 0) continue;
    if (to.steps[namesake - 1U] == from.steps[step - 1U]) matches[step] = namesake;
  }
  return matches;
}

std::string find_variant_problem(const PlantModel& model, const stations::Recipe& recipe,
                                 const std::string& variant) {
  if (variant.empty()) return {};
  const std::string name = stations::recorded_recipe(recipe, variant);
  if (name.size() > limits::kNameBytes ||
      std::ranges::count(model.recipes, name, &stations::Recipe::name) > 0) {
    return fmt::format(
        "the variant's name {} must have at most {} bytes, and differ from every recipe", name,
        limits::kNameBytes);
  }
  const auto can_run = [&recipe](const stations::Station& tool) {
    return tool.is_manual && tool.family == recipe.family;
  };
  if (std::ranges::any_of(model.stations, can_run)) return {};
  return fmt::format(
      "the variant {} needs a manual tool in family {}, because a connected tool would run {} "
      "unchanged; add a recipe for the experiment to the plant file, and select it with cohort "
      "lots "
      "edit-route --recipe",
      name, model.families[recipe.family].name, recipe.name);
}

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
    if (is_new)
      same->second = !is_private(old_route) && has_same_steps(old_route, mappings, new_route);
    std::string obstacle = obstacle_to(book, lot, mappings, !same->second);
    if (obstacle.empty() && !same->second)
      obstacle = variant_obstacle(old_route, lot, model, mappings);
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
  if (!book.rules().has(feature::kEditions) && model.edition != kNoEdition) {
    return refused(cause::kUpgradeRequired,
                   "cannot use plant.edition until every host is upgraded; to list the remaining "
                   "hosts, run: cohort sites");
  }
  if (!book.rules().has(feature::kOperations) && stations::needs_level5(model)) {
    return refused(cause::kUpgradeRequired,
                   "cannot use manual tools or transport, the kind 'process', operation labels, "
                   "step instructions, fab.review_quality_holds, several quantities per "
                   "recipe or measurements outside single-lot metrology until every host is "
                   "upgraded; to list the remaining hosts, run: cohort sites");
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
  return route_text(book.earlier_routes.at(lot.route), shows_dates(book));
}

std::string route_text(const EarlierRoute& version, bool with_seconds) {
  if (is_private(version.route)) return "a private route based on " + version.route.name;
  return fmt::format("route {} as it was until {}", version.route.name,
                     format_plant_time(version.until_ms, with_seconds));
}

std::string step_name(const stations::Route& route, std::uint16_t step) {
  const std::string_view label = route.operation_at(step);
  return label.empty() ? fmt::format("step {}", step) : fmt::format("op {}", label);
}

std::string step_text(const Book& book, const Lot& lot) {
  if (book.is_done(lot)) return "the exit transfer";
  return fmt::format("S{} ({})", lot.step,
                     stations::step_title(book.model, book.route_of(lot), lot.step));
}

std::string difference_text(const Book& book, const Lot& lot, std::uint16_t next_step) {
  const Route& old_route = book.route_of(lot);
  const Route& new_route = book.model.route_of(book.product_of(lot));
  // A lot on a rework route has yet to repeat its loop, or has not run all of it.
  const std::uint16_t inspection = old_route.rework_origin(lot.step);
  const std::uint16_t first_open =
      inspection == 0 ? lot.step : old_route.rule_at(inspection).rework.to_step;
  if (is_private(old_route)) return private_difference_text(book, lot, first_open, next_step);
  std::multiset<std::size_t> done(old_route.steps.begin(),
                                  old_route.steps.begin() + (first_open - 1));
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

Result<void> carry_out(Change& change, const UseLevel& use) {
  const bool kept_records = change.book.rules().has(feature::kCompleteHistory);
  change.book.level = std::max(change.book.level, use.level);
  if (FeatureSet(use.level).has(feature::kEditions)) {
    change.book.has_release3_file = use.has_release3_file;
  }
  if (!kept_records) begin_records_of_open_jobs(change.book);
  add_missing_pasts(change.book);
  return {};
}

void drop_routes_without_lots(Book& book, const Queues& queues) {
  std::erase_if(book.earlier_routes,
                [&queues](const auto& version) { return !queues.is_route_in_use(version.first); });
}

}  // namespace cohort::services::dispatch

#include "services/plant_book/rules/routes.h"

#include <fmt/ranges.h>

#include <algorithm>
#include <optional>
#include <set>
#include <tuple>
#include <utility>

#include "platform/base/feature_table.h"
#include "platform/base/instrument.h"
#include "platform/base/time_text.h"
#include "services/plant_book/rules/change.h"
#include "services/plant_book/rules/derived_rules.h"
#include "services/plant_book/rules/holds.h"
#include "services/plant_book/rules/lots.h"
#include "services/plant_book/rules/records.h"
#include "services/plant_book/rules/route_edits.h"
#include "services/plant_book/state/book_time.h"
#include "services/plant_book/types/limits.h"
#include "stations/model/step_matching.h"

namespace cohort::services::dispatch {
namespace {

using stations::PlantModel;
using stations::Route;
using stations::StepMatches;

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

std::string listed(const std::vector<std::string>& steps) {
  return steps.empty() ? "none" : fmt::format("{}", fmt::join(steps, ", "));
}

/// A route without the steps that were added to it.
struct BaseRoute {
  Route route;                               ///< It has no rules.
  std::vector<std::uint16_t> numbers = {0};  ///< The number of each step in the full route.

  explicit BaseRoute(const Route& full) {
    for (std::uint16_t step = 1; step < stations::step_out(full); ++step) {
      if (full.spec_at(step).is_added()) continue;
      route.steps.push_back(full.steps[step - 1U]);
      route.operations.emplace_back(full.operation_at(step));
      route.step_specs[static_cast<std::uint16_t>(numbers.size())] = full.spec_at(step);
      numbers.push_back(step);
    }
    numbers.push_back(stations::step_out(full));
  }
};

/// Matches the remaining steps that have the same label and recipe in both routes.
void match_namesakes(const Route& from, const Route& to, StepMatches& matches, bool only_added) {
  for (std::uint16_t step = 1; step < stations::step_out(from); ++step) {
    if (matches[step] != 0 || (only_added && !from.spec_at(step).is_added())) continue;
    const std::uint16_t namesake = to.find_operation(from.operation_at(step));
    if (namesake == 0 || std::ranges::count(matches, namesake) > 0) continue;
    if (to.steps[namesake - 1U] == from.steps[step - 1U]) matches[step] = namesake;
  }
}

/// Compares two versions of a route whose relation the book has not recorded.
StepMatches match_versions(const Book& book, const Route& from, const Route& to) {
  const PlantModel& model = book.model;
  const stations::StepMatcher match_steps = book.rules().has(feature::kOperationIdentity)
                                                ? stations::match_steps
                                                : stations::level5::match_steps;
  if (!is_private(from) && !is_private(to)) return match_steps(model, from, model, to);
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
  const auto base_matches = match_steps(model, before.route, model, after.route);
  std::vector<std::uint16_t> matches(from.steps.size() + 2);
  for (std::size_t step = 1; step < base_matches.size(); ++step) {
    matches[before.numbers[step]] = after.numbers[base_matches[step]];
  }
  match_namesakes(from, to, matches, /*only_added=*/true);
  return matches;
}

StepMatches matches_of(const Book& book, const EarlierRoute& version, const Route& current) {
  return version.matches.empty() ? match_versions(book, version.route, current) : version.matches;
}

/// Implements find_variant_problem().
std::string check_variant(const PlantModel& model, const stations::Recipe& recipe,
                          const std::string& variant, const auto& is_recipe_name) {
  if (variant.empty()) return {};
  const std::string name = stations::recorded_recipe(recipe, variant);
  if (name.size() > limits::kNameBytes || is_recipe_name(name)) {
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

/// Decides which route version each lot has after a model change.
class RouteAssigner {
 public:
  RouteAssigner(const Book& book, const PlantModel& model)
      : book_(book), model_(model), mappings_(map_recipes(book.model, model)) {
    for (const stations::Recipe& recipe : model.recipes) recipe_names_.insert(recipe.name);
  }

  void add(const Lot& lot, const Route& new_route) {
    const KeptContent kept = follows_edits() ? content_to_keep(book_, lot) : KeptContent();
    const auto [entry, is_new] = edited_.try_emplace({&book_.route_of(lot), &new_route, kept});
    Edited& edited = entry->second;
    if (is_new) edited = edit(lot, new_route, kept);
    std::string obstacle = find_obstacle(lot, edited);
    if (!obstacle.empty()) return result.obstacles[std::move(obstacle)].push_back(lot.id);
    if (!edited.is_current && edited.number == 0) edited.number = store(lot, edited.version);
    result.by_lot[lot.id] = edited.number;
  }

  RouteAssignment result;

 private:
  /// A lot's route under the new model.
  struct Edited {
    EarlierRoute version;  ///< A recipe that has been removed is kNoRecipe.
    bool is_current = false;
    std::uint32_t number = 0;
  };
  static constexpr std::size_t kNoRecipe = SIZE_MAX;

  bool follows_edits() const {
    return book_.rules().has(feature::kOperationIdentity) &&
           strict::kCurrentOperations.is_in(model_.edition);
  }

  Edited edit(const Lot& lot, const Route& new_route, KeptContent kept) {
    const Route& route = book_.route_of(lot);
    Edited edited{lot.route == 0 ? EarlierRoute{route, book_.now_ms}
                                 : book_.earlier_routes.at(lot.route)};
    EarlierRoute& version = edited.version;
    for (std::size_t& recipe : version.route.steps)
      recipe = mappings_[recipe].place.value_or(kNoRecipe);
    edited.is_current = !is_private(route) && has_same_steps(route, mappings_, new_route);
    if (!book_.rules().has(feature::kOperationIdentity)) return edited;
    version.matches = match(lot, new_route, edited.is_current);
    if (follows_edits()) edited.is_current = follow_operations(model_, new_route, kept, version);
    edited.is_current = edited.is_current && has_same_sequence(version, new_route);
    if (is_private(route)) version.private_bytes = estimate_memory(version.route);
    return edited;
  }

  /// Follows the lot's operations through the edit of the current version.
  StepMatches match(const Lot& lot, const Route& new_route, bool may_be_reverted) {
    if (may_be_reverted && lot.route != 0) {
      const StepMatches direct =
          stations::match_steps(book_.model, book_.route_of(lot), model_, new_route);
      if (direct == stations::same_steps(new_route)) return direct;
    }
    const Route& old_route = book_.model.route_of(book_.product_of(lot));
    StepMatches& edit = edits_[{&old_route, &new_route}];
    if (edit.empty()) {
      edit = (COHORT_MUTANT("labels_identify_steps")
                  ? stations::level5::match_steps
                  : stations::match_steps)(book_.model, old_route, model_, new_route);
    }
    StepMatches matches = match_to_current(book_, lot);
    for (std::uint16_t& step : matches) step = edit[step];
    return matches;
  }

  /// Explains why the lot could not complete its route. Returns an empty string if it can.
  std::string find_obstacle(const Lot& lot, const Edited& edited) const {
    const std::vector<std::size_t>& steps = book_.route_of(lot).steps;
    for (std::size_t at = lot.step - 1U; at < steps.size(); ++at) {
      if (!mappings_[steps[at]].changes_kind) continue;
      return format_text<texts::kRecipeChangesKind>(book_.level,
                                                    book_.model.recipes[steps[at]].name);
    }
    if (edited.is_current) return {};
    const Route& route = edited.version.route;
    for (std::size_t at = 0; at < steps.size(); ++at) {
      if (route.steps[at] != kNoRecipe) continue;
      return format_text<texts::kRecipeRemoved>(book_.level, book_.model.recipes[steps[at]].name);
    }
    for (const auto& [step, spec] : route.step_specs) {
      if (step < lot.step) continue;
      std::string problem =
          check_variant(model_, model_.recipe_at(route, step), spec.variant,
                        [this](const std::string& name) { return recipe_names_.contains(name); });
      if (!problem.empty()) return problem;
    }
    return {};
  }

  std::uint32_t store(const Lot& lot, const EarlierRoute& version) {
    std::map<std::uint32_t, EarlierRoute>& kept = result.earlier;
    const bool is_shared = !is_private(version.route);
    for (const auto& [number, known] : kept) {
      if ((is_shared || number == lot.route) && known == version) return number;
    }
    const auto last = [](const auto& versions) {
      return versions.empty() ? 0 : versions.rbegin()->first;
    };
    const bool keeps_number = lot.route != 0 && (!kept.contains(lot.route) ||
                                                 !book_.rules().has(feature::kOperationIdentity));
    const std::uint32_t number =
        keeps_number ? lot.route : std::max(last(book_.earlier_routes), last(kept)) + 1;
    kept.emplace(number, version);
    return number;
  }

  const Book& book_;
  const PlantModel& model_;
  const std::vector<RecipeMapping> mappings_;
  std::set<std::string_view> recipe_names_;  ///< Those of the new model.
  std::map<std::tuple<const Route*, const Route*, KeptContent>, Edited> edited_;
  std::map<std::pair<const Route*, const Route*>, StepMatches> edits_;
};

/// Works like difference_text(), but identifies steps by their operations instead of their recipes.
std::string operation_difference_text(const Book& book, const Lot& lot, std::uint16_t first_open,
                                      std::uint16_t next_step) {
  const Route& old_route = book.route_of(lot);
  const Route& new_route = book.model.route_of(book.product_of(lot));
  const auto name = [&book](const Route& route, std::uint16_t step) {
    return fmt::format("S{} ({})", step, stations::step_title(book.model, route, step));
  };
  const StepMatches matches = match_to_version(book, lot, 0);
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
  return fmt::format(
      "skipped steps: {}; repeated steps: {}{}", listed(left_out), listed(again),
      is_private(old_route) ? "; private steps that will not run: " + listed(dropped) : "");
}

}  // namespace

bool is_private(const Route& route) {
  return std::ranges::any_of(route.step_specs, [](const auto& entry) {
    return entry.second.edit != stations::StepEdit::kNone;
  });
}

std::size_t estimate_memory(const Route& route) {
  // The sizes are fixed, because all members must compute the same result.
  constexpr std::size_t kStepBytes = 300;
  constexpr std::size_t kItemBytes = 200;
  std::size_t bytes = route.steps.size() * kStepBytes;
  for (const auto& [step, spec] : route.step_specs) {
    bytes +=
        spec.instructions.size() + ((spec.measures.size() + spec.materials.size()) * kItemBytes);
  }
  return bytes;
}

StepMatches match_to_current(const Book& book, const Lot& lot) {
  const Route& current = book.model.route_of(book.product_of(lot));
  if (lot.route == 0) return stations::same_steps(current);
  return matches_of(book, book.earlier_routes.at(lot.route), current);
}

StepMatches match_to_version(const Book& book, const Lot& lot, std::uint32_t version) {
  const Route& current = book.model.route_of(book.product_of(lot));
  const Route& from = book.route_of(lot);
  const Route& to = version == 0 ? current : book.earlier_routes.at(version).route;
  if (!book.rules().has(feature::kOperationIdentity)) return match_versions(book, from, to);
  StepMatches matches = match_to_current(book, lot);
  if (version != 0) {
    const StepMatches other = matches_of(book, book.earlier_routes.at(version), current);
    for (std::uint16_t& step : matches) {
      step = static_cast<std::uint16_t>((std::ranges::find(other, step) - other.begin()) %
                                        std::ssize(other));
    }
  }
  match_namesakes(from, to, matches, /*only_added=*/version == 0);
  return matches;
}

std::string find_variant_problem(const PlantModel& model, const stations::Recipe& recipe,
                                 const std::string& variant) {
  return check_variant(model, recipe, variant, [&model](const std::string& name) {
    return std::ranges::count(model.recipes, name, &stations::Recipe::name) > 0;
  });
}

const Route& RouteAssignment::route_of(const PlantModel& model, const Lot& lot) const {
  const std::uint32_t number = by_lot.at(lot.id);
  return number == 0 ? model.route_of(*model.product(lot.product)) : earlier.at(number).route;
}

RouteAssignment assign_routes(const Book& book, const PlantModel& model) {
  RouteAssigner assigner(book, model);
  for (const auto& [id, lot] : book.active) {
    if (const stations::Product* const product = model.product(lot.product))
      assigner.add(lot, model.route_of(*product));
  }
  return std::move(assigner.result);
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
  if (!book.rules().has(feature::kWorkCalendar) && stations::has_planning_fields(model)) {
    return refused(cause::kUpgradeRequired,
                   "cannot use working hours, crews or lot sizes until every host is upgraded; to "
                   "list the remaining hosts, run: cohort sites");
  }
  if (!book.rules().has(feature::kOperations) && stations::needs_level5(model)) {
    return refused(cause::kUpgradeRequired,
                   "cannot use manual tools or transport, the kind 'process', operation labels, "
                   "step instructions, fab.review_quality_holds, several quantities per "
                   "recipe or measurements outside single-lot metrology until every host is "
                   "upgraded; to list the remaining hosts, run: cohort sites");
  }
  if (!book.rules().has(feature::kLargeLines)) {
    if (const Result<void> fits = stations::check_model_level5(model); !fits) {
      return refused(cause::kUpgradeRequired,
                     "{}. The limit is higher once every host is upgraded; to list the remaining "
                     "hosts, run: cohort sites",
                     fits.error().text);
    }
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

std::string lots_text(const std::vector<std::string>& lots, std::size_t max_listed) {
  const auto named = lots.begin() + static_cast<std::ptrdiff_t>(std::min(lots.size(), max_listed));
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
  if (is_private(old_route) || book.rules().has(feature::kOperationIdentity))
    return operation_difference_text(book, lot, first_open, next_step);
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

std::uint32_t add_version(std::map<std::uint32_t, EarlierRoute>& versions, EarlierRoute version) {
  for (const auto& [number, known] : versions) {
    if (known == version) return number;
  }
  const std::uint32_t number = versions.empty() ? 1 : versions.rbegin()->first + 1;
  versions.emplace(number, std::move(version));
  return number;
}

void adapt_to_route(const Book& book, Lot& lot, std::size_t old_family) {
  update_rules(book, lot);
  if (lot.order == 0 && waits_for_step(lot) && book.recipe_of(lot).family != old_family &&
      book.rules().has(strict::kCurrentOperations) && !book.model.has_manual_transport)
    queue_for_next_step(book, lot);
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

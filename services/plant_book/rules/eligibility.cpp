#include "services/plant_book/rules/eligibility.h"

#include <algorithm>

#include "platform/base/feature_table.h"
#include "platform/base/instrument.h"
#include "services/plant_book/rules/derived_rules.h"
#include "services/plant_book/rules/late_entries.h"
#include "services/plant_book/rules/level4_copied_rules.h"
#include "services/plant_book/rules/lots.h"
#include "services/plant_book/rules/records.h"
#include "services/plant_book/rules/working_time.h"

namespace cohort::services::dispatch {
namespace {

bool admits_test_wafers(const Book& book, const BookStation& tool, const Lot& lot,
                        const stations::Recipe& recipe) {
  const auto has_visited = [&lot](const BookStation& each) {
    return lot.earlier.stations.contains(each.name) ||
           std::ranges::find(lot.history, each.name, &StepRecord::station) != lot.history.end();
  };
  if (book.stations_of(tool.family) == 1 || !has_visited(tool)) return true;
  if (!book.rules().has(feature::kBoundedWaits) ||
      COHORT_MUTANT("test_wafers_run_out_of_stations")) {
    return false;
  }
  return std::ranges::all_of(book.stations.of_family(tool.family), [&](std::size_t index) {
    return has_visited(book.stations[index]) || !is_qualified(book.stations[index], recipe);
  });
}

const stations::Recipe* recipe_named(const Book& book, const std::string& name) {
  const auto found = std::ranges::find(book.model.recipes, name, &stations::Recipe::name);
  return found == book.model.recipes.end() ? nullptr : &*found;
}

Result<const BookStation*> find_tool_of_family(const Book& book, const std::string& name,
                                               const stations::Recipe& recipe) {
  const BookStation* const tool = book.station(name);
  if (tool == nullptr) return invalid(cause::kStationUnknown, "station '{}' is unknown", name);
  if (tool->family == recipe.family) return tool;
  return invalid(cause::kStationUnsuitable, "{} cannot run recipe {}; choose a tool of family {}",
                 name, recipe.name, book.model.families[recipe.family].name);
}

std::size_t count_qualifications(const Book& book) {
  std::size_t count = 0;
  for (const BookStation& station : book.stations) count += station.qualifications.size();
  return count;
}

bool is_qualified_in_model(const BookStation& tool, const stations::Recipe& recipe) {
  const auto& tools = recipe.qualified_tools;
  return tools.empty() || std::ranges::find(tools, tool.name) != tools.end();
}

void override_dedication(const Book& book, Lot& lot, const DedicateLot& dedicate) {
  const bool has_rule = book.route_of(lot).rule_at(dedicate.step).same_tool_as != 0;
  for (WaferGroup& group : lot.groups) {
    group.overrides.dedications[dedicate.step] = dedicate.station;
    if (dedicate.station.empty() && !has_rule) group.overrides.dedications.erase(dedicate.step);
  }
  const std::string tool = dedicate.station.empty() ? "any tool" : dedicate.station;
  add_note(book, lot, NoteKind::kCorrection,
           {fmt::format("step {} runs on {}", dedicate.step, tool), dedicate.reason, 0,
            dedicate.station});
  update_rules(book, lot);
}

}  // namespace

bool is_qualified(const BookStation& tool, const stations::Recipe& recipe) {
  const auto decision = tool.qualifications.find(recipe.name);
  const bool result = decision == tool.qualifications.end() ? is_qualified_in_model(tool, recipe)
                                                            : decision->second.is_qualified;
  return result || COHORT_MUTANT("qualification_ignored");
}

bool excludes_variant(const Book& book, const BookStation& tool, const Lot& lot,
                      std::uint16_t step) {
  return lot.route != 0 && !tool.is_manual && !book.route_of(lot).spec_at(step).variant.empty();
}

const std::string* dedicated_tool(const Lot& lot, std::uint16_t step) {
  const auto found = lot.flow.dedications.find(step);
  if (found == lot.flow.dedications.end() || COHORT_MUTANT("dedication_ignored")) return nullptr;
  return &found->second;
}

bool is_qualified(const Book& book, const BookStation& tool, const Lot& lot, std::uint16_t step) {
  const stations::Route& route = book.route_of(lot);
  const stations::Recipe& recipe = book.model.recipe_at(route, step);
  if (!is_qualified(tool, recipe)) return false;
  if (lot.route == 0 || tool.qualifications.empty()) return true;
  const stations::StepMatches& matches = book.earlier_routes.at(lot.route).matches;
  if (matches.empty() || matches[step] != 0) return true;
  // A step without a match could be any operation that does the same.
  const stations::Route& current = book.model.route_of(book.product_of(lot));
  return std::ranges::none_of(current.step_specs, [&](const auto& entry) {
    const stations::Recipe& other = book.model.recipe_at(current, entry.first);
    const std::string_view task = stations::task_of(entry.second);
    return !task.empty() && other.family == recipe.family &&
           task == stations::task_of(route.spec_at(step)) &&
           stations::has_generated_recipe(book.model, current, entry.first) &&
           !is_qualified(tool, other);
  });
}

bool may_visit(const Book& book, const BookStation& tool, const Lot& lot, std::uint16_t step) {
  const stations::Recipe& recipe = book.model.recipe_at(book.route_of(lot), step);
  if (!is_qualified(book, tool, lot, step) || excludes_variant(book, tool, lot, step)) return false;
  if (const std::string* const required = dedicated_tool(lot, step)) return *required == tool.name;
  return !book.product_of(lot).is_test_wafers || admits_test_wafers(book, tool, lot, recipe);
}

bool may_visit(const Book& book, const BookStation& tool, const WaitingLot& lot) {
  if (book.simulates_operators && !fits_shift(book, tool, lot)) return false;
  if (lot.stream->product->is_test_wafers || lot.lot->route != 0)
    return may_visit(book, tool, *lot.lot);
  const std::string* const required = dedicated_tool(*lot.lot, lot.step);
  return (required == nullptr || *required == tool.name) &&
         is_qualified(tool, book.model.recipes[lot.recipe]);
}

Result<void> carry_out(Change& change, const QualifyTool& qualify) {
  Book& book = change.book;
  if (auto reason = check_reason(book, qualify.reason); !reason) return reason;
  const stations::Recipe* const recipe = recipe_named(book, qualify.recipe);
  if (recipe == nullptr)
    return invalid(cause::kRecipeUnknown, "recipe '{}' is unknown", qualify.recipe);
  const auto tool = find_tool_of_family(book, qualify.station, *recipe);
  if (!tool) return std::unexpected(tool.error());
  const auto& known = (*tool)->qualifications;
  const auto previous = known.find(recipe->name);
  if (previous == known.end() && count_qualifications(book) >= limits::kMaxQualifications) {
    return limit_exceeded(
        cause::kLimitExceeded,
        "cannot override more than {} qualifications; reverse some, or use the plant file",
        limits::kMaxQualifications);
  }
  const bool restores_model = previous != known.end() &&
                              previous->second.is_qualified != qualify.is_qualified &&
                              is_qualified_in_model(**tool, *recipe) == qualify.is_qualified;
  // Edit the whole family, because test wafers on the other tools' ports may be affected.
  for (const std::size_t index : book.stations.of_family(recipe->family)) {
    BookStation& station = book.stations.edit(index);
    if (station.name != qualify.station) continue;
    change.queues.candidates().mark_family_of(index);
    if (!is_qualified(station, *recipe) && keeps_past_restrictions(book, station)) {
      const auto old = station.qualifications.find(recipe->name);
      remember(
          station.past_restrictions,
          {old == station.qualifications.end() ? 0 : old->second.since_ms, book.now_ms,
           fmt::format("{} was not qualified for {}", station.name, recipe->name), recipe->name});
    }
    if (restores_model) {
      station.qualifications.erase(recipe->name);
    } else {
      station.qualifications[recipe->name] = {qualify.is_qualified, book.now_ms, qualify.reason};
    }
  }
  return {};
}

Result<void> carry_out(Change& change, const DedicateLot& dedicate) {
  const Book& book = change.book;
  if (auto reason = check_reason(book, dedicate.reason); !reason) return reason;
  const auto found = find_active(change.book, dedicate.lot);
  if (!found) return std::unexpected(found.error());
  Lot& lot = **found;
  const stations::Route& route = book.route_of(lot);
  if (dedicate.step < 1 || dedicate.step > route.steps.size()) {
    return invalid(cause::kStepInvalid, "lot {} has no step {}; allowed: 1 to {}", lot.id,
                   dedicate.step, route.steps.size());
  }
  if (dedicate.step == lot.step && lot.order != 0 && waits_for_step(lot)) {
    return refused(cause::kLotBusy, "step {} of lot {} is already dispatched to {}", lot.step,
                   lot.id, book.orders.at(lot.order).station);
  }
  if (!dedicate.station.empty()) {
    const auto tool =
        find_tool_of_family(book, dedicate.station, book.model.recipe_at(route, dedicate.step));
    if (!tool) return std::unexpected(tool.error());
  } else if (!lot.flow.dedications.contains(dedicate.step)) {
    return refused(cause::kDedicationUnknown, "step {} of lot {} has no dedicated tool",
                   dedicate.step, lot.id);
  }
  if (book.rules().has(feature::kDerivedRules)) {
    override_dedication(book, lot, dedicate);
  } else {
    level4::dedicate(lot, dedicate.step, dedicate.station);
  }
  return {};
}

void drop_stale_qualifications(Book& book) {
  for (BookStation& station : book.stations.edit_all()) {
    std::erase_if(station.qualifications,
                  [&book](const auto& each) { return recipe_named(book, each.first) == nullptr; });
  }
}

}  // namespace cohort::services::dispatch

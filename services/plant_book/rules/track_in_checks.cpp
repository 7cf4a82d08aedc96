#include "services/plant_book/rules/track_in_checks.h"

#include <fmt/ranges.h>

#include <algorithm>
#include <ranges>
#include <vector>

#include "platform/base/instrument.h"
#include "platform/base/time_text.h"
#include "services/plant_book/rules/admission.h"
#include "services/plant_book/rules/chart_checks.h"
#include "services/plant_book/rules/derived_rules.h"
#include "services/plant_book/rules/eligibility.h"
#include "services/plant_book/rules/engineering.h"
#include "services/plant_book/rules/late_entries.h"
#include "services/plant_book/rules/materials.h"
#include "services/plant_book/rules/recipe_states.h"
#include "services/plant_book/rules/recovery.h"
#include "services/plant_book/rules/routes.h"
#include "services/plant_book/rules/rules.h"
#include "services/plant_book/rules/working_time.h"
#include "services/plant_book/state/book_time.h"

namespace cohort::services::dispatch {
namespace {

std::string by_user(const std::string& user) {
  return user.empty() ? "" : " by " + user;
}

/// Says who completed a step that the lot has passed, if its record is still in the book.
std::string describe_completion(const Book& book, const Lot& lot, std::uint16_t step) {
  const auto records = lot.history | std::views::reverse;
  const auto record = std::ranges::find(records, step, &StepRecord::step);
  if (step >= lot.step || record == records.end() || record->is_skipped()) return {};
  return fmt::format("; {} was completed at {}{} at {}", step_name(book.route_of(lot), step),
                     record->station, by_user(record->details.user),
                     format_plant_time(record->completed_ms, true));
}

Result<void> check_tool_state(const Book& book, const BookStation& tool, const Lot& lot,
                              std::optional<PlantTime> at_ms) {
  if (is_engineering_run(book, tool, lot, lot.step) || COHORT_MUTANT("track_in_ignores_tool_state"))
    return {};
  const bool is_down = !tool.is_up() && tool.log.since_ms <= at_ms.value_or(book.now_ms);
  if (is_down) {
    return refused(cause::kStationDown, "{} has been {} since {}{}", tool.name,
                   to_string(tool.log.state), format_book_time(book, tool.log.since_ms),
                   tool.log.reason.empty() ? "" : " (" + tool.log.reason + ")");
  }
  if (at_ms) return {};
  if (tool.decided) {
    return refused(cause::kStationDown, "{} is {} after its current job ({})", tool.name,
                   to_string(*tool.decided), tool.decided_reason);
  }
  if (tool.pm.due_plan.empty()) return {};
  return refused(cause::kPmInProgress, "PM {} of {} is due", tool.pm.due_plan, tool.name);
}

Result<void> check_lot_is_ready(const Book& book, const Lot& lot, std::optional<PlantTime> at_ms) {
  const bool is_held = lot.state == LotState::kHeld &&
                       lot.since_ms <= at_ms.value_or(book.now_ms) &&
                       !(at_ms && book.rules().has(feature::kPastRestrictions));
  if (is_held && !COHORT_MUTANT("track_in_ignores_hold")) {
    return refused(cause::kLotHeld, "lot {} is on hold: {}", lot.id, hold_text(lot));
  }
  const PlantTime wait_until_ms =
      derive_rules(book.route_of(lot), lot, at_ms.value_or(book.now_ms)).wait_until_ms;
  if (wait_until_ms != 0) {
    return refused(cause::kLotNotReady, "lot {} must wait until {}", lot.id,
                   format_plant_time(wait_until_ms, true));
  }
  // The verdict on a late entry's previous step still holds the lot when it arrives.
  if (at_ms) return {};
  if (const std::string check = describe_awaited_check(book, lot); !check.empty()) {
    return refused(cause::kLotNotReady, "lot {} is waiting for {}", lot.id, check);
  }
  if (book.model.has_manual_transport || waits_for_step(lot)) return {};
  return refused(cause::kLotNotReady, "lot {} is waiting for its transfer from {} to {}", lot.id,
                 lot.area, book.next_area(lot));
}

Result<void> check_mask_is_usable(const Book& book, const Lot& lot) {
  const std::string& mask = book.route_of(lot).spec_at(lot.step).mask;
  const auto reticle = std::ranges::find(book.reticles, mask, &BookReticle::name);
  if (reticle == book.reticles.end() || reticle->state == ReticleState::kStored ||
      reticle->state == ReticleState::kOnStation) {
    return {};
  }
  return refused(cause::kMaterialUnavailable, "reticle {} is {}", mask, to_string(reticle->state));
}

/// Returns true if the lot may enter the tool behind its running job.
bool may_cascade(const Book& book, const BookStation& tool, const Lot& lot) {
  if (!tool.can_cascade() || tool.cascade_from_ms > book.now_ms) return false;
  const stations::Recipe& recipe = book.recipe_of(lot);
  if (!recipe.setup.empty() && recipe.setup != tool.tooling.setup) return false;
  const auto supplies = supplies_for(book, tool, recipe, lot.wafers.size());
  return !supplies || supplies->reticle.empty();
}

}  // namespace

bool needs_track_in(const Book& book, const Lot& lot) {
  const auto is_manual = [&book](std::size_t index) { return book.stations[index].is_manual; };
  const auto tools = book.stations.of_family(book.recipe_of(lot).family);
  return book.model.has_manual_transport ||
         (!tools.empty() && std::ranges::all_of(tools, is_manual));
}

bool needs_traveler_check(const Book& book, const Lot& lot) {
  if (!book.recovery.unverified.contains(lot.id) || book.is_done(lot)) return false;
  return std::ranges::any_of(book.stations.of_family(book.recipe_of(lot).family),
                             [&book](std::size_t index) { return book.stations[index].is_manual; });
}

std::string format_allowed_tools(const Book& book, const Lot& lot) {
  std::vector<std::string> names;
  for (const std::size_t index : book.stations.of_family(book.recipe_of(lot).family)) {
    if (may_visit(book, book.stations[index], lot)) names.push_back(book.stations[index].name);
  }
  return format_tools(std::move(names));
}

std::string format_tools(std::vector<std::string> names) {
  constexpr std::size_t kMaxListed = 6;
  if (names.empty()) return "no tool";
  if (names.size() > kMaxListed) {
    const std::size_t others = names.size() - (kMaxListed - 1);
    names.resize(kMaxListed);
    names.back() = fmt::format("{} others", others);
  }
  const std::string last = std::move(names.back());
  names.pop_back();
  return names.empty() ? last : fmt::format("{} or {}", fmt::join(names, ", "), last);
}

Result<void> check_track_in(const Book& book, const BookStation& tool, const Lot& lot) {
  if (auto fits = check_lot_fits_tool(book, tool, lot); !fits) return fits;
  if (auto kept = check_process_rules(book, tool, lot, std::nullopt); !kept) return kept;
  if (auto free = check_tool_is_free(book, tool, lot, false); !free) return free;
  const auto supplies = supplies_for(book, tool, book.recipe_of(lot), lot.wafers.size());
  return supplies ? Result<void>() : std::unexpected(supplies.error());
}

std::string admission_warning(const Book& book, const Queues& queues, const Lot& lot) {
  if (const auto obstacle = find_zone_obstacle(book, queues, lot)) {
    return fmt::format("lot {} must start {} within a queue-time limit, but {}", lot.id,
                       step_name(book.route_of(lot), obstacle->step), obstacle->reason);
  }
  if (std::string warning = shift_warning(book, lot); !warning.empty()) return warning;
  if (may_enter(book, queues, lot)) return {};
  return fmt::format("lot {} may exceed the next queue-time limit, because other lots are ahead",
                     lot.id);
}

Result<void> check_position(const Book& book, const Lot& lot, std::uint16_t step,
                            std::optional<std::uint16_t> pass) {
  if (COHORT_MUTANT("tracking_ignores_step") && !book.is_done(lot)) return {};
  const stations::Route& route = book.route_of(lot);
  if (book.is_done(lot)) {
    return refused(cause::kStepInvalid, "lot {} has completed its route{}", lot.id,
                   describe_completion(book, lot, step));
  }
  if (step != lot.step) {
    return refused(cause::kStepInvalid, "lot {} is at {} ({} on {}), not at {}{}", lot.id,
                   step_name(route, lot.step), book.recorded_recipe(lot),
                   format_allowed_tools(book, lot), step_name(route, step),
                   describe_completion(book, lot, step));
  }
  if (pass.value_or(lot.pass) == lot.pass) return {};
  return refused(cause::kStepInvalid,
                 "lot {} is on pass {}, not on pass {}; it was reworked or corrected in the "
                 "meantime, so check its history and try again",
                 lot.id, lot.pass, *pass);
}

Result<void> check_lot_fits_tool(const Book& book, const BookStation& tool, const Lot& lot) {
  const std::string step = step_name(book.route_of(lot), lot.step);
  if (lot.state == LotState::kMoving) {
    return refused(cause::kLotBusy, "lot {} is in transit to {}", lot.id, book.next_area(lot));
  }
  if (lot.order != 0) {
    const Order& order = book.orders.at(lot.order);
    const auto open = book.manual.open_steps.find(lot.id);
    return refused(cause::kLotBusy, "lot {} was already {} {} for {}{} at {}", lot.id,
                   order.track_in.is_tracked_in ? "tracked in at" : "dispatched to", order.station,
                   step, by_user(lot.job.started_by),
                   format_plant_time(open == book.manual.open_steps.end() ? order.created_ms
                                                                          : open->second.started_ms,
                                     true));
  }
  if (lot.question.order != 0) {
    return refused(cause::kResolveRequired,
                   "lot {0} is on hold until its last job is resolved; run: cohort lots why {0}",
                   lot.id);
  }
  if (tool.family != book.recipe_of(lot).family) {
    return refused(cause::kStationUnsuitable, "{} of lot {} ({}) runs on {}, not on {}", step,
                   lot.id, book.recorded_recipe(lot), format_allowed_tools(book, lot), tool.name);
  }
  if (auto running = check_not_paused(book); !running) return running;
  return check_verified(book, lot);
}

Result<void> check_process_rules(const Book& book, const BookStation& tool, const Lot& lot,
                                 std::optional<PlantTime> at_ms) {
  if (at_ms && book.rules().has(feature::kPastRestrictions)) {
    if (auto free = check_past_restrictions(book, tool, lot, *at_ms); !free) return free;
  }
  if (auto ready = check_lot_is_ready(book, lot, at_ms); !ready) return ready;
  const stations::Recipe& recipe = book.recipe_of(lot);
  const auto decided = tool.qualifications.find(recipe.name);
  const bool was_qualified = at_ms && book.rules().has(feature::kPastRestrictions) &&
                             decided != tool.qualifications.end() &&
                             decided->second.since_ms > *at_ms && !dedicated_tool(lot, lot.step);
  if (!may_visit(book, tool, lot) && !was_qualified) {
    std::string reason = "these test wafers have already been there";
    if (const std::string* const required = dedicated_tool(lot, lot.step)) {
      reason = "the step is dedicated to " + *required;
    }
    if (excludes_variant(book, tool, lot, lot.step)) {
      reason = "only a manual tool can run the variant " + book.recorded_recipe(lot);
    }
    if (!is_qualified(book, tool, lot, lot.step)) reason = "it is not qualified for " + recipe.name;
    return refused(cause::kStationUnsuitable, "{} cannot run lot {}: {}; allowed: {}", tool.name,
                   lot.id, reason, format_allowed_tools(book, lot));
  }
  const RecipeDecision* const decision = decision_on(book, recipe);
  if (decision != nullptr && decision->since_ms <= at_ms.value_or(book.now_ms)) {
    return refused(cause::kRecipeStateInvalid, "{}", recipe_obstacle(book, lot));
  }
  if (auto usable = check_mask_is_usable(book, lot); !usable) return usable;
  return check_tool_state(book, tool, lot, at_ms);
}

Result<void> check_tool_is_free(const Book& book, const BookStation& tool, const Lot& lot,
                                bool is_late) {
  if (tool.order == 0 || may_cascade(book, tool, lot) || (is_late && tool.next_order == 0))
    return {};
  const Order& order = book.orders.at(tool.order);
  return refused(cause::kStationBusy, "{} has been busy with {} since {}{}", tool.name,
                 lots_text(order.lots), format_book_time(book, order.created_ms),
                 order.track_in.awaits_track_out ? "; track out first" : "");
}

/// Returns advice if two steps differ only in the recipe names that the converter gave them.
std::string_view advise_common_recipe(const Book& book, const Lot& first, const Lot& other) {
  const stations::Route& route = book.route_of(first);
  const bool is_equal = book.rules().has(feature::kOperationIdentity) &&
                        stations::has_generated_recipe(book.model, route, first.step) &&
                        route.spec_at(first.step).instructions ==
                            book.route_of(other).spec_at(other.step).instructions;
  return is_equal ? "; if they are one process, give both rows the same name in the column Recipe"
                  : "";
}

Result<void> check_batch(const Book& book, const BookStation& tool, std::span<Lot* const> lots) {
  const Lot& first = *lots.front();
  const stations::Recipe& recipe = book.recipe_of(first);
  if (lots.size() > max_batch_size(book, recipe)) {
    return refused(cause::kBatchInvalid, "{} takes at most {} of {} at a time, not {}", tool.name,
                   max_batch_size(book, recipe) == 1
                       ? "1 lot"
                       : fmt::format("{} lots", max_batch_size(book, recipe)),
                   recipe.name, lots.size());
  }
  const Lot* production = nullptr;
  const Lot* test_wafers = nullptr;
  for (const Lot* const lot : lots) {
    if (book.recorded_recipe(*lot) != book.recorded_recipe(first)) {
      return refused(cause::kBatchInvalid,
                     "lots {} and {} cannot share a batch: they need the recipes {} and {}{}",
                     first.id, lot->id, book.recorded_recipe(first), book.recorded_recipe(*lot),
                     advise_common_recipe(book, first, *lot));
    }
    const stations::StepSpec& spec = book.route_of(*lot).spec_at(lot->step);
    if (!spec.variant.empty() &&
        spec.instructions != book.route_of(first).spec_at(first.step).instructions) {
      return refused(cause::kBatchInvalid,
                     "lots {} and {} cannot share a batch: their instructions for {} differ",
                     first.id, lot->id, book.recorded_recipe(first));
    }
    const bool is_test = book.product_of(*lot).is_test_wafers;
    const Lot*& peer = is_test ? test_wafers : production;
    if (peer != nullptr && (is_test || (peer->product != lot->product && !recipe.mixes_products))) {
      return refused(cause::kBatchInvalid, "lots {} and {} cannot share a batch: {}", peer->id,
                     lot->id,
                     is_test ? "both are test wafers" : recipe.name + " does not mix products");
    }
    peer = lot;
  }
  return {};
}

Result<void> check_same_content(const Book& book, std::span<Lot* const> lots) {
  const auto version = [&book](const Lot& lot) {
    return stations::content_version(book.model, book.route_of(lot), lot.step);
  };
  const Lot& first = *lots.front();
  for (const Lot* const lot : lots.subspan(1)) {
    if (version(*lot) == version(first) || COHORT_MUTANT("batch_ignores_instructions")) continue;
    return refused(cause::kBatchInvalid,
                   "lots {} and {} cannot share a batch: the instructions of {} and {} differ",
                   first.id, lot->id, step_name(book.route_of(first), first.step),
                   step_name(book.route_of(*lot), lot->step));
  }
  return {};
}

Result<void> check_late_entry(const Book& book, PlantTime at_ms, PlantTime earliest_ms,
                              const std::string& reason) {
  if (reason.empty()) {
    return invalid(cause::kReasonInvalid, "a late entry needs a reason; add --reason");
  }
  if (auto valid = check_reason(book, reason); !valid) return valid;
  if (at_ms > book.now_ms) {
    return invalid(cause::kTimeInvalid, "the time is in the future; it is now {}",
                   format_plant_time(book.now_ms, true));
  }
  if (at_ms >= earliest_ms) return {};
  return invalid(cause::kTimeInvalid,
                 "the time is before the lot's previous entry, at {}; enter the steps in order",
                 format_plant_time(earliest_ms, true));
}

}  // namespace cohort::services::dispatch

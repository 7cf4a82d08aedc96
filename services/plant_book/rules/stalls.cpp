#include "services/plant_book/rules/stalls.h"

#include <fmt/format.h>

#include <algorithm>
#include <iterator>
#include <utility>

#include "platform/base/feature_table.h"
#include "services/plant_book/queues/steps_ahead.h"
#include "services/plant_book/rules/engineering.h"
#include "services/plant_book/rules/level4_dispatching.h"
#include "services/plant_book/rules/materials.h"
#include "services/plant_book/rules/moves.h"
#include "services/plant_book/rules/recipe_states.h"
#include "services/plant_book/rules/rules.h"
#include "services/plant_book/rules/track_in_checks.h"
#include "services/plant_book/rules/working_time.h"
#include "services/plant_book/state/pm_schedule.h"
#include "services/plant_book/state/stockers.h"
#include "services/plant_book/types/hold_facts.h"
#include "services/plant_book/types/limits.h"

namespace cohort::services::dispatch {
namespace {

using catalog::Recommendation;

constexpr PlantTime kMinIdleTime = 30 * stations::kPlantMinute;

bool lists_recipe(const auto& material, std::size_t recipe) {
  return std::ranges::find(material.recipes, recipe) != material.recipes.end();
}

/// Returns true if the station is in maintenance and has not exceeded twice the planned duration.
bool is_in_planned_maintenance(const Book& book, const BookStation& station) {
  if (station.condition != Condition::kMaintenance) return false;
  PlantTime planned_ms = 0;
  for (const stations::Maintenance& plan : book.family_of(station).maintenance) {
    planned_ms += plan.length_ms;
  }
  return book.now_ms < station.log.since_ms + 2 * planned_ms;
}

std::optional<Stall> station_stall(const Book& book, const BookStation& station) {
  const stations::PmPlan* const plan = running_pm(book, station);
  if (plan != nullptr && !station.decided && station.condition != Condition::kFailed) {
    if (!plan->needs_sign_off) return std::nullopt;
    return Stall{
        "pm",
        station.name,
        fmt::format("{} is down for PM {} and there is no alternative", station.name, plan->name),
        {"stations complete-pm", {{"station", station.name}, {"plan", plan->name}}}};
  }
  if (!station.decided && (station.is_up() || is_in_planned_maintenance(book, station))) {
    return std::nullopt;
  }
  const bool is_vehicle = stations::moves_carriers(book.family_of(station).kind);
  return Stall{
      is_vehicle ? "vehicle" : "station",
      station.name,
      fmt::format("{} is {} and there is no alternative{}", station.name,
                  to_string(station.decided.value_or(station.log.state)),
                  station.condition == Condition::kUp ? "" : "; check the equipment first"),
      {"stations set", {{"station", station.name}, {"state", "standby"}}}};
}

std::optional<Stall> vehicle_stall(const Book& book, const BookStation& vehicle) {
  const auto advise = [&vehicle](std::string_view state, VehicleLevel level) {
    return Stall{
        "vehicle",
        vehicle.name,
        fmt::format("{} is {} and there is no alternative", vehicle.name, state),
        {"transport level", {{"vehicle", vehicle.name}, {"level", std::string(to_string(level))}}}};
  };
  if (vehicle.level != VehicleLevel::kUtilized) {
    return advise(fmt::format("at level {}", to_string(vehicle.level)), VehicleLevel::kUtilized);
  }
  if (is_stranded(book, vehicle)) {
    return advise("stuck in a withdrawn transfer", VehicleLevel::kNoticed);
  }
  return station_stall(book, vehicle);
}

/// If all the lots are on hold, returns a command that releases one of them.
std::optional<Recommendation> release_command(const Book& book,
                                              const std::vector<std::string>& lots) {
  const auto is_held = [&book](const std::string& id) {
    return book.active.at(id).state == LotState::kHeld;
  };
  if (lots.empty() || !std::ranges::all_of(lots, is_held)) return std::nullopt;
  const Lot& lot = book.active.at(lots.front());
  if (lot.question.order != 0) return Recommendation{"lots resolve", {{"lot", lot.id}}};
  return recommend_for(lot, *std::ranges::min_element(lot.holds, {}, &Hold::at_step));
}

std::optional<Stall> ports_stall(const Book& book, const BookStation& tool) {
  if (!book.families_with_ports.contains(tool.family) || tool.ports.free() > 0) return std::nullopt;
  std::vector<std::string> lots;
  for (const auto& [port, lot] : tool.ports.taken) {
    if (port <= tool.ports.count) lots.push_back(lot);
  }
  const auto command = release_command(book, lots);
  if (!command) return std::nullopt;
  return Stall{"ports", tool.name, "held lots occupy all load ports of " + tool.name, *command};
}

std::optional<Stall> recipe_stall(const Book& book, const stations::Recipe& recipe) {
  const RecipeDecision* const decision = decision_on(book, recipe);
  if (decision == nullptr) return std::nullopt;
  const bool can_release = may_become(decision->state, RecipeState::kReleased);
  return Stall{
      "recipe",
      recipe.name,
      fmt::format("recipe {} is {}", recipe.name, to_string(decision->state)),
      {"recipes set", {{"recipe", recipe.name}, {"state", can_release ? "released" : "draft"}}}};
}

Stall stall_of(const BookReticle& unfit) {
  return Stall{
      "reticle",
      unfit.name,
      fmt::format("reticle {} is {}; inspect it first", unfit.name, to_string(unfit.state)),
      {"materials pass-reticle", {{"reticle", unfit.name}}}};
}

/// Returns a stall if the mask of the lot's next step is a reticle that cannot be used.
std::optional<Stall> mask_stall(const Book& book, const Lot& lot) {
  const std::string& mask = book.route_of(lot).spec_at(lot.step).mask;
  const auto reticle = std::ranges::find(book.reticles, mask, &BookReticle::name);
  const bool is_unfit =
      reticle != book.reticles.end() && (reticle->state == ReticleState::kInspectionDue ||
                                         reticle->state == ReticleState::kQuarantined);
  return is_unfit ? std::optional(stall_of(*reticle)) : std::nullopt;
}

std::optional<Stall> reticle_stall(const Book& book, std::size_t recipe) {
  const BookReticle* unfit = nullptr;
  for (std::size_t index = 0; index < book.reticles.size(); ++index) {
    if (!lists_recipe(book.model.reticles[index], recipe)) continue;
    const BookReticle& reticle = book.reticles[index];
    const bool is_due = reticle.state == ReticleState::kInspectionDue;
    if (!is_due && reticle.state != ReticleState::kQuarantined) return std::nullopt;
    if (unfit == nullptr || is_due) unfit = &reticle;
  }
  if (unfit == nullptr) return std::nullopt;
  return stall_of(*unfit);
}

std::optional<Stall> resist_stall(const Book& book, const BookStation& track, std::size_t recipe,
                                  std::size_t wafers) {
  const stations::Resist* const resist = resist_of(book, recipe);
  if (resist == nullptr) return std::nullopt;
  const BookBottle* spare = nullptr;
  for (const auto& [name, bottle] : book.bottles) {
    if (!will_be_usable(book, bottle, track, *resist, wafers)) continue;
    if (bottle.station == track.name) return std::nullopt;
    if (bottle.station.empty() && spare == nullptr) spare = &bottle;
  }
  return Stall{"resist", resist->name,
               fmt::format("{} has no usable bottle of {}", track.name, resist->name),
               spare != nullptr
                   ? Recommendation{"materials place-bottle",
                                    {{"bottle", spare->name}, {"station", track.name}}}
                   : Recommendation{"materials add-bottle", {{"resist", resist->name}}}};
}

std::optional<Stall> state_stall(const Book& book, const BookStation& tool, const Lot& lot,
                                 std::uint16_t step) {
  return is_engineering_run(book, tool, lot, step) ? std::nullopt : station_stall(book, tool);
}

/// Returns a stall if the tool to which the lot's step is dedicated cannot run it. Clearing the
/// dedication puts the wafers at risk, so that is recommended only if the tool is gone.
std::optional<Stall> dedication_stall(const Book& book, const Lot& lot, std::uint16_t step,
                                      const std::string& name) {
  const auto advise = [&](const std::string& problem, Recommendation recommended) {
    return Stall{"dedication", name,
                 fmt::format("step {} of lot {} is dedicated to {}, which is {}", step, lot.id,
                             name, problem),
                 std::move(recommended)};
  };
  const stations::Recipe& recipe = book.model.recipe_at(book.route_of(lot), step);
  const BookStation* const tool = book.station(name);
  if (tool == nullptr || tool->family != recipe.family) {
    return advise(
        "not a tool of family " + book.model.families[recipe.family].name,
        {"lots dedicate", {{"lot", lot.id}, {"step", std::to_string(step)}, {"clear", "true"}}});
  }
  if (excludes_variant(book, *tool, lot, step)) {
    return advise(
        "connected, and cannot run a variant of " + recipe.name,
        {"lots dedicate", {{"lot", lot.id}, {"step", std::to_string(step)}, {"clear", "true"}}});
  }
  if (!is_qualified(*tool, recipe)) {
    return advise(fmt::format("not qualified for {}; qualify the tool first", recipe.name),
                  {"stations qualify", {{"station", name}, {"recipe", recipe.name}}});
  }
  const std::optional<Stall> down = state_stall(book, *tool, lot, step);
  if (!down) return std::nullopt;
  const std::string state = down->kind == "pm"
                                ? "down for PM " + tool->pm.due_plan
                                : std::string(to_string(tool->decided.value_or(tool->log.state)));
  return advise(state + "; restore the tool first", down->recommended);
}

std::optional<Stall> qualification_stall(const Book& book, const stations::Recipe& recipe) {
  const auto tools = book.stations.of_family(recipe.family);
  const auto qualifies = [&](std::size_t index) {
    return is_qualified(book.stations[index], recipe);
  };
  if (tools.empty() || std::ranges::any_of(tools, qualifies)) return std::nullopt;
  // Prefer a tool that a person has disqualified to one that never was qualified.
  const std::size_t advised = std::ranges::max(tools, {}, [&](std::size_t index) {
    return book.stations[index].qualifications.contains(recipe.name);
  });
  return Stall{
      "qualification",
      recipe.name,
      "no tool is qualified for recipe " + recipe.name,
      {"stations qualify", {{"station", book.stations[advised].name}, {"recipe", recipe.name}}}};
}

/// Returns the tool on whose load port the lot waits for the step, or an empty string.
std::string loaded_tool(const Lot& lot, std::uint16_t step) {
  return step == lot.step && lot.state == LotState::kWaiting ? lot.ports.at : std::string();
}

/// Returns a stall if no permitted tool can run the step.
std::optional<Stall> tools_stall(const Book& book, const Lot& lot, std::uint16_t step) {
  const std::string only_tool = loaded_tool(lot, step);
  const std::size_t family = book.model.recipe_at(book.route_of(lot), step).family;
  std::optional<Stall> found;
  std::pair<bool, bool> found_rank;
  for (const std::size_t index : book.stations.of_family(family)) {
    const BookStation& tool = book.stations[index];
    if (only_tool.empty() ? !may_visit(book, tool, lot, step) : tool.name != only_tool) continue;
    std::optional<Stall> stall = find_tool_stall(book, tool, lot, step);
    if (!stall) return std::nullopt;
    // Report the tool that is easiest to make available: prefer a tool that is in service, then one
    // that needs no repair.
    const std::pair rank(!state_stall(book, tool, lot, step), tool.condition == Condition::kUp);
    if (found && rank <= found_rank) continue;
    found = std::move(stall);
    found_rank = rank;
  }
  return found;
}

}  // namespace

const stations::Resist* resist_of(const Book& book, std::size_t recipe) {
  const auto resist = std::ranges::find_if(
      book.model.resists, [recipe](const auto& each) { return lists_recipe(each, recipe); });
  return resist == book.model.resists.end() ? nullptr : &*resist;
}

std::optional<Stall> find_tool_stall(const Book& book, const BookStation& tool, const Lot& lot,
                                     std::uint16_t step) {
  std::optional<Stall> stall = state_stall(book, tool, lot, step);
  if (!stall && loaded_tool(lot, step).empty()) stall = ports_stall(book, tool);
  if (stall) return stall;
  return resist_stall(book, tool, book.route_of(lot).steps[step - 1u], lot.wafers.size());
}

std::optional<Stall> find_step_stall(const Book& book, const Lot& lot, std::uint16_t step) {
  const std::size_t recipe = book.route_of(lot).steps[step - 1u];
  const std::string* const dedicated = dedicated_tool(lot, step);
  std::optional<Stall> stall = recipe_stall(book, book.model.recipes[recipe]);
  if (!stall) stall = reticle_stall(book, recipe);
  if (!stall && dedicated != nullptr) stall = dedication_stall(book, lot, step, *dedicated);
  if (!stall) stall = qualification_stall(book, book.model.recipes[recipe]);
  return stall ? stall : tools_stall(book, lot, step);
}

std::optional<Stall> find_stocker_stall(const Book& book, const Queues& queues,
                                        const std::string& area) {
  const Places* const places = queues.places().stocker(area);
  if (places == nullptr) return std::nullopt;
  if (places->is_down) return station_stall(book, *stocker_at(book, area));
  if (places->free() > 0 || queues.held().size() < places->all) return std::nullopt;
  std::vector<std::string> held;
  std::ranges::set_intersection(queues.places().stored_lots(area), queues.held(),
                                std::back_inserter(held));
  const auto command = release_command(book, held);
  if (!command || held.size() < places->all) return std::nullopt;
  const std::string& name = stocker_at(book, area)->name;
  return Stall{"full-stocker", name, "held lots occupy all locations in stocker " + name, *command};
}

std::optional<Stall> find_transport_stall(const Book& book) {
  std::optional<Stall> found;
  for (std::size_t family = 0; family < book.model.families.size(); ++family) {
    if (!stations::moves_carriers(book.model.families[family].kind)) continue;
    for (const std::size_t index : book.stations.of_family(family)) {
      std::optional<Stall> stall = vehicle_stall(book, book.stations[index]);
      if (!stall) return std::nullopt;
      if (!found || book.stations[index].condition == Condition::kUp) found = std::move(stall);
    }
  }
  return found;
}

StallFinder::StallFinder(const Book& book, const Queues& queues)
    : book_(book), queues_(queues), vehicles_(find_transport_stall(book)) {
  for (const std::string& area : book.model.layout.areas) {
    auto stall = find_stocker_stall(book, queues, area);
    if (stall) stockers_.emplace(area, std::move(*stall));
  }
}

std::optional<Stall> StallFinder::find(const Lot& lot) {
  if (lot.state == LotState::kAwaitingMove) {
    if (auto stall = find_en_route(lot, lot.step)) return stall;
    return book_.is_done(lot) ? std::nullopt : find_at_step(lot, lot.step);
  }
  if (lot.state != LotState::kWaiting) return std::nullopt;
  if (auto stall = find_at_step(lot, lot.step)) return stall;
  // Obstacles further ahead only cause a warning at track-in.
  if (needs_track_in(book_, lot)) return mask_stall(book_, lot);
  if (queues_.places().is_cut_off(book_.recipe_of(lot).family)) {
    if (auto stall = find_en_route(lot, lot.step)) return stall;
  }
  const stations::Route& route = book_.route_of(lot);
  for (const std::uint16_t step : book_.rules().has(feature::kBlockedZones)
                                      ? zone_steps_ahead(route, lot)
                                      : level4::zone_steps_ahead(route, lot)) {
    if (auto stall = find_at_step(lot, step)) return stall;
    if (auto stall = find_en_route(lot, step)) return stall;
  }
  return std::nullopt;
}

std::optional<Stall> StallFinder::find_long_wait(const Lot& lot) const {
  const bool is_queued = lot.state == LotState::kWaiting || lot.state == LotState::kAwaitingMove;
  const PlantTime max_ms =
      lot.priority == Priority::kNormal ? limits::kMaxWait : limits::kMaxHotLotWait;
  if (!is_queued || book_.now_ms <= lot.since_ms + max_ms) return std::nullopt;
  if (!book_.rules().has(feature::kUsefulWaits) || book_.is_done(lot)) return std::nullopt;
  const std::size_t family = book_.recipe_of(lot).family;
  const auto is_idle = [&](std::size_t index) {
    const BookStation& tool = book_.stations[index];
    // People go home at night, so only a calendar can tell whether they have overlooked the lot.
    if (needs_track_in(book_, tool)) {
      const stations::WorkCalendar calendar = calendar_of(book_, tool);
      const PlantTime since_ms = std::max(lot.since_ms, lot.flow.wait_until_ms);
      if (calendar.is_continuous() || book_.now_ms <= calendar.after(since_ms, max_ms))
        return false;
    }
    // A tool that is only between two jobs does not count, or the alarm would chatter.
    const bool is_available =
        tool.is_in_service() || is_engineering_run(book_, tool, lot, lot.step);
    return is_available && tool.order == 0 && book_.now_ms - tool.log.since_ms >= kMinIdleTime &&
           may_visit(book_, tool, lot);
  };
  if (std::ranges::none_of(book_.stations.of_family(family), is_idle)) return std::nullopt;
  return Stall{
      std::string(kLongWait),
      book_.model.families[family].name,
      fmt::format("has an idle tool, but lot {0} has been waiting for step {1} for over {2} h; "
                  "for the reason, see: cohort lots why {0}",
                  lot.id, lot.step, max_ms / stations::kPlantHour),
      {}};
}

std::optional<Stall> StallFinder::find_en_route(const Lot& lot, std::uint16_t step) const {
  const auto stocker = stockers_.find(book_.model.area_at(book_.route_of(lot), step));
  return stocker == stockers_.end() ? vehicles_ : stocker->second;
}

std::optional<Stall> StallFinder::find_at_step(const Lot& lot, std::uint16_t step) {
  if (dedicated_tool(lot, step) != nullptr) return find_step_stall(book_, lot, step);
  const std::size_t recipe = book_.route_of(lot).steps[step - 1u];
  const std::uint64_t serial = book_.product_of(lot).is_test_wafers ? lot.serial : 0;
  const auto [entry, is_new] =
      steps_.try_emplace({recipe, lot.wafers.size(), loaded_tool(lot, step), serial});
  if (is_new) entry->second = find_step_stall(book_, lot, step);
  return entry->second;
}

std::vector<Stall> find_stalls(const Book& book) {
  const Queues queues(book);
  StallFinder finder(book, queues);
  std::vector<Stall> stalls;
  for (const auto& [id, lot] : book.active) {
    const std::optional<Stall> stall = finder.find(lot);
    if (!stall) continue;
    const auto known = std::ranges::find_if(stalls, [&stall](const Stall& each) {
      return each.kind == stall->kind && each.source == stall->source;
    });
    (known == stalls.end() ? stalls.emplace_back(*stall) : *known).lots.push_back(id);
  }
  return stalls;
}

}  // namespace cohort::services::dispatch

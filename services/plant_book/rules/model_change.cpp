#include "services/plant_book/rules/model_change.h"

#include <algorithm>

#include "platform/base/feature_table.h"
#include "platform/base/instrument.h"
#include "services/plant_book/rules/change_control.h"
#include "services/plant_book/rules/derived_rules.h"
#include "services/plant_book/rules/eligibility.h"
#include "services/plant_book/rules/level4_copied_rules.h"
#include "services/plant_book/rules/load_ports.h"
#include "services/plant_book/rules/lot_ids.h"
#include "services/plant_book/rules/manual_transport.h"
#include "services/plant_book/rules/materials.h"
#include "services/plant_book/rules/queue_time.h"
#include "services/plant_book/rules/recipe_renames.h"
#include "services/plant_book/rules/recovery.h"
#include "services/plant_book/rules/routes.h"
#include "services/plant_book/rules/station_states.h"
#include "services/plant_book/rules/strict_rules.h"
#include "services/plant_book/rules/working_time.h"
#include "services/plant_book/types/limits.h"

namespace cohort::services::dispatch {
namespace {

/// The versions of routes that lots keep; before level 2 lots follow the step numbers of the new
/// one, as the first release does.
RouteAssignment versions_for(const Book& book, const stations::PlantModel& model) {
  if (book.rules().has(feature::kRouteVersions)) return assign_routes(book, model);
  RouteAssignment none;
  for (const auto& [id, lot] : book.active) none.by_lot[id] = 0;
  return none;
}

Result<void> keeps_lot(const Book& book, const stations::PlantModel& model,
                       const RouteAssignment& versions, const Lot& lot) {
  if (model.product(lot.product) == nullptr) {
    return refused<texts::kProductInUse>(cause::kModelInUse, book, lot.id, lot.product);
  }
  const stations::Route& route = versions.route_of(model, lot);
  if (lot.step > stations::step_out(route)) {
    return refused(cause::kModelInUse, "lot {} is at step {}, which the change would remove",
                   lot.id, lot.step);
  }
  const std::string& next = model.area_at(route, lot.step);
  // A hand-carried lot waits wherever its last step has left it.
  const bool is_hand_carried =
      lot.order == 0 && (book.model.has_manual_transport || model.has_manual_transport);
  // An idle lot follows its operation to another recipe's tools.
  const bool follows_recipe = waits_for_step(lot) && lot.order == 0 &&
                              strict::kCurrentOperations.is_in(model.edition) &&
                              model.recipe_at(route, lot.step).name != book.recipe_of(lot).name;
  if (!is_hand_carried && (!model.layout.has(lot.area) ||
                           (waits_for_step(lot) && next != lot.area && !follows_recipe))) {
    return refused<texts::kStepRelocated>(cause::kModelInUse, book, lot.id, lot.area, lot.step);
  }
  // The area to which the lot is, or may have been, moved; empty: none.
  const std::string& destination =
      lot.state == LotState::kMoving ? book.orders.at(lot.order).to : lot.question.to;
  if (!destination.empty() && next != destination) {
    return refused<texts::kDestinationRelocated>(cause::kModelInUse, book, lot.id, destination,
                                                 lot.step);
  }
  return {};
}

/// All lots keep their product, their place and their way. The refusal names those that would not.
Result<void> keeps_lots(const Book& book, const stations::PlantModel& model,
                        const RouteAssignment& versions) {
  for (const auto& [obstacle, lots] : versions.obstacles) {
    return refused<texts::kRouteBroken>(cause::kModelInUse, book, lots_text(lots), obstacle);
  }
  std::optional<Error> first;
  std::vector<std::string> more;
  for (const auto& [id, lot] : book.active) {
    const auto kept = keeps_lot(book, model, versions, lot);
    if (kept) continue;
    if (first) more.push_back(id);
    if (!first) first = kept.error();
  }
  if (!first) return {};
  const bool names_all = book.rules().has(feature::kRouteVersions) && !more.empty();
  if (names_all) first->text += format_text<texts::kOtherLotsAffected>(book.level, lots_text(more));
  return std::unexpected(*first);
}

Result<void> may_change_to(const Book& book, const stations::PlantModel& model,
                           const RouteAssignment& versions) {
  if (auto kept = keeps_lots(book, model, versions); !kept) return kept;
  if (versions.earlier.size() > limits::max_earlier_routes(book.level)) {
    return limit_exceeded<texts::kTooManyRouteVersions>(cause::kLimitExceeded, book,
                                                        versions.earlier.size(),
                                                        limits::max_earlier_routes(book.level));
  }
  const PlannedLot* first = nullptr;
  std::vector<std::string> more;
  for (const PlannedLot& planned : book.plan) {
    if (model.product(planned.product) != nullptr) continue;
    if (first != nullptr) more.push_back(planned.lot);
    if (first == nullptr) first = &planned;
  }
  if (first != nullptr) {
    const bool names_all = book.rules().has(feature::kRouteVersions) && !more.empty();
    return refused<texts::kProductPlanned>(
        cause::kModelInUse, book, first->lot, first->product,
        names_all ? format_text<texts::kOtherPlannedLotsAffected>(book.level) + lots_text(more)
                  : "");
  }
  for (const auto& [id, order] : book.orders) {
    const bool has_areas = order.kind == OrderKind::kStep ||
                           (model.layout.has(order.from) && model.layout.has(order.to));
    if (has_areas && model.station(order.station) != nullptr) continue;
    return refused<texts::kStationInUse>(cause::kModelInUse, book, order.station, id);
  }
  return {};
}

/// Refuses to change the kind or area of a station that has an order.
Result<void> validate_busy_stations(const Book& book, const stations::PlantModel& model) {
  for (const BookStation& station : book.stations) {
    if (station.order == 0) continue;
    const stations::Family& before = book.family_of(station);
    const stations::Family& after = model.family_of(*model.station(station.name));
    const bool is_moved = !stations::moves_carriers(before.kind) &&
                          book.model.layout.areas[before.area] != model.layout.areas[after.area];
    if (before.kind == after.kind && !is_moved) continue;
    return refused(
        cause::kModelInUse,
        "cannot change the kind or area of station {0} during job {1}; take it out of service "
        "(cohort stations set {0} non-scheduled) and apply the change when the job has ended",
        station.name, station.order);
  }
  return {};
}

Result<void> validate_edit(const Book& book, const stations::PlantModel& model) {
  for (const stations::Product& product : model.products) {
    if (product.cycle_ms >= 0 && product.cycle_ms <= limits::kMaxDuration) continue;
    return invalid(cause::kModelInvalid,
                   "product {}: the cycle time is out of range; allowed: 0 to {} years",
                   product.name, limits::kMaxDuration / limits::kYear);
  }
  if (auto valid = validate_materials(book, model); !valid) return valid;
  return validate_busy_stations(book, model);
}

Result<void> check_model_at_level(const Book& book, const stations::PlantModel& model) {
  if (book.rules().has(feature::kLargeLines)) return stations::check_model(model);
  if (book.rules().has(feature::kOperations)) return stations::check_model_level5(model);
  return book.rules().has(feature::kValidation) ? stations::check_model_level4(model)
                                                : stations::check_model_legacy(model);
}

Result<void> check_nothing_lifted(const Book& book, const ChangeModel& to,
                                  const RouteAssignment& versions, bool is_strict) {
  if (to.lifts_restrictions || !book.rules().has(feature::kChangeControl)) return {};
  const std::string lifted = describe_lifted(book, to.model, versions, is_strict);
  if (lifted.empty()) return {};
  return refused(cause::kRestrictionLifted,
                 "the change would lift or move restrictions: {}. Correct the file, or confirm the "
                 "change with: cohort plant apply --lift-restrictions",
                 lifted);
}

/// Returns the family of each lot's next step, as an index into `model`, or beyond if it is gone.
std::map<std::string, std::size_t> map_next_families(const Book& book,
                                                     const stations::PlantModel& model) {
  std::map<std::string_view, std::size_t> indexes;
  for (const stations::Family& family : model.families)
    indexes.emplace(family.name, indexes.size());
  std::map<std::string, std::size_t> families;
  for (const auto& [id, lot] : book.active) {
    const auto found = book.is_done(lot)
                           ? indexes.end()
                           : indexes.find(book.model.families[book.recipe_of(lot).family].name);
    families[id] = found == indexes.end() ? indexes.size() : found->second;
  }
  return families;
}

bool can_have_ports(const stations::Family& family) {
  return !stations::moves_carriers(family.kind) && family.kind != stations::EquipmentKind::kStocker;
}

void clear_invalid_ports(Book& book) {
  for (BookStation& station : book.stations.edit_all()) {
    const bool has_family = station.family < book.model.families.size();
    if (station.ports == LoadPorts() || !has_family || can_have_ports(book.family_of(station))) {
      continue;
    }
    station.ports = {};
    for (auto& [id, lot] : book.active) {
      if (lot.ports.at == station.name) lot.ports.at.clear();
      if (lot.ports.ahead == station.name) lot.ports.ahead.clear();
    }
  }
}

/// Puts a former vehicle back into use, because no command changes the level of a tool.
void reset_levels_of_tools(Book& book) {
  for (BookStation& station : book.stations.edit_all()) {
    if (!stations::moves_carriers(book.family_of(station).kind))
      station.level = VehicleLevel::kUtilized;
  }
}

/// Gives vehicles that were added to a controller its state, so that one that is down stays down.
void share_controller_states(Book& book) {
  for (std::size_t index = 1; index < book.stations.size(); ++index) {
    const BookStation& previous = book.stations[index - 1];
    BookStation& entry = book.stations.edit(index);
    if (entry.name != previous.name || entry.order != 0) continue;
    entry.level = previous.level;
    entry.reported_ms = previous.reported_ms;
    if (entry.condition == previous.condition && entry.decided == previous.decided) continue;
    entry.condition = previous.condition;
    entry.decided = previous.decided;
    entry.decided_reason = previous.decided_reason;
    update_equipment_state(book, entry, book.now_ms, false);
  }
}

}  // namespace

std::vector<BookStation> stations_for(const stations::PlantModel& model,
                                      const StationTable& known) {
  std::vector<BookStation> entries;
  for (const stations::Station& station : model.stations) {
    const auto before = known.named(station.name);
    const std::size_t count = model.family_of(station).jobs_at_once();
    for (std::size_t n = 0; n < std::max(count, before.size()); ++n) {
      BookStation entry = n < before.size() ? known[before[n]] : BookStation{};
      if (n >= count && (entry.order == 0 || COHORT_MUTANT("model_drops_busy_vehicle"))) continue;
      entry.name = station.name;
      entry.family = station.family;
      entry.is_manual = station.is_manual;
      entries.push_back(std::move(entry));
    }
  }
  return entries;
}

bool has_surplus_entries(const Book& book) {
  std::size_t count = 0;
  for (const stations::Station& station : book.model.stations) {
    count += book.model.family_of(station).jobs_at_once();
  }
  return book.stations.size() > count;
}

void drop_surplus_entries(Book& book) {
  std::vector<BookStation> entries = stations_for(book.model, book.stations);
  if (entries.size() != book.stations.size()) book.stations.assign(std::move(entries));
}

void repair_stations(Book& book) {
  if (book.rules().has(feature::kValidation)) return;
  clear_invalid_ports(book);
  std::vector<BookStation> entries = book.stations.all();
  for (const auto& [id, order] : book.orders) {
    const bool has_entry = std::ranges::find(entries, id, &BookStation::order) != entries.end();
    if (has_entry || order.kind != OrderKind::kMove) continue;
    const auto last =
        std::ranges::find(entries.rbegin(), entries.rend(), order.station, &BookStation::name);
    if (last == entries.rend()) continue;
    BookStation entry = *last;
    entry.order = id;
    entries.insert(last.base(), std::move(entry));
  }
  book.stations.assign(std::move(entries));
}

Result<void> carry_out(Change& change, const ChangeModel& to) {
  Book& book = change.book;
  if (auto sound = check_model_at_level(book, to.model); !sound) return sound;
  RouteAssignment versions = versions_for(book, to.model);
  if (auto allowed = may_change_to(book, to.model, versions); !allowed) return allowed;
  if (book.rules().has(feature::kValidation)) {
    if (auto valid = validate_edit(book, to.model); !valid) return valid;
  }
  const bool is_strict = book.rules().has(strict::kCurrentOperations);
  Result<void> kept = check_nothing_lifted(book, to, versions, is_strict);
  if (kept && !is_strict && book.rules().has(feature::kOperationIdentity)) {
    warn_about_edition(change, strict::kCurrentOperations,
                       check_nothing_lifted(book, to, versions, /*is_strict=*/true));
  }
  if (kept = enforce_lifting_check(change, std::move(kept)); !kept) return kept;
  auto decisions = rename_decisions(book, to.model);
  if (!decisions) return std::unexpected(decisions.error());
  if (auto idle = check_tool_modes(book, to.model); !idle) return idle;
  if (auto unique = check_new_station_names(book, to.model); !unique) return unique;
  const bool had_manual_transport = book.model.has_manual_transport;
  if (to.lifts_restrictions) record_lifted(book, to.model, versions);
  const std::map<std::string, std::size_t> old_families = map_next_families(book, to.model);
  update_switched_tools(book, to.model);
  book.stations.assign(stations_for(to.model, book.stations));
  for (BookStation& tool : book.stations.edit_all())
    tool.qualifications = decisions->qualifications[tool.name];
  book.recipes = std::move(decisions->states);
  change.applied.notice = std::move(decisions->notice);
  update_past_restrictions(book, to.model);
  take_materials(book, to.model);
  book.model = to.model;
  adapt_to_calendar(book);
  book.earlier_routes = std::move(versions.earlier);
  const auto is_gone = [&book](const auto& entry) {
    return std::ranges::find(book.model.recipes, entry.first, &stations::Recipe::name) ==
           book.model.recipes.end();
  };
  std::erase_if(book.recipes, is_gone);
  std::erase_if(book.bodies, is_gone);
  std::erase_if(book.remarks, [&book](const auto& remark) {
    return book.model.station(remark.first) == nullptr;
  });
  const bool derives_rules = book.rules().has(feature::kDerivedRules);
  for (auto& [id, lot] : book.active) {
    lot.route = versions.by_lot.at(id);
    if (!book.model.layout.has(lot.area)) lot.area = book.model.layout.entry();
    if (lot.route != 0 && book.earlier_routes.at(lot.route).kept_recipe_step != 0)
      book.lots_with_kept_recipe.insert(id);
    if (derives_rules) {
      adapt_to_route(book, lot, old_families.at(id));
    } else {
      level4::drop_stale_timers(book, lot);
    }
  }
  if (book.rules().has(feature::kValidation)) {
    drop_stale_qualifications(book);
    reset_levels_of_tools(book);
    share_controller_states(book);
    return_stranded_materials(book);
  }
  if (!COHORT_MUTANT("model_keeps_load_ports")) clear_invalid_ports(book);
  update_ports(book);
  update_manual_modes(book, had_manual_transport);
  if (derives_rules) {  // A new or shorter limit may have expired; hold its lots before
                        // dispatching.
    change.queues.update(book);
    expire_timers(change);
  }
  return {};
}

}  // namespace cohort::services::dispatch

#include "services/planning/forecast/simulated_operators.h"

#include <algorithm>
#include <array>
#include <cstddef>
#include <map>
#include <string>
#include <utility>

#include "services/plant_book/rules/derived_rules.h"
#include "services/plant_book/rules/working_time.h"

namespace cohort::services::planning {
namespace {

/// Operators can meet a queue-time limit in ways that dispatch cannot, such as by batching lots at
/// different steps. Enforcing the limit would leave such lots on hold, without an ETA. The limit is
/// only counted instead, but it still ranks the lots, as in the operators' dispatch lists.
void remove_operator_duties(dispatch::Book& book, stations::Route& route) {
  for (auto& [step, spec] : route.step_specs) spec.measures.clear();
  const auto is_manual = [&](const stations::QueueLimit& limit) {
    return stations::is_hand_loaded(book.model, book.model.recipe_at(route, limit.to_step).family);
  };
  for (const stations::QueueLimit& limit : route.queue_limits) {
    if (!is_manual(limit)) continue;
    route.counted_limits.push_back(limit);
    book.operator_limits.emplace(limit.from_step, limit.to_step);
  }
  std::erase_if(route.queue_limits, is_manual);
}

/// Gives each variant a recipe of its own, because automatic dispatch forms batches by recipe.
void add_variant_recipes(dispatch::Book& book, stations::Route& route,
                         std::map<std::string, std::size_t>& indexes) {
  stations::PlantModel& model = book.model;
  for (const auto& [step, spec] : route.step_specs) {
    if (spec.variant.empty()) continue;
    stations::Recipe recipe = model.recipe_at(route, step);
    const auto decision = book.recipes.find(recipe.name);
    recipe.name = stations::recorded_recipe(recipe, spec.variant);
    if (decision != book.recipes.end()) book.recipes.emplace(recipe.name, decision->second);
    const auto [known, is_new] = indexes.try_emplace(recipe.name, model.recipes.size());
    route.steps[step - 1U] = known->second;
    if (is_new) model.recipes.push_back(std::move(recipe));
  }
}

}  // namespace

bool needs_operators(const stations::PlantModel& model) {
  return model.has_manual_transport ||
         std::ranges::any_of(model.stations, &stations::Station::is_manual);
}

dispatch::PlantBook with_simulated_operators(const dispatch::PlantBook& source) {
  const dispatch::Book& live = source.book();
  const auto has_specs = [](const stations::Route& route) { return !route.step_specs.empty(); };
  const bool is_affected =
      needs_operators(live.model) || std::ranges::any_of(live.model.routes, has_specs) ||
      std::ranges::any_of(
          live.earlier_routes, has_specs,
          [](const auto& entry) -> const stations::Route& { return entry.second.route; });
  if (!is_affected || live.simulates_operators) return source;
  dispatch::Book book = live;
  book.simulates_operators = true;
  book.manual.unsent_runs.clear();
  for (stations::Recipe& recipe : book.model.recipes) {
    if (!stations::is_hand_loaded(book.model, recipe.family)) continue;
    if (recipe.min_batch_lots == 0) recipe.min_batch_lots = 1;
    recipe.measures.reset();
    recipe.more_measures.clear();
  }
  for (stations::Route& route : book.model.routes) remove_operator_duties(book, route);
  std::map<std::string, std::size_t> recipe_indexes;
  if (!book.earlier_routes.empty()) {
    for (const stations::Recipe& recipe : book.model.recipes)
      recipe_indexes.emplace(recipe.name, recipe_indexes.size());
  }
  for (auto& [number, version] : book.earlier_routes) {
    remove_operator_duties(book, version.route);
    add_variant_recipes(book, version.route, recipe_indexes);
  }
  for (auto& [name, lot] : book.active) dispatch::update_rules(book, lot);
  return dispatch::PlantBook(std::move(book));
}

void apply_allowance(stations::PlantModel& model, std::uint64_t seed) {
  constexpr std::array<std::int64_t, 9> kEighths{5, 4, 0, 8, 2, 6, 1, 7, 3};
  const std::int64_t share = model.calendar.allowance_percent * kEighths.at(seed % kEighths.size());
  std::vector<std::optional<stations::WorkCalendar>> calendars(model.families.size());
  for (std::size_t at = 0; at < calendars.size(); ++at) {
    if (!is_hand_loaded(model, at)) continue;
    calendars[at].emplace(staffed_hours(model, model.families[at]), stations::CalendarDates());
  }
  for (stations::Recipe& recipe : model.recipes) {
    const std::optional<stations::WorkCalendar>& calendar = calendars[recipe.family];
    const stations::PlantTime attended_ms = attended_time(model, recipe);
    const stations::PlantTime extra_ms = attended_ms * share / 800;
    // A job that only just fits a shift must not turn into one that runs overnight.
    if (calendar && calendar->can_cover(attended_ms + extra_ms)) recipe.process_ms += extra_ms;
  }
}

SimulatedOperators::SimulatedOperators(const dispatch::Book& book, PlantTime now_ms) {
  std::vector<stations::WorkingHours> known(1);
  for (const dispatch::BookStation& tool : book.stations) {
    const stations::WorkingHours hours = hours_of(book, tool);
    if (hours.is_continuous() || std::ranges::count(known, hours) > 0) continue;
    known.push_back(hours);
    events_.insert(calendars_.emplace_back(calendar_of(book, hours)).next_shift_start(now_ms));
  }
  for (const stations::OperatorCrew& crew : book.model.calendar.crews) {
    crews_.push_back({std::vector<PlantTime>(crew.people)});
  }
}

SimulatedOperators::Crew* SimulatedOperators::find_crew(const dispatch::Book& book,
                                                        const dispatch::BookStation& tool) {
  const auto crew = stations::find_crew(book.model, book.family_of(tool));
  return crew && (tool.is_manual || book.model.has_manual_transport) ? &crews_[*crew] : nullptr;
}

void SimulatedOperators::occupy(Crew& crew, PlantTime until_ms) {
  PlantTime& free_ms = *std::ranges::min_element(crew.free_ms);
  free_ms = std::max(free_ms, until_ms);
  events_.insert(free_ms);
}

bool SimulatedOperators::load(const dispatch::Book& book, const dispatch::Order& order,
                              PlantTime now_ms) {
  if (order.kind != dispatch::OrderKind::kStep || (calendars_.empty() && crews_.empty()))
    return true;
  const auto recipe_of = [&book](std::uint64_t id) -> const stations::Recipe& {
    return book.recipe_of(book.active.at(book.orders.at(id).lots.front()));
  };
  const auto fits = [&](std::uint64_t id) {
    return calendar_of(book, *book.station(book.orders.at(id).station))
               .next_start(now_ms, attended_time(book.model, recipe_of(id))) == now_ms;
  };
  const dispatch::BookStation& tool = *book.station(order.station);
  Crew* const crew = find_crew(book, tool);
  if (crew == nullptr) return fits(order.id);
  std::vector<std::uint64_t>& waiting = crew->waiting_orders;
  std::erase_if(waiting, [&book](std::uint64_t id) { return !book.orders.contains(id); });
  if (std::ranges::count(waiting, order.id) == 0) waiting.push_back(order.id);
  if (std::ranges::min(crew->free_ms) > now_ms) return false;
  const auto first = std::ranges::find_if(waiting, fits);
  if (first == waiting.end() || *first != order.id) return false;
  waiting.erase(first);
  const stations::Family& family = book.family_of(tool);
  const bool stays = family.staffing.attendance == stations::Attendance::kHandsOn;
  occupy(*crew, now_ms + (stays ? job_time(book.model, recipe_of(order.id)) : family.load_ms));
  return true;
}

stations::PlantTime SimulatedOperators::unload(const dispatch::Book& book,
                                               const dispatch::Order& order, PlantTime end_ms,
                                               PlantTime now_ms) {
  if (order.kind != dispatch::OrderKind::kStep || (calendars_.empty() && crews_.empty()))
    return end_ms;
  const dispatch::BookStation& tool = *book.station(order.station);
  const stations::Family& family = book.family_of(tool);
  const stations::WorkCalendar calendar = calendar_of(book, tool);
  const PlantTime done_ms = calendar.after(end_ms - family.unload_ms, family.unload_ms);
  Crew* const crew = find_crew(book, tool);
  if (crew == nullptr) return done_ms;
  if (family.staffing.attendance == stations::Attendance::kHandsOn) {
    if (end_ms > now_ms) occupy(*crew, end_ms);  // The job began before the forecast.
    return done_ms;
  }
  // Reserving a person for a later time would keep that person from working until then.
  if (done_ms > now_ms) return done_ms;
  const PlantTime out_ms = calendar.after(
      std::max(end_ms - family.unload_ms, std::ranges::min(crew->free_ms)), family.unload_ms);
  occupy(*crew, out_ms);
  return out_ms;
}

std::optional<stations::PlantTime> SimulatedOperators::next_event() const {
  return events_.empty() ? std::nullopt : std::optional(*events_.begin());
}

bool SimulatedOperators::advance(PlantTime now_ms) {
  if (events_.empty() || *events_.begin() > now_ms) return false;
  events_.erase(events_.begin(), events_.upper_bound(now_ms));
  for (const stations::WorkCalendar& calendar : calendars_)
    events_.insert(calendar.next_shift_start(now_ms));
  return true;
}

}  // namespace cohort::services::planning

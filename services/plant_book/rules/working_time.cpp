#include "services/plant_book/rules/working_time.h"

#include <fmt/format.h>

#include <algorithm>
#include <chrono>
#include <map>
#include <utility>

#include "platform/base/feature_table.h"
#include "platform/base/instrument.h"
#include "services/plant_book/rules/routes.h"
#include "services/plant_book/rules/rules.h"
#include "services/plant_book/types/limits.h"

namespace cohort::services::dispatch {
namespace {

using stations::WorkCalendar;

bool follows_calendar(const Book& book) {
  return book.rules().has(feature::kWorkCalendar) && stations::has_calendar(book.model);
}

/// Builds each family's calendar on first use.
class FamilyCalendars {
 public:
  FamilyCalendars(const Book& book, const stations::PlantModel& model)
      : book_(book), model_(model) {}

  const WorkCalendar& of(std::size_t family) {
    const auto [entry, is_new] = calendars_.try_emplace(family);
    if (is_new && stations::is_hand_loaded(model_, family)) {
      entry->second = calendar_of(book_, staffed_hours(model_, model_.families[family]));
    }
    return entry->second;
  }

 private:
  const Book& book_;
  const stations::PlantModel& model_;
  std::map<std::size_t, WorkCalendar> calendars_;
};

struct MissedLimit {
  std::uint16_t step = 0;  ///< The step that must start within the limit.
  PlantTime expires_ms = 0;
  PlantTime start_ms = 0;  ///< Earliest start of that step.
};

/// Follows a lot through the limit's steps, with free tools and planned times.
std::optional<MissedLimit> check_limit(const Book& book, const stations::Route& route,
                                       const stations::QueueLimit& limit, PlantTime start_ms) {
  const stations::PlantModel& model = book.model;
  FamilyCalendars calendars(book, model);
  const stations::Recipe* recipe = &model.recipe_at(route, limit.from_step);
  const PlantTime expires_ms = start_ms + job_time(model, *recipe) + limit.limit_ms;
  bool waits_for_shift = false;
  for (std::uint16_t step = limit.from_step;
       step < limit.to_step && (start_ms <= expires_ms || !waits_for_shift);) {
    const PlantTime unload_ms = model.families[recipe->family].unload_ms;
    const PlantTime end_ms = start_ms + job_time(model, *recipe);
    const PlantTime wait_ms = route.rule_at(step).wait_after_ms;
    const PlantTime ready_ms =
        calendars.of(recipe->family).after(end_ms - unload_ms, unload_ms) + wait_ms;
    while (++step < limit.to_step && route.rework_origin(step) != 0) continue;
    recipe = &model.recipe_at(route, step);
    start_ms = calendars.of(recipe->family).next_start(ready_ms, attended_time(model, *recipe));
    waits_for_shift = waits_for_shift || start_ms > end_ms + wait_ms;
  }
  if (!waits_for_shift || start_ms <= expires_ms) return std::nullopt;
  return MissedLimit{limit.to_step, expires_ms, start_ms};
}

std::optional<MissedLimit> find_missed_limit(const Book& book, const Lot& lot, PlantTime start_ms) {
  const stations::Route& route = book.route_of(lot);
  for (const auto* const limits : {&route.queue_limits, &route.counted_limits}) {
    for (const stations::QueueLimit& limit : *limits) {
      if (limit.from_step != lot.step) continue;
      const std::uint16_t rework = route.rework_origin(limit.to_step);
      if (rework != 0 && rework != route.rework_origin(lot.step)) continue;
      if (auto missed = check_limit(book, route, limit, start_ms)) return missed;
    }
  }
  return std::nullopt;
}

}  // namespace

WorkCalendar calendar_of(const Book& book, stations::WorkingHours hours) {
  if (hours.is_continuous()) return {};
  return {std::move(hours), book.model.calendar.dates, book.utc_origin_ms};
}

stations::WorkingHours hours_of(const Book& book, const BookStation& tool) {
  if (!tool.is_manual && !book.model.has_manual_transport) return {};
  if (!book.rules().has(feature::kWorkCalendar)) return {};
  return staffed_hours(book.model, book.family_of(tool));
}

PlantTime default_due_ms(const Book& book, const stations::Product& product, PlantTime start_ms) {
  if (product.cycle_ms != 0 || !follows_calendar(book) || COHORT_MUTANT("due_ignores_calendar")) {
    return start_ms + planned_cycle(book.model, product);
  }
  const stations::PlantModel& model = book.planned_model ? *book.planned_model : book.model;
  const stations::Route& route = model.route_of(product);
  const PlantTime latest_ms = start_ms + limits::kMaxDuration;
  FamilyCalendars calendars(book, model);
  PlantTime due_ms = start_ms;
  for (std::uint16_t step = 1; step < step_out(route) && due_ms < latest_ms; ++step) {
    if (route.rework_origin(step) != 0) continue;
    const PlantTime wait_ms = route.rule_at(step).wait_after_ms;
    const PlantTime work_ms = model.work_at(route, step) - wait_ms;
    due_ms = calendars.of(model.recipe_at(route, step).family).after(due_ms, kDueFactor * work_ms) +
             (kDueFactor * wait_ms);
  }
  return std::min(due_ms, latest_ms);
}

std::string shift_warning(const Book& book, const Lot& lot) {
  const auto missed =
      follows_calendar(book) ? find_missed_limit(book, lot, book.now_ms) : std::nullopt;
  if (!missed) return {};
  const WorkCalendar calendar({}, book.model.calendar.dates, book.utc_origin_ms);
  return fmt::format(
      "started now, lot {} exceeds its queue-time limit on {}, because working hours do not let {} "
      "start before {}",
      lot.id, calendar.format(missed->expires_ms), step_name(book.route_of(lot), missed->step),
      calendar.format(missed->start_ms));
}

bool fits_shift(const Book& book, const BookStation& tool, const WaitingLot& lot) {
  const WorkCalendar calendar = calendar_of(book, tool);
  if (calendar.is_continuous()) return true;
  const PlantTime attended_ms = attended_time(book.model, book.model.recipes[lot.recipe]);
  PlantTime start_ms = calendar.next_start(book.now_ms, attended_ms);
  if (start_ms != book.now_ms) return false;
  // Waiting would only break the limit that is already running.
  if (lot.deadline_ms != WaitingLot::kNoDeadline || !find_missed_limit(book, *lot.lot, start_ms))
    return true;
  while (start_ms < book.now_ms + stations::kPlantWeek) {
    start_ms = calendar.next_start(calendar.next_shift_start(start_ms), attended_ms);
    if (!find_missed_limit(book, *lot.lot, start_ms)) return false;
  }
  return true;
}

void update_utc_origin(Book& book) {
  if (!book.origin.clock || !follows_calendar(book)) return;
  const stations::PlantClock& clock = *book.origin.clock;
  // The clock is measured again now and then. Clients round its origin in the same way.
  const auto origin = std::chrono::round<std::chrono::seconds>(Duration(clock.wall_start().ns) -
                                                               millis(clock.plant_start()));
  book.utc_origin_ms = clock.factor() == 1 ? std::optional(origin.count() * 1'000) : std::nullopt;
}

void adapt_to_calendar(Book& book) {
  if (stations::has_calendar(book.model)) return update_utc_origin(book);
  book.utc_origin_ms.reset();
  for (BookStation& tool : book.stations.edit_all()) tool.off_shift_ms = 0;
}

PlantTime off_shift_time(const Book& book, const BookStation& tool, PlantTime from_ms,
                         PlantTime to_ms) {
  return std::max<PlantTime>(0, to_ms - from_ms) - calendar_of(book, tool).worked(from_ms, to_ms);
}

void add_busy_time(const Book& book, BookStation& tool, PlantTime from_ms, PlantTime length_ms) {
  tool.busy_ms += length_ms;
  tool.off_shift_ms += off_shift_time(book, tool, from_ms, from_ms + length_ms);
}

}  // namespace cohort::services::dispatch

#include "services/planning/forecast/forecast.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "services/planning/forecast/forecast_methods.h"
#include "services/plant_book/rules/working_time.h"

namespace cohort::services::planning {
namespace {

using stations::PlantTime;

constexpr std::uint64_t kHoursPerWeek = stations::kPlantWeek / stations::kPlantHour;

Result<void> validate_starts(const dispatch::Book& book, std::span<const LotStart> starts) {
  std::set<std::string_view> names;
  for (const dispatch::PlannedLot& planned : book.plan) names.insert(planned.lot);
  for (const LotStart& start : starts) {
    const dispatch::ReleaseLots& lot = start.command;
    const stations::Product* const product = book.model.product(lot.product);
    std::string problem;
    if (product == nullptr) {
      problem = fmt::format("the plant has no product '{}'", lot.product);
    } else if (lot.options.step > book.model.route_of(*product).steps.size()) {
      problem = fmt::format("its route has no step {}", lot.options.step);
    } else if (book.model.route_of(*product).rework_origin(lot.options.step) != 0) {
      problem = fmt::format("step {} is only for rework", lot.options.step);
    } else if (book.active.contains(lot.lot) || !names.insert(lot.lot).second) {
      problem = "another lot has the same name";
    }
    if (problem.empty()) continue;
    return make_error(Errc::kInvalidArgument,
                      fmt::format("cannot simulate the start of lot {}: {}", lot.lot, problem));
  }
  return {};
}

Result<std::vector<ForecastLot>> run_best_method(const PlantCut& cut,
                                                 const ForecastOptions& options,
                                                 std::uint64_t seed) {
  return is_large_forecast(cut, options) ? forecast_with_engine(cut, options, seed)
                                         : forecast_with_book(cut, options, seed);
}

void replace_hours(stations::PlantModel& model, const stations::WorkingHours& hours) {
  model.calendar.hours = hours;
  for (stations::OperatorCrew& crew : model.calendar.crews) crew.hours = {};
  for (stations::Family& family : model.families) {
    if (!family.staffing.hours.is_always) family.staffing.hours = {};
  }
}

}  // namespace

dispatch::ReleasePlan next_week(const stations::PlantModel& model,
                                const std::deque<dispatch::PlannedLot>& plan, PlantTime now_ms,
                                std::uint64_t seed) {
  dispatch::ReleasePlan week;
  week.from_ms =
      plan.empty() ? now_ms : plan.back().at_ms + stations::kPlantWeek / model.weekly_lots();
  week.seed = seed + static_cast<std::uint64_t>(week.from_ms / stations::kPlantWeek);
  return week;
}

bool needs_stockers(const PlantCut& cut, const ForecastOptions& options) {
  const dispatch::Book& book = cut.book.book();
  const auto is_stocker = [&book](const StationDown& down) {
    const dispatch::BookStation* const station = book.station(down.station);
    return station != nullptr && book.family_of(*station).kind == stations::EquipmentKind::kStocker;
  };
  return options.needs_stockers || std::ranges::any_of(options.downs, is_stocker);
}

bool is_large_forecast(const PlantCut& cut, const ForecastOptions& options) {
  if (needs_stockers(cut, options)) return false;
  const dispatch::Book& book = cut.book.book();
  const auto steps_of = [&book](const std::string& name) -> std::uint64_t {
    const stations::Product* const product = book.model.product(name);
    return product == nullptr ? 0 : book.model.route_of(*product).steps.size();
  };
  std::uint64_t steps = 0;
  for (const auto& [id, lot] : book.active) steps += book.route_of(lot).steps.size() + 1 - lot.step;
  for (const dispatch::PlannedLot& lot : book.plan) steps += steps_of(lot.product);
  for (const LotStart& start : options.starts) steps += steps_of(start.command.product);
  if (options.continue_starts) {
    const auto hours = static_cast<std::uint64_t>(horizon_of(options) / stations::kPlantHour);
    for (const stations::Product& product : book.model.products) {
      steps += product.weekly_lots * steps_of(product.name) * hours / kHoursPerWeek;
    }
  }
  return steps >= kLargeForecastSteps;
}

Result<std::vector<ForecastLot>> run_forecast(const PlantCut& cut, const ForecastOptions& options,
                                              std::uint64_t seed) {
  if (auto valid = validate_starts(cut.book.book(), options.starts); !valid) {
    return std::unexpected(valid.error());
  }
  if (!has_calendar(cut.book.book().model)) {
    if (!options.hours) return run_best_method(cut, options, seed);
    return make_error(Errc::kInvalidArgument,
                      "cannot change the hours of a running plant that has no calendar; add "
                      "[fab.calendar] to the plant file, or omit --live");
  }
  dispatch::Book book = cut.book.book();
  book.planned_model = std::make_shared<const stations::PlantModel>(book.model);
  if (options.hours) replace_hours(book.model, *options.hours);
  apply_allowance(book.model, seed);
  const auto calendar =
      std::make_shared<const stations::WorkCalendar>(calendar_of(book, main_hours(book.model)));
  const bool has_shifts = needs_operators(book.model) && !calendar->is_continuous();
  auto lots = run_best_method({dispatch::PlantBook(std::move(book)), cut.now_ms}, options, seed);
  if (!lots || !has_shifts) return lots;
  for (ForecastLot& lot : *lots) lot.calendar = calendar;
  return lots;
}

std::vector<LotEstimate> compute_etas(std::span<const std::vector<ForecastLot>> futures) {
  struct Seen {
    LotEstimate outlook;
    std::size_t futures = 0;
    std::vector<PlantTime> finishes;
    std::shared_ptr<const stations::WorkCalendar> calendar;
  };
  std::map<std::string, Seen> lots;
  for (const std::vector<ForecastLot>& future : futures) {
    for (const ForecastLot& lot : future) {
      Seen& seen = lots[lot.lot];
      seen.outlook = {.lot = lot.lot,
                      .product = lot.product,
                      .released_ms = lot.released_ms,
                      .due_ms = lot.due_ms,
                      .ready = std::nullopt};
      ++seen.futures;
      seen.calendar = lot.calendar;
      if (lot.finished_ms) seen.finishes.push_back(*lot.finished_ms);
    }
  }
  std::vector<LotEstimate> outlooks;
  for (auto& [name, seen] : lots) {
    if (seen.futures < futures.size()) continue;
    if (seen.finishes.size() == futures.size()) {
      PlantTime sum = 0;
      for (const PlantTime finish : seen.finishes) sum += finish;
      std::ranges::sort(seen.finishes);
      seen.outlook.ready = {.mean_ms = seen.calendar ? seen.finishes[futures.size() / 2]
                                                     : sum / std::ssize(seen.finishes),
                            .first_ms = seen.finishes.front(),
                            .last_ms = seen.finishes.back(),
                            .calendar = seen.calendar};
    }
    outlooks.push_back(std::move(seen.outlook));
  }
  return outlooks;
}

}  // namespace cohort::services::planning

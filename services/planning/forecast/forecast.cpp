#include "services/planning/forecast/forecast.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "services/planning/forecast/forecast_methods.h"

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
  return is_large_forecast(cut, options) ? forecast_with_engine(cut, options, seed)
                                         : forecast_with_book(cut, options, seed);
}

std::vector<LotEstimate> compute_etas(std::span<const std::vector<ForecastLot>> futures) {
  struct Seen {
    LotEstimate outlook;
    std::size_t futures = 0;
    std::vector<PlantTime> finishes;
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
      if (lot.finished_ms) seen.finishes.push_back(*lot.finished_ms);
    }
  }
  std::vector<LotEstimate> outlooks;
  for (auto& [name, seen] : lots) {
    if (seen.futures < futures.size()) continue;
    if (seen.finishes.size() == futures.size()) {
      PlantTime sum = 0;
      for (const PlantTime finish : seen.finishes) sum += finish;
      const auto [first, last] = std::ranges::minmax(seen.finishes);
      seen.outlook.ready = {
          .mean_ms = sum / std::ssize(seen.finishes), .first_ms = first, .last_ms = last};
    }
    outlooks.push_back(std::move(seen.outlook));
  }
  return outlooks;
}

}  // namespace cohort::services::planning

#include "services/planning/forecast.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "services/planning/forecast_methods.h"

namespace cohort::services::planning {
namespace {

using stations::PlantTime;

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

bool is_large_plant(const PlantCut& cut) {
  constexpr std::size_t kLargePlantSteps = 50'000;
  const dispatch::Book& book = cut.book.book();
  if (stations::exceeds_legacy_limits(book.model)) return true;
  // Plants that release 0.2 can run keep all its scenarios, such as a vehicle outage.
  if (!stations::has_process_rules(book.model) &&
      book.active.size() + book.plan.size() <= dispatch::limits::kMaxLegacyActiveLots) {
    return false;
  }
  std::size_t steps = 0;
  for (const auto& [id, lot] : book.active) steps += book.route_of(lot).steps.size() + 1 - lot.step;
  for (const dispatch::PlannedLot& lot : book.plan) {
    steps += book.model.route_of(*book.model.product(lot.product)).steps.size();
  }
  return steps >= kLargePlantSteps;
}

Result<std::vector<ForecastLot>> run_forecast(const PlantCut& cut, const ForecastOptions& options,
                                              std::uint64_t seed) {
  if (auto valid = validate_starts(cut.book.book(), options.starts); !valid) {
    return std::unexpected(valid.error());
  }
  return is_large_plant(cut) ? forecast_with_engine(cut, options, seed)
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

#include "stations/job_plan.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <set>
#include <utility>

#include "stations/model/limits.h"
#include "stations/model/lot_draws.h"
#include "stations/model/way.h"

namespace cohort::stations {
namespace {

std::unexpected<Error> invalid(const StationModel& station, std::string_view why) {
  return make_error(Errc::kInvalidArgument, fmt::format("station {}: {}", station.name, why));
}

std::string length_text() {
  return fmt::format(" of 1 to {} bytes", limits::kNameBytes);
}

bool is_name(std::string_view text) {
  return !text.empty() && text.size() <= limits::kNameBytes;
}

Result<void> check_names(const StationModel& station, const Job& job) {
  if (job.station != station.name) {
    return invalid(station, fmt::format("the job is for station '{}'", job.station));
  }
  if (!is_name(job.key)) return invalid(station, "a job needs a key" + length_text());
  if (job.lots.empty()) return invalid(station, "a job needs at least one lot");
  const std::size_t most = station.stores() ? limits::kLotsPerJob : station.family.lots_most;
  if (job.lots.size() > most) {
    return invalid(station,
                   fmt::format("the job has {} lots; the maximum is {}", job.lots.size(), most));
  }
  std::set<std::string_view> seen;
  for (const std::string& lot : job.lots) {
    if (!is_name(lot)) return invalid(station, "a lot needs a name" + length_text());
    if (!seen.insert(lot).second)
      return invalid(station, fmt::format("lot {} is listed twice", lot));
  }
  return {};
}

Result<JobPlan> plan_move(const StationModel& station, const Tooling& tooling, const Job& job) {
  const Layout& layout = station.layout;
  if (!layout.has(job.from) || !layout.has(job.to)) {
    return invalid(station, fmt::format("cannot transfer from '{}' to '{}': valid areas are {}",
                                        job.from, job.to, fmt::join(layout.areas, ", ")));
  }
  const PlantTime empty_travel = layout.travel_time(position_of(station, tooling), job.from);
  return JobPlan{empty_travel + station.family.load_ms, 0, layout.travel_time(job.from, job.to),
                 station.family.unload_ms};
}

/// A carrier that is not there leaves without trouble: it had come before there was a stocker, or
/// by hand. One that is there cannot come a second time: two of one name are a mix-up.
Result<JobPlan> plan_storage(const StationModel& station, const Tooling& tooling, const Job& job) {
  if (job.recipe == kRetrieveCarriers) return JobPlan{};
  if (job.recipe != kStoreCarriers) {
    return invalid(station, fmt::format("'{}' is neither store nor retrieve", job.recipe));
  }
  for (const std::string& lot : job.lots) {
    if (std::ranges::find(tooling.carriers, lot) == tooling.carriers.end()) continue;
    return invalid(station, fmt::format("a carrier with lot {} is already stored", lot));
  }
  if (tooling.carriers.size() + job.lots.size() <= station.family.places) return JobPlan{};
  return invalid(station, fmt::format("{} of {} storage locations are occupied",
                                      tooling.carriers.size(), station.family.places));
}

Result<JobPlan> plan_step(const StationModel& station, const Tooling& tooling, const Job& job) {
  const Recipe* const recipe = station.recipe(job.recipe);
  if (recipe == nullptr) {
    return invalid(station, fmt::format("recipe '{}' is unknown at a {} station", job.recipe,
                                        station.family.name));
  }
  if (!is_name(job.product)) return invalid(station, "a job needs a product" + length_text());
  if (job.product == kMixedProduct && !recipe->mixes_products) {
    return invalid(station, fmt::format("recipe {} does not allow mixed products", recipe->name));
  }
  const LotDraws draws(LotDraws::key_of(job.lots.front()), job.pass_of(0), job.step);
  return JobPlan{station.family.load_ms, setup_time(station.family, tooling, *recipe, job.product),
                 draws.process_ms(recipe->process_ms, recipe->spread_ms), station.family.unload_ms};
}

}  // namespace

Result<JobPlan> plan_job(const StationModel& station, const Tooling& tooling, const Job& job) {
  if (auto names = check_names(station, job); !names) return std::unexpected(names.error());
  if (station.stores()) return plan_storage(station, tooling, job);
  return station.moves() ? plan_move(station, tooling, job) : plan_step(station, tooling, job);
}

PlantTime setup_time(const SetupTimes& times, const Tooling& from, std::string_view recipe,
                     std::string_view product) {
  if (from.recipe.empty()) return 0;
  const bool recipe_changes = from.recipe != recipe;
  const bool product_changes = from.product != product;
  if (recipe_changes && product_changes) return times.both_ms;
  if (recipe_changes) return times.recipe_ms;
  return product_changes ? times.product_ms : 0;
}

PlantTime setup_time(const Family& family, const Tooling& from, const Recipe& recipe,
                     std::string_view product) {
  if (recipe.setup.empty()) return setup_time(family.setup, from, recipe.name, product);
  if (recipe.setup == from.setup) return 0;
  PlantTime from_any_ms = 0;
  for (const SetupChange& change : family.setup_table.changes) {
    if (change.to != recipe.setup) continue;
    if (change.from == from.setup) return change.time_ms;
    if (change.from.empty()) from_any_ms = change.time_ms;
  }
  return from_any_ms;
}

std::vector<Waypoint> waypoints_of(const StationModel& station, const Tooling& tooling,
                                   const Job& job) {
  const Layout& layout = station.layout;
  std::vector<Waypoint> waypoints;
  if (!layout.has(job.from) || !layout.has(job.to)) return waypoints;  // the plant was rebuilt
  PlantTime after_ms = 0;
  for (const auto& [from, to] :
       {std::pair(position_of(station, tooling), job.from), std::pair(job.from, job.to)}) {
    const auto way = way_between(layout, from, to);
    if (!way) return waypoints;
    for (std::size_t i = 0; i < way->paths.size(); ++i) {
      after_ms += layout.paths[way->paths[i]].travel_ms;
      waypoints.push_back({layout.areas[way->points[i + 1]], after_ms});
    }
    after_ms += station.family.load_ms;
  }
  return waypoints;
}

const std::string& position_of(const StationModel& station, const Tooling& tooling) {
  const Layout& layout = station.layout;
  const bool stands = layout.has(tooling.position);  // the plant may have been rebuilt meanwhile
  return stands ? tooling.position : layout.areas[station.family.area];
}

Tooling tooling_after(const StationModel& station, const Tooling& tooling, const Job& job) {
  if (station.moves()) return Tooling{{}, {}, job.to};
  if (station.stores()) {
    Tooling next = tooling;
    for (const std::string& lot : job.lots) {
      std::erase(next.carriers, lot);
      if (job.recipe == kStoreCarriers) next.carriers.push_back(lot);
    }
    return next;
  }
  const Recipe* const recipe = station.recipe(job.recipe);
  const bool names_setup = recipe != nullptr && !recipe->setup.empty();
  return Tooling{
      job.recipe, job.product, tooling.position, {}, names_setup ? recipe->setup : tooling.setup};
}

}  // namespace cohort::stations

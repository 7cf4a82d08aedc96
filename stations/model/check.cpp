// The rules of a plant's model (plant_model.h).
#include "stations/model/check.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>

#include "stations/model/fault_text.h"
#include "stations/model/limits.h"
#include "stations/model/way.h"

namespace cohort::stations {
namespace {

/// Implements shortest_way(). `travel_ms` receives two area indexes.
PlantTime sum_way(const PlantModel& model, const Route& route, std::uint16_t from_step,
                  std::uint16_t to_step, const auto& travel_ms) {
  PlantTime way = 0;
  std::size_t area = model.families[model.recipe_at(route, from_step).family].area;
  for (std::uint16_t step = from_step; step < to_step;) {
    const StepRule& rule = route.rule_at(step);
    if (step + rule.rework.route_steps < to_step) step += rule.rework.route_steps;
    const Recipe& recipe = model.recipe_at(route, ++step);
    const Family& family = model.families[recipe.family];
    // The lot is transferred during the wait.
    way += std::max(rule.wait_after_ms, travel_ms(area, family.area));
    area = family.area;
    if (step < to_step) way += family.load_ms + recipe.process_ms + family.unload_ms;
  }
  return way;
}

/// The release whose limits apply.
enum class ModelLimits : std::uint8_t { kRelease2, kRelease3, kRelease4, kCurrent };

bool is_single_lot_metrology(const Family& family) {
  return family.kind == EquipmentKind::kMetrology && family.lots_most == 1;
}

class Checker {
 public:
  Checker(const PlantModel& model, ModelLimits release)
      : model_(model),
        is_legacy_(release == ModelLimits::kRelease2),
        max_(release == ModelLimits::kCurrent ? limits::kCurrentSizes : limits::kLevel5Sizes),
        allows_any_tool_to_measure_(release >= ModelLimits::kRelease4) {}

  std::vector<ModelFault> run() {
    check_layout();
    check_families();
    check_stations();
    check_recipes();
    check_process_rules(model_, max_, faults_);  // Queue-time limits depend on valid waits.
    check_manual_line(model_, max_, faults_);
    check_routes();
    check_products();
    check_materials(model_, faults_);
    check_calendar(model_, faults_);
    return std::move(faults_);
  }

  std::vector<ModelFault> run(const Route& route) {
    check_process_rules(model_, route, 0, max_, faults_);
    check_steps_against_tools(model_, route, 0, max_, faults_);
    check_route(0, route);
    return std::move(faults_);
  }

 private:
  template <typename... Args>
  void fault(const char* list, std::size_t place, const char* key, const FaultText& text,
             const Args&... args) {
    faults_.push_back(make_model_fault(list, place, key, text, args...));
  }

  void check_size(const char* list, std::size_t size, std::size_t most) {
    if (size > 0 && size <= most) return;
    fault(list, 0, "", fault_text::kBadListSize, size, most);
  }

  template <typename Part>
  void check_names(const char* list, const std::vector<Part>& parts, std::size_t most) {
    check_size(list, parts.size(), most);
    std::set<std::string_view> names;
    for (std::size_t place = 0; place < parts.size(); ++place) {
      const std::string& name = parts[place].name;
      if (name.empty() || name.size() > limits::kNameBytes) {
        fault(list, place, "name", fault_text::kBadNameLength, name.size());
      } else if (!names.insert(name).second) {
        fault(list, place, "name", fault_text::kDuplicateName, name);
      }
    }
  }

  void check_layout() {
    const Layout& layout = model_.layout;
    const std::set<std::string> names(layout.areas.begin(), layout.areas.end());
    const bool named = std::all_of(names.begin(), names.end(), [](const std::string& name) {
      return !name.empty() && name.size() <= limits::kNameBytes;
    });
    if (layout.areas.size() < 2 || layout.areas.size() > limits::kAreas ||
        names.size() != layout.areas.size() || !named) {
      fault("layout", 0, "areas", fault_text::kBadAreas, limits::kAreas);
      return;
    }
    if (model_.has_manual_transport) return;
    const bool sound = std::all_of(layout.paths.begin(), layout.paths.end(), [&](const Path& path) {
      return path.from < layout.areas.size() && path.to < layout.areas.size() &&
             is_time(path.travel_ms) && path.block.size() <= limits::kNameBytes;
    });
    if (!sound || layout.paths.size() > limits::kPaths) {
      fault("layout", 0, "paths", fault_text::kBadPaths, limits::kPaths);
      return;
    }
    for (const std::string& area : layout.areas) {
      check_way(layout.entry(), area);
      check_way(area, layout.entry());  // one-way paths have to bring vehicles back
    }
  }

  void check_way(const std::string& from, const std::string& to) {
    const std::optional<Way> way = way_between(model_.layout, from, to);
    if (way && is_time(way->travel_ms)) return;
    fault("layout", 0, "paths", fault_text::kUnreachableArea, from, to);
  }

  static bool is_time(PlantTime time) { return time >= 0 && time <= kPlantWeek; }

  void check_families() {
    check_names("families", model_.families,
                is_legacy_ ? limits::kMaxLegacyStations : limits::kFamilies);
    for (std::size_t place = 0; place < model_.families.size(); ++place) {
      const Family& family = model_.families[place];
      if (family.area >= model_.layout.areas.size()) {
        fault("families", place, "area", fault_text::kUnknownArea);
      }
      if (family.lots_most < 1 || family.lots_most > limits::kLotsPerJob) {
        fault("families", place, "max_lots", fault_text::kBadBatchSize, family.lots_most,
              limits::kLotsPerJob);
      }
      if (family.kind == EquipmentKind::kStocker) check_stocker(place, family);
      if (family.kind == EquipmentKind::kTransferController) check_controller(place, family);
      const SetupTimes& setup = family.setup;
      for (const PlantTime time :
           {family.load_ms, family.unload_ms, setup.product_ms, setup.recipe_ms, setup.both_ms}) {
        if (!is_time(time)) fault("families", place, "", fault_text::kBadHandlingTime);
      }
      check_upkeep(place, family);
    }
  }

  void check_upkeep(std::size_t place, const Family& family) {
    constexpr PlantTime kYear = 52 * kPlantWeek;
    const bool is_sound = std::ranges::all_of(family.maintenance, [](const Maintenance& plan) {
      return plan.every_ms > 0 && plan.every_ms <= kYear && plan.length_ms > 0 &&
             is_time(plan.length_ms);
    });
    if (!is_sound || family.maintenance.size() > limits::kMaintenancePerFamily) {
      fault("families", place, "maintenance", fault_text::kBadMaintenance,
            limits::kMaintenancePerFamily);
    }
    const Breakdowns& breakdowns = family.breakdowns;
    if (breakdowns.between_ms < 0 || breakdowns.between_ms > kYear ||
        !is_time(breakdowns.repair_ms)) {
      fault("families", place, "breakdowns", fault_text::kBadBreakdowns);
    }
  }

  void check_stations() {
    check_names("stations", model_.stations,
                is_legacy_ ? limits::kMaxLegacyStations : limits::kStations);
    for (std::size_t place = 0; place < model_.stations.size(); ++place) {
      if (model_.stations[place].family < model_.families.size()) continue;
      fault("stations", place, "family", fault_text::kUnknownFamily);
    }
    if (!model_.has_manual_transport && !has_vehicles()) {
      fault("stations", 0, "", fault_text::kNoTransporter);
    }
  }

  /// The area in which lots wait for a step, and one for each area: the receiver of a carrier has
  /// to be clear.
  void check_stocker(std::size_t place, const Family& family) {
    if (family.places < 1 || family.places > limits::kPlacesPerStocker) {
      fault("families", place, "capacity", fault_text::kBadCount, family.places,
            limits::kPlacesPerStocker);
    }
    if (family.area + 1 == model_.layout.areas.size() || family.area == 0) {
      fault("families", place, "area", fault_text::kBadStockerArea);
    }
    std::size_t stockers = 0;
    for (const Station& station : model_.stations) {
      if (station.family >= model_.families.size()) continue;
      const Family& other = model_.family_of(station);
      if (other.kind == EquipmentKind::kStocker && other.area == family.area) ++stockers;
    }
    if (stockers > 1) {
      fault("families", place, "area", fault_text::kTooManyStockers, stockers);
    }
  }

  void check_controller(std::size_t place, const Family& family) {
    if (family.vehicles < 1 || family.vehicles > limits::kVehiclesPerController) {
      fault("families", place, "vehicles", fault_text::kBadCount, family.vehicles,
            limits::kVehiclesPerController);
    }
    if (family.lots_most == 1) return;
    fault("families", place, "max_lots", fault_text::kBadTransferSize, family.lots_most);
  }

  bool has_vehicles() const {
    return std::any_of(model_.stations.begin(), model_.stations.end(), [&](const Station& station) {
      return station.family < model_.families.size() &&
             moves_carriers(model_.family_of(station).kind);
    });
  }

  void check_recipes() {
    check_names("recipes", model_.recipes, max_.recipes);
    std::set<std::size_t> families_with_stations;
    for (const Station& station : model_.stations) families_with_stations.insert(station.family);
    for (std::size_t place = 0; place < model_.recipes.size(); ++place) {
      const Recipe& recipe = model_.recipes[place];
      if (!is_time(recipe.process_ms)) {
        fault("recipes", place, "minutes", fault_text::kBadProcessTime);
      }
      if (recipe.parameters.size() > limits::kRecipeParameters) {
        fault("recipes", place, "parameters", fault_text::kTooManyEntries, recipe.parameters.size(),
              limits::kRecipeParameters);
      }
      if (recipe.family >= model_.families.size()) {
        fault("recipes", place, "family", fault_text::kUnknownFamily);
      } else if (!is_process_tool(model_.families[recipe.family].kind)) {
        fault("recipes", place, "family", fault_text::kNotAProcessFamily);
      } else if (!families_with_stations.contains(recipe.family)) {
        fault("recipes", place, "family", fault_text::kEmptyFamily);
      } else {
        check_measurement(place, recipe);
      }
    }
  }

  void check_measurement(std::size_t place, const Recipe& recipe) {
    if (!recipe.measures) return;
    const Family& family = model_.families[recipe.family];
    if (!allows_any_tool_to_measure_ && !is_single_lot_metrology(family)) {
      fault("recipes", place, "measures", fault_text::kCannotMeasure);
    } else if (!(recipe.measures->low < recipe.measures->high)) {
      fault("recipes", place, "measures", fault_text::kBadSpecLimits);
    }
  }

  void check_routes() {
    check_names("routes", model_.routes, max_.routes);
    for (std::size_t place = 0; place < model_.routes.size(); ++place)
      check_route(place, model_.routes[place]);
  }

  void check_route(std::size_t place, const Route& route) {
    const bool known = std::all_of(route.steps.begin(), route.steps.end(), [&](std::size_t step) {
      return step < model_.recipes.size() && model_.recipes[step].family < model_.families.size();
    });
    if (route.steps.empty() || route.steps.size() > max_.steps_per_route || !known) {
      return fault("routes", place, "steps", fault_text::kBadSteps, max_.steps_per_route);
    }
    if (route.queue_limits.size() > limits::kQueueLimitsPerRoute) {
      fault("routes", place, "queue_limits", fault_text::kTooManyEntries, route.queue_limits.size(),
            limits::kQueueLimitsPerRoute);
    }
    for (const QueueLimit& limit : route.queue_limits) check_queue_limit(place, route, limit);
  }

  void check_queue_limit(std::size_t place, const Route& route, const QueueLimit& limit) {
    if (limit.from_step < 1 || limit.from_step >= limit.to_step ||
        limit.to_step > route.steps.size() || !is_time(limit.limit_ms)) {
      fault("routes", place, "queue_limits", fault_text::kBadQueueLimit);
      return;
    }
    if (!faults_.empty()) return;  // the way through a faulty plant has no length
    const PlantTime least =
        sum_way(model_, route, limit.from_step, limit.to_step,
                [this](std::size_t from, std::size_t to) { return travel_ms(from, to); });
    if (limit.limit_ms >= least) return;
    fault("routes", place, "queue_limits", fault_text::kQueueLimitTooShort, limit.from_step,
          limit.to_step, least / kPlantMinute);
  }

  /// Returns a cached travel time, because long limits repeat the same transfers many times.
  PlantTime travel_ms(std::size_t from, std::size_t to) {
    const Layout& layout = model_.layout;
    const auto [entry, is_new] = travel_times_.try_emplace({from, to});
    if (is_new) entry->second = layout.travel_time(layout.areas[from], layout.areas[to]);
    return entry->second;
  }

  void check_products() {
    check_names("products", model_.products, max_.products);
    for (std::size_t place = 0; place < model_.products.size(); ++place) {
      if (model_.products[place].route < model_.routes.size()) continue;
      fault("products", place, "route", fault_text::kUnknownRoute);
    }
    std::uint64_t weekly = 0;
    for (const Product& product : model_.products) weekly += product.weekly_lots;
    if (weekly > limits::kWeeklyLots) {
      fault("products", 0, "weekly_lots", fault_text::kTooManyStarts, weekly, limits::kWeeklyLots);
    }
  }

  const PlantModel& model_;
  bool is_legacy_;  ///< True to apply the limits of release 0.2.
  limits::SizeLimits max_;
  bool allows_any_tool_to_measure_;
  std::vector<ModelFault> faults_;
  std::map<std::pair<std::size_t, std::size_t>, PlantTime> travel_times_;
};

Result<void> first_model_fault(const std::vector<ModelFault>& faults) {
  if (faults.empty()) return {};
  const ModelFault& first = faults.front();
  return make_error(Errc::kInvalidArgument,
                    fmt::format("{}[{}] {}: {}; allowed: {}", first.list, first.place + 1,
                                first.key, first.what, first.allowed));
}

}  // namespace

PlantTime shortest_way(const PlantModel& model, const Route& route, std::uint16_t from_step,
                       std::uint16_t to_step) {
  return sum_way(model, route, from_step, to_step, [&model](std::size_t from, std::size_t to) {
    return model.layout.travel_time(model.layout.areas[from], model.layout.areas[to]);
  });
}

std::vector<ModelFault> faults_of(const PlantModel& model) {
  return Checker(model, ModelLimits::kCurrent).run();
}

Result<void> check_model(const PlantModel& model) {
  return first_model_fault(faults_of(model));
}

std::vector<ModelFault> find_route_faults(const PlantModel& model, const Route& route) {
  return Checker(model, ModelLimits::kCurrent).run(route);
}

std::vector<ModelFault> find_level5_faults(const PlantModel& model) {
  return Checker(model, ModelLimits::kRelease4).run();
}

Result<void> check_model_level5(const PlantModel& model) {
  return first_model_fault(find_level5_faults(model));
}

Result<void> check_model_level4(const PlantModel& model) {
  return first_model_fault(Checker(model, ModelLimits::kRelease3).run());
}

bool needs_level5(const PlantModel& model) {
  const auto measures_elsewhere = [&model](const Recipe& recipe) {
    return recipe.measures && !is_single_lot_metrology(model.families[recipe.family]);
  };
  return has_level5_fields(model) || std::ranges::any_of(model.recipes, measures_elsewhere);
}

bool exceeds_legacy_limits(const PlantModel& model) {
  return std::max(model.stations.size(), model.families.size()) > limits::kMaxLegacyStations;
}

Result<void> check_model_legacy(const PlantModel& model) {
  const std::vector<ModelFault> faults = Checker(model, ModelLimits::kRelease2).run();
  if (faults.empty()) return {};
  const ModelFault& first = faults.front();
  std::string_view key = first.key;
  if (key == "max_lots") key = "lots";
  if (key == "capacity") key = "places";
  return make_error(Errc::kInvalidArgument, fmt::format("{}[{}] {}: {}", first.list,
                                                        first.place + 1, key, first.legacy_text));
}

}  // namespace cohort::stations

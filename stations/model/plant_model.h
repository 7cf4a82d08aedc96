/// What a plant is made of and what it makes: areas, families of stations, recipes, routes,
/// products. Plain data, read from the plant file (stations/config/fab_file.h); times are plant
/// times.
///
/// Inside the model one part refers to another by its place in its list; everything outside refers
/// to parts by name, so that a changed model does not change what names mean.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "platform/base/editions.h"
#include "platform/base/result.h"
#include "stations/model/equipment_kind.h"
#include "stations/model/materials.h"
#include "stations/model/plant_time.h"
#include "stations/model/process_rules.h"
#include "stations/model/step_spec.h"
#include "stations/model/working_hours.h"

namespace cohort::stations {

/// A stretch that vehicles can go.
struct Path {
  std::size_t from = 0;  ///< areas
  std::size_t to = 0;
  PlantTime travel_ms = 0;
  bool one_way = false;  ///< only from `from` to `to`
  std::string block;     ///< one vehicle at a time is on all paths of a block; empty: none
  bool operator==(const Path&) const = default;
};

/// Where stations stand and lots wait. Lots enter the plant at the first area and leave it at the
/// last.
struct Layout {
  std::vector<std::string> areas;
  std::vector<Path> paths;
  bool operator==(const Layout&) const = default;

  const std::string& entry() const { return areas.front(); }
  const std::string& exit() const { return areas.back(); }
  bool has(std::string_view area) const;
  /// Returns the time along the shortest way (way.h), or a time longer than any plant's life if
  /// there is no way. Returns zero if the layout has no paths, because people carry the lots.
  /// Requires: both are areas of the layout.
  PlantTime travel_time(std::string_view from, std::string_view to) const;
};

/// What a change of work costs before a job. The first job of a station's life is free of it.
struct SetupTimes {
  PlantTime product_ms = 0;
  PlantTime recipe_ms = 0;
  PlantTime both_ms = 0;
  bool operator==(const SetupTimes&) const = default;
};

/// What a family's stations are taken down for, again and again.
struct Maintenance {
  std::string name;
  PlantTime every_ms = 0;  ///< from the end of one to the next
  PlantTime length_ms = 0;
  bool operator==(const Maintenance&) const = default;
};

/// How often a family's stations fail; means.
struct Breakdowns {
  PlantTime between_ms = 0;  ///< from a repair to the next breakdown; 0: they never fail
  PlantTime repair_ms = 0;
  bool has_exponential_repairs = false;  ///< False for 0.5 to 1.5 times the mean.
  bool operator==(const Breakdowns&) const = default;
};

/// Stations that can do the same.
struct Family {
  std::string name;
  EquipmentKind kind = EquipmentKind::kTrack;
  std::size_t area = 0;         ///< a transporter's: its first place
  std::uint32_t lots_most = 1;  ///< in one job; except on transporters jobs wait to be full
  std::uint32_t places = 0;     ///< stockers only: carriers that find room
  std::uint32_t vehicles = 0;   ///< transfer controllers only
  PlantTime load_ms = 0;        ///< occupies the station, before set-up and processing
  PlantTime unload_ms = 0;      ///< occupies the station, after processing
  SetupTimes setup;
  std::vector<Maintenance> maintenance;
  Breakdowns breakdowns;
  SetupTable setup_table = {};  ///< Used with Recipe::setup, instead of `setup`.
  std::vector<PmPlan> pm_plans = {};
  Staffing staffing = {};
  bool operator==(const Family&) const = default;

  /// How many jobs one of its stations does side by side.
  std::size_t jobs_at_once() const {
    return kind == EquipmentKind::kTransferController ? vehicles : 1;
  }
};

struct Station {
  std::string name;
  std::size_t family = 0;
  bool is_manual = false;  ///< True if the tool has no host link, so that people report its jobs.
  bool operator==(const Station&) const = default;
};

struct RecipeParameter {
  std::string name;
  double value = 0;
  bool operator==(const RecipeParameter&) const = default;
};

/// What a family does with a lot.
struct Recipe {
  std::string name;
  std::size_t family = 0;
  PlantTime process_ms = 0;
  bool mixes_products = false;  ///< one job may hold lots of several products
  std::vector<RecipeParameter> parameters;
  std::optional<Measurement> measures;
  std::vector<std::string> qualified_tools = {};  ///< Empty if all tools of the family are.
  std::string setup = {};                         ///< Required setup; empty if any will do.
  /// Time after which a second lot may follow this one into the tool; zero if none may.
  PlantTime cascade_ms = 0;
  /// Batch size from which a tool starts without waiting for more lots; zero for a full batch.
  std::uint16_t min_batch_lots = 0;
  std::uint16_t max_batch_lots = 0;  ///< Zero for the family's capacity.
  PlantTime spread_ms = 0;           ///< Half-width of simulated process times (lot_draws.h).
  std::vector<Measurement> more_measures =
      {};  ///< Further quantities; empty unless `measures` is set.
  bool operator==(const Recipe&) const = default;
};

/// Returns all quantities that the recipe measures, starting with Recipe::measures.
std::vector<const Measurement*> quantities_of(const Recipe& recipe);

/// A lot has to begin with a later step so soon after it has completed an earlier one.
struct QueueLimit {
  std::uint16_t from_step = 0;
  std::uint16_t to_step = 0;
  PlantTime limit_ms = 0;
  bool operator==(const QueueLimit&) const = default;
};

struct Route {
  std::string name;
  std::vector<std::size_t> steps;  ///< recipes; the first is step 1
  std::vector<QueueLimit> queue_limits;
  /// Queue-time limits whose violations are only counted. They do not affect dispatching.
  std::vector<QueueLimit> counted_limits = {};
  std::map<std::uint16_t, StepRule> step_rules = {};  ///< Keyed by step number.
  /// The steps' operation labels, in the order of `steps`. Empty if no step has a label.
  std::vector<std::string> operations = {};
  std::map<std::uint16_t, StepSpec> step_specs = {};  ///< Keyed by step number; none is empty.
  bool operator==(const Route&) const = default;

  /// Returns the step's operation label, or an empty string if it has none.
  std::string_view operation_at(std::uint16_t step) const;
  /// Returns the step with this label, or zero if there is none.
  std::uint16_t find_operation(std::string_view label) const;
  /// Returns the rules of a step, or the defaults if it has none.
  const StepRule& rule_at(std::uint16_t step) const;
  /// Returns the specification of a step, or an empty one if it has none.
  const StepSpec& spec_at(std::uint16_t step) const;
  /// Returns the inspection step whose rework route contains `step`, or zero if there is none.
  std::uint16_t rework_origin(std::uint16_t step) const;
  /// Scales a time by the fraction of lots that run the step, ignoring rework.
  PlantTime mean_per_lot(std::uint16_t step, PlantTime time_ms) const;
};

struct Product {
  std::string name;
  std::size_t route = 0;
  std::uint32_t weekly_lots = 0;  ///< that a week's plan releases
  PlantTime cycle_ms = 0;         ///< from release until a lot is due; 0: a multiple of its work
  /// Never two in one batch, and no station twice that is not the only one of its family.
  bool is_test_wafers = false;
  std::uint8_t wafers = 0;  ///< Default lot size; zero for a full carrier.
  bool operator==(const Product&) const = default;
};

struct PlantModel {
  Layout layout;
  std::vector<Family> families;
  std::vector<Station> stations;
  std::vector<Recipe> recipes;
  std::vector<Route> routes;
  std::vector<Product> products;
  std::vector<Reticle> reticles;
  std::vector<Resist> resists;
  /// True if only an engineer who gives a reason may release a quality hold.
  bool reviews_quality_holds = false;
  /// True if people carry the lots. There are then no vehicles, paths or stockers, and every job
  /// starts with a track-in.
  bool has_manual_transport = false;
  std::uint16_t edition = kNoEdition;  ///< The key plant.edition.
  PlantCalendar calendar = {};

  // Defined out of line, so that they are compiled only once (cmake/README.md).
  PlantModel();
  PlantModel(const PlantModel& other);
  PlantModel(PlantModel&& other) noexcept;
  PlantModel& operator=(const PlantModel& other);
  PlantModel& operator=(PlantModel&& other) noexcept;
  ~PlantModel();
  bool operator==(const PlantModel& other) const;

  /// Null: there is none of this name.
  const Station* station(std::string_view name) const;
  const Product* product(std::string_view name) const;

  // ---- of a sound model (check_model)
  const Family& family_of(const Station& station) const { return families[station.family]; }
  const Route& route_of(const Product& product) const { return routes[product.route]; }
  /// Requires: the route has the step.
  const Recipe& recipe_at(const Route& route, std::uint16_t step) const;
  /// The area of the step; of the step after the last: the way out.
  const std::string& area_at(const Route& route, std::uint16_t step) const;
  std::uint32_t weekly_lots() const;
  /// Returns the mean time that a step and the wait after it take, without queues and setups.
  PlantTime work_at(const Route& route, std::uint16_t step) const;
  /// Of a lot alone from this step to the end, without ways and set-ups.
  PlantTime work_from(const Route& route, std::uint16_t step) const;
};

/// The step after a product's last one: a lot that has come there leaves the plant.
inline std::uint16_t step_out(const Route& route) {
  return static_cast<std::uint16_t>(route.steps.size() + 1);
}

/// Returns everything that a step measures: the recipe's quantities, on one wafer and any number of
/// sites, followed by the step's own. A step's quantity replaces the recipe's of the same name.
/// Requires: the route has the step.
std::vector<PlannedMeasurement> measurement_plan(const PlantModel& model, const Route& route,
                                                 std::uint16_t step);
/// Returns true if measurement_plan() is not empty.
bool is_measuring_step(const PlantModel& model, const Route& route, std::uint16_t step);

/// Returns the name under which a recipe's variant is recorded, such as "oxide+short". Returns the
/// recipe's own name if `variant` is empty.
std::string recorded_recipe(const Recipe& recipe, const std::string& variant);
/// Returns that name for a step. Requires: the route has the step.
std::string recorded_recipe(const PlantModel& model, const Route& route, std::uint16_t step);

/// Names the work of a step for users: "coat", or "op 1090, coat" if the step has a label.
/// Requires: the route has the step.
std::string step_title(const PlantModel& model, const Route& route, std::uint16_t step);

/// From the end of a step to the beginning of a later one without any waiting: travel, and the
/// steps between. Requires: a sound model; from_step < to_step, both steps of the route.
PlantTime shortest_way(const PlantModel& model, const Route& route, std::uint16_t from_step,
                       std::uint16_t to_step);

/// What is wrong with a model, by the names that its parts have in the plant file.
struct ModelFault {
  std::string list;       ///< "layout", "families", "stations", "recipes", "routes", "products",
                          ///< "reticles", "resists"
  std::size_t place = 0;  ///< in the list
  std::string key;
  std::string what;
  std::string allowed;
  std::string legacy_text;  ///< `what` and `allowed` in the wording of release 0.2.
};

/// All of them: references that lead nowhere, names that are there twice, exceeded limits
/// (stations/model/limits.h), steps that no station can do, areas that cannot be reached, queue
/// limits that cannot be kept.
std::vector<ModelFault> faults_of(const PlantModel& model);
/// Errors: kInvalidArgument: the first fault.
Result<void> check_model(const PlantModel& model);
/// Checks the model like check_model(), but returns the exact error text of release 0.2. Use it
/// below level 4, where members of both releases store the refusal in replicated state.
Result<void> check_model_legacy(const PlantModel& model);
/// Checks the model like check_model(), but allows measurements only where release 0.3 does.
Result<void> check_model_level4(const PlantModel& model);
/// Checks the model like check_model(), but with the size limits of release 0.4.
Result<void> check_model_level5(const PlantModel& model);
/// Returns true if the model has a list that is too long for release 0.4 to decode.
bool exceeds_level5_sizes(const PlantModel& model);
/// Returns true if the model says anything about working hours, attendance or crews.
bool has_calendar(const PlantModel& model);
/// Returns true if the model has a calendar or a lot size, which release 0.4 cannot decode.
bool has_planning_fields(const PlantModel& model);
/// Returns true if the model uses a field that releases 0.1 to 0.3 do not have.
bool has_level5_fields(const PlantModel& model);
/// Returns true if releases 0.1 to 0.3 cannot run the model, because it has such a field or
/// measures at a tool other than single-lot metrology. Requires: a valid model.
bool needs_level5(const PlantModel& model);
/// Returns true if the model uses a field that releases 0.1 and 0.2 do not have.
bool has_process_rules(const PlantModel& model);
/// Returns true if the model has more stations or families than releases 0.1 and 0.2 can decode.
bool exceeds_legacy_limits(const PlantModel& model);

}  // namespace cohort::stations

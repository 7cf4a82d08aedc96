#include "stations/config/fab_reader.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <cctype>
#include <cmath>
#include <iterator>
#include <set>

#include "platform/config/plant_checks.h"
#include "stations/config/fab_file.h"
#include "stations/config/process_rules_reader.h"
#include "stations/config/step_spec_reader.h"
#include "stations/model/check.h"
#include "stations/model/equipment_tables.h"
#include "stations/model/limits.h"
#include "stations/model/policy_names.h"
#include "stations/model/ports.h"

namespace cohort::stations {
namespace {

constexpr double kMinutesMost = 7 * 24 * 60;
constexpr double kHoursMost = 52 * 7 * 24;
/// The target of a reference that has been reported already.
constexpr std::size_t kNowhere = SIZE_MAX;
/// Default areas of a plant with manual transport.
constexpr const char* kEntryArea = "In";
constexpr const char* kExitArea = "Out";
constexpr const char* kDefaultRoom = "Fab";

/// A rule of the model, and a part of the file that it judges besides: while something is wrong
/// there, nobody knows whether the rule is kept.
struct Source {
  std::string_view list;
  std::string_view key;
  std::string_view from;
};
constexpr std::array kSources{Source{"layout", "paths", "fab.layout"},
                              Source{"families", "area", "fab.layout"},
                              Source{"stations", "manual", "fab.families["},
                              Source{"families", "area", "stations["},
                              Source{"stations", "", "stations["},
                              Source{"stations", "", "fab.families["},
                              Source{"recipes", "family", "stations["},
                              Source{"recipes", "family", "fab.families["},
                              Source{"recipes", "qualified_tools", "stations["},
                              Source{"recipes", "qualified_tools", "fab.families["},
                              Source{"recipes", "min_lots", "fab.families["},
                              Source{"recipes", "max_lots", "fab.families["},
                              Source{"routes", "step_rules", "fab.recipes["},
                              Source{"routes", "steps", "fab.recipes["},
                              Source{"routes", "queue_limits", "fab.layout"},
                              Source{"routes", "queue_limits", "fab.families["},
                              Source{"routes", "queue_limits", "fab.recipes["},
                              Source{"reticles", "recipes", "fab.families["},
                              Source{"reticles", "recipes", "fab.recipes["},
                              Source{"resists", "recipes", "fab.families["},
                              Source{"resists", "recipes", "fab.recipes["},
                              Source{"resists", "bottles", "stations["},
                              Source{"resists", "bottles", "fab.families["},
                              Source{"resists", "bottles", "fab.resists["}};

/// Records which of the rules that release 0.4 added are off (docs/guide/editions.md).
void note_release3_rules(bool has_safety_key, bool has_level5_model, std::uint16_t edition,
                         SafetySettings& safety) {
  if (edition != kNoEdition || has_safety_key) return;
  safety.is_release3_file = !has_level5_model;
  if (safety.is_release3_file) {
    safety.edition_changes.emplace_back(
        "a change that ends a running restriction needs --lift-restrictions, and a rework that "
        "omits its rework route needs --bypass-rework-route");
    safety.edition_changes.emplace_back(
        "`history import --strict` also refuses doubtful values and columns");
  }
  // deploy/plant_backup.py does not read the model.
  safety.edition_changes.emplace_back(
      "backups are incremental, so a script must copy the whole folder, not just site-*.tar.gz");
}

}  // namespace

std::string read_part_name(config::TableReader& reader, const char* key) {
  constexpr const char* kRule =
      "1 to 64 letters, digits, '-', '_' or single dots between them, beginning with a letter or "
      "digit";
  const auto name = reader.text(key, kRule);
  if (!name) return {};
  const auto is_alphanumeric = [](unsigned char c) { return c < 0x80 && std::isalnum(c) != 0; };
  const auto is_allowed = [&](unsigned char c) {
    return is_alphanumeric(c) || c == '-' || c == '_' || c == '.';
  };
  const bool is_valid = !name->empty() && name->size() <= limits::kNameBytes &&
                        is_alphanumeric(static_cast<unsigned char>(name->front())) &&
                        std::ranges::all_of(*name, is_allowed) && !name->contains("..") &&
                        !name->ends_with('.');
  if (!is_valid) reader.fault(key, fmt::format("'{}' is not a valid name", *name), kRule);
  return *name;
}

bool FabReader::read_safety_key(Reader& fab, const char* key, StrictRule rule, bool old_default,
                                std::string_view effect) {
  if (fab.has(key)) return fab.flag(key).value_or(false);
  if (old_default || rule.is_in(model_.edition)) return true;
  safety_.edition_changes.push_back(fmt::format("{} (fab.{})", effect, key));
  return false;
}

void FabReader::read_safety(Reader& fab) {
  model_.edition = plant_.plant.edition;
  model_.reviews_quality_holds =
      read_safety_key(fab, "review_quality_holds", strict::kQualityHoldReview, false,
                      "releasing a quality hold needs an engineer and a reason");
  safety_.pauses_after_restore =
      read_safety_key(fab, "pause_after_restore", strict::kPauseAfterRestore,
                      std::ranges::any_of(model_.stations, &Station::is_manual),
                      "after a restore, no job starts until `cohort plant resume`");
  safety_.requires_apply = read_safety_key(
      fab, "require_apply", strict::kRequireApply, false,
      "a restart does not apply a changed plant file; only `cohort plant apply` does");
  const auto has_profile = [](const config::Station& station) { return !station.profile.empty(); };
  if (!strict::kHoldUnverified.is_in(model_.edition) &&
      std::ranges::any_of(plant_.stations, has_profile)) {
    safety_.edition_changes.emplace_back(
        "a lot is held if a wafer's report may have been lost (job.hold_unverified in profiles)");
  }
  if (!strict::kDataFolderRequired.is_in(model_.edition) && config::is_one_machine_plant(plant_)) {
    safety_.edition_changes.emplace_back(
        "if the data folder is missing, the plant does not start until `cohort plant reset`");
  }
  if (model_.edition == kNoEdition) {
    safety_.edition_changes.emplace_back(
        "a finished lot takes holds until `cohort lots ship`, and a recalled batch is refused");
    safety_.edition_changes.emplace_back(
        "`history import --strict` refuses a log whose last line has no line end");
    safety_.edition_changes.emplace_back(
        "route edits reach the lots on earlier versions, and the rules on batches, samples, "
        "carriers, queue times and holds are stricter (docs/guide/editions.md)");
  }
  const bool has_safety_key = fab.has("review_quality_holds") || fab.has("pause_after_restore");
  note_release3_rules(has_safety_key, has_level5_fields(model_), model_.edition, safety_);
}

PlantModel FabReader::read() {
  if (!root_.has("fab") && plant_.stations.empty()) {
    note_release3_rules(false, false, plant_.plant.edition, safety_);
    return {};
  }
  const toml::table* const table =
      root_.table("fab", "the production model: [fab.layout], [[fab.families]] ...");
  if (table == nullptr) return {};
  Reader fab = root_.reader_of(*table, "fab");
  if (fab.has("transport")) read_transport(fab);
  derives_areas_ = model_.has_manual_transport && !fab.has("layout");
  if (derives_areas_) model_.layout.areas = {kEntryArea};
  if (!derives_areas_) read_layout(fab);
  read_families(fab);
  if (derives_areas_) model_.layout.areas.emplace_back(kExitArea);
  read_stations();
  read_recipes(fab);
  read_routes(fab);
  read_products(fab);
  read_calendar(fab);
  if (fab.has("policy")) read_policy(fab);
  read_safety(fab);
  if (fab.has("reticles")) read_reticles(fab);
  if (fab.has("resists")) read_resists(fab);
  fab.finish();
  note_model_faults(fab);
  check_data_ports();
  return std::move(model_);
}

void FabReader::each(Reader& parent, const char* list, const char* allowed,
                     const std::function<void(Reader&)>& read) {
  const auto tables = parent.tables(list, allowed);
  for (std::size_t i = 0; i < tables.size(); ++i) {
    Reader reader =
        parent.reader_of(*tables[i], fmt::format("{}[{}]", parent.full_key(list), i + 1));
    read(reader);
    reader.finish();
    places_.emplace(std::pair(std::string(list), i), reader);
  }
}

std::string FabReader::name_of(Reader& reader, const char* key) {
  const auto name = reader.text(key, config::kPlainNameRule);
  if (name && !config::is_plain_name(*name)) {
    reader.fault(key, fmt::format("'{}' is not a valid name", *name), config::kPlainNameRule);
  }
  return name.value_or("");
}

std::size_t FabReader::reference(Reader& reader, const char* key, const Names& names,
                                 const char* allowed) {
  const auto name = reader.text(key, allowed);
  if (!name) return kNowhere;
  const auto found = names.find(*name);
  if (found != names.end()) return found->second;
  reader.fault(key, fmt::format("'{}' is unknown", *name), listing(allowed, names));
  return kNowhere;
}

std::string FabReader::listing(const char* rule, const Names& names) {
  constexpr std::size_t kMost = 30;  // a line that people still read
  std::string text = rule;
  std::size_t told = 0;
  for (const auto& [name, place] : names) {
    if (told == kMost) return text + fmt::format(" and {} more", names.size() - told);
    text += (told++ == 0 ? ": " : ", ") + name;
  }
  return text;
}

PlantTime FabReader::minutes(Reader& reader, const char* key) {
  const double value = reader.real(key, 0, kMinutesMost).value_or(0);
  return static_cast<PlantTime>(std::llround(value * static_cast<double>(kPlantMinute)));
}

PlantTime FabReader::hours(Reader& reader, const char* key) {
  const double value = reader.real(key, 0, kHoursMost).value_or(0);
  return static_cast<PlantTime>(std::llround(value * static_cast<double>(kPlantHour)));
}

PlantTime FabReader::minutes_if_any(Reader& reader, const char* key) {
  return reader.has(key) ? minutes(reader, key) : 0;
}

void FabReader::read_policy(Reader& fab) {
  const std::string allowed = fmt::format("{}", fmt::join(kPolicyNames, ", "));
  policy_ = fab.text("policy", allowed).value_or("");
  const bool is_known = std::ranges::find(kPolicyNames, policy_) != kPolicyNames.end();
  if (!is_known && !fab.has_fault("policy")) {
    fab.fault("policy", "'" + policy_ + "' is unknown", allowed);
  }
}

void FabReader::read_transport(Reader& fab) {
  constexpr const char* kModes = "vehicles, manual";
  const std::string mode = fab.text("transport", kModes).value_or("vehicles");
  if (mode != "vehicles" && mode != "manual") {
    fab.fault("transport", fmt::format("'{}' is unknown", mode), kModes);
  }
  // After a typo, do not also complain that a plant without a layout has no paths or vehicles.
  model_.has_manual_transport = fab.has_fault("transport") ? !fab.has("layout") : mode == "manual";
}

/// Adds the family's room to the areas, unless an earlier family is in the same room.
std::size_t FabReader::read_room(Reader& family) {
  constexpr const char* kRule =
      "a room name of 1 to 64 bytes, other than In and Out, where lots enter and leave the plant";
  const std::string room =
      family.has("area") ? family.text("area", kRule).value_or(kDefaultRoom) : kDefaultRoom;
  std::vector<std::string>& areas = model_.layout.areas;
  if (const auto known = areas_.find(room); known != areas_.end()) return known->second;
  if (room.empty() || !is_label(room) || room == kEntryArea || room == kExitArea) {
    family.fault("area", fmt::format("{:?} is not a valid name", room), kRule);
    return 0;
  }
  if (areas.size() + 2 > limits::kAreas) {
    family.fault("area", "adds too many rooms", fmt::format("at most {}", limits::kAreas - 2));
    return 0;
  }
  areas.push_back(room);
  return areas_.emplace(room, areas.size() - 1).first->second;
}

void FabReader::read_layout(Reader& fab) {
  const toml::table* const table =
      fab.table("layout", "the table [fab.layout], or fab.transport = \"manual\"");
  if (table == nullptr) return;
  Reader layout = fab.reader_of(*table, "fab.layout");
  model_.layout.areas = layout.texts("areas", "area names").value_or(std::vector<std::string>{});
  for (const std::string& area : model_.layout.areas) areas_.emplace(area, areas_.size());
  const auto read_path = [this](Reader& reader) {
    constexpr const char* kRule = "two names from fab.layout.areas";
    const auto ends = reader.texts("between", kRule);
    Path path;
    path.travel_ms = minutes(reader, "minutes");
    if (reader.has("one_way")) path.one_way = reader.flag("one_way").value_or(false);
    if (reader.has("block")) path.block = name_of(reader, "block");
    if (!ends) return;
    const bool known =
        ends->size() == 2 && areas_.contains(ends->front()) && areas_.contains(ends->back());
    if (!known)
      return reader.fault("between", "does not name two known areas", listing(kRule, areas_));
    path.from = areas_.at(ends->front());
    path.to = areas_.at(ends->back());
    model_.layout.paths.push_back(path);
  };
  if (!model_.has_manual_transport || layout.has("paths")) {
    each(layout, "paths", "{ between = [AREA, AREA], minutes = N }", read_path);
  }
  layout.finish();
  places_.emplace(std::pair(std::string("layout"), 0), layout);
}

void FabReader::read_families(Reader& fab) {
  each(fab, "families", "one [[fab.families]] table per family", [this](Reader& reader) {
    Family family;
    family.name = name_of(reader);
    const std::string kinds = equipment_kind_names();
    if (const auto kind = reader.text("kind", kinds)) {
      const auto known = parse_equipment_kind(*kind);
      if (!known) reader.fault("kind", fmt::format("'{}' is unknown", *kind), kinds);
      family.kind = known.value_or(family.kind);
    }
    family.area = derives_areas_
                      ? read_room(reader)
                      : reference(reader, "area", areas_, "a name from fab.layout.areas");
    reader.alias("max_lots", "lots");
    reader.alias("capacity", "places");
    if (reader.has("max_lots")) {
      family.lots_most = static_cast<std::uint32_t>(
          reader.integer("max_lots", 1, std::int64_t{limits::kLotsPerJob}).value_or(1));
    }
    if (reader.has("capacity")) {
      family.places = static_cast<std::uint32_t>(
          reader.integer("capacity", 1, std::int64_t{limits::kPlacesPerStocker}).value_or(1));
    }
    if (reader.has("vehicles")) {
      family.vehicles = static_cast<std::uint32_t>(
          reader.integer("vehicles", 1, std::int64_t{limits::kVehiclesPerController}).value_or(1));
    }
    family.load_ms = minutes_if_any(reader, "load_minutes");
    family.unload_ms = minutes_if_any(reader, "unload_minutes");
    family.setup.product_ms = minutes_if_any(reader, "product_setup_minutes");
    family.setup.recipe_ms = minutes_if_any(reader, "recipe_setup_minutes");
    family.setup.both_ms = reader.has("both_setup_minutes")
                               ? minutes(reader, "both_setup_minutes")
                               : std::max(family.setup.product_ms, family.setup.recipe_ms);
    if (reader.has("maintenance")) read_maintenance(reader, family);
    if (reader.has("breakdowns")) read_breakdowns(reader, family);
    read_process_rules(reader, family);
    family.staffing = read_staffing(reader);
    families_.emplace(family.name, model_.families.size());
    model_.families.push_back(std::move(family));
  });
}

void FabReader::read_maintenance(Reader& reader, Family& family) {
  constexpr const char* kRule = "{ name = NAME, every_hours = N, minutes = N }";
  for (const toml::table* table : reader.tables("maintenance", kRule)) {
    Reader plan = reader.reader_of(*table, reader.full_key("maintenance"));
    Maintenance maintenance;
    maintenance.name = name_of(plan);
    maintenance.every_ms = hours(plan, "every_hours");
    maintenance.length_ms = minutes(plan, "minutes");
    plan.finish();
    family.maintenance.push_back(std::move(maintenance));
  }
}

void FabReader::read_breakdowns(Reader& reader, Family& family) {
  const toml::table* const table =
      reader.table("breakdowns", "{ mtbf_hours = N, mttr_minutes = N }");
  if (table == nullptr) return;
  Reader breakdowns = reader.reader_of(*table, reader.full_key("breakdowns"));
  breakdowns.alias("mtbf_hours", "hours_between");
  breakdowns.alias("mttr_minutes", "repair_minutes");
  family.breakdowns.between_ms = hours(breakdowns, "mtbf_hours");
  family.breakdowns.repair_ms = minutes(breakdowns, "mttr_minutes");
  family.breakdowns.has_exponential_repairs =
      breakdowns.has("exponential_repair") && breakdowns.flag("exponential_repair").value_or(false);
  breakdowns.finish();
}

void FabReader::read_stations() {
  const auto tables = root_.tables("stations", "one [[stations]] table for each station");
  for (std::size_t i = 0; i < plant_.stations.size(); ++i) {
    const std::size_t entry = plant_.stations[i].entry;
    Reader reader = root_.reader_of(*tables.at(entry), fmt::format("stations[{}]", entry + 1));
    Station station{plant_.stations[i].name, kNowhere};
    station.is_manual = is_manual(plant_.stations[i]) && !reader.has_fault("address");
    if (i > 0 && plant_.stations[i - 1].entry == entry) {
      station.family = model_.stations.back().family;
    } else if (reader.has("family")) {
      station.family = reference(reader, "family", families_, "a name from fab.families");
    }
    model_.stations.push_back(std::move(station));
    places_.emplace(std::pair(std::string("stations"), i), reader);
  }
}

void FabReader::read_recipes(Reader& fab) {
  each(fab, "recipes", "one [[fab.recipes]] table per recipe", [this](Reader& reader) {
    Recipe recipe;
    recipe.name = read_part_name(reader);
    recipe.family = reference(reader, "family", families_, "a name from fab.families");
    recipe.process_ms = minutes(reader, "minutes");
    if (reader.has("mixes_products")) {
      recipe.mixes_products = reader.flag("mixes_products").value_or(false);
    }
    const bool has_kind =
        recipe.family < model_.families.size() &&
        !root_.has_fault_below(fmt::format("fab.families[{}].kind", recipe.family + 1));
    if (reader.has("parameters") && has_kind) read_parameters(reader, recipe);
    if (reader.has("measures")) read_measurements(reader, recipe);
    read_process_rules(reader, recipe);
    recipes_.emplace(recipe.name, model_.recipes.size());
    model_.recipes.push_back(std::move(recipe));
  });
}

/// Returns true if the family has a station that can only be a simulated one: it has an address but
/// no profile, and the plant does not run in real time.
bool FabReader::is_simulated(std::size_t family) const {
  if (plant_.plant.clock_factor == 1) return false;
  return std::ranges::any_of(plant_.stations, [&](const config::Station& station) {
    return station.family == model_.families[family].name && !is_manual(station) &&
           station.profile.empty();
  });
}

void FabReader::read_parameters(Reader& reader, Recipe& recipe) {
  const toml::table* const table = reader.table("parameters", "{ NAME = NUMBER, ... }");
  if (table == nullptr) return;
  Reader parameters = reader.reader_of(*table, reader.full_key("parameters"));
  const EquipmentKind kind = model_.families[recipe.family].kind;
  const bool uses_table = kind != EquipmentKind::kProcess && is_simulated(recipe.family);
  const auto add = [&](const std::string& name, double min, double max) {
    recipe.parameters.push_back({name, parameters.real(name, min, max).value_or(0)});
  };
  // A recipe's version depends on the order of its parameters, so the table's always come first.
  for (const ParameterTable& known : parameters_of(kind)) {
    if (!parameters.has(known.name)) continue;
    add(std::string(known.name), uses_table ? known.least : -limits::kMaxMagnitude,
        uses_table ? known.most : limits::kMaxMagnitude);
  }
  if (uses_table) return parameters.finish();
  for (const auto& [key, node] : *table) {
    const std::string name(key.str());
    if (std::ranges::count(recipe.parameters, name, &RecipeParameter::name) > 0) continue;
    if (!name.empty() && is_label(name) && !name.contains(' ')) {
      add(name, -limits::kMaxMagnitude, limits::kMaxMagnitude);
    } else {
      reader.fault("parameters", fmt::format("{:?} is not a valid name", name),
                   "1 to 64 bytes, without spaces or control characters");
    }
  }
}

void FabReader::read_measurements(Reader& reader, Recipe& recipe) {
  constexpr const char* kRule =
      "{ name = NAME, unit = TEXT, low = NUMBER, high = NUMBER }, or a list of such tables";
  const std::string key = reader.full_key("measures");
  const toml::array* const list = reader.find("measures", kRule)->as_array();
  if (list == nullptr) {
    const toml::table* const table = reader.table("measures", kRule);
    if (table != nullptr) recipe.measures = read_quantity(reader.reader_of(*table, key));
    return;
  }
  if (list->empty()) return reader.fault("measures", "is empty", kRule);
  std::size_t number = 0;
  for (const toml::table* table : reader.tables("measures", kRule)) {
    const std::string prefix = fmt::format("{}[{}]", key, ++number);
    Measurement quantity = read_quantity(reader.reader_of(*table, prefix));
    if (reader.has_fault_below(prefix)) continue;
    (recipe.measures ? recipe.more_measures.emplace_back() : recipe.measures.emplace()) =
        std::move(quantity);
  }
}

Measurement FabReader::read_quantity(Reader reader) {
  constexpr double kValueMost = 1e12;
  Measurement quantity;
  quantity.name = name_of(reader);
  quantity.unit = reader.text("unit", "a unit, for example nm").value_or("");
  quantity.low = reader.real("low", -kValueMost, kValueMost).value_or(0);
  quantity.high = reader.real("high", -kValueMost, kValueMost).value_or(0);
  quantity.wafer_rules = read_wafer_rules(reader);
  reader.finish();
  return quantity;
}

void FabReader::read_routes(Reader& fab) {
  each(fab, "routes", "one [[fab.routes]] table per route", [this](Reader& reader) {
    Route route;
    route.name = read_part_name(reader);
    read_steps(reader, route);
    if (reader.has("queue_limits")) read_queue_limits(reader, route);
    read_process_rules(reader, route);
    routes_.emplace(route.name, model_.routes.size());
    model_.routes.push_back(std::move(route));
  });
}

void FabReader::read_steps(Reader& reader, Route& route) {
  constexpr const char* kRule = "names from fab.recipes, in step order";
  const auto add_recipe = [&](const std::string& name) {
    const auto found = recipes_.find(name);
    if (found == recipes_.end()) {
      reader.fault("steps", fmt::format("'{}' is unknown", name), listing(kRule, recipes_));
    }
    route.steps.push_back(found == recipes_.end() ? kNowhere : found->second);
  };
  const toml::array* const list =
      reader.has("steps") ? reader.find("steps", kRule)->as_array() : nullptr;
  const auto is_table = [](const toml::node& node) { return node.is_table(); };
  if (list == nullptr || std::none_of(list->begin(), list->end(), is_table)) {
    const auto names = reader.texts("steps", kRule);
    if (names) std::ranges::for_each(*names, add_recipe);
    return;
  }
  for (const toml::node& node : *list) {
    const std::size_t number = route.steps.size() + 1;
    std::string& operation = route.operations.emplace_back();
    if (node.is_string()) {
      add_recipe(node.as_string()->get());
    } else if (node.is_table()) {
      Reader step = reader.reader_of(*node.as_table(),
                                     fmt::format("{}[{}]", reader.full_key("steps"), number));
      if (step.has("op")) operation = read_part_name(step, "op");
      route.steps.push_back(reference(step, "recipe", recipes_, "a name from fab.recipes"));
      StepSpec spec = read_step_spec(step);
      if (spec != StepSpec() && number <= limits::kStepsPerRoute) {
        route.step_specs.emplace(static_cast<std::uint16_t>(number), std::move(spec));
      }
      step.finish();
    } else {
      reader.fault("steps", fmt::format("step {} has the wrong type", number),
                   "a recipe name, or { op = LABEL, recipe = NAME }");
      route.steps.push_back(kNowhere);
    }
  }
  if (std::ranges::all_of(route.operations, [](const auto& label) { return label.empty(); }))
    route.operations.clear();
}

void FabReader::read_queue_limits(Reader& reader, Route& route) {
  constexpr const char* kRule = "{ from = STEP, to = STEP, minutes = N }";
  for (const toml::table* table : reader.tables("queue_limits", kRule)) {
    Reader limit = reader.reader_of(*table, reader.full_key("queue_limits"));
    const std::uint16_t from = read_step_reference(limit, "from", route);
    const std::uint16_t to = read_step_reference(limit, "to", route);
    const PlantTime time = minutes(limit, "minutes");
    constexpr const char* kActions = "hold, count";
    std::string action = "hold";
    if (limit.has("on_violation")) action = limit.text("on_violation", kActions).value_or(action);
    if (action != "hold" && action != "count") {
      limit.fault("on_violation", fmt::format("'{}' is unknown", action), kActions);
    }
    limit.finish();
    if (from == 0 || to == 0) continue;
    auto& list = action == "hold" ? route.queue_limits : route.counted_limits;
    list.push_back({from, to, time});
  }
}

void FabReader::read_products(Reader& fab) {
  each(fab, "products", "one [[fab.products]] table per product", [this](Reader& reader) {
    Product product;
    product.name = read_part_name(reader);
    product.route = reference(reader, "route", routes_, "a name from fab.routes");
    if (reader.has("weekly_lots")) {
      product.weekly_lots = static_cast<std::uint32_t>(
          reader.integer("weekly_lots", 0, std::int64_t{limits::kWeeklyLots}).value_or(0));
    }
    if (reader.has("cycle_hours")) product.cycle_ms = hours(reader, "cycle_hours");
    if (reader.has("wafers")) {
      product.wafers =
          static_cast<std::uint8_t>(reader.integer("wafers", 1, limits::kMaxLotSize).value_or(0));
    }
    if (reader.has("test_wafers")) {
      product.is_test_wafers = reader.flag("test_wafers").value_or(false);
    }
    model_.products.push_back(std::move(product));
  });
}

/// What the model's own rules object to, at its line; not what has been reported there already, nor
/// what follows from a fault elsewhere.
void FabReader::note_model_faults(Reader& fab) {
  std::vector<Source> doubtful;
  std::ranges::copy_if(kSources, std::back_inserter(doubtful),
                       [this](const Source& source) { return root_.has_fault_below(source.from); });
  for (const ModelFault& fault : faults_of(model_)) {
    const bool follows = std::ranges::any_of(doubtful, [&fault](const Source& source) {
      return source.list == fault.list && source.key == fault.key;
    });
    if (follows) continue;
    const auto place = places_.find({fault.list, fault.place});
    const bool stands_there = place != places_.end();
    Reader& reader = stands_there ? place->second : fab;
    const std::string& key = stands_there ? fault.key : fault.list;
    if (key == "queue_limits" && reader.has_fault_below(reader.full_key("step_rules"))) continue;
    const bool needs_steps = key == "steps" || key == "queue_limits";
    if (needs_steps && reader.has_fault_below(reader.full_key("steps["))) continue;
    if (!reader.has_fault(key)) reader.fault(key, fault.what, fault.allowed);
  }
}

/// A station has a second port, of its own too.
void FabReader::check_data_ports() {
  std::set<std::pair<std::string_view, int>> taken;
  for (const config::Station& each : plant_.stations) taken.emplace(each.address, each.port);
  for (const config::Site& each : plant_.sites) taken.emplace(each.address, each.port);
  std::set<std::size_t> reported;
  for (std::size_t i = 0; i < plant_.stations.size(); ++i) {
    const config::Station& station = plant_.stations[i];
    if (is_manual(station)) continue;
    if (!station.profile.empty()) continue;  // which says what ports the tool has
    const int data_port = station.port + kDataPortOffset;
    if (!taken.contains({station.address, data_port}) && data_port <= 65535) continue;
    if (!reported.insert(station.entry).second) continue;
    places_.at({"stations", i})
        .fault("port", fmt::format("readings port {} is not available", data_port),
               fmt::format("a port N where port N + {} is also free", kDataPortOffset));
  }
}

}  // namespace cohort::stations

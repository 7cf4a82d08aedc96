#include "tests/plant_sim/models.h"

#include <fmt/format.h>

#include "platform/base/feature_table.h"
#include "stations/model/limits.h"
#include "tests/plant_sim/calendars.h"
#include "tests/plant_sim/litho_flow.h"
#include "tests/plant_sim/manual_line.h"
#include "tests/plant_sim/rule_generator.h"

namespace cohort::plant_sim {

namespace {

using stations::EquipmentKind;
using stations::kPlantMinute;
using stations::PlantModel;

stations::Family new_family(std::string name, EquipmentKind kind, std::size_t area) {
  stations::Family family;
  family.name = std::move(name);
  family.kind = kind;
  family.area = area;
  return family;
}

void add_queue_limit(PlantModel& model, stations::Route& route, Random& random) {
  const auto steps = static_cast<std::uint16_t>(route.steps.size());
  if (steps < 2) return;
  const auto from = random.between<std::uint16_t>(1, steps - 1);
  const auto to = random.between<std::uint16_t>(from + 1, std::min<std::uint16_t>(steps, from + 2));
  const auto slack_ms = random.pick({0, 20, 40, 90}) * kPlantMinute;
  route.queue_limits.push_back({from, to, shortest_way(model, route, from, to) + slack_ms});
}

class PlantGenerator {
 public:
  explicit PlantGenerator(const Scenario& scenario) : scenario_(scenario) {}

  PlantFile generate(std::uint32_t level) {
    const bool may_be_manual = FeatureSet(level).has(feature::kManualJobs);
    model_.has_manual_transport = may_be_manual && scenario_.has("manual-transport");
    add_layout();
    add_tools("TRK", EquipmentKind::kTrack);
    add_tools("SCN", EquipmentKind::kScanner);
    add_tools("ETC", EquipmentKind::kEtcher);
    add_tools("FUR", EquipmentKind::kFurnace);
    add_tools("MET", EquipmentKind::kMetrology);
    if (!model_.has_manual_transport) add_transport();
    add_products();
    add_materials();
    if (FeatureSet(level).has(feature::kLargePlants)) add_many_stations();
    if (FeatureSet(level).has(feature::kProcessRules)) add_process_rules();
    if (FeatureSet(level).has(feature::kProcessRules) && scenario_.has("litho")) {
      Random random = stream("litho");
      add_litho_flows(model_, random);
      if (FeatureSet(level).has(feature::kOperations) && !scenario_.has("release3-file") &&
          random.chance(0.8))
        label_operations(model_);
    }
    if (may_be_manual && !scenario_.has("release3-file")) add_manual_line();
    if (FeatureSet(level).has(feature::kEditions) && scenario_.has("edition")) {
      model_.edition = kLatestEdition;
    }
    if (FeatureSet(level).has(feature::kWorkCalendar) && scenario_.has("calendar")) {
      Random random = stream("calendar");
      generate_calendar(model_, random);
    }
    file_.policy = static_cast<services::dispatch::Policy>(
        stream("policy").index(stations::kPolicyNames.size()));
    return file_;
  }

 private:
  static constexpr std::size_t kBays = 3;
  static constexpr std::size_t kFurnaceRecipe = 6;
  static constexpr std::size_t kMetrologyRecipe = 8;

  /// Returns a separate random stream for each part of the model, so that the shrinker can remove
  /// one feature without affecting the others.
  Random stream(std::string_view part) const { return {scenario_.seed, part}; }

  std::string name(std::string text) const {
    if (scenario_.has("long-names")) text.resize(stations::limits::kNameBytes, '_');
    return text;
  }

  void add_layout() {
    Random random = stream("layout");
    for (const char* area : {"In", "Bay1", "Bay2", "Bay3", "Out"}) {
      model_.layout.areas.push_back(name(area));
    }
    const bool one_way = random.chance(0.3);
    const std::size_t areas = model_.layout.areas.size();
    for (std::size_t area = 0; area < areas && !model_.has_manual_transport; ++area) {
      const std::string block = scenario_.has("blocks") ? name(fmt::format("B{}", area / 2)) : "";
      model_.layout.paths.push_back(
          {area, (area + 1) % areas, random.pick({0, 20'000, 40'000}), one_way, block});
    }
  }

  void add_stations(stations::Family family, int count) {
    for (int number = 1; number <= count; ++number) {
      model_.stations.push_back(
          {name(fmt::format("{}{}", family.name, number)), model_.families.size()});
    }
    family.name = name(family.name);
    model_.families.push_back(std::move(family));
  }

  void add_tools(const std::string& prefix, EquipmentKind kind) {
    Random random = stream(prefix);
    stations::Family family = new_family(prefix, kind, 1 + random.index(kBays));
    family.load_ms = family.unload_ms = random.pick({0, 30'000});
    if (random.chance(0.3)) family.setup = {kPlantMinute, kPlantMinute, 2 * kPlantMinute};
    const auto batch_size = random.between<std::uint32_t>(2, 4);
    if (kind == EquipmentKind::kFurnace) {
      if (scenario_.has("batches")) family.lots_most = batch_size;
      if (scenario_.has("max-batches")) family.lots_most = stations::limits::kLotsPerJob;
    }
    for (const char* variant : {"a", "b"}) {
      stations::Recipe& recipe = model_.recipes.emplace_back();
      recipe.name = name(prefix + "-" + variant);
      recipe.family = model_.families.size();
      recipe.process_ms = random.pick({0, 3, 5, 8, 15}) * kPlantMinute;
      recipe.mixes_products = random.chance(0.5);
      if (kind == EquipmentKind::kMetrology && scenario_.has("metrology")) {
        recipe.measures = {name("width"), "nm", 40, 50};
      }
    }
    const std::size_t first = model_.stations.size();
    add_stations(std::move(family), random.between(1, 3));
    const bool has_ports = random.chance(0.7) && scenario_.has("load-ports");
    for (std::size_t i = first; has_ports && i < model_.stations.size(); ++i) {
      file_.load_ports[model_.stations[i].name] = random.between<std::uint8_t>(1, 3);
    }
  }

  void add_transport() {
    Random random = stream("transport");
    stations::Family vehicles = new_family("AGV", EquipmentKind::kTransporter, 0);
    vehicles.load_ms = vehicles.unload_ms = 15'000;
    stations::Family controller = vehicles;
    vehicles.lots_most = random.pick({1U, 1U, 2U, 24U});
    const int count = random.between(1, 3);
    if (random.chance(0.3) || !scenario_.has("transfer-controller")) add_stations(vehicles, count);
    controller.name = "OHT";
    controller.kind = EquipmentKind::kTransferController;
    controller.vehicles = random.pick({1U, 3U, 3U, stations::limits::kVehiclesPerController});
    if (scenario_.has("transfer-controller")) add_stations(controller, 1);
    for (std::size_t bay = 1; bay <= kBays && scenario_.has("stockers"); ++bay) {
      auto stocker = new_family(fmt::format("STK{}", bay), EquipmentKind::kStocker, bay);
      stocker.places = random.pick({1U, 2U, 4U, stations::limits::kPlacesPerStocker});
      if (bay == 1 || random.chance(0.6)) add_stations(stocker, 1);
    }
  }

  void add_products() {
    for (const char* product : {"A", "B"}) {
      Random random = stream(product);
      stations::Route route{name(std::string("route-") + product), {}, {}};
      route.steps.resize(random.between<std::size_t>(1, 7));
      for (std::size_t& step : route.steps) step = random.index(model_.recipes.size());
      if (scenario_.has("dialects") && scenario_.has("metrology"))
        random.pick(route.steps) = kMetrologyRecipe + model_.routes.size();
      // An operator can batch the lots of these two steps.
      if (scenario_.has("manual-tools") && scenario_.has("batches") && model_.routes.empty())
        route.steps.insert(route.steps.begin(), 2, kFurnaceRecipe);
      if (scenario_.has("max-batches") && model_.routes.empty()) {
        route.steps = {kFurnaceRecipe, route.steps.front()};
      }
      for (int i = random.between(1, 2); i > 0 && scenario_.has("queue-times"); --i) {
        add_queue_limit(model_, route, random);
      }
      model_.products.push_back({name(product), model_.routes.size(), 400});
      model_.routes.push_back(std::move(route));
    }
    if (scenario_.has("test-wafers")) model_.products.push_back({name("TW"), 1, 200, 0, true});
  }

  void add_materials() {
    Random random = stream("materials");
    for (int number = random.between(1, 2); number > 0 && scenario_.has("reticles"); --number) {
      model_.reticles.push_back({name(fmt::format("R{}", number)), {2, 3}, random.pick({0U, 4U})});
    }
    if (!scenario_.has("resist")) return;
    random = stream("resist");
    stations::Resist resist{name("PR"), {0, 1}, 1000, random.pick({0, 10}) * kPlantMinute, {}};
    for (std::size_t track = 0; model_.stations[track].family == 0; ++track) {
      resist.bottles.push_back(
          {name(fmt::format("BT{}", track)), track, random.pick({27'000, 110'000, 1'000'000})});
    }
    model_.resists.push_back(std::move(resist));
  }

  void add_many_stations() {
    if (!scenario_.has("many-stations")) return;
    Random random = stream("many-stations");
    const std::size_t count = stations::limits::kMaxLegacyStations + 1 + random.index(8);
    while (model_.stations.size() < count) {
      model_.stations.push_back(
          {name(fmt::format("T{}", model_.stations.size())), random.pick(model_.recipes).family});
    }
    // Move the vehicles and stockers to the end, so that the highest indices are in use.
    std::vector<stations::Station> transport;
    for (stations::Station& station : std::exchange(model_.stations, {})) {
      const bool is_tool = station.family <= model_.recipes.back().family;
      (is_tool ? model_.stations : transport).push_back(std::move(station));
    }
    model_.stations.insert(model_.stations.end(), transport.begin(), transport.end());
  }

  void add_process_rules() {
    for (const std::string_view feature : kRuleFeatures) {
      Random random = stream(feature);
      if (scenario_.has(feature)) generate_rules(feature, model_, random);
    }
  }

  void add_manual_line() {
    Random random = stream("manual-tools");
    if (scenario_.has("manual-tools")) add_manual_tools(model_, random);
    random = stream("step specs");
    // The checkers expect a dialect tool to be the only source of its recipe's values.
    add_step_specs(model_, !scenario_.has("dialects"), random);
  }

  const Scenario& scenario_;
  PlantFile file_;
  PlantModel& model_ = file_.model;
};

std::string new_name(const char* prefix, Random& random) {
  std::string name = fmt::format("{}{}", prefix, random.between(10'000, 99'999));
  if (random.chance(0.2)) name.resize(random.between<std::size_t>(61, 65), '_');
  return name;
}

template <typename T>
void remove_one(std::vector<T>& list, Random& random) {
  if (!list.empty()) list.erase(list.begin() + std::ptrdiff_t(random.index(list.size())));
}

void remove_station(PlantModel& model, Random& random) {
  const std::size_t removed = random.index(model.stations.size());
  for (stations::Recipe& recipe : model.recipes)
    std::erase(recipe.qualified_tools, model.stations[removed].name);
  model.stations.erase(model.stations.begin() + std::ptrdiff_t(removed));
  for (stations::Resist& resist : model.resists) {
    std::erase_if(resist.bottles, [&](const auto& bottle) { return bottle.station == removed; });
    for (stations::Bottle& bottle : resist.bottles) bottle.station -= bottle.station > removed;
  }
}

void add_stocker(PlantModel& model, Random& random) {
  const std::string name = new_name("STK", random);
  model.stations.push_back({name, model.families.size()});
  model.families.push_back(new_family(name, EquipmentKind::kStocker, 1 + random.index(3)));
  model.families.back().places = random.between<std::uint32_t>(1, 5);
}

void change_capacities(PlantModel& model, Random& random) {
  for (stations::Family& family : model.families) {
    const auto capacity = random.between<std::uint32_t>(1, 4);
    if (family.kind == EquipmentKind::kStocker) family.places = capacity;
    if (family.kind == EquipmentKind::kTransferController) family.vehicles = capacity;
    if (family.kind == EquipmentKind::kFurnace) family.lots_most = capacity;
  }
}

void insert_step(PlantModel& model, Random& random) {
  auto& steps = random.pick(model.routes).steps;
  const auto position = steps.begin() + std::ptrdiff_t(random.index(steps.size() + 1));
  steps.insert(position, random.index(model.recipes.size()));
}

/// Also removes the step's label, and whatever refers to a step number that no longer exists.
/// Otherwise the edited plant file would nearly always be invalid.
void remove_step(PlantModel& model, Random& random) {
  stations::Route& route = random.pick(model.routes);
  if (route.steps.empty()) return;
  const auto index = std::ptrdiff_t(random.index(route.steps.size()));
  route.steps.erase(route.steps.begin() + index);
  if (!route.operations.empty()) route.operations.erase(route.operations.begin() + index);
  const auto is_displaced = [index](const auto& each) { return each.first > index; };
  std::erase_if(route.step_rules, is_displaced);
  std::erase_if(route.step_specs, is_displaced);
  std::erase_if(route.queue_limits,
                [&route](const auto& limit) { return limit.to_step > route.steps.size(); });
}

using Edit = void (*)(PlantModel&, Random&);
const std::map<std::string, Edit> kEdits = {
    {"add-station",
     [](auto& m, auto& r) {
       m.stations.push_back({new_name("N", r), r.index(m.families.size())});
     }},
    {"remove-station", remove_station},
    {"rename-station", [](auto& m, auto& r) { r.pick(m.stations).name = new_name("N", r); }},
    {"change-family",
     [](auto& m, auto& r) { r.pick(m.stations).family = r.index(m.families.size()); }},
    {"move-family", [](auto& m, auto& r) { r.pick(m.families).area = 1 + r.index(3); }},
    {"add-stocker", add_stocker},
    {"change-capacities", change_capacities},
    {"rename-area", [](auto& m, auto& r) { r.pick(m.layout.areas) = new_name("Area", r); }},
    {"change-path",
     [](auto& m, auto& r) {
       if (!m.layout.paths.empty()) r.pick(m.layout.paths).travel_ms = r.between(0, 60'000);
     }},
    {"change-recipe",
     [](auto& m, auto& r) { r.pick(m.recipes).process_ms = r.between(0, 9) * kPlantMinute; }},
    {"rename-recipe", [](auto& m, auto& r) { r.pick(m.recipes).name = new_name("recipe", r); }},
    {"insert-step", insert_step},
    {"remove-step", remove_step},
    {"add-queue-limit", [](auto& m, auto& r) { add_queue_limit(m, r.pick(m.routes), r); }},
    {"remove-queue-limit", [](auto& m, auto& r) { remove_one(r.pick(m.routes).queue_limits, r); }},
    {"add-product",
     [](auto& m, auto& r) { m.products.push_back({new_name("P", r), r.index(m.routes.size())}); }},
    {"remove-product", [](auto& m, auto& r) { remove_one(m.products, r); }},
    {"reroute-product", [](auto& m, auto& r) { r.pick(m.products).route = r.index(2); }},
    {"add-reticle", [](auto& m, auto& r) { m.reticles.push_back({new_name("R", r), {2}, 0}); }},
    {"remove-reticle", [](auto& m, auto& r) { remove_one(m.reticles, r); }},
    {"add-resist",
     [](auto& m, auto& r) { m.resists.push_back({new_name("PR", r), {0}, 9, 0, {}}); }},
    {"remove-resist", [](auto& m, auto& r) { remove_one(m.resists, r); }},
};

std::string edit_at_random(const Scenario& scenario, PlantModel& model, Random& random) {
  if (scenario.seed >= kFirstRuleSeed) {
    const std::string_view feature = random.pick(kRuleFeatures);
    if (scenario.has(feature) && random.chance(0.6)) {
      generate_rules(feature, model, random);
      return std::string(feature);
    }
  }
  const auto& [name, edit] = random.pick(kEdits);
  edit(model, random);
  return name;
}

}  // namespace

PlantFile generate_plant(const Scenario& scenario, std::uint32_t level) {
  return PlantGenerator(scenario).generate(level);
}

std::vector<std::string> edit_names() {
  std::vector<std::string> names;
  names.reserve(kEdits.size());
  for (const auto& [name, edit] : kEdits) names.push_back(name);
  return names;
}

std::string edit_model(const Scenario& scenario, PlantModel& model, Random& random) {
  if (scenario.has("calendar") && random.chance(0.4)) {
    generate_calendar(model, random);
    return "calendar";
  }
  if (scenario.has("manual-tools") && random.chance(0.25)) {
    stations::Station& station = random.pick(model.stations);
    station.is_manual = !station.is_manual;
    return station.is_manual ? "disconnect-tool" : "connect-tool";
  }
  if (!has_litho_flows(model)) return edit_at_random(scenario, model, random);
  PlantModel edited = model;
  std::string name = edit_at_random(scenario, edited, random);
  // Random routes and recipe names make no physical sense.
  if (edited.routes == model.routes && name != "rename-recipe" && name != "reroute-product" &&
      random.chance(0.5)) {
    model = std::move(edited);
    return name;
  }
  const std::vector<std::string> names = litho_edit_names();
  const std::string& litho_edit = random.pick(names);
  edit_litho_flows(litho_edit, model, random);
  return litho_edit;
}

}  // namespace cohort::plant_sim

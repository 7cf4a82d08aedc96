/// Random edits of a plant model, with boundary values. An edited model may be invalid.
#pragma once

#include <algorithm>
#include <limits>
#include <string>
#include <vector>

#include "platform/base/rng.h"
#include "stations/model/limits.h"
#include "stations/model/plant_model.h"

namespace cohort::test {

class RandomEdits {
 public:
  explicit RandomEdits(std::uint64_t seed) : random_(seed) {}

  /// Returns the model with a random edit applied. Requires: `model` is valid.
  stations::PlantModel edit(stations::PlantModel model) {
    const auto part =
        one_of({&RandomEdits::edit_station, &RandomEdits::edit_family, &RandomEdits::edit_family,
                &RandomEdits::edit_layout, &RandomEdits::edit_route, &RandomEdits::edit_product,
                &RandomEdits::edit_materials});
    (this->*part)(model);
    return model;
  }

  template <typename T>
  T one_of(std::initializer_list<T> values) {
    return values.begin()[index_in(values)];
  }
  std::size_t index_in(const auto& list) { return random_.below(list.size()); }
  auto& pick(auto& list) { return list[index_in(list)]; }
  /// Returns an unused name. Half of the generated names have the maximum length.
  std::string new_name() {
    const std::string number = std::to_string(++name_count_);
    const std::size_t padding =
        random_.chance(0.5) ? 1 : stations::limits::kNameBytes - number.size();
    return std::string(padding, 'n') + number;
  }
  std::int64_t boundary_number() {
    using Limits = std::numeric_limits<std::int64_t>;
    return one_of<std::int64_t>({Limits::min(), -1, 0, 1, 100'000, Limits::max()});
  }

  /// Returns the model with a process rule added or removed.
  stations::PlantModel edit_process_rules(stations::PlantModel model) {
    constexpr stations::PlantTime kHour = stations::kPlantHour;
    stations::Route& route = pick(model.routes);
    stations::Recipe& recipe = pick(model.recipes);
    stations::Family& family = model.families[recipe.family];
    const auto step = static_cast<std::uint16_t>(1 + index_in(route.steps));
    const auto earlier = static_cast<std::uint16_t>(1 + random_.below(step));
    const auto count = one_of<std::uint16_t>({0, 1, 2});
    const auto choice = random_.below(14);
    if (choice == 0) route.step_rules[step].sampling_ppm = 500'000;
    if (choice == 1) route.step_rules[step].same_tool_as = earlier;
    if (choice == 2) route.step_rules[step].wait_after_ms = one_of({kHour / 6, 3 * kHour});
    if (choice == 3) route.step_rules[step].rework = {earlier, count, 400'000, 2};
    if (choice == 4) route.step_rules.erase(step);
    if (choice == 5) route.counted_limits.push_back({earlier, step, kHour});
    if (choice == 6) recipe.qualified_tools = {pick(model.stations).name};
    if (choice == 7) recipe.min_batch_lots = recipe.max_batch_lots = count;
    if (choice == 8) family.pm_plans = {{"pm", true, 90, 20, kHour, random_.chance(0.5)}};
    if (choice == 9) family.pm_plans = {{"pm", false, count * 9 * kHour, 0, kHour, count == 1}};
    if (choice < 10) return model;
    family.setup = {};
    if (choice < 12) {
      recipe.cascade_ms = count * stations::kPlantMinute;
    } else {
      recipe.setup = one_of({"X", "Y"});
      family.setup_table = {{{"", recipe.setup, kHour}}, count, random_.chance(0.5)};
    }
    return model;
  }

 private:
  using Model = stations::PlantModel;
  using Kind = stations::EquipmentKind;

  void erase_one(auto& list) {
    if (!list.empty()) list.erase(list.begin() + static_cast<std::ptrdiff_t>(index_in(list)));
  }

  void edit_station(Model& model) {
    for (stations::Resist& resist : model.resists) resist.bottles.clear();
    stations::Station& station = pick(model.stations);
    const auto choice = random_.below(5);
    if (choice == 0) station.name = new_name();
    if (choice == 1) station.family = index_in(model.families);
    if (choice == 2) std::ranges::reverse(model.stations);
    if (choice == 3) model.stations.push_back({new_name(), station.family});
    if (choice == 4) erase_one(model.stations);
  }

  void edit_family(Model& model) {
    stations::Family& family = pick(model.families);
    const auto choice = random_.below(7);
    if (choice == 0) family.kind = Kind(random_.below(stations::kEquipmentKinds));
    if (choice == 1) family.area = index_in(model.layout.areas);
    if (choice == 2) family.lots_most = one_of({1U, 2U, 3U, 24U});
    if (choice == 3) family.setup = {600'000, 600'000, 900'000};
    if (choice == 4) {
      stations::Family stocker;
      stocker.name = new_name();
      stocker.kind = Kind::kStocker;
      stocker.area = family.area;
      stocker.places = 2;
      model.stations.push_back({new_name(), model.families.size()});
      model.families.push_back(stocker);
    }
    if (choice < 5) return;
    for (stations::Family& each : model.families) {
      if (each.kind == Kind::kStocker) each.places = one_of({1U, 2U, 5U});
      if (!stations::moves_carriers(each.kind)) continue;
      each.kind = random_.chance(0.8) ? Kind::kTransferController : Kind::kTransporter;
      each.lots_most = 1;
      each.vehicles = one_of({1U, 2U, 4U});
    }
  }

  void edit_layout(Model& model) {
    stations::Layout& layout = model.layout;
    const auto choice = random_.below(4);
    if (choice == 0) pick(layout.areas) = new_name();
    if (choice == 1) pick(layout.paths).block = new_name();
    if (choice == 2) erase_one(layout.paths);
    if (choice == 3) {
      layout.paths.push_back({index_in(layout.areas), layout.areas.size(), 0, false, ""});
      layout.areas.push_back(new_name());
    }
  }

  void edit_route(Model& model) {
    stations::Route& route = pick(model.routes);
    stations::Recipe& recipe = pick(model.recipes);
    const auto step = static_cast<std::uint16_t>(1 + index_in(route.steps));
    const auto later = static_cast<std::uint16_t>(step + 1 + random_.below(2));
    const auto choice = random_.below(8);
    if (choice == 0) route.steps.insert(route.steps.begin() + step, index_in(model.recipes));
    if (choice == 1) erase_one(route.steps);
    if (choice == 2) erase_one(route.queue_limits);
    if (choice == 3) recipe.name = new_name();
    if (choice == 4) recipe.family = index_in(model.families);
    if (choice == 5) recipe.mixes_products = !recipe.mixes_products;
    if (choice > 5) route.queue_limits.push_back({step, later, one_of({900'000, 18'000'000})});
  }

  void edit_product(Model& model) {
    stations::Product& product = pick(model.products);
    const auto choice = random_.below(5);
    if (choice == 0) product.is_test_wafers = !product.is_test_wafers;
    if (choice == 1) product.cycle_ms = boundary_number();
    if (choice == 2) product.route = index_in(model.routes);
    if (choice == 3) erase_one(model.products);
    if (choice == 4) {
      model.products.push_back({new_name(), model.routes.size(), 50, 0, random_.chance(0.5)});
      model.routes.push_back({new_name(), pick(model.routes).steps, {}});
    }
  }

  void edit_materials(Model& model) {
    const auto choice = random_.below(8);
    if (choice == 0) erase_one(model.reticles);
    if (choice == 1 && !model.reticles.empty()) pick(model.reticles).lots_between_inspections = 1;
    if (choice == 2) model.reticles.push_back({new_name(), {index_in(model.recipes)}, 2});
    if (choice == 3) model.resists.push_back({new_name(), {index_in(model.recipes)}, 1, 9'000, {}});
    if (model.resists.empty()) return;
    stations::Resist& resist = pick(model.resists);
    if (choice == 4) resist.name = new_name();
    if (choice == 5) resist.warm_up_ms = boundary_number();
    if (choice == 6) resist.microlitres_per_wafer = boundary_number();
    if (choice == 7) resist.bottles = {{new_name(), index_in(model.stations), boundary_number()}};
  }

  Rng random_;
  int name_count_ = 0;
};

}  // namespace cohort::test

#include "tests/plant_sim/manual_line.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

namespace cohort::plant_sim {

namespace {

using stations::PlannedMeasurement;

/// Every generated quantity allows the values from 40 to 50, and none above.
constexpr double kBadValue = 450;

std::vector<PlannedMeasurement> generate_measures(Random& random) {
  std::vector<PlannedMeasurement> plan = {
      {{"depth", "um", 40, 50}, 45, 2, 3},
      {{"particles", "", -stations::Measurement::kNoLimit, 50}},
      {{"visual", std::string(stations::kPassFailUnit), stations::kPass, stations::kPass},
       std::nullopt,
       PlannedMeasurement::kAllWafers}};
  std::erase_if(plan, [&](const PlannedMeasurement&) { return random.chance(0.5); });
  return plan;
}

}  // namespace

void add_manual_tools(stations::PlantModel& model, Random& random) {
  const std::size_t needed = model.recipes[random.pick(model.routes.front().steps)].family;
  const bool is_all_manual = random.chance(0.3);
  for (std::size_t index = 0; index < model.families.size(); ++index) {
    stations::Family& family = model.families[index];
    if (!is_process_tool(family.kind)) continue;
    if (family.kind == stations::EquipmentKind::kEtcher && random.chance(0.5))
      family.kind = stations::EquipmentKind::kProcess;
    const double share = is_all_manual || index == needed ? 1.0 : random.pick({0.0, 0.5, 1.0, 1.0});
    for (stations::Station& station : model.stations) {
      if (station.family == index) station.is_manual = random.chance(share);
    }
  }
}

bool is_hand_operated(const stations::PlantModel& model, std::size_t family) {
  return model.has_manual_transport ||
         std::ranges::all_of(model.stations, [family](const stations::Station& station) {
           return station.family != family || station.is_manual;
         });
}

void add_step_specs(stations::PlantModel& model, bool extends_recipes, Random& random) {
  for (stations::Route& route : model.routes) {
    for (std::uint16_t step = 1; step < step_out(route); ++step) {
      const stations::Recipe& recipe = model.recipe_at(route, step);
      if (!is_hand_operated(model, recipe.family)) continue;
      stations::StepSpec spec;
      for (const char* material : {"acid", "solvent"}) {
        if (random.chance(0.25)) spec.materials.emplace_back(material);
      }
      if (random.chance(0.15)) spec.mask = fmt::format("mask-{}", step);
      if (random.chance(0.4) && (extends_recipes || !recipe.measures))
        spec.measures = generate_measures(random);
      if (spec != stations::StepSpec()) route.step_specs[step] = std::move(spec);
    }
  }
}

std::vector<Reading> measure(std::uint64_t seed, const services::dispatch::Lot& lot,
                             std::span<const PlannedMeasurement> plan) {
  std::vector<Reading> readings;
  for (const PlannedMeasurement& planned : plan) {
    const stations::Measurement& quantity = planned.quantity;
    Random random(seed, fmt::format("{} {} {} {}", lot.id, lot.pass, lot.step, quantity.name));
    const std::size_t total = lot.wafers.size();
    const bool is_all = planned.wafers == PlannedMeasurement::kAllWafers;
    const std::size_t count = is_all ? total : std::min<std::size_t>(planned.wafers, total);
    const std::size_t first = random.index(total);
    std::vector<Reading> sample;
    for (std::size_t i = 0; i < count; ++i) {
      sample.push_back({quantity, lot.wafers[(first + i) % total].slot,
                        std::vector<double>(std::max<std::size_t>(planned.sites, 1))});
      for (double& value : sample.back().sites)
        value = quantity.is_pass_fail() ? stations::kPass : random.between(400, 500) / 10.0;
    }
    if (random.chance(0.05)) spoil(sample);
    readings.insert(readings.end(), sample.begin(), sample.end());
  }
  return readings;
}

void copy_values(std::vector<Reading> from, std::vector<Reading>& to) {
  for (Reading& reading : to) {
    const auto source = std::ranges::find(from, reading.quantity, &Reading::quantity);
    if (source == from.end()) continue;
    reading.sites = std::move(source->sites);
    from.erase(source);
  }
}

std::map<std::string, std::string> batches_for(const services::dispatch::Book& book,
                                               const services::dispatch::Lot& lot) {
  std::map<std::string, std::string> batches;
  // A batch of lots shares one bottle, so the ID must not depend on the lot or its step. Nor may it
  // depend on the recipe, which an edit can replace between the scan and the start.
  for (const std::string& material : book.route_of(lot).spec_at(lot.step).materials)
    batches[material] = fmt::format("{}-{}", material, book.recipe_of(lot).family % 3);
  return batches;
}

services::catalog::TextList format_readings(const std::vector<Reading>& readings) {
  services::catalog::TextList list;
  for (const Reading& reading : readings) {
    std::string values = fmt::format("{}", fmt::join(reading.sites, ","));
    if (reading.quantity.is_pass_fail())
      values = reading.sites.front() == stations::kPass ? "pass" : "fail";
    list += fmt::format("{}@{}={}\n", reading.quantity.name, reading.slot, values);
  }
  return list;
}

void spoil(std::vector<Reading>& readings) {
  Reading& first = readings.front();
  first.sites.front() = first.quantity.is_pass_fail() ? stations::kFail : kBadValue;
}

}  // namespace cohort::plant_sim

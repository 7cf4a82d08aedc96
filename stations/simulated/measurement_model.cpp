#include "stations/simulated/measurement_model.h"

#include <algorithm>
#include <bit>

#include "platform/base/rng.h"
#include "stations/model/limits.h"

namespace cohort::stations {
namespace {

constexpr std::size_t kSampledWafers = 3;
constexpr std::size_t kMaxSimulatedSites = 5;
static_assert(limits::kLotsPerJob * limits::kMaxQuantitiesPerJob * kSampledWafers <=
              limits::kMaxValuesPerJob);

std::vector<std::uint8_t> occupied_slots(std::uint32_t wafers) {
  std::vector<std::uint8_t> slots;
  for (; wafers != 0; wafers &= wafers - 1)
    slots.push_back(static_cast<std::uint8_t>(std::countr_zero(wafers) + 1));
  return slots;
}

double draw_lot_mean(const Job& job, std::size_t lot, const Measurement& quantity, bool is_first,
                     bool is_drifted) {
  constexpr int kDraws = 12;                      // The sum is nearly a standard normal variable.
  constexpr double kDeviationOfWidth = 1.0 / 10;  // The limits are at five standard deviations.
  const double width = quantity.high - quantity.low;
  Rng noise = Rng(job.pass_of(lot)).fork(job.lots[lot]).fork(job.recipe);
  if (!is_first) noise = noise.fork(quantity.name);
  double deviation = -kDraws / 2.0;
  for (int draw = 0; draw < kDraws; ++draw) deviation += noise.unit();
  return (quantity.low + quantity.high) / 2 + deviation * kDeviationOfWidth * width +
         (is_drifted ? width : 0);
}

/// Spreads the values evenly around `mean`, so that they keep that mean.
std::vector<WaferResult> spread_over_sites(std::uint32_t wafers, std::size_t sites, double mean,
                                           double step) {
  const std::vector<std::uint8_t> slots = occupied_slots(wafers);
  double offset = (1 - static_cast<double>(slots.size() * sites)) / 2;
  std::vector<WaferResult> results;
  for (const std::uint8_t slot : slots) {
    results.push_back({slot});
    for (std::size_t site = 1; site <= sites; ++site)
      results.back().sites.push_back({static_cast<std::uint16_t>(site), mean + step * offset++});
  }
  return results;
}

}  // namespace

MeasurementPlan plan_measurement(const StationModel& station, const Job& job, bool is_drifted) {
  const Recipe* const recipe = station.recipe(job.recipe);
  if (recipe == nullptr || !recipe->measures) return {};
  const bool is_gauge =
      station.family.kind == EquipmentKind::kMetrology && station.family.lots_most == 1;
  if (is_gauge && recipe->more_measures.empty()) return {};
  MeasurementPlan plan{.is_drifted = is_drifted};
  for (std::size_t lot = 0; lot < job.lots.size(); ++lot) {
    const std::uint32_t wafers = job.carrier_of(lot).wafers;
    // A host that names no slots means the whole carrier.
    const std::vector<std::uint8_t> slots = occupied_slots(wafers == 0 ? kFullCarrier : wafers);
    std::uint32_t& sample = plan.wafers.emplace_back();
    for (const std::uint8_t slot : {slots.front(), slots[slots.size() / 2], slots.back()})
      sample |= 1U << (slot - 1);
  }
  return plan;
}

std::optional<double> measure_mean(const StationModel& station, const Job& job, bool is_drifted) {
  const Recipe* const recipe = station.recipe(job.recipe);
  if (recipe == nullptr || !recipe->measures || job.lots.empty()) return std::nullopt;
  return draw_lot_mean(job, 0, *recipe->measures, true, is_drifted);
}

JobResults measure_sites(const StationModel& station, const Job& job, const MeasurementPlan& plan) {
  constexpr double kSiteStepOfWidth = 0.002;
  const Recipe* const recipe = station.recipe(job.recipe);
  const std::size_t lots = std::min(job.lots.size(), plan.wafers.size());
  if (recipe == nullptr || !recipe->measures || lots == 0) return {};
  const std::vector<const Measurement*> quantities = quantities_of(*recipe);
  const std::size_t sites = std::min(
      kMaxSimulatedSites, limits::kMaxValuesPerJob / (lots * quantities.size() * kSampledWafers));
  JobResults results;
  for (const Measurement* const quantity : quantities) {
    const double step = kSiteStepOfWidth * (quantity->high - quantity->low);
    for (std::size_t lot = 0; lot < lots; ++lot) {
      const double mean =
          draw_lot_mean(job, lot, *quantity, quantity == quantities.front(), plan.is_drifted);
      results.entries.push_back(
          {quantity->name, job.lots[lot], spread_over_sites(plan.wafers[lot], sites, mean, step)});
    }
  }
  return results;
}

}  // namespace cohort::stations

#include "services/plant_book/types/equipment_state.h"

#include <algorithm>
#include <numeric>

namespace cohort::services::dispatch {
namespace {

constexpr std::size_t place(EquipmentState state) {
  return static_cast<std::size_t>(state);
}

}  // namespace

void StateLog::enter(EquipmentState next, PlantTime at_ms, std::string_view why) {
  at_ms = std::max(at_ms, since_ms);
  spent_ms.at(place(state)) += at_ms - since_ms;
  if (next == EquipmentState::kUnscheduledDown && state != next) ++failures;
  state = next;
  since_ms = at_ms;
  reason = why;
}

std::array<PlantTime, kEquipmentStates> StateLog::times(PlantTime now) const {
  auto times = spent_ms;
  times.at(place(state)) += std::max<PlantTime>(0, now - since_ms);
  return times;
}

Reliability reliability_of(const StateLog& log, PlantTime now) {
  const auto times = log.times(now);
  const auto of = [&times](EquipmentState state) { return times.at(place(state)); };
  const PlantTime scheduled =
      std::accumulate(times.begin(), times.end(), PlantTime{0}) - of(EquipmentState::kNonScheduled);
  Reliability figures;
  if (scheduled <= 0) return figures;
  const PlantTime down = of(EquipmentState::kScheduledDown) + of(EquipmentState::kUnscheduledDown);
  const auto share = [scheduled](PlantTime time) {
    return static_cast<double>(time) / static_cast<double>(scheduled);
  };
  figures.availability = share(scheduled - down);
  figures.utilisation = share(of(EquipmentState::kProductive));
  if (log.failures == 0) return figures;
  const auto failures = static_cast<PlantTime>(log.failures);
  figures.between_failures_ms = of(EquipmentState::kProductive) / failures;
  figures.repair_ms = of(EquipmentState::kUnscheduledDown) / failures;
  return figures;
}

}  // namespace cohort::services::dispatch

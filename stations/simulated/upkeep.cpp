#include "stations/simulated/upkeep.h"

#include <algorithm>
#include <cmath>

#include "platform/base/assert.h"

namespace cohort::stations {

Upkeep::Upkeep(const Family& family, std::string_view station, std::uint64_t seed,
               PlantTime from_ms)
    : breakdowns_(family.breakdowns), random_(Rng(seed).fork(station)) {
  for (const Maintenance& plan : family.maintenance) {
    // The stations of a family are not all down at once.
    const double share = 0.5 + random_.unit() / 2;
    const auto first = static_cast<PlantTime>(share * static_cast<double>(plan.every_ms));
    tasks_.push_back({plan, from_ms + first});
  }
  if (breakdowns_.between_ms <= 0) return;
  if (breakdowns_.has_exponential_repairs) {
    calendar_.emplace(breakdowns_, station, seed);
    resume(from_ms);
  } else {
    failure_ms_ = from_ms + draw_distance();
  }
}

void Upkeep::resume(PlantTime now) {
  if (!calendar_) return;
  calendar_->skip_to(now);
  failure_ms_ = std::max({failure_ms_, calendar_->down_ms(), now});
}

/// Exponential, in whole minutes: no machine rounds it in another way.
PlantTime Upkeep::draw_distance() {
  const double minutes = -std::log(1 - random_.unit()) *
                         static_cast<double>(breakdowns_.between_ms) /
                         static_cast<double>(kPlantMinute);
  return std::max<PlantTime>(1, std::llround(minutes)) * kPlantMinute;
}

std::optional<PlantTime> Upkeep::next_failure() const {
  return breakdowns_.between_ms > 0 ? std::optional(failure_ms_) : std::nullopt;
}

std::optional<PlantTime> Upkeep::next_maintenance() const {
  const auto next = std::ranges::min_element(tasks_, {}, &Task::due_ms);
  return next == tasks_.end() ? std::nullopt : std::optional(next->due_ms);
}

Outage Upkeep::begin(Downtime why, PlantTime now) {
  if (why == Downtime::kMaintenance) {
    const auto task = std::ranges::min_element(tasks_, {}, &Task::due_ms);
    COHORT_ASSERT(task != tasks_.end(), "maintenance requires a scheduled task");
    const PlantTime until = now + task->plan.length_ms;
    task->due_ms = until + task->plan.every_ms;
    return {why, now, until};
  }
  if (calendar_) {
    const PlantTime until = std::max(now, calendar_->up_ms());
    resume(until);
    return {why, now, until};
  }
  // Between half and one and a half times the mean.
  const double factor = 0.5 + random_.unit();
  const auto repair = std::llround(factor * static_cast<double>(breakdowns_.repair_ms) /
                                   static_cast<double>(kPlantMinute));
  const PlantTime until = now + std::max<PlantTime>(1, repair) * kPlantMinute;
  failure_ms_ = until + draw_distance();
  return {why, now, until};
}

}  // namespace cohort::stations

#include "sensors/store/retention.h"

#include <algorithm>
#include <cstdlib>

namespace cohort::sensors {

bool is_measurement(const SensorInfo& sensor) {
  // An imported column that is called measured_NAME has that prefix in its quantity too.
  return sensor.name.starts_with(sensor.station + ".measured_") &&
         sensor.name != sensor.station + "." + sensor.quantity;
}

void RetentionClock::advance(WallTime wall, Duration elapsed) {
  if (now_.ns == 0) {
    now_ = wall;
    return;
  }
  now_.ns += elapsed.count();
  const std::int64_t difference_ns = wall.ns - now_.ns;
  disagreement_ns_ += elapsed.count();
  const bool is_confirmed = disagreement_ns_ >= kConfirmationNs && difference_ns <= kMaxJumpNs;
  if (std::abs(difference_ns) <= kMaxStepNs || is_confirmed) {
    now_ = wall;
    disagreement_ns_ = 0;
  }
}

WallTime RetentionClock::cutoff(std::int64_t days) const {
  if (days <= 0 || days > now_.ns / kDayNs) return {};
  return {now_.ns - days * kDayNs};
}

}  // namespace cohort::sensors

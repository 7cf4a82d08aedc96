#include "services/running/scheduling/driver/steady_time.h"

#include <algorithm>
#include <cmath>

#include "services/running/scheduling/state/restart_info.h"

namespace cohort::services::scheduling {

using stations::PlantClock;
using stations::PlantTime;

namespace {

/// A deviation above this limit between two updates indicates that the host clock was stepped.
constexpr Duration kMaxClockStep = seconds(2);
/// The book's time is updated at least once a second, so a difference above this limit indicates
/// clock skew.
constexpr Duration kMaxBookSkew = seconds(10);

PlantTime plant_ms(const PlantClock& clock, Duration real) {
  return std::llround(static_cast<double>(real.count()) / 1e6 * clock.factor());
}

}  // namespace

PlantTime SteadyTime::convert(const PlantClock& clock, WallTime wall) const {
  const Duration since(wall.ns - clock.wall_start().ns);
  return clock.plant_start() + plant_ms(clock, since) + shift_ms_;
}

PlantTime SteadyTime::at(const PlantClock& clock, WallTime wall) const {
  return std::max(clock.plant_start(), convert(clock, wall));
}

PlantTime SteadyTime::update(const PlantClock& clock, const Readings& readings) {
  const bool is_other = last_ && last_->clock_start != clock.wall_start();
  if (is_other) last_.reset();
  if (!last_) shift_ms_ = 0;
  PlantTime now_ms = convert(clock, readings.wall);
  const auto resume_from = [this, &now_ms](PlantTime wanted_ms) {
    shift_ms_ += wanted_ms - now_ms;
    now_ms = wanted_ms;
  };
  if (last_) {
    const PlantTime expected = last_->plant_ms + plant_ms(clock, readings.now - last_->now);
    const PlantTime max_step = plant_ms(clock, kMaxClockStep);
    // Only the driver's time may jump forward, for example after a system suspend. The other
    // members follow the driver.
    const bool may_go_ahead =
        readings.is_driver && last_->is_driver && now_ms - expected <= plant_ms(clock, kMaxOutage);
    if (expected - now_ms > max_step || (!may_go_ahead && now_ms - expected > max_step)) {
      resume_from(expected);
    }
  }
  const PlantTime max_skew = plant_ms(clock, kMaxBookSkew);
  const bool book_advanced = last_ && !readings.is_driver && readings.book_ms != last_->book_ms;
  const bool is_ahead = book_advanced && now_ms - readings.book_ms > max_skew;
  if (is_ahead || readings.book_ms - now_ms > max_skew) resume_from(readings.book_ms);
  last_ = {clock.wall_start(), readings.now, now_ms, readings.book_ms, readings.is_driver};
  return std::max(clock.plant_start(), now_ms);
}

}  // namespace cohort::services::scheduling

/// The breakdowns of a simulated tool whose family has exponential repair times. They depend only
/// on the seed and the tool's name, so a restarted tool and a forecast get the same sequence.
#pragma once

#include <algorithm>
#include <cmath>
#include <cstdint>
#include <string_view>

#include "platform/base/rng.h"
#include "stations/model/plant_model.h"

namespace cohort::stations {

/// A cursor over one tool's breakdowns, starting with the first one after plant time zero.
class BreakdownCalendar {
 public:
  /// Requires: `breakdowns.between_ms` is positive.
  BreakdownCalendar(const Breakdowns& breakdowns, std::string_view station, std::uint64_t seed)
      : breakdowns_(breakdowns), random_(Rng(seed).fork(station).fork("breakdowns")) {
    next();
  }

  PlantTime down_ms() const { return down_ms_; }
  PlantTime up_ms() const { return up_ms_; }

  /// Moves to the next breakdown.
  void next() {
    down_ms_ = up_ms_ + draw(breakdowns_.between_ms);
    up_ms_ = down_ms_ + draw(breakdowns_.repair_ms);
  }
  /// Skips the breakdowns that have been repaired by `now`.
  void skip_to(PlantTime now) {
    while (up_ms_ <= now) next();
  }

 private:
  /// Rounds to whole seconds, which hides differences between math libraries.
  PlantTime draw(PlantTime mean_ms) {
    constexpr PlantTime kSecondMs = 1'000;
    const double drawn_ms = -std::log(1 - random_.unit()) * static_cast<double>(mean_ms);
    return std::max<PlantTime>(1, std::llround(drawn_ms / kSecondMs)) * kSecondMs;
  }

  Breakdowns breakdowns_;
  Rng random_;
  PlantTime down_ms_ = 0;
  PlantTime up_ms_ = 0;
};

}  // namespace cohort::stations

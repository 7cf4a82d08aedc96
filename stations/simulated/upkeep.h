/// When a simulated station is down by itself: breakdowns at random, maintenance by its plan.
/// Pure; same seed, same outages.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "platform/base/rng.h"
#include "stations/model/breakdown_calendar.h"
#include "stations/model/plant_model.h"
#include "stations/outage.h"

namespace cohort::stations {

class Upkeep {
 public:
  /// From `from_ms` on; a station of a family without breakdowns and maintenance is never down.
  Upkeep(const Family& family, std::string_view station, std::uint64_t seed, PlantTime from_ms);

  /// The next breakdown; none: never.
  std::optional<PlantTime> next_failure() const;
  /// When the next maintenance is due. It begins once the station is idle.
  std::optional<PlantTime> next_maintenance() const;

  /// The outage that begins now, with its end; the next one of its kind comes after it.
  Outage begin(Downtime why, PlantTime now);
  /// Records that the station is up from `now`, which skips calendar breakdowns that are over by
  /// then.
  void resume(PlantTime now);

 private:
  struct Task {
    Maintenance plan;
    PlantTime due_ms = 0;
  };
  PlantTime draw_distance();

  Breakdowns breakdowns_;
  std::vector<Task> tasks_;
  Rng random_;
  std::optional<BreakdownCalendar> calendar_;  ///< Set if repair times are exponential.
  PlantTime failure_ms_ = 0;
};

}  // namespace cohort::stations

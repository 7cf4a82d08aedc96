/// Expected durations of a plant's transfers, for simulations that do not track vehicle positions.
#pragma once

#include <cstddef>
#include <vector>

#include "services/dispatch_rules/fab.h"
#include "stations/model/plant_model.h"

namespace cohort::services::simulation {

class TransferTimes {
 public:
  /// Requires: the model is valid and outlives this object.
  explicit TransferTimes(const stations::PlantModel& model);

  /// Returns the travel time between two areas, plus the mean empty travel to the first.
  Ms travel_ms(std::size_t from, std::size_t to);
  /// Returns travel_ms() plus the time to pick up and drop off the carrier.
  Ms total_ms(std::size_t from, std::size_t to) { return handling_ms_ + travel_ms(from, to); }

 private:
  static constexpr Ms kUnknown = -1;

  Ms distance_ms(std::size_t from, std::size_t to);
  Ms empty_travel_ms(std::size_t to);

  const stations::Layout& layout_;
  Ms handling_ms_ = 0;
  std::vector<std::int64_t> deliveries_;  ///< Weekly deliveries, by area.
  std::vector<Ms> distances_;             ///< Cache, by pair of areas.
  std::vector<Ms> empty_travel_;          ///< Cache, by area.
};

}  // namespace cohort::services::simulation

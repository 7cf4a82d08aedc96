/// Travel times of a plant's transfers.
#pragma once

#include <cstddef>
#include <vector>

#include "services/plant_book/dispatching/fab.h"
#include "stations/model/plant_model.h"

namespace cohort::services::simulation {

/// Returns the area of a route's step. Step 0 is at the entry, and stations::step_out() at the
/// exit.
std::size_t area_of(const stations::PlantModel& model, const stations::Route& route,
                    std::uint16_t step);

class TransferTimes {
 public:
  /// Assumes that every lot runs each step of its route once.
  /// Requires: the model is valid and outlives this object.
  explicit TransferTimes(const stations::PlantModel& model);
  /// `deliveries` has the relative number of drop-offs in each area.
  TransferTimes(const stations::Layout& layout, std::vector<std::int64_t> deliveries);

  /// Returns the travel time between two areas, plus the mean empty travel to the first.
  Ms travel_ms(std::size_t from, std::size_t to);
  /// Returns only the travel time between two areas.
  Ms distance_ms(std::size_t from, std::size_t to);

 private:
  static constexpr Ms kUnknown = -1;

  Ms empty_travel_ms(std::size_t to);

  const stations::Layout& layout_;
  std::vector<std::int64_t> deliveries_;
  std::vector<Ms> distances_;     ///< Cache, by pair of areas.
  std::vector<Ms> empty_travel_;  ///< Cache, by area.
};

}  // namespace cohort::services::simulation

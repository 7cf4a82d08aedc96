/// Tracks where a forecast's vehicles are, so that each transfer includes its empty trip.
#pragma once

#include <cstdint>
#include <vector>

#include "services/planning/forecast/engine/forecast_fab.h"
#include "services/plant_book/dispatching/transfer_times.h"

namespace cohort::services::planning {

class VehiclePositions {
 public:
  /// Requires: `fab` outlives this object.
  explicit VehiclePositions(const ForecastFab& fab);

  /// Starts a transfer between two areas, and returns its duration.
  Ms depart(std::uint32_t vehicle, std::size_t from, std::size_t to);
  void arrive(std::uint32_t vehicle) { vehicles_[vehicle].is_busy = false; }

 private:
  struct Vehicle {
    std::size_t area = 0;  ///< The destination, while the vehicle is busy.
    Ms handling_ms = 0;
    /// The range of vehicles that belong to the same station.
    std::uint32_t fleet_begin = 0;
    std::uint32_t fleet_end = 0;
    bool is_busy = false;
  };

  simulation::TransferTimes times_;
  std::vector<Vehicle> vehicles_;
};

/// Returns the index of an area of the layout, or that of the entry if the area has been removed.
std::uint16_t area_index(const stations::Layout& layout, const std::string& name);

}  // namespace cohort::services::planning

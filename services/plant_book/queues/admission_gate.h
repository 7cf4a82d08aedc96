/// The queue-time gate of the planned-clock rule. It prevents a lot from entering a queue-time zone
/// if the lot would exceed the limit. This class adapts the simulator's QueueTimeGate to the live
/// plant.
#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

#include "services/plant_book/dispatching/plant_fab.h"
#include "services/plant_book/dispatching/queue_time_gate.h"
#include "services/plant_book/state/book.h"

namespace cohort::services::dispatch {

class AdmissionGate {
 public:
  /// Creates a gate without any lots.
  explicit AdmissionGate(const Book& book);
  // Not copyable, because `gate_` refers to `plant_`.
  AdmissionGate(const AdmissionGate&) = delete;
  AdmissionGate& operator=(const AdmissionGate&) = delete;

  /// A lot's position on its route.
  struct Position {
    std::uint32_t next = simulation::kNoStep;  ///< Index of the next step in the fab model.
    bool waits = false;
  };
  /// Converts a lot's step and state to a position. `product` is an index into the model. Requires:
  /// the lot is on the current route version.
  Position position_of(std::size_t product, std::uint16_t step, LotState state) const;

  /// Adds or removes a lot. Returns true if the gate may open or close for other lots as a result.
  bool add(const Position& position);
  bool remove(const Position& position);
  /// Updates the availability of the station at this index in Book::stations. Returns true if it
  /// changed.
  bool update_station(const Book& book, std::size_t index);

  /// Returns true if a waiting lot may start the step.
  bool is_open(std::size_t product, std::uint16_t step) const;

 private:
  std::uint32_t first_step(std::size_t product, std::uint16_t step) const;

  simulation::PlantFab plant_;
  simulation::QueueTimeGate gate_;
  std::vector<bool> is_up_;  ///< Availability of each station.
};

}  // namespace cohort::services::dispatch

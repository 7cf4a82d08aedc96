/// Tracks which idle stations may have a job to start. If no job is found for a station, it is
/// rechecked only when an input to its dispatch decision changes, so the cost of a command does not
/// grow with the size of the plant. The decisions are the same as if every idle station were
/// checked.
///
/// Stations are identified by their index in Book::stations, and queues by the family's index in
/// the model. The vehicle queue follows the last family's queue.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <vector>

#include "services/plant_book/queues/index_set.h"
#include "services/plant_book/state/book.h"

namespace cohort::services::dispatch {

class DispatchCandidates {
 public:
  DispatchCandidates() = default;
  /// Marks every idle station as a candidate.
  explicit DispatchCandidates(const Book& book);

  /// Returns the first idle candidate at or after `from`, if any.
  std::optional<std::size_t> next(std::size_t from) const { return open_.next_common(idle_, from); }
  /// Removes the station from the candidate set. Called when no job was found for it.
  void mark_checked(std::size_t index);
  /// Returns the next idle station that may still be in its retry delay.
  std::optional<std::size_t> next_paused(std::size_t from) const {
    return paused_.next_common(idle_, from);
  }

  // ---- changes that affect decisions
  /// Marks the stations that serve this queue.
  void on_queue_changed(std::size_t queue) { open_.insert(queues_[queue]); }
  void on_queue_empty(std::size_t queue) { open_.erase(queues_[queue]); }
  /// Marks a tool whose load ports, or the lots that hold them, have changed.
  void on_ports_changed(std::size_t index) { open_.insert(index); }
  /// Marks the batch tools as candidates. Called when the upstream lots that could join a batch
  /// have changed.
  void on_partners_changed() { open_.insert(batches_); }
  /// Marks the stations at the entrance of a queue-time zone as candidates. Called when downstream
  /// load or capacity has changed.
  void on_gate_changed() { open_.insert(entrances_); }
  /// Marks the stations that share a queue with this one.
  void mark_family_of(std::size_t index) { on_queue_changed(queue_of_[index]); }
  /// Updates a station that may have become ready for a second job, or changed its setup.
  void on_station_edited(std::size_t index, const BookStation& station, PlantTime now);
  /// Marks all stations as candidates.
  void mark_all() { open_ = all_; }

  // ---- orders
  /// Returns the index of the order's station. Requires: the order is outstanding.
  std::size_t station_with(std::uint64_t order) const { return with_orders_.at(order); }
  void on_order_issued(std::size_t index, std::uint64_t order);
  void on_order_closed(std::uint64_t order);
  /// Records that the station has entered its retry delay.
  void on_paused(std::size_t index) { paused_.insert(index); }

 private:
  void on_station_changed(std::size_t index);

  IndexSet all_;
  IndexSet idle_;                 ///< Stations with room for an order.
  IndexSet open_;                 ///< Stations that must be checked for work when they are idle.
  IndexSet paused_;               ///< Stations that may be in their retry delay.
  std::vector<IndexSet> queues_;  ///< Stations that serve each queue.
  std::vector<std::size_t> queue_of_;  ///< Queue index of each station.
  IndexSet batches_;                   ///< Batch tools, and tools with minimum runs.
  IndexSet entrances_;                 ///< Stations at the entrance of a queue-time zone.
  IndexSet with_reticles_;             ///< Stations that share reticles.
  /// Stations that depend on untracked state: tools on resist, vehicles on free places.
  IndexSet always_;
  /// True if the rule considers the setups of other tools in the family.
  bool uses_family_setups_ = false;
  std::map<std::uint64_t, std::size_t> with_orders_;
};

}  // namespace cohort::services::dispatch

/// The vehicles of one transfer controller: several transfers at a time, and which vehicle takes
/// which is the controller's own affair. Pure, as each of its machines.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "stations/simulated/machine.h"

namespace cohort::stations {

class Fleet {
 public:
  /// Requires: a transfer controller's model, with at least one vehicle.
  explicit Fleet(const StationModel& controller);

  /// As Machine::start(); the free vehicle that is nearest to the carrier takes it. Refused as
  /// busy: none is free, or the controller is paused.
  StartReply start(const Job& job, PlantTime now);
  JobStatus query(const std::string& key) const;
  /// As Machine::withdraw().
  bool withdraw(const std::string& key, PlantTime now);

  /// Paused, it takes no transfer; those under way go on.
  void pause(bool is_paused) { is_paused_ = is_paused; }
  bool is_paused() const { return is_paused_; }
  std::size_t active() const;

  /// As Machine::advance(), of all vehicles.
  std::vector<EquipmentEvent> advance(PlantTime now);
  std::optional<PlantTime> next_event() const;

  /// For what they remember.
  std::vector<Machine>& vehicles() { return vehicles_; }
  const std::vector<Machine>& vehicles() const { return vehicles_; }
  /// The vehicle that was started last with the job; null: none was.
  const Machine* vehicle_of(const std::string& key) const;

 private:
  std::optional<std::size_t> find_vehicle(const std::string& key) const;
  /// Indexes the jobs that vehicles have started or restored, and removes those they have
  /// forgotten.
  void update_index() const;

  std::vector<Machine> vehicles_;
  mutable std::map<std::string, std::size_t> vehicle_by_key_;
  mutable std::vector<std::uint64_t>
      indexed_jobs_;  ///< Each vehicle's jobs_started() when indexed.
  bool is_paused_ = false;
};

}  // namespace cohort::stations

/// What a transfer controller and its host say to each other: a subset of the SEMI E82 model of a
/// controller with vehicles of its own (stations/simulated/README.md). Both sides, without a link.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "stations/equipment.h"
#include "stations/gem/equipment.h"
#include "stations/simulated/fleet.h"
#include "stations/transfer_ids.h"

namespace cohort::stations {

// ---- the host's side: host/transfers.h has the rest
/// One of the controller's, as in kVehicles.
struct VehicleRow {
  bool stands = false;  ///< it has failed
  std::string command;  ///< empty: none
  std::string carrier;  ///< on board; empty: none
  bool operator==(const VehicleRow&) const = default;
};
/// Empty: the value is none of kVehicles.
std::optional<std::vector<VehicleRow>> vehicles_of(const secs::Item& value);

// ---- the controller's side
/// The equipment's part of the conversation. It changes the fleet, and reports the events.
class TransferDesk {
 public:
  struct Hooks {
    std::function<PlantTime()> now;  ///< also lets the fleet go on until then
    /// Records that a job has started or was withdrawn. No further message may be sent until the
    /// record is on disk.
    std::function<void(const std::string& key, std::optional<PlantTime> withdrawn_ms)> keep;
    std::function<void(gem::Effects effects)> carry_out;
    /// The same for a vehicle, from 0, that has gone down or up.
    std::function<void(std::size_t vehicle)> keep_outage;
    /// On every side that has add_vehicles().
    std::function<void(std::uint64_t alarm, bool is_set)> change_alarm;
  };
  /// Adds its commands, variables and events. Requires: all outlive the desk.
  TransferDesk(gem::Equipment& equipment, Fleet& fleet, Hooks hooks);

  /// Adds the vehicles to one side of the equipment: what they do, their alarms, and the commands
  /// FAIL and REPAIR.
  void add_vehicles(gem::Equipment& side);
  /// No vehicle answers.
  bool has_failed() const;

  /// A transfer has ended.
  void ended(const EquipmentEvent& event);

 private:
  gem::CommandResult transfer(const gem::Parameters& parameters);
  gem::CommandResult end_early(const gem::Parameters& parameters, std::uint64_t failed);
  gem::CommandResult pause(bool is_paused);
  gem::CommandResult set_down(const gem::Parameters& parameters, bool is_down);
  void tell_outage(std::size_t vehicle);
  void tell(std::uint64_t event, const std::string& command, const std::string& carrier = {});
  secs::Item transfers() const;
  secs::Item active_transfers() const;
  secs::Item vehicles() const;
  std::uint8_t state() const;

  gem::Equipment& equipment_;
  Fleet& fleet_;
  Hooks hooks_;
  std::string command_;  ///< of the event that is sent
  std::string carrier_;
  std::uint8_t result_ = 0;
};

}  // namespace cohort::stations

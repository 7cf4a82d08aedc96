/// Host faults: crashes, pauses, disk, clock and CPU faults, wrong addresses and operator actions.
/// The random value `decision` determines the details of each fault.
#pragma once

#include <cstdint>
#include <string>

#include "platform/sim/active_faults.h"
#include "platform/sim/victims.h"

namespace cohort::sim {

class HostFaults {
 public:
  HostFaults(World& world, Victims& victims, ActiveFaults& faults)
      : world_(world), victims_(victims), faults_(faults) {}

  // ---- single host
  void crash(SiteId victim, std::uint64_t decision);
  /// Pauses the host for up to ten times the failure detector's timeout.
  void pause(SiteId victim, std::uint64_t decision);
  void break_disk(SiteId victim, std::uint64_t decision);
  /// Replaces a disk with an empty one or an old backup, at most once per run. The fault may wait
  /// for a protocol phase, in which case it can hit a host other than `victim`.
  void replace_disk(SiteId victim, std::uint64_t decision);
  void disturb_clock(SiteId victim, std::uint64_t decision);
  void slow_processor(SiteId victim, std::uint64_t decision);
  /// Upgrades the host to the current release.
  void upgrade(SiteId victim, std::uint64_t decision);
  /// Asks a site that is in a view to force another one, which it must refuse.
  void force_view_by_mistake(SiteId site, std::uint64_t decision);

  // ---- multiple hosts
  // Crashes all hosts and restarts them from their logs in random order.
  void crash_all(std::uint64_t decision);
  /// Stops one host and restarts another with its address, as if a plant file or disk had been
  /// copied.
  void duplicate_address(std::uint64_t decision);
  /// Powers off all hosts and restarts only a few. Then forces a view on one of the restarted
  /// hosts, unless the others have already recovered.
  void lose_majority(std::uint64_t decision);

 private:
  void change_disk(SiteId victim, const std::string& how);
  void put_disk_in_phase(const std::string& phase, Duration max_wait, SiteId fallback,
                         std::uint64_t decision);
  void put_disk(SiteId victim, std::uint64_t decision);

  World& world_;
  Victims& victims_;
  ActiveFaults& faults_;
  bool disk_replaced_ = false;
};

}  // namespace cohort::sim

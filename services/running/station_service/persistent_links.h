/// Persistent links to third-party tools. Each tool has a single link for jobs, events and
/// readings, owned by one member at a time. The owner forwards the tool's reports to the plant
/// (services/running/station_service/README.md).
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "platform/base/ids.h"
#include "services/running/member/service_member.h"
#include "services/running/station_service/order_table.h"
#include "stations/equipment.h"

namespace cohort::services::station_service {

class ToolRelay;

/// Returns the member that owns the station's link: the coordinator of its current or last job, or
/// else the oldest member. All members get the same result. Requires: `members` is not empty.
ProcessId link_owner(const OrderTable& table, const std::vector<ProcessId>& members,
                     const std::string& station);

class PersistentLinks {
 public:
  struct Options {
    const std::map<std::string, stations::Equipment*>& stations;
    const OrderTable& table;
    /// Called when a station reports or clears an obstacle that affects one job or all jobs.
    std::function<void(const std::string& station, const stations::Obstacle& obstacle)> on_obstacle;
    /// Called when a link is established.
    std::function<void(const std::string& station)> on_new_link;
    /// Receives the link owners of the tools that connect to the host. May be null.
    ToolRelay* relay = nullptr;
  };
  /// Requires: the member and everything in the options outlive the object.
  PersistentLinks(ServiceMember& member, Options options);
  ~PersistentLinks();
  PersistentLinks(const PersistentLinks&) = delete;
  PersistentLinks& operator=(const PersistentLinks&) = delete;

  /// Starts maintaining the links. Requires: this member has joined.
  void start();
  /// Adds a station, replaces its equipment, or removes it if `station` is null.
  void set_station(const std::string& name, stations::Equipment* station);
  /// Updates the ownership of all links. Call when the view changes.
  void update();
  /// Updates the ownership of one link. Call when one of the station's orders changes.
  void update(const std::string& station);
  /// In a large plant, keeps a link that is not persistent open between jobs, until another member
  /// owns the station. Requires: this member has announced a job at the station, at level 4.
  void linger(const std::string& station);
  /// Returns true if another member may hold such a link until this one announces its job.
  bool may_linger_elsewhere(const std::string& station) const;
  /// Returns true if the station uses one connection per order, so any member may query it. Returns
  /// false while the link type is unknown.
  static bool connects_per_order(const stations::Equipment& station);

 private:
  struct Parts;
  std::shared_ptr<Parts> parts_;
};

}  // namespace cohort::services::station_service

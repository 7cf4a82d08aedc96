/// The links to stations of other makers: each has one, for orders, events and readings, and one
/// member at a time keeps it (docs/protocol/station-service.md). What it hears goes to the plant.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "platform/base/ids.h"
#include "services/member/service_member.h"
#include "services/station_service/order_table.h"
#include "stations/equipment.h"

namespace cohort::services::station_service {

/// The member that has the station's link: the coordinator of a job there, or of the last one; else
/// the oldest. The same at all members. Requires: there is a member.
ProcessId link_keeper(const OrderTable& table, const std::vector<ProcessId>& members,
                      const std::string& station);

class StandingLinks {
 public:
  struct Options {
    const std::map<std::string, stations::Equipment*>& stations;
    const OrderTable& table;
    /// The station says what keeps it from a job, or from all, or that the obstacle is gone.
    std::function<void(const std::string& station, const stations::Obstacle& obstacle)> on_obstacle;
    /// The station is reached anew.
    std::function<void(const std::string& station)> on_new_link;
  };
  /// Requires: all outlive the object.
  StandingLinks(ServiceMember& member, Options options);
  ~StandingLinks();
  StandingLinks(const StandingLinks&) = delete;
  StandingLinks& operator=(const StandingLinks&) = delete;

  /// Begins to keep links. Requires: this member has joined.
  void start();
  /// Adds a station, replaces its equipment, or removes it if `station` is null.
  void set_station(const std::string& name, stations::Equipment* station);
  /// The table or the view has changed.
  void look();
  /// Whether any member may ask the station at any time: its link is made for each order. False
  /// also where that is not known yet.
  static bool is_open_to_all(const stations::Equipment& station);

 private:
  struct Parts;
  std::shared_ptr<Parts> parts_;
};

}  // namespace cohort::services::station_service

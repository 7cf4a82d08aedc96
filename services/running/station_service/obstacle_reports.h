/// Reports to an order's watchers why its station cannot start or continue the job (ObstacleReport
/// in api.h).
#pragma once

#include <map>
#include <string>

#include "services/clients/station_service/order.h"
#include "services/running/member/service_member.h"
#include "stations/equipment.h"

namespace cohort::services::station_service {

class ObstacleReports {
 public:
  /// Requires: the member outlives the object.
  explicit ObstacleReports(ServiceMember& member) : member_(member) {}

  /// Starts tracking an order that this member coordinates.
  void begin(const Order& order);
  /// Records a failed start attempt. Obstacles that last less than a second are not reported.
  void on_start_failed(const std::string& key, const Error& error);
  /// Clears a job's obstacle when the job starts. No report is sent if the order's sender will
  /// receive a start notification.
  void started(const std::string& key);
  void finish(const std::string& key) { waiting_.erase(key); }
  /// Records an obstacle reported by the station. Such obstacles take precedence over errors from
  /// start attempts.
  void on_station_obstacle(const std::string& station, const stations::Obstacle& obstacle);

 private:
  struct Waiting {
    Order order;
    MonotonicTime since = kNever;  ///< Time of the first failed attempt.
    MonotonicTime reported_at{};
    std::string reported;             ///< Last reported reason. Empty if there is no obstacle.
    stations::Obstacle from_station;  ///< Obstacle that the station reported for this job.
  };
  void report(Waiting& waiting, const stations::Obstacle& obstacle);
  MonotonicTime now() const { return member_.process().scheduler().now(); }

  ServiceMember& member_;
  std::map<std::string, Waiting> waiting_;  ///< Keyed by job key.
  /// Obstacles that block all jobs at a station, keyed by station name.
  std::map<std::string, stations::Obstacle> station_obstacles_;
};

}  // namespace cohort::services::station_service

#include "services/running/station_service/obstacle_reports.h"

#include <algorithm>

#include "services/clients/station_service/api.h"

namespace cohort::services::station_service {

namespace {

/// Minimum duration before an obstacle is reported. Allows time for another member to release the
/// link, or for the tool to finish its previous job.
constexpr Duration kMinObstacleDuration = seconds(1);
constexpr Duration kObstacleRepeatInterval = seconds(10);

}  // namespace

void ObstacleReports::begin(const Order& order) {
  waiting_[order.key].order = order;
}

void ObstacleReports::on_start_failed(const std::string& key, const Error& error) {
  const auto found = waiting_.find(key);
  if (found == waiting_.end()) return;
  Waiting& waiting = found->second;
  waiting.since = std::min(waiting.since, now());
  if (now() - waiting.since < kMinObstacleDuration) return;
  const auto general = station_obstacles_.find(waiting.order.station);
  stations::Obstacle obstacle{key, error.text, {}, cause_of(error)};
  if (general != station_obstacles_.end()) obstacle = general->second;
  if (!waiting.from_station.text.empty()) obstacle = waiting.from_station;
  if (obstacle.text != waiting.reported || now() - waiting.reported_at >= kObstacleRepeatInterval)
    report(waiting, obstacle);
}

void ObstacleReports::started(const std::string& key) {
  const auto found = waiting_.find(key);
  if (found == waiting_.end()) return;
  Waiting& waiting = found->second;
  waiting.since = kNever;
  // The start report clears the job's obstacle, but an accepted job may still wait for its carrier.
  if (!waiting.from_station.text.empty()) return report(waiting, waiting.from_station);
  if (!waiting.reported.empty() && !waiting.order.tell_start) report(waiting, {});
  waiting.reported.clear();
}

void ObstacleReports::on_station_obstacle(const std::string& station,
                                          const stations::Obstacle& obstacle) {
  const bool is_general = obstacle.key.empty();
  if (is_general) station_obstacles_[station] = obstacle;
  if (is_general && obstacle.text.empty()) station_obstacles_.erase(station);
  for (auto& [key, waiting] : waiting_) {
    const bool applies = is_general ? waiting.order.station == station : key == obstacle.key;
    if (!applies) continue;
    if (!is_general) waiting.from_station = obstacle;
    if (obstacle.text != waiting.reported) report(waiting, obstacle);
  }
}

void ObstacleReports::report(Waiting& waiting, const stations::Obstacle& obstacle) {
  const std::string& reason = obstacle.text;
  waiting.reported = reason;
  waiting.reported_at = now();
  const Order& order = waiting.order;
  member_.log("job " + order.key +
              (reason.empty() ? " is no longer blocked" : " is blocked: " + reason));
  if (!order.watchers.valid()) return;
  const client::Message message = wire::to_message(ObstacleReport{
      .order = order.number, .key = order.key, .reason = reason, .cause = obstacle.cause});
  client::Destinations to;
  to.groups.push_back(order.watchers);
  const Result<void> sent =
      member_.process().multicast(client::Order::kCausal, std::move(to), kWaitsEntry, message);
  if (!sent)
    member_.log("cannot report why job " + order.key + " is blocked: " + sent.error().text);
}

}  // namespace cohort::services::station_service

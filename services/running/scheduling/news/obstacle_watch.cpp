#include "services/running/scheduling/news/obstacle_watch.h"

#include <algorithm>

#include "services/clients/news/api.h"
#include "services/plant_book/rules/obstacles.h"

namespace cohort::services::scheduling {

namespace {

NewsItem obstacle_news(const std::string& station, const dispatch::Obstacle& obstacle,
                       bool is_set) {
  wire::Message body;
  body.set("station", station).set("reason", obstacle.reason).set("set", is_set);
  if (!obstacle.cause.empty()) body.set("cause", obstacle.cause);
  wire::FieldWriter(body).each("lots", "name", obstacle.lots);
  return {news::kStationObstacle, news::fitting(std::move(body))};
}

}  // namespace

std::vector<NewsItem> ObstacleWatch::update(const dispatch::Book& book, MonotonicTime now) {
  std::vector<NewsItem> items;
  const auto matters = [&book](const std::string& station) {
    const auto found = book.obstacles.find(station);
    return found != book.obstacles.end() && dispatch::blocks_lots(book, station, found->second);
  };
  std::erase_if(seen_, [&](const auto& entry) {
    const auto& [station, seen] = entry;
    const bool is_over = !matters(station);
    if (is_over && seen.is_raised) items.push_back(obstacle_news(station, seen.obstacle, false));
    return is_over;
  });
  for (const auto& [station, obstacle] : book.obstacles) {
    if (!matters(station)) continue;
    Entry& seen = seen_[station];
    seen.since = std::min(seen.since, now);
    seen.obstacle = obstacle;
    if (seen.is_raised || now - seen.since < kAlarmDelay) continue;
    seen.is_raised = true;
    items.push_back(obstacle_news(station, obstacle, true));
  }
  return items;
}

std::vector<news::Standing> ObstacleWatch::standing() const {
  std::vector<news::Standing> all;
  for (const auto& [station, seen] : seen_) {
    NewsItem item = obstacle_news(station, seen.obstacle, true);
    all.push_back({std::move(item.subject), std::move(item.body), !seen.is_raised});
  }
  return all;
}

}  // namespace cohort::services::scheduling

/// Raises an alarm when a station blocks lots for too long. Every member tracks the obstacles, so a
/// failover does not reset the alarm delay. Performs no I/O.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "platform/base/time.h"
#include "services/clients/news/api.h"
#include "services/plant_book/state/book.h"
#include "services/running/scheduling/news/news.h"

namespace cohort::services::scheduling {

class ObstacleWatch {
 public:
  /// How long a station must be blocked before the alarm is raised. The delay filters out transient
  /// conditions, which are the most common kind.
  static constexpr Duration kAlarmDelay = seconds(30);

  /// Returns news items for obstacles that have persisted for kAlarmDelay or have cleared. Call
  /// about once a second.
  std::vector<NewsItem> update(const dispatch::Book& book, MonotonicTime now);
  /// Returns the current obstacles. Sets `is_open` on those that have lasted less than kAlarmDelay.
  std::vector<news::Standing> standing() const;

 private:
  struct Entry {
    MonotonicTime since = kNever;
    bool is_raised = false;
    dispatch::Obstacle obstacle;
  };
  std::map<std::string, Entry> seen_;  ///< Current obstacles, keyed by station name.
};

}  // namespace cohort::services::scheduling

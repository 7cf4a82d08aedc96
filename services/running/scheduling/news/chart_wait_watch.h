/// Raises an alarm for each control chart whose result a lot has awaited for too long. Every member
/// tracks the waits, so a failover does not reset the alarm delay. Performs no I/O.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "platform/base/time.h"
#include "services/clients/news/api.h"
#include "services/plant_book/plant_book.h"
#include "services/running/scheduling/news/news.h"

namespace cohort::services::scheduling {

class ChartWaitWatch {
 public:
  /// Longer than a working charts service waits for a run's readings.
  static constexpr Duration kAlarmDelay = seconds(40);

  /// Appends the alarms that were raised, changed or cleared. Call about once a second.
  void update(const dispatch::PlantBook& plant, MonotonicTime now, std::vector<NewsItem>& items);
  /// Returns the current alarms. Sets `is_open` on those whose lots have not waited for
  /// kAlarmDelay.
  std::vector<news::Standing> standing() const;

 private:
  /// Start of each wait, keyed by chart and job.
  std::map<std::pair<std::string, std::uint64_t>, MonotonicTime> waiting_since_;
  std::map<std::string, news::PlantAlarm> raised_;   ///< Keyed by chart.
  std::map<std::string, news::PlantAlarm> delayed_;  ///< Alarms that are not due yet, by chart.
};

}  // namespace cohort::services::scheduling

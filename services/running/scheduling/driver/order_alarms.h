/// Raises alarms for stalled orders, stocker inventory problems and restores from backup. Performs
/// no I/O.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "platform/base/time.h"
#include "services/clients/news/api.h"
#include "services/plant_book/state/book.h"

namespace cohort::services::scheduling {

class OrderAlarms {
 public:
  /// How long a condition must persist before its alarm is raised. A restore from backup is
  /// reported immediately.
  static constexpr Duration kDelay = seconds(30);
  /// Number of stations that update() searches for new stalls, taking them in turn. The first call
  /// covers all stations, so that a failover does not clear alarms.
  static constexpr std::size_t kStationsPerScan = 500;

  /// Returns the alarms that were raised, changed or cleared since the last call.
  std::vector<news::PlantAlarm> update(const dispatch::Book& book,
                                       const std::map<std::string, std::string>& stocker_faults,
                                       double clock_factor, MonotonicTime now);
  std::vector<news::Standing> standing() const;

 private:
  struct Cause {
    news::PlantAlarm alarm;
    std::uint64_t order = 0;  ///< the stalled order, if any
    MonotonicTime since = kNever;
    bool is_raised = false;
  };
  /// Returns the stations that had a stalled order, and the next ones to search.
  std::set<std::size_t> select_stations(const dispatch::Book& book);

  std::set<std::string> stalled_stations_;
  std::optional<std::size_t> next_station_;  ///< Unset before the first scan.
  std::map<std::string, Cause> causes_;      ///< Alarm causes, keyed by alarm name.
};

}  // namespace cohort::services::scheduling

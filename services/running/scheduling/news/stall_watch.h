/// Raises an alarm for each condition that blocks lots until an operator intervenes
/// (dispatch/rules/stalls.h), for long waits beside an idle tool, and for each PM that waits for
/// sign-off. Every member tracks these conditions, so the alarms survive a failover.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "platform/base/time.h"
#include "services/clients/news/api.h"
#include "services/plant_book/rules/stalls.h"
#include "services/running/scheduling/news/news.h"

namespace cohort::services::scheduling {

class StallWatch {
 public:
  static constexpr Duration kScanInterval = seconds(2);
  static constexpr Duration kAlarmDelay = seconds(30);
  /// Number of lots that a scan searches for new stalls, taking the lots in turn. A stall can begin
  /// without any change to the lot, for example when a bottle expires. The first scan covers all
  /// lots, so that a restart does not clear alarms.
  static constexpr std::size_t kLotsPerScan = 500;

  /// Scans the book if a scan is due, and appends the alarms that were raised, changed or cleared.
  void update(const dispatch::PlantBook& plant, MonotonicTime now, std::vector<NewsItem>& items);
  /// Returns the current alarms. Sets `is_open` on those whose cause has lasted less than
  /// kAlarmDelay.
  std::vector<news::Standing> standing() const;

 private:
  struct Entry {
    news::PlantAlarm alarm;
    MonotonicTime since;
    bool is_raised = false;
    std::string lot = {};                  ///< One of the blocked lots, if any.
    dispatch::PlantTime lot_since_ms = 0;  ///< Time at which that lot entered its state.
  };
  void update_suspended(const dispatch::Book& book);
  void search_next_lots(const dispatch::Book& book, dispatch::StallFinder& finder);
  /// Selects the lots that an alarm names. A raised alarm keeps its lots while they are blocked, so
  /// that it is not rewritten whenever the queue grows.
  std::vector<std::string> list_lots(const dispatch::Book& book, dispatch::StallFinder& finder,
                                     const std::string& alarm) const;
  std::vector<news::PlantAlarm> find_alarms(const dispatch::PlantBook& plant);

  /// The lots that were found blocked, keyed by alarm name. One of them is enough to confirm it.
  std::map<std::string, std::set<std::string>> blocked_lots_;
  std::optional<std::string> last_searched_;  ///< Unset before the first scan.
  std::map<std::string, Entry> entries_;      ///< Tracked stalls, keyed by alarm name.
  /// Stalls that have ended although their lot has not moved. Recurring events, such as a PM, can
  /// hide a stall for a while, and must not restart its alarm delay.
  std::map<std::string, Entry> suspended_;
  MonotonicTime next_scan_ = {};
};

}  // namespace cohort::services::scheduling

/// Tracks the alarm conditions that services last reported and compares them with the alarm table,
/// so that alarms stay correct when news is lost. Does no I/O (docs/reference/alarms.md).
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "services/clients/news/api.h"
#include "services/running/alarms/alarm_table.h"

namespace cohort::services::alarms {

/// The recorder's group. Its header cannot be included here, because the recorder follows alarms.
inline constexpr const char* kRecorderGroup = "recorder";

/// Names of the two checks that the alarm service runs itself.
inline constexpr std::string_view kSites = "sites";  ///< Checks that every site is in the view.
/// Checks that every service has enough members.
inline constexpr std::string_view kServices = "services";

/// The member responsible for reporting an alarm's condition.
struct Watcher {
  std::string service;  ///< Service name, kSites or kServices.
  /// The member's site; 0 for the oldest member, which reports plant-wide.
  std::uint16_t site = 0;
  auto operator<=>(const Watcher&) const = default;
};
/// Returns the alarm's watcher, or nullopt if the alarm is driven only by news events.
std::optional<Watcher> watcher_of(std::string_view alarm);

struct Condition {
  Cause cause;
  /// True if the condition is still undetermined, in which case the alarm is left unchanged.
  bool is_open = false;
};

class ConditionTracker {
 public:
  /// Replaces the reports from a service's members. If `reports` is empty, the service's alarms are
  /// not monitored.
  void set_reports(const std::string& service, const std::map<ProcessId, news::Statement>& reports);
  /// Replaces the results of a local check. `part` is kSites or kServices.
  void set_local_conditions(std::string_view part, const std::vector<Condition>& conditions);
  /// Sets the plant's sites. Alarms for sites that are not in this set are cleared.
  void set_sites(std::set<std::uint16_t> sites) { sites_ = std::move(sites); }
  /// Sets the plant's stations. Alarms for stations that are not in this set are cleared.
  void set_stations(std::set<std::string> stations) { stations_ = std::move(stations); }

  /// Returns true if the reported conditions determine this alarm's state.
  bool covers(std::string_view alarm) const;
  /// Returns the changes that bring the table in line with the reported conditions.
  std::vector<Cause> differences(const AlarmTable& table, Rules rules = Rules::kPresent) const;

 private:
  struct Part {
    std::set<Watcher> watchers;
    std::map<std::string, Condition> conditions;  ///< Keyed by alarm name.
  };
  void add(Part& part, const Watcher& watcher, const news::Standing& standing) const;
  const Condition* find(const std::string& alarm) const;
  bool belongs_to_removed_station(std::string_view alarm) const;

  std::map<std::string, Part, std::less<>> parts_;
  std::set<std::uint16_t> sites_;   ///< The plant's sites; empty if unknown.
  std::set<std::string> stations_;  ///< The plant's stations; empty if unknown.
};

}  // namespace cohort::services::alarms

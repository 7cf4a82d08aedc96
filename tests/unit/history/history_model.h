/// Everything that a plant's sensor history has been given, in plain maps, and the checks that
/// compare a member's answers with it. Nothing expires in the model.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "sensors/runs/queries.h"
#include "unit/history/history_plant.h"

namespace cohort::sensors {

/// Number of times that each situation occurred, which shows that the checks are not vacuous.
using Coverage = std::map<std::string, int>;

struct HistoryModel {
  std::map<std::string, std::map<WallTime, Reading>> readings;  ///< By sensor name.
  std::map<std::string, Run> runs;                              ///< By run name.
  std::map<std::string, WallTime> annotations;                  ///< Start times by text.
  /// Runs whose statistics all members have shown as complete, and whose readings have not changed
  /// since. Their statistics must stay complete.
  std::set<std::string> summarized_runs;
  /// Runs with changes that their stored statistics may not include yet. If such a run starts
  /// before the horizon, it can no longer be summarized again, and keeps its earlier statistics.
  std::set<std::string> changed_runs;
  /// Readings of each expired run that overlaps a withdrawn import, excluding the imported ones.
  /// Statistics computed from these readings remain valid after the withdrawal.
  std::map<std::string, std::vector<Reading>> readings_outside_imports;

  std::vector<Reading> between(const std::string& sensor, WallTime from, WallTime to) const;
  /// Adds a reading. Returns false if the sensor already has one at that time.
  bool add(const std::string& sensor, const Reading& reading);
  /// Removes the readings in `range`. `horizon` is the members' earliest horizon. `imported` holds
  /// the times that the withdrawn import added, or std::nullopt for a withdrawal by time.
  void withdraw(const ReadingRange& range, WallTime horizon,
                const std::optional<std::set<WallTime>>& imported);

 private:
  void invalidate_runs(const ReadingRange& range, WallTime changed_from);
};

/// Each check returns a description of the first violation, or an empty string.
class HistoryChecker {
 public:
  HistoryChecker(HistoryPlant& plant, HistoryModel& model, Coverage& coverage)
      : plant_(plant), model_(model), coverage_(coverage) {}

  /// Checks that every stored reading is in the model, and that every missing one is in a gap. No
  /// reading at all may be missing from `required_from` on.
  std::string check_readings(std::uint16_t site, PerClass<WallTime> required_from);
  /// Checks the reply to an interval query (guarantee SH3).
  std::string check_interval(std::uint16_t site, const ReadingRange& range);
  /// Checks that runs and annotations are complete after the horizon, and that none is invented.
  std::string check_results(std::uint16_t site);
  /// Checks every run summary that claims to be complete, and adds those runs to `complete`.
  std::string check_statistics(std::uint16_t site, std::multiset<std::string>& complete);

 private:
  /// Returns true if all of the sensor's readings are withdrawn or expired, so that it may be
  /// removed.
  bool may_be_unknown(std::uint16_t site, const std::string& sensor);
  std::string check_summary(const Run& run, const RunSummary& summary) const;

  HistoryPlant& plant_;
  HistoryModel& model_;
  Coverage& coverage_;
};

/// Formats a time as hours since kHistoryStart.
std::string format_hours(WallTime time);

}  // namespace cohort::sensors

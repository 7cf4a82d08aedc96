/// Compares jobs with a trace's filter, and notes the jobs whose records do not allow an exact
/// comparison.
#pragma once

#include <cstdint>
#include <set>
#include <string>
#include <vector>

#include "services/catalog/lost_period.h"
#include "services/clients/scheduling/trace/api.h"
#include "services/running/scheduling/storage/job_summary.h"
#include "stations/model/plant_clock.h"

namespace cohort::services::scheduling {

class JobMatcher {
 public:
  /// Requires: `filter` outlives the matcher. `clock` dates the records that have no UTC times,
  /// and those that a wrong host clock has dated in one of `periods`.
  JobMatcher(const TraceFilter& filter, const stations::PlantClock& clock,
             const std::vector<catalog::LostPeriod>& periods);

  bool matches(const JobView& job);
  /// Returns false only if none of the summarized jobs matches.
  bool may_match(const JobSummary& summary);
  /// Returns the job's track-in time, which is an estimate if the record has no UTC times.
  WallTime start_of(const JobView& job) const;

  /// Returns a recorded UTC time, or an estimate if it is zero or wrong.
  std::int64_t date_of(std::int64_t utc_ms, stations::PlantTime plant_ms) const;
  bool overlaps(const TimeSpan& utc_times) const { return utc_times.overlaps(period_); }

  /// Adds warnings about the jobs and summaries that were compared so far.
  void add_warnings(Trace& trace) const;
  /// Adds a warning if lots that closed before `purged_ms` could have matched.
  void add_purge_warning(Trace& trace, stations::PlantTime purged_ms) const;

 private:
  std::int64_t estimate_utc_ms(stations::PlantTime at_ms) const;
  TimeSpan estimate_utc(const TimeSpan& plant_times) const;
  bool may_be_misdated(const TimeSpan& utc_times) const;
  /// Returns the job's UTC times, replacing wrong ones with estimates. Empty if none are recorded.
  TimeSpan trusted_times(const JobView& job) const;
  void note_similar_materials(const JobView& job);
  void note_undetailed(const TimeSpan& plant_times);

  const TraceFilter& filter_;
  stations::PlantClock clock_;
  std::string material_;                     ///< Normalized.
  std::set<std::string> similar_materials_;  ///< IDs of jobs that would match with this spelling.
  TimeSpan period_;
  std::vector<TimeSpan> setbacks_;  ///< The dates that the host clock has shown twice.
  TimeSpan unchecked_;  ///< UTC times of the jobs that lack the details that the filter needs.
  TimeSpan estimated_;  ///< Estimated UTC times of the matching jobs that have no recorded ones.
};

}  // namespace cohort::services::scheduling

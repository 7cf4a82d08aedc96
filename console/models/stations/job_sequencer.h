/// Shifts a station's planned jobs to compensate for an outdated forecast, so that no job starts in
/// the past or overlaps the previous job more than planned.
#pragma once

#include <algorithm>

#include "console/models/stations/station_plan.h"

namespace cohort::console {

class JobSequencer {
 public:
  /// Both arguments are in plant time. `busyUntilMs` is the end of the running job, or zero if the
  /// station is idle.
  JobSequencer(qint64 nowMs, qint64 busyUntilMs) : freeMs_(std::max(nowMs, busyUntilMs)) {}

  /// Schedules the next job, keeping its planned duration. Requires: jobs are passed in order.
  PlanSpan next(const PlannedJob& job) {
    // Consecutive jobs of a cascading tool overlap.
    const qint64 overlapMs = std::max<qint64>(plannedEndMs_ - job.beginMs, 0);
    const qint64 beginMs = std::max(job.beginMs, freeMs_ - overlapMs);
    plannedEndMs_ = job.endMs;
    freeMs_ = beginMs + job.endMs - job.beginMs;
    return {beginMs, freeMs_};
  }

 private:
  qint64 freeMs_;
  qint64 plannedEndMs_ = 0;  ///< End of the previous job before it was shifted.
};

}  // namespace cohort::console

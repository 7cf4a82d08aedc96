/// Collects the retention figures of the sensor stores and the recorders, for the command line and
/// the console (docs/guide/retention.md).
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "platform/client/process.h"
#include "platform/task/task.h"
#include "sensors/protocol/members.h"
#include "sensors/store/retention_forecast.h"

namespace cohort::services::retention {

/// The figures of one class of history at one site.
struct ClassReport {
  SiteId site;
  std::string name;  ///< "readings", "results" or "record".
  std::int64_t bytes = 0;
  WallTime oldest = {};  ///< Zero if there is no data.
  sensors::RetentionState state = {};
  sensors::RetentionForecast forecast = {};
};

/// Reports a sensor store's classes, readings first. A member of release 0.3 has only readings.
std::vector<ClassReport> report_store(const sensors::MemberDigest& member, WallTime now);

struct RecordReports {
  std::vector<ClassReport> reports;
  std::vector<SiteId> unavailable;  ///< Sites whose recorder did not report, as in release 0.3.
};
/// Queries every recorder member. The result is empty if no recorder is running.
task::Task<RecordReports> report_records(client::Process& process, WallTime now);

/// Queries all members that answer. To keep the query small, it reads only the recent hours, so
/// RetentionForecast::risk is not reliable.
task::Task<std::vector<ClassReport>> report_all(client::Process& process, WallTime now);

}  // namespace cohort::services::retention

#include "services/running/station_service/start_reports.h"

#include <utility>

#include "services/clients/station_service/protocol.h"

namespace cohort::services::station_service {

bool StartReports::add_caller(const std::string& key, ProcessId caller) {
  Job& job = jobs_[key];
  job.callers.insert(caller);
  if (job.report) send(caller, *job.report);
  return job.report.has_value();
}

void StartReports::started(const std::string& key, const client::Message& report) {
  Job& job = jobs_[key];
  job.report = report;
  for (const ProcessId caller : job.callers) send(caller, report);
}

void StartReports::send(ProcessId caller, const client::Message& report) {
  client::Destinations to;
  to.processes.push_back(caller);
  const Result<void> sent =
      member_.process().multicast(client::Order::kCausal, std::move(to), kStartedEntry, report);
  if (!sent) member_.log("cannot report a job start: " + sent.error().text);
}

}  // namespace cohort::services::station_service

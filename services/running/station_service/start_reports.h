/// Reports each job's start to all of its callers. A job has several callers if the scheduling
/// service has failed over, and the successor needs the report to time a cascade.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>

#include "services/running/member/service_member.h"

namespace cohort::services::station_service {

class StartReports {
 public:
  explicit StartReports(ServiceMember& member) : member_(member) {}

  /// Registers a caller. If the job has already started, sends the report and returns true.
  bool add_caller(const std::string& key, ProcessId caller);
  /// Sends the report to the callers so far, and keeps it for later ones.
  void started(const std::string& key, const client::Message& report);
  void finish(const std::string& key) { jobs_.erase(key); }

 private:
  struct Job {
    std::set<ProcessId> callers;
    std::optional<client::Message> report;
  };
  void send(ProcessId caller, const client::Message& report);

  ServiceMember& member_;
  std::map<std::string, Job> jobs_;
};

}  // namespace cohort::services::station_service

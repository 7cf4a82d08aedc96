/// Kills hung members at one site and raises an alarm for each. The normal restart rules then
/// replace the killed members (services/running/restart/README.md, "Hung members").
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "services/running/member/service_member.h"
#include "services/running/remote_execution/program_runner.h"

namespace cohort::services::remote_execution {

class Watchdog {
 public:
  /// How long the alarm stays active after a member is killed. This allows time for the alarm
  /// service to restart, if necessary, and pick up the alarm.
  static constexpr Duration kAlarmDuration = seconds(60);

  /// Requires: called before process.connect(); both arguments outlive the watchdog.
  Watchdog(ServiceMember& member, ProgramRunner& runner);

  void add(std::uint64_t unix_pid, const std::string& service) { children_[unix_pid] = {service}; }
  void remove(std::uint64_t unix_pid) { children_.erase(unix_pid); }
  /// Checks the members until the session ends.
  task::Task<void> run();
  /// Lists the active alarms.
  std::vector<news::Standing> standing() const;

 private:
  struct Child {
    std::string service;
    HangDetector detector = {};
  };
  /// Kills all hung members and returns their service names.
  std::vector<std::string> kill_hung_members();
  void clear_expired_alarms();

  ServiceMember& member_;
  ProgramRunner& runner_;
  std::map<std::uint64_t, Child> children_;          ///< Child processes, keyed by Unix PID.
  std::map<std::string, MonotonicTime> alarm_ends_;  ///< Alarm expiry times, keyed by service name.
};

}  // namespace cohort::services::remote_execution

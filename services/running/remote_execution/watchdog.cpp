#include "services/running/remote_execution/watchdog.h"

#include <fmt/format.h>

#include "platform/base/feature_table.h"
#include "platform/base/instrument.h"
#include "platform/tools/plant_level.h"
#include "services/running/member/heartbeat.h"

namespace cohort::services::remote_execution {

Watchdog::Watchdog(ServiceMember& member, ProgramRunner& runner)
    : member_(member), runner_(runner) {
  receive_heartbeats(member.process(), [this](ProcessId from, const Heartbeat& heartbeat) {
    const auto child = children_.find(heartbeat.unix_pid);
    if (child == children_.end()) return;
    child->second.detector.on_heartbeat(heartbeat.has_joined);
    send_heartbeat(member_.process(), from, {member_.options().unix_pid, true});
  });
}

task::Task<void> Watchdog::run() {
  client::Process& process = member_.process();
  while (!process.closed()) {
    co_await process.scheduler().sleep_for(HangDetector::kInterval);
    const bool is_serving = co_await sync_with_daemon(process);
    if (!is_serving || COHORT_MUTANT("hung_member_stays")) continue;
    clear_expired_alarms();
    const std::vector<std::string> killed = kill_hung_members();
    if (killed.empty()) continue;
    const FeatureSet features = co_await tools::plant_features(process);
    if (!features.has(feature::kHangAlarms)) continue;
    for (const std::string& service : killed) {
      alarm_ends_[service] = process.scheduler().now() + kAlarmDuration;
      member_.post(hang_alarm(service, member_.options().site));
    }
  }
}

std::vector<std::string> Watchdog::kill_hung_members() {
  std::vector<std::string> killed;
  for (auto& [pid, child] : children_) {
    HangDetector& detector = child.detector;
    if (!detector.missed_heartbeat() || !detector.count_miss(runner_.activity(pid))) continue;
    // A process stuck in the kernel survives SIGKILL. Reset the miss count so that the alarm is
    // raised again in that case.
    detector.on_heartbeat(true);
    const Result<void> sent = runner_.signal(pid, "KILL");
    member_.log(fmt::format("'{}' (pid {}) is hung; {}", child.service, pid,
                            sent ? "process killed" : sent.error().text));
    killed.push_back(child.service);
  }
  return killed;
}

void Watchdog::clear_expired_alarms() {
  for (auto entry = alarm_ends_.begin(); entry != alarm_ends_.end();) {
    if (member_.process().scheduler().now() < entry->second) {
      ++entry;
      continue;
    }
    news::PlantAlarm alarm = hang_alarm(entry->first, member_.options().site);
    alarm.set = false;
    member_.post(alarm);
    entry = alarm_ends_.erase(entry);
  }
}

std::vector<news::Standing> Watchdog::standing() const {
  std::vector<news::Standing> alarms;
  alarms.reserve(alarm_ends_.size());
  for (const auto& [service, end] : alarm_ends_) {
    const news::PlantAlarm alarm = hang_alarm(service, member_.options().site);
    alarms.push_back({news::PlantAlarm::kSubject, wire::to_message(alarm)});
  }
  return alarms;
}

}  // namespace cohort::services::remote_execution

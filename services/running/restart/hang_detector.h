/// Distinguishes a hung process from a slow one (services/running/restart/README.md, "Hung
/// members").
#pragma once

#include <cstdint>

#include "platform/base/time.h"

namespace cohort::services {

/// The state of a process according to the operating system.
enum class Activity : std::uint8_t {
  kIdle,     ///< All threads are sleeping, or the state is unknown.
  kBusy,     ///< A thread is running, runnable or waiting for disk I/O.
  kStopped,  ///< Stopped by a signal or a debugger.
};

/// Detects hung processes. It counts checks instead of measuring elapsed time, so a pause that also
/// suspends the monitoring process is not mistaken for a hang.
class HangDetector {
 public:
  static constexpr Duration kInterval = seconds(1);  ///< Heartbeat and check interval.
  static constexpr int kMaxIdleChecks = 10;
  static constexpr int kMaxBusyChecks = 60;
  /// Replaces kMaxBusyChecks until the member has joined its group. The limit is higher because log
  /// replay can block a member for minutes.
  static constexpr int kMaxBusyChecksAtStart = 900;

  void on_heartbeat(bool has_joined);
  /// Starts a check. Returns true if no heartbeat has arrived since the previous check.
  bool missed_heartbeat();
  /// Records a missed heartbeat and returns true if the process is hung. A program that has never
  /// sent a heartbeat might not support heartbeats, so it is considered hung only if it is in the
  /// stopped state.
  bool count_miss(Activity activity);

 private:
  bool sends_heartbeats_ = false;
  bool has_new_heartbeat_ = false;
  bool has_joined_ = false;
  int idle_checks_ = 0;
  int busy_checks_ = 0;
};

}  // namespace cohort::services

/// Decides when a one-machine plant is backed up, and derives the alarm about its backups
/// (docs/guide/one-machine.md). Does no I/O.
#pragma once

#include <optional>
#include <string>

#include "services/clients/news/api.h"

namespace cohort::services::remote_execution {

/// Name under which the backup program is registered.
inline constexpr const char* kBackupProgram = "scheduled-backup";

class BackupWatch {
 public:
  /// Time from the start of a plant that has no backup until its first one.
  static constexpr Duration kFirstDelay = std::chrono::minutes(10);
  static constexpr Duration kRetryDelay = std::chrono::hours(1);

  BackupWatch(Duration interval, WallTime started) : interval_(interval), started_(started) {}

  /// Returns true if a backup must start now; call on_exit() when it has ended. `last_good` is the
  /// time of the last verified backup, whether it was scheduled or not.
  bool update(std::optional<WallTime> last_good, WallTime now);
  /// `failure` is empty if the backup has succeeded.
  void on_exit(std::string failure);
  /// Returns the alarm as of the last update.
  std::optional<news::PlantAlarm> alarm(SiteId site) const;

 private:
  Duration interval_;
  WallTime started_;
  WallTime now_;
  std::optional<WallTime> last_good_;
  WallTime attempted_;
  bool is_running_ = false;
  std::string failure_;  ///< Cause of the last attempt's failure, until a backup succeeds.
};

}  // namespace cohort::services::remote_execution

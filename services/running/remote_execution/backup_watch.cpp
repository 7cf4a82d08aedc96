#include "services/running/remote_execution/backup_watch.h"

#include <fmt/format.h>

#include <utility>

#include "platform/base/text.h"
#include "services/catalog/lost_period.h"

namespace cohort::services::remote_execution {

namespace {

constexpr std::size_t kMaxBackupAlarmBytes = 256;

/// Also counts backwards, so that a clock that was set back does not postpone the backups.
Duration time_between(WallTime one, WallTime other) {
  return std::chrono::abs(Duration(one.ns - other.ns));
}

}  // namespace

bool BackupWatch::update(std::optional<WallTime> last_good, WallTime now) {
  now_ = now;
  if (std::exchange(last_good_, last_good) != last_good && last_good) failure_.clear();
  const bool is_due = !failure_.empty() ? time_between(now, attempted_) >= kRetryDelay
                      : last_good       ? time_between(now, *last_good) >= interval_
                                        : time_between(now, started_) >= kFirstDelay;
  if (!is_due || is_running_) return false;
  is_running_ = true;
  attempted_ = now;
  return true;
}

void BackupWatch::on_exit(std::string failure) {
  is_running_ = false;
  failure_ = std::move(failure);
}

std::optional<news::PlantAlarm> BackupWatch::alarm(SiteId site) const {
  const bool is_stuck = is_running_ && time_between(now_, attempted_) >= interval_;
  if (failure_.empty() && !is_stuck) return std::nullopt;
  const std::string last =
      last_good_ ? fmt::format("the last good one is {} h old ({})",
                               time_between(now_, *last_good_) / std::chrono::hours(1),
                               catalog::format_utc_seconds(*last_good_))
                 : "there is no good one";
  std::string text = fmt::format("cannot make a backup; {}. Try: cohort plant backup. Cause: {}",
                                 last, is_stuck ? "the backup has not ended" : failure_);
  return {{fmt::format("site.{}.backup", site.value), fmt::format("site {}", site.value),
           cut_text(std::move(text), kMaxBackupAlarmBytes)}};
}

}  // namespace cohort::services::remote_execution

#include "services/running/restart/hang_detector.h"

#include <utility>

namespace cohort::services {

void HangDetector::on_heartbeat(bool has_joined) {
  sends_heartbeats_ = has_new_heartbeat_ = true;
  has_joined_ = has_joined;
  idle_checks_ = busy_checks_ = 0;
}

bool HangDetector::missed_heartbeat() {
  return !std::exchange(has_new_heartbeat_, false);
}

bool HangDetector::count_miss(Activity activity) {
  if (!sends_heartbeats_ && activity != Activity::kStopped) {
    idle_checks_ = 0;
    return false;
  }
  ++(activity == Activity::kBusy ? busy_checks_ : idle_checks_);
  return idle_checks_ >= kMaxIdleChecks ||
         busy_checks_ >= (has_joined_ ? kMaxBusyChecks : kMaxBusyChecksAtStart);
}

}  // namespace cohort::services

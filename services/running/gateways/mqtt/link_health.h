/// Decides when the MQTT gateway's alarms are active (docs/guide/gateways.md#broker-failures).
#pragma once

#include <algorithm>
#include <string>
#include <utility>

#include "platform/base/time.h"

namespace cohort::services::gateways {

class LinkHealth {
 public:
  /// Duration of a failure that raises the alarm.
  static constexpr Duration kTolerance = seconds(15);
  /// Time for which publishing must work to end a failure. A broker may accept every connection
  /// and then close it because of a message.
  static constexpr Duration kRecoveryTime = seconds(5);
  static constexpr Duration kRejectionDuration = seconds(60);

  /// Records a failure that began at `since`.
  void note_failure(std::string reason, MonotonicTime since, MonotonicTime now) {
    failing_since_ = std::min(failing_since_, since);
    working_since_ = kNever;
    if (now - failing_since_ >= kTolerance) failure_ = std::move(reason);
  }
  /// Records that the gateway is publishing. To be called regularly.
  void note_working(MonotonicTime now) {
    working_since_ = std::min(working_since_, now);
    if (now - working_since_ < kRecoveryTime) return;
    failing_since_ = kNever;
    failure_.clear();
  }
  /// Records a rejected message. Returns true if its reason is now reported, which happens at most
  /// once per kRejectionDuration.
  bool note_rejection(std::string reason, MonotonicTime now) {
    rejection_end_ = now + kRejectionDuration;
    if (now < next_rejection_update_) return false;
    next_rejection_update_ = rejection_end_;
    rejection_ = std::move(reason);
    return true;
  }

  /// Returns the reason for the alarm mqtt.broker, or an empty string.
  const std::string& failure() const { return failure_; }
  /// Returns true while it is not known whether publishing works, as just after a failover.
  bool is_undecided(MonotonicTime now) const {
    return failure_.empty() && (working_since_ == kNever || now - working_since_ < kRecoveryTime);
  }
  /// Returns the reason for the alarm mqtt.rejected, or an empty string.
  std::string rejection(MonotonicTime now) const { return now < rejection_end_ ? rejection_ : ""; }

 private:
  MonotonicTime failing_since_ = kNever;
  MonotonicTime working_since_ = kNever;
  std::string failure_;
  std::string rejection_;
  MonotonicTime rejection_end_;
  MonotonicTime next_rejection_update_;
};

}  // namespace cohort::services::gateways

/// Token bucket that all sessions of one workstation share.
#pragma once

#include <algorithm>
#include <cstdint>

#include "services/running/gateways/workstation/limits.h"

namespace cohort::services::workstation {

class RateLimiter {
 public:
  /// Takes units from the bucket. The bucket may be overdrawn, because the size of a reply is not
  /// known in advance.
  void charge(std::size_t units, MonotonicTime now) {
    ready_at_ = std::max(ready_at_, now - refill_time(kBurstUnits)) + refill_time(units);
  }
  /// Returns the earliest time at which the next request may be handled.
  MonotonicTime ready_at() const { return ready_at_; }

 private:
  static Duration refill_time(std::size_t units) {
    return seconds(1) * static_cast<std::int64_t>(units) / std::int64_t{kUnitsPerSecond};
  }

  MonotonicTime ready_at_{};
};

}  // namespace cohort::services::workstation

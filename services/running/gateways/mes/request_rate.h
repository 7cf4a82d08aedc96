/// How many requests each account may make. Pure.
#pragma once

#include <algorithm>
#include <map>
#include <string>

#include "platform/base/time.h"

namespace cohort::services::gateways {

/// Each account may make `per_second` requests a second on average, and twice as many at once.
class RequestRate {
 public:
  explicit RequestRate(double per_second) : per_second_(per_second) {}

  /// Counts a request; false: it is one too many. Requires: `now` does not go back.
  bool take(const std::string& account, MonotonicTime now) {
    Allowance& own =
        allowances_.try_emplace(account, Allowance{2 * per_second_, now}).first->second;
    const double passed = std::chrono::duration<double>(now - own.at).count();
    own = {std::min(2 * per_second_, own.left + passed * per_second_), now};
    if (own.left < 1) return false;
    own.left -= 1;
    return true;
  }

 private:
  struct Allowance {
    double left = 0;
    MonotonicTime at{};
  };
  double per_second_;
  std::map<std::string, Allowance> allowances_;  ///< as many as there were accounts
};

}  // namespace cohort::services::gateways

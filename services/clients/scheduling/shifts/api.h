/// The scheduling service's query for the shifts around a time. Members of releases 0.1 to 0.4
/// refuse it.
#pragma once

#include <cstdint>
#include <optional>

#include "platform/base/time.h"

namespace cohort::services::scheduling {

/// Both fields are unset if the plant has no working hours.
struct ShiftWindow {
  static constexpr const char* kQuestion = "shifts";
  struct Question {
    WallTime at = {};
    static void fields(auto& io, auto& x) { io("at_ns", x.at); }
  };
  /// Start of the latest shift that began at least one hour earlier, if that was within a month.
  std::optional<WallTime> from;
  std::optional<std::int64_t> outlook_ms;  ///< Plant time until the shift after that one ends.

  static void fields(auto& io, auto& x) { io("from_ns", x.from), io("outlook_ms", x.outlook_ms); }
};

}  // namespace cohort::services::scheduling

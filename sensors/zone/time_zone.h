/// Time zones from the host's tz database, read with Abseil.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>

#include "platform/base/result.h"

namespace cohort {

inline constexpr const char* kZoneFolder = "/usr/share/zoneinfo";

/// All times are in seconds since 1970, and all offsets in seconds east of UTC.
class TimeZone {
 public:
  /// The UTC times at which the zone's clocks show a given local time.
  struct Occurrences {
    std::int64_t first = 0;
    std::int64_t last = 0;    ///< Later than `first` if the local time is repeated.
    bool is_skipped = false;  ///< If true, both times are that of the clock change.
  };

  virtual ~TimeZone() = default;

  virtual std::int64_t offset_at(std::int64_t time) const = 0;
  virtual Occurrences to_utc(std::int64_t local_time) const = 0;
  /// Returns the first clock change after `time`, if any.
  virtual std::optional<std::int64_t> next_change(std::int64_t time) const = 0;
};

/// Loads a zone such as "Asia/Taipei". Blocks while reading a small file.
/// Errors: kInvalidArgument, with a description of the allowed values.
Result<std::shared_ptr<const TimeZone>> find_zone(const std::string& name);

}  // namespace cohort

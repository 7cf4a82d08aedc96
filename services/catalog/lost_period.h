/// A period for which the plant's records may be incomplete (docs/guide/one-machine.md).
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "platform/base/time.h"

namespace cohort::services::catalog {

/// The values of LostPeriod::cause.
namespace loss {
inline constexpr std::string_view kRestore = "restore";
inline constexpr std::string_view kDataLost = "data-lost";
inline constexpr std::string_view kForcedRecovery = "forced-recovery";
inline constexpr std::string_view kMissingFolder = "missing-folder";
inline constexpr std::string_view kArchive = "archive";
inline constexpr std::string_view kClock = "clock";
inline constexpr std::string_view kEvents = "events";
inline constexpr std::string_view kReadings = "readings";
}  // namespace loss

struct LostPeriod {
  std::uint32_t number = 0;
  std::string cause = {};
  WallTime from = {};  ///< Zero if the period begins with the plant's first start.
  WallTime until = {};
  WallTime closed = {};  ///< Zero while the period is open.
  std::string closed_by = {};
  std::string reason = {};  ///< The reason that the engineer gave for closing it.
  bool operator==(const LostPeriod&) const = default;

  bool is_open() const { return closed.ns == 0; }
  /// Returns false if the lots' own histories are whole, so that traces and travelers are too.
  bool concerns_lots() const { return cause != loss::kEvents && cause != loss::kReadings; }
  /// Returns true if a report on the given time range must warn about this period.
  bool affects(std::optional<WallTime> first = {}, std::optional<WallTime> last = {}) const;
  /// Returns one line that names the period in UTC, its cause and the remedy. Fits an alarm.
  std::string describe() const;

  static void fields(auto& io, auto& x) {
    io("period", x.number), io("cause", x.cause), io("from_ns", x.from), io("until_ns", x.until);
    io.unless_default("closed_ns", x.closed), io.unless_default("closed_by", x.closed_by);
    io.unless_default("reason", x.reason);
  }
};

/// Returns the periods that affect a report on the given time range.
std::vector<LostPeriod> select_periods(std::vector<LostPeriod> periods,
                                       std::optional<WallTime> first = {},
                                       std::optional<WallTime> last = {});

/// Returns the periods that affect the history of a lot, which ends at `closed` if that is set.
std::vector<LostPeriod> select_lot_periods(std::vector<LostPeriod> periods,
                                           std::optional<WallTime> closed = {});

/// Formats a time as "2027-01-05 13:30:00 UTC", for texts that services write.
std::string format_utc_seconds(WallTime time);

}  // namespace cohort::services::catalog

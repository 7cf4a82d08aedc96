/// Estimates how many days of history fit a budget, and decides when to warn that the minimum will
/// be cut short (docs/guide/retention.md). Used for the sensor store and for the event record.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>

#include "platform/base/time.h"
#include "sensors/store/digest.h"
#include "sensors/store/retention.h"

namespace cohort::sensors {

/// Days between the warning and the first deletion of data that is younger than the minimum.
inline constexpr std::int64_t kRetentionWarningDays = 14;

/// Stored bytes by the hour (see hour_of()) in which the data is dated.
using HourlyBytes = std::map<std::int64_t, double>;

/// The limits and contents of one class of history.
struct RetentionState {
  std::int64_t budget_bytes = 0;  ///< Zero means no limit.
  std::int64_t min_days = 0;      ///< Zero means no minimum, and so no warning.
  std::int64_t max_days = 0;      ///< Zero means no limit.
  std::int64_t bytes = 0;
  double bytes_per_day = 0;     ///< Zero if unknown. See daily_growth().
  WallTime complete_from = {};  ///< The horizon; zero if nothing has expired.
  /// Optional. Without it, the stored data is assumed to have arrived at `bytes_per_day`.
  HourlyBytes hours = {};
};

enum class RetentionRisk : std::uint8_t {
  kNone,
  kSoon,      ///< Data younger than the minimum will be deleted within the warning period.
  kCutShort,  ///< Data younger than the minimum is being deleted.
};

struct RetentionForecast {
  /// Days that fit the budget, at most `max_days`. Empty if the growth or the budget is unknown.
  std::optional<double> days_that_fit = {};
  std::optional<double> days_until_full = {};
  RetentionRisk risk = RetentionRisk::kNone;
  bool operator==(const RetentionForecast&) const = default;
};

/// Returns the average bytes per day over the last week, or over the whole hours of a younger
/// store; zero if there is no whole hour yet. The busiest day (or hour) counts only as much as the
/// second busiest, so that one import does not look like growth.
double daily_growth(const HourlyBytes& hours, WallTime now);

/// Applies the rule. `is_warning` says that the alarm is active; it then clears only with a margin.
RetentionForecast forecast_retention(const RetentionState& state, WallTime now,
                                     bool is_warning = false);

/// Describes one class of a sensor store. `hours` are the digests of that class. A limit on the
/// number of items is converted to bytes.
RetentionState retention_state(DataClass which, const ClassUsage& usage, const HourDigests& hours,
                               WallTime now);

/// Formats a period as "40 minutes", "28 hours", "90 days" or "10.0 years".
std::string format_days(double days);
/// Formats a size as "850 kB", "12.4 MB", "3.1 GB" or "1.2 TB".
std::string format_bytes(std::int64_t bytes);
/// Returns the class's name in the plant file and in alarms.
inline const char* class_name(DataClass which) {
  return which == DataClass::kReadings ? "readings" : "results";
}

}  // namespace cohort::sensors

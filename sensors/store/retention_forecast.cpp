#include "sensors/store/retention_forecast.h"

#include <algorithm>
#include <cmath>
#include <functional>
#include <numeric>
#include <vector>

namespace cohort::sensors {

namespace {

constexpr std::int64_t kForecastDayHours = 24;
constexpr std::int64_t kForecastWeekHours = 7 * kForecastDayHours;
/// Share of the budget below which a store is too empty for a warning.
constexpr double kMinShareForWarning = 0.02;
/// Size below which the fixed overhead of the files distorts the size of an item.
constexpr std::int64_t kSmallStoreBytes = 16'000'000;
/// Largest size of an item that is assumed for such a store.
constexpr PerClass<double> kSmallStoreItemBytes{10, 300};

struct WarningThresholds {
  std::int64_t days_ahead;
  double needed_share;  ///< Share of the budget that the minimum must need by then.
  double full_share;    ///< Share of the budget from which a store counts as full.
};
constexpr WarningThresholds kThresholdsToRaise{kRetentionWarningDays, 1.0, 0.8};
constexpr WarningThresholds kThresholdsToKeep{kRetentionWarningDays + 7, 0.95, 0.75};

/// Returns the size that the data younger than the minimum will have in `days_ahead` days.
double bytes_for_minimum(const RetentionState& state, WallTime now, std::int64_t days_ahead) {
  const std::int64_t new_days = std::min(days_ahead, state.min_days);
  const std::int64_t old_days = state.min_days - new_days;
  double old_bytes = 0;
  if (state.hours.empty()) {
    old_bytes = std::min(static_cast<double>(state.bytes),
                         state.bytes_per_day * static_cast<double>(old_days));
  } else if (old_days > 0) {
    const std::int64_t first = hour_of(now) - old_days * kForecastDayHours;
    for (auto at = state.hours.lower_bound(first); at != state.hours.end(); ++at) {
      old_bytes += at->second;
    }
  }
  return old_bytes + state.bytes_per_day * static_cast<double>(new_days);
}

RetentionRisk retention_risk(const RetentionState& state, WallTime now,
                             const WarningThresholds& thresholds) {
  const auto budget = static_cast<double>(state.budget_bytes);
  const double share = static_cast<double>(state.bytes) / budget;
  const bool has_lost_recent_data =
      state.complete_from.ns != 0 && (now.ns - state.complete_from.ns) / kDayNs < state.min_days;
  // The horizon stays recent long after the budget was raised, so the store must also be full.
  if (has_lost_recent_data && share >= thresholds.full_share) return RetentionRisk::kCutShort;
  if (share < kMinShareForWarning || state.bytes_per_day <= 0) return RetentionRisk::kNone;
  const double needed = bytes_for_minimum(state, now, thresholds.days_ahead);
  return needed > budget * thresholds.needed_share ? RetentionRisk::kSoon : RetentionRisk::kNone;
}

}  // namespace

double daily_growth(const HourlyBytes& hours, WallTime now) {
  const std::int64_t end = hour_of(now);
  // Looking back two weeks tells an idle weekend from a store that has only just started.
  const auto first = hours.lower_bound(end - 2 * kForecastWeekHours);
  if (first == hours.end()) return 0;
  // The first hour and the current hour are incomplete.
  const std::int64_t span = std::min(end - first->first - 1, kForecastWeekHours);
  if (span <= 0) return 0;
  const std::int64_t period = span >= 3 * kForecastDayHours ? kForecastDayHours : 1;
  const std::int64_t count = span / period;
  const std::int64_t begin = end - count * period;
  std::vector<double> sums(static_cast<std::size_t>(count));
  for (auto at = hours.lower_bound(begin); at != hours.end() && at->first < end; ++at) {
    sums[static_cast<std::size_t>((at->first - begin) / period)] += at->second;
  }
  std::ranges::sort(sums, std::greater{});
  if (count > 1) sums[0] = sums[1];
  return std::accumulate(sums.begin(), sums.end(), 0.0) * kForecastDayHours /
         static_cast<double>(count * period);
}

RetentionForecast forecast_retention(const RetentionState& state, WallTime now, bool is_warning) {
  RetentionForecast forecast;
  if (state.budget_bytes <= 0) return forecast;
  if (state.bytes_per_day > 0) {
    const double days = static_cast<double>(state.budget_bytes) / state.bytes_per_day;
    const std::int64_t free_bytes = std::max<std::int64_t>(state.budget_bytes - state.bytes, 0);
    forecast.days_that_fit =
        state.max_days > 0 ? std::min(days, static_cast<double>(state.max_days)) : days;
    forecast.days_until_full = static_cast<double>(free_bytes) / state.bytes_per_day;
  }
  if (state.min_days > 0) {
    forecast.risk = retention_risk(state, now, is_warning ? kThresholdsToKeep : kThresholdsToRaise);
  }
  return forecast;
}

RetentionState retention_state(DataClass which, const ClassUsage& usage, const HourDigests& hours,
                               WallTime now) {
  const RetentionLimits& kept = usage.limits;
  RetentionState state{.budget_bytes = kept.max_bytes,
                       .min_days = kept.min_days,
                       .max_days = kept.max_days,
                       .bytes = usage.bytes,
                       .complete_from = usage.complete_from};
  if (usage.items <= 0) return state;
  const auto items = static_cast<double>(usage.items);
  double item_bytes = static_cast<double>(usage.bytes) / items;
  if (usage.bytes < kSmallStoreBytes) {
    item_bytes = std::min(item_bytes, kSmallStoreItemBytes[which]);
  }
  const double item_budget = std::ceil(item_bytes * static_cast<double>(kept.max_items));
  if (item_budget > 0 &&
      (kept.max_bytes == 0 || item_budget < static_cast<double>(kept.max_bytes))) {
    state.budget_bytes = static_cast<std::int64_t>(item_budget);
    state.bytes = static_cast<std::int64_t>(item_bytes * items);
  }
  for (const auto& [hour, digest] : hours) {
    state.hours.emplace_hint(state.hours.end(), hour,
                             item_bytes * static_cast<double>(digest.readings + digest.events));
  }
  state.bytes_per_day = daily_growth(state.hours, now);
  return state;
}

std::string format_days(double days) {
  const auto counted = [](double amount, const std::string& unit) {
    const auto whole = static_cast<std::int64_t>(amount + 1e-6);
    return std::to_string(whole) + " " + unit + (whole == 1 ? "" : "s");
  };
  if (days >= 36'500) return "over 100 years";
  if (days >= 1'000) {
    const auto tenths = static_cast<std::int64_t>(days / 36.5);
    return std::to_string(tenths / 10) + "." + std::to_string(tenths % 10) + " years";
  }
  if (days >= 2) return counted(days, "day");
  return days * 24 >= 2 ? counted(days * 24, "hour") : counted(days * 24 * 60, "minute");
}

std::string format_bytes(std::int64_t bytes) {
  if (bytes < 999'500) return std::to_string((bytes + 500) / 1'000) + " kB";
  std::int64_t tenth = 100'000;
  const char* unit = "MGT";
  for (; bytes >= 10'000 * tenth - tenth / 2 && *unit != 'T'; ++unit) tenth *= 1'000;
  const std::int64_t tenths = (bytes + tenth / 2) / tenth;
  return std::to_string(tenths / 10) + "." + std::to_string(tenths % 10) + " " + *unit + "B";
}

}  // namespace cohort::sensors

#include "sensors/app/retention_watch.h"

#include <fmt/format.h>

#include <algorithm>

#include "sensors/api.h"
#include "sensors/store/retention_forecast.h"

namespace cohort::sensors {

namespace {

/// Returns the alarm text, or an empty string. The text omits figures that change with every check.
std::string retention_alarm_text(DataClass which, const StoreDigest& digest, WallTime now,
                                 bool is_active) {
  const ClassUsage& usage = digest.usage[which];
  if (usage.limits.min_days == 0) return {};
  HourDigests hours = which == DataClass::kResults ? digest.result_hours : digest.hours;
  if (which == DataClass::kReadings) subtract_hours(hours, digest.result_hours);
  const RetentionState state = retention_state(which, usage, hours, now);
  const RetentionRisk risk = forecast_retention(state, now, is_active).risk;
  if (risk == RetentionRisk::kNone) return {};
  const std::string limit =
      state.budget_bytes == usage.limits.max_bytes
          ? fmt::format("retention.{}.max_mb (budget: {})", class_name(which),
                        format_bytes(state.budget_bytes))
          : fmt::format("cohort-sensors --keep (now {})", usage.limits.max_items);
  return fmt::format("{} {} younger than the minimum of {}: raise {}; see cohort history members",
                     risk == RetentionRisk::kCutShort ? "is deleting" : "will soon delete",
                     class_name(which), format_days(static_cast<double>(state.min_days)), limit);
}

}  // namespace

bool RetentionWatch::is_due(MonotonicTime now) const {
  if (!checked_at_ || now - *checked_at_ >= kInterval) return true;
  if (now - *checked_at_ < kShortInterval) return false;
  return has_import_ || !has_result_ || std::ranges::any_of(kDataClasses, [this](DataClass which) {
           return store_.complete_from(which) != horizons_[which];
         });
}

std::vector<wire::Message> RetentionWatch::update(MonotonicTime now, WallTime wall_now) {
  if (!digest_.valid()) {
    if (!is_due(now)) return {};
    checked_at_ = now;
    has_import_ = false;
    for (const DataClass which : kDataClasses) horizons_[which] = store_.complete_from(which);
    digest_ = store_.digest();
  }
  if (digest_.wait_for(Duration::zero()) != std::future_status::ready) return {};
  const Result<StoreDigest> digest = digest_.get();
  if (!digest) return {};  // A store that cannot be written has its own alarm.
  has_result_ = true;
  std::vector<wire::Message> changes;
  for (const DataClass which : kDataClasses) {
    std::string text = retention_alarm_text(which, *digest, wall_now, !alarms_[which].empty());
    if (text == alarms_[which]) continue;
    changes.push_back(describe(which, text));
    alarms_[which] = std::move(text);
  }
  return changes;
}

std::vector<services::news::Standing> RetentionWatch::standing() const {
  std::vector<services::news::Standing> all;
  for (const DataClass which : kDataClasses) {
    if (has_result_ && alarms_[which].empty()) continue;
    // The alarm service ignores a condition that is not set, even an undetermined one.
    wire::Message body = describe(which, has_result_ ? alarms_[which] : "has not been checked yet");
    all.push_back({protocol::kRetentionShort, std::move(body), !has_result_});
  }
  return all;
}

wire::Message RetentionWatch::describe(DataClass which, const std::string& text) const {
  wire::Message body;
  body.set("site", int{site_.value}).set("class", class_name(which));
  return body.set("text", text).set("set", !text.empty());
}

}  // namespace cohort::sensors

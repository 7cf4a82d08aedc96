/// Group names of the gateways that report alarms (docs/guide/gateways.md).
#pragma once

namespace cohort::services::gateways {

inline constexpr const char* kNotificationGroup = "alarm-notification";
inline constexpr const char* kMqttGroup = "mqtt-gateway";

/// News subjects for notification delivery. The first, {rule, reason}, is posted when delivery for
/// a rule fails repeatedly. The second, {rule}, is posted when delivery recovers.
inline constexpr const char* kNoticesLost = "notification.lost";
inline constexpr const char* kNoticesRestored = "notification.back";

}  // namespace cohort::services::gateways

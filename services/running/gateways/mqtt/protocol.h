/// What the plant says over MQTT. All topics begin with the plant file's prefix; payloads are JSON
/// (docs/guide/gateways.md has them for readers).
#pragma once

namespace cohort::services::gateways {

namespace topics {

/// Retained: {state: "online", site}, or the last will: {state: "offline"}.
inline constexpr const char* kStatus = "/gateway/status";
/// Retained, for the gateway itself: the last of the news that the broker has {number, posted_ns}.
inline constexpr const char* kMark = "/gateway/news-mark";
/// Not retained: comes back to its subscriber after all that was retained.
inline constexpr const char* kEcho = "/gateway/echo";
/// Retained, one topic each, as long as they are there: their fields as the command line has them.
inline constexpr const char* kLots = "/lots/";
inline constexpr const char* kStations = "/stations/";
inline constexpr const char* kAlarms = "/alarms/";
/// Not retained: {number, posted_ns, subject, news, missed}.
inline constexpr const char* kNews = "/news/";

}  // namespace topics

}  // namespace cohort::services::gateways

/// Parsers for durations in sheet cells. Each returns std::nullopt if the text does not match.
#pragma once

#include <optional>
#include <string_view>

namespace cohort::services::sheets {

/// Parses h:mm:ss. Reads two components as h:mm or mm:ss, depending on `unit`. Returns minutes.
std::optional<double> parse_clock_time(std::string_view text, std::string_view unit);

/// Parses "1 h 30 min", "~2 h", "max 4 h" or "5 min (300 s)". Returns minutes.
std::optional<double> parse_worded_duration(std::string_view written);

/// Returns the upper end of a range such as "12-24 h", in minutes.
std::optional<double> parse_range_end(std::string_view text, std::string_view column_unit);

/// Returns the only duration in a list of settings such as "10 min, 60 °C", in minutes.
std::optional<double> parse_duration_among_settings(std::string_view text);

}  // namespace cohort::services::sheets

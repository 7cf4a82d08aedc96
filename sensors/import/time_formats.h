/// Parses times in a format that the user specifies, and times that count from an origin.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "sensors/import/reading_options.h"

namespace cohort::sensors {

/// Room after a computed timestamp for rows that share it, which are stored 1 ns apart.
inline constexpr std::int64_t kTieRoomNs = 1'000;

/// Validates the value of --time-format. Errors: kInvalidArgument.
Result<void> check_time_format(std::string_view format);
/// Parses a text in a format such as "%d%b%Y %H.%M.%S.%f". Requires: check_time_format() passed.
std::optional<table::DateTime> parse_formatted_time(std::string_view text, std::string_view format);

/// Parses the value of --time-origin. Errors: kInvalidArgument.
Result<TimeOrigin> parse_time_origin(std::string_view text);
/// Returns nullopt if the time is not between 1970 and 2100.
std::optional<table::DateTime> add_to_origin(const TimeOrigin& origin, std::int64_t elapsed_ns);

/// Returns the length of a time unit such as "ms", or zero if it is unknown.
double time_unit_ns(std::string_view text);
/// Returns the unit of a numeric time column: that of --time-unit, of the heading, or seconds.
std::string elapsed_unit(const table::InputColumn& column, const ReadingOptions& options);
/// Parses a number of time units, or hours:mm:ss, as nanoseconds. The result may be negative.
/// Errors: kInvalidArgument, with the cell's location.
Result<std::int64_t> parse_elapsed_time(const table::Table& table, const table::Row& row,
                                        std::size_t column, const ReadingOptions& options);

}  // namespace cohort::sensors

/// Recognizes the headings of a table of readings, and finds its header and unit rows.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "sensors/import/reading_options.h"

namespace cohort::sensors {

/// Normalizes a heading for comparison: "Value Error [mbar]" becomes "value_error".
std::string heading_key(std::string_view heading);

/// Kinds of time column, in order of preference.
enum class TimeHeading : std::uint8_t { kTime, kTimestamp, kDate, kNanoseconds, kNone };
TimeHeading classify_time_heading(std::string_view heading, const ReadingOptions& options);

/// Returns the UTC offset in a heading such as "Time (UTC+01:00)" or "timestamp_utc".
std::optional<int> heading_offset_minutes(const table::InputColumn& column);

/// Errors: as for table::Table::open(). If there is no header, the message says what is missing.
Result<table::Table> open_reading_table(const table::TableFile& file,
                                        const ReadingOptions& options);

}  // namespace cohort::sensors

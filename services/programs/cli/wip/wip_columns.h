/// Recognizes the columns of a WIP list by their headings. Private to this folder.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "platform/base/result.h"
#include "platform/base/time.h"
#include "sensors/table/column_usage.h"

namespace cohort::cli {

enum class WipField : std::uint8_t {
  kLot,
  kProduct,
  kOperation,
  kStepNumber,
  kBox,
  kSlots,
  kWaferCount,
  kWaferIds,
  kIdleTime,
  kLastOpDate,
  kZoneTime,
  kZoneDate,
  kHold,
  kHoldReason,
  kStatus,
  kPriority,
  kDueDate,
  kComment,
  kIgnored,
};

/// The fields that the user has assigned, keyed by normalized heading.
using WipMapping = std::map<std::string, WipField>;
/// The index of the column that supplies each field.
using WipColumns = std::map<WipField, std::size_t>;

/// Parses items of the form "FIELD=HEADING". Errors: kInvalidArgument.
Result<WipMapping> parse_wip_mapping(const std::vector<std::string>& items);

/// Returns true if the row has headings for the lot and its next step.
bool is_wip_header(const table::Row& row, const WipMapping& mapping);

/// Assigns the table's columns to fields, and records the use of each in `usage`.
/// Errors: kInvalidArgument if a mapped heading is missing, or two columns supply one field.
Result<WipColumns> find_wip_columns(const table::Table& table, const WipMapping& mapping,
                                    table::ColumnUsage& usage);

/// Returns the time unit that a heading names, as in "Idle (h)" or "Days since last op".
std::optional<Duration> heading_time_unit(const table::InputColumn& column);

/// Converts text to lowercase words that are separated by single spaces.
std::string normalize_words(std::string_view text);

}  // namespace cohort::cli

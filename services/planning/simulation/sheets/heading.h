/// The vocabulary of a planner's sheets: what headings and units mean.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sensors/table/column.h"
#include "services/plant_book/dispatching/fab.h"

namespace cohort::services::simulation {

/// A unit such as "min", "s/wafer", "lots per week" or "%".
struct SheetUnit {
  enum class Item : std::uint8_t { kNone, kLots, kWafers };

  Ms time = 0;  ///< Length of the time unit, or 0 if there is none.
  Item item = Item::kNone;
  bool is_percent = false;
  bool is_rate = false;          ///< True for an amount per time, such as "wafers/h" or "h/week".
  std::string other_words = {};  ///< The words that are not part of the unit, in lowercase.

  bool has_wafers() const { return item == Item::kWafers; }
  bool is_empty() const { return time == 0 && item == Item::kNone && !is_percent; }
  /// Returns this unit with its missing parts taken from `fallback`.
  SheetUnit or_else(const SheetUnit& fallback) const;
};
SheetUnit parse_unit(std::string_view text);

enum class ColumnKind : std::uint8_t {
  kName,
  kNumber,
  kBatchSize,  ///< A number of lots or wafers.
  kDuration,
  kLotTime,    ///< A duration whose heading does not mention wafers.
  kWaferTime,  ///< A duration per wafer.
  kInterval,   ///< A duration or a number of wafers.
  kShare,      ///< A fraction or a percentage.
  kRate,       ///< Lots or wafers per unit of time.
};

struct SheetColumn {
  std::string_view name;  ///< Name used in code and messages; also accepted as a heading.
  ColumnKind kind = ColumnKind::kName;
  /// Other headings, in lowercase and without units. An empty alias matches a heading that is only
  /// a unit, such as "Minutes".
  std::vector<std::string_view> aliases = {};
};

/// Returns the heading's unit if the heading names this column. SheetUnit::other_words then holds
/// any bracketed text that was not understood.
std::optional<SheetUnit> match_heading(const table::Heading& heading, const SheetColumn& column);

/// Describes a column's unit for the user, as in "wafers per week". May return an empty string.
std::string describe_unit(const SheetUnit& unit, ColumnKind kind);

/// Returns true if a heading mentions something that affects capacity, such as PM or shifts.
bool suggests_capacity_data(std::string_view heading);

/// Normalizes a name for comparison, ignoring case and repeated spaces.
std::string normalize_name(std::string_view name);

}  // namespace cohort::services::simulation

/// The kinds of sheet, their columns, and how headings and options select them
/// (docs/formats/line-sheets.md). Private to this library.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "sensors/table/cell.h"
#include "services/planning/plant_sheets/conversion_log.h"
#include "services/planning/plant_sheets/sheet_options.h"

namespace cohort::services::sheets {

/// A WIP sheet is only recognized; `cohort lots import` reads it.
enum class SheetKind : std::uint8_t {
  kRoutes,
  kTools,
  kMeasurements,
  kProducts,
  kCalendar,
  kWip,
  kUnused
};

enum class Column : std::uint8_t {
  kRoute,
  kOp,
  kSequence,
  kModule,
  kTool,
  kRecipe,
  kTitle,
  kInstructions,
  kTime,
  kMaterial,
  kMask,
  kMaxWaitBefore,
  kMaxWaitSince,
  kMaxWaitAfter,
  kParameter,
  kUnit,
  kLsl,
  kTarget,
  kUsl,
  kTolerance,
  kSpec,
  kWafers,
  kSites,
  kGroup,
  kRoom,
  kQuantity,
  kMaxLots,
  kInterface,
  kProduct,
  kWeeklyLots,
  kLot,
  kHours,
  kHoursPerDay,
  kDaysPerWeek,
  kAttendance,
  kLoadTime,
  kUnloadTime,
  kCrew,
  kPeople,
  kHoliday,
  kUntil,
  kTimeZone,
  kUnused,
};

/// Returns the name that options and messages use, such as "routes" or "MaxLots".
std::string_view name_of(SheetKind kind);
std::string_view name_of(Column column);
bool is_duration(Column column);

/// Returns the lowercase words of a text, without punctuation.
std::vector<std::string> words_of(std::string_view text);
/// Returns the words without separators, so that "Step No." equals "step_no".
std::string compact(std::string_view text);

/// Returns the length of a unit such as "h" or "min/lot" in minutes, or nullopt if it is unknown.
std::optional<double> minutes_per_unit(std::string_view unit);
/// Returns the unit that ends a heading such as "Time in min", or an empty string.
std::string trailing_time_unit(std::string_view heading);

/// One parsed option: KIND.COLUMN=VALUE, or KIND=VALUE for --sheet.
struct Setting {
  SheetKind kind = SheetKind::kRoutes;
  Column column = Column::kUnused;
  std::string value;
};

/// Turns each "routes.Tool=A,Time=B" into "routes.Tool=A" and "routes.Time=B".
std::vector<std::string> split_column_options(const std::vector<std::string>& options);

struct Settings {
  /// Parses the options, and logs an error for each invalid one.
  Settings(const SheetOptions& options, ConversionLog& log);

  std::vector<Setting> sheets;
  std::vector<Setting> columns;
  std::vector<Setting> units;
  std::vector<Setting> defaults;
  std::vector<Setting> fill_down;
  std::vector<Setting> unclear;
  std::optional<table::DecimalMark> decimal_mark;
  std::string previous_route = {};  ///< As in SheetOptions.
  /// True if the plant file has no edition. Unchanged sheets must then leave it unchanged.
  bool is_release4_plant = false;
  /// The names in such a file, which lack the letters that are now romanized.
  std::set<std::string> release4_names = {};
};

/// Returns the last setting for a column, or null if there is none.
const Setting* find_setting(const std::vector<Setting>& list, SheetKind kind, Column column);
/// Returns true if the value of --column names this heading, with or without its unit.
bool names_heading(const Setting& setting, std::string_view heading);

/// Column indexes by meaning. Only instructions, materials and unused columns can have several.
using ColumnMap = std::map<Column, std::vector<std::size_t>>;

struct ColumnChoice {
  ColumnMap columns;
  /// The columns that were chosen by single words of their headings, or by their cells.
  std::set<std::size_t> inferred = {};
  std::set<std::size_t> guessed = {};  ///< Those inferred columns whose headings say nothing.
  std::int64_t subheading_line = 0;    ///< Line of a second row of headings, or zero.
};

/// Assigns the headings to columns: by --column, then by their common names, then by inference.
/// `rows` is a sample of the data. It is empty while the header is being searched for.
ColumnChoice match_columns(const table::Row& header, std::span<const table::Row> rows,
                           SheetKind kind, const Settings& settings);
/// Returns the required columns that have neither a heading nor a --default.
std::vector<Column> missing_columns(const ColumnMap& found, SheetKind kind,
                                    const Settings& settings);

}  // namespace cohort::services::sheets

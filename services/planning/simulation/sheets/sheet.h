/// One of a planner's tables. Matches its headings to known columns, logs how each column is used,
/// and converts cells from the unit given in the heading, the unit row or the cell.
#pragma once

#include "sensors/table/column_usage.h"
#include "services/planning/simulation/sheets/heading.h"
#include "services/planning/simulation/sheets/sheet_finder.h"

namespace cohort::services::simulation {

class Sheet;

/// The parsing functions return nullopt for an empty or invalid cell, and log an error if it is
/// invalid.
class SheetRow : public ModelRow {
 public:
  SheetRow(const Sheet& sheet, const table::Row& row);

  /// Returns false for an empty cell or a placeholder such as "n/a" or "-".
  bool has(std::string_view column) const;
  /// Returns the cell's unit, completed by the column's.
  SheetUnit unit(std::string_view column) const;

  /// Parses a number without converting its unit.
  std::optional<double> number(std::string_view column, double min, double max) const;
  std::optional<std::int64_t> integer(std::string_view column, std::int64_t min,
                                      std::int64_t max) const;
  std::optional<Ms> duration(std::string_view column, Ms max = kMaxStepTime) const;
  /// Parses a fraction or percentage into millionths.
  std::optional<std::uint32_t> share(std::string_view column) const;
  /// Parses a share that is normally close to 100 %, and warns if it is 1 % or less.
  std::optional<std::uint32_t> large_share(std::string_view column) const;

 private:
  std::optional<double> value(std::string_view column) const;

  const Sheet* sheet_;
};

struct SheetSchema {
  /// Known columns. A second entry with the same name applies only if the first matches no heading.
  std::vector<SheetColumn> columns;
  /// Required columns. Each entry lists alternatives, one of which must be present.
  std::vector<std::vector<std::string_view>> required;
};

class Sheet {
 public:
  /// Reads the table. On failure, logs an error and has no rows.
  /// Requires: `log` and the column names outlive the sheet.
  Sheet(const SheetSource& source, const SheetSchema& schema, InputLog& log);

  const std::vector<SheetRow>& rows() const { return rows_; }
  bool has_column(std::string_view name) const { return formats_.contains(name); }

 private:
  friend class SheetRow;
  struct Format {
    ColumnKind kind = ColumnKind::kName;
    SheetUnit unit;
    bool lacks_unit = false;  ///< True if the whole column was rejected for having no unit.
  };

  void match_column(std::size_t index, const SheetSchema& schema, table::ColumnUsage& usage);
  void use_column(std::size_t index, const SheetColumn& known, const SheetUnit& unit,
                  table::ColumnUsage& usage);

  ModelTable table_;
  std::map<std::string_view, Format> formats_;
  std::vector<SheetRow> rows_;
};

/// Indexes into one of the fab's arrays, by normalized name.
using SheetNames = std::map<std::string, std::uint16_t, std::less<>>;

}  // namespace cohort::services::simulation

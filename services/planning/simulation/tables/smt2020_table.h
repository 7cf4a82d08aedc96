/// One table of an SMT2020 data set: tab-separated, with fixed headings, decimal points, US dates,
/// and units in separate columns.
#pragma once

#include <initializer_list>

#include "services/planning/simulation/tables/model_table.h"

namespace cohort::services::simulation {

/// The parsing functions return nullopt for an empty or invalid cell, and log an error if it is
/// invalid.
class SmtRow : public ModelRow {
 public:
  using ModelRow::ModelRow;

  bool has(std::string_view column) const { return !text(column).empty(); }
  /// Warns that the cell is treated as `assumed` unless it is empty or already has that value.
  void expect(std::string_view column, std::string_view assumed) const;
  /// Warns that `assumed` is used if the cell is empty.
  void warn_if_empty(std::string_view column, std::string_view assumed) const;

  std::optional<std::int64_t> integer(std::string_view column, std::int64_t min,
                                      std::int64_t max) const;
  /// Parses a non-negative duration whose unit (sec, min, hr or day) is in another column, and
  /// multiplies it by `times` before rounding.
  std::optional<Ms> length(std::string_view column, std::string_view unit, double times = 1) const;
  /// Parses a constant or uniform duration. The column `kind` names the distribution, and the
  /// half-width is in the column named like `mean` with the suffix 2.
  Distribution distribution(std::string_view kind, std::string_view mean,
                            std::string_view unit) const;
  /// Parses a percentage into millionths.
  std::optional<std::uint32_t> percent(std::string_view column) const;
  /// Parses a date such as "01/31/18 07:29:20" into milliseconds since 1970.
  std::optional<Ms> date(std::string_view column) const;

 private:
  std::optional<double> number(std::string_view column) const;
};

/// Parses a date as SmtRow::date() does, without logging.
std::optional<Ms> parse_smt2020_date(std::string_view text);

struct SmtColumns {
  std::initializer_list<std::string_view> required;
  std::initializer_list<std::string_view> optional = {};
  /// Columns known not to affect the model. Any other unused column with content gets a warning.
  std::initializer_list<std::string_view> ignored = {};
};

class SmtTable {
 public:
  /// Reads a file and logs how its columns are used. If the file or a required column is missing,
  /// logs an error and leaves the table empty. Requires: `log` outlives the table.
  SmtTable(const Files& files, std::string_view name, const SmtColumns& columns, InputLog& log);

  const std::vector<SmtRow>& rows() const { return rows_; }

 private:
  void bind_columns(const SmtColumns& columns);

  ModelTable table_;
  std::vector<SmtRow> rows_;
};

}  // namespace cohort::services::simulation

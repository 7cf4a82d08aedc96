/// One sheet with its columns identified. Private to this library.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "sensors/table/column_usage.h"
#include "sensors/table/table.h"
#include "services/planning/plant_sheets/columns.h"

namespace cohort::services::sheets {

/// The parsing functions return nullopt for an empty or invalid cell, and log an error if it is
/// invalid.
class FlowSheet {
 public:
  static constexpr std::int64_t kMaxRows = 200'000;
  static constexpr std::size_t kMaxTextBytes = std::size_t{32} * 1024 * 1024;

  /// Reads all rows, and logs how each column is used. `title` is the name of the worksheet, or of
  /// the file without its extension. Requires: `settings` and `log` outlive the sheet.
  FlowSheet(table::Table input, const ColumnChoice& choice, SheetKind kind, std::string title,
            const Settings& settings, ConversionLog& log);

  SheetKind kind() const { return kind_; }
  const std::string& name() const { return table_.name(); }
  const std::string& title() const { return title_; }
  const std::vector<table::Row>& rows() const { return rows_; }
  const table::Row& header() const { return table_.layout().header; }
  /// If the sheet stacks several tables, returns the title above the first. Otherwise null.
  const table::Row* first_table_title() const;
  const Settings& settings() const { return *settings_; }
  ConversionLog& log() const { return *log_; }

  /// Returns true if the column has a heading or a --default.
  bool has(Column column) const;
  /// Returns true if a --column option gives this meaning to the column at `index`.
  bool is_mapped(Column column, std::size_t index) const;
  /// Returns true if the column at `index` has a meaning other than Unused.
  bool is_used(std::size_t index) const;
  /// Returns the indexes of the columns with this meaning.
  std::vector<std::size_t> indexes(Column column) const;
  /// Returns the unit in the column's heading or unit row, or an empty string.
  std::string heading_unit(Column column) const;

  /// Returns the unit of the column at `index` if only the unit row has it.
  std::string unit_below_heading(std::size_t index) const;
  /// Returns the unit of a column of times, from --unit or from the sheet.
  std::string time_unit(Column column) const;

  /// Returns the cell as written, or an empty string for a placeholder such as "-" or "n/a".
  std::string_view cell(const table::Row& row, Column column) const;
  std::string_view cell_at(const table::Row& row, std::size_t index) const;
  /// Returns cell() as it was before any transliteration.
  std::string_view original(const table::Row& row, Column column) const;
  /// Returns the cell, or the column's --default if it is empty.
  std::string_view text(const table::Row& row, Column column) const;
  /// Copies the cells of `above` into the ditto marks of `row`, and into its empty cells in the
  /// columns that --fill-down names. Also repeats merged cells, except for an operation's label.
  void fill_down(table::Row& row, const table::Row& above) const;
  /// Repeats the merged cells of limits in a row that has a measurement of its own.
  void unmerge_limits(table::Row& row) const;
  /// Returns the columns that the operator sees although they have no meaning.
  const std::vector<std::size_t>& unknown_columns() const { return unknown_columns_; }

  std::optional<table::Quantity> quantity(const table::Row& row, Column column) const;
  /// Parses a number that is only a part of a cell, such as one end of a range.
  std::optional<table::Quantity> parse_part(const table::Row& row, Column column,
                                            std::string_view part) const;
  std::optional<int> count(const table::Row& row, Column column, int min, int max) const;
  /// Parses a duration of up to a week. An unclear process time is only a warning, because it does
  /// not affect what may be processed.
  std::optional<double> minutes(const table::Row& row, Column column) const;

  /// Returns "routes.csv:5:C", or "routes.csv:5" if the sheet has no such column.
  std::string location(const table::Row& row, Column column) const;
  /// Returns the column as options name it: "routes.Tool".
  std::string option_name(Column column) const;
  /// Logs an error in a cell, followed by offer_other_meaning().
  void error(const table::Row& row, Column column, std::string_view text) const;
  /// Names the option that helps if the column's heading has been misunderstood.
  void offer_other_meaning(Column column) const;
  /// Warns once for each column of a route sheet whose text mentions limits that nothing checks.
  void report_unchecked_limits() const;

 private:
  void read_rows(std::int64_t subheading_line);
  void read_as_displayed(table::Row& row);
  void romanize_name(const table::Row& row, Column column, table::InputCell& cell);
  void report_rows_above_header() const;
  void report_columns(const ColumnChoice& choice);
  void report_unknown_column(std::size_t index, table::ColumnUsage& usage);
  void report_shown_columns() const;
  std::string option_heading(std::size_t index) const;
  std::string suggest_column(std::size_t index) const;
  Result<double> parse_minutes(const table::Row& row, Column column) const;

  table::Table table_;
  ColumnMap columns_;
  std::set<std::size_t> inferred_;
  SheetKind kind_;
  std::string title_;
  const Settings* settings_;
  ConversionLog* log_;
  std::vector<table::Row> rows_;
  std::vector<std::size_t> unknown_columns_;
  std::map<std::pair<Column, std::string>, std::string> romanized_;  ///< Names by spelling key.
};

/// Returns the warning for a cell whose limit is only text. `other_rows` have such cells too.
std::string describe_unchecked_limit(std::string_view location, std::string_view cell,
                                     const std::vector<std::string>& other_rows = {});

/// Unlike table::is_missing_value(), accepts words such as "open" that can be names.
bool is_blank_cell(std::string_view text);
bool is_ditto_mark(std::string_view text);

/// Replaces the line breaks of a wrapped cell with spaces.
std::string single_line(std::string_view text);

/// Splits a cell at any of the separators, and drops empty parts.
std::vector<std::string> split_cell(std::string_view text,
                                    std::initializer_list<std::string_view> separators);

}  // namespace cohort::services::sheets

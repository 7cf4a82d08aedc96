/// Reads a table as people, spreadsheets and loggers save it; see docs/formats/tables.md.
///
/// open() finds the header and scans every row to determine each column's format. next() then
/// returns the rows one at a time, so memory use does not depend on their number.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "platform/base/result.h"
#include "sensors/table/cell.h"
#include "sensors/table/column.h"
#include "sensors/table/table_file.h"

namespace cohort::table {

class LineReader;
class RowSource;

/// An inclusive range of 1-based lines. {0, 0} is empty.
struct LineRange {
  std::int64_t first = 0;
  std::int64_t last = 0;
};

struct TableOptions {
  /// Workbook sheet to read, ignoring case. If empty, the first sheet with a header is read.
  std::string sheet = {};
  /// Field separator of a text file, or 0 to detect it. A space stands for any run of blanks.
  char separator = 0;
  /// Formats chosen by the user (--decimal, --date-order) or fixed by a file format. If unset, they
  /// are determined for each column.
  std::optional<DecimalMark> decimal_mark = {};
  std::optional<DateOrder> date_order = {};
  /// Test for the header row; the rows above it are titles. `next` is the row below, which has no
  /// cells at the end of the table. The default accepts the first row with two non-empty cells.
  std::function<bool(const Row& row, const Row& next)> is_header = {};
  /// Test for rows directly below the header that describe the columns. The first such row supplies
  /// InputColumn::unit. By default there are none.
  std::function<bool(const Row& row)> is_unit_row = {};
  /// Callback that receives the current line number at intervals during the scan.
  std::function<void(std::int64_t line)> on_progress = {};
  /// Position of the header, in place of `is_header`. Several lines are joined column by column. If
  /// the range is empty, the table has no header and its columns are named A, B and so on.
  std::optional<LineRange> header_lines = {};
  std::int64_t first_data_line = 0;  ///< Zero if the data follows the header and the unit rows.
  bool has_row_names = false;        ///< True if the header has no cell for the first column.
  /// True for a log, which may still be growing. An unterminated last row is then recorded in the
  /// layout, and a sheet without data rows is read only if no other sheet has any.
  bool is_log = false;
  /// Number of data rows after which open() stops counting them and examining their formats, for
  /// callers that refuse longer tables. Zero for no limit.
  std::int64_t max_scanned_rows = 0;
  std::size_t max_scanned_bytes = 0;  ///< The same for the total size of the cells' texts.
};

/// The last row of a log, if it has no line end. Its last cell may be cut off.
struct UnterminatedRow {
  Row row;
  Row row_above;  ///< Without cells if `row` is the only data row.
  bool is_skipped = false;
};

/// Where the parts of a table were found.
struct TableLayout {
  std::string format;  ///< Description for users, such as "UTF-16, tab-separated".
  std::string sheet;   ///< Sheet name; empty for a text file.
  char separator = 0;  ///< Field separator; 0 for a workbook.
  std::vector<std::string> other_sheets;  ///< Sheets left unread because none was specified.
  std::vector<Row> title_rows;
  Row header;                    ///< The headings. Its line is 0 if the table has no header.
  std::vector<Row> header_rows;  ///< The header as written.
  std::vector<Row> unit_rows;
  LineRange skipped_lines;  ///< Other lines above TableOptions::first_data_line.
  std::int64_t data_rows = 0;
  std::int64_t repeated_headers = 0;  ///< Number of skipped copies of the rows above the data.
  /// Skipped from the start if it is unreadable, or has fewer cells than every row above it.
  std::optional<UnterminatedRow> unterminated;
};

class Table {
 public:
  /// Errors, each starting with the file's name: kRefused if no row is a header; kInvalidArgument
  /// for an unknown sheet; kMalformed; kCorrupt; kLimit; kIo.
  static Result<Table> open(const TableFile& file, const TableOptions& options = {});

  Table(Table&&) noexcept;
  Table& operator=(Table&&) noexcept;
  ~Table();

  /// Returns "tools.csv", or "fab.xlsx[Tools]" for a sheet.
  const std::string& name() const { return name_; }
  const TableLayout& layout() const { return layout_; }
  /// Returns the columns, including any that have cells but no heading.
  const std::vector<InputColumn>& columns() const { return columns_; }

  /// Reads the next data row into `row`, skipping blank rows. Returns false at the end.
  /// Errors, without a location: kMalformed for an unreadable row, in which case `row.line` is set
  /// and the next call continues below it; any other error ends the table.
  Result<bool> next(Row& row);
  /// Restarts at the first data row.
  void rewind();
  /// Makes next() end above the unterminated row, if there is one.
  void skip_unterminated_row();
  /// Counts the copies of header and unit rows that next() has skipped since the last rewind().
  std::int64_t header_copies() const { return header_copies_; }

  // These functions parse a cell in its column's format. Callers must check Quantity::unit.
  // Errors: kInvalidArgument. The message quotes the cell but omits its location. If the file does
  // not determine the format, the message asks for --decimal or --date-order.
  Result<Quantity> quantity(const Row& row, std::size_t column) const;
  Result<ParsedInteger> integer(const Row& row, std::size_t column) const;
  Result<DateTime> date_time(const Row& row, std::size_t column) const;

  /// Returns a cell's location, such as "tools.csv:3:C".
  std::string location(std::int64_t line, std::size_t column) const;

 private:
  Table(std::string name, std::unique_ptr<RowSource> source);

  static Result<Table> open_text(const TableFile& file, const TableOptions& options);
  static Result<Table> open_sheet(const TableFile& file, const TableOptions& options);
  Result<void> find_header(const TableOptions& options);
  Result<void> read_header(const LineRange& lines);
  bool take_leading_row(const Row& row, bool is_readable, const TableOptions& options);
  void name_columns(const TableOptions& options);
  Result<void> scan(const TableOptions& options);
  Result<bool> next_non_blank(Row& row);
  bool skip_repeated_header(const Row& row);
  Result<DecimalMark> decimal_mark(const Row& row, std::size_t column) const;
  Error locate(const Error& error, std::int64_t line) const;

  std::string name_;
  std::unique_ptr<RowSource> source_;
  const LineReader* lines_ = nullptr;  ///< Part of `source_`; null for a sheet.
  TableLayout layout_;
  std::vector<InputColumn> columns_;
  std::int64_t repeated_headers_ = 0;  ///< Count since the last rewind().
  std::int64_t header_copies_ = 0;
  std::int64_t last_line_above_data_ = 0;
  bool has_failed_ = false;
};

}  // namespace cohort::table

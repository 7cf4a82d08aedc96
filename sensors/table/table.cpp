#include "sensors/table/table.h"

#include <fmt/format.h>

#include <utility>

#include "sensors/table/csv_source.h"
#include "sensors/table/format_detector.h"
#include "sensors/table/limits.h"
#include "sensors/table/xlsx_workbook.h"

namespace cohort::table {

namespace {

constexpr std::int64_t kRowsPerProgressCall = 4'096;

std::unexpected<Error> cell_error(std::string_view text, std::string_view problem) {
  return make_error(Errc::kInvalidArgument, fmt::format("'{}' {}", excerpt(text), problem));
}

bool is_fatal(const Result<bool>& read) {
  return !read && read.error().code != Errc::kMalformed;
}

/// Joins the rows of a header. A cell in an upper row also applies to the empty cells on its right,
/// which is how spreadsheets save merged cells.
Row join_header_rows(const std::vector<Row>& rows) {
  Row joined = rows.back();
  joined.line = rows.front().line;
  for (std::size_t level = rows.size() - 1; level-- > 0;) {
    const Row& upper = rows[level];
    joined.cells.resize(std::max(joined.cells.size(), upper.cells.size()));
    std::string group;
    for (std::size_t i = 0; i < joined.cells.size(); ++i) {
      std::string& text = joined.cells[i].text;
      if (!upper.text(i).empty() || text.empty()) group = excerpt(upper.text(i));
      if (!group.empty()) text.insert(0, text.empty() ? group : group + " ");
    }
  }
  return joined;
}

}  // namespace

Table::Table(std::string name, std::unique_ptr<RowSource> source)
    : name_(std::move(name)), source_(std::move(source)) {}
Table::Table(Table&&) noexcept = default;
Table& Table::operator=(Table&&) noexcept = default;
Table::~Table() = default;

// ---- opening

Result<Table> Table::open(const TableFile& file, const TableOptions& options) {
  return file.is_workbook() ? open_sheet(file, options) : open_text(file, options);
}

Result<Table> Table::open_text(const TableFile& file, const TableOptions& options) {
  const LineReader lines(file.in_, file.size_);
  const std::string separators =
      options.separator != 0 ? std::string{options.separator} : rank_separators(lines.sample());
  Error first_error;
  for (const char separator : separators) {
    auto source = std::make_unique<CsvSource>(lines, separator);
    const LineReader& source_lines = source->lines();
    Table table(file.name(), std::move(source));
    table.lines_ = &source_lines;
    table.layout_.separator = separator;
    const auto found = table.find_header(options);
    if (!found && separator == separators.front()) first_error = found.error();
    if (!found) continue;
    if (auto ok = table.scan(options); !ok) return std::unexpected(ok.error());
    return table;
  }
  return std::unexpected(first_error);
}

Result<Table> Table::open_sheet(const TableFile& file, const TableOptions& options) {
  const std::string wanted = lowercase(trimmed(options.sheet));
  std::optional<Table> first_empty;
  for (const Workbook::Sheet& sheet : file.workbook_->sheets()) {
    if (wanted.empty() ? sheet.is_hidden : lowercase(trimmed(sheet.name)) != wanted) continue;
    Table table(fmt::format("{}[{}]", file.name(), excerpt(sheet.name)),
                open_sheet_source(file.workbook_, sheet));
    const auto found = table.find_header(options);
    if (!found && wanted.empty() && found.error().code == Errc::kRefused) continue;
    if (!found) return std::unexpected(found.error());
    table.layout_.sheet = sheet.name;
    if (wanted.empty()) table.layout_.other_sheets = file.sheets();
    std::erase(table.layout_.other_sheets, sheet.name);
    if (auto ok = table.scan(options); !ok) return std::unexpected(ok.error());
    if (!options.is_log || table.layout_.data_rows > 0) return table;
    if (!first_empty) first_empty = std::move(table);
  }
  if (first_empty) return std::move(*first_empty);
  if (wanted.empty())
    return make_error(Errc::kRefused, file.name() + ": no header found in any sheet");
  return make_error(Errc::kInvalidArgument,
                    fmt::format("{}: there is no sheet '{}'; the sheets are: {}", file.name(),
                                options.sheet, fmt::join(file.sheets(), ", ")));
}

Result<void> Table::find_header(const TableOptions& options) {
  if (options.header_lines) return read_header(*options.header_lines);
  Error error{Errc::kRefused, name_ + ": no header found"};
  Row row;
  for (int count = 0; count <= kMaxTitleRows + 1; ++count) {
    Row below;
    const auto read = next_non_blank(below);
    if (is_fatal(read)) return std::unexpected(locate(read.error(), below.line));
    // An unreadable line may be a free-form title. It only matters if no header turns up.
    if (!read && error.code == Errc::kRefused) error = locate(read.error(), below.line);
    if (!read || !*read) below.cells.clear();
    if (!row.cells.empty() &&
        (options.is_header ? options.is_header(row, below) : row.filled_cells() > 1)) {
      layout_.header_rows = {row};
      layout_.header = std::move(row);
      return {};
    }
    if (read && !*read) break;
    if (count > 0) layout_.title_rows.push_back(std::move(row));
    row = std::move(below);
  }
  return std::unexpected(error);
}

Result<void> Table::read_header(const LineRange& lines) {
  if (lines.first == 0) return {};
  for (Row row; row.line < lines.last;) {
    const auto read = next_non_blank(row);
    const bool is_header = row.line >= lines.first && row.line <= lines.last;
    if (is_fatal(read) || (!read && is_header))
      return std::unexpected(locate(read.error(), row.line));
    if (!read) continue;
    if (!*read || row.line > lines.last) break;
    // The last title is kept because the report shows its line.
    if (!is_header && std::ssize(layout_.title_rows) == kMaxTitleRows)
      layout_.title_rows.pop_back();
    (is_header ? layout_.header_rows : layout_.title_rows).push_back(row);
  }
  if (layout_.header_rows.empty()) {
    return make_error(
        Errc::kInvalidArgument,
        fmt::format("{}: there is no header on line {}; check --header-lines", name_, lines.first));
  }
  layout_.header = join_header_rows(layout_.header_rows);
  return {};
}

/// Records a row between the header and the data. Returns false if the row is data.
bool Table::take_leading_row(const Row& row, bool is_readable, const TableOptions& options) {
  if (options.first_data_line > 0 && row.line >= options.first_data_line) return false;
  LineRange& skipped = layout_.skipped_lines;
  if (is_readable && layout_.header.line > 0 && skipped.first == 0 &&
      std::ssize(layout_.unit_rows) < kMaxTitleRows && options.is_unit_row &&
      options.is_unit_row(row)) {
    layout_.unit_rows.push_back(row);
  } else if (options.first_data_line > 0) {
    skipped = {skipped.first == 0 ? row.line : skipped.first, row.line};
  } else {
    return false;
  }
  last_line_above_data_ = row.line;
  return true;
}

void Table::name_columns(const TableOptions& options) {
  std::vector<InputCell>& headings = layout_.header.cells;
  if (layout_.header.line == 0) {
    headings.resize(columns_.size());
    for (std::size_t i = 0; i < headings.size(); ++i) headings[i].text = column_letters(i);
  } else if (options.has_row_names) {
    headings.insert(headings.begin(), InputCell());
  }
  columns_.resize(std::max(columns_.size(), headings.size()));
  // A row of dashes may separate the header from the units.
  const auto units = std::ranges::find_if(layout_.unit_rows, [](const Row& row) {
    return !std::ranges::all_of(row.cells, is_missing_value, &InputCell::text);
  });
  for (std::size_t i = 0; i < columns_.size(); ++i) {
    InputColumn& column = columns_[i];
    column.heading = layout_.header.text(i);
    Heading heading =
        split_heading(column.heading, units == layout_.unit_rows.end() ? "" : units->text(i));
    column.name = std::move(heading.name);
    column.unit = std::move(heading.unit);
  }
}

Result<void> Table::scan(const TableOptions& options) {
  FormatDetector detector;
  if (!layout_.header_rows.empty()) last_line_above_data_ = layout_.header_rows.back().line;
  rewind();
  std::size_t min_cells = kMaxColumns;
  std::size_t bytes = 0;
  for (Row row, above;;) {
    const auto read = next(row);
    if (is_fatal(read)) return std::unexpected(locate(read.error(), row.line));
    if (read && !*read) break;
    if (layout_.data_rows == 0 && take_leading_row(row, read.has_value(), options)) continue;
    if (options.is_log && lines_ != nullptr && lines_->is_unterminated() &&
        (read || row.line == lines_->line_number())) {
      const bool is_short = layout_.data_rows > 0 && (!read || row.cells.size() < min_cells);
      layout_.unterminated = UnterminatedRow{row, above, is_short};
      if (is_short) break;
    }
    if (read) detector.add(row);
    if (read) min_cells = std::min(min_cells, row.cells.size());
    if (++layout_.data_rows == options.max_scanned_rows) break;
    if (read && options.max_scanned_bytes > 0) {
      for (const InputCell& cell : row.cells) bytes += cell.text.size();
      if (bytes > options.max_scanned_bytes) break;
    }
    if (layout_.data_rows % kRowsPerProgressCall == 0 && options.on_progress)
      options.on_progress(row.line);
    std::swap(row, above);
  }
  layout_.format = source_->format();
  layout_.repeated_headers = repeated_headers_;
  columns_ = detector.finish(layout_.separator);
  name_columns(options);
  for (std::size_t i = 0; i < columns_.size(); ++i) {
    InputColumn& column = columns_[i];
    // An option applies only to the columns that it can affect, so callers can tell if it had none.
    if (options.decimal_mark && detector.has_marks(i)) {
      column.decimal_mark = options.decimal_mark;
      column.is_decimal_mark_assumed = false;
    }
    if (options.date_order && detector.has_ordered_dates(i)) {
      column.date_order = options.date_order;
      column.is_date_order_assumed = false;
    }
  }
  rewind();
  return {};
}

// ---- rows

void Table::rewind() {
  source_->rewind();
  repeated_headers_ = header_copies_ = 0;
  has_failed_ = false;
}

void Table::skip_unterminated_row() {
  if (layout_.unterminated && !std::exchange(layout_.unterminated->is_skipped, true))
    --layout_.data_rows;
}

Result<bool> Table::next_non_blank(Row& row) {
  while (true) {
    auto read = source_->next(row);
    if (!read || !*read || row.filled_cells() > 0) return read;
  }
}

Result<bool> Table::next(Row& row) {
  while (!has_failed_) {
    auto read = next_non_blank(row);
    has_failed_ = is_fatal(read);
    if (has_failed_ || (read && !*read)) return read;
    if (row.line <= last_line_above_data_) continue;
    const std::optional<UnterminatedRow>& last = layout_.unterminated;
    if (last && last->is_skipped && row.line == last->row.line) break;
    if (!read || !skip_repeated_header(row)) return read;
  }
  return false;
}

/// Loggers write their header again after a restart, and concatenated files contain several.
bool Table::skip_repeated_header(const Row& row) {
  const auto is_same = [&row](const Row& other) {
    for (std::size_t i = 0; i < std::max(row.cells.size(), other.cells.size()); ++i) {
      if (row.text(i) != other.text(i)) return false;
    }
    return true;
  };
  if (std::ranges::any_of(layout_.header_rows, is_same) ||
      std::ranges::any_of(layout_.unit_rows, is_same)) {
    ++header_copies_;
  } else if (std::ranges::none_of(layout_.title_rows, is_same)) {
    return false;
  }
  ++repeated_headers_;
  return true;
}

// ---- cells

Result<DecimalMark> Table::decimal_mark(const Row& row, std::size_t column) const {
  if (column >= std::min(row.cells.size(), columns_.size()) || row.cells[column].is_number)
    return DecimalMark::kPoint;
  if (const auto mark = columns_[column].decimal_mark) return *mark;
  const std::string_view text = row.text(column);
  if (std::ranges::all_of(text, is_digit)) return DecimalMark::kPoint;
  const NumberShape shape = classify_number(text).shape;
  if (shape == NumberShape::kAmbiguousPoint || shape == NumberShape::kAmbiguousComma) {
    return cell_error(text, fmt::format("is ambiguous: the {} may be a decimal mark or a thousands "
                                        "separator; specify --decimal point or --decimal comma",
                                        shape == NumberShape::kAmbiguousPoint ? "point" : "comma"));
  }
  return shape == NumberShape::kDecimalComma ? DecimalMark::kComma : DecimalMark::kPoint;
}

Result<Quantity> Table::quantity(const Row& row, std::size_t column) const {
  const auto mark = decimal_mark(row, column);
  if (!mark) return std::unexpected(mark.error());
  const auto parsed = parse_quantity(row.text(column), *mark);
  return parsed ? parsed : cell_error(row.text(column), parsed.error().text);
}

Result<ParsedInteger> Table::integer(const Row& row, std::size_t column) const {
  const auto mark = decimal_mark(row, column);
  if (!mark) return std::unexpected(mark.error());
  const auto parsed = parse_integer(row.text(column), *mark);
  return parsed ? parsed : cell_error(row.text(column), parsed.error().text);
}

Result<DateTime> Table::date_time(const Row& row, std::size_t column) const {
  const std::string_view text = row.text(column);
  const auto order = column < columns_.size() ? columns_[column].date_order : std::nullopt;
  const auto parsed = parse_date_time(text, order.value_or(DateOrder::kDayFirst));
  if (parsed && (order || !parsed->depends_on_order)) return *parsed;
  const auto month_first = parse_date_time(text, DateOrder::kMonthFirst);
  if (parsed && month_first && parsed->days == month_first->days) return *parsed;
  if (!month_first && !parse_date_time(text, DateOrder::kDayFirst) &&
      !parse_date_time(text, DateOrder::kYearFirst)) {
    return cell_error(text,
                      "is not a valid date or time; use a format such as 2026-11-23 10:46:13");
  }
  return cell_error(
      text, order ? "does not match the column's date order; check the date and --date-order"
                  : "is ambiguous: the file does not determine the order of day, month and year; "
                    "specify --date-order dmy, mdy or ymd");
}

std::string Table::location(std::int64_t line, std::size_t column) const {
  return fmt::format("{}:{}:{}", name_, line, column_letters(column));
}

Error Table::locate(const Error& error, std::int64_t line) const {
  return {error.code, fmt::format("{}:{}: {}", name_, std::max<std::int64_t>(line, 1), error.text)};
}

}  // namespace cohort::table

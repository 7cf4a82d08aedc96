/// Writes a table as CSV, as JSON lines or as Parquet.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <ostream>
#include <span>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "platform/base/result.h"
#include "platform/base/time.h"

namespace cohort::table {

enum class Type : std::uint8_t { kText, kInteger, kReal, kTime };

struct Column {
  std::string name;
  Type type = Type::kText;
};

/// Empty, or of its column's type; a moment is nanoseconds since 1970-01-01T00:00:00Z.
using Cell = std::variant<std::monostate, std::int64_t, double, std::string>;

enum class Format : std::uint8_t { kCsv, kJsonLines, kParquet };

/// By the end of the file's name: .csv, .jsonl, .parquet. Errors: kInvalidArgument.
Result<Format> format_of(std::string_view file);

/// Options that apply only to CSV output.
struct CsvOptions {
  bool raw = false;              ///< Disables guard_formula() for headings and text cells.
  bool byte_order_mark = false;  ///< Makes Excel read the file as UTF-8.
  bool quote_all_text = false;   ///< Quotes text even where CSV does not require it.
  /// Optional counter of the cells that guard_formula() changes. Must outlive the writer.
  std::int64_t* guarded_cells = nullptr;
};

/// Formats one CSV line of text cells, including the line ending.
std::string csv_line(std::span<const std::string> cells, CsvOptions options);

class Writer {
 public:
  virtual ~Writer() = default;
  /// Requires: one cell a column, of its type.
  virtual void row(std::span<const Cell> cells) = 0;
  /// Must be called once, at the end; whether the stream took all is its own state.
  virtual void finish() = 0;
};

/// A moment has two columns: NAME, in text in ISO 8601 with its offset, and NAME_ns, a whole
/// number. Requires: the stream outlives the writer, and is binary.
std::unique_ptr<Writer> open_writer(Format format, std::ostream& out, std::vector<Column> columns,
                                    CsvOptions csv = {});

/// "2026-11-23T10:46:13.25+00:00", exact to the nanosecond.
std::string iso_text(WallTime time);

/// The same for Parquet, in parquet.cpp.
std::unique_ptr<Writer> open_parquet(std::ostream& out, const std::vector<Column>& columns);

/// Of a file of readings, as `cohort history export` and the console write it and `history import`
/// reads it.
struct ReadingRow {
  std::string sensor;
  WallTime time;
  std::int64_t time_error_ns = 0;
  std::int64_t plant_ms = 0;
  std::optional<double> value;  ///< none: the reading has no usable value
  double value_error = 0;
  std::string_view quality;  ///< good, uncertain or bad
  std::string unit;
  std::string station;
  std::string quantity;
};

std::vector<Column> reading_columns();
/// A cell for each of these columns.
std::vector<Cell> cells_of(const ReadingRow& reading);

}  // namespace cohort::table

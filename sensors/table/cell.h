/// Cells and rows, and the rules for cell text that apply to every table.
#pragma once

#include <algorithm>
#include <cstdint>
#include <initializer_list>
#include <string>
#include <string_view>
#include <vector>

namespace cohort::table {

struct InputCell {
  /// UTF-8 text without surrounding whitespace. A workbook's dates and times are in ISO 8601 form,
  /// and its percentages end in '%'.
  std::string text;
  /// True for a workbook's numeric cells, which always have a decimal point and no digit grouping.
  bool is_number = false;
};

struct Row {
  std::int64_t line = 0;  ///< 1-based line on which the row starts, or its row number in a sheet.
  std::vector<InputCell> cells;

  /// Returns a cell's text, or an empty string if the row has no such column.
  std::string_view text(std::size_t column) const {
    return column < cells.size() ? std::string_view(cells[column].text) : std::string_view();
  }
  /// Counts the cells that are not empty.
  std::ptrdiff_t filled_cells() const {
    return std::ranges::count_if(cells, [](const InputCell& cell) { return !cell.text.empty(); });
  }
};

constexpr bool is_digit(char letter) {
  return letter >= '0' && letter <= '9';
}

inline bool is_one_of(std::string_view text, std::initializer_list<std::string_view> words) {
  return std::ranges::find(words, text) != words.end();
}

/// Strips leading and trailing whitespace, including non-breaking spaces and NUL padding.
std::string_view trimmed(std::string_view text);

/// Converts ASCII letters to lowercase.
std::string lowercase(std::string_view text);

/// Shortens a cell's text and replaces its control characters, for use in a one-line message.
std::string excerpt(std::string_view text);

/// Returns true if a cell is empty or has a missing-value marker such as NAN, n/a, #DIV/0!, --- or
/// overflow.
bool is_missing_value(std::string_view text);

/// Returns the spreadsheet letters of a 0-based column: A, B, ..., Z, AA.
std::string column_letters(std::size_t column);

}  // namespace cohort::table

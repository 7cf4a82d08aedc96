/// Determines each column's decimal mark and date order from all of a table's cells. Private.
#pragma once

#include <array>
#include <limits>
#include <vector>

#include "sensors/table/cell.h"
#include "sensors/table/column.h"

namespace cohort::table {

class FormatDetector {
 public:
  void add(const Row& row);
  /// Returns the columns' content and formats, without headings. `separator` is 0 for a workbook.
  std::vector<InputColumn> finish(char separator) const;

  /// Returns true if any number in the column is written with a point or a comma.
  bool has_marks(std::size_t column) const;
  /// Returns true if the meaning of any date in the column depends on the date order.
  bool has_ordered_dates(std::size_t column) const {
    return column < columns_.size() && columns_[column].ordered_dates.count > 0;
  }

 private:
  /// The dates that are valid in one date order.
  struct DateRange {
    std::int64_t count = 0;
    std::int64_t min_day = std::numeric_limits<std::int64_t>::max();
    std::int64_t max_day = 0;
  };
  struct Evidence {
    InputColumn column;
    std::string first_text;
    std::array<bool, 6> shapes{};  ///< Indexed by NumberShape.
    bool has_hundreds = false;     ///< True if there is a three-digit integer.
    bool has_nonzero_integer = false;
    bool has_trailing_zero = false;   ///< True if an ambiguous number ends in 0.
    CellCount ordered_dates;          ///< Dates whose meaning depends on the order.
    std::array<DateRange, 3> orders;  ///< Indexed by DateOrder.
    bool needs_day_first = false;
    bool needs_month_first = false;
    bool has_codes = true;  ///< False once `column.codes` has overflowed.

    bool has(NumberShape shape) const { return shapes[static_cast<std::size_t>(shape)]; }
    void add_code(const std::string& text);
    void add_number(std::int64_t line, const InputCell& cell, const NumberSyntax& syntax);
    bool add_date(std::int64_t line, std::string_view text);
    void choose_decimal_mark(std::optional<DecimalMark> table_mark, char separator,
                             InputColumn& result) const;
    void choose_date_order(std::optional<DateOrder> table_order, InputColumn& result) const;
  };

  std::vector<Evidence> columns_;
};

}  // namespace cohort::table

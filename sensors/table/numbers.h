/// Parses numbers as written by users, spreadsheets, loggers and instruments.
#pragma once

#include <cstdint>
#include <string_view>

#include "platform/base/result.h"

namespace cohort::table {

enum class DecimalMark : char { kPoint = '.', kComma = ',' };

/// Parses the value of a --decimal option: "point" or "comma". Errors: kInvalidArgument.
Result<DecimalMark> parse_decimal_mark(std::string_view name);

struct Quantity {
  double value = 0;
  /// Unit after the number, such as "min" or "%", or empty. Points into the parsed text.
  std::string_view unit = {};
};

/// Parses "-21.5", "+2.356E+01", "1,200.5" or "45 min". Thousands may be grouped with spaces,
/// apostrophes, or whichever of point and comma is not the decimal mark.
/// Errors: kInvalidArgument. The message is meant to follow the quoted text: "is too large".
Result<Quantity> parse_quantity(std::string_view text, DecimalMark mark);

struct ParsedInteger {
  std::int64_t value = 0;
  std::int64_t unit = 1;  ///< Place value of the last digit: 10,000 in 1.23E+06.
};
/// Parses an integer exactly: "1500", "1,500.0" or "1.5E+03". Errors: as for parse_quantity().
Result<ParsedInteger> parse_integer(std::string_view text, DecimalMark mark);

/// What a cell reveals about the decimal mark of its column.
enum class NumberShape : std::uint8_t {
  kNotANumber,
  kInteger,         ///< 950
  kDecimalPoint,    ///< 1.25 or 1,200,000
  kDecimalComma,    ///< 1,25 or 1.200.000
  kAmbiguousPoint,  ///< 1.200
  kAmbiguousComma,  ///< 1,200
};
struct NumberSyntax {
  NumberShape shape = NumberShape::kNotANumber;
  std::string_view number = {};
  std::string_view unit = {};
};
/// Splits a cell into number and unit and classifies the number, without converting it.
NumberSyntax classify_number(std::string_view text);

}  // namespace cohort::table

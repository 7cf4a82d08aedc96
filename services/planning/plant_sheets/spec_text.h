/// The grammar of a cell that states limits, such as "Tox 100 +/- 5 nm (center); n > 1.4". A cell
/// is understood as a whole or not at all (docs/formats/line-sheets.md). Private to this library.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "platform/base/result.h"

namespace cohort::services::sheets {

struct SpecNumber {
  std::string digits;  ///< With sign, separators and E notation, as table::parse_quantity() takes.
  int power = 0;       ///< The power of ten in "5x10^15".
  std::string unit = {};
};

/// One quantity of a cell. Without numbers, it is a criterion such as "No residue".
struct SpecPart {
  std::string name;  ///< The words before the limits, or the whole criterion.
  std::optional<SpecNumber> target = {};
  std::optional<SpecNumber> low = {};
  std::optional<SpecNumber> high = {};
  std::optional<SpecNumber> tolerance = {};
  std::optional<SpecNumber> plus = {};  ///< With `minus`, the unsigned parts of "120 +10/-5".
  std::optional<SpecNumber> minus = {};
  std::string condition = {};  ///< The text after the limits, such as "@ 0.2 um".
  /// A word beside a bound or range that is not known to leave its meaning unchanged.
  std::string unknown_word = {};

  bool has_limits() const { return low || high || tolerance || plus; }
  bool has_numbers() const { return target || has_limits(); }
};

/// Returns one part for each quantity. `row_words` is the text of the row's other cells that name
/// the quantity and its unit; its words count as known.
/// Errors: kInvalidArgument, with the reason but not the cell's text.
Result<std::vector<SpecPart>> parse_spec(std::string_view cell, std::string_view row_words);

/// Parses a cell that parse_spec() refuses, as release 0.4 did: any word that does not qualify a
/// limit is a name, unit or remark, and a line such as "Per SOP-123" is a criterion.
Result<std::vector<SpecPart>> parse_release4_spec(std::string_view cell);

/// Parses a cell that has one number and an optional unit, such as "5x10^15 cm-2".
std::optional<SpecNumber> parse_spec_number(std::string_view cell);

/// Returns true if the cell has a tolerance, a range or a bound, whether or not the words around it
/// are understood.
bool looks_like_limits(std::string_view cell);
/// Returns true if any part of a text, even in LaTeX or HTML, has a bound, a tolerance, or a range
/// with a unit. Ranges of times, and conditions such as "at 90-95 C", do not count.
bool mentions_limit(std::string_view cell);
/// Returns true if the text has a number with a unit, other than a condition such as "at 5 V".
bool has_setting(std::string_view cell);
/// Returns true for a text such as "pass/fail" or "OK".
bool is_verdict(std::string_view text);
/// Returns true for a text such as "record" or "info only", which asks for a value without limits.
bool asks_only_for_value(std::string_view text);

}  // namespace cohort::services::sheets

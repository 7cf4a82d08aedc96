/// Takes apart a cell that states limits in words, such as "Tox 100 +/- 5 nm (center); n > 1.4".
/// Private to this library.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace cohort::services::sheets {

struct SpecPart {
  std::string name;  ///< The words before the limits, or the whole part if it has no limits.
  /// A number, "< 5", "> 5", a range or a tolerance. Empty for a criterion such as "No residue".
  std::string limits = {};
  bool has_remark = false;  ///< True if a qualifier such as "@ 0.2 um" followed the limits.
};

/// Returns one part for each quantity that the cell specifies.
std::vector<SpecPart> split_spec(std::string_view cell);

/// Returns true if the cell has a tolerance, a range or a bound. A single number is not enough.
bool looks_like_limits(std::string_view cell);
/// Returns true for a text such as "pass/fail" or "OK".
bool is_verdict(std::string_view text);
/// Returns true for a text such as "record" or "info only", which asks for a value without limits.
bool asks_only_for_value(std::string_view text);

/// The position and length of a separator. The length is zero if there is none.
using Mark = std::pair<std::size_t, std::size_t>;
Mark find_tolerance_mark(std::string_view text);
/// The parts of "120 +10/-5 um", without the signs.
struct UnevenTolerance {
  std::string_view target;
  std::string_view above;
  std::string_view below;
};
/// Also accepts "120 -5/+10" and "120 +10 -5".
std::optional<UnevenTolerance> split_uneven_tolerance(std::string_view text);
/// Finds the middle of "90 to 110" or "90nm-110nm", but not the minus in "-5", "1e-3" or "cm-2".
Mark find_range_mark(std::string_view text);

}  // namespace cohort::services::sheets

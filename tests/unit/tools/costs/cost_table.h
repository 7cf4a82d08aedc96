/// The table of platform/tools/costs.md as the test reads it: one row for each call, with the most
/// that it may cost in a group of n members.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "cost_book.h"

namespace cohort::test {

/// "2 + 3 n": a price that grows with the number of members. Counts or bytes.
struct Price {
  std::int64_t fixed = 0;
  std::int64_t each = 0;
  std::int64_t in(std::uint16_t members) const { return fixed + each * members; }
  /// False: the text is no such price.
  static bool parse(std::string_view text, Price& price);
};
std::string to_text(const Price& price);

struct CostRow {
  std::size_t line = 0;
  Price cbcasts;
  Price abcasts;
  Price gbcasts;
  Price bytes;
  std::string paper;  ///< what the paper allows, in words; "-": it has no such call
};

/// The rows by the calls that they name; what is wrong with the table goes to `faults`.
std::map<std::string, CostRow> read_cost_table(std::string_view page,
                                               std::vector<std::string>& faults);

/// What the call costs beyond its row, in words; empty: nothing.
std::string beyond(const CostRow& row, const Cost& cost, std::uint16_t members);

/// A call's row as it was measured in groups of two sizes, to be put into the table.
std::string row_of(const std::string& call, const CostBook& small, const CostBook& large);

}  // namespace cohort::test

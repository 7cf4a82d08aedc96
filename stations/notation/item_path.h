/// Paths into nested SECS-II items. Segments are separated by '/':
///
///     2          the second element; -1 is the last
///     *          every element
///     State      the value in the (name, value) pair with this name
///     1={lot}    the last row whose first element contains the lot; ^1={lot} is the first such row
#pragma once

#include <cstdint>
#include <string_view>
#include <vector>

#include "stations/notation/sml_template.h"

namespace cohort::stations {

struct Selection {
  secs::Item item;
  std::vector<std::size_t> rows = {};  ///< Index of the element chosen by each '*' in the path.
  /// Hash of the whole row chosen by an '=' segment, or zero. It distinguishes two log entries with
  /// the same selected value.
  std::uint64_t row_digest = 0;
};

/// Returns the items at `path`, which may be none. An empty path selects `root`. `values` supplies
/// the placeholders, and may be null. Errors: kInvalidArgument (invalid path, whatever `root` is).
Result<std::vector<Selection>> select_items(const secs::Item& root, std::string_view path,
                                            const Placeholders* values = nullptr);

}  // namespace cohort::stations

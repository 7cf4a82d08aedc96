/// Finds and interprets the columns that say whether readings are good.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sensors/import/remarks.h"
#include "sensors/store/reading.h"

namespace cohort::sensors {

struct QualityColumns {
  std::vector<std::size_t> columns;     ///< Sorted.
  bool has_opc_codes = false;           ///< True if numbers are the codes of OPC DA.
  std::vector<std::string> good_codes;  ///< In lowercase. If not empty, all other codes are bad.

  /// Returns the column that applies to a column of values: the only one, or the next on its right.
  std::optional<std::size_t> find(std::size_t value_column) const;
  /// Returns nullopt for an unknown code.
  std::optional<Quality> parse(std::string_view cell) const;
};

/// `candidates` has the heading keys of the columns that have no meaning yet. `is_wide` is true for
/// a table with one column per sensor. Errors: kInvalidArgument for a column that does not exist.
Result<QualityColumns> find_quality_columns(const table::Table& table,
                                            const std::map<std::size_t, std::string>& candidates,
                                            bool is_wide, const ReadingOptions& options,
                                            Remarks& remarks);

}  // namespace cohort::sensors

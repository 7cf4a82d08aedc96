/// Finds a table's header from the shape of its rows, whatever the headings are.
#pragma once

#include <optional>

#include "sensors/table/table.h"

namespace cohort::sensors {

bool is_date_or_time(const table::InputCell& cell);
bool is_plain_number(const table::InputCell& cell);

struct TableShape {
  std::int64_t header_line = 0;  ///< Zero if the table has no header.
  std::int64_t first_data_line = 0;
  bool has_titles = false;  ///< True if there are rows above the header, or above the data.
};

/// Looks for a block of equally wide rows with numbers, and for the row of text above it.
/// Uses only the sheet and separator of `format`.
std::optional<TableShape> find_table_shape(const table::TableFile& file,
                                           const table::TableOptions& format);

/// Returns the lines of the header if it has groups of columns in one row and members in the next.
std::optional<table::LineRange> find_merged_header(const table::Table& table);

/// Returns true if every row has one more cell than the header.
bool has_extra_cell(const table::Table& table);

}  // namespace cohort::sensors

#include "sensors/import/header_shape.h"

#include <algorithm>
#include <map>
#include <string>
#include <vector>

namespace cohort::sensors {

namespace {

/// What the search needs to know of a row.
struct RowShape {
  std::int64_t line = 0;
  std::size_t width = 0;  ///< Number of cells up to the last one that is not empty.
  bool is_data = false;
  bool has_units = false;
};

RowShape shape_of(const table::Row& row) {
  RowShape shape{row.line, row.cells.size()};
  while (shape.width > 0 && row.text(shape.width - 1).empty()) --shape.width;
  shape.is_data = std::ranges::any_of(row.cells, is_plain_number) ||
                  std::ranges::any_of(row.cells, is_date_or_time);
  const auto units = std::ranges::count_if(row.cells, [](const table::InputCell& cell) {
    const std::string& text = cell.text;
    return !text.empty() &&
           (text.starts_with('[') || text.starts_with('(') || table::is_missing_value(text) ||
            (text.size() <= 6 && table::is_common_unit(text)));
  });
  shape.has_units = 2 * units >= row.filled_cells();
  return shape;
}

/// Returns the first rows of the first sheet, or of a text file with its most likely separator.
std::vector<RowShape> read_row_shapes(const table::TableFile& file,
                                      const table::TableOptions& format) {
  std::vector<RowShape> rows;
  bool is_first_attempt = true;
  table::TableOptions options{.sheet = format.sheet, .separator = format.separator};
  options.is_header = [&](const table::Row& row, const table::Row&) {
    if (!rows.empty() && row.line <= rows.back().line) is_first_attempt = false;
    if (is_first_attempt) rows.push_back(shape_of(row));
    return false;
  };
  static_cast<void>(table::Table::open(file, options));
  return rows;
}

/// Returns the index of the first row of data, or the number of rows.
std::size_t find_data_block(const std::vector<RowShape>& rows, std::size_t& width) {
  constexpr std::size_t kRowsChecked = 3;
  std::map<std::size_t, int> counts;
  int best = 0;
  for (const RowShape& row : rows) {
    if (!row.is_data || ++counts[row.width] < best) continue;
    best = counts[row.width];
    width = row.width;
  }
  for (std::size_t first = 0; first < rows.size(); ++first) {
    std::size_t end = first;
    while (end < rows.size() && rows[end].is_data) ++end;
    const bool is_block = end > first && (end == rows.size() || end - first >= kRowsChecked);
    if (is_block && rows[first].width == width) return first;
  }
  return rows.size();
}

}  // namespace

bool is_date_or_time(const table::InputCell& cell) {
  return table::parse_date_time(cell.text, table::DateOrder::kDayFirst) ||
         table::parse_date_time(cell.text, table::DateOrder::kMonthFirst);
}

bool is_plain_number(const table::InputCell& cell) {
  const table::NumberSyntax syntax = table::classify_number(cell.text);
  return syntax.shape != table::NumberShape::kNotANumber && syntax.unit.empty();
}

std::optional<TableShape> find_table_shape(const table::TableFile& file,
                                           const table::TableOptions& format) {
  const std::vector<RowShape> rows = read_row_shapes(file, format);
  std::size_t width = 0;
  const std::size_t first = find_data_block(rows, width);
  if (first == rows.size()) return std::nullopt;
  // The first rows of data may have empty cells at the end, or further ones.
  std::size_t above = first;
  while (above > 0 && rows[above - 1].is_data && 2 * rows[above - 1].width > width) --above;
  const std::int64_t data_line = rows[above].line;
  const bool has_titles = above > 0;
  const auto may_be_header = [&](std::size_t index) {
    return !rows[index].is_data && rows[index].width + 1 >= width && 2 * rows[index].width > width;
  };
  while (above > 1 && rows[above - 1].has_units && may_be_header(above - 2)) --above;
  if (above > 0 && may_be_header(above - 1))
    return TableShape{rows[above - 1].line, data_line, above > 1};
  return TableShape{0, data_line, has_titles};
}

std::optional<table::LineRange> find_merged_header(const table::Table& table) {
  const table::TableLayout& layout = table.layout();
  const table::Row& header = layout.header;
  if (!layout.unit_rows.empty() && layout.unit_rows.front().line == header.line + 1) {
    const table::Row& below = layout.unit_rows.front();
    for (std::size_t i = 1; i < table.columns().size(); ++i) {
      if (header.text(i).empty() && !header.text(i - 1).empty() && !below.text(i).empty() &&
          !below.text(i - 1).empty() && table.columns()[i].is_numeric())
        return table::LineRange{header.line, below.line};
    }
  }
  if (layout.title_rows.empty() || layout.title_rows.back().line != header.line - 1)
    return std::nullopt;
  // The row above must tell apart two columns with the same heading.
  const table::Row& above = layout.title_rows.back();
  std::map<std::string_view, std::string_view> groups;
  std::string_view group;
  for (std::size_t i = 0; i < header.cells.size(); ++i) {
    if (!above.text(i).empty()) group = above.text(i);
    if (group.empty() || header.text(i).empty()) continue;
    const auto [entry, is_new] = groups.emplace(header.text(i), group);
    if (!is_new && entry->second != group) return table::LineRange{above.line, header.line};
  }
  return std::nullopt;
}

bool has_extra_cell(const table::Table& table) {
  const table::TableLayout& layout = table.layout();
  if (table.columns().size() != layout.header.cells.size() + 1) return false;
  const table::InputColumn& last = table.columns().back();
  return 10 * (last.numbers.count + last.texts.count + last.dates.count) >= 9 * layout.data_rows;
}

}  // namespace cohort::sensors

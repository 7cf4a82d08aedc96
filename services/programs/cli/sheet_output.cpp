#include "services/programs/cli/sheet_output.h"

#include <fmt/format.h>

#include <algorithm>
#include <cctype>
#include <ranges>

#include "platform/config/files.h"

namespace cohort::cli {
namespace {

namespace shift = services::shift;

Table make_section_table(const shift::Sheet::Section& section) {
  std::vector<Table::Column> columns;
  for (std::string heading : section.headings) {
    for (char& letter : heading)
      letter = static_cast<char>(std::toupper(static_cast<unsigned char>(letter)));
    columns.push_back({std::move(heading)});
  }
  Table table(std::move(columns));
  for (const shift::Sheet::Row& row : section.rows) {
    std::vector<std::string> cells = row.cells;
    if (cells.back().empty()) table.row(cells);
    // Each line of a note gets its own row.
    for (const auto line : std::views::split(row.cells.back(), '\n')) {
      cells.back().assign(line.begin(), line.end());
      table.row(cells);
      std::ranges::fill(cells, std::string());
    }
  }
  return table;
}

}  // namespace

void print_sheet(const Context& context, const shift::Sheet& sheet) {
  context.line(harmless(sheet.title));
  context.line(harmless(sheet.interval));
  for (const std::string& warning : sheet.warnings) context.line(harmless(warning));
  context.line("");
  for (const auto& [label, value] : sheet.figures)
    context.line(harmless(fmt::format("{:18}{}", label, value)));
  for (const shift::Sheet::Section& section : sheet.sections) {
    context.line("");
    context.line(harmless(section.title));
    if (!section.rows.empty()) context.printer->table(make_section_table(section));
    if (!section.remark.empty()) context.line(harmless(section.remark));
  }
}

Result<void> save_sheet(const shift::Sheet& sheet, const std::string& path) {
  return config::write_file(path, shift::html_page(sheet));
}

}  // namespace cohort::cli

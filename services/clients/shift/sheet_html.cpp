#include <fmt/format.h>

#include <ranges>

#include "services/clients/html/escape.h"
#include "services/clients/shift/sheet.h"

namespace cohort::services::shift {

namespace {

constexpr const char* kPageStyle = R"(
@page { margin: 14mm }
body { font: 10pt/1.35 system-ui, sans-serif; color: #111; background: #fff; max-width: 62em; margin: 2em auto; padding: 0 1em }
h1 { font-size: 16pt; margin: 0 }
h3 { font-size: 11pt; margin: 1.2em 0 .2em; break-after: avoid }
p { margin: .3em 0 }
tr { break-inside: avoid }
th, .label { color: #555; font-weight: normal }
.cell, .text { border-bottom: 1px solid #ccc; padding: 2px 14px 2px 0 }
.cell { white-space: pre }
.text { overflow-wrap: anywhere }
.label { padding-top: 1em }
.value { font-size: 15pt; font-weight: bold }
svg { width: 100%; max-width: 52em; height: auto; margin-top: 1em } svg text { font-size: 12px }
.c0 { fill: #3567ab } .c1 { fill: #d98324 }
@media print { body { margin: 0; padding: 0; font-size: 9pt } }
)";

std::string escape_lines(std::string_view text) {
  std::string result;
  for (const auto line : std::views::split(text, '\n')) {
    if (!result.empty()) result += "<br>";
    result += html::escape(std::string_view(line.begin(), line.end()));
  }
  return result;
}

std::string html_table(const Sheet::Section& section) {
  // The last column holds free text, so it wraps and takes the remaining width.
  const auto layout = [&section](std::size_t column) {
    return column + 1 == section.headings.size() ? "class='text' width='100%'" : "class='cell'";
  };
  std::string table = "<table width='100%' style='border-collapse: collapse'><tr>";
  for (std::size_t i = 0; i < section.headings.size(); ++i) {
    table +=
        fmt::format("<th align='left' {}>{}</th>", layout(i), html::escape(section.headings[i]));
  }
  for (const Sheet::Row& row : section.rows) {
    table += "</tr>\n<tr>";
    for (std::size_t i = 0; i < row.cells.size(); ++i) {
      const std::string text = escape_lines(row.cells[i]);
      table += fmt::format("<td valign='top' {}>{}</td>", layout(i),
                           row.is_open ? "<b>" + text + "</b>" : text);
    }
  }
  return table + "</tr></table>\n";
}

}  // namespace

std::string html_body(const Sheet& sheet) {
  std::string body = "<p>" + html::escape(sheet.interval) + "</p>\n";
  for (const std::string& warning : sheet.warnings) {
    body += "<p><b>" + html::escape(warning) + "</b></p>\n";
  }
  std::string labels;
  std::string values;
  for (const auto& [label, value] : sheet.figures) {
    labels += "<td class='label'>" + html::escape(label) + "</td>";
    values += "<td class='value'>" + html::escape(value) + "</td>";
  }
  // At 100 %, Qt can make this table one pixel wider than the view, which adds a scroll bar.
  body += fmt::format("<table width='99%' cellspacing='0'><tr>{}</tr>\n<tr>{}</tr></table>\n",
                      labels, values);
  for (const Sheet::Section& section : sheet.sections) {
    body += "<h3>" + html::escape(section.title) + "</h3>\n";
    if (!section.rows.empty()) body += html_table(section);
    if (!section.remark.empty()) body += "<p>" + html::escape(section.remark) + "</p>\n";
    body += section.svg;
  }
  return body;
}

std::string html_page(const Sheet& sheet) {
  return fmt::format(
      "<!DOCTYPE html>\n<html lang='en'><head><meta charset='utf-8'><title>{0}</title>\n"
      "<style>{1}</style></head>\n<body><h1>{0}</h1>\n{2}</body></html>\n",
      html::escape(sheet.title), kPageStyle, html_body(sheet));
}

}  // namespace cohort::services::shift

#include "sensors/table/column.h"

#include "sensors/table/cell.h"

namespace cohort::table {

bool is_common_unit(std::string_view text) {
  for (const std::string_view symbol :
       {"%", "\u00b0", "\u00ba", "\u2103", "\u00b5", "\u03bc", "\u03a9"}) {
    if (text.contains(symbol)) return true;
  }
  const auto is_base = [](std::string_view unit) {
    return is_one_of(
        unit, {"V",  "A",   "W",   "Wh",   "J",   "N",   "K",   "C",   "F",    "Pa",  "bar", "Torr",
               "Hz", "Ohm", "m",   "m3",   "g",   "l",   "L",   "s",   "sec",  "min", "h",   "hr",
               "d",  "psi", "rpm", "sccm", "slm", "ppm", "ppb", "lux", "degC", "degF"});
  };
  const std::string_view numerator = text.substr(0, text.find('/'));
  return is_base(numerator) ||
         (numerator.find_first_of("numchkMG") == 0 && is_base(numerator.substr(1)));
}

namespace {

Heading parse_heading(std::string_view text) {
  const std::size_t open = text.ends_with(']')   ? text.rfind('[')
                           : text.ends_with(')') ? text.rfind('(')
                                                 : 0;
  bool has_logger_note = false;
  if (open != std::string_view::npos && open > 0) {
    const std::string_view inside = trimmed(text.substr(open + 1, text.size() - open - 2));
    // "Ratio [1]" is dimensionless, but "TC[1]" and "TC (1)" are indexed.
    const bool is_index = !inside.empty() &&
                          inside.find_first_not_of("0123456789,") == std::string_view::npos &&
                          !text.ends_with(" [1]");
    if (is_index) return {std::string(text), {}};
    text = trimmed(text.substr(0, open));
    // HOBO loggers put their serial number, or nothing, in the brackets.
    has_logger_note = inside.empty() || inside.contains("S/N:") || inside.starts_with("LBL:");
    if (!has_logger_note) return {std::string(text), std::string(inside)};
  }
  for (const std::string_view separator : {", ", " / "}) {
    const std::size_t at = text.rfind(separator);
    if (at == std::string_view::npos || at == 0) continue;
    const std::string_view unit = trimmed(text.substr(at + separator.size()));
    if (has_logger_note || is_common_unit(unit) || parse_utc_offset(unit)) {
      return {std::string(trimmed(text.substr(0, at))), std::string(unit)};
    }
  }
  return {std::string(text), {}};
}

}  // namespace

Heading split_heading(std::string_view text, std::string_view unit_cell) {
  std::string line(trimmed(text));
  std::ranges::replace(line, '\n', ' ');  // Headings in spreadsheets are often wrapped.
  Heading heading = parse_heading(line);
  const bool is_bracketed = (unit_cell.starts_with('[') && unit_cell.ends_with(']')) ||
                            (unit_cell.starts_with('(') && unit_cell.ends_with(')'));
  if (is_bracketed) unit_cell = trimmed(unit_cell.substr(1, unit_cell.size() - 2));
  // Nanoamperes would otherwise match the marker NA.
  if ((is_missing_value(unit_cell) && unit_cell != "nA") || unit_cell == heading.unit)
    return heading;
  if (heading.unit.empty()) return {heading.name, std::string(unit_cell)};
  if (line.ends_with(']') || is_common_unit(heading.unit) || parse_utc_offset(heading.unit)) {
    if (is_common_unit(unit_cell)) heading.unit = unit_cell;
    return heading;
  }
  return {line, std::string(unit_cell)};  // The brackets hold a qualifier, as in "Temp (top)".
}

}  // namespace cohort::table

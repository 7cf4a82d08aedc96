#include "services/planning/simulation/sheets/sheet.h"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>

namespace cohort::services::simulation {
namespace {

/// Detects formula errors such as "#DIV/0!", which must not be treated as empty cells.
bool is_failed_formula(std::string_view cell) {
  return cell.starts_with('#') && table::is_missing_value(cell);
}

bool has_heading(const table::Row& row, const SheetColumn& column) {
  return std::ranges::any_of(row.cells, [&column](const table::InputCell& cell) {
    return match_heading(table::split_heading(cell.text), column).has_value();
  });
}

/// Returns the required columns that have no heading in `row`.
std::vector<std::string_view> missing_columns(const table::Row& row, const SheetSchema& schema) {
  std::vector<std::string_view> missing;
  for (const auto& names : schema.required) {
    const auto is_present = [&](const SheetColumn& column) {
      return std::ranges::find(names, column.name) != names.end() && has_heading(row, column);
    };
    if (std::ranges::none_of(schema.columns, is_present)) missing.push_back(names.front());
  }
  return missing;
}

/// Logs what is missing from the first row that has some of the required headings.
void explain_missing_header(const SheetSource& source, const SheetSchema& schema, InputLog& log) {
  const auto is_partial = [&schema](const table::Row& row, const table::Row&) {
    return row.filled_cells() > 1 && missing_columns(row, schema).size() < schema.required.size();
  };
  const auto input =
      table::Table::open(*source.file, {.sheet = source.sheet, .is_header = is_partial});
  if (!input) return;
  const table::Row& header = input->layout().header;
  for (const std::string_view name : missing_columns(header, schema)) {
    log.error(
        fmt::format("{}:{}: the column '{}' is missing; add it or rename a heading (see "
                    "docs/formats/simulation.md)",
                    input->name(), header.line, name));
  }
}

/// Recognizes a row such as "", "-", "min", "%". Every data row has a number.
bool is_unit_row(const table::Row& row) {
  const auto is_unit = [](const table::InputCell& cell) {
    return !parse_unit(cell.text).is_empty();
  };
  return std::ranges::all_of(row.cells, [&](const table::InputCell& cell) {
    return table::is_missing_value(cell.text) ||
           table::is_one_of(table::lowercase(cell.text), {"#", "count", "tools", "name", "text"}) ||
           (is_unit(cell) && parse_unit(cell.text).other_words.empty());
  });
}

table::TableOptions sheet_format(const SheetSource& source, const SheetSchema& schema) {
  return {
      .sheet = source.sheet,
      .decimal_mark = source.decimal_mark,
      .is_header = [&schema](const table::Row& row,
                             const table::Row&) { return missing_columns(row, schema).empty(); },
      .is_unit_row = is_unit_row};
}

std::string list_required(const SheetSchema& schema) {
  std::string text;
  for (const auto& names : schema.required) {
    text += fmt::format("{}'{}'", text.empty() ? "" : ", ", fmt::join(names, "' or '"));
  }
  return text;
}

bool lacks_time_unit(const SheetUnit& unit, ColumnKind kind) {
  using enum ColumnKind;
  if (kind == kName || kind == kNumber || kind == kBatchSize || kind == kShare) return false;
  return unit.time == 0 && !(kind == kInterval && unit.has_wafers());
}

/// Checks the unit that follows the number in a cell.
bool is_valid_cell_unit(std::string_view text, std::string_view column, ColumnKind kind) {
  using enum ColumnKind;
  if (text.empty()) return true;
  const SheetUnit unit = parse_unit(text);
  // A plain number may repeat the start of its column's name: "2 tools", "16 h".
  if (kind == kNumber) return column.starts_with(table::lowercase(text));
  if (unit.is_empty() || !unit.other_words.empty() || unit.is_percent != (kind == kShare))
    return false;
  if (kind == kShare || kind == kBatchSize) return unit.time == 0;
  if (kind == kRate) return true;
  if (kind == kInterval && unit.has_wafers()) return unit.time == 0;
  return unit.time != 0 && !unit.is_rate && !(kind == kDuration && unit.has_wafers());
}

/// Parses "36:05:30", the form of a workbook's duration cells, into seconds. Two fields are not
/// accepted, because they could be hours and minutes or minutes and seconds.
std::optional<double> parse_elapsed_seconds(std::string_view text) {
  const std::size_t colon = text.find(':');
  if (std::ranges::count(text, ':') != 2 || !table::is_digit(text.front()) ||
      text.find_first_not_of("0123456789:.") != std::string_view::npos)
    return std::nullopt;
  const auto hours = table::parse_integer(text.substr(0, colon), table::DecimalMark::kPoint);
  const auto rest =
      table::parse_date_time(fmt::format("00{}", text.substr(colon)), table::DateOrder::kYearFirst);
  if (!hours || !rest) return std::nullopt;
  return 3'600 * static_cast<double>(hours->value) + static_cast<double>(rest->local_ns()) / 1e9;
}

}  // namespace

// ---- columns

Sheet::Sheet(const SheetSource& source, const SheetSchema& schema, InputLog& log)
    : table_(source.file, sheet_format(source, schema), list_required(schema), log) {
  if (!table_.is_open()) {
    if (source.file) explain_missing_header(source, schema, log);
    return;
  }
  const table::Table& input = table_.source();
  table::ColumnUsage usage;
  for (std::size_t at = 0; at < input.columns().size(); ++at) match_column(at, schema, usage);
  const table::ReadReport report = usage.report(input);
  for (const std::string& line : report.lines) log.note(line);
  for (const std::string& warning : report.warnings) log.warn(warning);
  if (const auto& others = input.layout().other_sheets; !others.empty()) {
    log.note(fmt::format("  sheets not used: {}", fmt::join(others, ", ")));
  }
  for (const auto& names : schema.required) {
    if (std::ranges::any_of(names, [this](std::string_view name) { return has_column(name); }))
      continue;
    log.error(
        fmt::format("{}: the unit row has an invalid unit for '{}'", input.name(), names.front()));
    return;
  }
  for (const table::Row& row : table_.rows()) rows_.emplace_back(*this, row);
  if (rows_.empty()) log.error(input.name() + ": no data rows below the header");
}

void Sheet::match_column(std::size_t index, const SheetSchema& schema, table::ColumnUsage& usage) {
  const table::InputColumn& column = table_.source().columns()[index];
  std::string advice;
  for (const SheetColumn& known : schema.columns) {
    const auto unit = match_heading({column.name, column.unit}, known);
    if (!unit) continue;
    const SheetColumn& preferred =
        *std::ranges::find(schema.columns, known.name, &SheetColumn::name);
    if (&preferred != &known && has_heading(table_.source().layout().header, preferred)) {
      if (advice.empty()) advice = fmt::format("another column is read as '{}'", known.name);
      continue;
    }
    if (table_.bind(known.name, index)) return use_column(index, known, *unit, usage);
    advice = fmt::format("column {} is already read as '{}', so remove or rename one of them",
                         table::column_letters(*table_.find(known.name)), known.name);
  }
  const std::string name = table::lowercase(column.name);
  if (table::is_one_of(name, {"price", "cost", "comment", "comments", "note", "notes"}))
    return usage.ignore(index, "no effect on the model");
  if (advice.empty() && (column.is_numeric() || suggests_capacity_data(column.heading))) {
    advice = "its heading or unit is unknown (see docs/formats/simulation.md)";
  }
  if (!advice.empty() && !column.is_empty()) usage.warn(index, advice);
}

void Sheet::use_column(std::size_t index, const SheetColumn& known, const SheetUnit& unit,
                       table::ColumnUsage& usage) {
  const table::Table& input = table_.source();
  const table::InputColumn& column = input.columns()[index];
  const std::string place = input.location(input.layout().header.line, index);
  const bool has_cell_units = known.kind != ColumnKind::kName && column.cell_units.count > 0;
  const bool lacks_unit =
      lacks_time_unit(unit, known.kind) && !has_cell_units && column.numbers.count > 0;
  formats_[known.name] = {.kind = known.kind, .unit = unit, .lacks_unit = lacks_unit};
  if (lacks_unit) {
    const std::string example = known.kind == ColumnKind::kRate
                                    ? (unit.has_wafers() ? "wafers/week" : "lots/week")
                                    : (unit.has_wafers() ? "min/wafer" : "min");
    table_.log().error(
        fmt::format("{}: '{}' has no unit of time; write '{} ({})', or use s, h or d", place,
                    column.heading, column.name, example));
  } else if (known.kind != ColumnKind::kName && !unit.other_words.empty()) {
    table_.log().warn(fmt::format("{}: '{}' in the heading '{}' is not a known unit and is ignored",
                                  place, unit.other_words, column.heading));
  }
  std::string described = describe_unit(unit, known.kind);
  if (has_cell_units) {
    described = column.cell_units.count == column.numbers.count || described.empty()
                    ? "each cell's unit"
                    : described + " or the cell's unit";
  }
  usage.use(index, std::string(known.name), described);
}

// ---- cells

SheetRow::SheetRow(const Sheet& sheet, const table::Row& row)
    : ModelRow(sheet.table_, row), sheet_(&sheet) {}

bool SheetRow::has(std::string_view column) const {
  return !table::is_missing_value(text(column)) || is_failed_formula(text(column));
}

SheetUnit SheetRow::unit(std::string_view column) const {
  if (!has(column)) return {};
  const Sheet::Format& format = sheet_->formats_.at(column);
  const SheetUnit own = parse_unit(quantity(column).value_or(table::Quantity()).unit);
  // An interval is either a time or a wafer count, so the two units cannot be combined.
  return own.or_else(format.kind == ColumnKind::kInterval && !own.is_empty() ? own : format.unit);
}

std::optional<double> SheetRow::value(std::string_view column) const {
  if (!has(column) || sheet_->formats_.at(column).lacks_unit) return std::nullopt;
  const ColumnKind kind = sheet_->formats_.at(column).kind;
  const std::string cell = table::excerpt(text(column));
  const auto parsed = quantity(column);
  if (is_failed_formula(cell)) {
    fault(column, fmt::format("'{}': the spreadsheet's formula failed", cell));
  } else if (!parsed) {
    fault(column, parsed.error().text);
  } else if (!is_valid_cell_unit(parsed->unit, column, kind)) {
    fault(column, fmt::format("'{}' has a unit that is not valid in this column", cell));
  } else if (parsed->value != 0 && lacks_time_unit(unit(column), kind)) {
    fault(column,
          fmt::format("'{}' has no unit of time; add one to the cell or the heading", cell));
  } else {
    return parsed->value;
  }
  return std::nullopt;
}

std::optional<double> SheetRow::number(std::string_view column, double min, double max) const {
  const std::optional<double> parsed = value(column);
  if (!parsed || (*parsed >= min && *parsed <= max)) return parsed;
  fault(column, fmt::format("'{}' must be between {} and {}", text(column), min, max));
  return std::nullopt;
}

std::optional<std::int64_t> SheetRow::integer(std::string_view column, std::int64_t min,
                                              std::int64_t max) const {
  const auto parsed = number(column, static_cast<double>(min), static_cast<double>(max));
  if (!parsed) return std::nullopt;
  if (*parsed == std::floor(*parsed)) return static_cast<std::int64_t>(*parsed);
  fault(column, fmt::format("'{}' is not a whole number", text(column)));
  return std::nullopt;
}

std::optional<Ms> SheetRow::duration(std::string_view column, Ms max) const {
  const std::optional<double> seconds = parse_elapsed_seconds(text(column));
  const std::optional<double> parsed = seconds ? seconds : value(column);
  if (!parsed) return std::nullopt;
  const double length = *parsed * static_cast<double>(seconds ? 1'000 : unit(column).time);
  if (length >= 0 && length <= static_cast<double>(max)) return std::llround(length);
  fault(column, fmt::format("'{}' must be between 0 and {} hours", text(column), max / kHour));
  return std::nullopt;
}

std::optional<std::uint32_t> SheetRow::share(std::string_view column) const {
  const std::optional<double> parsed = value(column);
  if (!parsed) return std::nullopt;
  const double max = unit(column).is_percent ? 100 : 1;
  if (*parsed >= 0 && *parsed <= max)
    return static_cast<std::uint32_t>(std::lround(*parsed / max * kWhole));
  fault(
      column,
      fmt::format("'{}' must be between 0 and {}{}", text(column), max,
                  max == 1 ? "; write percentages with a % sign in the cell or the heading" : ""));
  return std::nullopt;
}

std::optional<std::uint32_t> SheetRow::large_share(std::string_view column) const {
  const std::optional<std::uint32_t> parsed = share(column);
  if (parsed && *parsed <= kWhole / 100) {
    warn(column, fmt::format("'{}' is read as only {} %; check the value and its unit",
                             text(column), 100.0 * *parsed / kWhole));
  }
  return parsed;
}

}  // namespace cohort::services::simulation

#include "services/planning/plant_sheets/flow_sheet.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <cmath>
#include <iterator>

#include "services/planning/plant_sheets/column_inference.h"
#include "services/planning/plant_sheets/durations.h"
#include "services/planning/plant_sheets/names.h"
#include "services/planning/plant_sheets/recipes.h"
#include "services/planning/plant_sheets/romanize.h"
#include "services/planning/plant_sheets/spec_text.h"
#include "services/planning/plant_sheets/spec_words.h"

namespace cohort::services::sheets {
namespace {

constexpr double kMaxMinutes = 7 * 24 * 60;

bool is_formula_error(std::string_view text) {
  return text.starts_with('#') && table::is_missing_value(text);
}

bool is_plant_name(Column column) {
  using enum Column;
  return std::ranges::count(
             std::array{kRoute, kOp, kTool, kRecipe, kMaxWaitSince, kGroup, kProduct}, column) > 0;
}

bool is_limit_cell(Column column) {
  return (column >= Column::kUnit && column <= Column::kSites) ||
         (is_duration(column) && column != Column::kTime);
}

}  // namespace

FlowSheet::FlowSheet(table::Table input, const ColumnChoice& choice, SheetKind kind,
                     std::string title, const Settings& settings, ConversionLog& log)
    : table_(std::move(input)),
      columns_(choice.columns),
      inferred_(choice.inferred),
      kind_(kind),
      title_(std::move(title)),
      settings_(&settings),
      log_(&log) {
  if (table_.layout().data_rows > kMaxRows) {
    log.error(fmt::format("{}: a sheet can have at most {} rows", name(), kMaxRows));
  } else {
    read_rows(choice.subheading_line);
  }
  report_columns(choice);
}

void FlowSheet::read_rows(std::int64_t subheading_line) {
  std::size_t bytes = 0;
  while (true) {
    table::Row row;  // A reused row would keep the original text of a transliterated cell.
    const auto read = table_.next(row);
    if (read && !*read) return;
    if (!read) {
      log_->error(fmt::format("{}:{}: {}", name(), row.line, read.error().text));
      continue;
    }
    if (row.line == subheading_line) continue;
    for (const table::InputCell& each : row.cells) bytes += each.text.size();
    if (bytes > kMaxTextBytes) {
      rows_.clear();
      return log_->error(
          fmt::format("{}: a sheet can have at most {} MiB of text", name(), kMaxTextBytes >> 20U));
    }
    // An unquoted separator shifts all later cells of its row.
    for (std::size_t i = header().cells.size(); i < row.cells.size(); ++i) {
      if (is_blank_cell(row.text(i)) || table_.layout().separator == 0) continue;
      log_->error(
          fmt::format("{}: the row has more cells than the header; put quotes around text that "
                      "contains '{}', or give the column a heading",
                      table_.location(row.line, i), table_.layout().separator));
      break;
    }
    for (const auto& [column, used] : columns_) {
      if (column == Column::kUnused || !is_formula_error(row.text(used.front()))) continue;
      error(row, column, fmt::format("the spreadsheet's formula failed: {}", cell(row, column)));
    }
    read_as_displayed(row);
    rows_.push_back(std::move(row));
  }
}

void FlowSheet::read_as_displayed(table::Row& row) {
  for (const auto& [column, used] : columns_) {
    const bool is_id =
        is_plant_name(column) || column == Column::kMask || column == Column::kMaterial;
    for (const std::size_t index : used) {
      if (column == Column::kUnused || is_blank_cell(row.text(index))) continue;
      table::InputCell& cell = row.cells[index];
      // Release 0.4 used the stored value, which is certainly wrong only if it is struck out.
      const bool is_refused = settings_->is_release4_plant
                                  ? cell.appearance == table::Appearance::kStruckOut
                                  : cell.is_doubtful();
      if (is_refused && (is_id || is_limit_cell(column))) {
        log_->error(
            fmt::format("{}: {}", table_.location(row.line, index), describe_appearance(cell)));
      } else if (cell.appearance == table::Appearance::kRounded ||
                 cell.appearance == table::Appearance::kFormatted) {
        log_->warn(
            fmt::format("{}: {}", table_.location(row.line, index), describe_appearance(cell)));
      }
      if (is_id) cell.text = cell.as_id();
      if (is_plant_name(column)) romanize_name(row, column, cell);
    }
  }
  for (table::CoveredCell& covered : row.covered) {
    // The row above has the merged cell in its final spelling.
    if (!covered.above.text.empty() && !rows_.empty()) {
      const table::Row& above = rows_.back();
      const auto same =
          std::ranges::find(above.covered, covered.column, &table::CoveredCell::column);
      if (!above.text(covered.column).empty()) {
        covered.above = above.cells[covered.column];
      } else if (same != above.covered.end()) {
        covered.above = same->above;
      }
    } else if (indexes(Column::kUsl) == std::vector{covered.column} &&
               std::ranges::any_of(cell(row, Column::kLsl), table::is_digit)) {
      error(row, Column::kLsl,
            "the cell is merged with that of the upper limit; give each limit its own cell");
    }
  }
}

void FlowSheet::romanize_name(const table::Row& row, Column column, table::InputCell& cell) {
  std::string latin = romanize(cell.text);
  const auto is_kept = [this](const std::string& part) {
    const std::set<std::string>& names = settings_->release4_names;
    const auto is_known = [&names](const std::string& text) {
      return names.contains(to_valid_name(text, NameStyle::kTool)) ||
             names.contains(to_valid_name(text, NameStyle::kLabel));
    };
    return is_known(part) && !is_known(romanize(part));
  };
  if (latin == cell.text || is_kept(cell.text) ||
      std::ranges::any_of(split_cell(cell.text, {",", "/"}), is_kept))
    return;
  const auto [known, is_new] =
      romanized_.try_emplace(std::pair(column, spelling_key(latin)), cell.text);
  if (is_new) {
    log_->note(fmt::format("{}: '{}' is spelled {}", location(row, column),
                           table::excerpt(cell.text), table::excerpt(latin)));
  } else if (compact(known->second) != compact(cell.text)) {
    error(row, column,
          fmt::format("'{}' and '{}' would both be spelled {}; change one of them",
                      table::excerpt(known->second), table::excerpt(cell.text),
                      table::excerpt(latin)));
  }
  cell.displayed = std::exchange(cell.text, std::move(latin));
}

/// Returns the meaning that the cells of an unused column suggest.
std::string FlowSheet::suggest_column(std::size_t index) const {
  using enum Column;
  std::vector<table::Row> filled;
  std::ranges::copy_if(rows_, std::back_inserter(filled), [&](const table::Row& row) {
    return row.filled_cells() > 1 && !cell_at(row, index).empty();
  });
  const auto has_limits = [index](const table::Row& row) {
    return looks_like_limits(row.text(index));
  };
  const auto is_measured = [this](const table::Row& row) { return !cell(row, kParameter).empty(); };
  if (std::ranges::any_of(filled, has_limits) && has_content(filled, index, Content::kLimits)) {
    return "Spec";
  }
  const bool lacks_limits = !has(kSpec) && !has(kTolerance) && !(has(kLsl) && has(kUsl));
  if (lacks_limits && !filled.empty() && std::ranges::all_of(filled, is_measured) &&
      has_content(filled, index, Content::kNumbers)) {
    return has(kLsl) ? "USL" : "LSL";
  }
  if (!has(kTime) && kind_ == SheetKind::kRoutes &&
      minutes_per_unit(table_.columns()[index].unit)) {
    return "Time";
  }
  return kind_ == SheetKind::kRoutes ? "Instructions" : "COLUMN";
}

/// Returns a heading as it can be typed between single quotes in --column.
std::string FlowSheet::option_heading(std::size_t index) const {
  constexpr std::size_t kMaxBytes = 400;
  std::string heading = single_line(header().text(index));
  std::erase(heading, '\'');
  return heading.size() > kMaxBytes ? table::excerpt(heading) : heading;
}

void FlowSheet::report_unknown_column(std::size_t index, table::ColumnUsage& usage) {
  const std::string heading = option_heading(index);
  const std::string meaning = suggest_column(index);
  const bool can_show = kind_ == SheetKind::kRoutes && !settings_->is_release4_plant;
  const std::string advice =
      heading.empty()
          ? "give it a heading"
          : fmt::format(
                "use it with --column '{0}.{1}={2}'{3}, or {4} it with --column '{0}.{5}={2}'",
                name_of(kind_), meaning, heading,
                meaning == "LSL" ? " (or USL, Target or Sites)" : "",
                can_show ? "only show" : "skip", can_show ? "Instructions" : "Unused");
  const std::string place = table_.location(header().line, index);
  const bool has_limits = table::is_one_of(meaning, {"Spec", "LSL", "USL"});
  // Ranges are often process settings. Beside other limits, they are more likely limits too.
  if (has_limits && (!can_show || meaning != "Spec" || has(Column::kSpec))) {
    usage.ignore(index, "");
    return log_->error(fmt::format("{}: column '{}' seems to hold limits, but is not used; {}",
                                   place, heading, advice));
  }
  if (!can_show) return usage.warn(index, advice);
  unknown_columns_.push_back(index);
  usage.use(index, "shown to the operator");
  if (heading.empty()) {
    log_->warn(place + ": the column is only shown to the operator; give it a heading");
  }
}

void FlowSheet::report_shown_columns() const {
  constexpr std::size_t kMaxListed = 30;
  std::vector<std::string> headings;
  std::string option;
  for (const std::size_t index : unknown_columns_) {
    const std::string heading = option_heading(index);
    if (heading.empty()) continue;
    headings.push_back("'" + heading + "'");
    if (headings.size() > kMaxListed) continue;
    option += (option.empty() ? "Instructions=" : ",Instructions=") + heading;
  }
  if (headings.empty()) return;
  const bool is_one = headings.size() == 1;
  log_->warn(fmt::format(
      "{}:{}: {} {} {} not understood, so {} only shown to the operator; confirm this with "
      "--column "
      "'routes.{}', or replace Instructions with a meaning such as Op, Title, Module, Time, "
      "Parameter, Spec or Unused",
      name(), header().line, is_one ? "column" : "columns", format_some(headings, kMaxListed),
      is_one ? "is" : "are", is_one ? "it is" : "they are", option));
}

void FlowSheet::report_unchecked_limits() const {
  using enum Column;
  std::map<std::size_t, Column> texts;
  for (const Column column : {kOp, kModule, kTool, kRecipe, kTitle, kInstructions, kMaterial}) {
    for (const std::size_t index : indexes(column)) texts.emplace(index, column);
  }
  for (const std::size_t index : unknown_columns_) texts.emplace(index, kInstructions);
  for (const auto& [index, column] : texts) {
    const table::Row* first = nullptr;
    std::vector<std::string> others;
    for (const table::Row& row : rows_) {
      const std::string_view text = row.text(index);
      if (!mentions_limit(text) && (is_used(index) || !looks_like_limits(text))) continue;
      if (first != nullptr) others.push_back(std::to_string(row.line));
      if (first == nullptr) first = &row;
    }
    if (first == nullptr) continue;
    std::string message =
        describe_unchecked_limit(table_.location(first->line, index), first->text(index), others);
    if (const std::string heading = option_heading(index);
        column == kInstructions && !heading.empty()) {
      message +=
          fmt::format(". To only show the column, add --column 'routes.Instructions={}'", heading);
      if (!has(kSpec))
        message += fmt::format("; to check it, add --column 'routes.Spec={}'", heading);
    }
    if (is_mapped(kInstructions, index) || settings_->is_release4_plant) {
      log_->note(std::move(message));
    } else {
      log_->warn(std::move(message));
    }
  }
}

/// Full rows above the header suggest that a row of data was taken for the header.
void FlowSheet::report_rows_above_header() const {
  static constexpr std::ptrdiff_t kMinCells = 3;
  const auto count =
      std::ranges::count_if(table_.layout().title_rows, [this](const table::Row& row) {
        return row.filled_cells() >= std::max(kMinCells, header().filled_cells());
      });
  if (count == 0) return;
  std::string text = fmt::format(
      "{0}:{1}: this row is read as the header, so the full rows above it ({2}) are not used; if "
      "the header is above, add --column '{3}=HEADING' (or --default {3}=NAME if it has no such "
      "column), and otherwise delete those rows",
      name(), header().line, count,
      option_name(kind_ == SheetKind::kMeasurements ? Column::kParameter : Column::kTool));
  if (count > 1 && !inferred_.empty() && !settings_->is_release4_plant)
    return log_->error(std::move(text));
  log_->warn(std::move(text));
}

void FlowSheet::report_columns(const ColumnChoice& choice) {
  table::ColumnUsage usage;
  const bool matters = kind_ == SheetKind::kRoutes || kind_ == SheetKind::kMeasurements;
  std::set<std::size_t> assigned;
  for (const auto& [column, used] : columns_) assigned.insert(used.begin(), used.end());
  for (std::size_t i = 0; i < table_.columns().size(); ++i) {
    const table::InputColumn& column = table_.columns()[i];
    if (column.is_empty() || assigned.contains(i)) continue;
    const std::string heading = table::excerpt(column.heading);
    if (matters) {
      report_unknown_column(i, usage);
    } else if (kind_ == SheetKind::kTools && column.is_numeric() && !has(Column::kMaxLots)) {
      usage.warn(i, fmt::format("if it is the number of lots per batch, add --column "
                                "'tools.MaxLots={}'",
                                heading));
    } else {
      usage.ignore(i, "");
    }
  }
  for (const auto& [column, used] : columns_) {
    for (const std::size_t index : used) {
      if (column == Column::kUnused) {
        usage.ignore(index, "--column");
      } else if (column == Column::kSequence && used == indexes(Column::kOp)) {
        usage.use(index, "Op and Sequence");
      } else {
        const bool is_inferred = choice.inferred.contains(index);
        usage.use(index, fmt::format("{}{}", name_of(column), is_inferred ? " (inferred)" : ""),
                  is_duration(column) ? time_unit(column) : "");
        if (!is_inferred || table_.columns()[index].is_empty()) continue;
        log_->infer(
            fmt::format("'{}' as {}", table::excerpt(header().text(index)), name_of(column)));
      }
    }
  }
  table::ReadReport report = usage.report(table_);
  report_shown_columns();
  report_rows_above_header();
  report.lines.front() += fmt::format("; read as {}", name_of(kind_));
  if (choice.subheading_line != 0) {
    report.lines.push_back(fmt::format("  line {}: further headings", choice.subheading_line));
  }
  for (std::string& line : report.lines) log_->note(std::move(line));
  for (std::string& warning : report.warnings) log_->warn(std::move(warning));
}

const table::Row* FlowSheet::first_table_title() const {
  const table::TableLayout& layout = table_.layout();
  if (layout.repeated_headers == 0 || layout.title_rows.empty()) return nullptr;
  // A title that recurs is that of a printed page, and is not among the rows.
  const bool has_other_titles =
      std::ranges::count(rows_, 1, &table::Row::filled_cells) >= layout.repeated_headers;
  return has_other_titles && layout.title_rows.back().filled_cells() == 1
             ? &layout.title_rows.back()
             : nullptr;
}

bool FlowSheet::has(Column column) const {
  return columns_.contains(column) || find_setting(settings_->defaults, kind_, column) != nullptr;
}

bool FlowSheet::is_mapped(Column column, std::size_t index) const {
  return std::ranges::any_of(settings_->columns, [&](const Setting& setting) {
    return setting.kind == kind_ && setting.column == column &&
           names_heading(setting, header().text(index));
  });
}

bool FlowSheet::is_used(std::size_t index) const {
  return std::ranges::any_of(columns_, [index](const auto& entry) {
    return entry.first != Column::kUnused && std::ranges::count(entry.second, index) > 0;
  });
}

std::vector<std::size_t> FlowSheet::indexes(Column column) const {
  const auto found = columns_.find(column);
  return found == columns_.end() ? std::vector<std::size_t>() : found->second;
}

std::string FlowSheet::heading_unit(Column column) const {
  const auto found = columns_.find(column);
  if (found == columns_.end()) return {};
  const std::string& unit = table_.columns()[found->second.front()].unit;
  // The brackets of "Spec (max)" or "Limits (LSL-USL)" hold no unit.
  const bool is_qualifier =
      table::is_one_of(compact(unit), {"max", "lower", "upper", "target", "nominal", "spec", "lsl",
                                       "usl", "minmax", "lslusl"}) ||
      (column == Column::kLsl && compact(header().text(found->second.front())) == "specmin");
  const bool is_remark =
      column == Column::kSpec && !settings_->is_release4_plant && !is_physical_unit(unit);
  return is_qualifier || is_remark ? "" : unit;
}

std::string FlowSheet::time_unit(Column column) const {
  if (const Setting* const given = find_setting(settings_->units, kind_, column)) {
    return given->value;
  }
  const auto found = columns_.find(column);
  if (found == columns_.end()) return {};
  const table::InputColumn& input = table_.columns()[found->second.front()];
  return input.unit.empty() ? trailing_time_unit(input.name) : input.unit;
}

std::string FlowSheet::unit_below_heading(std::size_t index) const {
  const table::InputColumn& column = table_.columns()[index];
  return table::split_heading(column.heading).unit == column.unit ? "" : column.unit;
}

std::string_view FlowSheet::cell_at(const table::Row& row, std::size_t index) const {
  return is_blank_cell(row.text(index)) ? std::string_view() : row.text(index);
}

std::string_view FlowSheet::cell(const table::Row& row, Column column) const {
  const auto found = columns_.find(column);
  return found == columns_.end() ? std::string_view() : cell_at(row, found->second.front());
}

std::string_view FlowSheet::original(const table::Row& row, Column column) const {
  if (cell(row, column).empty()) return {};
  const table::InputCell& input = row.cells[columns_.at(column).front()];
  return input.displayed.empty() ? input.text : input.displayed;
}

std::string_view FlowSheet::text(const table::Row& row, Column column) const {
  const std::string_view written = cell(row, column);
  const Setting* const fallback = find_setting(settings_->defaults, kind_, column);
  return written.empty() && fallback != nullptr ? std::string_view(fallback->value) : written;
}

void FlowSheet::fill_down(table::Row& row, const table::Row& above) const {
  for (const std::size_t index : unknown_columns_) row.unmerge(index);
  for (const auto& [column, used] : columns_) {
    const bool fills = find_setting(settings_->fill_down, kind_, column) != nullptr;
    for (const std::size_t index : used) {
      if (column != Column::kOp && column != Column::kSequence) row.unmerge(index);
      const bool repeats = is_ditto_mark(row.text(index)) || (fills && row.text(index).empty());
      if (!repeats || index >= above.cells.size() || above.text(index).empty()) continue;
      row.cells.resize(std::max(row.cells.size(), index + 1));
      row.cells[index] = above.cells[index];
      log_->note_row(name(), row.line, fmt::format("{} is repeated from above", name_of(column)));
    }
  }
}

void FlowSheet::unmerge_limits(table::Row& row) const {
  if (cell(row, Column::kParameter).empty()) return;
  for (const auto& [column, used] : columns_) {
    if (is_limit_cell(column) && !is_duration(column)) row.unmerge(used.front());
  }
}

std::optional<table::Quantity> FlowSheet::quantity(const table::Row& row, Column column) const {
  if (text(row, column).empty()) return std::nullopt;
  if (cell(row, column).empty()) return parse_part(row, column, text(row, column));
  const auto parsed = table_.quantity(row, columns_.at(column).front());
  if (parsed) return *parsed;
  error(row, column, parsed.error().text);
  return std::nullopt;
}

std::optional<table::Quantity> FlowSheet::parse_part(const table::Row& row, Column column,
                                                     std::string_view part) const {
  using enum table::NumberShape;
  const table::NumberShape shape = table::classify_number(part).shape;
  const bool is_ambiguous =
      shape == kAmbiguousComma || (shape == kAmbiguousPoint && table_.layout().separator == ';');
  if (is_ambiguous && !settings_->decimal_mark) {
    error(row, column,
          fmt::format("'{}' may have a decimal mark or a thousands separator; specify --decimal "
                      "point or --decimal comma",
                      table::excerpt(part)));
    return std::nullopt;
  }
  const auto detected =
      shape == kDecimalComma ? table::DecimalMark::kComma : table::DecimalMark::kPoint;
  const auto parsed = table::parse_quantity(part, settings_->decimal_mark.value_or(detected));
  if (parsed) return *parsed;
  error(row, column, fmt::format("'{}' {}", table::excerpt(part), parsed.error().text));
  return std::nullopt;
}

std::optional<int> FlowSheet::count(const table::Row& row, Column column, int min, int max) const {
  const auto parsed = quantity(row, column);
  if (!parsed) return std::nullopt;
  const std::string unit = parsed->unit.empty() ? heading_unit(column) : std::string(parsed->unit);
  if (column == Column::kMaxLots && compact(unit).starts_with("wafer")) {
    error(row, column, "the batch size is in wafers; give it in lots");
    return std::nullopt;
  }
  const double value = parsed->value;
  if (value >= min && value <= max && value == std::floor(value) && parsed->unit != "%") {
    return static_cast<int>(value);
  }
  error(row, column,
        fmt::format("{} must be a whole number from {} to {}, not '{}'", name_of(column), min, max,
                    table::excerpt(text(row, column))));
  return std::nullopt;
}

Result<double> FlowSheet::parse_minutes(const table::Row& row, Column column) const {
  const std::string_view written = text(row, column);
  const auto fail = [written](const std::string& problem) {
    return make_error(Errc::kInvalidArgument,
                      fmt::format("'{}' {}", table::excerpt(written), problem));
  };
  std::string unit = time_unit(column);
  if (written.contains(':')) {
    if (const auto total = parse_clock_time(written, compact(unit))) return *total;
    return fail(fmt::format(
        "is not a clear duration; write h:mm:ss, or add --unit {0}=h for h:mm or --unit {0}=min "
        "for m:ss",
        option_name(column)));
  }
  if (const auto total = parse_worded_duration(written)) return *total;
  if (column == Column::kTime && !settings_->is_release4_plant) {
    if (const auto longest = parse_range_end(written, unit)) {
      log_->note_row(name(), row.line, "the time is a range, so forecasts use its upper end");
      return *longest;
    }
    if (const auto total = parse_duration_among_settings(written)) return *total;
  }
  const auto mark = settings_->decimal_mark.value_or(table::DecimalMark::kPoint);
  const auto parsed = cell(row, column).empty() ? table::parse_quantity(written, mark)
                                                : table_.quantity(row, columns_.at(column).front());
  if (!parsed && table::classify_number(written).shape != table::NumberShape::kNotANumber) {
    return std::unexpected(parsed.error());
  }
  if (parsed && !parsed->unit.empty()) unit = parsed->unit;
  if (const auto scale = minutes_per_unit(unit); parsed && scale) return parsed->value * *scale;
  if (!parsed || !parsed->unit.empty()) {
    return fail("is not a duration; write a number with s, min, h or d");
  }
  const std::string advice = fmt::format(
      "{} has no known unit of time; add --unit {}=min (or s, h, d), or put the unit in the "
      "heading",
      name_of(column), option_name(column));
  if (column != Column::kTime) return make_error(Errc::kInvalidArgument, advice);
  log_->warn(fmt::format("{}: {}. Minutes are assumed", location(header(), column), advice));
  return parsed->value;
}

std::optional<double> FlowSheet::minutes(const table::Row& row, Column column) const {
  if (text(row, column).empty()) return std::nullopt;
  const Result<double> total = parse_minutes(row, column);
  if (total && *total >= 0 && *total <= kMaxMinutes) return *total;
  const std::string problem = total
                                  ? fmt::format("{} must be between 0 and 7 days, not '{}'",
                                                name_of(column), table::excerpt(text(row, column)))
                                  : total.error().text;
  if (column != Column::kTime) {
    error(row, column, problem);
    return std::nullopt;
  }
  const bool takes_default = !settings_->is_release4_plant && !cell(row, column).empty();
  const Setting* const fallback =
      takes_default ? find_setting(settings_->defaults, kind_, column) : nullptr;
  log_->warn(fmt::format("{}: the time is not used: {}. Forecasts assume {}", location(row, column),
                         problem,
                         fallback != nullptr ? fallback->value + " (--default)"
                                             : fmt::format("{:g} min", kDefaultMinutes)));
  return fallback != nullptr ? minutes(table::Row{row.line, {}}, column) : std::nullopt;
}

std::string FlowSheet::location(const table::Row& row, Column column) const {
  const auto found = columns_.find(column);
  if (found == columns_.end()) return fmt::format("{}:{}", name(), row.line);
  return table_.location(row.line, found->second.front());
}

std::string FlowSheet::option_name(Column column) const {
  return fmt::format("{}.{}", name_of(kind_), name_of(column));
}

void FlowSheet::error(const table::Row& row, Column column, std::string_view text) const {
  log_->error(fmt::format("{}: {}", location(row, column), text));
  offer_other_meaning(column);
}

void FlowSheet::offer_other_meaning(Column column) const {
  if (!columns_.contains(column)) return;
  const std::size_t index = columns_.at(column).front();
  const bool is_optional =
      kind_ == SheetKind::kRoutes && column != Column::kTool && column != Column::kInstructions;
  if (is_mapped(column, index) || (!is_optional && !inferred_.contains(index))) return;
  if (column == Column::kTolerance && !has(Column::kSpec)) {
    log_->error(fmt::format("{0}: if column '{1}' has complete limits, add --column '{2}={1}'",
                            location(header(), column), option_heading(index),
                            option_name(Column::kSpec)));
  }
  const bool can_show = kind_ == SheetKind::kRoutes;
  log_->error(fmt::format(
      "{0}: to {1} column '{2}' instead of reading it as {3}, add --column '{4}.{5}={2}'",
      location(header(), column), can_show ? "only show" : "skip", option_heading(index),
      name_of(column), name_of(kind_), can_show ? "Instructions" : "Unused"));
}

std::string describe_unchecked_limit(std::string_view location, std::string_view cell,
                                     const std::vector<std::string>& other_rows) {
  const std::string others =
      fmt::format(" (also in row{} {})", other_rows.size() > 1 ? "s" : "", format_some(other_rows));
  return fmt::format(
      "{}: '{}' looks like a limit, but is not checked{}; write a limit to check in a column Spec, "
      "like '< 5 nm', '90 to 110 nm' or '100 +/- 10 nm'",
      location, table::excerpt(cell), other_rows.empty() ? "" : others);
}

bool is_blank_cell(std::string_view text) {
  return text.find_first_not_of('-') == std::string_view::npos ||
         table::is_one_of(table::lowercase(text), {"\u2013", "\u2014", "n/a", "n.a.", "none"});
}

bool is_ditto_mark(std::string_view text) {
  return table::is_one_of(table::lowercase(text),
                          {"\"", "''", "\u3003", "\u201d", "ditto", "(same)", "same as above"});
}

std::string single_line(std::string_view text) {
  std::string line;
  for (const std::string& part : split_cell(text, {"\n", "\t"})) {
    line += (line.empty() ? "" : " ") + part;
  }
  return line;
}

std::vector<std::string> split_cell(std::string_view text,
                                    std::initializer_list<std::string_view> separators) {
  std::vector<std::string> parts;
  std::size_t start = 0;
  for (std::size_t at = 0; at <= text.size(); ++at) {
    const auto* const separator = std::ranges::find_if(
        separators, [&](std::string_view each) { return text.substr(at).starts_with(each); });
    if (separator == separators.end() && at < text.size()) continue;
    const std::string_view part = table::trimmed(text.substr(start, at - start));
    if (!part.empty()) parts.emplace_back(part);
    if (separator != separators.end()) at += separator->size() - 1;
    start = at + 1;
  }
  return parts;
}

}  // namespace cohort::services::sheets

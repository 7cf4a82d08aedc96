#include "sensors/import/layout.h"

#include <fmt/format.h>

#include <array>
#include <charconv>
#include <utility>

#include "sensors/import/time_formats.h"

namespace cohort::sensors {

namespace {

using OptionKind = LayoutOption::Kind;

constexpr auto kLayoutOptions = std::to_array<LayoutOption>({
    {"station", OptionKind::kText, "STATION",
     "station of new sensors; in a file with one column per sensor, they are named STATION.COLUMN"},
    {"sheet", OptionKind::kText, "NAME",
     "workbook sheet (default: the first with a matching header)"},
    {"separator", OptionKind::kText, "WORD",
     "field separator: comma, semicolon, tab, space or a character (default: detected)"},
    {"header-lines", OptionKind::kText, "N",
     "line of the header, a range such as 3-4 to join, or none (default: detected)"},
    {"first-data-line", OptionKind::kText, "N", "line on which the data starts"},
    {"row-names", OptionKind::kFlag, "", "the header has no cell for the first column"},
    {"columns", OptionKind::kList, "COLUMN",
     "with --station: only these columns, separated by commas; a COLUMN is a heading or a letter"},
    {"ignore-columns", OptionKind::kList, "COLUMN", "columns to skip, separated by commas"},
    {"sensor-columns", OptionKind::kList, "COLUMN",
     "columns that say which sensor a row belongs to, or none (default: detected)"},
    {"value-column", OptionKind::kText, "COLUMN",
     "with --sensor-columns: the only column of values; the sensors are named STATION.CELL"},
    {"unit-column", OptionKind::kText, "COLUMN", "column with the unit of each row's value"},
    {"quality-column", OptionKind::kRepeated, "COLUMN",
     "column with the quality, or none; if repeated, each applies to the columns on its left"},
    {"good-quality", OptionKind::kList, "VALUE",
     "quality codes of good readings, separated by commas, or opc for the codes of OPC DA"},
    {"decimal", OptionKind::kText, "WORD", "decimal mark: point or comma (default: detected)"},
    {"missing", OptionKind::kRepeated, "VALUE",
     "placeholder for a missing value, such as -9999, or none; may be repeated"},
    {"time-column", OptionKind::kRepeated, "COLUMN",
     "column with the time, or none; if repeated, each applies to the columns on its right "
     "(default: detected)"},
    {"date-column", OptionKind::kText, "COLUMN", "column with the date, if it is separate"},
    {"millisecond-column", OptionKind::kText, "COLUMN",
     "column with milliseconds to add to the time, or none (default: detected)"},
    {"date-order", OptionKind::kText, "WORD",
     "order of day, month and year: dmy, mdy or ymd (default: detected)"},
    {"time-format", OptionKind::kText, "PATTERN",
     "format of unusual timestamps, such as '%d%b%Y %H.%M.%S.%f'"},
    {"time-origin", OptionKind::kText, "TIME",
     "time from which the time column counts: a date, a timestamp, excel, labview or unix"},
    {"time-unit", OptionKind::kText, "WORD",
     "unit of a numeric time column: ns, us, ms, s, min, h or d (default: its heading's, or s)"},
    {"zone", OptionKind::kText, "ZONE",
     "time zone for timestamps without one: Z, an offset such as +01:00, or a name such as "
     "Europe/Berlin"},
    {"repeated-hour", OptionKind::kText, "WORD",
     "first or second: which occurrence is meant when the clocks go back, if the row order does "
     "not show it"},
    {"run-column", OptionKind::kText, "COLUMN", "import runs; this column has each run's name"},
    {"run-per-file", OptionKind::kFlag, "", "import each file as one run, named after the file"},
    {"step-column", OptionKind::kText, "COLUMN", "column with the recipe step"},
    {"recipe-column", OptionKind::kText, "COLUMN", "column with the recipe"},
    {"recipe", OptionKind::kText, "NAME", "recipe of all runs"},
    {"lot-column", OptionKind::kText, "COLUMN", "column with the lot"},
    {"wafer-column", OptionKind::kText, "COLUMN", "column with the wafer"},
    {"label-column", OptionKind::kText, "COLUMN",
     "column with a label for selecting runs, such as good or bad"},
});

using OptionPair = std::pair<std::string_view, std::string_view>;
constexpr auto kExclusiveOptions = std::to_array<OptionPair>({{"recipe", "recipe-column"},
                                                              {"run-per-file", "run-column"},
                                                              {"value-column", "columns"},
                                                              {"time-format", "time-origin"},
                                                              {"time-format", "time-unit"},
                                                              {"date-column", "time-origin"}});
/// Each first option requires the second.
constexpr auto kDependentOptions =
    std::to_array<OptionPair>({{"value-column", "sensor-columns"}, {"date-column", "time-column"}});

std::unexpected<Error> option_error(std::string text) {
  return make_error(Errc::kInvalidArgument, std::move(text));
}

std::vector<std::string> layout_values(const Layout& layout, std::string_view option) {
  const auto found = layout.find(option);
  return found == layout.end() ? std::vector<std::string>() : found->second;
}

/// Returns zero if the text is not a valid line number.
std::int64_t parse_line_number(std::string_view text) {
  int line = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), line);
  return error == std::errc() && end == text.data() + text.size() && line > 0 ? line : 0;
}

Result<void> parse_line_options(const Layout& layout, table::TableOptions& format) {
  constexpr std::int64_t kMaxHeaderLines = 10;
  if (const std::string text = layout_value(layout, "header-lines"); !text.empty()) {
    const table::LineRange lines{parse_line_number(text.substr(0, text.find('-'))),
                                 parse_line_number(text.substr(text.find('-') + 1))};
    const bool is_valid =
        lines.first > 0 && lines.last >= lines.first && lines.last - lines.first < kMaxHeaderLines;
    if (!is_valid && text != kNoneValue) {
      return option_error(fmt::format(
          "--header-lines must be a line number, a range of up to {} lines such as 3-4, or none",
          kMaxHeaderLines));
    }
    format.header_lines = lines;
  }
  if (const std::string text = layout_value(layout, "first-data-line"); !text.empty()) {
    format.first_data_line = parse_line_number(text);
    if (format.first_data_line <= format.header_lines.value_or(table::LineRange()).last)
      return option_error("--first-data-line must be the number of a line below the header");
  }
  return {};
}

Result<void> parse_format_options(const Layout& layout, table::TableOptions& format) {
  format.sheet = layout_value(layout, "sheet");
  format.has_row_names = !layout_value(layout, "row-names").empty();
  std::string separator = layout_value(layout, "separator");
  if (separator == "comma") separator = ",";
  if (separator == "semicolon") separator = ";";
  if (separator == "tab") separator = "\t";
  if (separator == "space") separator = " ";
  if (separator.size() > 1 || separator == "\"" || static_cast<signed char>(separator[0]) < 0) {
    return option_error(
        "--separator must be comma, semicolon, tab, space or one ASCII character other than \"");
  }
  format.separator = separator[0];
  if (const std::string text = layout_value(layout, "decimal"); !text.empty()) {
    const auto mark = table::parse_decimal_mark(text);
    if (!mark) return std::unexpected(mark.error());
    format.decimal_mark = *mark;
  }
  if (const std::string text = layout_value(layout, "date-order"); !text.empty()) {
    const auto order = table::parse_date_order(text);
    if (!order) return std::unexpected(order.error());
    format.date_order = *order;
  }
  return parse_line_options(layout, format);
}

Result<void> parse_zone_options(const Layout& layout, ReadingOptions& options) {
  const std::string zone = layout_value(layout, "zone");
  options.zone_minutes = table::parse_utc_offset(zone);
  if (!zone.empty() && !options.zone_minutes) {
    const auto named = find_zone(zone);
    if (!named) {
      return option_error(
          fmt::format("'{}' is not a valid time zone; use Z, an offset such as +01:00, or a name "
                      "from the tzdata package such as Europe/Berlin",
                      zone));
    }
    options.zone = *named;
  }
  const std::string repeated_hour = layout_value(layout, "repeated-hour");
  if (repeated_hour == "first") options.repeated_hour = Occurrence::kFirst;
  if (repeated_hour == "second") options.repeated_hour = Occurrence::kSecond;
  if (!repeated_hour.empty() && !options.repeated_hour)
    return option_error("--repeated-hour must be first or second");
  return {};
}

Result<void> parse_time_options(const Layout& layout, ReadingOptions& options) {
  options.time_column = layout_value(layout, "time-column");
  if (const auto columns = layout_values(layout, "time-column"); columns.size() > 1)
    options.more_time_columns.assign(columns.begin() + 1, columns.end());
  options.date_column = layout_value(layout, "date-column");
  options.millisecond_column = layout_value(layout, "millisecond-column");
  options.time_format = layout_value(layout, "time-format");
  if (!options.time_format.empty()) {
    if (auto ok = check_time_format(options.time_format); !ok) return ok;
  }
  options.time_unit = layout_value(layout, "time-unit");
  if (!options.time_unit.empty() && time_unit_ns(options.time_unit) == 0)
    return option_error("--time-unit must be ns, us, ms, s, min, h or d");
  if (const std::string text = layout_value(layout, "time-origin"); !text.empty()) {
    const auto origin = parse_time_origin(text);
    if (!origin) return std::unexpected(origin.error());
    options.time_origin = *origin;
    if (text == "excel" && options.time_unit.empty()) options.time_unit = "d";
  }
  return parse_zone_options(layout, options);
}

}  // namespace

std::span<const LayoutOption> layout_options() {
  return kLayoutOptions;
}

std::string layout_value(const Layout& layout, std::string_view option) {
  const std::vector<std::string> values = layout_values(layout, option);
  return values.empty() ? std::string() : values.front();
}

Layout merge_layouts(Layout base, const Layout& overrides) {
  for (const auto& [one, other] : kExclusiveOptions) {
    if (!layout_value(overrides, one).empty()) base.erase(std::string(other));
    if (!layout_value(overrides, other).empty()) base.erase(std::string(one));
  }
  for (const auto& [option, values] : overrides) {
    if (!values.empty()) base[option] = values;
  }
  return base;
}

Result<ReadingOptions> parse_layout(const Layout& layout) {
  const auto value = [&layout](std::string_view option) { return layout_value(layout, option); };
  for (const auto& [one, other] : kExclusiveOptions) {
    if (!value(one).empty() && !value(other).empty())
      return option_error(fmt::format("--{} cannot be combined with --{}", one, other));
  }
  for (const auto& [one, other] : kDependentOptions) {
    if (!value(one).empty() && (value(other).empty() || value(other) == kNoneValue))
      return option_error(fmt::format("--{} requires --{}", one, other));
  }
  ReadingOptions options;
  options.station = value("station");
  options.columns = layout_values(layout, "columns");
  options.ignored_columns = layout_values(layout, "ignore-columns");
  options.sensor_columns = layout_values(layout, "sensor-columns");
  options.value_column = value("value-column");
  options.unit_column = value("unit-column");
  options.quality_columns = layout_values(layout, "quality-column");
  options.good_qualities = layout_values(layout, "good-quality");
  options.missing = layout_values(layout, "missing");
  options.runs = {value("run-column"), value("step-column"),  value("recipe-column"),
                  value("lot-column"), value("wafer-column"), value("label-column"),
                  value("recipe")};
  options.runs.is_per_file = !value("run-per-file").empty();
  if (auto ok = parse_format_options(layout, options.format); !ok)
    return std::unexpected(ok.error());
  if (auto ok = parse_time_options(layout, options); !ok) return std::unexpected(ok.error());
  return options;
}

}  // namespace cohort::sensors

#include "services/planning/simulation/tables/smt2020_table.h"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>

#include "sensors/table/column_usage.h"

namespace cohort::services::simulation {
namespace {

std::optional<Ms> unit_length(std::string_view unit) {
  if (unit == "min") return kMinute;
  if (unit == "hr" || unit == "hour") return kHour;
  if (unit == "day") return kDay;
  if (unit == "sec") return kMinute / 60;
  return std::nullopt;
}

table::TableOptions smt2020_format(const SmtColumns& columns) {
  const auto is_header = [&columns](const table::Row& row, const table::Row&) {
    return std::ranges::all_of(columns.required, [&row](std::string_view name) {
      return std::ranges::find(row.cells, name, &table::InputCell::text) != row.cells.end();
    });
  };
  return {.separator = '\t', .decimal_mark = table::DecimalMark::kPoint, .is_header = is_header};
}

}  // namespace

SmtTable::SmtTable(const Files& files, std::string_view name, const SmtColumns& columns,
                   InputLog& log)
    : table_(open_table_file(files, name, log), smt2020_format(columns),
             fmt::format("{}", fmt::join(columns.required, ", ")), log) {
  if (!table_.is_open()) return;
  bind_columns(columns);
  for (const table::Row& row : table_.rows()) {
    if (!row.text(0).starts_with('~')) rows_.emplace_back(table_, row);
  }
  if (const std::size_t comments = table_.rows().size() - rows_.size(); comments > 0) {
    log.note(fmt::format("  rows commented out with ~: {}", comments));
  }
}

void SmtTable::bind_columns(const SmtColumns& columns) {
  table::ColumnUsage usage;
  std::vector<std::string> unused;
  std::size_t used = 0;
  for (std::size_t at = 0; at < table_.source().columns().size(); ++at) {
    const table::InputColumn& column = table_.source().columns()[at];
    const std::string& name = column.heading;
    const bool is_known =
        table::is_one_of(name, columns.required) || table::is_one_of(name, columns.optional);
    if (is_known && table_.bind(name, at)) {
      usage.use(at, name);
      ++used;
      continue;
    }
    if (!name.empty()) unused.push_back(table::excerpt(name));
    if (name == "IGNORE" || table::is_one_of(name, columns.ignored) || column.is_empty()) {
      usage.ignore(at, {});
    } else {
      usage.warn(at, is_known ? "an earlier column has the same heading"
                              : "the simulation does not support it");
    }
  }
  // A data set has hundreds of columns with fixed meanings, so only the unused ones are listed.
  const table::ReadReport report = usage.report(table_.source());
  table_.log().note(fmt::format("{}, {} columns used", report.lines.front(), used));
  if (!unused.empty()) table_.log().note(fmt::format("  not used: {}", fmt::join(unused, ", ")));
  for (const std::string& warning : report.warnings) table_.log().warn(warning);
}

void SmtRow::expect(std::string_view column, std::string_view assumed) const {
  if (!has(column) || text(column) == assumed) return;
  warn(column, fmt::format("'{}' is not supported; using '{}'", text(column), assumed));
}

void SmtRow::warn_if_empty(std::string_view column, std::string_view assumed) const {
  if (!has(column)) warn(column, fmt::format("no value; assuming {}", assumed));
}

std::optional<double> SmtRow::number(std::string_view column) const {
  if (!has(column)) return std::nullopt;
  // The format has no thousands separators, so a comma is probably a misplaced decimal mark.
  const bool has_comma = text(column).contains(',');
  const auto parsed = quantity(column);
  if (parsed && parsed->unit.empty() && !has_comma) return parsed->value;
  fault(column, fmt::format("'{}' is not a number{}", text(column),
                            has_comma ? "; use a decimal point and no thousands separators" : ""));
  return std::nullopt;
}

std::optional<std::int64_t> SmtRow::integer(std::string_view column, std::int64_t min,
                                            std::int64_t max) const {
  const std::optional<double> value = number(column);
  if (!value) return std::nullopt;
  const bool is_allowed = *value == std::floor(*value) && *value >= static_cast<double>(min) &&
                          *value <= static_cast<double>(max);
  if (is_allowed) return static_cast<std::int64_t>(*value);
  fault(column, fmt::format("'{}' is not a whole number from {} to {}", text(column), min, max));
  return std::nullopt;
}

std::optional<Ms> SmtRow::length(std::string_view column, std::string_view unit,
                                 double times) const {
  const std::optional<double> value = number(column);
  if (!value) return std::nullopt;
  const std::optional<Ms> one = unit_length(text(unit));
  if (!one) {
    fault(unit, fmt::format("'{}' is not a unit of time; use sec, min, hr or day", text(unit)));
    return std::nullopt;
  }
  const double length = *value * times * static_cast<double>(*one);
  if (length >= 0 && length < static_cast<double>(1'000 * 365 * kDay)) return std::llround(length);
  fault(column, fmt::format("'{}' is not a valid duration", text(column)));
  return std::nullopt;
}

std::optional<std::uint32_t> SmtRow::percent(std::string_view column) const {
  const std::optional<double> value = number(column);
  if (!value) return std::nullopt;
  if (*value >= 0 && *value <= 100) {
    return static_cast<std::uint32_t>(std::lround(*value / 100 * kWhole));
  }
  fault(column, fmt::format("'{}' is not a percentage from 0 to 100", text(column)));
  return std::nullopt;
}

Distribution SmtRow::distribution(std::string_view kind, std::string_view mean,
                                  std::string_view unit) const {
  warn_if_empty(mean, "0");
  Distribution time{.mean = length(mean, unit).value_or(0), .half = 0};
  if (text(kind) == "constant") return time;
  expect(kind, "uniform");
  const std::string half = std::string(mean) + "2";
  time.half = length(half, unit).value_or(0);
  if (time.half > time.mean) fault(half, fmt::format("must not exceed {}", mean));
  return time;
}

std::optional<Ms> parse_smt2020_date(std::string_view text) {
  const auto parsed = table::parse_date_time(text, table::DateOrder::kMonthFirst);
  if (!parsed || !parsed->days || parsed->offset_minutes) return std::nullopt;
  return parsed->local_ns() / 1'000'000;
}

std::optional<Ms> SmtRow::date(std::string_view column) const {
  if (!has(column)) return std::nullopt;
  const std::optional<Ms> time = parse_smt2020_date(text(column));
  if (!time)
    fault(column, fmt::format("'{}' is not a date such as 01/31/18 07:29:20", text(column)));
  return time;
}

}  // namespace cohort::services::simulation

#include "sensors/import/time_formats.h"

#include <absl/time/time.h>
#include <fmt/format.h>

#include <charconv>
#include <cmath>

#include "sensors/import/reading_header.h"
#include "sensors/store/limits.h"

namespace cohort::sensors {

namespace {

constexpr std::int64_t kNsPerSecond = 1'000'000'000;
constexpr std::int64_t kNsPerHour = 3'600 * kNsPerSecond;
constexpr std::int64_t kNsPerDay = 24 * kNsPerHour;

struct TimeFormat {
  std::string pattern;  ///< In the syntax of absl::ParseTime().
  std::string fields;   ///< The letter after each percent sign.

  bool has_any(std::string_view letters) const {
    return fields.find_first_of(letters) != std::string::npos;
  }
};

TimeFormat translate_time_format(std::string_view format) {
  TimeFormat result;
  bool is_field = false;
  for (const char letter : format) {
    if (is_field) result.fields += letter;
    if (is_field && letter == 'Y') result.pattern += "E4";
    if (is_field && letter == 'f') result.pattern += "E*";
    if (is_field && letter == 'z') result.pattern += 'E';
    result.pattern += letter;
    is_field = !is_field && letter == '%';
  }
  if (is_field) result.fields += '?';
  return result;
}

std::optional<std::int64_t> parse_with_pattern(std::string_view text, const std::string& pattern) {
  absl::Time time;
  std::string error;
  if (!absl::ParseTime(pattern, std::string(text), &time, &error)) return std::nullopt;
  return absl::ToUnixNanos(time);
}

/// Parses hours:mm:ss with up to five digits of hours. "01:30" may mean minutes or hours, so it is
/// not accepted.
std::optional<std::int64_t> parse_hours(std::string_view text) {
  const std::size_t colon = text.find(':');
  if (colon == 0 || colon > 5 || std::ranges::count(text, ':') != 2) return std::nullopt;
  unsigned hours = 0;
  const char* const end = text.data() + colon;
  if (std::from_chars(text.data(), end, hours).ptr != end || !table::is_digit(text.back()))
    return std::nullopt;
  const auto rest =
      table::parse_date_time("00" + std::string(text.substr(colon)), table::DateOrder::kDayFirst);
  if (!rest || rest->days || rest->offset_minutes) return std::nullopt;
  return hours * kNsPerHour + rest->local_ns();
}

}  // namespace

Result<void> check_time_format(std::string_view text) {
  const TimeFormat format = translate_time_format(text);
  const bool is_complete =
      format.has_any("YymbBde")
          ? format.has_any("Yy") && format.has_any("mbB") && format.has_any("de")
          : format.has_any("HI") && !format.has_any("z");
  if (is_complete && format.has_any("I") == format.has_any("p") &&
      format.fields.find_first_not_of("YymbBdeaAHIpMSfzZ%") == std::string::npos)
    return {};
  return make_error(
      Errc::kInvalidArgument,
      "--time-format needs a whole date, a time of day or both, written with %Y %y %m "
      "%b %d %a %H %M %S %f %z %Z, or %I with %p");
}

std::optional<table::DateTime> parse_formatted_time(std::string_view text,
                                                    std::string_view format) {
  const TimeFormat translated = translate_time_format(format);
  const auto ns = parse_with_pattern(text, translated.pattern);
  auto parsed = ns ? add_to_origin({}, *ns) : std::nullopt;
  if (!parsed) return parsed;
  if (!translated.has_any("de")) parsed->days.reset();
  if (!translated.has_any("HI")) parsed->time_ns.reset();
  if (translated.has_any("z")) parsed->offset_minutes = 0;
  if (!translated.has_any("f")) parsed->unit_ns = (translated.has_any("S") ? 1 : 60) * kNsPerSecond;
  return parsed;
}

Result<TimeOrigin> parse_time_origin(std::string_view text) {
  constexpr std::int64_t kEarliestDay = -62'091;  // 1800-01-01
  if (text == "unix") return TimeOrigin{0, 0};
  if (text == "excel") return TimeOrigin{-25'569 * kNsPerDay};
  if (text == "labview") return TimeOrigin{-24'107 * kNsPerDay, 0};
  const auto parsed = table::parse_date_time(text, table::DateOrder::kDayFirst);
  if (parsed && parsed->days && !parsed->depends_on_order)
    return TimeOrigin{parsed->local_ns(), parsed->offset_minutes};
  const auto early = parse_with_pattern(text, "%E4Y-%m-%d");
  if (early && *early < 0 && *early >= kEarliestDay * kNsPerDay) return TimeOrigin{*early};
  return make_error(Errc::kInvalidArgument,
                    fmt::format("--time-origin '{}' is not a date such as 2026-03-02, a timestamp "
                                "such as 2026-03-02T08:00:00Z, excel, labview or unix",
                                table::excerpt(text)));
}

std::optional<table::DateTime> add_to_origin(const TimeOrigin& origin, std::int64_t elapsed_ns) {
  std::int64_t ns = 0;
  if (__builtin_add_overflow(origin.local_ns, elapsed_ns, &ns) || ns < 0 || ns >= limits::kTimeNs)
    return std::nullopt;
  return table::DateTime{ns / kNsPerDay, ns % kNsPerDay, origin.offset_minutes, kTieRoomNs};
}

double time_unit_ns(std::string_view text) {
  const std::string unit = table::lowercase(text);
  if (table::is_one_of(unit, {"s", "sec", "secs", "seconds"})) return 1e9;
  if (table::is_one_of(unit, {"ms", "msec", "milliseconds"})) return 1e6;
  if (table::is_one_of(unit, {"us", "\u00b5s", "\u03bcs"})) return 1e3;
  if (unit == "ns") return 1;
  if (table::is_one_of(unit, {"min", "minutes"})) return 60e9;
  if (table::is_one_of(unit, {"h", "hr", "hours"})) return 3'600e9;
  return table::is_one_of(unit, {"d", "days"}) ? 86'400e9 : 0;
}

std::string elapsed_unit(const table::InputColumn& column, const ReadingOptions& options) {
  if (!options.time_unit.empty()) return options.time_unit;
  if (!column.unit.empty()) return column.unit;
  // The unit may be the last word of a heading such as "elapsed_ms", but D and H are also labels.
  const std::string key = heading_key(column.heading);
  const std::string suffix = key.substr(key.rfind('_') + 1);
  return time_unit_ns(suffix) > 0 && suffix != "d" && key != "h" ? suffix : "s";
}

Result<std::int64_t> parse_elapsed_time(const table::Table& table, const table::Row& row,
                                        std::size_t column, const ReadingOptions& options) {
  constexpr double kMaxNs = 9e18;
  constexpr double kMaxExactNs = 1e15;
  const auto fail = [&](std::string_view problem) {
    return make_error(Errc::kInvalidArgument,
                      fmt::format("{}: {}", table.location(row.line, column), problem));
  };
  const std::string_view text = row.text(column);
  if (text.contains(':')) {
    if (const auto ns = parse_hours(text)) return *ns;
    const auto clock = table.date_time(row, column);
    if (clock && !clock->days && clock->unit_ns <= kNsPerSecond) return clock->local_ns();
    return fail(
        fmt::format("'{}' is not a number or hh:mm:ss; check --time-column", table::excerpt(text)));
  }
  const auto number = table.quantity(row, column);
  if (!number) return fail(number.error().text);
  const std::string unit = number->unit.empty() ? elapsed_unit(table.columns()[column], options)
                                                : std::string(number->unit);
  const double unit_ns = time_unit_ns(unit);
  const double ns = number->value * unit_ns;
  if (unit_ns == 0 || std::abs(ns) > kMaxNs) {
    return fail(fmt::format("'{}' in {} is not a valid time; specify --time-unit",
                            table::excerpt(text), table::excerpt(unit)));
  }
  // Drop the digits that a double does not hold.
  std::int64_t resolution_ns = 1;
  if (std::abs(ns) > kMaxExactNs) resolution_ns = unit_ns > 1e9 ? 1'000'000 : 1'000;
  return std::llround(ns / static_cast<double>(resolution_ns)) * resolution_ns;
}

}  // namespace cohort::sensors

#include "sensors/import/time_columns.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstdlib>

#include "sensors/import/reading_header.h"

namespace cohort::sensors {

namespace {

constexpr std::int64_t kSecondNs = 1'000'000'000;

bool has_compact_dates(const table::InputColumn& column) {
  return table::parse_compact_date_time(column.numbers.first_text).has_value();
}

bool has_timestamps(const table::InputColumn& column) {
  return column.dates.count > 0 && column.times.count > 0;
}

bool has_only_times(const table::InputColumn& column) {
  return column.dates.count == 0 && column.times.count > 0;
}

bool has_numeric_timestamps(const table::InputColumn& column) {
  return has_compact_dates(column) || table::parse_unix_time(column.numbers.first_text);
}

}  // namespace

// ---- choosing the columns

void TimeColumns::choose_date_and_time() {
  using enum TimeHeading;
  const auto find = [this](std::initializer_list<TimeHeading> kinds,
                           bool (*test)(const table::InputColumn&) =
                               nullptr) -> std::optional<std::size_t> {
    for (const TimeHeading kind : kinds) {
      for (std::size_t i = 0; i < table_.columns().size(); ++i) {
        const table::InputColumn& column = table_.columns()[i];
        if ((test == nullptr || test(column)) &&
            classify_time_heading(column.heading, options_) == kind)
          return i;
      }
    }
    return std::nullopt;
  };
  nanoseconds_ = find({kNanoseconds});
  time_ = find({kTime});
  if (nanoseconds_) return;
  time_ = find({kTime, kTimestamp}, [](const auto& column) {
    return has_timestamps(column) || has_numeric_timestamps(column);
  });
  if (!time_) time_ = find({kTime, kTimestamp}, has_only_times);
  if (!time_) time_ = find({kTime, kTimestamp});
  // Other columns are considered only if none is called "time", because they may hold unrelated
  // times, such as that of a daily maximum.
  if (!time_) time_ = find({kDate}, has_timestamps);
  if (!time_) time_ = find({kNone}, has_timestamps);
  if (!time_) time_ = find({kNone}, has_only_times);
  if (!time_) time_ = find({kDate});
  const auto has_dates = [](const table::InputColumn& column) { return column.dates.count > 0; };
  if (!time_) time_ = find({kNone}, has_dates);
  if (!time_) return;
  if (has_only_times(table_.columns()[*time_])) {
    date_ = find({kDate});
    if (!date_) date_ = find({kTime, kTimestamp, kNone}, has_dates);
  }
  if (*time_ + 1 < table_.columns().size() &&
      table::is_one_of(table::lowercase(table_.columns()[*time_ + 1].texts.first_text),
                       {"am", "pm"})) {
    meridiem_ = *time_ + 1;
  }
}

Result<void> TimeColumns::choose(table::ColumnUsage& usage, Remarks& remarks) {
  choose_date_and_time();
  if (!time_ && !nanoseconds_)
    return make_error(Errc::kInvalidArgument, "no time column found; specify --time-column");
  if (nanoseconds_) usage.use(*nanoseconds_, "time", "ns");
  for (const auto chosen : {time_, nanoseconds_}) {
    if (!chosen) continue;
    const std::string& heading = table_.columns()[*chosen].heading;
    if (heading.empty() ||
        std::ranges::count(table_.columns(), heading, &table::InputColumn::heading) == 1)
      continue;
    return make_error(Errc::kInvalidArgument,
                      fmt::format("duplicate column '{}'; a table must have one time per row",
                                  table::excerpt(heading)));
  }
  if (!time_) return {};
  const table::InputColumn& column = table_.columns()[*time_];
  is_compact_ = has_compact_dates(column);
  auto heading_offset = heading_offset_minutes(column);
  if (!heading_offset && date_) heading_offset = heading_offset_minutes(table_.columns()[*date_]);
  offset_minutes_ = options_.zone || options_.zone_minutes ? options_.zone_minutes : heading_offset;
  if (heading_offset && offset_minutes_ != heading_offset) {
    remarks.warn(fmt::format("--zone overrides the time zone in the heading '{}'",
                             table::excerpt(column.heading)));
  }
  std::string zone = options_.zone ? "local time" : "";
  if (offset_minutes_) {
    zone = fmt::format("UTC{}{:02}:{:02}", *offset_minutes_ < 0 ? '-' : '+',
                       std::abs(*offset_minutes_) / 60, std::abs(*offset_minutes_) % 60);
  }
  const auto first = table::parse_date_time(
      column.times.first_text, column.date_order.value_or(table::DateOrder::kDayFirst));
  const bool is_unix = !is_compact_ && has_numeric_timestamps(column);
  if (is_unix || (first && first->offset_minutes)) zone.clear();
  usage.use(*time_, is_unix ? "Unix time" : date_ ? "time of day" : "time", zone);
  if (date_) usage.use(*date_, "date");
  if (meridiem_) usage.use(*meridiem_, "AM or PM");
  return {};
}

// ---- parsing

std::unexpected<Error> TimeColumns::error(const table::Row& row, std::size_t column,
                                          std::string_view text) const {
  return make_error(Errc::kInvalidArgument,
                    fmt::format("{}: {}", table_.location(row.line, column), text));
}

std::unexpected<Error> TimeColumns::time_error(const table::Row& row,
                                               std::string_view problem) const {
  return error(row, *time_, fmt::format("'{}' {}", table::excerpt(row.text(*time_)), problem));
}

Result<table::DateTime> TimeColumns::parse_cell(const table::Row& row, std::size_t column) const {
  if (const auto compact = table::parse_compact_date_time(row.text(column))) return *compact;
  const auto parsed = table_.date_time(row, column);
  if (parsed) return *parsed;
  const auto number = table_.quantity(row, column);
  if (!number || !number->unit.empty()) return error(row, column, parsed.error().text);
  return error(row, column,
               fmt::format("'{}' is a number, not a timestamp; format the column as dates in the "
                           "spreadsheet, or select another with --time-column",
                           table::excerpt(row.text(column))));
}

Result<table::DateTime> TimeColumns::parse_local(const table::Row& row) const {
  table::Row joined;
  if (meridiem_ && *time_ < row.cells.size()) {
    joined = row;
    joined.cells[*time_].text.append(" ").append(row.text(*meridiem_));
  }
  auto parsed = parse_cell(joined.cells.empty() ? row : joined, *time_);
  if (parsed && date_) {
    auto date = parse_cell(row, *date_);
    if (!date) return date;
    parsed->days = date->days;
  }
  if (parsed && !parsed->days) return time_error(row, "has no date; add a date column");
  return parsed;
}

void TimeColumns::scan(const table::Row& row, const std::string& series) {
  if (!time_) return;
  const auto local = parse_local(row);
  if (!local || local->offset_minutes) return;
  const auto utc = options_.zone->to_utc(local->local_ns() / kSecondNs);
  repeated_hours_.add(series, row.line, local->local_ns(),
                      utc.first == utc.last ? std::nullopt : options_.zone->next_change(utc.first));
}

Result<WallTime> TimeColumns::apply_zone(const table::Row& row, const std::string& series,
                                         std::int64_t local_ns) const {
  if (!options_.zone) {
    return time_error(row,
                      "has no time zone; specify --zone, for example Z, +01:00 or Europe/Berlin");
  }
  const auto utc = options_.zone->to_utc(local_ns / kSecondNs);
  if (utc.is_skipped) {
    return time_error(row,
                      "does not exist in this time zone, because the clocks went forward; if the "
                      "logger ignores daylight saving time, specify an offset with --zone");
  }
  std::optional<Occurrence> occurrence = Occurrence::kFirst;
  if (utc.first != utc.last)
    occurrence =
        repeated_hours_.find(series, row.line, options_.zone->next_change(utc.first).value_or(0));
  if (!occurrence) occurrence = options_.repeated_hour;
  if (!occurrence) {
    return time_error(row,
                      "is ambiguous, because the clocks went back; specify --repeated-hour first "
                      "or second, or an offset with --zone");
  }
  return WallTime{(occurrence == Occurrence::kFirst ? utc.first : utc.last) * kSecondNs +
                  local_ns % kSecondNs};
}

Result<table::ParsedTime> TimeColumns::parse_text(const table::Row& row, const std::string& series,
                                                  Remarks& remarks) {
  const std::string_view text = row.text(*time_);
  if (const auto time = table::parse_unix_time(text); time && !is_compact_) return *time;
  const auto local = parse_local(row);
  if (!local) return std::unexpected(local.error());
  if (!local->time_ns) {
    remarks.warn("has no time of day, so midnight is assumed",
                 "lines have no time of day, so midnight is assumed", row.line, text);
  }
  has_local_times_ = has_local_times_ || !local->offset_minutes;
  if (const auto offset = local->offset_minutes ? local->offset_minutes : offset_minutes_) {
    return table::ParsedTime{{local->local_ns() - *offset * 60 * kSecondNs}, local->unit_ns};
  }
  const auto time = apply_zone(row, series, local->local_ns());
  if (!time) return std::unexpected(time.error());
  return table::ParsedTime{*time, local->unit_ns};
}

Result<table::ParsedTime> TimeColumns::parse(const table::Row& row, const std::string& series,
                                             Remarks& remarks) {
  const bool has_text = time_ && !row.text(*time_).empty();
  if (!nanoseconds_ || row.text(*nanoseconds_).empty()) {
    if (has_text) return parse_text(row, series, remarks);
    return error(row, time_ ? *time_ : *nanoseconds_,
                 "the time is missing; use a timestamp such as 2026-11-23T10:46:13.25+00:00");
  }
  const std::string_view number = row.text(*nanoseconds_);
  const auto ns = table_.integer(row, *nanoseconds_);
  if (!has_text) {
    if (ns && ns->unit == 1) return table::ParsedTime{{ns->value}};
    return error(row, *nanoseconds_,
                 ns ? fmt::format("a spreadsheet has rounded time_ns to '{}'; add a time column",
                                  table::excerpt(number))
                    : ns.error().text);
  }
  auto written = parse_text(row, series, remarks);
  if (!ns) {
    if (!written) return written;
    remarks.add("has an invalid time_ns, so the time column is used",
                "lines have an invalid time_ns, so the time column is used", row.line, number);
    return table::ParsedTime{written->time};
  }
  // Detect timestamps that a spreadsheet has truncated to 15 significant digits. Millisecond
  // timestamps have only 13 significant digits and are unaffected.
  constexpr std::int64_t kTruncatedUnit = 10'000;
  const bool is_exact =
      ns->unit == 1 && (ns->value % kTruncatedUnit != 0 || ns->value % 1'000'000 == 0);
  if (!written) return is_exact ? table::ParsedTime{{ns->value}} : written;
  // If the two columns agree within their resolution, use the more precise one.
  if (ns->value >= 0 && written->time.ns >= 0) {
    const std::int64_t apart = std::abs(ns->value - written->time.ns);
    if (ns->unit == 1 && apart < written->unit_ns) return table::ParsedTime{{ns->value}};
    if (apart < std::max(ns->unit, kTruncatedUnit)) return table::ParsedTime{written->time};
  }
  return time_error(row, fmt::format("disagrees with time_ns ({}); remove one of the two columns",
                                     table::excerpt(number)));
}

}  // namespace cohort::sensors

#include "sensors/import/reading_header.h"

#include <fmt/format.h>

#include <algorithm>

namespace cohort::sensors {

namespace {

bool is_date_or_time(const table::InputCell& cell) {
  return table::parse_date_time(cell.text, table::DateOrder::kDayFirst) ||
         table::parse_date_time(cell.text, table::DateOrder::kMonthFirst);
}

bool is_plain_number(const table::InputCell& cell) {
  const table::NumberSyntax syntax = table::classify_number(cell.text);
  return syntax.shape != table::NumberShape::kNotANumber && syntax.unit.empty();
}

/// Returns the position of "utc" or "gmt" in lowercase text, or the text's size.
std::size_t find_zone_suffix(std::string_view text) {
  return std::min({text.find("utc"), text.find("gmt"), text.size()});
}

class HeaderFinder {
 public:
  explicit HeaderFinder(const ReadingOptions& options) : options_(options) {}

  /// Accepts a row that has a known time heading.
  bool matches_by_name(const table::Row& row, const table::Row& next) {
    find_columns(row);
    if (has_sensor_ && value_ && !times_.empty()) return true;
    // Rows such as "Date,2026-03-02" or "Time,local" belong to a title block.
    const bool is_title = row.filled_cells() < 2 ||
                          std::ranges::any_of(row.cells, is_date_or_time) ||
                          (row.filled_cells() == 2 && next.filled_cells() > 2 &&
                           std::ranges::none_of(next.cells, is_plain_number));
    if (is_title) return false;
    if (!times_.empty() && !options_.station.empty()) return true;
    const int matches = int{has_sensor_} + int{value_.has_value()} + int{!times_.empty()};
    if (matches > best_matches_ && (matches > 1 || !times_.empty())) {
      best_matches_ = matches;
      problem_ =
          fmt::format("the header on line {} has no column named {}; {}", row.line,
                      times_.empty() ? "time or time_ns"
                      : has_sensor_  ? "value"
                                     : "sensor",
                      times_.empty() ? "specify --time-column"
                                     : "if the file has one column per sensor, specify --station");
    }
    return false;
  }

  /// Accepts the row above the first row of data, whatever its time column is called.
  bool matches_by_content(const table::Row& row, const table::Row& next) {
    // If the row above is as wide, this row may hold units instead of names.
    const bool follows_wide_row =
        row.line > previous_line_ &&
        previous_width_ >= std::max<std::ptrdiff_t>(2, row.filled_cells());
    previous_line_ = row.line;
    previous_width_ = row.filled_cells();
    find_columns(row);
    return !follows_wide_row && (!options_.station.empty() || (has_sensor_ && value_)) &&
           row.cells.size() > 1 && !row.text(1).empty() &&
           row.filled_cells() + 1 >= next.filled_cells() &&
           std::ranges::none_of(row.cells, is_date_or_time) &&
           std::ranges::any_of(next.cells, is_date_or_time) &&
           std::ranges::any_of(next.cells, is_plain_number);
  }

  /// Requires: the last row tested was the header.
  bool is_unit_row(const table::Row& row) const {
    for (const std::size_t column : times_) {
      if (std::ranges::any_of(row.text(column), table::is_digit) &&
          !table::parse_utc_offset(row.text(column)))
        return false;
    }
    if (std::ranges::any_of(row.cells, is_date_or_time)) return false;
    if (has_sensor_ && value_)
      return *value_ >= row.cells.size() || !is_plain_number(row.cells[*value_]);
    return std::ranges::none_of(row.cells, is_plain_number);
  }

  std::string problem() const {
    if (!options_.time_column.empty() && !has_seen_time_)
      return fmt::format("there is no column '{}'; check --time-column", options_.time_column);
    if (!problem_.empty()) return problem_;
    if (!options_.station.empty())
      return "no header with a time column found; specify --time-column";
    return "no header found; expected the columns sensor, value, and time or time_ns, as written "
           "by 'cohort history export'; if the file has one column per sensor, specify --station";
  }

 private:
  void find_columns(const table::Row& row) {
    has_sensor_ = false;
    value_.reset();
    times_.clear();
    for (std::size_t i = 0; i < row.cells.size(); ++i) {
      const std::string key = heading_key(row.text(i));
      if (key == "sensor") has_sensor_ = true;
      if (key == "value") value_ = i;
      const TimeHeading kind = classify_time_heading(row.text(i), options_);
      if (options_.time_column.empty() ? kind != TimeHeading::kNone : kind == TimeHeading::kTime)
        times_.push_back(i);
    }
    has_seen_time_ = has_seen_time_ || !times_.empty();
  }

  const ReadingOptions& options_;
  // Columns of the last row tested.
  bool has_sensor_ = false;
  std::optional<std::size_t> value_;
  std::vector<std::size_t> times_;

  bool has_seen_time_ = false;
  int best_matches_ = 0;
  std::string problem_;  ///< What the row with the most known headings lacks.
  std::int64_t previous_line_ = 0;
  std::ptrdiff_t previous_width_ = 0;
};

}  // namespace

std::string heading_key(std::string_view heading) {
  std::string key = table::lowercase(table::split_heading(heading).name);
  std::ranges::replace_if(key, [](char letter) { return letter == ' ' || letter == '-'; }, '_');
  return key;
}

TimeHeading classify_time_heading(std::string_view heading, const ReadingOptions& options) {
  std::string key = heading_key(heading);
  const std::string& chosen = options.time_column;
  if (!chosen.empty() && (heading == chosen || (key == heading_key(chosen) &&
                                                table::split_heading(chosen).unit.empty())))
    return TimeHeading::kTime;
  if (chosen.empty() && key == "time") return TimeHeading::kTime;
  if (chosen.empty() && key == "time_ns") return TimeHeading::kNanoseconds;
  key.resize(find_zone_suffix(key));
  std::erase_if(key, [](char letter) { return std::string_view("_/&,#").contains(letter); });
  if (table::is_one_of(key, {"date", "datum"})) return TimeHeading::kDate;
  const bool is_timestamp =
      table::is_one_of(key, {"time", "timestamp", "datetime", "dateandtime", "localtime",
                             "unixtime", "zeit", "uhrzeit", "zeitstempel"});
  return is_timestamp && chosen.empty() ? TimeHeading::kTimestamp : TimeHeading::kNone;
}

std::optional<int> heading_offset_minutes(const table::InputColumn& column) {
  if (const auto offset = table::parse_utc_offset(column.unit)) return offset;
  const std::string name = table::lowercase(column.name);
  return table::parse_utc_offset(name.substr(find_zone_suffix(name)));
}

Result<table::Table> open_reading_table(const table::TableFile& file,
                                        const ReadingOptions& options) {
  HeaderFinder finder(options);
  table::TableOptions format = options.format;
  format.is_unit_row = std::bind_front(&HeaderFinder::is_unit_row, &finder);
  format.is_header = std::bind_front(&HeaderFinder::matches_by_name, &finder);
  auto opened = table::Table::open(file, format);
  if (!opened && opened.error().code == Errc::kRefused && options.time_column.empty()) {
    format.is_header = std::bind_front(&HeaderFinder::matches_by_content, &finder);
    opened = table::Table::open(file, format);
  }
  if (opened || opened.error().code != Errc::kRefused) return opened;
  return make_error(Errc::kRefused, file.name() + ": " + finder.problem());
}

}  // namespace cohort::sensors

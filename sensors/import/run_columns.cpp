#include "sensors/import/run_columns.h"

#include <fmt/format.h>

#include <array>
#include <cmath>

#include "sensors/import/reading_header.h"
#include "sensors/store/limits.h"

namespace cohort::sensors {

namespace {

constexpr double kMaxElapsedNs = 30 * 86'400e9;
/// Room after a timestamp for rows that share it, which are stored 1 ns apart.
constexpr std::int64_t kTieRoomNs = 1'000;

struct RunField {
  const char* option;
  const char* meaning;
  std::string RunOptions::* heading;
  std::string RunLog::Row::* cell;
};
constexpr std::array<RunField, 6> kRunFields{
    {{"--run-column", "run", &RunOptions::run_column, &RunLog::Row::run},
     {"--step-column", "recipe step", &RunOptions::step_column, &RunLog::Row::step},
     {"--recipe-column", "recipe", &RunOptions::recipe_column, &RunLog::Row::recipe},
     {"--lot-column", "lot", &RunOptions::lot_column, &RunLog::Row::lot},
     {"--wafer-column", "wafer", &RunOptions::wafer_column, &RunLog::Row::wafer},
     {"--label-column", "label", &RunOptions::label_column, &RunLog::Row::label}}};

/// Returns the length of a time unit in nanoseconds, or zero if it is unknown.
double unit_length_ns(std::string_view text) {
  const std::string unit = table::lowercase(text);
  if (table::is_one_of(unit, {"", "s", "sec", "secs", "seconds"})) return 1e9;
  if (table::is_one_of(unit, {"ms", "msec", "milliseconds"})) return 1e6;
  if (table::is_one_of(unit, {"min", "minutes"})) return 60e9;
  return table::is_one_of(unit, {"h", "hr", "hours"}) ? 3'600e9 : 0;
}

/// Returns the column's unit, which may also be the last word of a heading such as "elapsed_ms".
std::string elapsed_unit(const table::InputColumn& column) {
  if (!column.unit.empty()) return column.unit;
  const std::string key = heading_key(column.heading);
  const std::string suffix = key.substr(key.rfind('_') + 1);
  return unit_length_ns(suffix) > 0 || table::is_one_of(suffix, {"us", "ns"}) ? suffix : "s";
}

/// Shortens a step number such as "4.0" to "4".
std::string normalize_step(std::string step) {
  const std::size_t mark = step.find_first_not_of("0123456789");
  if (mark > 0 && mark < step.size() && (step[mark] == '.' || step[mark] == ',') &&
      step.find_first_not_of('0', mark + 1) == std::string::npos) {
    step.resize(mark);
  }
  return step;
}

}  // namespace

Result<std::size_t> find_column(const table::Table& table, const std::string& heading,
                                std::string_view option) {
  std::vector<std::size_t> found;
  for (std::size_t i = 0; i < table.columns().size(); ++i) {
    const table::InputColumn& column = table.columns()[i];
    if (column.heading == heading || column.name == heading) found.push_back(i);
  }
  if (found.size() == 1) return found.front();
  return make_error(Errc::kInvalidArgument,
                    fmt::format("there is {} column '{}'; check {}",
                                found.empty() ? "no" : "more than one", heading, option));
}

Result<void> RunColumns::prepare(table::ColumnUsage& usage, std::set<std::size_t>& reserved) {
  std::map<std::size_t, std::string> meanings;
  for (const RunField& field : kRunFields) {
    const std::string& heading = options_.runs.*field.heading;
    if (heading.empty()) continue;
    const auto column = find_column(table_, heading, field.option);
    if (!column) return std::unexpected(column.error());
    fields_.emplace_back(*column, field.cell);
    std::string& meaning = meanings[*column];
    meaning.append(meaning.empty() ? "" : " and ").append(field.meaning);
    usage.use(*column, meaning);
    reserved.insert(*column);
  }
  run_ = fields_.front().first;
  if (auto ok = choose_time(usage, reserved); !ok || !is_relative()) return ok;
  return place_runs();
}

Result<void> RunColumns::choose_time(table::ColumnUsage& usage, std::set<std::size_t>& reserved) {
  const auto& columns = table_.columns();
  const auto kind = [this](const table::InputColumn& column) {
    return classify_time_heading(column.heading, options_);
  };
  const auto column = std::ranges::min_element(columns, {}, kind);
  const bool is_timestamp = column->dates.count > 0 ||
                            table::parse_unix_time(column->numbers.first_text) ||
                            table::parse_compact_date_time(column->numbers.first_text);
  const bool is_elapsed = kind(*column) <= TimeHeading::kTimestamp && !is_timestamp;
  if (!is_relative()) {
    const bool has_dates =
        std::ranges::any_of(columns, [](const auto& each) { return each.dates.count > 0; });
    if (!is_elapsed || has_dates) return {};
    return make_error(
        Errc::kInvalidArgument,
        fmt::format("column '{}' has no dates; if it counts from the start of each run, specify "
                    "when the first run started, for example --start 2026-03-02T08:00:00Z",
                    table::excerpt(column->heading)));
  }
  if (!is_elapsed) {
    return make_error(Errc::kInvalidArgument,
                      "--start requires a column with the time since the start of the run; specify "
                      "--time-column, or omit --start if the file has timestamps");
  }
  time_ = static_cast<std::size_t>(column - columns.begin());
  usage.use(time_, "time since the start of the run",
            column->is_numeric() ? elapsed_unit(*column) : "");
  reserved.insert(time_);
  return {};
}

Result<void> RunColumns::place_runs() {
  std::vector<std::string> names;  // In order of first appearance.
  std::map<std::string, std::int64_t> durations;
  table::Row row;
  // Errors are reported when the rows are read again.
  for (auto read = table_.next(row); read.value_or(true); read = table_.next(row)) {
    if (!read || row.text(run_).empty()) continue;
    const auto [entry, is_new] = durations.emplace(row.text(run_), 0);
    if (is_new) names.push_back(entry->first);
    entry->second = std::max(entry->second, parse_elapsed(row).value_or(0));
  }
  table_.rewind();
  for (const std::string& name : names) {
    const auto start = log_.place(name, durations.at(name), *options_.runs.start);
    if (!start) return std::unexpected(start.error());
    starts_[name] = *start;
  }
  return {};
}

Result<std::int64_t> RunColumns::parse_elapsed(const table::Row& row) const {
  // "01:30" is not accepted, because it may mean minutes or hours.
  if (std::ranges::count(row.text(time_), ':') == 2) {
    const auto clock = table_.date_time(row, time_);
    if (clock && clock->time_ns && !clock->days) return *clock->time_ns;
  } else if (const auto number = table_.quantity(row, time_)) {
    const double unit_ns = number->unit.empty()
                               ? unit_length_ns(elapsed_unit(table_.columns()[time_]))
                               : unit_length_ns(number->unit);
    const double elapsed_ns = number->value * unit_ns;
    if (unit_ns > 0 && elapsed_ns >= 0 && elapsed_ns <= kMaxElapsedNs)
      return std::llround(elapsed_ns);
  } else {
    return make_error(Errc::kInvalidArgument,
                      table_.location(row.line, time_) + ": " + number.error().text);
  }
  return make_error(Errc::kInvalidArgument,
                    fmt::format("{}: '{}' is not a valid time since the start of the run; expected "
                                "0 to 30 days in ms, s, min or h, or hh:mm:ss",
                                table_.location(row.line, time_), table::excerpt(row.text(time_))));
}

Result<table::ParsedTime> RunColumns::parse_time(const table::Row& row, const std::string& series,
                                                 Remarks& remarks) {
  const auto start = starts_.find(row.text(run_));
  if (start == starts_.end()) {
    return make_error(Errc::kInvalidArgument,
                      table_.location(row.line, run_) + ": the run's name is missing");
  }
  const auto elapsed_ns = parse_elapsed(row);
  if (!elapsed_ns) return std::unexpected(elapsed_ns.error());
  if (std::exchange(previous_ns_[{start->first, series}], *elapsed_ns) > *elapsed_ns) {
    remarks.warn("goes back in time within its run and is stored in time order",
                 "lines go back in time within their run and are stored in time order", row.line,
                 row.text(time_));
  }
  return table::ParsedTime{{start->second.ns + *elapsed_ns}, kTieRoomNs};
}

Result<void> RunColumns::add(const table::Row& row, const table::ParsedTime& time,
                             Remarks& remarks) {
  // The row's readings report an invalid time.
  if (time.time.ns < 0 || time.time.ns > limits::kTimeNs) return {};
  RunLog::Row cells;
  for (const auto& [column, cell] : fields_) cells.*cell = row.text(column);
  if (cells.run.empty()) {
    remarks.warn("has no run name", "lines have no run name", row.line);
    return {};
  }
  cells.station = options_.station;
  cells.step = normalize_step(std::move(cells.step));
  if (options_.runs.recipe_column.empty()) cells.recipe = options_.runs.recipe;
  Result<void> added =
      log_.add(cells, time.time, {time.time.ns + std::min(time.unit_ns, kTieRoomNs) - 1});
  if (!added) added.error().text.insert(0, table_.location(row.line, run_) + ": ");
  return added;
}

}  // namespace cohort::sensors

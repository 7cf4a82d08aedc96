#include "sensors/import/run_columns.h"

#include <fmt/format.h>

#include <array>
#include <filesystem>
#include <utility>

#include "platform/base/text.h"
#include "sensors/import/column_content.h"
#include "sensors/import/time_columns.h"
#include "sensors/import/time_formats.h"
#include "sensors/runs/queries.h"
#include "sensors/store/limits.h"

namespace cohort::sensors {

namespace {

/// Distance between the rows of a table without times.
constexpr std::int64_t kRowIntervalNs = 1'000'000'000;
constexpr std::int64_t kMaxElapsedNs = kRowIntervalNs * 86'400 * 30;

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

RunColumns::RunColumns(table::Table& table, const ReadingOptions& options, RunLog& log,
                       const std::string& path)
    : table_(table),
      options_(options),
      log_(log),
      file_run_(cut_text(std::filesystem::path(path).stem().string(), cohort::limits::kNameBytes)) {
}

Result<void> RunColumns::prepare(table::ColumnUsage& usage, std::set<std::size_t>& reserved,
                                 Remarks& remarks) {
  const auto kinds = classify_time_columns(table_, options_);
  if (!kinds) return std::unexpected(kinds.error());
  std::map<std::size_t, std::string> meanings;
  const auto use = [&](std::size_t column, const RunField& field) {
    fields_.emplace_back(column, field.cell);
    std::string& meaning = meanings[column];
    meaning.append(meaning.empty() ? "" : " and ").append(field.meaning);
    usage.use(column, meaning);
    reserved.insert(column);
  };
  for (const RunField& field : kRunFields) {
    const std::string& heading = options_.runs.*field.heading;
    if (heading.empty()) continue;
    const auto column = field.cell == &RunLog::Row::run
                            ? find_run_column()
                            : find_column(table_, heading, field.option);
    if (!column) return std::unexpected(column.error());
    use(*column, field);
    if (field.cell == &RunLog::Row::lot) lot_ = *column;
  }
  if (run_prefix_) use(*run_prefix_, kRunFields.front());
  if (!options_.runs.run_column.empty()) run_ = fields_.front().first;
  if (auto ok = is_relative() ? choose_time(*kinds, usage, remarks) : check_timestamps(*kinds); !ok)
    return ok;
  if (time_) reserved.insert(*time_);
  if (time_ && !run_ && !options_.runs.is_per_file && options_.sensor_columns.empty()) {
    detect_run_column(*kinds, remarks);
    if (run_) use(*run_, kRunFields.front());
  }
  if (!run_ && log_.contains(file_run_)) {
    return make_error(
        Errc::kInvalidArgument,
        fmt::format("the run '{}' is also in an earlier file; rename one of the files, "
                    "or specify --run-column",
                    file_run_));
  }
  if (!run_ && !options_.runs.is_per_file) {
    const std::string note = fmt::format(
        "the file is one run, named '{}'; specify --run-column to divide it, or --run-per-file",
        file_run_);
    remarks.add(note, note, 0);
  }
  if (auto ok = scan_lots(); !ok) return ok;
  return is_relative() ? place_runs(remarks) : Result<void>();
}

/// Finds the column of --run-column, or the second of two that are separated by a comma.
Result<std::size_t> RunColumns::find_run_column() {
  const std::string& heading = options_.runs.run_column;
  auto column = find_column(table_, heading, "--run-column");
  const std::size_t comma = heading.find(',');
  if (column || comma == std::string::npos) return column;
  column = find_column(table_, heading.substr(0, comma), "--run-column");
  if (!column) return column;
  run_prefix_ = *column;
  return find_column(table_, heading.substr(comma + 1), "--run-column");
}

/// Finds the lot of each run name, because a log may state it in only some of the run's rows.
Result<void> RunColumns::scan_lots() {
  if (!run_ || !lot_ || run_prefix_) return {};
  table::Row row;
  // Errors are reported when the rows are read again.
  for (auto read = table_.next(row); read.value_or(true); read = table_.next(row)) {
    if (!read || row.text(*run_).empty() || row.text(*lot_).empty()) continue;
    std::string& lot = lots_.try_emplace(run_name(row), row.text(*lot_)).first->second;
    if (lots_.size() > kMaxRunsPerQuery) return too_many_runs();
    if (lot == row.text(*lot_)) continue;
    lot.clear();
    has_repeated_names_ = true;
  }
  table_.rewind();
  return {};
}

std::string RunColumns::run_name(const table::Row& row) const {
  if (!run_) return file_run_;
  const std::string_view name = row.text(*run_);
  if (!run_prefix_ || name.empty()) return std::string(name);
  const std::string_view prefix = row.text(*run_prefix_);
  return prefix.empty() ? std::string() : fmt::format("{}/{}", prefix, name);
}

std::string RunColumns::run_key(const table::Row& row) const {
  std::string name = run_name(row);
  const auto found = lots_.find(name);
  if (!lot_ || found == lots_.end()) return name;
  const std::string_view lot =
      has_repeated_names_ ? row.text(*lot_) : std::string_view(found->second);
  return lot.empty() ? name : fmt::format("{}/{}", lot, name);
}

Result<void> RunColumns::check_timestamps(const std::vector<TimeHeading>& kinds) const {
  const auto named = std::ranges::min_element(kinds);
  if (named == kinds.end() || *named > TimeHeading::kTimestamp || !options_.time_unit.empty() ||
      has_absolute_times(table_, options_))
    return {};
  return make_error(
      Errc::kInvalidArgument,
      fmt::format("column {} has no dates; if it counts from the start of each run, specify when "
                  "the first run started, for example --start 2026-03-02T08:00:00Z; if not, "
                  "specify --time-origin or --time-format",
                  column_label(table_, static_cast<std::size_t>(named - kinds.begin()))));
}

Result<void> RunColumns::choose_time(const std::vector<TimeHeading>& kinds,
                                     table::ColumnUsage& usage, Remarks& remarks) {
  if (options_.time_column == kNoneValue) return {};
  time_ = find_elapsed_column(table_, kinds, options_, remarks);
  if (time_ ? holds_timestamps(table_.columns()[*time_]) && options_.time_unit.empty()
            : has_absolute_times(table_, options_)) {
    return make_error(
        Errc::kInvalidArgument,
        "the file has timestamps, so omit --start; or select the time since the start "
        "of the run with --time-column and --time-unit");
  }
  if (time_ && options_.time_column.empty() &&
      !find_repeated_time_columns(table_, *time_).empty()) {
    return make_error(Errc::kInvalidArgument,
                      "the sensors have their own time columns; specify --time-origin in place of "
                      "--start, or one --time-column for all");
  }
  remarks.detect("time-column",
                 {time_ ? column_reference(table_, *time_) : std::string(kNoneValue)});
  if (!time_) {
    remarks.warn(
        "no time column found, so the rows are stored 1 s apart; specify --time-column, or "
        "--time-column none to confirm it");
    return {};
  }
  const table::InputColumn& column = table_.columns()[*time_];
  usage.use(*time_, "time since the start of the run",
            column.is_numeric() ? elapsed_unit(column, options_) : "");
  return {};
}

/// Looks for a column that gets a new value whenever the time starts again.
void RunColumns::detect_run_column(const std::vector<TimeHeading>& kinds, Remarks& remarks) {
  const RowTime time_of = [this](const table::Row& row) {
    const auto elapsed_ns = parse_elapsed_time(table_, row, *time_, options_);
    return elapsed_ns ? std::optional(*elapsed_ns) : std::nullopt;
  };
  const std::int64_t restarts = scan_patterns(table_, {}, time_of).restarts;
  if (restarts == 0) return;
  std::vector<std::size_t> candidates;
  for (const bool is_numeric : {false, true}) {
    for (std::size_t i = 0; i < kinds.size(); ++i) {
      const table::InputColumn& column = table_.columns()[i];
      if (i != time_ && kinds[i] != TimeHeading::kIgnored && column.varies && column.unit.empty() &&
          column.is_numeric() == is_numeric)
        candidates.push_back(i);
    }
  }
  const TablePatterns patterns = scan_patterns(table_, candidates, time_of);
  const auto names_runs = [&](std::size_t column) {
    const auto found = patterns.columns.find(column);
    if (found == patterns.columns.end()) return false;
    const ColumnPattern& pattern = found->second;
    return pattern.distinct == pattern.changes + 1 &&
           10 * pattern.changes_back_in_time >= 9 * std::max(restarts, pattern.changes);
  };
  const auto found = std::ranges::find_if(candidates, names_runs);
  if (found == candidates.end()) return;
  run_ = *found;
  remarks.detect("run-column", {column_reference(table_, *found)});
  remarks.warn(
      fmt::format("the time starts again with each value of column {0}, which is taken as "
                  "the run; specify --run-column {1}, or --sensor-columns {1} if it names "
                  "sensors",
                  column_label(table_, *found), table::column_letters(*found)));
}

Result<void> RunColumns::place_runs(Remarks& remarks) {
  struct Extent {
    std::int64_t min_ns = std::numeric_limits<std::int64_t>::max();
    std::int64_t max_ns = 0;
    std::int64_t rows = 0;
  };
  std::vector<std::string> names;  // In order of first appearance.
  std::map<std::string, Extent> extents;
  table::Row row;
  // Errors are reported when the rows are read again.
  for (auto read = table_.next(row); read.value_or(true); read = table_.next(row)) {
    if (!read || run_name(row).empty()) continue;
    const auto [entry, is_new] = extents.try_emplace(run_key(row));
    if (is_new) names.push_back(entry->first);
    if (names.size() > kMaxRunsPerQuery) return too_many_runs();
    Extent& extent = entry->second;
    const auto ns = time_ ? parse_elapsed_time(table_, row, *time_, options_)
                          : Result<std::int64_t>(extent.rows++ * kRowIntervalNs);
    if (!ns || *ns < 0) continue;
    extent.min_ns = std::min(extent.min_ns, *ns);
    extent.max_ns = std::max(extent.max_ns, *ns);
  }
  table_.rewind();
  for (const std::string& name : names) {
    const Extent& extent = extents.at(name);
    // A clock that was not reset for the run, such as the tool's uptime, counts from the first row.
    const std::int64_t origin_ns = extent.max_ns > kMaxElapsedNs ? extent.min_ns : 0;
    if (origin_ns > 0) {
      constexpr std::string_view kNote = "the times are large, so each run starts at its first row";
      remarks.add(kNote, kNote, 0);
    }
    const auto start =
        log_.place(name, std::min(extent.max_ns - origin_ns, kMaxElapsedNs), *options_.runs.start);
    if (!start) return std::unexpected(start.error());
    placements_[name] = {*start, origin_ns};
  }
  return {};
}

Result<std::int64_t> RunColumns::parse_elapsed(const table::Row& row,
                                               const Placement& placement) const {
  auto ns = time_ ? parse_elapsed_time(table_, row, *time_, options_)
                  : Result<std::int64_t>(placement.rows * kRowIntervalNs);
  if (!ns) return ns;
  if (*ns >= placement.origin_ns && *ns - placement.origin_ns <= kMaxElapsedNs)
    return *ns - placement.origin_ns;
  return make_error(Errc::kInvalidArgument,
                    table_.location(row.line, time_.value_or(0)) +
                        ": the time since the start of the run must be 0 to 30 days; check "
                        "--time-unit, or use --time-origin in place of --start");
}

std::optional<std::int64_t> RunColumns::sort_key(const table::Row& row) const {
  if (!time_) return row.line;
  const auto placed = placements_.find(run_key(row));
  if (placed == placements_.end()) return std::nullopt;
  const auto elapsed_ns = parse_elapsed(row, placed->second);
  return elapsed_ns ? std::optional(placed->second.start.ns + *elapsed_ns) : std::nullopt;
}

Result<table::ParsedTime> RunColumns::parse_time(const table::Row& row, const std::string& series,
                                                 Remarks& remarks) {
  const auto placed = placements_.find(run_key(row));
  if (placed == placements_.end()) {
    return make_error(Errc::kInvalidArgument,
                      table_.location(row.line, run_.value_or(0)) + ": the run's name is missing");
  }
  const auto elapsed_ns = parse_elapsed(row, placed->second);
  if (!elapsed_ns) return std::unexpected(elapsed_ns.error());
  ++placed->second.rows;
  if (time_ && std::exchange(previous_ns_[{placed->first, series}], *elapsed_ns) > *elapsed_ns) {
    remarks.warn("goes back in time within its run and is stored in time order; check --run-column",
                 "lines go back in time within their run and are stored in time order (check "
                 "--run-column)",
                 row.line, row.text(*time_));
  }
  return table::ParsedTime{{placed->second.start.ns + *elapsed_ns}, kTieRoomNs};
}

Result<void> RunColumns::add(const table::Row& row, const table::ParsedTime& time,
                             Remarks& remarks) {
  // The row's readings report an invalid time.
  if (time.time.ns < 0 || time.time.ns > limits::kTimeNs) return {};
  RunLog::Row cells;
  for (const auto& [column, cell] : fields_) cells.*cell = row.text(column);
  cells.run = run_name(row);
  cells.key = run_key(row);
  if (cells.run.empty()) {
    remarks.warn("has no run name", "lines have no run name", row.line);
    return {};
  }
  if (has_repeated_names_ && cells.lot.empty()) {
    remarks.warn("has no lot, although run names repeat across lots; fill in the lot",
                 "lines have no lot, so their runs may mix several lots (fill in the lot)",
                 row.line);
  }
  cells.station = options_.station;
  cells.step = normalize_step(std::move(cells.step));
  if (options_.runs.recipe_column.empty()) cells.recipe = options_.runs.recipe;
  Result<void> added =
      log_.add(cells, time.time, {time.time.ns + std::min(time.unit_ns, kTieRoomNs) - 1});
  if (!added) added.error().text.insert(0, table_.location(row.line, run_.value_or(0)) + ": ");
  return added;
}

}  // namespace cohort::sensors

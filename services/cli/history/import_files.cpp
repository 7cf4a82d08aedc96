#include "services/cli/history/import_files.h"

#include <fmt/format.h>

#include <chrono>
#include <filesystem>
#include <fstream>

#include "platform/config/files.h"
#include "services/cli/words.h"

namespace cohort::cli {

namespace {

class ImportReader {
 public:
  ImportReader(const ImportSource& source, sensors::ReadingOptions options, ImportedFiles& result,
               Printer& printer)
      : source_(source), options_(std::move(options)), result_(result), printer_(printer) {
    const auto expect = [this](bool is_given, const char* option, const char* reason) {
      if (is_given) unused_options_[option] = reason;
    };
    expect(!source.zone.empty(), "--zone", "every timestamp has its own time zone");
    expect(!source.decimal_mark.empty(), "--decimal", "no number is written with a point or comma");
    expect(!source.date_order.empty(), "--date-order", "no date depends on it");
    expect(!options_.format.sheet.empty(), "--sheet", "no file is a workbook");
    expect(!options_.station.empty(), "--station", "every sensor already has a station");
    expect(!options_.columns.empty(), "--columns", "no file has one column per sensor");
  }

  Result<void> read_all() {
    for (const std::string& path : source_.files) {
      if (auto ok = read_file(path); !ok) return ok;
    }
    if (result_.errors > kMaxErrorsShown)
      printer_.problem(fmt::format("and {} more", result_.errors - kMaxErrorsShown));
    const std::string files = source_.files.size() == 1 ? source_.files.front() : "the input";
    const std::string invalid =
        count_text(invalid_lines_, "line is", "lines are") + " invalid in " + files;
    if (invalid_lines_ > 0 && !source_.skips_invalid) {
      return make_error(Errc::kRefused, invalid +
                                            ": nothing was imported; fix the errors above, or use "
                                            "--skip-invalid to import the valid lines");
    }
    if (result_.plan.readings() == 0)
      return make_error(Errc::kRefused, files + " contains no readings");
    if (invalid_lines_ > 0) printer_.problem(invalid + "; the invalid readings are skipped");
    warn_about_options();
    auto runs = run_log_.finish(result_.remarks);
    if (!runs) return std::unexpected(runs.error());
    result_.runs = std::move(*runs);
    return {};
  }

 private:
  using Clock = std::chrono::steady_clock;
  static constexpr std::int64_t kMaxErrorsShown = 20;
  static constexpr std::int64_t kReadingsPerProgressCheck = 4'096;
  static constexpr std::chrono::seconds kProgressInterval{2};

  Result<void> read_file(const std::string& path) {
    auto in = config::open_input_file(path);
    if (!in) return std::unexpected(in.error());
    const auto file = table::TableFile::open(std::make_unique<std::ifstream>(std::move(*in)), path);
    if (!file) return std::unexpected(file.error());
    options_.format.on_progress = [this, path](std::int64_t line) {
      show_progress("scanning", path, line);
    };
    const auto readings = sensors::ReadingTable::open(*file, options_, result_.remarks, &run_log_);
    if (!readings) return std::unexpected(readings.error());
    const table::ReadReport report = (*readings)->report();
    printer_.problem(fmt::format("{}", fmt::join(report.lines, "\n")));
    for (const std::string& warning : report.warnings) printer_.warning(warning);
    result_.report.append(report);
    const std::int64_t before = result_.plan.readings();
    if (auto ok = add_readings(**readings); !ok) return ok;
    if (result_.plan.readings() == before) result_.remarks.warn("the file contains no readings");
    mark_used_options(**readings);
    return {};
  }

  Result<void> add_readings(sensors::ReadingTable& readings) {
    const std::string& name = readings.source().name();
    result_.plan.begin_file(name);
    std::int64_t last_invalid_line = 0;
    for (std::int64_t count = 1;; ++count) {
      if (count % kReadingsPerProgressCheck == 0) show_progress("reading", name, readings.line());
      const auto read = readings.next();
      if (read && !*read) return {};
      Result<void> added = read ? result_.plan.add(**read) : std::unexpected(read.error());
      if (added) continue;
      if (read) added.error().text.insert(0, fmt::format("{}:{}: ", name, readings.line()));
      if (added.error().code != Errc::kInvalidArgument) return added;
      if (std::exchange(last_invalid_line, readings.line()) != readings.line()) ++invalid_lines_;
      if (++result_.errors <= kMaxErrorsShown) printer_.problem(added.error().text);
    }
  }

  void show_progress(std::string_view activity, const std::string& name, std::int64_t line) {
    if (Clock::now() - last_progress_ < kProgressInterval) return;
    last_progress_ = Clock::now();
    printer_.problem(fmt::format("{} {}: line {}", activity, name, line));
  }

  void mark_used_options(const sensors::ReadingTable& readings) {
    if (readings.has_local_times()) unused_options_.erase("--zone");
    if (!readings.source().layout().sheet.empty()) unused_options_.erase("--sheet");
    if (readings.is_wide()) unused_options_.erase("--columns");
    if (readings.is_wide() || result_.plan.uses_default_station() ||
        !options_.runs.run_column.empty())
      unused_options_.erase("--station");
    for (const table::InputColumn& column : readings.source().columns()) {
      if (column.decimal_mark) unused_options_.erase("--decimal");
      if (column.date_order) unused_options_.erase("--date-order");
    }
  }

  void warn_about_options() {
    result_.remarks.set_file({});
    for (const auto& [option, reason] : unused_options_) {
      result_.remarks.warn(fmt::format("{} has no effect because {}", option, reason));
    }
    // --missing accepts several values, so it can swallow the file names that follow it.
    for (const std::string& marker : options_.missing) {
      std::error_code ignored;
      if (!std::filesystem::is_regular_file(marker, ignored)) continue;
      result_.remarks.warn(
          fmt::format("'{}' is treated as a value of --missing; to import it, list the files "
                      "before the options",
                      marker));
    }
  }

  const ImportSource& source_;
  sensors::ReadingOptions options_;
  ImportedFiles& result_;
  Printer& printer_;
  sensors::RunLog run_log_;
  /// Options that no file has needed so far, each with the explanation for its warning.
  std::map<std::string_view, std::string_view> unused_options_;
  std::int64_t invalid_lines_ = 0;
  Clock::time_point last_progress_ = Clock::now();
};

/// Parses --start. Unless it has an offset, it is in `zone` (--zone), or else in the plant's zone.
Result<services::catalog::Calendar::Parsed> parse_start(const std::string& start,
                                                        const std::string& zone) {
  using services::catalog::Calendar;
  if (zone.empty()) return calendar().parse(start);
  if (const std::optional<int> minutes = table::parse_utc_offset(zone)) {
    return Calendar::with_offset(std::chrono::minutes(*minutes)).parse(start);
  }
  return Calendar::in_zone(zone).value_or(Calendar()).parse(start);
}

}  // namespace

Result<sensors::ReadingOptions> ImportSource::parse_options() const {
  sensors::ReadingOptions options = reading;
  options.zone_minutes = table::parse_utc_offset(zone);
  if (!zone.empty() && !options.zone_minutes) {
    const auto named = find_zone(zone);
    if (!named) {
      return make_error(
          Errc::kInvalidArgument,
          fmt::format("'{}' is not a valid time zone; use Z, an offset such as +01:00, or a name "
                      "from the tzdata package such as Europe/Berlin",
                      zone));
    }
    options.zone = *named;
  }
  if (!decimal_mark.empty()) {
    const auto mark = table::parse_decimal_mark(decimal_mark);
    if (!mark) return std::unexpected(mark.error());
    options.format.decimal_mark = *mark;
  }
  if (!date_order.empty()) {
    const auto order = table::parse_date_order(date_order);
    if (!order) return std::unexpected(order.error());
    options.format.date_order = *order;
  }
  if (!start.empty()) {
    const auto parsed = parse_start(start, zone);
    if (!parsed || parsed->time.ns < 0 || parsed->time.ns > sensors::limits::kTimeNs) {
      return make_error(Errc::kInvalidArgument,
                        fmt::format("--start '{}' is not a date or a timestamp with a time zone, "
                                    "such as 2026-03-02T08:00:00Z",
                                    start));
    }
    options.runs.start = parsed->time;
  }
  if (repeated_hour == "first") options.repeated_hour = sensors::Occurrence::kFirst;
  if (repeated_hour == "second") options.repeated_hour = sensors::Occurrence::kSecond;
  if (!repeated_hour.empty() && !options.repeated_hour)
    return make_error(Errc::kInvalidArgument, "--repeated-hour must be first or second");
  return options;
}

Result<ImportedFiles> read_import_files(const ImportSource& source,
                                        const std::map<std::string, sensors::SensorInfo>& known,
                                        Printer& printer) {
  const auto options = source.parse_options();
  if (!options) return std::unexpected(options.error());
  ImportedFiles result{sensors::ImportPlan(known, options->station)};
  const auto ok = ImportReader(source, *options, result, printer).read_all();
  // A local I/O error must not be mistaken for an unreachable plant.
  if (!ok) return make_error(Errc::kRefused, ok.error().text);
  return result;
}

}  // namespace cohort::cli

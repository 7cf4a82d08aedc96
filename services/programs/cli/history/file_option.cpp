#include "services/programs/cli/history/file_option.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <chrono>
#include <span>

#include "platform/base/assert.h"
#include "platform/task/scheduler.h"
#include "services/planning/plant_sheets/names.h"
#include "services/programs/cli/words.h"

namespace cohort::cli {

namespace {

std::string list_log_sensors(const std::vector<std::string>& names) {
  constexpr std::size_t kMaxListed = 50;
  const std::size_t listed = std::min(names.size(), kMaxListed);
  return fmt::format(
      "{}{}", fmt::join(std::span(names).first(listed), ", "),
      listed < names.size() ? fmt::format(" and {} more", names.size() - listed) : "");
}

std::vector<std::string> log_sensor_names(const LogFiles& logs) {
  const sensors::SensorIds all = logs.store->sensors();
  std::vector<std::string> names;
  names.reserve(all.size());
  for (const auto& [name, id] : all) names.push_back(name);
  return names;
}

Context context_without_plant(const Invocation& invocation, Printer& printer) {
  Context context;
  context.printer = &printer;
  context.json = invocation.json;
  return context;
}

Exit report_log_error(const Context& context, const Error& error) {
  const Exit exit = failed(context, error, false);
  return error.code == Errc::kInvalidArgument ? Exit::kUsage : exit;
}

task::Task<void> run_and_store_exit(task::Task<Exit> command, std::optional<Exit>* exit) {
  *exit = co_await command;
}

/// Returns a calendar in the zone that the options give the logs, or else in UTC.
services::catalog::Calendar log_calendar(const sensors::ImportSource& source) {
  using services::catalog::Calendar;
  // Invalid options are reported when the logs are loaded.
  const std::string zone(
      sensors::layout_value(source.load_layout().value_or(sensors::Layout()), "zone"));
  const std::optional<int> minutes =
      zone.empty() ? std::optional(0) : table::parse_utc_offset(zone);
  return minutes ? Calendar::with_offset(std::chrono::minutes(*minutes))
                 : Calendar::in_zone(zone).value_or(Calendar());
}

Exit run_on_logs(const ImportArguments& arguments, const OnLogsLoaded& on_loaded,
                 Invocation invocation, Printer& printer) {
  Context context = context_without_plant(invocation, printer);
  calendar() = log_calendar(arguments.source);
  const Result<LogFiles> logs = load_log_files(arguments, MissingTimes::kAssume, printer);
  if (!logs) return report_log_error(context, logs.error());
  Result<void> ready = on_loaded(*logs);
  if (ready && invocation.prepare) ready = invocation.prepare(invocation, config::PlantFile());
  if (!ready) return report_log_error(context, ready.error());
  context.archive = logs->store;
  std::optional<Exit> exit;
  task::Scheduler scheduler;
  scheduler.spawn(run_and_store_exit(invocation.run(context), &exit));
  scheduler.run(MonotonicTime());
  COHORT_ASSERT(exit.has_value(), "queries of a local store never wait");
  return exit.value_or(Exit::kRefused);
}

}  // namespace

void add_file_option(CLI::App& command, Invocation& invocation, OnLogsLoaded on_loaded) {
  const auto arguments = std::make_shared<ImportArguments>();
  const CLI::Option* const station = command.get_option_no_throw("--station");
  const CLI::Option* const archive = command.get_parent()->get_option_no_throw("--archive");
  const auto use_logs = [&invocation, arguments, station, archive,
                         on_loaded = std::move(on_loaded)](const std::string&) {
    if (archive != nullptr && !archive->empty())
      throw CLI::ValidationError("cannot be used with --archive");
    if (station != nullptr && !station->empty())
      arguments->source.layout["station"] = {station->results().back()};
    invocation.offline = [arguments, on_loaded](const Invocation& parsed, Printer& printer) {
      return run_on_logs(*arguments, on_loaded, parsed, printer);
    };
  };
  CLI::Option* const files =
      command
          .add_option(
              "--file", arguments->source.files,
              "read these CSV files or workbooks instead of a plant; put it after SENSOR or LOT")
          ->type_name("FILE")
          ->each(use_logs);
  add_log_options(command, *arguments)->needs(files);
}

Result<void> complete_sensor_name(const LogFiles& logs, std::string& name) {
  using services::sheets::spelling_key;
  if (logs.store->find(name)) return {};
  const std::string key = spelling_key(name);
  std::vector<std::string> matches;
  for (const auto& [full_name, id] : logs.store->sensors()) {
    const std::string station = logs.store->state(id).info.station + ".";
    const std::string own = full_name.substr(full_name.starts_with(station) ? station.size() : 0);
    if (own == name) {
      name = full_name;
      return {};
    }
    const std::string own_key = spelling_key(own);
    if (spelling_key(full_name) == key || own_key == key || own_key == "measured" + key) {
      matches.push_back(full_name);
    }
  }
  if (matches.size() == 1) {
    name = matches.front();
    return {};
  }
  return make_error(
      Errc::kRefused,
      fmt::format("{} '{}'; use one of: {}",
                  matches.empty() ? "the log has no sensor" : "several sensors match", name,
                  list_log_sensors(matches.empty() ? log_sensor_names(logs) : matches)));
}

Result<void> check_has_runs(const LogFiles& logs) {
  if (!logs.runs.empty()) return {};
  return make_error(Errc::kRefused,
                    "the log is not divided into runs; use --run-column to name the column that "
                    "identifies each run, such as the wafer");
}

Exit preview_without_plant(const ImportArguments& arguments, const Invocation& invocation,
                           Printer& printer) {
  const Context context = context_without_plant(invocation, printer);
  const Result<LogFiles> logs = load_log_files(arguments, MissingTimes::kRefuse, printer);
  if (!logs) return report_log_error(context, logs.error());
  const std::vector<std::string> names = log_sensor_names(*logs);
  std::string text = fmt::format(
      "{} from {} would be imported into an empty plant, from {} to {}; new sensors: {}",
      count_text(logs->readings, "reading", "readings"),
      count_text(std::ssize(names), "sensor", "sensors"), moment_text(logs->first),
      moment_text(logs->last), fmt::join(names, ", "));
  if (!logs->runs.empty()) text += fmt::format("; new runs: {}", logs->runs.size());
  printer.problem("no plant file specified, so only the files were checked");
  return foreseen(context, text, {});
}

}  // namespace cohort::cli

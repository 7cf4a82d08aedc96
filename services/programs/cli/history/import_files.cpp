#include "services/programs/cli/history/import_files.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <array>
#include <cctype>
#include <chrono>
#include <filesystem>

#include "platform/config/files.h"
#include "platform/config/output_file.h"
#include "services/programs/cli/words.h"

namespace cohort::cli {

namespace {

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

/// Returns a key that sorts the numbers in a path by value: "run2" before "run10".
std::string numeric_order_key(const std::string& path) {
  constexpr std::string_view kDigits = "0123456789";
  std::string key;
  for (std::size_t at = 0; at < path.size();) {
    const std::size_t digits = std::min(path.find_first_not_of(kDigits, at), path.size()) - at;
    key += digits == 0 ? path.substr(at, 1) : fmt::format("{:0>20}", path.substr(at, digits));
    at += std::max<std::size_t>(digits, 1);
  }
  return key;
}

/// Returns a key that sorts as most locales do, which ignore case and punctuation.
std::string dictionary_order_key(const std::string& path) {
  std::string key;
  for (const char each : path) {
    const auto c = static_cast<unsigned char>(each);
    if (std::isalnum(c) != 0) key += static_cast<char>(std::tolower(c));
  }
  return key;
}

void sort_by_number(std::vector<std::string>& files) {
  std::ranges::sort(
      files, {}, [](const std::string& path) { return std::pair(numeric_order_key(path), path); });
}

/// Lists the logs in a folder, in numeric order. Errors: kRefused.
Result<std::vector<std::string>> list_folder_logs(const std::string& folder, Printer& printer) {
  namespace fs = std::filesystem;
  constexpr std::array<std::string_view, 7> kTypes{"csv", "tsv",  "txt", "dat",
                                                   "log", "xlsx", "xlsm"};
  std::vector<std::string> logs;
  std::vector<std::string> others;
  std::error_code error;
  for (fs::directory_iterator at(folder, error); !error && at != fs::directory_iterator();
       at.increment(error)) {
    const std::string name = at->path().filename().string();
    if (name.starts_with('.') || name.starts_with("~$")) continue;  // Hidden and lock files.
    const std::string type = dictionary_order_key(at->path().extension().string());
    std::error_code ignored;
    const bool is_log = std::ranges::count(kTypes, type) > 0 && !at->is_directory(ignored);
    (is_log ? logs : others).push_back(at->path().string());
  }
  if (error)
    return make_error(Errc::kRefused, fmt::format("{}: cannot read: {}", folder, error.message()));
  if (logs.empty()) {
    return make_error(Errc::kRefused,
                      fmt::format("{} is a folder without logs (.{}); name the files", folder,
                                  fmt::join(kTypes, ", .")));
  }
  if (!others.empty()) {
    printer.problem(fmt::format("{}: other files and subfolders not read: {}, such as {}", folder,
                                others.size(), std::ranges::min(others)));
  }
  sort_by_number(logs);
  return logs;
}

/// Replaces folders by their logs. Puts an alphabetical list, such as a wildcard produces, in
/// numeric order, because the order of the files is the order of runs without dates.
Result<std::vector<std::string>> list_log_files(const std::vector<std::string>& given,
                                                Printer& printer) {
  std::vector<std::string> paths = given;
  if (std::ranges::is_sorted(paths) || std::ranges::is_sorted(paths, {}, dictionary_order_key)) {
    // Only numbers are a reason to reorder, not the locale's treatment of case.
    const auto key = [](const std::string& path) {
      return dictionary_order_key(numeric_order_key(path));
    };
    if (!std::ranges::is_sorted(paths, {}, key)) sort_by_number(paths);
  }
  if (paths != given) {
    printer.problem(
        fmt::format("the files are read in numeric order, {} to {}", paths.front(), paths.back()));
  }
  std::vector<std::string> files;
  for (const std::string& path : paths) {
    std::error_code ignored;
    if (!std::filesystem::is_directory(path, ignored)) {
      files.push_back(path);
      continue;
    }
    const auto logs = list_folder_logs(path, printer);
    if (!logs) return std::unexpected(logs.error());
    files.insert(files.end(), logs->begin(), logs->end());
  }
  return files;
}

void add_layout_option(CLI::App& command, const sensors::LayoutOption& option,
                       std::vector<std::string>& values) {
  using Kind = sensors::LayoutOption::Kind;
  const std::string name = fmt::format("--{}", option.name);
  const std::string help(option.help);
  if (option.kind == Kind::kFlag) {
    command.add_flag_callback(name, [&values] { values = {"true"}; }, help);
    return;
  }
  CLI::Option* const added =
      option.kind == Kind::kText
          ? command.add_option_function<std::string>(
                name, [&values](const std::string& value) { values = {value}; }, help)
          : command.add_option(name, values, help);
  added->type_name(std::string(option.type));
  if (option.kind == Kind::kList) added->delimiter(',');
  if (option.kind == Kind::kRepeated) added->expected(1)->take_all();
  // These two were released accepting values that are separated by spaces.
  if (option.name != "columns" && option.name != "missing") added->allow_extra_args(false);
}

}  // namespace

void add_layout_options(CLI::App& command, ImportArguments& arguments,
                        const std::set<std::string>& skipped) {
  const auto add = [&](const std::string& name, std::string& value, const char* type,
                       const char* help) {
    if (!skipped.contains(name)) command.add_option("--" + name, value, help)->type_name(type);
  };
  add("layout", arguments.source.layout_file, "FILE",
      "read the following options from this file, unless they are given here");
  add("save-layout", arguments.save_layout, "FILE",
      "save the given and detected options for the tool's next log");
  for (const sensors::LayoutOption& option : sensors::layout_options()) {
    const std::string name(option.name);
    if (!skipped.contains(name)) add_layout_option(command, option, arguments.source.layout[name]);
  }
  add("start", arguments.start, "TIME",
      "if time counts from the start of each run, or if there are no times: when the first run "
      "started, such as 2026-03-02T08:00:00Z; the other runs follow it");
  if (skipped.contains("skip-invalid")) return;
  command.add_flag("--skip-invalid,--skip-wrong", arguments.source.skips_invalid,
                   "report and skip invalid lines");
}

Result<sensors::ImportSource> parse_import_arguments(const ImportArguments& arguments) {
  sensors::ImportSource source = arguments.source;
  const auto layout = source.load_layout();
  if (!layout) return std::unexpected(layout.error());
  if (!arguments.start.empty()) {
    const auto parsed = parse_start(arguments.start, sensors::layout_value(*layout, "zone"));
    if (!parsed || parsed->time.ns < 0 || parsed->time.ns > sensors::limits::kTimeNs) {
      return make_error(Errc::kInvalidArgument,
                        fmt::format("--start '{}' is not a date or a timestamp with a time zone, "
                                    "such as 2026-03-02T08:00:00Z",
                                    arguments.start));
    }
    source.start = parsed->time;
  }
  if (const auto options = source.parse_options(*layout); !options)
    return std::unexpected(options.error());
  if (arguments.save_layout.empty()) return source;
  const std::vector<std::filesystem::path> inputs(source.files.begin(), source.files.end());
  if (auto ok = config::check_not_an_input(arguments.save_layout, inputs); !ok)
    return std::unexpected(ok.error());
  return source;
}

Result<void> check_import_arguments(const ImportArguments& arguments) {
  const auto source = parse_import_arguments(arguments);
  return source ? Result<void>() : std::unexpected(source.error());
}

Result<sensors::ImportedFiles> read_import_files(
    const ImportArguments& arguments, const std::map<std::string, sensors::SensorInfo>& known,
    Printer& printer) {
  auto paths = list_log_files(arguments.source.files, printer);
  if (!paths) return std::unexpected(paths.error());
  ImportArguments listed = arguments;
  listed.source.files = std::move(*paths);
  const auto source = parse_import_arguments(listed);
  if (!source) return std::unexpected(source.error());
  const sensors::ImportOutput output{[&printer](std::string_view text) { printer.problem(text); },
                                     [&printer](std::string_view text) { printer.warning(text); }};
  auto files = sensors::read_import_files(*source, known, output);
  if (!files || arguments.save_layout.empty()) return files;
  const auto saved =
      config::write_file(arguments.save_layout, sensors::format_layout_file(files->layout));
  if (!saved) return make_error(Errc::kRefused, saved.error().text);
  printer.problem("layout saved in " + arguments.save_layout);
  return files;
}

}  // namespace cohort::cli

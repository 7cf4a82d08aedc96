#include "services/planning/simulation/sheets/sheet_finder.h"

#include <fmt/format.h>

#include "services/planning/simulation/sheets/heading.h"

namespace cohort::services::simulation {
namespace {

constexpr std::array<std::string_view, 3> kTableNames = {"tools", "routes", "lots"};
constexpr std::string_view kExpectedSheets =
    "expected a folder with tools.csv, routes.csv and lots.csv, or one .xlsx workbook with the "
    "sheets Tools, Routes and Lots";

/// Returns the files named after a table, with the preferred one first.
std::vector<std::string> files_named(const Files& files, std::string_view stem) {
  std::vector<std::string> found;
  for (const char* const extension : {".csv", ".tsv", ".txt", ".xlsx"}) {
    const std::string wanted = std::string(stem) + extension;
    if (files.contains(wanted)) found.push_back(wanted);
    for (const auto& [name, content] : files) {
      if (name != wanted && table::lowercase(name) == wanted) found.push_back(name);
    }
  }
  return found;
}

std::optional<std::string> only_workbook(const Files& files) {
  std::vector<std::string> found;
  for (const auto& [name, content] : files) {
    const std::string extension =
        table::lowercase(std::filesystem::path(name).extension().string());
    // Excel keeps a lock file named ~$NAME next to an open workbook.
    if (table::is_one_of(extension, {".xlsx", ".xlsm", ".xls", ".ods"}) && !name.starts_with("~$"))
      found.push_back(name);
  }
  return found.size() == 1 ? std::optional(found.front()) : std::nullopt;
}

std::array<SheetSource, 3> find_in_workbook(const table::TableFile& workbook, InputLog& log) {
  std::array<SheetSource, 3> sources;
  std::vector<std::string> unused = workbook.sheets();
  std::vector<std::string_view> missing;
  for (std::size_t at = 0; at < sources.size(); ++at) {
    const auto sheet = std::ranges::find(unused, kTableNames[at], normalize_name);
    if (sheet == unused.end()) {
      missing.push_back(kTableNames[at]);
      continue;
    }
    sources[at] = {.file = workbook, .sheet = *sheet};
    unused.erase(sheet);
  }
  if (!missing.empty()) {
    log.error(fmt::format("{}: missing sheets: {}; the workbook has: {}", workbook.name(),
                          fmt::join(missing, ", "), fmt::join(workbook.sheets(), ", ")));
  }
  if (!unused.empty())
    log.note(fmt::format("{}: sheets not used: {}", workbook.name(), fmt::join(unused, ", ")));
  return sources;
}

}  // namespace

std::array<SheetSource, 3> find_sheets(const Files& files, InputLog& log) {
  std::array<SheetSource, 3> sources;
  std::vector<std::string> missing;
  for (std::size_t at = 0; at < sources.size(); ++at) {
    const std::vector<std::string> names = files_named(files, kTableNames[at]);
    if (names.empty()) {
      missing.push_back(fmt::format("{}.csv", kTableNames[at]));
      continue;
    }
    sources[at].file = open_table_file(files, names.front(), log);
    for (std::size_t other = 1; other < names.size(); ++other) {
      log.warn(
          fmt::format("{} is not used because {} takes precedence", names[other], names.front()));
    }
  }
  if (const auto name = only_workbook(files); name && missing.size() == sources.size()) {
    if (const auto workbook = open_table_file(files, *name, log))
      return find_in_workbook(*workbook, log);
  } else if (!missing.empty()) {
    log.error(fmt::format("missing: {}; {}", fmt::join(missing, ", "), kExpectedSheets));
  }
  return sources;
}

}  // namespace cohort::services::simulation

#include "services/planning/plant_sheets/converter.h"

#include <fmt/format.h>

#include <algorithm>

#include "services/planning/plant_sheets/columns.h"
#include "services/planning/plant_sheets/flow_reader.h"
#include "services/planning/plant_sheets/plant_tables.h"
#include "services/planning/plant_sheets/plant_template.h"
#include "services/planning/plant_sheets/stored_options.h"
#include "stations/config/fab_file.h"
#include "stations/model/model_differences.h"

namespace cohort::services::sheets {
namespace {

constexpr std::string_view kOptionsComment = "# Options of the last conversion: ";

constexpr std::string_view kNewPlant =
    R"(# A line with manual tools and hand-carried lots, on this host. Start it with `cohort plant run` and this file.
# After editing the sheets, run `cohort plant convert --sheets` again, and then `cohort plant apply`.
# That updates the tables marked "from the sheets". It keeps your comments, your other tables, and
# the keys that the sheets do not set, such as a tool's address. All keys: docs/formats/config.md.
{1}none

{0}
[fab]
transport = "manual"
)";

std::optional<stations::FabFile> read_old_file(const ConversionTarget& target, ConversionLog& log) {
  if (target.old_text.empty()) return stations::FabFile();
  if (!target.old_text.contains(kSheetMark)) {
    log.error(target.path.string() +
              ": the file already exists and was not written from sheets; choose another --output");
    return std::nullopt;
  }
  auto file = stations::parse_fab_file(target.old_text, target.path);
  if (file && !file->model.stations.empty()) return std::move(*file);
  log.error(fmt::format("cannot update {} until its errors are fixed:\n{}", target.path.string(),
                        file ? "it has no stations" : file.error().text));
  return std::nullopt;
}

/// Adds the options that `text` records to the given ones, and records the result in their place.
SheetOptions update_options(const SheetOptions& given, bool forgets, std::string& text,
                            ConversionLog& log) {
  const std::size_t comment = text.find(kOptionsComment);
  if (comment == std::string::npos) return given;
  const std::size_t start = comment + kOptionsComment.size();
  const std::size_t size = std::min(text.find_first_of("\r\n", start), text.size()) - start;
  const SheetOptions reused = find_reusable_options(forgets ? "" : text.substr(start, size), given);
  if (const std::string list = format_options(reused); list != "none") {
    log.note(
        fmt::format("options from the last conversion: {}; drop them with --forget-options", list));
  }
  SheetOptions options = join_options(reused, given);
  text.replace(start, size, format_options(options));
  return options;
}

/// Returns true if the plant has one site, and no data here.
bool has_never_run(const stations::FabFile& file, const ConversionTarget& target) {
  return file.plant.sites.size() == 1 && target.is_missing &&
         target.is_missing(file.plant.plant.data_directory);
}

}  // namespace

std::optional<ConvertedPlant> convert_sheets(const SheetFiles& files, const SheetOptions& options,
                                             const ConversionTarget& target, ConversionLog& log) {
  const std::optional<stations::FabFile> before = read_old_file(target, log);
  if (!before) return std::nullopt;
  const bool is_new = target.old_text.empty();
  std::string start = target.old_text;
  if (is_new) {
    start =
        fmt::format(kNewPlant, format_plant_settings(target.plant_name, false), kOptionsComment);
  }
  SheetOptions given = options;
  given.columns = split_column_options(options.columns);
  SheetOptions all_options = update_options(given, target.forgets_options, start, log);
  const std::vector<std::string> routes = PlantText(start).marked_names("fab.routes");
  if (routes.size() == 1) all_options.previous_route = routes.front();
  if (!is_new) all_options.previous_model = &before->model;
  std::optional<Flow> flow = read_flow(files, all_options, log);
  if (!flow) return std::nullopt;
  // Without lots, nothing needs what an earlier attempt has left in the file.
  const bool is_unused = is_new || has_never_run(*before, target);
  PlantText document(start);
  write_flow(std::move(*flow), before->model, target.prunes || is_unused, document, log);
  if (log.has_errors()) return std::nullopt;
  std::string text = document.text();
  auto file = stations::parse_fab_file(text, target.path);
  if (!file) {
    log.error("the converted plant would be invalid:\n" + file.error().text);
    return std::nullopt;
  }
  ConvertedPlant result{std::move(text), std::move(file->model)};
  if (!is_new) result.changes = stations::describe_differences(before->model, result.model);
  result.is_unused = is_unused;
  return result;
}

}  // namespace cohort::services::sheets

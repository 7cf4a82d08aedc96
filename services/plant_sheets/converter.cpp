#include "services/plant_sheets/converter.h"

#include <fmt/format.h>

#include <algorithm>

#include "services/plant_sheets/flow_reader.h"
#include "services/plant_sheets/plant_tables.h"
#include "services/plant_sheets/plant_template.h"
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
review_quality_holds = true  # releasing a quality hold needs an engineer and a reason
)";

std::optional<stations::PlantModel> read_old_model(const ConversionTarget& target,
                                                   ConversionLog& log) {
  if (target.old_text.empty()) return stations::PlantModel();
  if (!target.old_text.contains(kSheetMark)) {
    log.error(target.path.string() +
              ": the file already exists and was not written from sheets; choose another --output");
    return std::nullopt;
  }
  auto file = stations::parse_fab_file(target.old_text, target.path);
  if (file && !file->model.stations.empty()) return std::move(file->model);
  log.error(fmt::format("cannot update {} until its errors are fixed:\n{}", target.path.string(),
                        file ? "it has no stations" : file.error().text));
  return std::nullopt;
}

/// Forgetting an option could drop a column, so a change of options is reported.
void record_options(const ConversionTarget& target, std::string& text, ConversionLog& log) {
  const std::size_t comment = text.find(kOptionsComment);
  if (comment == std::string::npos) return;
  const std::size_t start = comment + kOptionsComment.size();
  const std::size_t size = std::min(text.find_first_of("\r\n", start), text.size()) - start;
  const std::string before = text.substr(start, size);
  std::string now = target.options_text.empty() ? "none" : target.options_text;
  std::ranges::replace_if(now, [](unsigned char letter) { return letter < ' '; }, ' ');
  if (before != "none" && !now.contains(before)) {
    log.warn("the last conversion had other options: " + before);
  }
  text.replace(start, size, now);
}

}  // namespace

std::optional<ConvertedPlant> convert_sheets(const SheetFiles& files, const SheetOptions& options,
                                             const ConversionTarget& target, ConversionLog& log) {
  const std::optional<stations::PlantModel> before = read_old_model(target, log);
  if (!before) return std::nullopt;
  const bool is_new = target.old_text.empty();
  std::string start = target.old_text;
  if (is_new) {
    start =
        fmt::format(kNewPlant, format_plant_settings(target.plant_name, false), kOptionsComment);
  }
  record_options(target, start, log);
  std::optional<Flow> flow = read_flow(files, options, log);
  if (!flow) return std::nullopt;
  PlantText document(start);
  write_flow(std::move(*flow), *before, target.prunes, document, log);
  if (log.has_errors()) return std::nullopt;
  std::string text = document.text();
  auto file = stations::parse_fab_file(text, target.path);
  if (!file) {
    log.error("the converted plant would be invalid:\n" + file.error().text);
    return std::nullopt;
  }
  ConvertedPlant result{std::move(text), std::move(file->model)};
  if (!is_new) result.changes = stations::describe_differences(*before, result.model);
  return result;
}

}  // namespace cohort::services::sheets

#include "services/programs/cli/plant_file/plant_new_command.h"

#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <cctype>
#include <memory>

#include "platform/base/shell_quote.h"
#include "platform/config/files.h"
#include "services/planning/plant_sheets/plant_template.h"
#include "services/programs/cli/plant_file/retention_estimate.h"

namespace cohort::cli {

namespace {

constexpr std::string_view kDefaultPlantName = "my-plant";
/// The plant name is part of the daemon's socket path, which the kernel limits to 107 bytes.
constexpr std::size_t kMaxDerivedNameLength = 24;

// Template for a new plant file. Stations are not written as inline tables, because
// cohort-demo rewrites their `port` lines when a port is in use.
constexpr std::string_view kStarterPlant =
    R"(# A starter plant: three simulated tools, one vehicle and one product, on this host.
# After editing, run `cohort plant check` on this file. All keys: docs/formats/config.md.

@SETTINGS@
# One station per tool or vehicle. To add one, copy a block and change the name and port.
[[stations]]
name = "Track1"
family = "litho"
address = "127.0.0.1"
port = 7501

[[stations]]
name = "Etcher1"
family = "etch"
address = "127.0.0.1"
port = 7502

[[stations]]
name = "Furnace1"
family = "diffusion"
address = "127.0.0.1"
port = 7503

[[stations]]
name = "Vehicle1"
family = "vehicle"
address = "127.0.0.1"
port = 7511

[fab]
# Lots enter at the first area and leave at the last. All times are plant time.
layout.areas = ["In", "Bay", "Out"]
layout.paths = [{ between = ["In", "Bay"], minutes = 3 }, { between = ["Bay", "Out"], minutes = 3 }]

# A family is a group of interchangeable stations.
families = [
  { name = "litho", kind = "track", area = "Bay" },
  { name = "etch", kind = "etcher", area = "Bay" },
  { name = "diffusion", kind = "furnace", area = "Bay", max_lots = 2 },  # batches of two lots
  { name = "vehicle", kind = "transporter", area = "In" },
]

# A recipe is one process step; a route lists the steps of a product in order.
recipes = [
  { name = "oxidize", family = "diffusion", minutes = 150 },
  { name = "pattern", family = "litho", minutes = 60 },
  { name = "etch-oxide", family = "etch", minutes = 75 },
]
routes = [{ name = "main", steps = ["oxidize", "pattern", "etch-oxide"] }]
products = [{ name = "Chip", route = "main", weekly_lots = 84 }]
)";

bool is_plant_name_character(unsigned char c) {
  return std::isalnum(c) != 0 || c == '-' || c == '_';
}

std::string replace_all(std::string text, std::string_view from, std::string_view to) {
  for (auto at = text.find(from); at != std::string::npos; at = text.find(from, at + to.size())) {
    text.replace(at, from.size(), to);
  }
  return text;
}

Exit write_starter_plant(const std::filesystem::path& path, bool json, Printer& printer) {
  const std::string name = derive_plant_name(path);
  const std::string settings = services::sheets::format_plant_settings(name, true);
  // The real folder could be too deep for the data; `plant check` reports that.
  const auto text = with_retention_tables(
      replace_all(std::string(kStarterPlant), "@SETTINGS@", settings), "/plant.toml");
  const Result<void> written =
      text ? config::write_file(path, *text, std::ios::noreplace) : std::unexpected(text.error());
  if (!written) {
    printer.problem(written.error().text);
    return Exit::kRefused;
  }
  if (json) {
    printer.line(wire::Message().set("file", path.string()).set("plant", name).to_json());
    return Exit::kOk;
  }
  const std::string file = shell_quote(harmless(path.string()));
  printer.line(fmt::format("Created {}: three tools, one vehicle and one product. Next:", file));
  printer.line(fmt::format("  cohort plant check {}          # check it after each edit", file));
  printer.line(fmt::format("  cohort simulate {} --days 30   # simulate a month", file));
  printer.line(fmt::format("  cohort-demo --plant {} --keep  # run it until Ctrl-C", file));
  printer.line("In a source checkout, use deploy/demo instead of cohort-demo.");
  return Exit::kOk;
}

}  // namespace

std::string derive_plant_name(const std::filesystem::path& path) {
  const std::string stem = path.stem();
  const bool is_valid = !stem.empty() && stem.size() <= kMaxDerivedNameLength &&
                        std::isalpha(static_cast<unsigned char>(stem.front())) != 0 &&
                        std::ranges::all_of(stem, is_plant_name_character);
  return is_valid ? stem : std::string(kDefaultPlantName);
}

void add_plant_new_command(CLI::App& plant, Invocation& invocation) {
  const auto file = std::make_shared<std::string>(fmt::format("{}.toml", kDefaultPlantName));
  CLI::App* const command = plant.add_subcommand(
      "new", "Write a small, commented plant file that is ready to run; never overwrites a file");
  command->add_option("FILE", *file, fmt::format("the file to create (default: {})", *file));
  command->callback([&invocation, file] {
    invocation.offline = [file](const Invocation& parsed, Printer& printer) {
      return write_starter_plant(*file, parsed.json, printer);
    };
  });
}

}  // namespace cohort::cli

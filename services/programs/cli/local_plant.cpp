#include "services/programs/cli/local_plant.h"

#include <fmt/ranges.h>
#include <sys/stat.h>
#include <unistd.h>

#include <set>

#include "services/programs/cli/printer.h"
#include "services/programs/cli/words.h"

namespace cohort::cli {
namespace {

constexpr const char* kInstalledPlantFile = "/etc/cohort/plant.toml";

bool is_own_regular_file(const std::filesystem::path& path) {
  struct stat status = {};
  return stat(path.c_str(), &status) == 0 && S_ISREG(status.st_mode) &&
         (status.st_uid == geteuid() || status.st_uid == 0);
}

}  // namespace

std::string describe_move_to_service(const config::PlantFile& plant) {
  const auto installed = config::read_plant_file(kInstalledPlantFile);
  const SiteId site = plant.sites.front().number;
  std::error_code ignored;
  if (!installed || installed->plant.name != plant.plant.name ||
      installed->plant.data_directory == plant.plant.data_directory ||
      !std::filesystem::exists(config::site_directory(plant, site), ignored) ||
      std::filesystem::exists(config::database_path(plant, site), ignored))
    return {};
  return fmt::format(
      "this plant has been installed as a service, and its file is now {}; leave out --config, and "
      "unset COHORT_CONFIG",
      kInstalledPlantFile);
}

Result<std::filesystem::path> find_local_plant(const std::filesystem::path& folder) {
  const auto installed = config::read_plant_file(kInstalledPlantFile);
  const bool has_service = installed && config::is_one_machine_plant(*installed);
  std::set<std::string> names;
  std::error_code error;  // A folder that cannot be read has no plant.
  for (std::filesystem::directory_iterator entry(folder, error), end; !error && entry != end;
       entry.increment(error)) {
    const std::filesystem::path& path = entry->path();
    if (path.extension() != ".toml" || !is_own_regular_file(path)) continue;
    const auto plant = config::read_plant_file(path);
    if (!plant || !config::is_one_machine_plant(*plant)) continue;
    std::error_code ignored;
    const SiteId site = plant->sites.front().number;
    if (describe_move_to_service(*plant).empty() &&
        std::filesystem::exists(config::site_directory(*plant, site), ignored))
      names.insert(path.filename().string());
  }
  if (names.size() == 1) return (folder / *names.begin()).lexically_normal();
  if (names.empty() && has_service) return kInstalledPlantFile;
  std::string text = "no plant file specified; use --config FILE or set COHORT_CONFIG";
  if (!names.empty()) {
    text += harmless(fmt::format(". This folder has several: {}", fmt::join(names, ", ")));
  }
  return make_error(names.empty() ? Errc::kInvalidArgument : Errc::kRefused, text);
}

}  // namespace cohort::cli

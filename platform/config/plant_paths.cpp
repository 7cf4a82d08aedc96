#include <fmt/format.h>

#include "platform/config/plant_file.h"

namespace cohort::config {

std::filesystem::path site_directory(const PlantFile& plant, SiteId site) {
  return plant.plant.data_directory / fmt::format("site-{}", site.value);
}

std::filesystem::path socket_path(const PlantFile& plant, SiteId site) {
  return site_directory(plant, site) / "cohortd.sock";
}

std::filesystem::path database_path(const PlantFile& plant, SiteId site) {
  return site_directory(plant, site) / "cohortd.db";
}

std::filesystem::path clock_path(const PlantFile& plant, SiteId site) {
  return site_directory(plant, site) / "clock";
}

std::filesystem::path log_directory(const PlantFile& plant, SiteId site) {
  return site_directory(plant, site) / "log";
}

std::filesystem::path history_directory(const PlantFile& plant, SiteId site) {
  return site_directory(plant, site) / "history";
}

std::filesystem::path space_path(const PlantFile& plant, SiteId site) {
  return site_directory(plant, site) / "space";
}

std::filesystem::path restore_marker_path(const PlantFile& plant, SiteId site) {
  return site_directory(plant, site) / "restored";
}

std::filesystem::path outer_mark_path(const std::filesystem::path& plant_file) {
  return plant_file.parent_path() / fmt::format(".{}.mark", plant_file.filename().string());
}

bool is_one_machine_plant(const PlantFile& plant) {
  return plant.sites.size() == 1 && plant.plant.clock_factor == 1;
}

std::size_t limit_of_files(const PlantFile& plant, std::size_t usual_bytes) {
  const double share =
      static_cast<double>(plant.plant.files_mb) / static_cast<double>(Plant::kUsualFilesMb);
  return static_cast<std::size_t>(static_cast<double>(usual_bytes) * share);
}

}  // namespace cohort::config

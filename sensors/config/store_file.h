/// The file of the store of a member of the group "sensors".
#pragma once

#include <filesystem>

#include "platform/config/plant_file.h"

namespace cohort::sensors {

/// The catalogue's file; the volumes are beside it (sensors/store/sensor-store.md).
inline std::filesystem::path store_file(const config::PlantFile& plant, SiteId site) {
  return config::site_directory(plant, site) / "sensors" / "sensors.db";
}

}  // namespace cohort::sensors

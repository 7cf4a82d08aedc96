/// Access to the plant file's key plant.time_zone. Private to Cohort's own programs.
#pragma once

#include <string>
#include <string_view>

#include "platform/config/plant_file.h"

namespace cohort::config {

/// Returns a callback for read_plant_file() that stores the key's value in `name`, or leaves `name`
/// unchanged if the key is absent. It does not check that the zone exists.
OtherTables time_zone_reader(std::string& name);

/// Records a fault for the key. Requires: the file has the key.
void reject_time_zone(TableReader& root, std::string_view problem, std::string_view allowed);

}  // namespace cohort::config

/// The main that the three station services share.
#pragma once

#include <vector>

#include "stations/model/equipment_kind.h"

namespace cohort::services::app {

struct StationProgram {
  const char* service;                         ///< the group
  const char* description;                     ///< for --help
  std::vector<stations::EquipmentKind> kinds;  ///< what it owns of the plant's stations
  bool shares_blocks = false;                  ///< they are vehicles
};

int run_station_service(int argc, char** argv, const StationProgram& program);

}  // namespace cohort::services::app

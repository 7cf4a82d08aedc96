/// Reads the optional plant-file keys for process rules. Internal to this library. Only single
/// values are validated here; faults_of() checks how they fit together.
#pragma once

#include "platform/config/reader.h"
#include "stations/model/plant_model.h"

namespace cohort::stations {

void read_process_rules(config::TableReader& reader, Family& family);
void read_process_rules(config::TableReader& reader, Recipe& recipe);
void read_process_rules(config::TableReader& reader, Route& route);

}  // namespace cohort::stations

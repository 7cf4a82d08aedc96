/// Reads the optional plant-file keys for process rules. Internal to this library. Only single
/// values are validated here; faults_of() checks how they fit together.
#pragma once

#include "platform/config/reader.h"
#include "stations/model/plant_model.h"

namespace cohort::stations {

/// Reads a reference to one of the route's steps: an integer is a step number, and a string is an
/// operation label. Returns zero after noting a fault.
std::uint16_t read_step_reference(config::TableReader& reader, const char* key, const Route& route);

void read_process_rules(config::TableReader& reader, Family& family);
void read_process_rules(config::TableReader& reader, Recipe& recipe);
void read_process_rules(config::TableReader& reader, Route& route);

}  // namespace cohort::stations

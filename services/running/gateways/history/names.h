/// Builds the results of SHOW statements, which fill Grafana's query editor. Does no I/O.
#pragma once

#include <map>
#include <nlohmann/json_fwd.hpp>
#include <string>
#include <vector>

#include "sensors/store/reading.h"
#include "services/running/gateways/history/influxql.h"

namespace cohort::services::gateways {

/// Returns the tags of the sensor's series.
std::map<std::string, std::string> tags_of(const sensors::SensorInfo& sensor);

/// Builds the list of series. `sensors` are the sensors that match the WHERE clause.
nlohmann::json names_json(const influxql::Statement& statement,
                          const std::vector<sensors::SensorInfo>& sensors);

}  // namespace cohort::services::gateways

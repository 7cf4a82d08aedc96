/// The commands `cohort stations list`, `families`, `show` and `jobs`.
#pragma once

#include <string>
#include <vector>

#include "services/clients/scheduling/api.h"
#include "services/programs/cli/command.h"

namespace cohort::cli {

/// Numbers the consecutive rows that share a name, which are the vehicles of one transfer
/// controller: "OHT1 #1", "OHT1 #2".
std::vector<std::string> number_vehicles(std::vector<std::string> names);

/// Returns a distinct label for each row of a station table.
template <typename Row>
std::vector<std::string> station_labels(const std::vector<Row>& rows) {
  std::vector<std::string> names;
  names.reserve(rows.size());
  for (const Row& row : rows) names.push_back(row.station);
  return number_vehicles(std::move(names));
}

void print_station_rows(const Context& context,
                        const std::vector<services::scheduling::StationRow>& rows);

void add_station_lists(CLI::App& stations, Invocation& invocation);

}  // namespace cohort::cli

/// Reads the SMT2020 downtime tables: downcal.txt, pmcal.txt and attach.txt.
#pragma once

#include <cstdint>
#include <map>
#include <string>

#include "services/planning/simulation/tables/smt2020_data_set.h"

namespace cohort::services::simulation {

using GroupsByName = std::map<std::string, std::uint16_t, std::less<>>;
using GroupsByArea = std::multimap<std::string, std::uint16_t, std::less<>>;

struct GroupNames {
  const GroupsByName& groups;
  const GroupsByArea& areas;
};

/// Adds breakdowns and maintenance to the fab's tool groups. If attach.txt is missing, the tools
/// have no downtime.
void read_downs(SmtDataSet& data, const GroupNames& names, Fab& fab);

}  // namespace cohort::services::simulation

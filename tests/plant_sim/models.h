/// Generates plant models, and the edits that engineers make with `cohort plant apply`.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "services/plant_book/state/book.h"
#include "tests/plant_sim/random.h"
#include "tests/plant_sim/scenario.h"

namespace cohort::plant_sim {

/// The contents of the plant file and the tool profiles, which are the same on all hosts.
struct PlantFile {
  stations::PlantModel model;
  services::dispatch::Policy policy = services::dispatch::Policy::kFifo;
  std::map<std::string, std::uint8_t> load_ports;  ///< Number of load ports, by tool name.
};

/// Generates the plant for a scenario, without the features that need a level above `level`.
/// Ensures: the model passes stations::check_model().
PlantFile generate_plant(const Scenario& scenario, std::uint32_t level = kNewestLevel);

/// Lists the edits of all scenarios. Each of kRuleFeatures adds an edit with its own name.
std::vector<std::string> edit_names();
/// Applies one random edit and returns its name. The result may be invalid or unchanged.
std::string edit_model(const Scenario& scenario, stations::PlantModel& model, Random& random);

}  // namespace cohort::plant_sim

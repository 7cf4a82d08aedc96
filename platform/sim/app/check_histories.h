/// Checks histories of real runs with the simulator's checkers (platform/guarantees.md).
#pragma once

#include <nlohmann/json.hpp>
#include <string>
#include <vector>

#include "platform/sim/checkers/checker.h"

namespace cohort::sim::app {

/// Converts violations to a JSON list, with the property, text and records of each.
nlohmann::json to_json(const std::vector<checkers::Violation>& violations);

/// Checks the files as one history and prints all violations. Returns the exit code: 0 for no
/// violations, 1 for violations, 2 if a file is unreadable or incomplete or there are no records.
int check_histories(const std::vector<std::string>& files, bool as_json);

}  // namespace cohort::sim::app

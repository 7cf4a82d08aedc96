/// Prints simulation results for the terminal.
#pragma once

#include <string_view>

#include "services/planning/simulation/study/outcome.h"
#include "services/programs/cli/printer.h"

namespace cohort::cli {

/// Prints a study. Unless `all_groups` is set, lists only the most loaded tool groups.
/// Requires: at least one outcome.
void print_study(std::string_view title, const services::simulation::Study& study, bool all_groups,
                 Printer& printer);

void print_capacity(std::string_view title, const services::simulation::Scenario& scenario,
                    Printer& printer);

/// Prints every dispatch rule with its parameters and description.
void list_rules(bool as_json, Printer& printer);

}  // namespace cohort::cli

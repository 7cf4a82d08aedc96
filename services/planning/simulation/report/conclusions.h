/// The statements that the terminal and the HTML report have in common. All text is unescaped.
/// Functions that take a Study require at least one outcome.
#pragma once

#include <string>
#include <vector>

#include "services/planning/simulation/study/outcome.h"

namespace cohort::services::simulation {

/// Returns a phrase such as "rule fifo", and spells out what "as-given" means for the fab.
std::string describe_rule(const Scenario& scenario);

/// Returns a line such as "730 days, 90-day warm-up, 20 seeds, rule fifo".
std::string describe_runs(const Study& study);

/// Returns labelled lines for starts and WIP, and for scrap and queue-time violations if any
/// occurred.
std::vector<std::string> describe_totals(const Summary& summary);

/// States the planned and highest start rates, and the bottleneck.
std::vector<std::string> capacity_conclusions(const Capacity& capacity);

/// States the bottleneck and, depending on the study, the highest start rate or the best candidate.
std::vector<std::string> study_conclusions(const Study& study);

/// Returns warnings about runs that have not settled, whose warm-up is too short, or that do not
/// vary.
std::vector<std::string> run_warnings(const Study& study);

}  // namespace cohort::services::simulation

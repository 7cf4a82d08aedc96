/// The tables that the terminal and the HTML report have in common.
#pragma once

#include <string>
#include <vector>

#include "services/planning/simulation/study/outcome.h"

namespace cohort::services::simulation {

/// A table of unescaped text. The first column names the row, and the others hold figures.
struct ResultTable {
  std::vector<std::string> headings;
  std::vector<std::vector<std::string>> rows = {};
};

ResultTable capacity_table(const Capacity& capacity);
/// Returns each lot type's planned and highest start rates and its raw process time.
ResultTable starts_table(const Scenario& scenario, const Capacity& capacity);
ResultTable output_table(const Outcome& outcome);
ResultTable cycle_time_table(const Outcome& outcome);
ResultTable groups_table(const Outcome& outcome);
ResultTable crews_table(const Outcome& outcome);
/// Returns one row per outcome. The columns depend on the kind of study.
ResultTable study_table(const Study& study);

/// Returns the tool groups' results, highest load first.
std::vector<GroupSummary> groups_by_load(const Outcome& outcome);

}  // namespace cohort::services::simulation

/// What the sheets say about a line, with valid names. Private to this library.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "services/planning/plant_sheets/plant_text.h"
#include "stations/model/step_spec.h"

namespace cohort::services::sheets {

using ToolSet = std::set<std::string>;

/// Unset values are not in the sheets, so an existing plant file keeps its own.
struct FlowTool {
  std::string name;
  std::string group;  ///< The tool's own name if it has no group.
  std::optional<std::string> room = {};
  std::optional<int> max_lots = {};
  bool only_measures = false;
  std::vector<TableKey> staffing = {};  ///< Keys of the tool's family.
};

struct FlowRecipe {
  std::string name;
  ToolSet tools;
  std::optional<double> minutes = {};
  bool mixes_products = false;
};

struct FlowStep {
  std::string location;  ///< The recipe's cell, for messages.
  std::string op = {};   ///< Empty if the sheet has no labels.
  std::optional<double> sequence = {};
  ToolSet tools = {};
  std::string recipe = {};
  std::optional<double> minutes = {};
  stations::StepSpec spec = {};
  std::optional<double> max_wait_before = {};  ///< In minutes, like `max_wait_after`.
  std::string max_wait_since = {};  ///< Label at which `max_wait_before` starts; may be empty.
  std::optional<double> max_wait_after = {};
  std::string wait_location = {};
  std::string time_text = {};    ///< The time as the sheet gives it, for the operator.
  std::string label_scope = {};  ///< The module, with a number if the route has it several times.
};

struct FlowQueueLimit {
  std::size_t from = 0;  ///< Index of the step.
  std::size_t to = 0;
  double minutes = 0;
};

struct FlowRoute {
  std::string name;
  std::string sheet;
  std::vector<FlowStep> steps = {};
  std::vector<FlowQueueLimit> queue_limits = {};
  bool restarts_labels =
      false;  ///< True if modules reuse labels, which then start with the module.

  /// Returns the step with this label, or null. "10" also finds "010" and "10.0", and the step of
  /// that number in `module` if the labels restart.
  FlowStep* find_step(std::string_view label, std::string_view module);
};

struct FlowProduct {
  std::string name;
  std::string route;
  std::optional<int> weekly_lots = {};
  std::vector<TableKey> lot_size = {};
};

struct FlowCalendar {
  std::vector<TableKey> keys = {};  ///< Keys of [fab.calendar].
  std::map<std::string, std::vector<TableKey>> crews = {};
  std::string time_zone = {};
  bool lists_crews = false;  ///< True if crews that are not in the sheets are to be removed.
};

struct Flow {
  std::vector<FlowTool> tools;
  std::vector<FlowRecipe> recipes;
  std::vector<FlowRoute> routes;
  std::vector<FlowProduct> products;
  FlowCalendar calendar;
};

}  // namespace cohort::services::sheets

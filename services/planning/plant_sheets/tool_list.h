/// The line's tools, from the tool sheets or else from the routes. Private to this library.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "services/planning/plant_sheets/flow.h"
#include "services/planning/plant_sheets/flow_sheet.h"
#include "services/planning/plant_sheets/names.h"

namespace cohort::services::sheets {

class ToolList {
 public:
  void read(const FlowSheet& sheet);
  /// Returns the tools that a route's row names: a tool, a group, or a list of alternatives.
  /// Adds the tools that are new. Call it after all calls of read().
  ToolSet resolve(const FlowSheet& sheet, const table::Row& row);
  /// Returns true if the row's cell says more than the names of its tools do.
  bool says_more_than_names(const FlowSheet& sheet, const table::Row& row) const;
  /// Returns the station for the operations that need no tool, and adds it on first use.
  ToolSet placeholder();

  const std::vector<FlowTool>& tools() const { return tools_; }

 private:
  void read_row(const FlowSheet& sheet, const table::Row& row);
  std::vector<std::string> list_names(const Settings& settings, std::string_view cell) const;
  void report_list(const FlowSheet& sheet, const table::Row& row, const ToolSet& tools,
                   bool is_split) const;
  bool is_listed(std::string_view text) const;
  ToolSet add(const std::string& name);
  const ToolSet* find(std::string_view text) const;

  std::string sheet_title_;  ///< Empty if there is no tool sheet.
  std::vector<FlowTool> tools_;
  std::vector<FlowTool> listed_;  ///< The tools of the tool sheets.
  NameTable names_{"tool", NameStyle::kTool};
  /// Tools by the spelling_key() of a tool, and of a group.
  std::map<std::string, ToolSet> by_tool_;
  std::map<std::string, ToolSet> by_group_;
};

/// Returns true if `name` is `text`, with hyphens for its spaces.
bool keeps_text(std::string_view name, std::string_view text);

}  // namespace cohort::services::sheets

/// The process flows of a line, as its engineers know them. They are written as sheets, and are the
/// only source of what should happen to a wafer (tests/plant_sim/README.md#sheet-lines).
#pragma once

#include <string>
#include <vector>

#include "services/planning/plant_sheets/sheet_options.h"
#include "stations/model/plant_time.h"
#include "tests/plant_sim/random.h"

namespace cohort::plant_sim::sheets {

/// The group of the tools that report scribes. Each group has the tools GROUP-1 and GROUP-2.
inline constexpr std::string_view kConnectedGroup = "SCAN";
inline constexpr std::string_view kQuantity = "Thickness";

/// One row of a route sheet.
struct Operation {
  int id = 0;  ///< Survives all edits, and is not in the sheet.
  int label = 0;
  std::string group = {};
  std::string recipe = {};  ///< Empty if the converter names the recipe.
  std::string instructions = {};
  std::string mask = {};
  int high_limit = 0;  ///< Zero if nothing is measured.
  int sites = 1;
  int max_wait_hours = 0;  ///< Since the previous row; zero if there is no limit.
  int previous = 0;        ///< The ID of the previous row.
  int original = 0;        ///< The ID of the row that this one was copied from, if any.

  bool operator==(const Operation&) const = default;
  stations::PlantTime planned_ms() const;
  /// Returns all that the row tells the operator.
  std::string shown_instructions() const;
};

using Flow = std::vector<Operation>;

class Flows {
 public:
  explicit Flows(Random random);

  /// Makes one edit, and returns its description, which starts with its kind.
  std::string edit(Random& random);
  services::sheets::SheetFiles to_sheets() const;

  const std::vector<Flow>& all() const { return flows_; }
  static std::string product_name(std::size_t flow) { return "P" + std::to_string(flow + 1); }
  /// Returns the current row of an operation. Requires: the ID exists.
  const Operation& find(int id) const;

 private:
  Operation make_operation(Random& random);
  std::string choose_recipe(Random& random, const std::string& group) const;
  /// Adds a row, and gives it a free label or renumbers the flow.
  static void insert(Random& random, Flow& flow, std::size_t place, Operation row);
  static void renumber(Flow& flow, int increment);
  void link_rows();

  std::vector<Flow> flows_;
  bool names_recipes_ = false;
  int last_id_ = 0;
};

}  // namespace cohort::plant_sim::sheets

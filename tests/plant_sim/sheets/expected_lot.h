/// What should happen to a lot of a sheet line, according to docs/rules/changes.md. It is
/// derived from the flows and from what the plant has told the engineer, never from the model.
#pragma once

#include <deque>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "tests/plant_sim/sheets/flows.h"

namespace cohort::plant_sim::sheets {

/// What the preview of an edit says about a lot.
struct Announcement {
  bool is_named = false;
  bool keeps_content = false;
  bool keeps_masks = false;
};

/// A step in a tool.
struct RunningStep {
  Operation row;
  std::string tool;
  stations::PlantTime end_ms = 0;
  std::uint32_t last_hold = 0;  ///< The number of the lot's last hold before the step.
};

struct ExpectedLot {
  std::string id;
  std::size_t flow = 0;
  std::vector<std::string> scribes = {};  ///< By slot.
  /// The operations ahead, each with the versions of its row that the lot may run, oldest first.
  std::deque<std::vector<Operation>> ahead = {};
  std::set<int> done = {};  ///< Includes the operations that were inserted behind the lot.
  int last_done = 0;
  stations::PlantTime last_end_ms = 0;
  bool is_patterned = false;
  bool has_queue_waiver = false;  ///< True if a queue-time hold was released since the last step.
  std::optional<RunningStep> running = {};

  void start(const Flow& rows);
  /// Follows an edit of the lot's flow. Only the edition protects patterned wafers from new masks.
  void follow_edit(const Flows& flows, Announcement announced, bool has_edition);
  /// Returns true if the lot has the same operations ahead as one on the current flow.
  bool is_in_sequence(const Flow& rows) const;
  /// Moves the lot to the current flow. Returns false if it skips an operation by that.
  bool move_to(const Flow& rows);
  /// Returns true if every permitted version of the next step has a limit that ends before `at_ms`.
  bool is_late_at(stations::PlantTime at_ms) const;
  void complete_step(stations::PlantTime end_ms);

 private:
  /// Returns the rows behind the last one that the lot has passed.
  Flow rest_of(const Flow& rows) const;
};

}  // namespace cohort::plant_sim::sheets

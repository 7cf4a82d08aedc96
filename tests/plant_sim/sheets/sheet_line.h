/// Runs a line whose model comes from sheets, and judges it by the flows behind those sheets
/// (tests/plant_sim/README.md#sheet-lines).
#pragma once

#include <map>
#include <optional>
#include <set>
#include <span>
#include <string>

#include "services/plant_book/plant_book.h"
#include "services/plant_book/types/hold_facts.h"
#include "tests/plant_sim/run.h"
#include "tests/plant_sim/sheets/expected_lot.h"

namespace cohort::plant_sim::sheets {

namespace dispatch = services::dispatch;

class SheetLine {
 public:
  /// Requires: the scenario has the feature `sheets`. Both arguments outlive the line.
  SheetLine(const Scenario& scenario, const RunOptions& options);

  RunResult run();
  /// Lists the coverage counters that must be nonzero after a campaign.
  static std::vector<std::string> required_counts();

 private:
  using Batch = std::vector<ExpectedLot*>;

  // The plant and the engineers (sheet_line.cpp).
  void handle(const Event& event);
  std::optional<stations::PlantModel> convert();
  /// Sends a command, as an operator unless `is_engineer` is set.
  dispatch::Applied send(const dispatch::Command& command, bool is_engineer = true);
  void wait_until(stations::PlantTime time_ms);
  void start_lot();
  void edit_sheets();
  void update_routes();
  void toggle_qualification();
  void release_holds(ExpectedLot& lot);
  void check_storage();

  // The operators (sheet_operators.cpp).
  void work(ExpectedLot& lot);
  /// Returns the permitted row that the screen shows as the lot's next step, or fails.
  std::optional<Operation> read_screen(const ExpectedLot& lot);
  std::string find_free_tool(const std::string& group);
  bool is_banned(const Operation& row, const std::string& tool) const;
  dispatch::TrackIn make_track_in(const Batch& lots, const std::string& tool) const;
  void track_in(ExpectedLot& lot);
  void begin_step(ExpectedLot& lot, const Operation& row, const std::string& tool,
                  stations::PlantTime start_ms);
  void end_step(ExpectedLot& lot);
  void track_out(ExpectedLot& lot, std::optional<stations::PlantTime> at_ms);
  void report_from_tool(ExpectedLot& lot);
  void check_step(ExpectedLot& lot, int highest_value);
  void work_on_paper(ExpectedLot& lot);

  const dispatch::Book& book() const { return plant_->book(); }
  const dispatch::Lot& record_of(const ExpectedLot& lot) const { return *book().lot(lot.id); }
  bool has_hold(const ExpectedLot& lot, dispatch::HoldKind kind) const;
  /// Records the first violation.
  void expect(bool holds, const char* checker, const std::string& violation);
  void trace(const std::string& line) const;

  const Scenario& scenario_;
  const RunOptions& options_;
  const bool has_edition_;
  Random random_;  ///< Seeded anew by each event.
  Flows flows_;
  std::string plant_file_;
  std::optional<dispatch::PlantBook> plant_;
  stations::PlantTime now_ms_ = 0;
  std::map<std::string, ExpectedLot> lots_;  ///< The WIP.
  int started_lots_ = 0;
  std::set<int> bans_;  ///< The operations for which the first tool of the group is not qualified.
  std::map<std::string, std::string> instructions_by_version_;
  RunResult result_;
};

}  // namespace cohort::plant_sim::sheets

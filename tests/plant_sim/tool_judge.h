/// Checks the sequence of jobs that each tool receives against the process rules. Implements the
/// checkers `qualification`, `batch`, `cascade`, `setup` and `pm` (tests/plant_sim/README.md).
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "services/plant_book/types/command.h"
#include "tests/plant_sim/floor.h"

namespace cohort::plant_sim {

class ToolJudge {
 public:
  explicit ToolJudge(Context& context) : context_(context) {}

  /// Checks a start request before the tool can refuse it.
  void on_request(const PhysicalJob& job, const dispatch::Book& book);
  void on_start(const PhysicalJob& job, const dispatch::Book& book);
  /// Records a command before it is sent.
  void on_command(std::uint64_t id, const dispatch::Command& command, const dispatch::Book& book);
  void on_refusal(std::uint64_t id);
  void on_confirmation(std::uint64_t id, const dispatch::Book& book);
  /// Records model edits, and jobs whose outcome the plant does not know.
  void observe(const dispatch::Book& book);
  /// Records the orders that may interrupt a minimum run. A command can end the reason before the
  /// job starts.
  void observe_orders(const dispatch::Book& book);
  void on_data_loss();

 private:
  /// A tool's jobs since the last model edit, data loss or unknown outcome that affected it.
  struct ToolLog {
    stations::StationModel model;
    std::uint64_t first_order = 0;  ///< Earlier orders are not checked.
    std::vector<const PhysicalJob*> jobs = {};
    std::string setup = {};  ///< Empty if unknown.
    std::int64_t lots_to_run = 0;
    std::int64_t wafers = 0;
    /// Latest possible due time or wafer count of each PM plan, by name.
    std::map<std::string, std::int64_t> pm_due = {};
    std::uint64_t first_pm_order = 0;  ///< Earlier orders may precede an edit of the PM plans.
  };

  /// Returns the log of the job's tool, or null if the job is not checked.
  ToolLog* find_log(const PhysicalJob& job, const dispatch::Book& book);
  void reset_log(const stations::Station& station, const dispatch::Book& book);
  /// Adapts a log to a model edit. Returns false if the log must start again.
  static bool follow_edit(ToolLog& log, const stations::Station& station,
                          const dispatch::Book& book);
  /// Counts that a tool's PM and setup counts start again.
  void exempt(const char* reason, const std::string& tool);
  void check_qualification(const stations::Job& job, const stations::Recipe& recipe);
  void check_batch(const dispatch::Order& order, const stations::Recipe& recipe);
  void check_cascade(const ToolLog& log, const PhysicalJob& job, const dispatch::Book& book);
  void check_setup(ToolLog& log, const PhysicalJob& job, const dispatch::Book& book);
  void check_pm(ToolLog& log, const dispatch::Order& order);

  Context& context_;
  stations::PlantModel model_;
  std::map<std::string, ToolLog> logs_;
  std::set<std::uint64_t> urgent_orders_;  ///< Orders that may interrupt a minimum run.
  /// Qualifications that were not refused, keyed by command ID.
  std::map<std::uint64_t, dispatch::QualifyTool> qualifications_;
  /// Sign-offs that may still take effect, keyed by command ID.
  std::map<std::uint64_t, dispatch::CompletePm> sign_offs_;
};

}  // namespace cohort::plant_sim

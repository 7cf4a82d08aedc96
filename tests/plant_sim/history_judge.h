/// Checks that a lot's history is complete and append-only. Implements the checker `append-only`,
/// and `history` for notes and step details (tests/plant_sim/README.md).
#pragma once

#include <map>
#include <string>
#include <vector>

#include "services/clients/scheduling/api.h"
#include "tests/plant_sim/tracked_wafer.h"

namespace cohort::plant_sim {

class HistoryJudge {
 public:
  HistoryJudge(Context& context, Floor& floor) : context_(context), floor_(floor) {}

  /// Remembers the entries that precede a job's order. They are on disk once the job starts.
  void on_start(const PhysicalJob& job, const dispatch::Book& book);
  /// Records a command before it is sent.
  void on_command(std::uint64_t id, const dispatch::Command& command, const dispatch::Book& book);
  void on_answer(std::uint64_t id, bool is_confirmed);
  void on_data_loss();
  void check_histories(const std::vector<services::scheduling::LotDetail>& lots);

 private:
  /// A note that a command or a job must leave in a lot's history.
  struct ExpectedNote {
    std::string lot;
    dispatch::NoteKind kind = dispatch::NoteKind::kComment;
    std::string text = {};   ///< Part of the note's text.
    std::uint32_t hold = 0;  ///< Zero for any.
    std::string station = {};
    std::string user = {};
  };
  /// Descriptions of a lot's steps or notes, by position.
  using Entries = std::map<std::size_t, std::string>;

  void check_entries(const std::string& lot, const Entries& earlier, const Entries& now);
  void expect_unfinished_jobs();

  Context& context_;
  Floor& floor_;
  std::map<std::string, Entries> steps_;  ///< Keyed by lot.
  std::map<std::string, Entries> notes_;
  std::map<std::uint64_t, ExpectedNote> pending_;  ///< Keyed by command ID.
  std::vector<ExpectedNote> expected_;
};

/// Checks that a record names the recipe, operation and materials of the job that really ran.
void check_step_details(Context& context, const TrackedWafer& wafer, const PhysicalJob& job,
                        const services::scheduling::LotDetail::Step& record);

}  // namespace cohort::plant_sim

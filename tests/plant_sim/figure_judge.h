/// Compares each tool's move count and busy time with the jobs that it really ran. Implements the
/// checkers `moves` and `utilization` (tests/plant_sim/README.md).
#pragma once

#include <map>
#include <string>
#include <utility>
#include <vector>

#include "services/clients/scheduling/api.h"
#include "tests/plant_sim/floor.h"

namespace cohort::plant_sim {

class FigureJudge {
 public:
  FigureJudge(Context& context, Floor& floor) : context_(context), floor_(floor) {}

  /// Checks the busy time of each job that has left the book since the last call.
  void observe(const dispatch::Book& book);
  /// Checks the move counts at the end of a run.
  void check_moves(const dispatch::Book& book,
                   const std::vector<services::scheduling::LotDetail>& lots);

 private:
  /// A job that the book shows as started, with its tool's counters before it ends.
  struct RunningJob {
    std::uint64_t order = 0;
    std::uint64_t life = 0;
    std::uint64_t jobs = 0;
    PlantTime busy_ms = 0;
    Duration first_seen_at{0};
    PlantTime first_seen_ms = 0;
    PlantTime last_seen_ms = 0;
    bool is_tracked_in = false;
    bool is_shared = false;  ///< True for overlapping jobs, and for a batch that people track out.
  };
  struct Installation {
    std::string family;  ///< Empty while the tool is not in the model.
    Duration since = Duration::min();
  };

  void note_installations(const dispatch::Book& book);
  /// Returns the job's state and its end, or the current time. The floor is polled only now and
  /// then.
  std::pair<stations::JobState, Duration> current_outcome(const PhysicalJob& job);
  void check_busy_time(const dispatch::Book& book, const dispatch::BookStation& tool,
                       const RunningJob& seen);

  Context& context_;
  Floor& floor_;
  std::map<std::string, RunningJob> running_;          ///< Keyed by tool.
  std::map<std::string, Installation> installations_;  ///< Keyed by tool.
};

}  // namespace cohort::plant_sim

/// Compares the time between a wafer's steps with the queue-time limits of its route. Implements
/// the checker `queue-time` (tests/plant_sim/README.md).
#pragma once

#include <cstdint>
#include <set>
#include <string>
#include <utility>

#include "tests/plant_sim/context.h"
#include "tests/plant_sim/tracked_wafer.h"

namespace cohort::plant_sim {

class QueueTimeJudge {
 public:
  explicit QueueTimeJudge(Context& context) : context_(context) {}

  /// Checks the limits that end at the step of a completed job. A violated holding limit becomes a
  /// defect of the wafer. Must be called before the job is added to the wafer's runs.
  void on_completion(TrackedWafer& each, const PhysicalJob& job, const std::string& lot);
  /// Forgets the violations of counted limits, because the plant may have lost its count.
  void on_data_loss();
  /// Checks that the plant has reported at least the violations of counted limits.
  void check_violation_count(std::uint64_t reported);

 private:
  Context& context_;
  /// Job keys and lots of the completed steps that violated a counted limit.
  std::set<std::pair<std::string, std::string>> counted_violations_;
  /// True if a lot was held for a limit that an edit then made a counted one. The hold has counted
  /// the violation once for the lot and for all lots that were split from it afterwards.
  bool has_held_violation_ = false;
};

}  // namespace cohort::plant_sim

#include "stations/equipment.h"

#include <array>

#include "stations/secs/tool_causes.h"

namespace cohort::stations {

std::string_view to_string(StartOutcome outcome) {
  constexpr std::array<std::string_view, 4> kOutcomes{"started", "refused-duplicate",
                                                      "refused-busy", "refused-invalid"};
  return kOutcomes.at(static_cast<std::size_t>(outcome));
}

const char* refusal_cause(StartOutcome outcome) {
  if (outcome == StartOutcome::kRefusedBusy) return tool_cause::kBusy;
  return outcome == StartOutcome::kRefusedDuplicate ? tool_cause::kDuplicateJob
                                                    : tool_cause::kRequestRejected;
}

std::string_view to_string(JobState state) {
  constexpr std::array<std::string_view, 6> kStates{"unknown",   "running", "completed",
                                                    "withdrawn", "stopped", "aborted"};
  return kStates.at(static_cast<std::size_t>(state));
}

std::string_view to_string(Progress progress) {
  constexpr std::array<std::string_view, 4> kStages{"unclear", "untouched", "begun", "processed"};
  return kStages.at(static_cast<std::size_t>(progress));
}

}  // namespace cohort::stations

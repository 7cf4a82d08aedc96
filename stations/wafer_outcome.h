/// What a job did to one wafer (docs/rules/jobs.md#wafers).
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

namespace cohort::stations {

/// The plant book stores these numbers, so new outcomes go at the end.
enum class WaferOutcome : std::uint8_t {
  kProcessed,
  kFailed,
  kSkipped,     ///< Reported as skipped, or not reported although no event was lost.
  kInDoubt,     ///< One of several wafers, of which an unidentified part failed or was skipped.
  kUnverified,  ///< Not reported, but the report may have been lost.
};
constexpr WaferOutcome last_of(WaferOutcome) {
  return WaferOutcome::kUnverified;
}
/// Returns "processed", "failed", "skipped", "in-doubt" or "unverified".
std::string_view to_string(WaferOutcome outcome);

/// Returns true if the wafer may not continue without a person's decision.
constexpr bool needs_decision(WaferOutcome outcome) {
  return outcome != WaferOutcome::kProcessed && outcome != WaferOutcome::kUnverified;
}

/// Formats slots as ranges, such as "slot 3" or "slots 1-4, 7". Bit 0 stands for slot 1.
std::string format_slot_mask(std::uint32_t mask);

}  // namespace cohort::stations

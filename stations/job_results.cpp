#include "stations/job_results.h"

#include <fmt/format.h>

#include <array>
#include <bit>

namespace cohort::stations {

std::string_view to_string(WaferOutcome outcome) {
  constexpr auto kNames =
      std::to_array<std::string_view>({"processed", "failed", "skipped", "in-doubt", "unverified"});
  return kNames.at(static_cast<std::size_t>(outcome));
}

std::string format_slot_mask(std::uint32_t mask) {
  std::string text = std::has_single_bit(mask) ? "slot" : "slots";
  const char* separator = " ";
  for (std::uint64_t rest = mask; rest != 0; separator = ", ") {
    const int first = std::countr_zero(rest);
    const int end = first + std::countr_one(rest >> first);
    text += fmt::format("{}{}", separator, first + 1);
    if (end > first + 1) text += fmt::format("-{}", end);
    rest = rest >> end << end;
  }
  return text;
}

std::string describe_outcomes(const LotOutcomes& lot,
                              std::initializer_list<WaferOutcome> outcomes) {
  using enum WaferOutcome;
  std::string text;
  for (const WaferOutcome outcome : outcomes) {
    std::uint32_t mask = 0;
    for (const SlotOutcome& each : lot.wafers) {
      const bool is_valid = each.slot >= 1 && each.slot <= limits::kMaxSampledWafers;
      if (is_valid && each.outcome == outcome) mask |= 1U << (each.slot - 1);
    }
    if (mask == 0) continue;
    text +=
        fmt::format("{}{}: {}", text.empty() ? "" : "; ",
                    outcome == kInDoubt ? "in doubt" : to_string(outcome), format_slot_mask(mask));
    if (outcome == kInDoubt && lot.unidentified_failed + lot.unidentified_skipped > 0) {
      text += fmt::format(" ({} failed and {} skipped, not identified by the tool)",
                          lot.unidentified_failed, lot.unidentified_skipped);
    } else if (outcome == kInDoubt) {
      text += " (the tool's reports may have been lost)";
    }
  }
  return text;
}

std::string describe_bad_wafers(const LotOutcomes& lot) {
  using enum WaferOutcome;
  return describe_outcomes(lot, {kFailed, kSkipped, kInDoubt});
}

}  // namespace cohort::stations

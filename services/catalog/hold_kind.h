/// The reasons for which a lot can be on hold, as data (docs/rules/lots.md).
#pragma once

#include <array>
#include <cstdint>
#include <string>
#include <string_view>

namespace cohort::services::catalog {

/// The plant book stores these numbers, so new kinds go at the end and need a new level.
enum class HoldKind : std::uint8_t {
  kUser,
  kChart,
  kOutOfSpec,
  kMissingValues,
  kReworkLimit,
  kQueueTime,
  kOutcomeUnknown,
  kSuspectWafers,
  kResistExpired,
  kLotName,
  kRecipeMismatch,
  kRecordsLost,
  kResultOwed,
  kLateEntry,
  kWaferResults,
  kCorrection,
  kRecall,
};

/// Stable names of the kinds, in declaration order.
inline constexpr auto kHoldKindNames = std::to_array<std::string_view>(
    {"user", "chart", "out-of-spec", "missing-values", "rework-limit", "queue-time",
     "outcome-unknown", "suspect-wafers", "resist-expired", "lot-name", "recipe-mismatch",
     "records-lost", "result-owed", "late-entry", "wafer-results", "correction", "recall"});

constexpr HoldKind last_of(HoldKind) {
  return static_cast<HoldKind>(kHoldKindNames.size() - 1);
}

constexpr std::string_view name_of(HoldKind kind) {
  return kHoldKindNames.at(static_cast<std::size_t>(kind));
}

/// Returns true if the hold questions the wafers' quality, so that its release is a waiver.
constexpr bool is_quality_hold(HoldKind kind) {
  return kind == HoldKind::kChart || kind == HoldKind::kOutOfSpec ||
         kind == HoldKind::kMissingValues || kind == HoldKind::kReworkLimit ||
         kind == HoldKind::kQueueTime || kind == HoldKind::kSuspectWafers ||
         kind == HoldKind::kResistExpired || kind == HoldKind::kResultOwed ||
         kind == HoldKind::kLateEntry || kind == HoldKind::kWaferResults ||
         kind == HoldKind::kCorrection || kind == HoldKind::kRecall;
}

constexpr bool is_placed_by_user(HoldKind kind) {
  return kind == HoldKind::kUser || kind == HoldKind::kRecall;
}

/// Origin of the holds that people and their systems place.
inline constexpr std::string_view kUserOrigin = "user";

/// Returns who places holds of this kind: kUserOrigin or the name of a service.
constexpr std::string_view origin_of(HoldKind kind) {
  if (is_placed_by_user(kind)) return kUserOrigin;
  return kind == HoldKind::kChart ? "charts" : "scheduling";
}

struct HoldCause {
  HoldKind kind = HoldKind::kUser;
  std::string station = {};  ///< The station involved, if any.
  bool operator==(const HoldCause&) const = default;
};

}  // namespace cohort::services::catalog

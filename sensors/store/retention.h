/// The classes of records in a store's event table, and how many of each are kept.
#pragma once

#include "sensors/store/event.h"

namespace cohort::sensors {

/// Kind of a run record. It is not an enumerator because clients never receive it as an event:
/// StoreView::events() returns these records only if the filter lists this kind alone.
inline constexpr EventKind kRunRecord{32};
inline constexpr std::size_t kMaxRunRecordBytes = 65'536;
/// Number of run records that a store keeps. The oldest are deleted first.
inline constexpr std::size_t kMaxRunRecords = 100'000;

enum class Retention : std::uint8_t { kEvents, kGaps, kRuns };

constexpr Retention retention_of(EventKind kind) {
  if (kind == kRunRecord) return Retention::kRuns;
  return kind == EventKind::kGap ? Retention::kGaps : Retention::kEvents;
}

constexpr std::int64_t max_records(Retention retention) {
  if (retention == Retention::kRuns) return kMaxRunRecords;
  return retention == Retention::kGaps ? limits::kGapsKept : limits::kEventsKept;
}

}  // namespace cohort::sensors

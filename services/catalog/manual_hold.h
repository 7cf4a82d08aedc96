/// Identifies alarms for manual holds.
#pragma once

#include "services/catalog/facts.h"
#include "services/catalog/hold_kind.h"

namespace cohort::services::catalog {

/// Returns true if the alarm is for a lot that has only manual holds, which need no attention.
inline bool is_manual_hold(const AlarmFacts& facts) {
  return facts.origin == kUserOrigin && find_alarm_kind(facts.kind) == AlarmKind::kLotHeld;
}

}  // namespace cohort::services::catalog

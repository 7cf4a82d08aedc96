/// Identifies the alarms that report only a user's own decision.
#pragma once

#include "services/catalog/facts.h"
#include "services/catalog/hold_kind.h"

namespace cohort::services::catalog {

/// Returns true if the alarm reports a lot on which users placed all holds. Such an alarm needs no
/// attention.
inline bool is_manual_hold(const AlarmFacts& facts) {
  return facts.origin == kUserOrigin && find_alarm_kind(facts.kind) == AlarmKind::kLotHeld;
}

}  // namespace cohort::services::catalog

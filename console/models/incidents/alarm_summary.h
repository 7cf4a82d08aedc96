/// The console's own descriptions of the alarms whose texts quote a command line.
#pragma once

#include "console/models/incidents/alarm_kind.h"

namespace cohort::console {

/// Describes an alarm from its facts, as a predicate such as "is down until its PM is signed off".
/// Returns an empty string if the alarm's own text should be shown, because it has no command for
/// which the console offers an action.
QString alarmSummary(const AlarmFacts& facts);

}  // namespace cohort::console

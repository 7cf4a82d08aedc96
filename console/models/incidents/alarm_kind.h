/// The kind and subject of an alarm; see docs/reference/alarms.md.
#pragma once

#include "console/models/state/alarm.h"

namespace cohort::console {

using services::catalog::AlarmFacts;
using services::catalog::AlarmKind;

struct AlarmSubject {
  AlarmKind kind = AlarmKind::kUnknown;
  /// Name of the affected service, station, sensor, device, lot, sink, rule or suspect clock.
  QString name;
  int host = 0;  ///< Site number, or zero if the alarm names no host.
  int peer = 0;  ///< Site at the other end of the affected network path.
  bool operator==(const AlarmSubject&) const = default;
};

/// Returns the alarm's facts, derived from its name and text if a released version reported it.
AlarmFacts factsOf(const PlantAlarm& alarm);

AlarmSubject subjectOf(const QString& alarm, const AlarmFacts& facts);

/// Returns true if users placed all holds on the lot; such holds need no attention.
bool isManualHold(const AlarmFacts& facts);

}  // namespace cohort::console

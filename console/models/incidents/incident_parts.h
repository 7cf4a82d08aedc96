/// Building blocks for incident lists. Private to incident*.cpp.
#pragma once

#include "console/models/incidents/incident.h"

namespace cohort::console {

Incident incidentFrom(const PlantState& state, const PlantAlarm& alarm);
Incident incidentFrom(const PlantState& state, const Failure& failure);

/// Returns true for the alarm of a manual hold that has been released. It counts as closed even
/// without an acknowledgement, because the hold never needed attention.
inline bool isReleasedHold(const PlantAlarm& alarm) {
  return alarm.state == PlantAlarmState::kReturned && isManualHold(factsOf(alarm));
}

/// Links each incident directly to its root cause, and computes the counts and the urgency. With
/// `isFlood`, also groups unexplained alarms of the same kind under the earliest one.
void linkCauses(const PlantState& state, QList<Incident>& incidents, bool isFlood);
/// Sorts the incidents as described for incidentsOf(), and sets the impact of each root cause.
QList<Incident> orderByCause(const PlantState& state, const QList<Incident>& all);

inline QString hostIncident(int site) {
  return QStringLiteral("host %1").arg(site);
}
inline QString serviceIncident(const QString& service) {
  return QStringLiteral("service %1").arg(service);
}
inline QString memberIncident(const QString& service, int site) {
  return QStringLiteral("member %1 %2").arg(service).arg(site);
}

}  // namespace cohort::console

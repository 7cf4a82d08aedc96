#include "console/models/incidents/incident_parts.h"

#include <algorithm>

#include "console/models/incidents/incident_text.h"
#include "console/models/state/failure_text.h"

namespace cohort::console {

namespace {

QString idOf(const PlantAlarm& alarm, const AlarmSubject& subject) {
  if (subject.kind == AlarmKind::kHostLost) return hostIncident(subject.host);
  if (subject.kind == AlarmKind::kServiceMembers) return serviceIncident(subject.name);
  return alarm.name;
}

AlarmKind alarmKindOf(FailureKind kind) {
  if (kind == FailureKind::kSiteFailed || kind == FailureKind::kSiteAbsent) {
    return AlarmKind::kHostLost;
  }
  if (kind == FailureKind::kBelowMinimum) return AlarmKind::kServiceMembers;
  return kind == FailureKind::kBlocked ? AlarmKind::kNoQuorum : AlarmKind::kMemberFailed;
}

QString idOf(const Failure& failure) {
  switch (failure.kind) {
    case FailureKind::kSiteFailed:
    case FailureKind::kSiteAbsent:
      return hostIncident(failure.site);
    case FailureKind::kBelowMinimum:
      return serviceIncident(failure.service);
    case FailureKind::kBlocked:
      return QStringLiteral("quorum");
    case FailureKind::kMemberFailed:
    case FailureKind::kMemberSlow:
    case FailureKind::kMemberKilled:
      break;
  }
  return memberIncident(failure.service, failure.site);
}

}  // namespace

Incident incidentFrom(const PlantState& state, const PlantAlarm& alarm) {
  Incident incident;
  incident.facts = factsOf(alarm);
  incident.subject = subjectOf(alarm.name, incident.facts);
  incident.id = idOf(alarm, incident.subject);
  incident.priority = std::clamp(alarm.priority, 1, 4);
  incident.occurrence = alarm.times;
  incident.alarm = alarm.name;
  incident.about = alarmSourceText(state, alarm, incident.subject);
  incident.what = alarmDescription(state, alarm, incident.subject);
  incident.sinceMs = alarm.raisedMs;
  incident.clearedMs = alarm.clearedMs;
  const bool isShelved = alarm.state == PlantAlarmState::kShelved;
  incident.by = isShelved ? alarm.shelvedBy : alarm.acknowledgedBy;
  incident.byMs = isShelved ? alarm.shelvedUntilMs : alarm.acknowledgedMs;
  return incident;
}

Incident incidentFrom(const PlantState& state, const Failure& failure) {
  Incident incident;
  incident.id = idOf(failure);
  incident.state = failure.isOver ? IncidentState::kOver : IncidentState::kNoAlarm;
  incident.subject = {alarmKindOf(failure.kind), failure.service, failure.site};
  incident.priority = failure.priority;
  incident.about = failureSource(state, failure);
  incident.what = failureWhat(state, failure);
  incident.sinceMs = failure.sinceMs;
  incident.clearedMs = failure.clearedMs;
  incident.failure = failure.id;
  return incident;
}

}  // namespace cohort::console

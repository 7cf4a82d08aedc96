/// Incidents: alarms and console-detected failures, deduplicated and grouped by root cause.
#pragma once

#include "console/models/incidents/alarm_kind.h"
#include "console/models/state/plant_state.h"

namespace cohort::console {

/// The first four states count as open.
enum class IncidentState {
  kUnacknowledged,
  kNoAlarm,  ///< The incident is active, but either needs no acknowledgement or has no alarm yet.
  kAcknowledged,
  kReturned,      ///< Cleared but not acknowledged.
  kShelved,       ///< Temporarily hidden by a user.
  kSuppressed,    ///< Suppressed because a user put the lot on hold.
  kOutOfService,  ///< Expected while the station or host is out of service.
  kOver,          ///< Cleared and acknowledged.
};

struct Incident {
  /// Incident id. It is derived from the affected object, so a failure and its alarm have the same
  /// id.
  QString id;
  IncidentState state = IncidentState::kUnacknowledged;
  AlarmSubject subject;
  AlarmFacts facts;  ///< Empty if there is no alarm.
  int priority = 3;
  QString about;         ///< Affected object, such as "TRK1" or "emulsion on beta".
  QString what;          ///< Description in the present tense, such as "is down".
  qint64 sinceMs = 0;    ///< Start time; zero if the incident began before the console started.
  qint64 clearedMs = 0;  ///< Time at which the incident cleared; zero while it is active.
  QString alarm;         ///< Alarm name; empty if there is no alarm.
  QString failure;       ///< Failure id; empty if the console detected no failure.
  QString cause;         ///< Id of the root cause; empty for a root cause.
  /// True if the incident was grouped under `cause` during an alarm flood only because the two are
  /// similar.
  bool isSimilar = false;
  int occurrence = 1;    ///< Number of times the alarm was raised since it was last closed.
  int consequences = 0;  ///< Number of incidents caused by this one.
  /// Number of unacknowledged alarms for this incident and its consequences.
  int unacknowledged = 0;
  int urgency = 3;  ///< Highest priority among the incident and its consequences.
  QString impact;   ///< Impact on the plant; may be empty.
  QString by;       ///< User who acknowledged or shelved the alarm.
  /// Time at which the alarm was acknowledged or its shelving expires; zero if unknown.
  qint64 byMs = 0;
  bool operator==(const Incident&) const = default;
};

/// Returns true if the incident has not cleared, even if it is hidden.
bool isActive(const Incident& incident);
/// Returns true if the incident needs attention: it is neither hidden nor closed.
bool isOpen(const Incident& incident);

/// Lists each root cause followed by its consequences. Active unacknowledged incidents come first,
/// then other active ones, then cleared ones. Ties are broken by priority, then by age.
QList<Incident> incidentsOf(const PlantState& state);

/// Lists closed incidents by root cause, newest first. Combines the console's alarm history, the
/// older alarms in `record`, and failures that raised no alarm.
QList<Incident> closedIncidents(const PlantState& state, const QList<PlantAlarm>& record);

/// Returns a pointer into `incidents`, or null if `id` is not found.
const Incident* findIncident(const QList<Incident>& incidents, const QString& id);
/// Finds an incident by its id, alarm name or failure id. Returns null if there is no match.
const Incident* incidentOf(const QList<Incident>& incidents, const QString& any);
/// Returns the first open incident, or null if there is none. This incident is shown in the alarm
/// strip.
const Incident* firstRootCause(const QList<Incident>& incidents);
/// Counts the open root causes. Consequences are never counted, so counts match the listed rows.
int countOpen(const QList<Incident>& incidents);
/// Counts the open root causes that have an unacknowledged alarm, including among their
/// consequences.
int countUnacknowledged(const QList<Incident>& incidents);

/// Returns false if the plant has an alarm service that is not responding.
bool areAlarmsKnown(const PlantState& state);

/// Cache for incidentsOf(), rebuilt only when the relevant parts of the state change.
class IncidentList {
 public:
  const QList<Incident>& of(const PlantStatePtr& state);

 private:
  PlantStatePtr state_;
  QList<Incident> incidents_;
};

}  // namespace cohort::console

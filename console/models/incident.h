/// What is wrong in the plant, by first cause: its alarms and the failures that this console saw,
/// each once, with what followed from them.
#pragma once

#include "console/models/alarm_kind.h"
#include "console/models/plant_state.h"

namespace cohort::console {

/// The first four are open.
enum class IncidentState {
  kUnacknowledged,
  kNoAlarm,  ///< it stands; no person has to see it, or its alarm comes in some seconds
  kAcknowledged,
  kReturned,      ///< over, and not acknowledged
  kShelved,       ///< by a person, for a while
  kSuppressed,    ///< a person wanted it: the lot is held on purpose
  kOutOfService,  ///< its station is in maintenance or out of use
  kOver,          ///< and acknowledged
};

struct Incident {
  QString id;  ///< of the thing that is wrong, so that it stays when an alarm joins a failure
  IncidentState state = IncidentState::kUnacknowledged;
  AlarmSubject subject;
  int priority = 3;
  QString about;         ///< "gamma", "TRK1", "emulsion on beta"
  QString what;          ///< "is gone", in the present tense
  qint64 sinceMs = 0;    ///< 0: before this console came
  qint64 overMs = 0;     ///< 0: it stands
  QString alarm;         ///< its name; empty: there is none
  QString failure;       ///< its id; empty: this console saw none
  QString cause;         ///< id of the first cause; empty: it is one
  bool isAlike = false;  ///< only like its "cause": grouped while there is a flood
  int followed = 0;      ///< incidents that have this one as their cause
  int unseen = 0;        ///< alarms to acknowledge, of this one and of what followed
  int urgency = 3;       ///< the most urgent priority of both
  QString meaning;       ///< for the plant; may be empty
  QString by;            ///< the person that acknowledged or shelved it
  qint64 byMs = 0;       ///< since when, or until when it is shelved; 0: unknown
  bool operator==(const Incident&) const = default;
};

/// True until it is over; also of one that is hidden.
bool stands(const Incident& incident);
/// True if it asks for a person: it is neither hidden nor over and seen.
bool isOpen(const Incident& incident);

/// Each first cause is followed by what followed from it. What stands and is unseen comes first,
/// then what stands, then what is over; of these the most urgent, and then the oldest.
QList<Incident> incidentsOf(const PlantState& state);

/// What is over and seen, the latest first and by cause: from the alarm service's tables, from
/// `record` (what the plant's recorder has of the time before), and failures without an alarm.
QList<Incident> earlierIncidents(const PlantState& state, const QList<PlantAlarm>& record);

/// Null if there is none. The pointer lives as long as the list.
const Incident* findIncident(const QList<Incident>& incidents, const QString& id);
/// The incident that an alarm's name, a failure's id or an incident's id leads to, or null.
const Incident* incidentOf(const QList<Incident>& incidents, const QString& any);
/// What the strip names: the first one that is open, or null.
const Incident* firstCause(const QList<Incident>& incidents);
int countOpen(const QList<Incident>& incidents);
/// Alarms that people have to acknowledge.
int countUnseen(const QList<Incident>& incidents);
/// First causes that are open.
int countCauses(const QList<Incident>& incidents);

/// False if the plant has an alarm service that does not answer: there may be alarms.
bool areAlarmsKnown(const PlantState& state);

/// The incidents of the last state that was asked for: made anew only if it differs in them.
class IncidentList {
 public:
  const QList<Incident>& of(const PlantStatePtr& state);

 private:
  PlantStatePtr state_;
  QList<Incident> incidents_;
};

}  // namespace cohort::console

#include "console/models/incidents/incident_actions.h"

#include <QHash>
#include <QSet>

namespace cohort::console {

CommandDraft alarmDraft(CommandAction action, const PlantAlarm& alarm) {
  CommandDraft draft = draftOf(action, alarm.name);
  draft.seen = alarm.sight;
  return draft;
}

QList<CommandDraft> acknowledgements(const PlantState& state, const QList<Incident>& incidents,
                                     const QStringList& ids, bool unfolded) {
  const QSet<QString> wanted(ids.cbegin(), ids.cend());
  QSet<QString> names;
  for (const Incident& one : incidents) {
    const bool matchesSelection =
        wanted.contains(one.id) || (!unfolded && wanted.contains(one.cause));
    if (!matchesSelection || one.alarm.isEmpty()) continue;
    if (one.state == IncidentState::kOver) {
      // A released hold is closed but still in the alarm table. Never act on a later occurrence.
      const PlantAlarm* const current = findAlarm(state, one.alarm);
      if (current == nullptr || current->raisedMs != one.sinceMs) continue;
    }
    names.insert(one.alarm);
  }
  QList<CommandDraft> drafts;
  if (names.isEmpty()) return drafts;
  for (const PlantAlarm& alarm : state.alarms.alarms) {
    if (!names.contains(alarm.name) || !alarm.acknowledgedBy.isEmpty()) continue;
    drafts.append(alarmDraft(CommandAction::kAcknowledgeAlarm, alarm));
  }
  return drafts;
}

}  // namespace cohort::console

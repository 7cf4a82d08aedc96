/// Builds alarm commands from the state shown to the user.
#pragma once

#include <QStringList>

#include "console/models/incidents/incident.h"
#include "console/models/operations/command_text.h"

namespace cohort::console {

/// Builds a command for the alarm as it is currently displayed.
CommandDraft alarmDraft(CommandAction action, const PlantAlarm& alarm);

/// Builds an acknowledge command for each unacknowledged alarm of the incidents in `ids`.
/// Consequential alarms are also included, unless they are shown as separate rows (`unfolded` is
/// true).
QList<CommandDraft> acknowledgements(const PlantState& state, const QList<Incident>& incidents,
                                     const QStringList& ids, bool unfolded);

}  // namespace cohort::console

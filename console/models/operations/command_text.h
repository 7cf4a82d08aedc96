/// The words around commands: what an act would do to the plant, before and after it is asked for.
#pragma once

#include "console/models/operations/command_draft.h"

namespace cohort::console {

/// Returns true if the action starts, stops or kills a member.
bool isMemberAction(CommandAction action);
/// True for those that take several steps and are over when the last one is.
bool isHostAction(CommandAction action);
/// The same for drafts of which the plant would say the same.
QString actId(const CommandDraft& draft);

/// "Stop emulsion on plant-2": verb and object, for the title and the button.
QString commandTitle(const PlantState& state, const CommandDraft& draft);
/// What the service itself says that it would do now; null: it has not said yet.
const Foresight* foresightOf(const PlantState& state, const CommandDraft& draft);
/// What it does, with numbers: "Stopping ... leaves emulsion with 2 of 3 members (minimum 2)."
QString commandConsequence(const PlantState& state, const CommandDraft& draft);
/// Why the service cannot be started at the host now; empty: it can.
QString startRefused(const PlantState& state, const QString& service, int host);
/// True if the act takes a service below its minimum: the operator must type the target's name.
bool endangersService(const PlantState& state, const CommandDraft& draft);
/// The number of the service's view, as in a command: 0 if it has no members.
quint64 viewOf(const PlantState& state, const QString& service);
/// Empty, or what changed since the operator looked: "The view of emulsion moved from 41 to 42...".
QString viewMoved(const PlantState& state, const CommandDraft& draft);
/// "Stop emulsion on plant-2" of a command that was sent.
QString commandTitle(const PlantState& state, const CommandRecord& record);
/// "sent", "accepted", "no report yet", "outcome unknown: check the host" and so on.
QString commandPhaseWord(const CommandRecord& record, qint64 nowMs);
/// True until the plant has reported or refused it.
bool isPending(const CommandRecord& record);
/// The latest pending command for a member of the service at the site, or null.
const CommandRecord* pendingFor(const PlantState& state, const QString& service, int site);

}  // namespace cohort::console

/// The batches of the Lots screen: one command for all selected lots, and experiments.
#pragma once

#include "console/models/operations/command_batch.h"

namespace cohort::console {

/// Returns true if the command can be applied to several lots with the same arguments.
bool appliesToSelection(CommandAction action);
/// Returns "lot A-1" or "3 lots".
QString lotCountText(const QStringList& lots);

/// Returns the batch that applies a command to each lot. Scrap then covers all wafers.
/// Requires: appliesToSelection(action).
CommandBatch selectionBatch(const PlantStatePtr& state, CommandAction action,
                            const QStringList& lots);

/// Returns the batch that splits off the wafers in `slotNumbers` and changes one step for them
/// (docs/guide/experiments.md).
CommandBatch experimentBatch(const PlantState& state, const QString& lot,
                             const QList<int>& slotNumbers);

/// Formats slot numbers as the value of a field, such as "7,12".
std::string slotsArgument(const QList<int>& slotNumbers);

}  // namespace cohort::console

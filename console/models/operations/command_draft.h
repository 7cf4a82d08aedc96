/// Commands that a user is preparing, and their descriptions in the catalog.
#pragma once

#include "console/models/common/replies.h"
#include "console/models/state/plant_state.h"
#include "services/catalog/arguments.h"

namespace cohort::console {

namespace catalog = services::catalog;

/// A command before it is confirmed.
struct CommandDraft {
  CommandAction action = CommandAction::kStart;
  QString target;  ///< Name of the object to act on. If empty, the form asks for it.
  /// Values of the command's other fields. A "reason" is only a suggestion for the form.
  catalog::Arguments arguments;
  QString seen;  ///< State of the target as the user saw it, in its service's words.
  /// Identifier with which scheduling executes the command only once, however often it is sent.
  /// It is also the CommandRecord::id. Zero if the command is never sent again.
  qint64 requestId = 0;
  qint64 batchId = 0;  ///< Identifier shared by the commands of one BatchRun; zero for others.

  // Commands for services and hosts have no fields in the catalog, and use these members.
  int site = 0;
  /// Minutes (kTakeHostOut), the other host (kMoveService), or members wanted (kSpreadService).
  int count = 1;
  quint64 viewSeen = 0;  ///< The group's view as the user saw it.

  bool operator==(const CommandDraft&) const = default;
};

/// Returns a draft of `command`. The argument that names the target becomes CommandDraft::target.
CommandDraft draftOf(const catalog::Command& command, catalog::Arguments arguments = {});
CommandDraft draftOf(CommandAction action, const QString& target,
                     catalog::Arguments arguments = {});
/// Returns the draft's target and arguments, and `reason` if the command has a field for it.
catalog::Arguments argumentsOf(const CommandDraft& draft, const QString& reason = {});

inline CommandAction actionOf(const catalog::Command& command) {
  return CommandAction(command.action);
}
/// Returns the description of an action. An action of a later release gets an empty description.
const catalog::Command& commandOf(CommandAction action);
/// Returns the field that names the command's target, or null.
const catalog::Field* targetFieldOf(const catalog::Command& command);
/// Returns the commands for which the console has a form, in catalog order.
const QList<const catalog::Command*>& formCommands();
/// Returns the commands of formCommands() that act on this kind of object.
QList<const catalog::Command*> commandsFor(catalog::Target target);

/// Returns the command's title with the name of its target, such as "Hold lot A-007".
QString commandTitle(const catalog::Command& command, const QString& target);
/// Returns the command's title without a target, such as "Hold lot".
QString commandLabel(const catalog::Command& command);

}  // namespace cohort::console

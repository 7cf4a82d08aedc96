#include "console/models/operations/command_draft.h"

#include <QRegularExpression>

namespace cohort::console {

CommandDraft draftOf(const catalog::Command& command, catalog::Arguments arguments) {
  CommandDraft draft;
  draft.action = actionOf(command);
  if (const catalog::Field* const field = targetFieldOf(command)) {
    draft.target = toQString(catalog::text_of(arguments, field->name));
    arguments.erase(std::string(field->name));
  }
  draft.arguments = std::move(arguments);
  return draft;
}

CommandDraft draftOf(CommandAction action, const QString& target, catalog::Arguments arguments) {
  CommandDraft draft;
  draft.action = action;
  draft.target = target;
  draft.arguments = std::move(arguments);
  return draft;
}

catalog::Arguments argumentsOf(const CommandDraft& draft, const QString& reason) {
  const catalog::Command& command = commandOf(draft.action);
  catalog::Arguments arguments = draft.arguments;
  const catalog::Field* const field = targetFieldOf(command);
  if (field != nullptr && !draft.target.isEmpty()) {
    arguments[std::string(field->name)] = draft.target.toStdString();
  }
  arguments.erase("reason");
  if (!reason.isEmpty() && command.field("reason") != nullptr) {
    arguments["reason"] = reason.toStdString();
  }
  return arguments;
}

const catalog::Command& commandOf(CommandAction action) {
  static const catalog::Command kUnknown = {};
  const catalog::Command* const command = catalog::find_action(int(action));
  return command != nullptr ? *command : kUnknown;
}

const catalog::Field* targetFieldOf(const catalog::Command& command) {
  const bool hasTarget = command.target != catalog::Target::kNone && !command.fields.empty();
  return hasTarget ? &command.fields.front() : nullptr;
}

const QList<const catalog::Command*>& formCommands() {
  static const QList<const catalog::Command*> kCommands = [] {
    QList<const catalog::Command*> commands;
    for (const catalog::Command& command : catalog::all_commands()) {
      const bool hasForm = command.console == catalog::Form::kDerived ||
                           (command.console == catalog::Form::kCustom && !command.fields.empty());
      if (hasForm) commands.append(&command);
    }
    return commands;
  }();
  return kCommands;
}

QList<const catalog::Command*> commandsFor(catalog::Target target) {
  QList<const catalog::Command*> commands = formCommands();
  commands.removeIf([target](const catalog::Command* one) { return one->target != target; });
  return commands;
}

QString commandTitle(const catalog::Command& command, const QString& target) {
  if (target.isEmpty()) return commandLabel(command);
  return toQString(
      catalog::fill_in(command.title, argumentsOf(draftOf(actionOf(command), target))));
}

QString commandLabel(const catalog::Command& command) {
  // A preposition goes with the placeholder after it: "Sign off PM on {station}" is "Sign off PM".
  static const QRegularExpression kTarget(QStringLiteral("( of lot| of| on| at)? \\{\\w+\\}"));
  return toQString(command.title).remove(kTarget);
}

}  // namespace cohort::console

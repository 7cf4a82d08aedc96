#include "console/models/shell/palette_commands.h"

#include "console/models/operations/command_text.h"

namespace cohort::console {

QStringList commandKeywords(const catalog::Command& command) {
  const QString verb = toQString(command.name).section(QLatin1Char(' '), 1);
  QStringList words = (commandLabel(command).toLower() + QLatin1Char(' ') + verb)
                          .split(QLatin1Char(' '), Qt::SkipEmptyParts);
  words += verb.split(QLatin1Char('-'));
  // "lot" names the kind of object, and "a" would capture the beginning of a name.
  words.removeAll(QStringLiteral("lot"));
  words.removeAll(QStringLiteral("a"));
  return words << QStringLiteral("commands");
}

QStringList withCommandKeywords(QStringList words, catalog::Target target) {
  for (const catalog::Command* command : commandsFor(target)) words += commandKeywords(*command);
  return words;
}

QString screenOffering(const catalog::Command& command) {
  if (command.console == catalog::Form::kNone || formCommands().contains(&command)) return {};
  if (actionOf(command) == CommandAction::kSignShiftNote) return QStringLiteral("shift");
  return isHostAction(actionOf(command)) ? QStringLiteral("hosts") : QStringLiteral("groups");
}

}  // namespace cohort::console

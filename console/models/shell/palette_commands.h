/// The words by which the palette finds the catalog's commands. Private to the palette.
#pragma once

#include "console/models/operations/command_draft.h"

namespace cohort::console {

/// Returns the lower-case words of the command's label and name, and "commands", which all share.
QStringList commandKeywords(const catalog::Command& command);
/// Returns `words` and the keywords of all commands for this kind of object.
QStringList withCommandKeywords(QStringList words, catalog::Target target);

/// Returns the screen that offers a command without a form, or an empty string.
QString screenOffering(const catalog::Command& command);

}  // namespace cohort::console

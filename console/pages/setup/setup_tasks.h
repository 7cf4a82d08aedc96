/// Set-up tasks: forms whose work is done by the `cohort` command.
#pragma once

#include <QStringList>

namespace cohort::console {

struct SetupField {
  /// kSheets is a file or a folder. kPassword goes to standard input. kOptions is split into words.
  enum class Kind { kText, kChoice, kPassword, kOptions, kFile, kSheets, kFolder, kNewFile };
  Kind kind = Kind::kText;
  QString label;
  QString value = {};  ///< Initial value; for kChoice, the choices separated by spaces.
  QString hint = {};   ///< Placeholder of an optional field. A field without one is required.
};

/// The arguments of one `cohort` command, separated by spaces. "{0}" stands for the value of field
/// 0, and "{plant}" for the plant file. A word whose field is empty is left out.
struct SetupStep {
  const char* words = "";
  bool isQuiet = false;  ///< True if the output is shown only when the command fails.
};

struct SetupTask {
  QString id;
  QString title;
  QString effect;
  QString button;
  QList<SetupField> fields;
  QList<SetupStep> preview;  ///< Must succeed on the same values before `command` may run.
  SetupStep command;
  QString plantFile = {};
  /// True if the commands work on a copy of the plant file, which replaces it when all succeed.
  bool editsPlantFile = false;
  bool opensResult = false;  ///< True if the last field names a page to open for printing.
};

/// Returns the tasks of the Set-up menu. `lot` is the lot to suggest, and may be empty.
QList<SetupTask> setupTasks(const QString& plantFile, const QString& lot, bool hasUsers = true);
/// Returns the task that converts `sheets` to the plant file in its second field.
SetupTask newLineTask(const QString& sheets, const QString& plantFile);

/// Returns the link beside a plant file that points to its sheets, as deploy/line keeps it.
QString sheetsLinkOf(const QString& plantFile);
/// Returns the path of the `cohort` command: beside this program, or else just its name.
QString cohortProgram();

}  // namespace cohort::console

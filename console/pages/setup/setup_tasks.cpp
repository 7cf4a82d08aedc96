#include "console/pages/setup/setup_tasks.h"

#include <QCoreApplication>
#include <QDate>
#include <QDir>
#include <QFileInfo>

#include "console/models/common/translate.h"

namespace cohort::console {

namespace {

SetupField conversionOptions() {
  return {SetupField::Kind::kOptions,
          tr("Corrections"),
          {},
          tr("optional, such as --column routes.Tool=Machine")};
}

QList<SetupTask> inputTasks(const QString& plantFile, bool hasUsers) {
  using enum SetupField::Kind;
  SetupTask sheets{
      QStringLiteral("sheets"),
      tr("Apply edited sheets"),
      tr("Nothing changes until you have seen the preview and click Apply. If it leaves lots on an "
         "earlier route, press Ctrl+K afterwards and type \"current route\"."),
      tr("Apply"),
      {{kSheets, tr("Sheets"), QFile::symLinkTarget(sheetsLinkOf(plantFile))}, conversionOptions()},
      {{"plant convert --sheets={0} --output={plant} --dry-run {1}"},
       {"plant convert --sheets={0} --output={plant} {1}", true},
       {"--config={plant} --dry-run plant apply"}},
      {"--config={plant} plant apply --yes"}};
  sheets.editsPlantFile = true;
  return {sheets,
          {QStringLiteral("wip"),
           tr("Import WIP"),
           tr("Loads the lots that are already in the line, from a sheet with a row for each."),
           tr("Import"),
           {{kFile, tr("WIP sheet")},
            {kOptions, tr("Corrections"), {}, tr("optional, such as --column lot=Batch")}},
           {{"--config={plant} --dry-run lots import {0} {1}"}},
           {"--config={plant} lots import {0} {1} --yes"}},
          {QStringLiteral("user"),
           tr("Add a user"),
           tr("The first user must be an admin. From then on, everybody must log in (Ctrl+L)."),
           tr("Add user"),
           {{kText, tr("User name")},
            {kChoice, tr("Role"),
             hasUsers ? QStringLiteral("operator engineer maintainer viewer admin")
                      : QStringLiteral("admin")},
            {kPassword, tr("Password")},
            {kPassword, tr("Password again")}},
           {},
           {"--config={plant} users add --roles={1} -- {0}"}}};
}

QList<SetupTask> outputTasks(const QString& lot) {
  using enum SetupField::Kind;
  const auto file = [](const QString& name) {
    return SetupField{kNewFile, tr("Save as"), QDir::home().filePath(name)};
  };
  const QString prints = tr("Saves a page and opens it in your browser, where you can print it.");
  QList<SetupTask> tasks = {{QStringLiteral("traveler"),
                             tr("Print a traveler"),
                             prints,
                             tr("Save and open"),
                             {{kText, tr("Lot"), lot}, file(QStringLiteral("traveler.html"))},
                             {},
                             {"--config={plant} lots traveler --html={1} -- {0}"}},
                            {QStringLiteral("labels"),
                             tr("Print tool labels"),
                             prints,
                             tr("Save and open"),
                             {file(QStringLiteral("tool-labels.html"))},
                             {},
                             {"--config={plant} stations labels --html={0}"}}};
  for (SetupTask& task : tasks) task.opensResult = true;
  tasks += {{QStringLiteral("export"),
             tr("Export lot history"),
             tr("Writes a .csv, .jsonl or .parquet table."),
             tr("Export"),
             {{kChoice, tr("One row for each of the"), QStringLiteral("steps values lots events")},
              {kText, tr("From"), {}, tr("optional: a date, or 30d")},
              file(QStringLiteral("lots-%1.csv").arg(QDate::currentDate().toString(Qt::ISODate)))},
             {},
             {"--config={plant} lots export --table={0} --from={1} {2}"}},
            {QStringLiteral("backup"),
             tr("Back up now"),
             tr("Backs up a line on one machine while it runs. Choose a folder on another disk."),
             tr("Back up"),
             {{kFolder, tr("Folder"), {}, tr("the backup folder in the plant file")}},
             {},
             {"--config={plant} plant backup {0}"}}};
  return tasks;
}

}  // namespace

QList<SetupTask> setupTasks(const QString& plantFile, const QString& lot, bool hasUsers) {
  QList<SetupTask> tasks = inputTasks(plantFile, hasUsers) + outputTasks(lot);
  for (SetupTask& task : tasks) task.plantFile = plantFile;
  return tasks;
}

SetupTask newLineTask(const QString& sheets, const QString& plantFile) {
  using enum SetupField::Kind;
  return {
      QStringLiteral("new"),
      tr("Create a line"),
      tr("Check the limits below. The line keeps running when you close the console, until you "
         "stop it in the start window or shut this computer down."),
      tr("Create and start"),
      {{kSheets, tr("Sheets"), sheets}, {kNewFile, tr("Save as"), plantFile}, conversionOptions()},
      {{"plant convert --sheets={0} --output={1} --dry-run {2}"}},
      {"plant convert --sheets={0} --output={1} {2}", true}};
}

QString sheetsLinkOf(const QString& plantFile) {
  const QFileInfo file(plantFile);
  return file.dir().filePath(file.completeBaseName() + QStringLiteral(".sheets"));
}

QString cohortProgram() {
  const QString name = QStringLiteral("cohort");
  const QString beside = QDir(QCoreApplication::applicationDirPath()).filePath(name);
  return QFileInfo(beside).isExecutable() ? beside : name;
}

}  // namespace cohort::console

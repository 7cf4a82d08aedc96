#include "console/app/log_mode.h"

#include <QApplication>
#include <QComboBox>
#include <QDialog>
#include <QDir>
#include <QFormLayout>
#include <QPushButton>
#include <QRegularExpression>
#include <QScreen>
#include <cstdio>

#include "console/bridge/history/log_answers.h"
#include "console/models/common/translate.h"
#include "console/pages/common/label.h"
#include "console/pages/shell/log_window.h"

namespace cohort::console {

namespace {

QString saveLogScreenshots(LogWindow& window, const QString& folder) {
  constexpr int kLayoutRounds = 10;  // A reply may cause another request, or a new layout.
  const QStringList screens = window.screens();
  window.resize(1366, 768);
  window.show();
  for (const QString& screen : screens) {
    window.goTo(screen);
    for (int round = 0; round < kLayoutRounds; ++round) QApplication::processEvents();
    const QString path = QDir(folder).filePath(screen + QStringLiteral(".png"));
    if (!window.grab().save(path)) return tr("cannot write %1").arg(path);
  }
  std::printf("Saved %d screenshots to %s\n", int(screens.size()), folder.toUtf8().constData());
  return {};
}

/// Asks which columns divide the log into runs, and adds them to `layout`. Suggests the columns
/// that `remarks` report as ignored. Returns false if the user names none.
bool askForRunColumns(const std::vector<std::string>& remarks, sensors::Layout& layout) {
  static const QRegularExpression kIgnored(QStringLiteral("column '(.*)' is ignored"));
  QStringList unused;
  for (const std::string& remark : remarks)
    unused += kIgnored.match(QString::fromStdString(remark)).captured(1);
  unused.removeAll(QString());
  unused.removeDuplicates();
  QDialog dialog;
  dialog.setWindowTitle(tr("Divide the log into runs"));
  auto* const form = new QFormLayout(&dialog);
  const auto addColumn = [&](const QString& label, qsizetype suggestion) {
    auto* const box = new QComboBox(&dialog);
    box->setEditable(true);
    box->addItems(QStringList{QString()} + unused);
    box->setCurrentText(unused.value(suggestion));
    addFormRow(form, label, box);
    return box;
  };
  const QComboBox* const run = addColumn(tr("Column that names the wafer or run"), 0);
  const QComboBox* const step = addColumn(tr("Column that names the recipe step (optional)"), 1);
  auto* const open = new QPushButton(tr("Open the log"), &dialog);
  addFormRow(form, {}, open);
  QObject::connect(open, &QPushButton::clicked, &dialog, &QDialog::accept);
  if (dialog.exec() != QDialog::Accepted || run->currentText().isEmpty()) return false;
  layout["run-column"] = {run->currentText().toStdString()};
  if (!step->currentText().isEmpty()) layout["step-column"] = {step->currentText().toStdString()};
  return true;
}

}  // namespace

QString runLogs(Options options, Preferences& preferences, bool asksForRuns) {
  cli::Printer printer(stdout, stderr, "cohort-console");
  Result<cli::LogFiles> loaded =
      cli::load_log_files(options.logs, cli::MissingTimes::kAssume, printer);
  if (asksForRuns && loaded && loaded->runs.empty() &&
      askForRunColumns(loaded->remarks, options.logs.source.layout)) {
    loaded = cli::load_log_files(options.logs, cli::MissingTimes::kAssume, printer);
  }
  if (!loaded) return QString::fromStdString(cli::harmless(loaded.error().text));
  OpenLogs logs = describeLogs(*loaded->store, loaded->runs);
  for (const std::string& file : options.logs.source.files)
    logs.files += QString::fromStdString(file);
  for (const std::string& text : loaded->remarks) logs.remarks += QString::fromStdString(text);
  logs.span = {loaded->first.ns, loaded->last.ns};
  rankLoggedRuns(loaded->store, loaded->runs, logs);
  const auto answer = [store = loaded->store](const HistoryQuestion& question) {
    return answerFromLogs(store, question);
  };
  LogWindow window(std::move(logs), answer, preferences.zone());
  if (!options.tour.isEmpty()) return saveLogScreenshots(window, options.tour);
  // Without a window manager, nothing acts on the request to maximize.
  window.setGeometry(window.screen()->availableGeometry());
  window.showMaximized();
  QApplication::exec();
  return {};
}

}  // namespace cohort::console

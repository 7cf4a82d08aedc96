#include "console/app/log_mode.h"

#include <QApplication>
#include <QDir>
#include <QScreen>
#include <cstdio>

#include "console/bridge/history/log_answers.h"
#include "console/models/common/translate.h"
#include "console/pages/shell/log_window.h"

namespace cohort::console {

namespace {

QString saveLogScreenshots(LogWindow& window, const QString& folder) {
  constexpr int kLayoutRounds = 10;  // A reply may cause another request, or a new layout.
  const QStringList screens = {QStringLiteral("history"), QStringLiteral("charts")};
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

}  // namespace

QString runLogs(const Options& options, Preferences& preferences) {
  cli::Printer printer(stdout, stderr, "cohort-console");
  const Result<cli::LogFiles> loaded =
      cli::load_log_files(options.logs, cli::MissingTimes::kAssume, printer);
  if (!loaded) return QString::fromStdString(cli::harmless(loaded.error().text));
  OpenLogs logs = describeLogs(*loaded->store, loaded->runs);
  for (const std::string& file : options.logs.source.files)
    logs.files += QString::fromStdString(file);
  for (const std::string& text : loaded->remarks) logs.remarks += QString::fromStdString(text);
  logs.span = {loaded->first.ns, loaded->last.ns};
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

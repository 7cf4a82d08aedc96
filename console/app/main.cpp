/// cohort-console: the operator console of one plant.
#include <QApplication>
#include <QDateTime>
#include <QFile>
#include <QFileInfo>
#include <QIcon>
#include <QTimer>
#include <cstdio>
#include <limits>
#include <memory>

#include "console/app/local_line.h"
#include "console/app/log_mode.h"
#include "console/app/options.h"
#include "console/app/recorder.h"
#include "console/app/start_window.h"
#include "console/app/tour.h"
#include "console/bridge/live/live_source.h"
#include "console/bridge/recording/recorded_source.h"
#include "console/bridge/recording/recording_file.h"
#include "console/bridge/timeline/large_blocks.h"
#include "console/models/common/translate.h"
#include "console/pages/common/label.h"
#include "console/pages/shell/layout_saver.h"
#include "console/pages/shell/main_window.h"
#include "console/pages/shell/navigator.h"
#include "console/pages/shell/preferences.h"
#include "console/pages/style/theme.h"
#include "platform/config/files.h"
#include "platform/config/plant_file.h"
#include "platform/config/time_zone.h"
#include "services/catalog/calendar.h"

namespace {

using namespace cohort::console;

constexpr int kTickMs = 1'000;
/// By then a running plant has answered every question of the bridge.
constexpr int kTourAfterMs = 6'000;
/// Of a recording, before the window comes: all of a short one.
constexpr qsizetype kEventsFirst = 2'000;

int fail(const QString& text) {
  std::fprintf(stderr, "cohort-console: %s\n", text.toUtf8().constData());
  return 2;
}

/// Pictures and recordings need no screen. False: this start needs one, and there is none.
bool choosePlatform(const Options& options) {
  if (!qEnvironmentVariableIsEmpty("QT_QPA_PLATFORM")) return true;
  const bool display =
      !qEnvironmentVariableIsEmpty("DISPLAY") || !qEnvironmentVariableIsEmpty("WAYLAND_DISPLAY");
  if (display && options.tour.isEmpty()) return true;
  qputenv("QT_QPA_PLATFORM", "offscreen");
  return !options.tour.isEmpty() || !options.record.isEmpty();
}

/// Of a built-in recording, or of a file.
QString pathOf(const QString& scenario) {
  const QString built = QStringLiteral(":/demo/%1.jsonl").arg(scenario);
  return QFile::exists(built) ? built : scenario;
}

int report(const TourResult& result, const QString& folder) {
  if (!result.fault.isEmpty()) return fail(result.fault);
  std::printf("Saved %d screenshots to %s\n", result.pictures, folder.toUtf8().constData());
  return 0;
}

void openLink(MainWindow& window, const QString& link) {
  if (const auto place = parseLink(link)) window.jumps()->open(*place);
}

int runRecording(QApplication& application, const Options& options, Preferences& preferences) {
  auto recording = std::make_unique<RecordingFile>(pathOf(options.demo));
  if (!recording->fault().isEmpty()) return fail(recording->fault());
  if (const QFileInfo file(pathOf(options.demo)); file.isFile() && file.size() == 0) {
    return fail(tr("%1: the recording is empty").arg(options.demo));
  }
  RecordedSource source({});
  // Pictures need all of it, a person the beginning.
  source.read(std::move(recording),
              options.tour.isEmpty() ? kEventsFirst : std::numeric_limits<qsizetype>::max());
  if (!source.fault().isEmpty()) return fail(options.demo + QStringLiteral(": ") + source.fault());
  MainWindow window(&source, &preferences, true, [&source] { return source.nowMs(); });
  if (!options.tour.isEmpty()) {
    return report(tourRecording(window, source, preferences, options.tour), options.tour);
  }
  QTimer ticker;
  QObject::connect(&ticker, &QTimer::timeout, &window, &MainWindow::tick);
  ticker.start(kTickMs);
  source.playTo(QStringLiteral("calm"));
  source.start();
  LayoutSaver layout(&window, &preferences);
  layout.restore();
  openLink(window, options.link);
  return application.exec();
}

/// Pictures of a live plant, once there is enough to be looked at.
void tourWhenKnown(MainWindow& window, Preferences& preferences, const QString& folder) {
  QTimer::singleShot(kTourAfterMs, &window, [&window, &preferences, folder] {
    const TourResult result =
        tourScreens(window, preferences, folder, QStringLiteral("live"), window.screens());
    QApplication::exit(report(result, folder));
  });
}

/// Offers to start a stopped line. The offer closes by itself if the line comes up meanwhile.
void offerToStart(MainWindow& window, const QString& plantFile) {
  QWidget* const offer = showQuestion(
      &window, tr("The line is stopped"), tr("The line is stopped. %1").arg(keepsRunningText()),
      tr("Start the line"), [&window, plantFile] { startLine(plantFile, &window); });
  QObject::connect(&window, &MainWindow::ticked, offer, [&window, offer] {
    if (window.snapshot().state->linked) offer->close();
  });
}

/// Opens the form that starts lots as soon as the products of a new line are known.
void offerFirstLot(MainWindow& window) {
  auto* const once = new QObject(&window);
  QObject::connect(&window, &MainWindow::ticked, once, [&window, once] {
    const Snapshot& snapshot = window.snapshot();
    if (snapshot.shell != ShellState::kLive || snapshot.state->plant.fab.products.isEmpty()) return;
    window.disconnect(once);
    window.confirm(draftOf(CommandAction::kReleaseLots, {}));
  });
}

int runPlant(QApplication& application, const Options& options, Preferences& preferences,
             bool isNewLine = false) {
  std::string zone;
  const auto plant = cohort::config::read_plant_file(options.config.toStdString(),
                                                     cohort::config::time_zone_reader(zone));
  if (!plant) return fail(QString::fromStdString(plant.error().text));
  if (const auto calendar = cohort::services::catalog::Calendar::in_zone(zone); !calendar) {
    std::fprintf(stderr, "cohort-console: ignoring the unknown plant.time_zone '%s'; allowed: %s\n",
                 zone.c_str(), calendar.error().text.c_str());
  } else if (!zone.empty()) {
    preferences.usePlantZone(QString::fromStdString(zone));
  }
  const cohort::SiteId site = options.site == 0
                                  ? plant->sites.front().number
                                  : cohort::SiteId{static_cast<std::uint16_t>(options.site)};
  if (plant->site(site) == nullptr) {
    return fail(tr("site %1 is not in the plant file").arg(options.site));
  }
  LiveSource source(*plant, site, !options.record.isEmpty());
  MainWindow window(&source, &preferences, false,
                    [] { return QDateTime::currentMSecsSinceEpoch(); });
  Recorder recorder;
  if (!options.record.isEmpty()) {
    const QString wrong = recorder.open(options.record);
    if (!wrong.isEmpty()) return fail(wrong);
    QObject::connect(&window, &MainWindow::folded, &recorder, &Recorder::write);
  }
  QTimer ticker;
  QObject::connect(&ticker, &QTimer::timeout, &window, &MainWindow::tick);
  ticker.start(kTickMs);
  source.start();
  LayoutSaver layout(&window, &preferences);
  const QString plantFile = QFileInfo(options.config).absoluteFilePath();
  window.setPlantFile(plantFile);
  if (options.tour.isEmpty()) {
    layout.restore();
    openLink(window, options.link);
    preferences.addRecentPlant(plantFile);
    if (isNewLine) offerFirstLot(window);
    if (isOwnLine(*plant) && !isLineRunning(*plant)) offerToStart(window, plantFile);
  } else {
    tourWhenKnown(window, preferences, options.tour);
  }
  return application.exec();
}

int runStartWindow(QApplication& application, Options options, Preferences& preferences) {
  for (QString error;;) {
    StartChoice choice;
    {
      StartWindow window(&preferences);
      window.show();
      if (!error.isEmpty())
        showMessage(&window, tr("Cohort"), tr("Cannot open the log."), error, true);
      if (window.exec() != QDialog::Accepted) return 0;
      choice = window.choice();
    }
    options.config = choice.plantFile;
    if (!options.config.isEmpty())
      return runPlant(application, options, preferences, choice.isNewLine);
    if (choice.logs.isEmpty()) break;
    options.logs.source.files.clear();
    for (const QString& file : choice.logs) options.logs.source.files.push_back(file.toStdString());
    error = runLogs(options, preferences, true);
    if (error.isEmpty()) return 0;
  }
  options.demo = QStringLiteral("three-sites");
  Preferences unsaved(false);
  unsaved.setDark(preferences.dark());
  return runRecording(application, options, unsaved);
}

}  // namespace

int main(int argc, char** argv) {
  releaseLargeBlocksOnFree();
  Options options;
  if (const auto code = parseOptions(argc, argv, options)) return *code;
  if (!choosePlatform(options)) {
    return fail(
        QStringLiteral("no display found: set QT_QPA_PLATFORM=vnc and connect a VNC viewer to "
                       "port 5900, or save screenshots with --tour FOLDER"));
  }
  if (!options.tour.isEmpty()) {
    const auto created = cohort::config::create_folder(options.tour.toStdString());
    if (!created) return fail(QString::fromStdString(created.error().text));
  }
  QApplication application(argc, argv);
  QApplication::setApplicationName(QStringLiteral("cohort-console"));
  QApplication::setApplicationVersion(QStringLiteral(COHORT_VERSION));
  QApplication::setDesktopFileName(QApplication::applicationName());
  QApplication::setWindowIcon(QIcon::fromTheme(QApplication::applicationName()));
  const bool stored = options.demo.isEmpty() && options.tour.isEmpty();
  Preferences preferences(stored);
  if (!preferences.fault().isEmpty()) {
    std::fprintf(stderr, "cohort-console: %s\n", preferences.fault().toUtf8().constData());
  }
  if (options.resetLayout) preferences.resetLayout();
  if (options.dark) preferences.setDark(*options.dark);
  applyTheme(application, preferences.dark());
  if (!options.logs.source.files.empty()) {
    const QString error = runLogs(options, preferences);
    return error.isEmpty() ? 0 : fail(error);
  }
  if (!options.demo.isEmpty()) return runRecording(application, options, preferences);
  if (options.config.isEmpty()) return runStartWindow(application, options, preferences);
  return runPlant(application, options, preferences);
}

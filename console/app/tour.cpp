#include "console/app/tour.h"

#include <QApplication>
#include <QDeadlineTimer>
#include <QDir>
#include <QLineEdit>
#include <QPainter>
#include <QPixmap>
#include <QSaveFile>
#include <QTabBar>
#include <algorithm>

#include "console/bridge/recording/recorded_source.h"
#include "console/models/common/translate.h"
#include "console/pages/commands/command_dialog.h"
#include "console/pages/equipment/tool_tabs.h"
#include "console/pages/history/history_page.h"
#include "console/pages/incidents/incidents_page.h"
#include "console/pages/lots/lots_page.h"
#include "console/pages/shell/main_window.h"
#include "console/pages/shell/navigator.h"
#include "console/pages/shell/palette_dialog.h"
#include "console/pages/shell/preferences.h"
#include "console/pages/shift/shift_page.h"
#include "console/pages/style/theme.h"
#include "console/pages/timeline/timeline_controller.h"

namespace cohort::console {

namespace {

constexpr int kAnswerMs = 5'000;
constexpr qint64 kPastAgoMs = 60'000;
constexpr qint64 kStaleAfterMs = 8'000;
constexpr qint64 kOfflineForMs = 72'000;

const QList<QSize>& sizes() {
  static const QList<QSize> kSizes = {QSize(1366, 768), QSize(1920, 1080)};
  return kSizes;
}

/// Lets layouts and paints settle; two rounds, since a layout may ask for another.
void settle() {
  for (int round = 0; round < 3; ++round) {
    QApplication::sendPostedEvents();
    QApplication::processEvents();
  }
}

QPixmap pictureOf(MainWindow& window, QWidget* dialog) {
  QPixmap picture = window.grab();
  if (dialog == nullptr) return picture;
  const QPixmap over = dialog->grab();
  QPainter painter(&picture);
  painter.setPen(QPen(theme().border, 2));
  const QRect place(
      QPoint((picture.width() - over.width()) / 2, (picture.height() - over.height()) / 2),
      over.size());
  painter.drawPixmap(place, over);
  painter.drawRect(place.adjusted(-1, -1, 1, 1));
  return picture;
}

class Tour {
 public:
  Tour(MainWindow& window, Preferences& preferences, QString folder)
      : window_(window), preferences_(preferences), folder_(std::move(folder)) {}

  TourResult result() const { return result_; }

  /// Every theme and size of what the window shows now.
  void take(const QString& name, QWidget* dialog = nullptr) {
    for (const bool dark : {false, true}) {
      preferences_.setDark(dark);
      for (const QSize& size : sizes()) {
        window_.resize(size);
        settle();
        window_.tick();
        settle();
        const QString file = QStringLiteral("%1-%2-%3x%4.png")
                                 .arg(name, dark ? QStringLiteral("dark") : QStringLiteral("light"))
                                 .arg(size.width())
                                 .arg(size.height());
        save(pictureOf(window_, dialog), file);
      }
    }
    preferences_.setDark(false);
  }

  void screens(const QString& state, const QStringList& names) {
    for (const QString& screen : names) {
      window_.goTo(screen);
      settle();
      awaitAnswers();
      take(QStringLiteral("%1-%2").arg(screen, state));
    }
  }

  /// Every screen a minute ago; a plant without a record has none.
  void past() {
    window_.time()->show(window_.snapshot().nowMs - kPastAgoMs);
    const QDeadlineTimer deadline(kAnswerMs);
    while (!window_.snapshot().past && !deadline.hasExpired()) {
      QApplication::processEvents(QEventLoop::AllEvents, kAnswerMs);
    }
    if (!window_.snapshot().past) return;
    screens(QStringLiteral("past"), window_.screens());
    window_.time()->backToLive();
  }

  /// What is behind a tab, a key or a dialog.
  void depths() {
    plant();
    lots();
    history();
    incidents();
    hosts();
    dialog();
  }

 private:
  /// A station's faceplate, and its tabs on the Equipment screen.
  void plant() {
    // The lists are copied, because a live plant replaces the state between the pictures.
    const QList<StationState> stations = window_.snapshot().state->figures.stations;
    window_.goTo(QStringLiteral("overview"), stations.value(0).name);
    settle();
    take(QStringLiteral("overview-station"));
    window_.page(QStringLiteral("overview"))->escape();
    window_.goTo(QStringLiteral("equipment"), stations.value(0).name);
    take(QStringLiteral("equipment-family"));
    if (window_.snapshot().state->recorded) return;  // The other tabs need a live plant.
    auto* const tabs = window_.page(QStringLiteral("equipment"))->findChild<QTabBar*>();
    for (int tab = 1; tab < tabs->count(); ++tab) {
      tabs->setCurrentIndex(tab);
      awaitAnswers();
      take(QStringLiteral("equipment-%1").arg(tabs->tabText(tab).toLower()));
    }
    tabs->setCurrentIndex(0);
  }

  HistoryPage& historyPage() {
    return *qobject_cast<HistoryPage*>(window_.page(QStringLiteral("history")));
  }

  /// A plant answers later; a recording at once.
  void awaitAnswers() {
    const QDeadlineTimer deadline(kAnswerMs);
    const auto* shift = window_.findChild<ShiftPage*>();
    const auto* tool = window_.findChild<ToolTabs*>();
    while ((historyPage().review().waiting() || shift->isLoading() || tool->isLoading()) &&
           !deadline.hasExpired()) {
      QApplication::processEvents(QEventLoop::WaitForMoreEvents, kAnswerMs);
    }
    settle();
  }

  /// An opened lot, the stations over time, and the same as a table.
  void lots() {
    auto* page = qobject_cast<LotsPage*>(window_.page(QStringLiteral("lots")));
    const LotList& lots = window_.snapshot().state->lots;
    const auto works = std::find_if(lots.cbegin(), lots.cend(), [](const Lot& lot) {
      return lot.stage == LotStage::kProcessing;
    });
    if (works != lots.cend()) window_.goTo(QStringLiteral("lots"), works->name);
    takeDetail(QStringLiteral("lots-opened"), *page);
    page->toggleTwin();
    take(QStringLiteral("lots-stations"));
    page->toggleTwin();
    take(QStringLiteral("lots-table"));
  }

  void showNarrow() {
    window_.resize(sizes().first());
    settle();
  }

  /// A narrow window has the selected row's detail closed at first.
  void takeDetail(const QString& name, Page& page) {
    showNarrow();
    page.showDetail();
    take(name);
    showNarrow();
    page.escape();
  }

  void incidents() {
    window_.goTo(QStringLiteral("incidents"));
    auto* page = qobject_cast<IncidentsPage*>(window_.page(QStringLiteral("incidents")));
    takeDetail(QStringLiteral("incidents-detail"), *page);
    page->toggleFold();
    take(QStringLiteral("incidents-unfolded"));
    page->toggleFold();
    page->show(IncidentScope::kEarlier);
    take(QStringLiteral("incidents-earlier"));
    page->show(IncidentScope::kOpen);
  }

  /// A plant that is young has fewer readings than the shortest time to choose: they fill the page.
  static void fill(Review& review) {
    if (review.panels().isEmpty() || review.panels().first().run.trend.points.isEmpty()) return;
    const qint64 begin = review.panels().first().run.trend.points.first().span.fromNs;
    review.goLive(review.time().span().toNs - begin);
  }

  /// Three sensors with two cursors, all readings between them, and one run over another.
  void history() {
    window_.goTo(QStringLiteral("history"));
    HistoryPage& page = historyPage();
    const QList<SensorInfo> sensors = window_.snapshot().state->sensors;
    for (int at = 0; at < std::min<int>(3, int(sensors.size())); ++at) {
      page.toggleKept(sensors.at(at).name);
    }
    Review& review = page.review();
    awaitAnswers();
    fill(review);
    const TimeSpan span = review.time().span();
    review.dropCursor(span.toNs - span.length() / 3);
    review.dropCursor(span.toNs - span.length() / 6);
    awaitAnswers();
    take(QStringLiteral("history-cursors"));
    page.toggleTwin();
    awaitAnswers();
    take(QStringLiteral("history-table"));
    page.toggleTwin();
    review.compareRuns();
    awaitAnswers();
    take(QStringLiteral("history-compare"));
    review.clearMarks();
    page.goLive();
  }

  void hosts() {
    const QList<SiteInfo> sites = window_.snapshot().state->plant.sites;
    if (sites.isEmpty()) return;
    window_.goTo(QStringLiteral("hosts"), QString::number(sites.last().number));
    takeDetail(QStringLiteral("hosts-detail"), *window_.page(QStringLiteral("hosts")));
    PaletteDialog* box = window_.jumps()->openPalette();
    box->box()->setText(sites.last().name);
    settle();
    take(QStringLiteral("palette"), box);
    box->reject();
    settle();
  }

  void dialog() {
    const PlantState& state = *window_.snapshot().state;
    if (state.groups.isEmpty() || state.plant.services.isEmpty()) return;
    const GroupState* group = findGroup(state, state.plant.services.last().name);
    if (group == nullptr || group->members.isEmpty()) return;
    window_.goTo(QStringLiteral("groups"), group->name);
    CommandDraft draft;
    draft.action = CommandAction::kStop;
    draft.target = group->name;
    draft.site = group->members.last().site;
    draft.viewSeen = viewOf(state, group->name);
    CommandDialog* question = window_.confirm(draft);
    settle();
    take(QStringLiteral("groups-stop-dialog"), question);
    question->reject();
    settle();
  }

  void save(const QPixmap& picture, const QString& file) {
    if (!result_.fault.isEmpty()) return;
    QSaveFile output(QDir(folder_).filePath(file));
    if (output.open(QIODevice::WriteOnly) && picture.save(&output, "PNG") && output.commit()) {
      ++result_.pictures;
    } else {
      result_.fault = tr("cannot write %1 in %2").arg(file, folder_);
    }
  }

  MainWindow& window_;
  Preferences& preferences_;
  QString folder_;
  TourResult result_;
};

void openWindow(MainWindow& window, const QString& folder) {
  QApplication::setCursorFlashTime(0);  // the same picture, whenever it is taken
  QDir().mkpath(folder);
  window.resize(sizes().first());
  window.show();
  settle();
}

}  // namespace

TourResult tourScreens(MainWindow& window, Preferences& preferences, const QString& folder,
                       const QString& state, const QStringList& screens) {
  openWindow(window, folder);
  Tour tour(window, preferences, folder);
  tour.screens(state, screens);
  tour.depths();
  tour.past();
  return tour.result();
}

TourResult tourRecording(MainWindow& window, RecordedSource& source, Preferences& preferences,
                         const QString& folder) {
  openWindow(window, folder);
  Tour tour(window, preferences, folder);
  const QStringList main = {QStringLiteral("overview"), QStringLiteral("groups"),
                            QStringLiteral("incidents")};
  if (source.playTo(QStringLiteral("calm"))) tour.screens(QStringLiteral("calm"), main);
  if (!source.playTo(QStringLiteral("live"))) source.playToEnd();
  tour.screens(QStringLiteral("live"), window.screens());
  tour.depths();
  source.advance(kStaleAfterMs);
  window.tick();
  tour.screens(QStringLiteral("stale"), main);
  if (source.playTo(QStringLiteral("blocked"))) tour.screens(QStringLiteral("blocked"), main);
  if (source.playTo(QStringLiteral("offline"))) {
    source.advance(kOfflineForMs);
    window.tick();
    tour.screens(QStringLiteral("offline"), window.screens());
  }
  return tour.result();
}

}  // namespace cohort::console

/// The window: alarm strip, screens, status. Several windows may show one plant.
#pragma once

#include <QMainWindow>
#include <functional>

#include "console/models/feed/plant_feed.h"
#include "console/models/incidents/annunciator.h"
#include "console/pages/common/bindings.h"
#include "console/pages/common/page.h"

class QStackedWidget;

namespace cohort::console {

class AlarmSound;
class AlarmStrip;
class AreaPicker;
class ClickGuard;
class CommandDialog;
class CommandStrip;
class Navigator;
class LogInDialog;
class LotListDialog;
class NavRail;
class PastFrame;
class Preferences;
class StateBanner;
class StatusStrip;
class TimelineController;

class MainWindow : public QMainWindow {
  Q_OBJECT

 public:
  using Clock = std::function<qint64()>;

  /// Requires: source and preferences outlive the window. `clock`: UTC milliseconds.
  MainWindow(PlantSource* source, Preferences* preferences, bool recorded, Clock clock,
             QWidget* parent = nullptr);

  /// Folds the events and shows what came of them, in all windows.
  void apply(const QList<PlantEvent>& events) { feed_->apply(events); }
  /// Draws again by the clock: ages, staleness.
  void tick();
  /// Shows a page, or opens the set-up task whose ID follows kSetupPrefix.
  void goTo(const QString& screen, const QString& id = {});
  /// Enables the set-up tasks, which run commands on this plant file.
  void setPlantFile(const QString& path) { plantFile_ = path; }
  bool hasPlantFile() const { return !first_->plantFile_.isEmpty(); }
  /// The moment that all screens show.
  TimelineController* time() const { return time_; }

  /// Returns the IDs of all pages, including those that share a screen.
  QStringList screens() const;
  QString currentScreen() const;
  Page* page(const QString& screen) const;
  /// The box that finds everything, links, and the evidence of incidents.
  Navigator* jumps() const { return jumps_; }
  const Snapshot& snapshot() const { return snapshot_; }
  const Bindings& bindings() const { return bindings_; }
  /// The confirmation of a command, open and not yet answered. Owned by the window.
  CommandDialog* confirm(const CommandDraft& draft);
  /// One more window of the same plant, with this one's screen. It deletes itself when it is
  /// closed.
  MainWindow* openWindow();
  /// The user: to log in or out.
  void showPerson();

 signals:
  void ticked();
  /// Everything that was folded, also this window's own acts: for a recording.
  void folded(const QList<PlantEvent>& events);

 protected:
  void resizeEvent(QResizeEvent* event) override;
  /// Notes that the console is attended.
  bool eventFilter(QObject* watched, QEvent* event) override;

 private:
  MainWindow(std::shared_ptr<PlantFeed> feed, PlantSource* source, Preferences* preferences,
             Clock clock, QWidget* parent);
  void makePages(Preferences* preferences);
  void makeFrame();
  void makeBindings();
  void bindScreens();
  void bindActs();
  struct PageSpec {
    const char* id;
    Page* page;
    const char* key;  ///< The shortcut's key after "g".
  };
  template <typename Asking>
  Asking* makeAskingPage();
  /// Adds a screen that has one tab for each page, and is named after the first.
  void addScreen(const QList<PageSpec>& pages, bool isInRail = true);
  void addPage(Page* page);
  void makeSetupMenu();
  void openSetup(const QString& id);
  void refresh();
  void applyAreaFilter();
  void soundAlarms();
  void showThen();
  void compare(const PastMoment& moment, const PlantStatePtr& then, const PlantStatePtr& now);
  /// Refreshes because of the plant or of time, not because of a person's act.
  void refreshByPlant();
  void applyPreferences();
  void give(const CommandDraft& draft, const QString& reason);
  /// Opens the dialog, keeps it up to date, and deletes it when it is closed.
  void openLotList(LotListDialog* dialog);
  void escape();
  void lockIfLeft();

  struct Screen {
    QString id;
    Page* page;
    QString key;
    QString railId;  ///< ID of the first page of the same screen.
  };

  /// What stands above and below the screens.
  struct Strips {
    AlarmStrip* alarms;
    StateBanner* state;
    CommandStrip* command;
    StatusStrip* status;
    AreaPicker* area;
  };

  std::shared_ptr<PlantFeed> feed_;  ///< shared by all windows
  PlantSource* source_;
  Preferences* preferences_;
  Clock clock_;
  QString plantFile_;
  ClickGuard* guard_;
  MainWindow* first_ = this;  ///< lives as long as the program
  quint64 windowsOpened_ = 0;
  qint64 touchedMs_ = 0;  ///< the last key or click
  Snapshot snapshot_;
  IncidentList incidents_;
  QList<Incident> areaIncidents_;  ///< Kept so that screens can detect changes by sharing.
  /// True while the area filter is lifted to show an object in another area.
  bool isAreaLifted_ = false;
  Bindings bindings_;
  QList<Screen> screens_;
  QStackedWidget* stack_;
  NavRail* rail_;
  TimelineController* time_;
  PastFrame* pastFrame_;
  Strips strips_;
  Navigator* jumps_;
  Annunciator annunciator_;
  AlarmSound* sound_;
  CommandDialog* dialog_ = nullptr;
  LotListDialog* lotList_ = nullptr;
  LogInDialog* logIn_ = nullptr;
};

/// The logged-in user, else the account that runs this console.
QString userName(const PlantState& state);

}  // namespace cohort::console

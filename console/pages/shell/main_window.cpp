#include "console/pages/shell/main_window.h"

#include <pwd.h>
#include <unistd.h>

#include <QApplication>
#include <QMenu>
#include <QStackedWidget>
#include <QVBoxLayout>

#include "console/models/feed/window_source.h"
#include "console/models/shell/palette.h"
#include "console/pages/charts/charts_page.h"
#include "console/pages/commands/audit_page.h"
#include "console/pages/commands/batch_dialog.h"
#include "console/pages/commands/command_dialog.h"
#include "console/pages/commands/command_strip.h"
#include "console/pages/commands/log_in_dialog.h"
#include "console/pages/commands/recall_dialog.h"
#include "console/pages/common/click_guard.h"
#include "console/pages/common/data_table.h"
#include "console/pages/common/label.h"
#include "console/pages/equipment/equipment_page.h"
#include "console/pages/history/history_page.h"
#include "console/pages/hosts/groups_page.h"
#include "console/pages/hosts/hosts_page.h"
#include "console/pages/incidents/alarm_strip.h"
#include "console/pages/incidents/incidents_page.h"
#include "console/pages/lots/lots_page.h"
#include "console/pages/news/news_page.h"
#include "console/pages/operate/operate_page.h"
#include "console/pages/setup/setup_dialog.h"
#include "console/pages/shell/about_page.h"
#include "console/pages/shell/alarm_sound.h"
#include "console/pages/shell/area_picker.h"
#include "console/pages/shell/nav_rail.h"
#include "console/pages/shell/navigator.h"
#include "console/pages/shell/preferences.h"
#include "console/pages/shell/settings_page.h"
#include "console/pages/shell/state_banner.h"
#include "console/pages/shell/status_strip.h"
#include "console/pages/shift/shift_page.h"
#include "console/pages/stations/overview_page.h"
#include "console/pages/style/theme.h"
#include "console/pages/timeline/difference_window.h"
#include "console/pages/timeline/past_frame.h"
#include "console/pages/timeline/time_bar.h"
#include "console/pages/timeline/timeline_controller.h"

namespace cohort::console {

namespace {

constexpr int kNarrowBelow = 1440;
constexpr int kMinAlarmWidth = 420;
/// A screen of 1920x1080 at scale 2, less the frame that the desktop draws.
constexpr QSize kLeastSize(900, 480);
/// A console without input for so long may be unattended.
constexpr qint64 kLeftMs = 30 * 60'000;

/// Links of earlier versions name screens that are one.
QString presentName(const QString& screen) {
  const bool isIncidents =
      screen == QStringLiteral("alarms") || screen == QStringLiteral("failures");
  return isIncidents ? QStringLiteral("incidents") : screen;
}

}  // namespace

QString userName(const PlantState& state) {
  if (!state.person.user.isEmpty()) return state.person.user;
  for (const char* const variable : {"USER", "LOGNAME"}) {
    if (!qEnvironmentVariableIsEmpty(variable)) return qEnvironmentVariable(variable);
  }
  const passwd* const account = ::getpwuid(::getuid());
  return account != nullptr ? QString::fromLocal8Bit(account->pw_name)
                            : QStringLiteral("user %1").arg(::getuid());
}

MainWindow::MainWindow(PlantSource* source, Preferences* preferences, bool recorded, Clock clock,
                       QWidget* parent)
    : MainWindow(std::make_shared<PlantFeed>(source, recorded), source, preferences,
                 std::move(clock), parent) {}

MainWindow::MainWindow(std::shared_ptr<PlantFeed> feed, PlantSource* source,
                       Preferences* preferences, Clock clock, QWidget* parent)
    : QMainWindow(parent),
      feed_(std::move(feed)),
      source_(source),
      preferences_(preferences),
      clock_(std::move(clock)),
      guard_(new ClickGuard(clock_, this)),
      stack_(new QStackedWidget(this)),
      rail_(new NavRail(this)),
      time_(new TimelineController(source, this)),
      pastFrame_(new PastFrame(stack_)),
      strips_{new AlarmStrip(this), new StateBanner(this), new CommandStrip(this), nullptr,
              new AreaPicker(this)},
      jumps_(new Navigator(this, source)),
      sound_(new AlarmSound(this)) {
  setMinimumSize(kLeastSize);
  makeFrame();
  makePages(preferences);
  makeSetupMenu();
  makeBindings();
  connect(feed_.get(), &PlantFeed::folded, this, [this](const QList<PlantEvent>& events) {
    emit folded(events);
    refreshByPlant();
    jumps_->stateChanged();
  });
  connect(time_, &TimelineController::moved, this, &MainWindow::refresh);
  connect(time_, &TimelineController::compareRequested, this, &MainWindow::compare);
  connect(preferences_, &Preferences::changed, this, &MainWindow::applyPreferences);
  connect(preferences_, &Preferences::areaChanged, this, [this] {
    isAreaLifted_ = false;
    refresh();
  });
  snapshot_.zone = preferences_->zone();
  touchedMs_ = clock_();
  qApp->installEventFilter(this);
  goTo(QStringLiteral("overview"));
}

void MainWindow::makeFrame() {
  auto* frame = new QWidget(this);
  auto* box = new QVBoxLayout(frame);
  box->setContentsMargins(0, 0, 0, 0);
  box->setSpacing(0);
  strips_.status = new StatusStrip(strips_.command, this);
  strips_.status->setTimelineWanted(source_->player() != nullptr);  // It controls the playback.
  auto* line = new QHBoxLayout;  // of a fixed height: what it says never moves a screen
  line->setSpacing(0);
  strips_.state->setFixedHeight(strips_.alarms->maximumHeight());
  strips_.alarms->setMinimumWidth(kMinAlarmWidth);
  line->addWidget(strips_.area);
  line->addWidget(strips_.state);
  line->addWidget(strips_.alarms, 1);
  box->addLayout(line);
  auto* row = new QHBoxLayout;
  row->setSpacing(0);
  row->addWidget(rail_);
  row->addWidget(stack_, 1);
  box->addLayout(row, 1);
  box->addWidget(time_->bar());
  box->addWidget(strips_.status);
  setCentralWidget(frame);
  connect(rail_, &NavRail::chosen, this, [this](const QString& id) { goTo(id); });
  connect(strips_.alarms, &AlarmStrip::showRequested, this,
          [this](const QString& screen, const QString& id) {
            time_->backToLive();
            goTo(screen, id);
          });
  connect(strips_.alarms, &AlarmStrip::alarmSeen, this,
          [this](const CommandDraft& draft) { give(draft, {}); });
  connect(strips_.command, &CommandStrip::missedWanted, this,
          [this] { goTo(QStringLiteral("incidents")); });
  connect(strips_.command, &CommandStrip::repeatWanted, this, &MainWindow::confirm);
  connect(strips_.status, &StatusStrip::personClicked, this, &MainWindow::showPerson);
  connect(strips_.status, &StatusStrip::timelineToggled, this, &MainWindow::refresh);
  connect(strips_.area, &AreaPicker::chosen, this, [this](const QString& area) {
    preferences_->setArea(area);
    page(currentScreen())->returnFocus();
  });
}

template <typename Asking>
Asking* MainWindow::makeAskingPage() {
  auto* const page = new Asking(stack_);
  connect(page, &Asking::asked, source_, &PlantSource::ask);
  connect(source_, &PlantSource::answered, page, &Asking::take);
  return page;
}

void MainWindow::makePages(Preferences* preferences) {
  auto* operate = new OperatePage(userName(PlantState()), stack_);
  connect(operate, &OperatePage::asked, source_, &PlantSource::ask);
  connect(operate, &OperatePage::submitted, source_, &PlantSource::submit);
  connect(operate, &OperatePage::logInWanted, source_, &PlantSource::logIn);
  connect(operate, &OperatePage::logOutWanted, source_, &PlantSource::logOut);
  connect(source_, &PlantSource::answered, operate, [this, operate](const HistoryAnswer& answer) {
    guard_->setPlantUpdating(true);
    operate->take(answer);
    guard_->setPlantUpdating(false);
  });
  addScreen({{"overview", makeAskingPage<OverviewPage>(), "O"},
             {"shift", makeAskingPage<ShiftPage>(), "F"}});
  addScreen({{"operate", operate, "P"}});
  addScreen({{"lots", makeAskingPage<LotsPage>(), "L"}});
  addScreen({{"equipment", makeAskingPage<EquipmentPage>(), "E"}});
  addScreen({{"history", makeAskingPage<HistoryPage>(), "H"},
             {"charts", makeAskingPage<ChartsPage>(), "C"}});
  addScreen({{"incidents", makeAskingPage<IncidentsPage>(), "I"}});
  addScreen({{"groups", new GroupsPage(stack_), "G"}, {"hosts", new HostsPage(stack_), "D"}});
  addScreen({{"news", new NewsPage(stack_), "N"}, {"audit", makeAskingPage<AuditPage>(), "U"}});
  addScreen({{"settings", new SettingsPage(preferences, sound_, stack_), "S"},
             {"about", new AboutPage(stack_), "V"}},
            false);
}

void MainWindow::addScreen(const QList<PageSpec>& pages, bool isInRail) {
  const QString first = QLatin1String(pages.first().id);
  QList<std::pair<QString, QString>> tabs;
  for (const PageSpec& spec : pages) tabs.append({QLatin1String(spec.id), spec.page->title()});
  for (const PageSpec& spec : pages) {
    screens_.append({QLatin1String(spec.id), spec.page, QLatin1String(spec.key), first});
    if (pages.size() > 1) spec.page->setTabs(tabs);
    addPage(spec.page);
  }
  const QString keys = QStringLiteral("g %1").arg(QLatin1String(pages.first().key)).toLower();
  if (isInRail) rail_->addScreen(first, pages.first().page->title(), keys);
}

void MainWindow::makeSetupMenu() {
  QMenu* const menu = rail_->addMenu(QStringLiteral("setup"), tr("Set-up"));
  for (const SetupTask& task : setupTasks({}, {})) {
    menu->addAction(tr("%1…").arg(task.title), this, [this, id = task.id] { openSetup(id); });
  }
  menu->addSeparator();
  for (const QString& id : {QStringLiteral("settings"), QStringLiteral("about")}) {
    menu->addAction(page(id)->title(), this, [this, id] { goTo(id); });
  }
}

void MainWindow::openSetup(const QString& id) {
  const PersonInfo& person = snapshot_.state->person;
  const QString lot = page(QStringLiteral("lots"))->selectedId();
  for (const SetupTask& task :
       setupTasks(first_->plantFile_, lot, snapshot_.state->person.hasUsers)) {
    if (task.id != id) continue;
    // The commands use the host's session, which outlives the lock of an unattended console.
    const QString refusal = first_->plantFile_.isEmpty() ? tr("Set-up needs a live plant.")
                            : person.hasUsers && person.user.isEmpty()
                                ? tr("Log in first (Ctrl+L).")
                                : QString();
    if (!refusal.isEmpty()) return showMessage(this, task.title, refusal, {}, false);
    auto* const dialog = new SetupDialog(task, this);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->open();
  }
}

void MainWindow::addPage(Page* page) {
  stack_->addWidget(page);
  connect(page, &Page::commandWanted, this, &MainWindow::confirm);
  connect(page, &Page::commandGiven, this, [this](const CommandDraft& draft) { give(draft, {}); });
  connect(page, &Page::batchWanted, this, [this](const CommandBatch& batch) {
    openLotList(new BatchDialog(snapshot_, source_, batch, userName(*snapshot_.state), this));
  });
  connect(page, &Page::recallWanted, this, [this](const catalog::Arguments& filter) {
    openLotList(new RecallDialog(snapshot_, source_, filter, userName(*snapshot_.state), this));
  });
  connect(page, &Page::goTo, this, &MainWindow::goTo);
  connect(page, &Page::evidenceWanted, jumps_, &Navigator::offerEvidence);
}

QStringList MainWindow::screens() const {
  QStringList ids;
  for (const Screen& screen : screens_) ids.append(screen.id);
  return ids;
}

QString MainWindow::currentScreen() const {
  return screens_.at(stack_->currentIndex()).id;
}

Page* MainWindow::page(const QString& screen) const {
  const QString id = presentName(screen);
  for (const Screen& one : screens_) {
    if (one.id == id) return one.page;
  }
  return nullptr;
}

void MainWindow::goTo(const QString& screen, const QString& id) {
  if (screen.startsWith(kSetupPrefix)) return openSetup(screen.mid(kSetupPrefix.size()));
  Page* next = page(screen);
  if (next == nullptr) return;
  stack_->setCurrentWidget(next);
  rail_->setCurrent(screens_.at(stack_->currentIndex()).railId);
  isAreaLifted_ = false;
  refresh();
  if (id.isEmpty()) return next->focusMain();
  next->open(id);
  if (!snapshot_.area.isActive() || !next->usesAreaFilter() || next->shows(id)) return;
  isAreaLifted_ = true;
  refresh();
  next->open(id);
}

void MainWindow::refreshByPlant() {
  guard_->setPlantUpdating(true);
  refresh();
  guard_->setPlantUpdating(false);
}

MainWindow* MainWindow::openWindow() {
  if (first_ != this) return first_->openWindow();
  auto* source = new WindowSource(source_, ++windowsOpened_);
  auto* window = new MainWindow(feed_, source, preferences_, clock_, nullptr);
  source->setParent(window);
  window->setAttribute(Qt::WA_DeleteOnClose);
  window->first_ = this;
  connect(this, &MainWindow::ticked, window, &MainWindow::tick);
  window->refreshByPlant();
  window->resize(size());
  window->show();
  return window;
}

void MainWindow::tick() {
  if (dialog_ != nullptr) source_->foresee(dialog_->draft());
  if (clock_() - touchedMs_ < kLeftMs) source_->noteAttended();
  lockIfLeft();
  refreshByPlant();
  emit ticked();
}

void MainWindow::refresh() {
  snapshot_.state = feed_->state();
  snapshot_.nowMs = clock_();
  snapshot_.past.reset();
  snapshot_.shell = shellStateOf(*snapshot_.state, snapshot_.nowMs);
  snapshot_.incidents = incidents_.of(snapshot_.state);
  soundAlarms();
  const Snapshot live = snapshot_;
  time_->present(snapshot_);
  pastFrame_->setVisible(snapshot_.past.has_value());
  time_->bar()->setVisible(strips_.status->isTimelineWanted() || time_->isInUse());
  const PlantState& state = *snapshot_.state;
  const QString name = state.plant.name.isEmpty() ? tr("no plant data") : state.plant.name;
  setWindowTitle(
      tr("%1 – %2 – Cohort (%3)")
          .arg(page(currentScreen())->title(), name, shellWord(snapshot_.shell, state.recorded)));
  strips_.alarms->present(live, snapshot_.past.has_value());
  strips_.state->present(snapshot_);
  strips_.command->present(live);
  strips_.status->present(snapshot_, source_->lagMs());
  rail_->present(snapshot_);
  applyAreaFilter();
  for (const Screen& screen : std::as_const(screens_)) screen.page->follow(snapshot_);
  page(currentScreen())->present(snapshot_);
  if (dialog_ != nullptr) {
    const CommandAction action = dialog_->draft().action;
    dialog_->setState(snapshot_.state, commandRefused(state, snapshot_.shell, action));
  }
  if (lotList_ != nullptr) lotList_->present(snapshot_);
  if (logIn_ != nullptr) logIn_->setState(snapshot_.state);
}

/// Requires: the snapshot shows the present and all areas.
void MainWindow::soundAlarms() {
  if (first_ != this || !isVisible() || snapshot_.state->recorded) return;
  const int priority = preferences_->soundPriority();
  if (annunciator_.update(snapshot_.incidents, snapshot_.shell, priority, snapshot_.nowMs)) {
    sound_->play();
  }
}

/// Limits the snapshot to the chosen area. The banners and the rail always cover the whole plant.
void MainWindow::applyAreaFilter() {
  const PlantState& state = *snapshot_.state;
  const bool applies = page(currentScreen())->usesAreaFilter();
  snapshot_.area = AreaFilter(state.plant.fab, isAreaLifted_ ? QString() : preferences_->area());
  snapshot_.incidentsElsewhere = 0;
  strips_.area->present(snapshot_, applies);
  if (!applies || !snapshot_.area.isActive()) return;
  const QList<Incident> selected = snapshot_.area.select(state, snapshot_.incidents);
  if (selected != areaIncidents_) areaIncidents_ = selected;
  snapshot_.incidentsElsewhere = countOpen(snapshot_.incidents) - countOpen(selected);
  snapshot_.incidents = areaIncidents_;
}

void MainWindow::applyPreferences() {
  snapshot_.zone = preferences_->zone();
  if (auto* application = qobject_cast<QApplication*>(QApplication::instance())) {
    applyTheme(*application, preferences_->dark());
  }
  rail_->refreshIcons();
  refresh();
}

void MainWindow::give(const CommandDraft& draft, const QString& reason) {
  source_->submit(draft, userName(*snapshot_.state), reason);
}

CommandDialog* MainWindow::confirm(const CommandDraft& draft) {
  if (dialog_ != nullptr) dialog_->reject();
  dialog_ = new CommandDialog(snapshot_.state, draft, this, snapshot_.zone);
  connect(dialog_, &QDialog::finished, this, [this, dialog = dialog_](int result) {
    if (result == QDialog::Accepted) {
      give(dialog->draft(), dialog->reason());
    }
    if (dialog_ == dialog) dialog_ = nullptr;
    dialog->deleteLater();
    page(currentScreen())->returnFocus();
  });
  connect(dialog_, &CommandDialog::draftChanged, source_, &PlantSource::foresee);
  source_->foresee(dialog_->draft());
  dialog_->startQueries(source_, snapshot_);
  dialog_->open();
  return dialog_;
}

void MainWindow::openLotList(LotListDialog* dialog) {
  lotList_ = dialog;
  connect(dialog, &QDialog::finished, this, [this, dialog] {
    if (lotList_ == dialog) lotList_ = nullptr;
    dialog->deleteLater();
    page(currentScreen())->returnFocus();
  });
  dialog->open();
}

void MainWindow::showPerson() {
  if (logIn_ != nullptr || snapshot_.state->recorded) return;
  logIn_ = new LogInDialog(snapshot_.state, this);
  connect(logIn_, &LogInDialog::logInWanted, source_, &PlantSource::logIn);
  connect(logIn_, &LogInDialog::logOutWanted, source_, &PlantSource::logOut);
  connect(logIn_, &QDialog::finished, this, [this] {
    logIn_->deleteLater();
    logIn_ = nullptr;
  });
  logIn_->open();
}

void MainWindow::escape() {
  if (page(currentScreen())->escape() || time_->backToLive()) return;
  strips_.command->dismiss();
}

void MainWindow::showThen() {
  const QList<DataTable*> tables = page(currentScreen())->findChildren<DataTable*>();
  qint64 atMs = 0;
  for (const DataTable* table : tables) {
    if (!table->isVisible() || (atMs != 0 && !table->hasFocus())) continue;
    if (const qint64 moment = table->currentMoment(); moment != 0) atMs = moment;
  }
  if (atMs != 0) time_->showAfter(atMs);
}

void MainWindow::compare(const PastMoment& moment, const PlantStatePtr& then,
                         const PlantStatePtr& now) {
  auto* window = new DifferenceWindow(*then, *now, timeText(moment.atMs, snapshot_.zone), this);
  connect(window, &DifferenceWindow::goTo, this, &MainWindow::goTo);
  window->show();
}

bool MainWindow::eventFilter(QObject* watched, QEvent* event) {
  const bool touched = event->type() == QEvent::KeyPress ||
                       event->type() == QEvent::MouseButtonPress || event->type() == QEvent::Wheel;
  if (touched) touchedMs_ = clock_();
  return QMainWindow::eventFilter(watched, event);
}

void MainWindow::lockIfLeft() {
  if (snapshot_.state->person.user.isEmpty() || clock_() - touchedMs_ < kLeftMs) return;
  source_->lock();
}

void MainWindow::resizeEvent(QResizeEvent* event) {
  QMainWindow::resizeEvent(event);
  rail_->setNarrow(width() < kNarrowBelow);
}

}  // namespace cohort::console

#include "console/pages/shell/log_window.h"

#include <QDateTime>
#include <QPushButton>
#include <QStackedWidget>
#include <QTimer>
#include <QVBoxLayout>
#include <algorithm>

#include "console/pages/charts/charts_page.h"
#include "console/pages/common/elided_label.h"
#include "console/pages/common/label.h"
#include "console/pages/history/history_page.h"
#include "console/pages/history/runs_page.h"
#include "console/pages/shell/key_sheet.h"
#include "console/pages/shell/nav_rail.h"
#include "console/pages/style/theme.h"

namespace cohort::console {

namespace {

constexpr int kLogRefreshMs = 1'000;
constexpr qsizetype kMaxRemarksShown = 20;

Snapshot snapshotOfLogs(OpenLogs logs, Zone zone) {
  auto state = std::make_shared<PlantState>();
  state->sensors = logs.sensors;
  state->linked = true;    // The screens may send queries,
  state->recorded = true;  // but no commands.
  Snapshot snapshot;
  snapshot.state = std::move(state);
  snapshot.shell = ShellState::kLive;
  snapshot.zone = zone;
  snapshot.logs = std::make_shared<const OpenLogs>(std::move(logs));
  return snapshot;
}

}  // namespace

LogWindow::LogWindow(OpenLogs logs, Answer answer, Zone zone)
    : answer_(std::move(answer)),
      snapshot_(snapshotOfLogs(std::move(logs), zone)),
      rail_(new NavRail(this)),
      stack_(new QStackedWidget(this)),
      history_(new HistoryPage(stack_)),
      charts_(new ChartsPage(stack_)) {
  auto* const frame = new QWidget(this);
  auto* const box = new QVBoxLayout(frame);
  box->setContentsMargins(0, 0, 0, 0);
  box->setSpacing(0);
  box->addWidget(makeBanner());
  auto* const row = new QHBoxLayout;
  row->addWidget(rail_);
  row->addWidget(stack_, 1);
  box->addLayout(row, 1);
  setCentralWidget(frame);
  if (!snapshot_.logs->ranking.isEmpty())
    addScreen(QStringLiteral("runs"), new RunsPage(*snapshot_.logs, stack_), QStringLiteral("R"));
  addScreen(QStringLiteral("history"), history_, QStringLiteral("H"));
  addScreen(QStringLiteral("charts"), charts_, QStringLiteral("C"));
  connect(rail_, &NavRail::chosen, this, &LogWindow::goTo);
  bindKeys();
  auto* const timer = new QTimer(this);
  connect(timer, &QTimer::timeout, this, &LogWindow::refresh);
  timer->start(kLogRefreshMs);
  goTo(QStringLiteral("history"));
  if (const QList<SensorInfo>& sensors = snapshot_.logs->sensors; sensors.size() < kPanelsShown) {
    for (const SensorInfo& sensor : sensors) history_->toggleKept(sensor.name);
  }
  showWholeLog();
  goTo(screens_.first());
}

QWidget* LogWindow::makeBanner() {
  auto* const banner = new QFrame(this);
  banner->setFrameShape(QFrame::StyledPanel);
  auto* const row = new QHBoxLayout(banner);
  row->setContentsMargins(kGap, kGap / 2, kGap, kGap / 2);
  row->setSpacing(2 * kGap);
  auto* const mode = new Label(tr("NO PLANT"), banner);
  mode->setFont(strongFont());
  setTip(mode, tr("The files were read once, at start-up. To keep their readings, import them into "
                  "a plant with cohort history import."));
  row->addWidget(mode);
  auto* const summary = new ElidedLabel(banner);
  summary->setText(logsSummary(*snapshot_.logs, snapshot_.zone));
  row->addWidget(summary, 1);
  const auto addButton = [&](const QString& text, auto action) {
    auto* const button = new QPushButton(text, banner);
    button->setFixedHeight(kButtonHeight);
    connect(button, &QPushButton::clicked, this, action);
    row->addWidget(button);
  };
  if (const qsizetype count = snapshot_.logs->remarks.size(); count > 0) {
    addButton(tr("Warnings (%1)…").arg(count), [this, count] {
      showMessage(
          this, tr("Warnings"), snapshot_.logs->remarks.mid(0, kMaxRemarksShown).join(u'\n'),
          count > kMaxRemarksShown ? tr("cohort history compare --file lists all %1.").arg(count)
                                   : QString(),
          true);
    });
  }
  addButton(tr("Whole log"), [this] { showWholeLog(); });
  return banner;
}

template <typename Screen>
void LogWindow::addScreen(const QString& id, Screen* page, const QString& key) {
  stack_->addWidget(page);
  rail_->addScreen(id, page->title(), QStringLiteral("g %1").arg(key.toLower()));
  screens_ += id;
  // A screen expects the reply after it has finished asking, as from a plant.
  connect(page, &Screen::asked, this, [this, page](const HistoryQuestion& question) {
    QTimer::singleShot(0, page, [this, page, question] { page->take(answer_(question)); });
  });
  bindings_.add(this, {tr("Screens"), QKeySequence(QStringLiteral("G, %1").arg(key)), page->title(),
                       [this, id] { goTo(id); }});
}

void LogWindow::bindKeys() {
  const auto bind = [this](const char* keys, const QString& what, std::function<void()> act) {
    bindings_.add(this,
                  {tr("Global"), QKeySequence(QString::fromLatin1(keys)), what, std::move(act)});
  };
  bind("/", tr("Filter"), [this] { currentPage()->focusFilter(); });
  bind("Esc", tr("Clear a filter or cursors, or go back"), [this] { currentPage()->escape(); });
  bind("F6", tr("Next pane"), [this] { currentPage()->focusNextPane(); });
  bind("?", tr("Show keyboard shortcuts"), [this] { showKeySheet(bindings_, this); });
  const auto bindOn = [this](Page* page, Binding binding) {
    if (binding.act) {
      binding.act = [this, page, act = binding.act] {
        if (currentPage() == page) act();
      };
    }
    bindings_.add(this, binding);
  };
  const auto bindHistory = [&](const char* keys, const QString& what, std::function<void()> act) {
    bindOn(history_,
           {history_->title(), QKeySequence(QString::fromLatin1(keys)), what, std::move(act)});
  };
  bindHistory(":", tr("Go to a time"), [this] { history_->editMoment(); });
  bindHistory("T", tr("Show the readings as a table"), [this] { history_->toggleTwin(); });
  bindHistory("End", tr("Go to the end of the log"), [this] { history_->followLatest(); });
  for (Page* const page : std::initializer_list<Page*>{history_, charts_}) {
    for (const Binding& binding : page->keys()) bindOn(page, binding);
  }
}

Page* LogWindow::currentPage() const {
  return qobject_cast<Page*>(stack_->currentWidget());
}

void LogWindow::goTo(const QString& screen) {
  stack_->setCurrentIndex(int(screens_.indexOf(screen)));
  rail_->setCurrent(screen);
  setWindowTitle(
      tr("%1 – %2 – Cohort (NO PLANT)").arg(currentPage()->title(), logsName(*snapshot_.logs)));
  refresh();
  currentPage()->focusMain();
}

void LogWindow::showWholeLog() {
  goTo(QStringLiteral("history"));
  history_->review().goLive(std::max(snapshot_.logs->span.length(), kNsPerSecond));
}

void LogWindow::refresh() {
  snapshot_.nowMs = QDateTime::currentMSecsSinceEpoch();
  currentPage()->present(snapshot_);
}

}  // namespace cohort::console

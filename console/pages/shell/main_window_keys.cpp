/// The MainWindow methods that register keyboard shortcuts.
#include "console/pages/history/history_page.h"
#include "console/pages/lots/lots_page.h"
#include "console/pages/shell/area_picker.h"
#include "console/pages/shell/key_sheet.h"
#include "console/pages/shell/main_window.h"
#include "console/pages/shell/navigator.h"
#include "console/pages/shell/status_strip.h"
#include "console/pages/timeline/time_bar.h"
#include "console/pages/timeline/timeline_controller.h"

namespace cohort::console {

void MainWindow::makeBindings() {
  bindScreens();
  bindActs();
  for (const Binding& binding : time_->keys()) bindings_.add(this, binding);
  const QString table = tr("Tables");
  bindings_.add(this, {table, QKeySequence(QStringLiteral("R")),
                       tr("Show the plant state at the time of this row"), [this] { showThen(); }});
  bindings_.add(this, {table,
                       QKeySequence(QStringLiteral("Ctrl+C")),
                       tr("Copy the selected rows with their header"),
                       {}});
  bindings_.add(this, {table, QKeySequence(QStringLiteral("Return")), tr("Open the row"), {}});
  for (const Screen& screen : std::as_const(screens_)) {
    for (Binding binding : screen.page->keys()) {
      if (binding.act) {
        binding.act = [this, id = screen.id, act = binding.act] {
          if (currentScreen() == id) act();
        };
      }
      bindings_.add(this, binding);
    }
  }
}

void MainWindow::bindScreens() {
  for (const Screen& screen : std::as_const(screens_)) {
    const QString id = screen.id;
    bindings_.add(this, {tr("Screens"), QKeySequence(QStringLiteral("G, %1").arg(screen.key)),
                         screen.page->title(), [this, id] { goTo(id); }});
  }
}

void MainWindow::bindActs() {
  for (const Binding& binding : jumps_->keys()) bindings_.add(this, binding);
  const auto bind = [this](const char* keys, const QString& what, std::function<void()> act) {
    bindings_.add(this,
                  {tr("Global"), QKeySequence(QString::fromLatin1(keys)), what, std::move(act)});
  };
  bind("/", tr("Filter"), [this] { page(currentScreen())->focusFilter(); });
  bind("G, A", tr("Choose the area that all screens show"), [this] { strips_.area->openList(); });
  bind("Esc", tr("Close a dialog, clear a filter or selection, or return to live data"),
       [this] { escape(); });
  bind(":", tr("Go to a time (on History, scrolls the chart)"), [this] {
    if (auto* history = qobject_cast<HistoryPage*>(page(currentScreen())))
      return history->editMoment();
    strips_.status->setTimelineWanted(true);
    time_->bar()->focusField();
  });
  bind("F6", tr("Next pane"), [this] { page(currentScreen())->focusNextPane(); });
  bind("F11", tr("Full screen"), [this] { setWindowState(windowState() ^ Qt::WindowFullScreen); });
  bind("Ctrl+L", tr("Log in or out"), [this] { showPerson(); });
  bind("Ctrl+Shift+N", tr("Open this screen in a new window"),
       [this] { openWindow()->goTo(currentScreen()); });
  bind("?", tr("Show keyboard shortcuts"), [this] { showKeySheet(bindings_, this); });
  bind("T", tr("Show a plot or board as a table"), [this] {
    if (auto* history = qobject_cast<HistoryPage*>(page(currentScreen()))) history->toggleTwin();
    if (auto* lots = qobject_cast<LotsPage*>(page(currentScreen()))) lots->toggleTwin();
    if (currentScreen() == u"overview") {
      goTo(QStringLiteral("equipment"), page(currentScreen())->selectedId());
    }
  });
  bind("End", tr("Follow the latest data (News and History)"),
       [this] { page(currentScreen())->followLatest(); });
}

}  // namespace cohort::console

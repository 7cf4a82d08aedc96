/// The window of `cohort-console FILE...`. Without a plant, it has Runs, History and Charts.
#pragma once

#include <QMainWindow>
#include <functional>
#include <memory>

#include "console/models/history/open_logs.h"
#include "console/pages/common/page.h"

class QStackedWidget;

namespace cohort::console {

class ChartsPage;
class HistoryPage;
class NavRail;

class LogWindow : public QMainWindow {
  Q_OBJECT

 public:
  using Answer = std::function<HistoryAnswer(const HistoryQuestion&)>;

  LogWindow(OpenLogs logs, Answer answer, Zone zone);

  /// Returns "runs" if the logs have any, then "history" and "charts".
  const QStringList& screens() const { return screens_; }
  /// Requires: `screen` is one of screens().
  void goTo(const QString& screen);
  Page* currentPage() const;

 private:
  QWidget* makeBanner();
  template <typename Screen>
  void addScreen(const QString& id, Screen* page, const QString& key);
  void bindKeys();
  void showWholeLog();
  void refresh();

  Answer answer_;
  Snapshot snapshot_;
  Bindings bindings_;
  QStringList screens_;
  NavRail* rail_;
  QStackedWidget* stack_;
  HistoryPage* history_;
  ChartsPage* charts_;
};

}  // namespace cohort::console

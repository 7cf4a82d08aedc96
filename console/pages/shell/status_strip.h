/// The status bar: connection, time, hosts and user. A notice replaces the time and the hosts.
#pragma once

#include <QWidget>

#include "console/pages/common/page.h"

class QPushButton;
class QStackedWidget;

namespace cohort::console {

class CommandStrip;
class ElidedLabel;

class StatusStrip : public QWidget {
  Q_OBJECT

 public:
  /// Takes ownership of `notice`.
  StatusStrip(CommandStrip* notice, QWidget* parent);

  bool isTimelineWanted() const;
  void setTimelineWanted(bool isWanted);
  void present(const Snapshot& snapshot, qint64 lagMs);
  QString stateText() const;
  /// "04:51:05 UTC · plant day 3 05:09 · SIMULATED x120"
  QString clockText() const;

 signals:
  void personClicked();
  void timelineToggled();

 protected:
  void paintEvent(QPaintEvent* event) override;

 private:
  ShellState shell_ = ShellState::kOffline;
  Label* state_;
  QStackedWidget* middle_;
  CommandStrip* notice_;
  ElidedLabel* clock_;
  Label* hosts_;
  QPushButton* timeline_;
  QPushButton* person_;
};

}  // namespace cohort::console

/// The bottom line: how true the window is, the time, the hosts, the user.
#pragma once

#include <QWidget>

#include "console/pages/common/page.h"

class QPushButton;

namespace cohort::console {

class ElidedLabel;

class StatusStrip : public QWidget {
  Q_OBJECT

 public:
  explicit StatusStrip(QWidget* parent = nullptr);
  void present(const Snapshot& snapshot, qint64 lagMs);
  QString stateText() const;
  /// "04:51:05 UTC ± 1 ms · plant day 3 05:09 · SIMULATED x120"
  QString clockText() const;

 signals:
  void personClicked();

 protected:
  void paintEvent(QPaintEvent* event) override;

 private:
  ShellState shell_ = ShellState::kOffline;
  Label* state_;
  ElidedLabel* clock_;
  Label* hosts_;
  QPushButton* person_;
  Label* help_;
};

}  // namespace cohort::console

/// Says, beside the alarm strip, that the data is not live. It shares that bar, so that the screens
/// below do not move.
#pragma once

#include <QWidget>

#include "console/pages/common/page.h"

namespace cohort::console {

class ElidedLabel;

class StateBanner : public QWidget {
  Q_OBJECT

 public:
  explicit StateBanner(QWidget* parent = nullptr);
  /// Hides itself while the plant is live.
  void present(const Snapshot& snapshot);
  QString text() const;

 protected:
  void paintEvent(QPaintEvent* event) override;

 private:
  ShellState shell_ = ShellState::kLive;
  ElidedLabel* label_;
};

}  // namespace cohort::console

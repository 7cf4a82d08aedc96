/// Results of a downtime simulation: both scenarios side by side, then the most delayed lots. The
/// frame marks the data as simulated.
#pragma once

#include <QWidget>

#include "console/models/stations/what_if.h"
#include "console/pages/common/page.h"

namespace cohort::console {

class Label;

class WhatIfView : public QWidget {
  Q_OBJECT

 public:
  explicit WhatIfView(QWidget* parent = nullptr);

  /// Shows that the simulation is running.
  void showWaiting(const WhatIfQuery& question);
  void showError(const QString& fault);
  /// Shows the results. `snapshot` is used to format times.
  void showAnswer(const WhatIf& answer, const Snapshot& snapshot);
  /// Adds the chart of the most delayed lots below the results.
  void showChart(const WhatIf& answer, const Snapshot& snapshot);

 protected:
  void paintEvent(QPaintEvent* event) override;

 private:
  void setCells(const QStringList& texts);

  Label* title_;
  QList<Label*> cells_;  ///< Table cells in row-major order.
  QWidget* chart_;
};

}  // namespace cohort::console

/// Plots of a run's traces over the bands of its baseline, aligned at track-in.
#pragma once

#include <QWidget>

#include "console/models/history/run_queries.h"

namespace cohort::console {

class RunPlots : public QWidget {
  Q_OBJECT

 public:
  explicit RunPlots(QWidget* parent = nullptr);

  /// Plots the sensor at index `selected`, and as many of its neighbours in rank as fit.
  void present(const RunComparison& comparison, qsizetype selected);

 protected:
  void paintEvent(QPaintEvent* event) override;

 private:
  RunComparison comparison_;
  qsizetype selected_ = 0;
};

}  // namespace cohort::console

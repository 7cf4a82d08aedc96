/// Draws a control chart as two panels with a common axis of run numbers.
#pragma once

#include <QWidget>

#include "console/models/charts/control_chart.h"

namespace cohort::console {

class ControlChartView : public QWidget {
  Q_OBJECT

 public:
  explicit ControlChartView(QWidget* parent = nullptr);
  void setChart(const ControlChart& chart);
  void setSelectedRun(const QString& name);

 signals:
  void runClicked(const QString& name);

 protected:
  void paintEvent(QPaintEvent* event) override;
  void mousePressEvent(QMouseEvent* event) override;

 private:
  /// Returns the area that the two panels share.
  QRectF plotArea() const;

  ControlChart chart_;
  QString selected_;
};

}  // namespace cohort::console

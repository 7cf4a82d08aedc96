/// Stacked trend charts for a few sensors, with limit lines and a shaded normal range. A click
/// opens the sensor's history.
#pragma once

#include <QWidget>

#include "console/models/common/time_text.h"
#include "console/models/history/history_question.h"

namespace cohort::console {

class SensorTrends : public QWidget {
  Q_OBJECT

 public:
  static constexpr int kMaxSensors = 6;

  explicit SensorTrends(QWidget* parent = nullptr);

  /// Shows the first kMaxSensors sensors.
  void setSensors(const QList<SensorInfo>& sensors, bool stale, Zone zone);
  void setTrend(const QString& sensor, const Trend& trend);

 signals:
  void opened(const QString& sensor);

 protected:
  void paintEvent(QPaintEvent* event) override;
  void mouseReleaseEvent(QMouseEvent* event) override;

 private:
  void paintTrend(QPainter& painter, const QRectF& area, const SensorInfo& sensor) const;

  QList<SensorInfo> sensors_;
  QHash<QString, Trend> trends_;
  bool stale_ = false;
  Zone zone_ = Zone::kUtc;
};

}  // namespace cohort::console

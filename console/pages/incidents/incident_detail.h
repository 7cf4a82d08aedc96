/// Details of the selected incident: recommended actions, state, consequences, evidence, readings
/// and production impact.
#pragma once

#include <QWidget>

#include "console/models/incidents/incident_advice.h"
#include "console/pages/common/page.h"
#include "console/pages/history/sensor_trends.h"

class QLabel;

namespace cohort::console {

class ProductionTrends;

class IncidentDetail : public QWidget {
  Q_OBJECT

 public:
  static constexpr int kTrends = SensorTrends::kMaxSensors;

  explicit IncidentDetail(QWidget* parent = nullptr);

  /// Shows `incident`, which may be current or closed.
  void present(const Snapshot& snapshot, const Incident& incident, const Advice& advice);
  /// Sets the related sensors. An empty list hides the section.
  void setSensors(const QList<SensorInfo>& sensors, bool stale, Zone zone);
  void setTrend(const QString& sensor, const Trend& trend);

 signals:
  void sensorOpened(const QString& sensor);

 private:
  QLabel* addHeading(const QString& text);
  QLabel* addText(const QString& heading);

  QLabel* state_ = nullptr;
  QLabel* advice_ = nullptr;
  QLabel* followed_ = nullptr;
  QLabel* evidence_ = nullptr;
  QLabel* readings_ = nullptr;  ///< Section heading.
  SensorTrends* sensors_ = nullptr;
  QLabel* production_ = nullptr;  ///< Section heading.
  ProductionTrends* trends_ = nullptr;
};

}  // namespace cohort::console

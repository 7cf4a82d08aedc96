/// Details of the selected incident: the story of a failure, recommended actions, state,
/// consequences, evidence and readings.
#pragma once

#include <QWidget>

#include "console/models/incidents/incident_advice.h"
#include "console/pages/common/page.h"
#include "console/pages/history/sensor_trends.h"

namespace cohort::console {

class Label;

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
  Label* addHeading(const QString& text);
  Label* addText(const QString& heading);

  QHash<Label*, Label*> headings_;  ///< The heading of each text. Empty sections are hidden.
  Label* story_ = nullptr;
  Label* state_ = nullptr;
  Label* advice_ = nullptr;
  Label* followed_ = nullptr;
  Label* evidence_ = nullptr;
  Label* readings_ = nullptr;  ///< Section heading.
  SensorTrends* sensors_ = nullptr;
};

}  // namespace cohort::console

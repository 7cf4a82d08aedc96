/// A 24-hour bar for one station. Completed and running jobs are filled, planned jobs are outlined,
/// and downtime is dark.
#pragma once

#include <QWidget>

#include "console/models/stations/station_day.h"

namespace cohort::console {

class DayLane : public QWidget {
  Q_OBJECT

 public:
  explicit DayLane(QWidget* parent = nullptr);
  /// Shows `day`, and hatches the part whose jobs are not loaded.
  void setDay(const StationDay& day, bool stale);

 protected:
  void paintEvent(QPaintEvent* event) override;

 private:
  double xOf(qint64 plantMs) const;
  void paintBar(QPainter& painter, const PlanBar& bar) const;

  StationDay day_;
  bool stale_ = false;
};

}  // namespace cohort::console

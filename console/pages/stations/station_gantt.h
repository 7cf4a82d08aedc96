/// A Gantt chart with a row per station and a bar per job. Overdue time is hatched, downtime is
/// dark and forecast jobs are outlined. An equivalent table is provided for screen readers and
/// export.
#pragma once

#include <QAbstractScrollArea>

#include "console/models/common/table_filter.h"
#include "console/models/stations/station_plan.h"
#include "console/pages/common/page.h"

namespace cohort::console {

class StationGantt : public QAbstractScrollArea {
  Q_OBJECT

 public:
  explicit StationGantt(QWidget* parent = nullptr);

  /// Updates the chart, skipping the repaint if no bar has changed.
  void present(const Snapshot& snapshot);
  /// Filters the stations by name, area or visible lots. Returns the parse error, if any.
  QString setFilter(const QString& text);
  /// Highlights the bars for `lot`. An empty name clears the highlight.
  void setLot(const QString& lot);
  /// Scrolls to the lot's station, or else to the area of its step.
  void scrollToLot(const Lot& lot);
  const QList<StationTrack>& tracks() const { return tracks_; }
  /// Returns the number of stations before filtering.
  int stationCount() const { return stationCount_; }
  /// Resets the zoom and scrolls so that the current time is one third of the width from the left
  /// edge.
  void goToNow();

 signals:
  void lotPicked(const QString& lot);

 protected:
  bool event(QEvent* event) override;
  void paintEvent(QPaintEvent* event) override;
  void resizeEvent(QResizeEvent* event) override;
  void keyPressEvent(QKeyEvent* event) override;
  void wheelEvent(QWheelEvent* event) override;
  void mousePressEvent(QMouseEvent* event) override;
  bool viewportEvent(QEvent* event) override;

 private:
  PlanSpan span() const;
  void move(qint64 byMs);
  void zoom(double factor);
  void rebuild();
  void fitScrollBar();
  double xOf(qint64 plantMs) const;
  QRectF placeOf(const PlanBar& bar, int row) const;
  int topOf(int row) const;
  /// Returns the row height, which is larger if there are few stations.
  int rowHeight() const;
  const PlanBar* barAt(const QPoint& point) const;

  void paintAxis(QPainter& painter) const;
  void paintNow(QPainter& painter) const;
  void paintRow(QPainter& painter, int row) const;
  void paintBar(QPainter& painter, const PlanBar& bar, const QRectF& place,
                double labelRight) const;

  Snapshot snapshot_;
  TableFilter filter_;
  QList<StationTrack> tracks_;
  int stationCount_ = 0;
  QString lot_;
  qint64 offsetMs_ = 0;  ///< Start of the visible range, relative to the current time.
  qint64 lengthMs_ = 0;
};

}  // namespace cohort::console

/// Alarm statistics: metrics and targets, the most frequent alarms, and the last day's alarm rate.
#pragma once

#include <QWidget>

#include "console/models/incidents/alarm_figures.h"

namespace cohort::console {

class DataTable;
class Label;

/// A bar chart of alarms per ten minutes, with a line at the flood threshold.
class RateBars : public QWidget {
  Q_OBJECT

 public:
  explicit RateBars(QWidget* parent = nullptr);
  /// Sets the data, and repaints only if it has changed.
  void setRate(const AlarmRate& rate, bool stale);

 protected:
  void paintEvent(QPaintEvent* event) override;

 private:
  QList<int> counts_;
  bool stale_ = false;
};

class AlarmFiguresView : public QWidget {
  Q_OBJECT

 public:
  explicit AlarmFiguresView(QWidget* parent = nullptr);
  /// Updates the view. `raises` must be complete from `fromMs` onwards.
  void present(const PlantState& state, const QList<AlarmRaise>& raises, qint64 fromMs,
               qint64 nowMs, bool stale);
  DataTable* mainTable() const { return figureTable_; }

 private:
  RowTable figures_;
  RowTable top_;
  DataTable* figureTable_;
  RateBars* bars_;
  Label* span_;
};

}  // namespace cohort::console

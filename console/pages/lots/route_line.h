/// A lot's route, drawn as a line with one node per step. Long routes show only the steps near the
/// current one until expanded.
#pragma once

#include <QWidget>

#include "console/models/lots/route_progress.h"
#include "console/pages/common/column_widths.h"

namespace cohort::console {

class RouteLine : public QWidget {
  Q_OBJECT

 public:
  explicit RouteLine(QWidget* parent = nullptr);

  void setSteps(const PlantStatePtr& state, const QList<StepProgress>& course, Zone zone);
  void setStale(bool stale);
  /// Expands or collapses a long route.
  void showAll(bool all);
  /// Returns true if some steps are hidden.
  bool isFolded() const { return shown_.size() < course_.size(); }
  /// Returns the text of each displayed step.
  QStringList lines() const;
  /// Returns true if any text is elided. The tooltip always has the full text.
  bool isTruncated() const;

  QSize sizeHint() const override;
  QSize minimumSizeHint() const override { return sizeHint(); }

 signals:
  /// Emitted when a completed step is clicked. `trackInMs` is in plant time.
  void stepClicked(int step, qint64 trackInMs);

 protected:
  void mouseMoveEvent(QMouseEvent* event) override;
  void mousePressEvent(QMouseEvent* event) override;
  void paintEvent(QPaintEvent* event) override;
  bool event(QEvent* event) override;

 private:
  void arrange();
  qsizetype rowAt(int y) const;
  bool isCompleted(qsizetype row) const;
  int heightOf(const StepProgress& step) const;
  void paintStop(QPainter& painter, const QRect& row, const StepProgress& step) const;
  void paintTexts(QPainter& painter, const QRect& row, const StepProgress& step,
                  const QList<int>& widths) const;
  /// Measures the title, station and time columns.
  QList<ColumnSizeHint> needs() const;
  QList<int> widths() const;

  PlantStatePtr state_ = std::make_shared<const PlantState>();
  QList<StepProgress> course_;
  QList<StepProgress> shown_;
  Zone zone_ = Zone::kUtc;
  bool stale_ = false;
  bool all_ = false;
};

}  // namespace cohort::console

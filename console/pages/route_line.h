/// A lot's way as a line with a stop for each step: what was done, where the lot is, what is
/// planned. Of a long route the steps around the lot are shown, all on request.
#pragma once

#include <QWidget>

#include "console/models/lot_course.h"
#include "console/pages/column_widths.h"

namespace cohort::console {

class RouteLine : public QWidget {
  Q_OBJECT

 public:
  explicit RouteLine(QWidget* parent = nullptr);

  void setCourse(const PlantStatePtr& state, const QList<CourseStep>& course, Zone zone);
  void setStale(bool stale);
  /// All steps, however many there are.
  void showAll(bool all);
  /// True if some steps are left out.
  bool isFolded() const { return shown_.size() < course_.size(); }
  /// One line a step, as the widget shows them.
  QStringList lines() const;
  /// True if a step's title, station or times end in "…": then its tooltip has them whole.
  bool isCut() const;

  QSize sizeHint() const override;
  QSize minimumSizeHint() const override { return sizeHint(); }

 protected:
  void paintEvent(QPaintEvent* event) override;
  bool event(QEvent* event) override;

 private:
  void arrange();
  int heightOf(const CourseStep& step) const;
  void paintStop(QPainter& painter, const QRect& row, const CourseStep& step) const;
  void paintTexts(QPainter& painter, const QRect& row, const CourseStep& step,
                  const QList<int>& widths) const;
  /// Of titles, stations and times.
  QList<ColumnNeed> needs() const;
  QList<int> widths() const;

  PlantStatePtr state_ = std::make_shared<const PlantState>();
  QList<CourseStep> course_;
  QList<CourseStep> shown_;
  Zone zone_ = Zone::kUtc;
  bool stale_ = false;
  bool all_ = false;
};

}  // namespace cohort::console

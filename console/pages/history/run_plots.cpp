#include "console/pages/history/run_plots.h"

#include <QPainter>
#include <algorithm>
#include <cmath>

#include "console/models/common/axis_ticks.h"
#include "console/models/common/translate.h"
#include "console/models/history/run_tables.h"
#include "console/models/history/trend.h"
#include "console/pages/style/theme.h"

namespace cohort::console {

namespace {

constexpr int kMinRunPlotHeight = 125;
constexpr int kRunPlotMargin = 72;

QColor baselineFill() {
  QColor fill = theme().muted;
  fill.setAlpha(85);
  return fill;
}

/// Paints one sensor's plot.
class RunPlotPainter {
 public:
  RunPlotPainter(QPainter& painter, const RunComparison& comparison, const ComparedSensor& sensor,
                 const QRectF& area)
      : painter_(painter), comparison_(comparison), sensor_(sensor), area_(area) {
    for (const ComparedSensor::Point& point : sensor.trace) {
      if (point.value) range_.add(*point.value);
      if (point.median) range_.add(point.low), range_.add(point.high);
    }
    for (const RunValues& values : sensor.values) {
      if (sensor.trace.isEmpty() && values.count > 0)
        range_.add(*values.min), range_.add(*values.max);
    }
    const double span = range_.high - range_.low;
    const double padding = std::max(span * 0.08, std::abs(range_.high) * 1e-4);
    range_.low -= padding > 0 ? padding : 1;
    range_.high += padding > 0 ? padding : 1;
  }

  void paint(bool isSelected) {
    paintHeading(isSelected);
    painter_.fillRect(area_, theme().surface);
    painter_.setPen(theme().border);
    painter_.setBrush(Qt::NoBrush);
    painter_.drawRect(area_);
    painter_.setPen(theme().muted);
    painter_.setFont(textFont());
    if (range_.empty) {
      return painter_.drawText(area_, Qt::AlignCenter,
                               sensor_.isTraceExpired ? tr("Trace expired") : tr("No readings"));
    }
    paintValueTicks();
    if (sensor_.trace.isEmpty()) return paintWaferValues();
    paintTimeTicks();
    paintBand();
    paintLine(&ComparedSensor::Point::median, QPen(theme().muted, 1, Qt::DashLine));
    paintLine(&ComparedSensor::Point::value, QPen(theme().trend.at(0), 2));
  }

 private:
  double duration() const { return comparison_.bucketSeconds * double(sensor_.trace.size()); }
  double x(double seconds) const { return area_.left() + area_.width() * seconds / duration(); }
  double y(double value) const {
    return area_.bottom() - area_.height() * (value - range_.low) / (range_.high - range_.low);
  }
  QPointF position(qsizetype bucket, double value) const {
    return {x((double(bucket) + 0.5) * comparison_.bucketSeconds), y(value)};
  }

  void paintHeading(bool isSelected) {
    QString text =
        sensor_.unit.isEmpty() ? sensor_.name : tr("%1 (%2)").arg(sensor_.name, sensor_.unit);
    text += QStringLiteral(": ") + sensor_.result;
    if (sensor_.distance || sensor_.deviates) {
      text += QStringLiteral(", ") + sensor_.feature;
      if (sensor_.distance) text += u' ' + distanceText(sensor_);
      if (!sensor_.step.isEmpty()) text += tr(" in recipe step %1").arg(sensor_.step);
    }
    if (sensor_.distance) text += tr(", limit %1 σ").arg(sensor_.limit, 0, 'f', 1);
    if (sensor_.isTraceExpired) text += tr(" · trace expired");
    if (sensor_.expiredBaselineTraces > 0)
      text += tr(" · expired baseline traces: %1").arg(sensor_.expiredBaselineTraces);
    painter_.setFont(isSelected ? strongFont() : textFont());
    painter_.setPen(theme().text);
    painter_.drawText(QRectF(area_.left(), area_.top() - kRowHeight, area_.width(), kRowHeight),
                      Qt::AlignVCenter,
                      painter_.fontMetrics().elidedText(text, Qt::ElideRight, int(area_.width())));
  }

  void paintValueTicks() {
    for (const ValueTick& tick : valueTicks(range_.low, range_.high, int(area_.height()) / 28)) {
      painter_.setPen(theme().grid);
      painter_.drawLine(QLineF(area_.left() + 1, y(tick.value), area_.right() - 1, y(tick.value)));
      painter_.setPen(theme().muted);
      painter_.drawText(QRectF(0, y(tick.value) - 10, area_.left() - 6, 20),
                        Qt::AlignRight | Qt::AlignVCenter, tick.text);
    }
  }

  void paintTimeTicks() {
    const bool usesMinutes = duration() > 600;
    const double unit = usesMinutes ? 60 : 1;
    for (const ValueTick& tick : valueTicks(0, duration() / unit, int(area_.width()) / 100)) {
      const double left = x(tick.value * unit);
      painter_.drawLine(QLineF(left, area_.bottom(), left, area_.bottom() + 3));
      const QString text = tick.value == 0
                               ? tr("track-in")
                               : (usesMinutes ? tr("%1 min") : tr("%1 s")).arg(tick.text);
      painter_.drawText(QRectF(left - 40, area_.bottom() + 2, 80, kRowHeight),
                        Qt::AlignHCenter | Qt::AlignTop, text);
    }
    painter_.setPen(QPen(theme().muted, 1, Qt::DotLine));
    double right = area_.right();
    for (auto step = comparison_.steps.crbegin(); step != comparison_.steps.crend(); ++step) {
      const double left = x(step->first);
      painter_.drawLine(QLineF(left, area_.top(), left, area_.bottom()));
      painter_.drawText(
          QPointF(left + 4, area_.top() + painter_.fontMetrics().ascent() + 1),
          painter_.fontMetrics().elidedText(step->second, Qt::ElideRight, int(right - left) - 4));
      right = left;
    }
  }

  void paintBand() {
    painter_.setPen(Qt::NoPen);
    painter_.setBrush(baselineFill());
    QPolygonF outline;
    // The extra iteration closes the last segment.
    for (qsizetype i = 0; i <= sensor_.trace.size(); ++i) {
      const ComparedSensor::Point point = sensor_.trace.value(i);
      if (point.median) {
        outline.append(position(i, point.high));
        outline.prepend(position(i, point.low));
      } else {
        painter_.drawPolygon(outline);
        outline.clear();
      }
    }
  }

  void paintLine(std::optional<double> ComparedSensor::Point::* field, const QPen& pen) {
    painter_.setPen(pen);
    QPolygonF line;
    for (qsizetype i = 0; i <= sensor_.trace.size(); ++i) {
      if (const std::optional<double> value = sensor_.trace.value(i).*field) {
        line.append(position(i, *value));
        continue;
      }
      if (line.size() == 1) painter_.drawEllipse(line.first(), 1.5, 1.5);
      painter_.drawPolyline(line);
      line.clear();
    }
  }

  void paintWaferValues() {
    painter_.drawText(QRectF(area_.bottomLeft(), QSizeF(area_.width(), kRowHeight)),
                      Qt::AlignCenter, tr("Mean and range of each run's wafers, oldest run first"));
    const QList<RunInfo>& runs = comparison_.runs;
    for (qsizetype i = 0; i < runs.size(); ++i) {
      const RunValues& values = sensor_.values.at(i);
      if (values.count == 0) continue;
      const auto earlier = std::ranges::count_if(
          runs, [&](const RunInfo& run) { return run.span.toNs < runs.at(i).span.toNs; });
      const double centre =
          area_.left() + area_.width() * (double(earlier) + 0.5) / double(runs.size());
      const QColor ink = i == 0 ? theme().trend.at(0) : theme().muted;
      painter_.setPen(QPen(ink, i == 0 ? 4 : 1));
      painter_.setBrush(ink);
      painter_.drawLine(QLineF(centre, y(*values.min), centre, y(*values.max)));
      painter_.drawEllipse(QPointF(centre, y(*values.mean)), 3, 3);
    }
  }

  QPainter& painter_;
  const RunComparison& comparison_;
  const ComparedSensor& sensor_;
  QRectF area_;
  ValueRange range_;
};

void paintRunLegend(QPainter& painter) {
  constexpr int kSampleWidth = 22;
  const QList<std::pair<QPen, QString>> entries = {
      {QPen(theme().trend.at(0), 2), tr("This run")},
      {QPen(theme().muted, 1, Qt::DashLine), tr("Baseline median")},
      {QPen(baselineFill(), 10, Qt::SolidLine, Qt::FlatCap), tr("5th to 95th percentile")}};
  painter.setFont(textFont());
  int left = kRunPlotMargin;
  for (const auto& [pen, text] : entries) {
    painter.setPen(pen);
    painter.drawLine(left, kRowHeight / 2, left + kSampleWidth, kRowHeight / 2);
    const QRect label(left + kSampleWidth + kGap, 0,
                      painter.fontMetrics().horizontalAdvance(text) + 2 * kGap, kRowHeight);
    painter.setPen(theme().muted);
    painter.drawText(label, Qt::AlignVCenter, text);
    left = label.right();
  }
}

}  // namespace

RunPlots::RunPlots(QWidget* parent) : QWidget(parent) {
  setAccessibleName(tr("Traces of this run and its baseline"));
  setMinimumSize(4 * kRunPlotMargin, kRowHeight + kMinRunPlotHeight);
}

void RunPlots::present(const RunComparison& comparison, qsizetype selected) {
  comparison_ = comparison;
  selected_ = selected;
  update();
}

void RunPlots::paintEvent(QPaintEvent* /*event*/) {
  const qsizetype total = comparison_.sensors.size();
  if (total == 0) return;
  QPainter painter(this);
  painter.setRenderHint(QPainter::Antialiasing);
  paintRunLegend(painter);
  const int count = std::clamp((height() - kRowHeight) / kMinRunPlotHeight, 1, int(total));
  const int pitch = (height() - kRowHeight) / count;
  const qsizetype first = std::min(selected_, total - count);
  for (int i = 0; i < count; ++i) {
    const QRectF area(kRunPlotMargin + 0.5, 2 * kRowHeight + i * pitch + 0.5,
                      width() - kRunPlotMargin - 3 * kGap, pitch - 2 * kRowHeight + 2);
    RunPlotPainter(painter, comparison_, comparison_.sensors.at(first + i), area)
        .paint(first + i == selected_);
  }
}

}  // namespace cohort::console

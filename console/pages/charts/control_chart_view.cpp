#include "console/pages/charts/control_chart_view.h"

#include <QMouseEvent>
#include <QPainter>
#include <algorithm>
#include <cmath>

#include "console/models/common/axis_ticks.h"
#include "console/pages/style/theme.h"

namespace cohort::console {
namespace {

/// Scales and draws one panel. Requires: there is at least one run.
class ChartPanel {
 public:
  ChartPanel(QPainter& painter, const QRectF& area, const QList<ChartRun>& runs,
             ChartMark ChartRun::* mark)
      : painter_(painter), area_(area), runs_(runs), mark_(mark) {
    for (const ChartRun& run : runs) {
      const ChartMark& point = run.*mark;
      if (point.value) include(*point.value);
      if (point.hasLimits) include(point.lower), include(point.upper);
    }
    if (min_ > max_) include(0);
    const double size = std::abs(max_);
    const bool isFlat = max_ - min_ <= size * 1e-12;
    const double margin = !isFlat ? (max_ - min_) * 0.08 : size > 0 ? size * 0.01 : 1;
    min_ -= margin;
    max_ += margin;
  }

  void draw(const QString& label, const QString& selected) {
    painter_.fillRect(area_, theme().surface);
    for (qsizetype i = 0; i < runs_.size(); ++i) {
      const QRectF column(x(i) - pitch() / 2, area_.top(), pitch(), area_.height());
      if (runs_[i].isBaseline) painter_.fillRect(column, theme().bandFill);
    }
    drawValueAxis();
    painter_.setPen(theme().text);
    painter_.drawText(area_.topLeft() - QPointF(0, 6), label);
    drawLimits();
    drawPoints(selected);
  }

  void drawRunAxis() {
    painter_.setPen(theme().muted);
    const auto lastRun = double(runs_.size());
    const int tickCount = int(area_.width() / 90);
    for (const ValueTick& tick : valueTicks(0, lastRun, tickCount)) {
      if (tick.value < 1 || tick.value != std::floor(tick.value)) continue;
      const double at = x(qsizetype(tick.value) - 1);
      painter_.drawLine(QLineF(at, area_.bottom(), at, area_.bottom() + 4));
      painter_.drawText(QRectF(at - 40, area_.bottom() + 2, 80, kRowHeight), Qt::AlignCenter,
                        QString::number(qsizetype(tick.value)));
    }
    painter_.drawText(QRectF(0, area_.bottom() + 2, area_.left() - kGap, kRowHeight),
                      Qt::AlignRight | Qt::AlignVCenter, ControlChartView::tr("Run no."));
  }

 private:
  void include(double value) { min_ = std::min(min_, value), max_ = std::max(max_, value); }
  double pitch() const { return area_.width() / double(runs_.size()); }
  double x(qsizetype run) const { return area_.left() + (double(run) + 0.5) * pitch(); }
  double y(double value) const {
    return area_.bottom() - area_.height() * (value - min_) / (max_ - min_);
  }

  void drawValueAxis() {
    for (const ValueTick& tick : valueTicks(min_, max_, std::max(2, int(area_.height() / 36)))) {
      const double at = y(tick.value);
      painter_.setPen(theme().grid);
      painter_.drawLine(QLineF(area_.left(), at, area_.right(), at));
      painter_.setPen(theme().muted);
      painter_.drawText(QRectF(0, at - 10, area_.left() - kGap, 20),
                        Qt::AlignRight | Qt::AlignVCenter, tick.text);
    }
    painter_.setPen(theme().border);
    painter_.drawRect(area_);
  }

  /// Draws a limit in steps, because it depends on the number of wafers. Returns its last height.
  std::optional<double> drawLimit(double ChartMark::* limit, Qt::PenStyle style) {
    QPolygonF line;
    for (qsizetype i = 0; i < runs_.size(); ++i) {
      if (!(runs_[i].*mark_).hasLimits) continue;
      const QPointF start(x(i) - pitch() / 2, y(runs_[i].*mark_.*limit));
      if (!line.isEmpty() && line.last().y() == start.y()) continue;
      if (!line.isEmpty()) line << QPointF(start.x(), line.last().y());
      line << start;
    }
    if (line.isEmpty()) return std::nullopt;
    line << QPointF(area_.right(), line.last().y());
    painter_.setPen(QPen(theme().text, 1, style));
    painter_.drawPolyline(line);
    return line.last().y();
  }

  void drawLimits() {
    const auto upper = drawLimit(&ChartMark::upper, Qt::DashLine);
    const auto centre = drawLimit(&ChartMark::centre, Qt::SolidLine);
    const auto lower = drawLimit(&ChartMark::lower, Qt::DashLine);
    if (!upper || !centre || !lower) return;
    const double spacing = painter_.fontMetrics().ascent();
    const auto label = [this](double at, const QString& text) {
      painter_.drawText(QRectF(area_.right() + 4, at - 10, 60, 20), Qt::AlignVCenter, text);
    };
    label(std::min(*upper, *centre - spacing), ControlChartView::tr("UCL"));
    label(*centre, ControlChartView::tr("CL"));
    label(std::max(*lower, *centre + spacing), ControlChartView::tr("LCL"));
  }

  void drawPoints(const QString& selected) {
    painter_.save();
    painter_.setRenderHint(QPainter::Antialiasing);
    painter_.setBrush(theme().trend[0]);
    QList<QPointF> violations;
    QList<QPointF> annotated;
    std::optional<QPointF> previous;
    for (qsizetype i = 0; i < runs_.size(); ++i) {
      if (runs_[i].name == selected) {
        painter_.fillRect(QRectF(x(i) - 1, area_.top(), 2, area_.height()), theme().focus);
      }
      const ChartMark& mark = runs_[i].*mark_;
      if (!mark.value) {
        previous.reset();
        painter_.setPen(theme().muted);
        const QRectF place(x(i) - 8, area_.bottom() - 16, 16, 16);
        if (mark_ == &ChartRun::location)
          painter_.drawText(place, Qt::AlignCenter, QStringLiteral("×"));
        continue;
      }
      const QPointF point(x(i), y(*mark.value));
      painter_.setPen(theme().trend[0]);
      if (previous) painter_.drawLine(*previous, point);
      if (pitch() >= 4 || !previous) painter_.drawEllipse(point, 2, 2);
      if (mark.isViolation) violations.append(point);
      if (mark_ == &ChartRun::location && !runs_[i].notes.isEmpty()) annotated.append(point);
      previous = point;
    }
    painter_.setPen(theme().medium.border);
    painter_.setBrush(theme().medium.fill);
    const QPolygonF diamond({{0, -6}, {6, 0}, {0, 6}, {-6, 0}});
    for (const QPointF& point : std::as_const(violations))
      painter_.drawPolygon(diamond.translated(point));
    painter_.setPen(QPen(theme().text, 1.5));
    painter_.setBrush(Qt::NoBrush);
    for (const QPointF& point : std::as_const(annotated)) painter_.drawEllipse(point, 9, 9);
    painter_.restore();
  }

  QPainter& painter_;
  QRectF area_;
  const QList<ChartRun>& runs_;
  ChartMark ChartRun::* mark_;
  double min_ = HUGE_VAL;
  double max_ = -HUGE_VAL;
};

}  // namespace

ControlChartView::ControlChartView(QWidget* parent) : QWidget(parent) {
  setAccessibleName(tr("Control chart"));
  setMinimumHeight(8 * kRowHeight);
}

void ControlChartView::setChart(const ControlChart& chart) {
  chart_ = chart;
  setAccessibleDescription(chart.title);
  update();
}

void ControlChartView::setSelectedRun(const QString& name) {
  selected_ = name;
  update();
}

QRectF ControlChartView::plotArea() const {
  const int digit = fontMetrics().horizontalAdvance(u'0');
  return rect().adjusted(11 * digit, kRowHeight, -5 * digit, -kRowHeight - 2);
}

void ControlChartView::paintEvent(QPaintEvent*) {
  if (chart_.runs.isEmpty()) return;
  QPainter painter(this);
  QRectF upper = plotArea();
  QRectF lower = upper;
  upper.setHeight(std::floor(upper.height() * 0.6));
  lower.setTop(upper.bottom() + kRowHeight + 2);
  const bool hasBaseline = std::ranges::any_of(chart_.runs, &ChartRun::isBaseline);
  const QString legend = (hasBaseline ? tr("Shaded: baseline    ") : QString()) +
                         tr("◆ violation    ○ note    × skipped");
  const int legendWidth = fontMetrics().horizontalAdvance(legend);
  painter.setPen(theme().muted);
  painter.drawText(upper.topRight() - QPointF(legendWidth, 6), legend);
  const QString title =
      fontMetrics().elidedText(tr("%1: %2").arg(chart_.locationLabel, chart_.title), Qt::ElideRight,
                               int(upper.width()) - legendWidth - kGap);
  ChartPanel(painter, upper, chart_.runs, &ChartRun::location).draw(title, selected_);
  ChartPanel spread(painter, lower, chart_.runs, &ChartRun::spread);
  spread.draw(chart_.spreadLabel, selected_);
  spread.drawRunAxis();
}

void ControlChartView::mousePressEvent(QMouseEvent* event) {
  const double share = (event->position().x() - plotArea().left()) / plotArea().width();
  if (chart_.runs.isEmpty() || !(share >= 0 && share < 1)) return;
  emit runClicked(chart_.runs.at(qsizetype(share * double(chart_.runs.size()))).name);
}

}  // namespace cohort::console

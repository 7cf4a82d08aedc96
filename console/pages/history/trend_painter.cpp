#include "console/pages/history/trend_painter.h"

#include <QPainter>
#include <QPainterPath>
#include <QWidget>
#include <algorithm>
#include <cmath>

#include "console/models/common/translate.h"
#include "console/models/common/value_text.h"
#include "console/pages/style/marks.h"
#include "console/pages/style/theme.h"

namespace cohort::console {

namespace {

constexpr double kSmallestWhisker = 2;
constexpr double kDotsApart = 7;
constexpr int kPixelsPerTick = 34;

struct Scale {
  double low = 0;
  double high = 1;
  QRectF area;
  double y(double value) const {
    return area.bottom() - (value - low) / (high - low) * area.height();
  }
};

/// Of all that is seen and of the normal band, with a little air.
Scale scaleOf(const TrendPicture& picture) {
  const Review::Panel& panel = picture.panel;
  ValueRange range = valuesOf(panel.run.trend, picture.axis.span);
  const ValueRange other = valuesOf(panel.other.trend, picture.axis.span);
  if (!other.empty) {
    range.add(other.low);
    range.add(other.high);
  }
  if (panel.sensor.low < panel.sensor.high) {
    range.add(panel.sensor.low);
    range.add(panel.sensor.high);
  }
  if (range.empty) return {0, 1, picture.area};
  const double least = std::max(std::abs(range.high), 1e-9) * 1e-4;
  const double air = std::max((range.high - range.low) * 0.06, least);
  return {range.low - air, range.high + air, picture.area};
}

void paintFrame(QPainter& painter, const TrendPicture& picture, const Scale& scale) {
  const SensorInfo& sensor = picture.panel.sensor;
  const QRectF& area = picture.area;
  painter.fillRect(area, theme().surface);
  if (sensor.low < sensor.high) {
    painter.fillRect(QRectF(QPointF(area.left(), scale.y(sensor.high)),
                            QPointF(area.right(), scale.y(sensor.low))),
                     theme().bandFill);
  }
  painter.setPen(theme().grid);
  for (const TimeTick& tick : picture.times) {
    const double x = picture.axis.x(tick.atNs);
    painter.drawLine(QPointF(x, area.top()), QPointF(x, area.bottom()));
  }
  painter.setFont(numberFont());
  for (const ValueTick& tick :
       valueTicks(scale.low, scale.high, int(area.height()) / kPixelsPerTick)) {
    const double y = scale.y(tick.value);
    painter.setPen(theme().grid);
    painter.drawLine(QPointF(area.left(), y), QPointF(area.right(), y));
    painter.setPen(theme().muted);
    painter.drawText(QRectF(0, y - 10, area.left() - 6, 20), Qt::AlignRight | Qt::AlignVCenter,
                     tick.text);
  }
}

/// Shades the expired period. Unlike a gap, it is not hatched and ends at a solid line.
void paintExpiredPeriod(QPainter& painter, const TrendPicture& picture) {
  const qint64 horizonNs = picture.panel.run.trend.expiredBeforeNs;
  if (horizonNs == 0) return;
  QRectF period = picture.area;
  period.setRight(std::min(picture.axis.x(horizonNs), period.right()));
  if (period.width() <= 0) return;
  QColor fill = theme().muted;
  fill.setAlpha(48);
  painter.fillRect(period, fill);
  painter.setPen(QPen(theme().muted, 1.5));
  painter.drawLine(period.topRight(), period.bottomRight());
  painter.setFont(textFont());
  painter.setPen(theme().text);
  for (const QString& text : {expiryText(horizonNs, picture.zone), tr("Expired")}) {
    if (painter.fontMetrics().horizontalAdvance(text) + kGap > period.width()) continue;
    return painter.drawText(period, Qt::AlignCenter, text);
  }
}

void paintSilences(QPainter& painter, const TrendPicture& picture) {
  const QRectF& area = picture.area;
  for (const Silence& silence : picture.panel.run.silences) {
    const qint64 fromNs = std::max(silence.span.fromNs, picture.panel.run.trend.expiredBeforeNs);
    const double from = std::max(picture.axis.x(fromNs), area.left());
    const double to = std::min(picture.axis.x(silence.span.toNs), area.right());
    if (to - from < 1) continue;
    const QRectF gap(from, area.top(), to - from, area.height());
    painter.fillRect(gap, theme().staleFill);
    paintHatch(painter, gap);
    painter.setFont(textFont());
    painter.setPen(theme().muted);
    const QString text =
        painter.fontMetrics().elidedText(silence.reason, Qt::ElideRight, int(gap.width()) - kGap);
    if (gap.width() > 40) painter.drawText(gap, Qt::AlignCenter, text);
  }
}

/// The lines between readings, by what the two ends of each can be trusted.
class Strokes {
 public:
  void begin(const QPointF& at) { place_ = at; }
  void draw(const QPointF& to, Quality quality) {
    QPainterPath& path = quality == Quality::kGood ? good_ : uncertain_;
    if (path.elementCount() == 0 || path.currentPosition() != place_) path.moveTo(place_);
    path.lineTo(to);
    place_ = to;
  }
  /// `smooth`: for few lines; thick and smooth, some thousand that cross each other take a second.
  void paint(QPainter& painter, const QPen& pen, bool smooth) const {
    const double width = smooth ? 1.5 : 1;
    painter.setBrush(Qt::NoBrush);
    painter.setPen(QPen(pen.color(), width, pen.style()));
    painter.drawPath(good_);
    painter.setPen(QPen(theme().trend.at(1), width, Qt::DashLine));
    painter.drawPath(uncertain_);
  }

 private:
  QPointF place_;
  QPainterPath good_;
  QPainterPath uncertain_;
};

void paintBad(QPainter& painter, double x, const QRectF& area) {
  painter.setPen(QPen(theme().text, 1.5));
  const QPointF at(x, area.bottom() - 5);
  painter.drawLine(at - QPointF(3, 3), at + QPointF(3, 3));
  painter.drawLine(at - QPointF(3, -3), at + QPointF(3, -3));
}

/// Half of each. Thousands of transparent columns would cost more than all the rest.
QColor between(const QColor& a, const QColor& b) {
  return QColor((a.red() + b.red()) / 2, (a.green() + b.green()) / 2, (a.blue() + b.blue()) / 2);
}

class RunPainter {
 public:
  RunPainter(QPainter& painter, const TrendPicture& picture, const Scale& scale, const QPen& pen)
      : painter_(painter),
        axis_(picture.axis),
        scale_(scale),
        pen_(pen),
        band_(between(pen.color(), theme().surface)),
        apart_(axis_.pixels(picture.panel.cadenceNs) >= kDotsApart) {}

  void paint(const Review::Run& run) {
    painter_.setRenderHint(QPainter::Antialiasing, apart_);
    const TrendPoint* before = nullptr;
    auto silence = run.silences.cbegin();
    for (const TrendPoint& point : run.trend.points) {
      while (silence != run.silences.cend() && silence->span.toNs < point.span.fromNs) ++silence;
      const bool silent = silence != run.silences.cend() && silence->span.toNs == point.span.fromNs;
      if (point.bad > 0) paintBad(painter_, axis_.x(point.span.fromNs), scale_.area);
      if (point.usable()) add(point, silent ? nullptr : before);
      before = point.usable() ? &point : nullptr;
    }
    strokes_.paint(painter_, pen_, apart_);
  }

 private:
  /// `before`: what a line leads here from; null: none does.
  void add(const TrendPoint& point, const TrendPoint* before) {
    const QPointF first(axis_.x(point.span.fromNs), scale_.y(point.first));
    if (before != nullptr) {
      strokes_.draw(first, std::max(before->worst, point.worst));
    } else {
      strokes_.begin(first);
    }
    if (point.count > 1) {
      paintExtremes(point);
      strokes_.draw({axis_.x(point.span.toNs), scale_.y(point.last)}, point.worst);
      return;
    }
    paintWhiskers(point, first);
    if (apart_ || before == nullptr) paintDot(point, first);
  }

  void paintExtremes(const TrendPoint& point) {
    const double from = axis_.x(point.span.fromNs);
    const double top = scale_.y(point.high);
    painter_.fillRect(QRectF(from, top, std::max(axis_.x(point.span.toNs) - from, 1.0),
                             std::max(scale_.y(point.low) - top, 1.0)),
                      band_);
  }

  void paintDot(const TrendPoint& point, const QPointF& at) {
    const bool good = point.worst == Quality::kGood;
    painter_.setBrush(good ? pen_.color() : theme().surface);
    painter_.setPen(QPen(good ? pen_.color() : theme().trend.at(1), 1));
    painter_.drawEllipse(at, 2, 2);
    painter_.setBrush(Qt::NoBrush);
  }

  /// Only if the errors are wide enough to be seen beside the dot.
  void paintWhiskers(const TrendPoint& point, const QPointF& at) {
    QColor ink = pen_.color();
    ink.setAlpha(170);
    painter_.setPen(QPen(ink, 1));
    const double wide = axis_.pixels(point.timeErrorNs);
    const double high = std::abs(scale_.y(point.first + point.error) - at.y());
    if (wide >= kSmallestWhisker) paintWhisker(at, QPointF(wide, 0), QPointF(0, 3));
    if (high >= kSmallestWhisker) paintWhisker(at, QPointF(0, high), QPointF(3, 0));
  }

  void paintWhisker(const QPointF& at, const QPointF& reach, const QPointF& cap) {
    painter_.drawLine(at - reach, at + reach);
    if (!apart_) return;  // Caps that touch each other would look like a line of their own.
    painter_.drawLine(at - reach - cap, at - reach + cap);
    painter_.drawLine(at + reach - cap, at + reach + cap);
  }

  QPainter& painter_;
  const TimeAxis& axis_;
  const Scale& scale_;
  QPen pen_;
  QColor band_;
  bool apart_;  ///< readings are so far from each other that each can be seen
  Strokes strokes_;
};

/// What was read at the pointer: a value, or the extremes of the column.
QString pointedText(const TrendPicture& picture) {
  const Review::Run& run = picture.panel.run;
  const TrendPoint* point = pointAt(run.trend, run.silences, *picture.pointedNs);
  if (point == nullptr) {
    return *picture.pointedNs < run.trend.expiredBeforeNs ? tr("expired") : tr("no reading");
  }
  if (!point->usable()) return tr("bad reading");
  if (point->count == 1) {
    const QString text = point->error > 0
                             ? tr("%1 ± %2").arg(valueText(point->first), valueText(point->error))
                             : valueText(point->first);
    return tr("%1 at %2").arg(text, momentText(point->span.fromNs, picture.zone));
  }
  return tr("%1 to %2 (%3 readings)")
      .arg(valueText(point->low), valueText(point->high))
      .arg(point->count);
}

void paintTitle(QPainter& painter, const TrendPicture& picture) {
  const Review::Panel& panel = picture.panel;
  const QRectF row(picture.area.left(), picture.area.top() - kTrendTitleHeight,
                   picture.area.width(), kTrendTitleHeight);
  QString text = panel.sensor.name;
  if (!panel.sensor.unit.isEmpty()) text += tr(" (%1)").arg(panel.sensor.unit);
  if (panel.sensor.low < panel.sensor.high) {
    text += tr("   normal %1 to %2").arg(panel.sensor.low).arg(panel.sensor.high);
  }
  const QString quality = qualityText(panel.run.trend, picture.axis.span);
  if (!quality.isEmpty()) text += QStringLiteral("   ") + quality;
  if (picture.shiftNs != 0) text += tr("   dashed: %1").arg(shiftText(picture.shiftNs));
  if (picture.shiftNs != 0 && panel.other.trend.expiredBeforeNs > picture.axis.span.fromNs)
    text += tr(" (trace expired)");
  if (panel.run.answered && !panel.run.fault.isEmpty())
    text += tr("   stale: %1").arg(panel.run.fault);
  painter.setFont(textFont());
  painter.setPen(theme().text);
  painter.drawText(row, Qt::AlignVCenter | Qt::AlignLeft, text);
  if (!picture.pointedNs) return;
  const int used = painter.fontMetrics().horizontalAdvance(text) + 2 * kGap;
  painter.setFont(numberFont());
  painter.drawText(row.adjusted(used, 0, 0, 0), Qt::AlignVCenter | Qt::AlignRight,
                   pointedText(picture));
}

}  // namespace

void paintTrend(QPainter& painter, const TrendPicture& picture) {
  const Scale scale = scaleOf(picture);
  const Review::Panel& panel = picture.panel;
  paintFrame(painter, picture, scale);
  painter.save();
  painter.setClipRect(picture.area);
  painter.setRenderHint(QPainter::Antialiasing);
  paintExpiredPeriod(painter, picture);
  paintSilences(painter, picture);
  if (picture.shiftNs != 0) {
    RunPainter(painter, picture, scale, QPen(theme().muted, 1.5, Qt::DashLine)).paint(panel.other);
  }
  const QColor ink = picture.stale ? theme().staleInk : theme().trend.at(0);
  RunPainter(painter, picture, scale, QPen(ink, 1.5)).paint(panel.run);
  if (!panel.run.answered) {
    painter.setPen(theme().muted);
    painter.setFont(textFont());
    painter.drawText(picture.area, Qt::AlignCenter,
                     panel.run.fault.isEmpty() ? tr("loading…") : panel.run.fault);
  }
  painter.restore();
  painter.setPen(theme().border);
  painter.setBrush(Qt::NoBrush);
  painter.drawRect(picture.area);
  paintTitle(painter, picture);
}

}  // namespace cohort::console

#include "console/pages/stations/day_lane.h"

#include <QPainter>
#include <algorithm>

#include "console/pages/style/marks.h"
#include "console/pages/style/theme.h"

namespace cohort::console {

namespace {

constexpr int kLane = 18;
constexpr int kTicks = 16;
constexpr int kHours = 24;

}  // namespace

DayLane::DayLane(QWidget* parent) : QWidget(parent) {
  setFixedHeight(kLane + kTicks);
}

void DayLane::setDay(const StationDay& day, bool stale) {
  if (day == day_ && stale == stale_) return;
  day_ = day;
  stale_ = stale;
  update();
}

double DayLane::xOf(qint64 plantMs) const {
  const double length = std::max<double>(double(day_.span.toMs - day_.span.fromMs), 1);
  const double share = double(plantMs - day_.span.fromMs) / length;
  return std::clamp(share, 0.0, 1.0) * (width() - 1);
}

void DayLane::paintBar(QPainter& painter, const PlanBar& bar) const {
  const double left = xOf(bar.span.fromMs);
  const QRectF place(left, 2, std::max(xOf(bar.span.toMs) - left - 1, 1.0), kLane - 4);
  const Theme& t = theme();
  if (bar.kind == PlanBar::Kind::kPlanned) {
    painter.setPen(QPen(t.border, 1, Qt::DotLine));
    painter.setBrush(Qt::NoBrush);
    painter.drawRect(place.adjusted(0.5, 0.5, -0.5, -0.5));
    return;
  }
  const bool down = bar.kind == PlanBar::Kind::kDown;
  painter.fillRect(place, stale_ ? t.staleInk : down ? t.text : t.border);
}

void DayLane::paintEvent(QPaintEvent*) {
  QPainter painter(this);
  const Theme& t = theme();
  painter.fillRect(QRect(0, 0, width(), kLane), stale_ ? t.staleFill : t.surface);
  if (day_.span.toMs == 0) return;
  if (const double right = xOf(day_.knownFromMs); right >= 1)
    paintHatch(painter, QRectF(0, 0, right, kLane));
  for (const PlanBar& bar : std::as_const(day_.bars)) paintBar(painter, bar);
  painter.setPen(QPen(t.focus, 1));
  const double now = xOf(day_.nowMs);
  painter.drawLine(QPointF(now, 0), QPointF(now, kLane));
  painter.setFont(numberFont());
  painter.setPen(t.muted);
  for (int hour = 0; hour <= kHours; hour += 6) {
    const double x = double(width() - 1) * hour / kHours;
    const Qt::Alignment side = hour == 0        ? Qt::AlignLeft
                               : hour == kHours ? Qt::AlignRight
                                                : Qt::AlignHCenter;
    const double left = hour == 0 ? 0 : hour == kHours ? x - 40 : x - 20;
    painter.drawText(QRectF(left, kLane, 40, kTicks), int(side | Qt::AlignVCenter),
                     QString::number(hour));
  }
}

}  // namespace cohort::console

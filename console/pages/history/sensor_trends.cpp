#include "console/pages/history/sensor_trends.h"

#include <QMouseEvent>
#include <QPainter>
#include <algorithm>

#include "console/models/common/value_text.h"
#include "console/models/history/trend.h"
#include "console/pages/common/chart_axes.h"
#include "console/pages/style/theme.h"

namespace cohort::console {

namespace {

constexpr int kSensorTitle = 18;
constexpr int kSensorPlot = 34;
constexpr int kSensorRow = kSensorTitle + kSensorPlot + 6;

bool hasBand(const SensorInfo& sensor) {
  return sensor.low < sensor.high;
}

QString valueOf(const SensorInfo& sensor) {
  if (sensor.newest.atNs == 0 || !sensor.newest.usable()) return QStringLiteral("–");
  return QStringLiteral("%1 %2").arg(valueText(sensor.newest.value), sensor.unit).trimmed();
}

}  // namespace

SensorTrends::SensorTrends(QWidget* parent) : QWidget(parent) {
  setAccessibleName(tr("Sensors"));
  setCursor(Qt::PointingHandCursor);
}

void SensorTrends::setSensors(const QList<SensorInfo>& sensors, bool stale, Zone zone) {
  const QList<SensorInfo> shown = sensors.mid(0, kMaxSensors);
  if (shown == sensors_ && stale == stale_ && zone == zone_) return;
  const bool others = shown.value(0).name != sensors_.value(0).name;
  if (others) trends_.clear();
  sensors_ = shown;
  stale_ = stale;
  zone_ = zone;
  setFixedHeight(std::max<int>(int(shown.size()), 1) * kSensorRow + kTimeAxisHeight);
  QStringList spoken;
  for (const SensorInfo& sensor : shown)
    spoken += sensor.quantity + QLatin1Char(' ') + valueOf(sensor);
  setAccessibleDescription(spoken.join(QStringLiteral(", ")));
  update();
}

void SensorTrends::setTrend(const QString& sensor, const Trend& trend) {
  trends_.insert(sensor, trend);
  update();
}

void SensorTrends::mouseReleaseEvent(QMouseEvent* event) {
  const int row = int(event->position().y()) / kSensorRow;
  if (row >= 0 && row < sensors_.size()) emit opened(sensors_.at(row).name);
}

void SensorTrends::paintTrend(QPainter& painter, const QRectF& area,
                              const SensorInfo& sensor) const {
  const Theme& t = theme();
  painter.fillRect(area, stale_ ? t.staleFill : t.surface);
  const Trend trend = trends_.value(sensor.name);
  ValueRange range = valuesOf(trend, trend.span);
  if (range.empty || trend.span.length() <= 0) return;
  if (hasBand(sensor)) {
    range.add(sensor.low);
    range.add(sensor.high);
  }
  paintValueAxis(painter, area, range.low, range.high);
  const double height = range.high - range.low;
  const auto y = [&](double value) {
    if (height == 0) return area.center().y();
    return area.bottom() - 2 - (value - range.low) / height * (area.height() - 4);
  };
  const auto x = [&](qint64 ns) {
    return area.left() +
           double(ns - trend.span.fromNs) / double(trend.span.length()) * area.width();
  };
  if (hasBand(sensor)) {
    painter.fillRect(
        QRectF(QPointF(area.left(), y(sensor.high)), QPointF(area.right(), y(sensor.low))),
        t.bandFill);
    painter.setPen(QPen(t.border, 1, Qt::DashLine));
    for (const double limit : {sensor.low, sensor.high}) {
      painter.drawLine(QPointF(area.left(), y(limit)), QPointF(area.right(), y(limit)));
    }
  }
  painter.setPen(QPen(stale_ ? t.staleInk : t.trend.at(0), 1.2));
  QPointF last;
  bool joined = false;
  for (const TrendPoint& point : trend.points) {
    if (!point.usable()) continue;
    const QPointF first(x(point.span.fromNs), y(point.first));
    if (joined && !point.gapBefore) painter.drawLine(last, first);
    painter.drawLine(QPointF(first.x(), y(point.low)), QPointF(first.x(), y(point.high)));
    last = QPointF(x(point.span.toNs), y(point.last));
    joined = true;
  }
}

void SensorTrends::paintEvent(QPaintEvent*) {
  QPainter painter(this);
  painter.setRenderHint(QPainter::Antialiasing);
  if (sensors_.isEmpty()) {
    painter.setPen(theme().muted);
    painter.drawText(QRect(0, 0, width(), kSensorTitle), Qt::AlignVCenter, tr("No sensors."));
    return;
  }
  const bool isOneStation = std::all_of(
      sensors_.cbegin(), sensors_.cend(),
      [this](const SensorInfo& sensor) { return sensor.station == sensors_.first().station; });
  int top = 0;
  QRectF plot;
  for (const SensorInfo& sensor : std::as_const(sensors_)) {
    const QRect title(0, top, width(), kSensorTitle);
    const bool isClear = isOneStation && !sensor.quantity.isEmpty();
    const QString name = isClear ? sensor.quantity : sensor.name;
    painter.setFont(numberFont());
    painter.setPen(stale_ ? theme().staleInk : theme().text);
    const QString value = valueOf(sensor);
    painter.drawText(title, Qt::AlignRight | Qt::AlignVCenter, value);
    const int left = width() - painter.fontMetrics().horizontalAdvance(value) - kGap;
    painter.setFont(textFont());
    painter.drawText(title, Qt::AlignVCenter,
                     painter.fontMetrics().elidedText(name, Qt::ElideRight, left));
    plot = QRectF(kValueAxisWidth, top + kSensorTitle, width() - kValueAxisWidth, kSensorPlot);
    paintTrend(painter, plot, sensor);
    top += kSensorRow;
  }
  const TimeSpan span = trends_.value(sensors_.last().name).span;
  if (span.length() <= 0) return;
  paintTimeAxis(painter, plot, timeText(span.fromNs / kNsPerMs, zone_),
                timeText(span.toNs / kNsPerMs, zone_));
}

}  // namespace cohort::console

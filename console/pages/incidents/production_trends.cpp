#include "console/pages/incidents/production_trends.h"

#include <QPainter>
#include <QPolygonF>
#include <algorithm>
#include <cmath>
#include <limits>
#include <utility>

#include "console/pages/common/chart_axes.h"
#include "console/pages/common/page.h"
#include "console/pages/style/marks.h"
#include "console/pages/style/theme.h"

namespace cohort::console {

namespace {

constexpr int kSeriesTitle = 18;
constexpr int kSeriesPlot = 32;
constexpr int kSeriesRow = kSeriesTitle + kSeriesPlot + 6;
constexpr int kSeriesShown = 6;

/// Returns the minimum and maximum of the axis. For event counts, the axis always starts at zero.
std::pair<double, double> rangeOf(const ProductionSeries& series) {
  double low = series.isCounted ? 0 : std::numeric_limits<double>::max();
  double high = series.isCounted ? 1 : std::numeric_limits<double>::lowest();
  for (const double value : series.values) {
    if (std::isnan(value)) continue;
    low = std::min(low, value);
    high = std::max(high, value);
  }
  return {std::floor(low), std::ceil(high)};
}

}  // namespace

ProductionTrends::ProductionTrends(QWidget* parent) : QWidget(parent) {
  setAccessibleName(tr("Production before and after the incident"));
  setFixedHeight(kSeriesShown * kSeriesRow + kTimeAxisHeight);
}

bool ProductionTrends::present(const Snapshot& snapshot, qint64 beginMs, qint64 endMs) {
  const Shown wanted{snapshot.nowMs / 1'000, beginMs, endMs, isStale(snapshot.shell),
                     snapshot.zone};
  if (wanted == shown_) return !course_.series.isEmpty();
  shown_ = wanted;
  course_ =
      productionAround(*snapshot.state, beginMs, endMs == 0 ? snapshot.state->heardMs : endMs);
  QStringList spoken;
  for (const ProductionSeries& series : std::as_const(course_.series)) {
    spoken += tr("%1: %2").arg(series.name, series.value);
  }
  setAccessibleDescription(spoken.join(QStringLiteral(", ")));
  update();
  return !course_.series.isEmpty();
}

void ProductionTrends::paintPlot(QPainter& painter, const QRectF& area,
                                 const ProductionSeries& series) const {
  const Theme& t = theme();
  const auto x = [&](qint64 atMs) {
    const double share = double(atMs - course_.fromMs) / double(course_.toMs - course_.fromMs);
    return area.left() + std::clamp(share, 0.0, 1.0) * area.width();
  };
  painter.fillRect(area, shown_.stale ? t.staleFill : t.surface);
  const double begin = x(shown_.beginMs);
  const double end = shown_.endMs == 0 ? area.right() : x(shown_.endMs);
  painter.fillRect(QRectF(begin, area.top(), end - begin, area.height()), t.bandFill);
  painter.setPen(QPen(t.text, 1));
  painter.drawLine(QPointF(begin, area.top()), QPointF(begin, area.bottom()));
  const auto [low, high] = rangeOf(series);
  if (low <= high) paintValueAxis(painter, area, low, high);
  const double span = high - low;
  const double each = area.width() / kProductionSlots;
  const QColor ink = shown_.stale ? t.staleInk : t.trend.at(0);
  const auto unknown = std::find_if(series.values.rbegin(), series.values.rend(),
                                    [](double value) { return std::isnan(value); });
  const double unknownWidth = double(series.values.rend() - unknown) * each;
  if (unknownWidth > 0)
    paintHatch(painter, QRectF(area.topLeft(), QSizeF(unknownWidth, area.height())));
  QPolygonF line;
  for (int slot = 0; slot < series.values.size(); ++slot) {
    const double value = series.values.at(slot);
    if (std::isnan(value)) continue;
    const double share = span <= 0 ? 0.5 : (value - low) / span;
    const double left = area.left() + slot * each;
    const double top = area.bottom() - 2 - share * (area.height() - 4);
    if (series.isCounted) {
      painter.fillRect(QRectF(left, top, std::max(each - 1, 1.0), area.bottom() - top), ink);
    } else {
      line.append(QPointF(left + each, top));
    }
  }
  painter.setPen(QPen(ink, 1.5));
  painter.drawPolyline(line);
}

void ProductionTrends::paintEvent(QPaintEvent*) {
  QPainter painter(this);
  painter.setRenderHint(QPainter::Antialiasing);
  int top = 0;
  QRectF plot;
  for (const ProductionSeries& series : std::as_const(course_.series)) {
    const QRect title(0, top, width(), kSeriesTitle);
    painter.setPen(shown_.stale ? theme().staleInk : theme().text);
    painter.setFont(textFont());
    painter.drawText(title, Qt::AlignLeft | Qt::AlignVCenter, series.name);
    painter.setFont(numberFont());
    painter.drawText(title, Qt::AlignRight | Qt::AlignVCenter, series.value);
    plot = QRectF(kValueAxisWidth, top + kSeriesTitle, width() - kValueAxisWidth, kSeriesPlot);
    paintPlot(painter, plot, series);
    top += kSeriesRow;
  }
  paintTimeAxis(painter, plot, timeText(course_.fromMs, shown_.zone),
                timeText(course_.toMs, shown_.zone));
}

}  // namespace cohort::console

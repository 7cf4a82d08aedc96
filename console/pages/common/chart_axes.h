/// Axes for the small charts in detail panes. Each axis is labelled at both ends.
#pragma once

#include <QRectF>
#include <QString>

class QPainter;

namespace cohort::console {

/// Space that the axes need to the left of a plot and below it.
inline constexpr int kValueAxisWidth = 56;
inline constexpr int kTimeAxisHeight = 20;

/// Paints an axis along the left edge of `plot`. Paints one centred label if `low` equals `high`.
void paintValueAxis(QPainter& painter, const QRectF& plot, double low, double high);
/// Paints an axis along the bottom edge of `plot`.
void paintTimeAxis(QPainter& painter, const QRectF& plot, const QString& from, const QString& to);

}  // namespace cohort::console

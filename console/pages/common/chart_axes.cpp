#include "console/pages/common/chart_axes.h"

#include <QPainter>

#include "console/pages/style/theme.h"

namespace cohort::console {

void paintValueAxis(QPainter& painter, const QRectF& plot, double low, double high) {
  painter.setPen(theme().border);
  painter.drawLine(plot.topLeft(), plot.bottomLeft());
  painter.setFont(textFont());
  painter.setPen(theme().muted);
  const QRectF labels(plot.left() - kValueAxisWidth, plot.top(), kValueAxisWidth - 4,
                      plot.height());
  const auto label = [&](double value, Qt::Alignment side) {
    // Reduce the precision until the label fits, because a clipped number would be misread.
    QString text;
    for (int digits = qAbs(value) < 1e5 ? 5 : 6; digits > 0; --digits) {
      text = QString::number(value, 'g', digits);
      if (painter.fontMetrics().horizontalAdvance(text) <= labels.width()) break;
    }
    painter.drawText(labels, int(Qt::AlignRight | side), text);
  };
  if (low == high) return label(low, Qt::AlignVCenter);
  label(high, Qt::AlignTop);
  label(low, Qt::AlignBottom);
}

void paintTimeAxis(QPainter& painter, const QRectF& plot, const QString& from, const QString& to) {
  const QRectF axis(plot.left(), plot.bottom(), plot.width() - 1, kTimeAxisHeight);
  painter.setPen(theme().border);
  painter.drawLine(axis.topLeft(), axis.topRight());
  for (const QPointF& end : {axis.topLeft(), axis.topRight()})
    painter.drawLine(end, end + QPointF(0, 4));
  painter.setFont(textFont());
  painter.setPen(theme().muted);
  painter.drawText(axis, Qt::AlignLeft | Qt::AlignBottom, from);
  painter.drawText(axis, Qt::AlignRight | Qt::AlignBottom, to);
}

}  // namespace cohort::console

#include "console/pages/history/lane_painter.h"

#include <QPainter>
#include <QWidget>
#include <algorithm>

#include "console/models/common/translate.h"
#include "console/pages/style/marks.h"
#include "console/pages/style/theme.h"

namespace cohort::console {

namespace {

constexpr double kNear = 8;
constexpr int kTipLines = 10;
/// Marks nearer than this are drawn as one with their number.
constexpr double kGlyphRoom = kMarkSize + 2;

struct MarkPlace {
  double from = 0;
  double to = 0;
};

MarkPlace placeOf(const LaneMark& mark, const TimeAxis& axis) {
  const double right = axis.left + axis.width;
  return {axis.x(mark.span.fromNs), mark.still ? right : axis.x(mark.span.toNs)};
}

bool isSeen(const MarkPlace& place, const TimeAxis& axis) {
  return place.to >= axis.left && place.from <= axis.left + axis.width;
}

void paintBar(QPainter& painter, const LaneMark& mark, const MarkPlace& place, const QRectF& row,
              bool stale) {
  const double from = std::max(place.from, row.left());
  const QRectF bar(from, row.top() + 3, std::max(std::min(place.to, row.right()) - from, 2.0),
                   row.height() - 6);
  painter.fillRect(bar, stale ? theme().staleFill : theme().normalFill);
  painter.setPen(theme().border);
  if (bar.width() >= 4) painter.drawRect(bar);
  painter.setPen(stale ? theme().staleInk : theme().normalGlyph);
  painter.setFont(textFont());
  if (painter.fontMetrics().horizontalAdvance(mark.text.left(5)) + 6 > bar.width()) return;
  painter.drawText(
      bar.adjusted(3, 0, -3, 0), Qt::AlignVCenter,
      painter.fontMetrics().elidedText(mark.text, Qt::ElideRight, int(bar.width()) - 6));
}

/// Marks that would lie over each other, as the most urgent of them and how many they are.
struct Cluster {
  double x = 0;
  CellMark mark = CellMark::kEvent;
  CellFrame frame = CellFrame::kPlain;
  int count = 0;
};

void paintCluster(QPainter& painter, const Cluster& cluster, const QRectF& row, bool stale) {
  if (cluster.count == 0) return;
  paintMark(painter, QRectF(cluster.x - kMarkSize / 2.0, row.top(), kMarkSize, row.height()),
            cluster.mark, cluster.frame, stale);
  if (cluster.count == 1) return;
  painter.setFont(numberFont());
  const QString count = QString::number(cluster.count);
  const double width = painter.fontMetrics().horizontalAdvance(count) + 2;
  double left = cluster.x + kMarkSize / 2.0 + 2;
  if (left + width > row.right()) left = cluster.x - kMarkSize / 2.0 - width;  // never cut
  const QRectF place(left, row.top() + 2, width, row.height() - 4);
  painter.fillRect(place, theme().surface);
  painter.setPen(theme().muted);
  painter.drawText(place, Qt::AlignVCenter, count);
}

/// What still holds is more urgent than what is over, then the priority decides.
int urgencyOf(CellMark mark, CellFrame frame) {
  const bool priority = mark >= CellMark::kPriority1 && mark <= CellMark::kPriority4;
  const int over = frame == CellFrame::kReturned ? 10 : 0;
  return priority ? over + int(mark) - int(CellMark::kPriority1) : 100;
}

void paintGlyphs(QPainter& painter, const EventLane& lane, const QRectF& row, const TimeAxis& axis,
                 bool stale) {
  Cluster cluster;
  for (const LaneMark& mark : lane.marks) {
    const MarkPlace place = placeOf(mark, axis);
    if (mark.mark == CellMark::kNone || !isSeen(place, axis)) continue;
    // What had begun before is pinned to the edge: it was so all the while.
    const double x =
        std::clamp(place.from, row.left() + kMarkSize / 2.0, row.right() - kMarkSize / 2.0);
    const bool lasts = mark.still || mark.span.length() > 0;
    if (lasts && place.to - x > 2) {
      painter.setPen(QPen(theme().border, 2));
      painter.drawLine(QPointF(x, row.center().y()),
                       QPointF(std::min(place.to, row.right()), row.center().y()));
    }
    const double room = kGlyphRoom + (cluster.count > 1 ? 16 : 0);
    if (cluster.count > 0 && x - cluster.x < room) {
      if (urgencyOf(mark.mark, mark.frame) < urgencyOf(cluster.mark, cluster.frame)) {
        cluster.mark = mark.mark;
        cluster.frame = mark.frame;
      }
      ++cluster.count;
      continue;
    }
    paintCluster(painter, cluster, row, stale);
    cluster = {x, mark.mark, mark.frame, 1};
  }
  paintCluster(painter, cluster, row, stale);
}

}  // namespace

void paintEventLane(QPainter& painter, const EventLane& lane, const QRectF& row,
                    const TimeAxis& axis, bool stale) {
  painter.setFont(textFont());
  painter.setPen(theme().muted);
  painter.drawText(
      QRectF(row.left(), row.top(), axis.left - 6, row.height()), Qt::AlignRight | Qt::AlignVCenter,
      painter.fontMetrics().elidedText(lane.title, Qt::ElideMiddle, int(axis.left) - 8));
  const QRectF area(axis.left, row.top(), axis.width, row.height());
  painter.save();
  painter.setClipRect(area);
  painter.setPen(theme().grid);
  painter.drawLine(area.bottomLeft(), area.bottomRight());
  const double known = std::min(axis.x(lane.knownFromNs), area.right());
  if (known > area.left()) {
    const QRectF unknown(area.left(), area.top() + 2, known - area.left(), area.height() - 4);
    paintHatch(painter, unknown);
    const QString text = lane.isExpired ? tr("expired") : tr("no data");
    if (painter.fontMetrics().horizontalAdvance(text) + kGap < unknown.width()) {
      painter.setPen(theme().muted);
      painter.drawText(unknown, Qt::AlignCenter, text);
    }
  }
  for (const LaneMark& mark : lane.marks) {
    const MarkPlace place = placeOf(mark, axis);
    if (mark.mark == CellMark::kNone && isSeen(place, axis)) {
      paintBar(painter, mark, place, area, stale);
    }
  }
  paintGlyphs(painter, lane, area, axis, stale);
  painter.restore();
}

QString laneTip(const EventLane& lane, const TimeAxis& axis, double x, Zone zone) {
  QStringList lines;
  int more = 0;
  for (const LaneMark& mark : lane.marks) {
    const MarkPlace place = placeOf(mark, axis);
    if (place.from - kNear > x || place.to + kNear < x) continue;
    if (lines.size() == kTipLines) {
      ++more;
      continue;
    }
    lines.append(tr("%1  %2").arg(momentText(mark.span.fromNs, zone), mark.tip));
  }
  if (more > 0) lines.append(tr("and %1 more (zoom in)").arg(more));
  return lines.join(QLatin1Char('\n'));
}

}  // namespace cohort::console

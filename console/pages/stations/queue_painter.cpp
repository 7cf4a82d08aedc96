/// Implements the area and queue painting functions declared in plant_painter.h.
#include <QPainter>
#include <algorithm>
#include <limits>

#include "console/models/common/translate.h"
#include "console/pages/common/lot_label.h"
#include "console/pages/stations/plant_painter.h"
#include "console/pages/style/marks.h"
#include "console/pages/style/theme.h"

namespace cohort::console {

namespace {

/// Vertical spacing of the unlabelled and labelled blocks in a queue.
constexpr int kBrickPitch = 5;
constexpr int kNamePitch = 16;
constexpr int kBrickWidth = 160;
/// Height of the lot count label above a queue.
constexpr int kNumberHeight = 22;

bool isStrip(TileForm form) {
  return form == TileForm::kMark || form == TileForm::kCounts;
}

/// Returns the number of blocks that fit in `queue`. If the queue is drawn as a strip, each block
/// is two pixels high.
int bricksIn(const QRect& queue, TileForm form, int pitch) {
  return isStrip(form) ? queue.height() / 2 : (queue.height() - kNumberHeight) / pitch;
}

void drawElidedText(QPainter& painter, const QRect& place, const QString& text, const QFont& font,
                    const QColor& ink, Qt::Alignment side = Qt::AlignLeft) {
  painter.setFont(font);
  painter.setPen(ink);
  painter.drawText(place, int(side | Qt::AlignVCenter),
                   painter.fontMetrics().elidedText(text, Qt::ElideRight, place.width()));
}

/// Returns the number of blocks needed to represent `lots`, rounded up.
int bricks(int lots, int each) {
  return (lots + each - 1) / each;
}

/// Late lots are drawn dark, and lots on hold are outlined. A late lot on hold has a dark end.
enum class BrickKind { kLate, kWaits, kHeldLate, kHeld };

void paintBrick(QPainter& painter, const QRect& brick, BrickKind kind, const QString& lot,
                bool stale) {
  const Theme& t = theme();
  const QColor ink = stale ? t.staleInk : t.text;
  if (kind == BrickKind::kHeldLate)
    painter.fillRect(brick.adjusted(brick.width() * 7 / 8, 0, 0, 0), ink);
  if (kind == BrickKind::kHeld || kind == BrickKind::kHeldLate) {
    painter.setPen(QPen(stale ? t.staleInk : t.border, 1));
    painter.drawRect(brick.adjusted(0, 0, -1, -1));
  } else if (lot.isEmpty()) {
    painter.fillRect(brick, stale ? t.staleInk : kind == BrickKind::kLate ? t.text : t.border);
  } else {
    painter.fillRect(brick, stale ? t.staleFill : kind == BrickKind::kLate ? t.text : t.normalFill);
  }
  if (lot.isEmpty()) return;
  const bool isDark = kind == BrickKind::kLate && !stale;
  const QRect label =
      brick.adjusted(4, 0, kind == BrickKind::kHeldLate ? -brick.width() / 8 : -2, 0);
  drawElidedText(painter, label, fitLotLabel(lot, QFontMetrics(textFont()), label.width()),
                 textFont(), isDark ? t.surface : ink);
}

/// Paints a queue with late lots at the bottom and held lots on top.
void paintStack(QPainter& painter, const QRect& queue, const AreaData& facts,
                const AreaStyle& style) {
  const Theme& t = theme();
  const int each = style.bricks.lots;
  const int pitch = style.bricks.hasNames ? kNamePitch : kBrickPitch;
  const int all = bricks(facts.waiting, each);
  const int solid = all - facts.held / each;
  const int late = std::min(bricks(facts.late - facts.heldLate, each), solid);
  const int heldLate = bricks(facts.heldLate, each);
  const int width = std::min(queue.width(), kBrickWidth);
  painter.fillRect(QRect(queue.left(), queue.bottom(), queue.width(), 1), t.border);
  for (int at = 0; at < all; ++at) {
    const QRect brick(queue.left(), queue.bottom() - (at + 1) * pitch, width, pitch - 1);
    const BrickKind kind = at >= solid + heldLate ? BrickKind::kHeld
                           : at >= solid          ? BrickKind::kHeldLate
                           : at < late            ? BrickKind::kLate
                                                  : BrickKind::kWaits;
    paintBrick(painter, brick, kind, style.bricks.hasNames ? facts.lots.value(at) : QString(),
               style.stale);
  }
  const int top = queue.bottom() - all * pitch - kNumberHeight;
  QRect number(queue.left(), top, queue.width(), kNumberHeight);
  const QString count = QString::number(facts.waiting);
  const QFont font = facts.waiting > 0 ? titleFont() : textFont();
  drawElidedText(painter, number, count, font,
                 style.stale ? t.staleInk : (facts.waiting > 0 ? t.text : t.muted));
  if (facts.late == 0) return;
  number.setLeft(number.left() + QFontMetrics(font).horizontalAdvance(count) + 6);
  const QString words = tr("%1 at risk").arg(facts.late);
  if (QFontMetrics(textFont()).horizontalAdvance(words) > number.width()) return;
  drawElidedText(painter, number, words, textFont(), style.stale ? t.staleInk : t.text);
}

/// Paints the lots completed today in the exit area, newest first.
void paintExit(QPainter& painter, const QRect& queue, const AreaData& facts,
               const AreaStyle& style) {
  const Theme& t = theme();
  const QRect number(queue.left(), queue.top(), queue.width(), kNumberHeight);
  drawElidedText(painter, number, tr("%1 today").arg(facts.finished), textFont(),
                 style.stale ? t.staleInk : t.text);
  QRect brick(queue.left(), number.bottom() + 1, std::min(queue.width(), kBrickWidth),
              kNamePitch - 1);
  for (const CompletedLot& lot : facts.gone) {
    if (brick.bottom() > queue.bottom()) return;
    paintBrick(painter, brick, lot.isLate ? BrickKind::kLate : BrickKind::kWaits, lot.name,
               style.stale);
    brick.translate(0, kNamePitch);
  }
}

void paintStrip(QPainter& painter, const QRect& queue, const AreaData& facts,
                const AreaStyle& style) {
  const Theme& t = theme();
  painter.fillRect(queue, t.background);
  const auto part = [&](int lots, const QColor& fill) {
    const int height = std::min(bricks(lots, style.bricks.lots) * 2, queue.height());
    painter.fillRect(QRect(queue.left(), queue.bottom() + 1 - height, queue.width(), height),
                     style.stale ? t.staleInk : fill);
  };
  part(facts.waiting, t.border);
  part(facts.late, t.text);
}

/// Paints the station counts of a collapsed area.
void paintCounts(QPainter& painter, const QRect& place, const PlanArea& area, const AreaData& facts,
                 const AreaStyle& style) {
  if (place.height() < 31 || area.stations.isEmpty()) return;
  const QRect line(place.left(), place.top() + 16, place.width(), 15);
  const bool isDown = facts.down > 0;
  const QFont font = isDown ? strongFont() : textFont();
  QString text = isDown ? tr("%1 down, %2 busy").arg(facts.down).arg(facts.working)
                        : tr("%1/%2 running").arg(facts.working).arg(area.stations.size());
  if (QFontMetrics(font).horizontalAdvance(text) >= line.width()) {
    text = isDown ? tr("%1 down").arg(facts.down) : tr("%1 busy").arg(facts.working);
  }
  drawElidedText(painter, line, text, font, style.stale ? theme().staleInk : theme().text);
  if (place.height() < 46 || facts.waiting == 0) return;
  drawElidedText(painter, line.translated(0, 15), tr("%1 waiting").arg(facts.waiting), textFont(),
                 style.stale ? theme().staleInk : theme().muted);
}

}  // namespace

BrickScale brickScale(const PlantLayout& layout, const QList<AreaData>& areas) {
  const auto fit = [&](int lots, int pitch, int limit) {
    for (int at = 0; at < areas.size() && at < layout.areas.size(); ++at) {
      const int room = std::min(bricksIn(layout.areas.at(at).queue, layout.form, pitch), limit);
      if (bricks(areas.at(at).waiting, lots) > std::max(room, 1)) return false;
    }
    return true;
  };
  if (!isStrip(layout.form) && fit(1, kNamePitch, AreaData::kMaxNamedLots)) return {1, true};
  int lots = 1;
  for (int step = 0; !fit(lots, kBrickPitch, std::numeric_limits<int>::max()); ++step) {
    lots = step % 3 == 1 ? lots * 5 / 2 : lots * 2;
  }
  return {lots, false};
}

void paintArea(QPainter& painter, const AreaLayout& place, const PlanArea& area,
               const AreaData& facts, const AreaStyle& style) {
  const Theme& t = theme();
  painter.fillRect(place.box, style.stale ? t.staleFill : t.surface);
  if (style.stale) paintHatch(painter, place.box);
  QRect heading = place.heading;
  if (style.form == TileForm::kCounts) heading.setHeight(std::min(heading.height(), 16));
  const bool strip = isStrip(style.form);
  if (facts.mark != CellMark::kNone && style.form == TileForm::kCounts) {
    const QRect mark(heading.right() - kMarkSize + 1, heading.top(), kMarkSize, heading.height());
    paintMark(painter, mark, facts.mark, CellFrame::kPlain, style.stale);
    heading.setRight(mark.left() - 4);
  } else if (const int lots = style.isExit ? facts.finished : facts.waiting;
             style.form == TileForm::kMark && lots > 0) {
    const QString count = QString::number(lots);
    const int number = QFontMetrics(numberFont()).horizontalAdvance(count) + 4;
    const int name = QFontMetrics(strongFont()).horizontalAdvance(area.name);
    if (name + number <= heading.width()) {
      // Draw the lot count only if it fits beside the area name. The queue strip indicates the
      // queue length in either case.
      drawElidedText(painter, heading, count, numberFont(), style.stale ? t.staleInk : t.muted,
                     Qt::AlignRight);
    }
  }
  drawElidedText(painter, heading, area.name, strongFont(), style.stale ? t.staleInk : t.text);
  if (style.form == TileForm::kCounts) paintCounts(painter, place.heading, area, facts, style);
  if (!style.hasQueue) return;
  if (strip) {
    paintStrip(painter, place.queue, facts, style);
    return;
  }
  if (style.isExit) {
    paintExit(painter, place.queue, facts, style);
  } else {
    paintStack(painter, place.queue, facts, style);
  }
}

}  // namespace cohort::console

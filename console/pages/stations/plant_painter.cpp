#include "console/pages/stations/plant_painter.h"

#include <QPainter>
#include <algorithm>

#include "console/models/common/translate.h"
#include "console/models/stations/station_text.h"
#include "console/pages/common/lot_label.h"
#include "console/pages/style/marks.h"
#include "console/pages/style/theme.h"

namespace cohort::console {

namespace {

constexpr int kTileLine = 16;
constexpr int kInset = 6;
/// Minimum inner tile height needed to show a third line of text.
constexpr int kNoteMinHeight = 60;
constexpr int kProgressHeight = 4;
/// Maximum number of stocker slots drawn individually. Larger stockers show a fill bar instead.
constexpr int kPlacesShown = 48;

QColor tileTextColor(const TileStyle& style, const QColor& usual) {
  return style.stale ? theme().staleInk : usual;
}

/// Returns the text colour for a tile. Down stations have inverted colours.
QColor tileInk(const TileData& facts, const TileStyle& style, const QColor& usual) {
  return facts.work == StationWork::kDown ? theme().surface : tileTextColor(style, usual);
}

void paintTileMark(QPainter& painter, const QRect& place, const TileData& facts,
                   const TileStyle& style) {
  // Alarm colours need the normal background for contrast.
  if (facts.work == StationWork::kDown)
    painter.fillRect(place.adjusted(-2, -1, 2, 1), theme().surface);
  paintMark(painter, place, facts.mark, facts.frame, style.stale);
}

void drawText(QPainter& painter, const QRect& place, const QString& text, const QFont& font,
              const QColor& ink, Qt::Alignment side = Qt::AlignLeft) {
  painter.setFont(font);
  painter.setPen(ink);
  const QString cut = painter.fontMetrics().elidedText(text, Qt::ElideRight, place.width());
  painter.drawText(place, int(side | Qt::AlignVCenter), cut);
}

void paintBackground(QPainter& painter, const QRect& place, const TileData& facts,
                     const TileStyle& style) {
  const Theme& t = theme();
  QColor fill = facts.work == StationWork::kWorking ? t.normalFill : t.background;
  if (style.stale) fill = t.staleFill;
  if (style.open) fill = t.selection;
  if (facts.work == StationWork::kDown) fill = tileTextColor(style, t.muted);
  painter.fillRect(place, fill);
  if (facts.work == StationWork::kDown && style.open) {
    painter.setPen(QPen(t.selection, 2));
    painter.drawRect(place.adjusted(1, 1, -1, -1));
  } else if (facts.work == StationWork::kOff || facts.work == StationWork::kUnknown) {
    painter.setPen(QPen(t.border, 1, Qt::DashLine));
    painter.drawRect(place.adjusted(0, 0, -1, -1));
  } else if (facts.work == StationWork::kIdle) {
    // Outline idle tiles, because their fill colour is similar to the area background.
    painter.setPen(QPen(t.normalFill, 1));
    painter.drawRect(place.adjusted(0, 0, -1, -1));
  }
}

void paintFocus(QPainter& painter, const QRect& place) {
  painter.setPen(QPen(theme().focus, 2));
  painter.setBrush(Qt::NoBrush);
  painter.drawRect(place.adjusted(1, 1, -1, -1));
}

void paintProgress(QPainter& painter, const QRect& place, int percent, const TileStyle& style) {
  painter.fillRect(place, theme().surface);
  QRect done = place;
  done.setWidth(place.width() * percent / 100);
  painter.fillRect(done, tileTextColor(style, theme().muted));
}

/// Paints one square per stocker slot, filled if occupied.
void paintPlaces(QPainter& painter, const QRect& room, const TileData& facts,
                 const TileStyle& style) {
  const int taken = int(facts.lots.size());
  if (facts.places > kPlacesShown) {
    paintProgress(painter, room.adjusted(0, 2, 0, -2), taken * 100 / facts.places, style);
    return;
  }
  const int rows = facts.places * 6 > room.width() ? 2 : 1;
  const int columns = (facts.places + rows - 1) / rows;
  const int pitch = std::clamp(room.width() / columns, 3, 10);
  const int height = (room.height() - (rows - 1)) / rows;
  for (int at = 0; at < facts.places; ++at) {
    const QRect place(room.left() + at % columns * pitch, room.top() + at / columns * (height + 1),
                      pitch - 1, height);
    painter.fillRect(place, at < taken ? tileTextColor(style, theme().muted) : theme().surface);
  }
}

/// Paints as many upcoming jobs as fit, each with its start time.
void paintNext(QPainter& painter, QRect line, int bottom, const TileData& facts,
               const TileStyle& style) {
  const QColor ink = tileInk(facts, style, theme().muted);
  const QFontMetrics metrics(textFont());
  const QString arrow = QStringLiteral("→ ");
  for (const ExpectedJob& job : facts.next) {
    if (line.bottom() > bottom) return;
    // The lot name takes precedence over the day, and then over the time of day.
    const QString text =
        arrow + fitLotLabel(job.lots, metrics, line.width() - metrics.horizontalAdvance(arrow));
    drawText(painter, line, text, textFont(), ink);
    const int room = line.width() - metrics.horizontalAdvance(text) - 4;
    for (const QString& time : {job.at, job.at.section(QLatin1Char(' '), -1)}) {
      if (metrics.horizontalAdvance(time) > room) continue;
      drawText(painter, line, time, textFont(), ink, Qt::AlignRight);
      break;
    }
    line.translate(0, kTileLine + 1);
  }
}

QString tileLoadText(const TileData& facts) {
  if (facts.places > 0) {
    return tr("%1 of %2").arg(facts.lots.size()).arg(facts.places);
  }
  if (facts.work == StationWork::kDown) return tr("DOWN");
  if (facts.work == StationWork::kOff) return tr("offline");
  if (facts.work == StationWork::kUnknown) return tr("unknown");
  if (facts.lots.isEmpty())
    return facts.queued > 0 ? tr("%1 queued").arg(facts.queued) : tr("standby");
  return abbreviateLots(facts.lots);
}

QString tileTimeText(const TileData& facts) {
  if (facts.leftMinutes >= 0) return minutesText(facts.leftMinutes);
  return facts.stateMinutes >= 0 ? minutesText(facts.stateMinutes) : QString();
}

void paintFacts(QPainter& painter, const QRect& place, const QString& name, const TileData& facts,
                const TileStyle& style) {
  const QRect inside = place.adjusted(kInset, 4, -kInset, -kInset);
  QRect first(inside.topLeft(), QSize(inside.width(), kTileLine));
  const QRect second = first.translated(0, kTileLine + 1);
  if (facts.mark != CellMark::kNone) {
    const QRect mark(first.right() - kMarkSize + 1, first.top(), kMarkSize, kTileLine);
    paintTileMark(painter, mark, facts, style);
    first.setRight(mark.left() - 4);
  }
  const bool isStopped = facts.work == StationWork::kDown;
  drawText(painter, first, name, strongFont(), tileInk(facts, style, theme().text));
  const QString time = tileTimeText(facts);
  const int timeWidth = QFontMetrics(numberFont()).horizontalAdvance(time);
  QRect loadPlace = second.adjusted(0, 0, -timeWidth - 4, 0);
  QRect timePlace = second;
  QString load = tileLoadText(facts);
  if (facts.work == StationWork::kWorking && facts.places == 0) {
    const QFontMetrics metrics(textFont());
    if (facts.lots.size() > 1 && !fitLotLabel(load, metrics, loadPlace.width()).contains(u" +")) {
      // Make room for the batch size by moving the time next to the station's name.
      loadPlace = second;
      timePlace = first.adjusted(QFontMetrics(strongFont()).horizontalAdvance(name) + 4, 0, 0, 0);
    }
    load = fitLotLabel(load, metrics, loadPlace.width());
  }
  drawText(
      painter, loadPlace, load, isStopped ? strongFont() : textFont(),
      tileInk(facts, style, facts.lots.isEmpty() && !isStopped ? theme().muted : theme().text));
  if (timeWidth < timePlace.width()) {
    drawText(painter, timePlace, time, numberFont(), tileInk(facts, style, theme().muted),
             Qt::AlignRight);
  }
  if (inside.height() >= kNoteMinHeight && facts.places == 0) {
    drawText(painter, second.translated(0, kTileLine + 1), facts.note, textFont(),
             tileInk(facts, style, isStopped ? theme().text : theme().muted));
  }
  const QRect low(inside.left(), inside.bottom() - kProgressHeight + 1, inside.width(),
                  kProgressHeight);
  paintNext(painter, second.translated(0, 2 * (kTileLine + 1)), low.top() - 4, facts, style);
  if (facts.places > 0) {
    paintPlaces(painter, low.adjusted(0, -5, 0, 0), facts, style);
  } else if (facts.donePercent >= 0) {
    paintProgress(painter, low, facts.donePercent, style);
  }
}

/// Paints the queue length at the right end of a one-line tile, and the lot if there is room.
/// Returns the right edge of the space that remains for the name.
int paintHandLoad(QPainter& painter, QRect line, const QString& name, const TileData& facts,
                  const TileStyle& style) {
  const QColor ink = tileInk(facts, style, theme().text);
  if (facts.queued > 0) {
    const QString count = QString::number(facts.queued);
    drawText(painter, line, count, strongFont(), ink, Qt::AlignRight);
    line.setRight(line.right() - QFontMetrics(strongFont()).horizontalAdvance(count) - kInset);
  }
  const QString lots = abbreviateLots(facts.lots);
  if (QFontMetrics(textFont()).horizontalAdvance(name + lots) + kInset <= line.width()) {
    drawText(painter, line, lots, textFont(), ink, Qt::AlignRight);
  }
  return line.right();
}

void paintName(QPainter& painter, const QRect& place, const QString& name, const TileData& facts,
               const TileStyle& style) {
  QRect inside = place.adjusted(4, 2, -4, -2);
  if (facts.mark != CellMark::kNone) {
    const QRect mark(inside.right() - kMarkSize + 1, inside.top(), kMarkSize, inside.height());
    paintTileMark(painter, mark, facts, style);
    inside.setRight(mark.left() - 2);
  } else if (facts.isHandLoaded) {
    inside.setRight(paintHandLoad(painter, inside, name, facts, style));
  } else if (facts.donePercent >= 0 && inside.width() > 90) {
    const QRect bar(inside.right() - 39, inside.center().y() - 1, 40, kProgressHeight);
    paintProgress(painter, bar, facts.donePercent, style);
    inside.setRight(bar.left() - 4);
  }
  const bool strong = facts.work == StationWork::kDown;
  const bool idle = facts.work == StationWork::kIdle && facts.queued == 0;
  drawText(painter, inside, name, strong ? strongFont() : textFont(),
           tileInk(facts, style, idle ? theme().muted : theme().text));
}

/// Paints a name such as "TRK12" on two lines, omitting a line that does not fit. Returns true if
/// both lines fit.
bool paintSmallName(QPainter& painter, const QRect& place, const QString& name, const QColor& ink) {
  constexpr int kFontSize = 9;
  QFont font = textFont();
  font.setPixelSize(kFontSize);
  painter.setFont(font);
  painter.setPen(ink);
  qsizetype split = name.size();
  while (split > 0 && name.at(split - 1).isDigit()) --split;
  QStringList lines{name.left(split), name.mid(split)};
  if (place.height() < 2 * painter.fontMetrics().height()) lines.removeFirst();
  lines.removeIf([&](const QString& line) {
    return line.isEmpty() || painter.fontMetrics().horizontalAdvance(line) > place.width() - 2;
  });
  painter.drawText(place, Qt::AlignCenter, lines.join(u'\n'));
  return lines.size() == 2;
}

/// Paints the smallest form of a tile. An active alarm replaces the first line of the name, so that
/// the station's number stays readable. A cleared alarm takes only a corner.
void paintSquare(QPainter& painter, QRect place, const QString& name, const TileData& facts,
                 const TileStyle& style) {
  const bool isIdle = facts.work == StationWork::kIdle;
  const bool hasTwoLines = paintSmallName(
      painter, place, name, tileInk(facts, style, isIdle ? theme().muted : theme().text));
  if (facts.mark == CellMark::kNone) return;
  if (facts.frame == CellFrame::kReturned) {
    place.setBottomLeft(place.center());
  } else if (hasTwoLines) {
    constexpr int kOverhang = 3;
    place.setBottom(place.center().y() - 1);
    place.setTop(place.top() - kOverhang);
  }
  const double size = std::min(1.0, (std::min(place.width(), place.height()) - 2.0) / kMarkSize);
  painter.save();
  painter.fillRect(place, theme().surface);
  painter.translate(QRectF(place).center());
  painter.scale(size, size);
  const double half = kMarkSize / 2.0;
  paintMark(painter, QRectF(-half, -half, kMarkSize, kMarkSize), facts.mark, facts.frame,
            style.stale);
  painter.restore();
}

}  // namespace

void paintTile(QPainter& painter, const QRect& place, const QString& name, const TileData& facts,
               const TileStyle& style) {
  painter.save();
  if (style.faint) painter.setOpacity(0.25);
  paintBackground(painter, place, facts, style);
  if (style.form == TileForm::kFacts) paintFacts(painter, place, name, facts, style);
  if (style.form == TileForm::kName) paintName(painter, place, name, facts, style);
  if (style.form == TileForm::kMark) paintSquare(painter, place, name, facts, style);
  if (style.focused) paintFocus(painter, place);
  painter.restore();
}

void paintVehicleLane(QPainter& painter, const LanePosition& place, const QString& name,
                      const TileData& facts, const TileStyle& style) {
  painter.save();
  if (style.faint) painter.setOpacity(0.25);
  const QRect lane = place.lane;
  const int middle = lane.center().y();
  painter.setPen(QPen(theme().grid, 1));
  painter.drawLine(lane.left(), middle, lane.right(), middle);
  QStringList words = {name};
  if (!facts.lots.isEmpty()) words += tileLoadText(facts);
  if (facts.work == StationWork::kOff) words += tr("offline");
  if (facts.work == StationWork::kDown) words += tr("DOWN");
  if (facts.late) words += tr("overdue");
  const QString text = words.join(QLatin1Char(' '));
  const bool strong = facts.work == StationWork::kDown || facts.late;
  const QFont font = strong ? strongFont() : textFont();
  const int mark = facts.mark == CellMark::kNone ? 0 : kMarkSize + 4;
  const int width = QFontMetrics(font).horizontalAdvance(text) + 2 * kInset + mark;
  const bool right = place.to && *place.to > place.at;
  // Align the front of a moving vehicle with the centre of its current area, so that the direction
  // arrow stays visible.
  int left = place.at - width / 2;
  if (place.to) left = right ? place.at + 12 - width : place.at - 12;
  left = std::clamp(left, lane.left(), std::max(lane.right() - width, lane.left()));
  const QRect chip(left, lane.top() + 2, width, lane.height() - 4);
  if (place.to) {
    const int from = right ? chip.right() : chip.left();
    const int head = right ? -6 : 6;
    painter.setPen(QPen(tileTextColor(style, theme().muted), 2));
    painter.drawLine(from, middle, *place.to, middle);
    painter.drawLine(*place.to, middle, *place.to + head, middle - 4);
    painter.drawLine(*place.to, middle, *place.to + head, middle + 4);
  }
  paintBackground(painter, chip, facts, style);
  if (mark > 0) {
    const QRect at(chip.right() - mark, chip.top(), kMarkSize, chip.height());
    paintTileMark(painter, at, facts, style);
  }
  drawText(painter, chip.adjusted(kInset, 0, 0, 0), text, font,
           tileInk(facts, style, facts.lots.isEmpty() && !strong ? theme().muted : theme().text));
  if (style.focused) paintFocus(painter, chip);
  painter.restore();
}

}  // namespace cohort::console

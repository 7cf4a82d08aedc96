#include "console/pages/timeline/time_track.h"

#include <QHelpEvent>
#include <QKeyEvent>
#include <QMouseEvent>
#include <QPainter>
#include <algorithm>
#include <array>
#include <cmath>

#include "console/models/common/time_text.h"
#include "console/pages/common/label.h"
#include "console/pages/style/marks.h"
#include "console/pages/style/theme.h"

namespace cohort::console {

namespace {

constexpr int kActivityColumn = 3;
constexpr int kActivityHeight = 14;
constexpr int kMarkSnapPx = 6;  ///< Clicks within this many pixels snap to a marker.
constexpr int kHourWidth = 90;
constexpr qint64 kTrackMinuteMs = 60'000;
/// Time without mouse movement after which the hover state is cleared.
constexpr qint64 kHoverTimeoutMs = 10'000;

}  // namespace

TimeTrack::TimeTrack(QWidget* parent) : QWidget(parent) {
  setFocusPolicy(Qt::TabFocus);
  setCursor(Qt::PointingHandCursor);
  setMouseTracking(true);
  setMinimumWidth(160);
  setAccessibleName(tr("Timeline: select a past time"));
}

void TimeTrack::setPicture(Picture picture) {
  if (dragging_ || (hoverTimer_.isValid() && !hoverTimer_.hasExpired(kHoverTimeoutMs))) {
    picture.fromMs = picture_.fromMs;
    picture.toMs = picture_.toMs;
  }
  if (picture == picture_) return;
  picture_ = std::move(picture);
  update();
}

int TimeTrack::placeOf(qint64 ms) const {
  const qint64 span = std::max<qint64>(picture_.toMs - picture_.fromMs, 1);
  // Clamp the pixel offset to avoid integer overflow for times far outside the range. Clamped
  // positions are still off screen.
  constexpr double kMaxOffsetPx = 1e6;
  const double x = (double(ms) - double(picture_.fromMs)) / double(span) * (width() - 1);
  return int(std::clamp(x, -kMaxOffsetPx, kMaxOffsetPx));
}

qint64 TimeTrack::momentAt(int x) const {
  const double share = std::clamp(double(x) / std::max(width() - 1, 1), 0.0, 1.0);
  return picture_.fromMs + qint64(share * double(picture_.toMs - picture_.fromMs));
}

const TimeMark* TimeTrack::markAt(int x) const {
  const TimeMark* nearest = nullptr;
  int distance = kMarkSnapPx + 1;
  for (const QList<TimeMark>* marks : {&picture_.causes, &picture_.commands}) {
    for (const TimeMark& mark : *marks) {
      const int away = std::abs(placeOf(mark.atMs) - x);
      if (away >= distance) continue;
      distance = away;
      nearest = &mark;
    }
  }
  return nearest;
}

void TimeTrack::want(int x) {
  if (x == lastX_) return;
  lastX_ = x;
  emit wanted(momentAt(x));
}

void TimeTrack::mousePressEvent(QMouseEvent* event) {
  if (event->button() != Qt::LeftButton) return;
  dragging_ = true;
  const int x = int(event->position().x());
  const TimeMark* mark = markAt(x);
  lastX_ = x;
  if (mark != nullptr) {
    emit markClicked(mark->atMs);
  } else {
    emit wanted(momentAt(x));
  }
}

void TimeTrack::mouseMoveEvent(QMouseEvent* event) {
  hoverTimer_.start();
  if (dragging_) want(int(event->position().x()));
}

void TimeTrack::mouseReleaseEvent(QMouseEvent*) {
  dragging_ = false;
  lastX_ = -1;
}

void TimeTrack::keyPressEvent(QKeyEvent* event) {
  const int direction = event->key() == Qt::Key_Left ? -1 : event->key() == Qt::Key_Right ? 1 : 0;
  if (direction == 0) return QWidget::keyPressEvent(event);
  emit wanted(picture_.shownMs.value_or(picture_.toMs) + direction * kTrackMinuteMs);
}

bool TimeTrack::event(QEvent* event) {
  if (event->type() == QEvent::Leave) hoverTimer_.invalidate();
  if (event->type() != QEvent::ToolTip) return QWidget::event(event);
  const auto* help = static_cast<QHelpEvent*>(event);
  const TimeMark* mark = markAt(help->pos().x());
  const qint64 atMs = mark != nullptr ? mark->atMs : momentAt(help->pos().x());
  QString text = dateTimeText(atMs, picture_.zone);
  if (mark != nullptr) text += QStringLiteral("\n") + mark->text;
  if (picture_.unreadMs != 0 && atMs > picture_.unreadMs) {
    text += QStringLiteral("\n") + picture_.unread;
  }
  showTip(help->globalPos(), text, this);
  return true;
}

/// Paints the histogram. Each bar is a few pixels or one slot wide, whichever is larger.
void TimeTrack::paintActivity(QPainter& painter) const {
  const qint64 span = picture_.toMs - picture_.fromMs;
  const qint64 columnMs =
      std::max(Activity::kSlotMs, span * kActivityColumn / std::max(width(), 1));
  QList<std::pair<int, int>> columns;  // X coordinate and event count.
  for (qint64 ms = picture_.fromMs / columnMs * columnMs; ms < picture_.toMs; ms += columnMs) {
    const int events = picture_.activity.between(ms, ms + columnMs);
    if (events > 0) columns.append({placeOf(ms), events});
  }
  int maxCount = 1;
  for (const auto& [x, events] : std::as_const(columns)) maxCount = std::max(maxCount, events);
  const int wide = std::max(placeOf(picture_.fromMs + columnMs) - 1, kActivityColumn - 1);
  for (const auto& [x, events] : std::as_const(columns)) {
    const double share = std::log1p(events) / std::log1p(maxCount);
    const int high = std::max(1, int(std::lround(share * kActivityHeight)));
    painter.fillRect(x, height() - high, wide, high, theme().normalFill);
  }
}

void TimeTrack::paintHours(QPainter& painter) const {
  constexpr std::array<qint64, 12> kSteps = {1,   2,   5,   10,    30,    60,
                                             120, 240, 720, 1'440, 2'880, 10'080};
  const qint64 span = picture_.toMs - picture_.fromMs;
  const double maxCount = std::max(double(width()) / kHourWidth, 1.0);
  qint64 step = kSteps.back() * kTrackMinuteMs;
  for (const qint64 minutes : kSteps) {
    if (double(span) / double(minutes * kTrackMinuteMs) > maxCount) continue;
    step = minutes * kTrackMinuteMs;
    break;
  }
  const qint64 offset = zoneOffsetMs(picture_.toMs, picture_.zone);
  painter.setFont(textFont());
  for (qint64 ms = (picture_.fromMs + offset) / step * step - offset; ms < picture_.toMs;
       ms += step) {
    const int x = placeOf(ms);
    if (x < 0) continue;
    painter.setPen(theme().grid);
    painter.drawLine(x, 0, x, height());
    painter.setPen(theme().muted);
    const bool isMidnight = (ms + offset) % (24 * 60 * kTrackMinuteMs) == 0;
    const QString text =
        isMidnight ? dayText(ms * kNsPerMs, picture_.zone) : axisTimeText(ms, picture_.zone, false);
    const int wide = painter.fontMetrics().horizontalAdvance(text) + 1;
    // Place the label on whichever side of the tick has room.
    for (const int left : {x + 3, x - 3 - wide}) {
      const bool isCovered = std::ranges::any_of(picture_.causes, [&](const TimeMark& cause) {
        return std::abs(placeOf(cause.atMs) - left - wide / 2) < (wide + kMarkSize) / 2;
      });
      if (isCovered || left < 0 || left + wide > width()) continue;
      painter.drawText(QRect(left, 0, wide, height() - kActivityHeight), Qt::AlignVCenter, text);
      break;
    }
  }
}

void TimeTrack::paintMarks(QPainter& painter) const {
  painter.setPen(QPen(theme().text, 2));
  for (const TimeMark& command : picture_.commands) {
    const int x = placeOf(command.atMs);
    painter.drawLine(x, height() - 6, x, height());
  }
  for (const TimeMark& cause : picture_.causes) {
    const QRectF area(placeOf(cause.atMs) - kMarkSize / 2.0, 1, kMarkSize, kMarkSize);
    if (area.right() < 0) continue;
    paintMark(painter, area, priorityMark(cause.priority), CellFrame::kPlain, false);
  }
}

void TimeTrack::paintUnread(QPainter& painter) const {
  if (picture_.unreadMs == 0) return;
  const QRect rest = rect().adjusted(placeOf(picture_.unreadMs), 0, 0, 0);
  painter.fillRect(rest, theme().staleFill);
  paintHatch(painter, rest);
  painter.setFont(textFont());
  painter.setPen(theme().text);
  const QRect room = rest.adjusted(kGap, 0, -kGap, 0);
  const QString text =
      painter.fontMetrics().elidedText(picture_.unread, Qt::ElideRight, room.width());
  const QRect around = painter.fontMetrics().boundingRect(room, Qt::AlignCenter, text);
  painter.fillRect(around.adjusted(-kGap / 2, 0, kGap / 2, 0), theme().surface);
  painter.drawText(room, Qt::AlignCenter, text);
}

void TimeTrack::paintEvent(QPaintEvent*) {
  QPainter painter(this);
  painter.fillRect(rect(), theme().surface);
  if (picture_.toMs <= picture_.fromMs) return;
  paintHours(painter);
  paintActivity(painter);
  paintMarks(painter);
  paintUnread(painter);
  const int x =
      picture_.shownMs ? std::clamp(placeOf(*picture_.shownMs), 1, width() - 2) : width() - 2;
  painter.fillRect(x - 1, 0, 3, height(), theme().focus);
  if (!hasFocus()) return;
  painter.setPen(theme().focus);
  painter.drawRect(rect().adjusted(0, 0, -1, -1));
}

}  // namespace cohort::console

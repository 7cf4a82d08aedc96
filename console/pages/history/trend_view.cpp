#include "console/pages/history/trend_view.h"

#include <QHelpEvent>
#include <QKeyEvent>
#include <QMouseEvent>
#include <QPainter>
#include <QWheelEvent>
#include <algorithm>
#include <cmath>

#include "console/models/history/review.h"
#include "console/pages/common/label.h"
#include "console/pages/history/lane_painter.h"
#include "console/pages/history/trend_painter.h"
#include "console/pages/style/theme.h"

namespace cohort::console {

namespace {

constexpr double kRight = 12;
constexpr double kTimesHeight = 20;
constexpr double kPanelGap = 6;
constexpr double kGrip = 5;
constexpr int kPixelsPerTime = 96;
constexpr double kArrowMoves = 0.125;  ///< of what is seen

}  // namespace

TrendView::TrendView(Review* review, QWidget* parent) : QWidget(parent), review_(review) {
  setFocusPolicy(Qt::StrongFocus);
  setMouseTracking(true);
  setMinimumHeight(200);
  setAccessibleName(tr("Trends of the selected sensors"));
  setAccessibleDescription(tr("Press T to show the readings as a table."));
  connect(review_, &Review::changed, this, qOverload<>(&QWidget::update));
}

void TrendView::setLanes(const QList<EventLane>& lanes) {
  lanes_ = lanes;
  update();
}

void TrendView::setLook(bool stale, Zone zone) {
  if (stale == stale_ && zone == zone_) return;
  stale_ = stale;
  zone_ = zone;
  update();
}

TimeAxis TrendView::axis() const {
  return {review_->time().span(), kTrendLeft, std::max(width() - kTrendLeft - kRight, 1.0)};
}

double TrendView::lanesTop() const {
  return height() - kTimesHeight - kLaneHeight * double(lanes_.size()) - 2;
}

QRectF TrendView::panelArea(int panel) const {
  const int count = std::max<int>(int(review_->panels().size()), 1);
  const double each = (lanesTop() - kPanelGap) / count;
  const double top = panel * each + kTrendTitleHeight + 2;
  return {kTrendLeft, top, axis().width, std::max(each - kTrendTitleHeight - kPanelGap, 8.0)};
}

int TrendView::cursorAt(double x) const {
  for (int at = 0; at < review_->cursors().size(); ++at) {
    if (std::abs(axis().x(review_->cursors().at(at)) - x) <= kGrip) return at;
  }
  return -1;
}

void TrendView::dropCursor() {
  const TimeAxis now = axis();
  const bool over = pointerX_ >= now.left && pointerX_ <= now.left + now.width;
  review_->dropCursor(now.at(over ? pointerX_ : now.left + now.width / 2));
}

void TrendView::paintEvent(QPaintEvent*) {
  QPainter painter(this);
  painter.fillRect(rect(), theme().surface);
  const QList<TimeTick> times = timeTicks(axis().span, int(axis().width) / kPixelsPerTime, zone_);
  paintTimes(painter, times);
  if (review_->panels().isEmpty()) {
    painter.setFont(textFont());
    painter.setPen(theme().muted);
    painter.drawText(rect(), Qt::AlignCenter, tr("Select a sensor."));
  }
  for (int at = 0; at < review_->panels().size(); ++at) {
    TrendPicture picture{review_->panels().at(at), axis(), panelArea(at), times, zone_, stale_, {},
                         review_->shiftNs()};
    if (pointerX_ >= kTrendLeft && drag_ == Drag::kNone) picture.pointedNs = axis().at(pointerX_);
    paintTrend(painter, picture);
  }
  paintLanes(painter);
  paintCursors(painter);
  paintFocus(painter);
}

void TrendView::paintTimes(QPainter& painter, const QList<TimeTick>& times) const {
  const TimeAxis now = axis();
  painter.setFont(numberFont());
  const double bottom = height() - kTimesHeight;
  for (const TimeTick& tick : times) {
    const double x = now.x(tick.atNs);
    painter.setPen(theme().grid);
    painter.drawLine(QPointF(x, lanesTop()), QPointF(x, bottom));
    const double half = painter.fontMetrics().horizontalAdvance(tick.text) / 2.0;
    if (x - half < now.left || x + half > width()) continue;
    painter.setPen(theme().muted);
    painter.drawText(QRectF(x - 60, bottom, 120, kTimesHeight), Qt::AlignCenter, tick.text);
  }
  painter.setPen(theme().muted);
  painter.drawText(QRectF(0, bottom, kTrendLeft - 6, kTimesHeight),
                   Qt::AlignRight | Qt::AlignVCenter, zoneText(now.span.toNs / kNsPerMs, zone_));
}

void TrendView::paintLanes(QPainter& painter) const {
  double top = lanesTop();
  for (const EventLane& lane : lanes_) {
    paintEventLane(painter, lane, QRectF(0, top, width() - kRight, kLaneHeight), axis(), stale_);
    top += kLaneHeight;
  }
}

void TrendView::paintCursors(QPainter& painter) const {
  const TimeAxis now = axis();
  const double bottom = height() - kTimesHeight;
  if (drag_ == Drag::kChoose && dragMoved_) {
    QColor chosen = theme().focus;
    chosen.setAlpha(50);
    painter.fillRect(QRectF(QPointF(dragX_, 0), QPointF(pointerX_, bottom)), chosen);
  }
  painter.setFont(strongFont());
  for (int at = 0; at < review_->cursors().size(); ++at) {
    const double x = now.x(review_->cursors().at(at));
    if (x < now.left || x > now.left + now.width) continue;
    painter.setPen(QPen(theme().focus, 1.5));
    painter.drawLine(QPointF(x, kTrendTitleHeight), QPointF(x, bottom));
    const QRectF label(x - 7, bottom + 1, 14, 16);
    painter.fillRect(label, theme().focus);
    painter.setPen(theme().surface);
    painter.drawText(label, Qt::AlignCenter, at == 0 ? tr("A") : tr("B"));
  }
  if (pointerX_ < now.left || pointerX_ > now.left + now.width) return;
  painter.setPen(QPen(theme().muted, 1, Qt::DotLine));
  painter.drawLine(QPointF(pointerX_, kTrendTitleHeight), QPointF(pointerX_, bottom));
}

void TrendView::paintFocus(QPainter& painter) const {
  if (!hasFocus()) return;
  painter.setBrush(Qt::NoBrush);
  painter.setPen(QPen(theme().focus, 2));
  painter.drawRect(rect().adjusted(1, 1, -1, -1));
}

void TrendView::wheelEvent(QWheelEvent* event) {
  const QPoint turned = event->angleDelta();
  if (std::abs(turned.x()) > std::abs(turned.y())) {
    review_->move(-qint64(double(review_->time().span().length()) * turned.x() / 1'200), true);
  } else if (turned.y() != 0) {
    const TimeAxis now = axis();
    const double x = std::clamp(event->position().x(), now.left, now.left + now.width);
    review_->zoom(turned.y() > 0 ? 0.8 : 1.25, now.at(x));
  }
  event->accept();
}

void TrendView::mousePressEvent(QMouseEvent* event) {
  if (event->button() != Qt::LeftButton) return;
  dragX_ = event->position().x();
  dragMoved_ = false;
  dragged_ = cursorAt(dragX_);
  drag_ = dragged_ >= 0                                    ? Drag::kCursor
          : event->modifiers().testFlag(Qt::ShiftModifier) ? Drag::kChoose
                                                           : Drag::kMove;
}

void TrendView::mouseMoveEvent(QMouseEvent* event) {
  pointerX_ = event->position().x();
  const TimeAxis now = axis();
  if (drag_ == Drag::kMove && pointerX_ != dragX_) {
    const qint64 shift = now.at(dragX_) - now.at(pointerX_);
    dragX_ = pointerX_;
    review_->move(shift, dragMoved_);
  } else if (drag_ == Drag::kCursor) {
    review_->setCursor(dragged_, now.at(pointerX_));
  }
  dragMoved_ = drag_ != Drag::kNone;
  setCursor(cursorAt(pointerX_) >= 0 ? Qt::SplitHCursor : Qt::ArrowCursor);
  update();
}

void TrendView::mouseReleaseEvent(QMouseEvent* event) {
  if (drag_ == Drag::kChoose && dragMoved_) {
    const auto [from, to] = std::minmax({dragX_, event->position().x()});
    if (to - from > kGrip) review_->show({axis().at(from), axis().at(to)});
  }
  drag_ = Drag::kNone;
  update();
}

void TrendView::mouseDoubleClickEvent(QMouseEvent* event) {
  pointerX_ = event->position().x();
  dropCursor();
}

void TrendView::leaveEvent(QEvent*) {
  pointerX_ = -1;
  update();
}

void TrendView::keyPressEvent(QKeyEvent* event) {
  const int way = event->key() == Qt::Key_Left ? -1 : event->key() == Qt::Key_Right ? 1 : 0;
  if (way == 0) {
    QWidget::keyPressEvent(event);
    return;
  }
  const qint64 length = review_->time().span().length();
  if (event->modifiers().testFlag(Qt::ShiftModifier)) {
    const bool far = event->modifiers().testFlag(Qt::ControlModifier);
    const double pixels = far ? 20 : 1;
    review_->moveCursor(way * std::max<qint64>(qint64(double(length) * pixels / axis().width), 1));
  } else {
    review_->move(qint64(way * kArrowMoves * double(length)), event->isAutoRepeat());
  }
}

bool TrendView::event(QEvent* event) {
  if (event->type() != QEvent::ToolTip) return QWidget::event(event);
  const auto* help = static_cast<QHelpEvent*>(event);
  const int lane = int(std::floor((help->pos().y() - lanesTop()) / kLaneHeight));
  const QString tip = lane >= 0 && lane < lanes_.size()
                          ? laneTip(lanes_.at(lane), axis(), help->pos().x(), zone_)
                          : QString();
  showTip(help->globalPos(), tip, this);
  return true;
}

}  // namespace cohort::console

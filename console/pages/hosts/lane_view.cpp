#include "console/pages/hosts/lane_view.h"

#include <QHelpEvent>
#include <QMouseEvent>
#include <QPainter>
#include <algorithm>
#include <cmath>

#include "console/models/feed/state_builder.h"
#include "console/models/groups/group_rows.h"
#include "console/models/state/failure_text.h"
#include "console/pages/common/label.h"
#include "console/pages/history/lane_painter.h"
#include "console/pages/style/marks.h"
#include "console/pages/style/theme.h"

namespace cohort::console {

namespace {

constexpr int kLabelWidth = 150;
constexpr int kScaleHeight = 20;
constexpr int kColumnsShown = 40;
constexpr int kLanesShown = 6;
constexpr int kColumnWidthMax = 90;

}  // namespace

LaneView::LaneView(QWidget* parent) : QWidget(parent) {
  setAccessibleName(tr("Membership history"));
  setAccessibleDescription(tr("The Views tab shows the same data as a table."));
  setMinimumHeight(kScaleHeight + kLanesShown * kLaneHeight + 4);
}

void LaneView::setGroup(const PlantStatePtr& state, const QString& group, bool stale) {
  state_ = state;
  group_ = group;
  stale_ = stale;
  rebuild();
  update();
}

void LaneView::setView(quint64 number) {
  picked_ = number;
  update();
}

void LaneView::rebuild() {
  views_.clear();
  lanes_.clear();
  const GroupState* group = findGroup(*state_, group_);
  if (group == nullptr) return;
  views_ = group->history.mid(std::max<qsizetype>(group->history.size() - kColumnsShown, 0));
  for (int column = 0; column < views_.size(); ++column) {
    const ViewRecord& view = views_.at(column);
    for (const QString& process : view.members) {
      const auto known = std::find_if(lanes_.begin(), lanes_.end(),
                                      [&](const Lane& lane) { return lane.process == process; });
      if (known != lanes_.end()) {
        known->last = column;
      } else {
        lanes_.append({process, siteOfProcess(process), column, column, Departure::kNone});
      }
    }
    for (const Departed& gone : view.departed) {
      for (Lane& lane : lanes_) {
        if (lane.process == gone.process) lane.end = gone.why;
      }
    }
  }
}

double LaneView::columnWidth() const {
  const double space = double(width() - kLabelWidth - 24);
  return std::min<double>(kColumnWidthMax, space / double(std::max<qsizetype>(views_.size(), 1)));
}

int LaneView::columnAt(double x) const {
  return views_.isEmpty() ? -1 : int(std::floor((x - kLabelWidth) / columnWidth()));
}

void LaneView::paintLane(QPainter& painter, const Lane& lane, int row) const {
  const double w = columnWidth();
  const double y = kScaleHeight + row * kLaneHeight;
  painter.setPen(stale_ ? theme().staleInk : theme().text);
  painter.setFont(textFont());
  const QString name = siteName(*state_, lane.site);
  painter.drawText(QRectF(4, y, kLabelWidth - 8, kLaneHeight), Qt::AlignVCenter,
                   painter.fontMetrics().elidedText(name, Qt::ElideRight, kLabelWidth - 8));
  const QRectF bar(kLabelWidth + lane.first * w, y + 5, (lane.last - lane.first + 1) * w - 2,
                   kLaneHeight - 10);
  painter.setPen(theme().border);
  painter.setBrush(stale_ ? theme().staleFill : theme().normalFill);
  painter.drawRect(bar);
  if (lane.end == Departure::kNone) return;
  const QRectF end(bar.right() + 2, y + 1, kMarkSize, kLaneHeight - 2);
  paintMark(painter, end, lane.end == Departure::kLeft ? CellMark::kStopped : CellMark::kFailed,
            CellFrame::kPlain, stale_);
}

void LaneView::paintEvent(QPaintEvent*) {
  QPainter painter(this);
  painter.fillRect(rect(), theme().surface);
  painter.setPen(theme().muted);
  if (views_.isEmpty()) {
    painter.drawText(rect().adjusted(kGap, 0, 0, 0), Qt::AlignVCenter,
                     tr("No views received for this group yet."));
    return;
  }
  const double w = columnWidth();
  painter.drawText(QRectF(4, 0, kLabelWidth - 8, kScaleHeight), Qt::AlignVCenter, tr("View"));
  painter.setFont(numberFont());
  const int every = std::max(1, int(std::ceil(34 / w)));
  for (int column = 0; column < views_.size(); ++column) {
    const QRectF head(kLabelWidth + column * w, 0, w, kScaleHeight);
    if (views_.at(column).number == picked_) {
      painter.fillRect(QRectF(head.left(), 0, w - 1, height()), theme().selection);
    }
    painter.setPen(theme().grid);
    painter.drawLine(QPointF(head.left(), kScaleHeight), QPointF(head.left(), height()));
    painter.setPen(theme().muted);
    if (column % every == 0) {
      painter.drawText(head.adjusted(2, 0, 20, 0), Qt::AlignVCenter,
                       QString::number(views_.at(column).number));
    }
  }
  const int fitting = std::max(1, (height() - kScaleHeight) / kLaneHeight);
  const int from = std::max(0, int(lanes_.size()) - fitting);
  for (int lane = from; lane < lanes_.size(); ++lane) {
    paintLane(painter, lanes_.at(lane), lane - from);
  }
}

void LaneView::mousePressEvent(QMouseEvent* event) {
  const int column = columnAt(event->position().x());
  if (column >= 0 && column < views_.size()) emit viewPicked(views_.at(column).number);
}

bool LaneView::event(QEvent* event) {
  if (event->type() != QEvent::ToolTip) return QWidget::event(event);
  const auto* help = static_cast<QHelpEvent*>(event);
  const int column = columnAt(help->pos().x());
  if (column >= 0 && column < views_.size()) {
    const ViewRecord& view = views_.at(column);
    showTip(help->globalPos(),
            tr("View %1: %2").arg(view.number).arg(viewChangeText(*state_, view)), this);
  }
  return true;
}

}  // namespace cohort::console

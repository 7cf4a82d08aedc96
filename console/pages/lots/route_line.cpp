#include "console/pages/lots/route_line.h"

#include <QHelpEvent>
#include <QPainter>
#include <algorithm>

#include "console/pages/common/label.h"
#include "console/pages/style/marks.h"
#include "console/pages/style/theme.h"

namespace cohort::console {

namespace {

constexpr int kStopWidth = 22;
constexpr int kMinRouteWidth = 330;
/// Number of steps shown before and after the current step of a long route.
constexpr qsizetype kDoneShown = 6;
constexpr qsizetype kPlannedShown = 14;

}  // namespace

RouteLine::RouteLine(QWidget* parent) : QWidget(parent) {
  setAccessibleName(tr("Route"));
  setMouseTracking(true);
  setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
}

void RouteLine::setSteps(const PlantStatePtr& state, const QList<StepProgress>& course, Zone zone) {
  const bool same = course == course_ && zone == zone_;
  state_ = state;
  zone_ = zone;
  course_ = course;
  if (!same) arrange();
  update();
}

void RouteLine::setStale(bool stale) {
  if (stale == stale_) return;
  stale_ = stale;
  update();
}

void RouteLine::showAll(bool all) {
  all_ = all;
  arrange();
}

void RouteLine::arrange() {
  shown_ = course_;
  if (!all_ && course_.size() > kDoneShown + kPlannedShown) {
    const auto present = std::find_if(course_.cbegin(), course_.cend(),
                                      [](const StepProgress& one) { return !one.isPast(); });
    const qsizetype at = present - course_.cbegin();
    const qsizetype first = std::max<qsizetype>(0, at - kDoneShown);
    shown_ = course_.mid(first, at - first + kPlannedShown);
  }
  setAccessibleDescription(lines().join(QStringLiteral("; ")));
  updateGeometry();
  update();
}

QStringList RouteLine::lines() const {
  QStringList lines;
  for (const StepProgress& step : shown_) {
    QStringList parts{stepTitle(step)};
    if (!step.station.isEmpty()) parts += step.station;
    const QString times = stepTimesText(*state_, step, zone_);
    if (!times.isEmpty()) parts += times;
    if (step.isLate) parts += tr("overdue");
    if (!step.remark.isEmpty()) parts += step.remark;
    lines += parts.join(QStringLiteral(", "));
  }
  return lines;
}

int RouteLine::heightOf(const StepProgress& step) const {
  return step.remark.isEmpty() ? kRowHeight : kRowHeight + fontMetrics().lineSpacing();
}

QSize RouteLine::sizeHint() const {
  int height = 0;
  for (const StepProgress& step : shown_) height += heightOf(step);
  return {kMinRouteWidth, std::max(height, kRowHeight)};
}

QList<ColumnSizeHint> RouteLine::needs() const {
  const QFontMetrics words(strongFont());
  const QFontMetrics numbers(numberFont());
  ColumnSizeHint title{.shrinks = true, .weight = 1};
  ColumnSizeHint station{.shrinks = true};
  ColumnSizeHint times{.shrinks = true};
  for (const StepProgress& step : shown_) {
    const QString when = stepTimesText(*state_, step, zone_);
    title.width = std::max(title.width, words.horizontalAdvance(stepTitle(step)) + kGap);
    station.width = std::max(station.width, words.horizontalAdvance(step.station) + kGap);
    times.width = std::max(times.width, numbers.horizontalAdvance(when) + kGap);
  }
  return {title, station, times};
}

QList<int> RouteLine::widths() const {
  return columnWidths(needs(), width() - kStopWidth - kMarkSize);
}

bool RouteLine::isTruncated() const {
  return !std::ranges::equal(widths(), needs(), std::greater_equal(), {}, &ColumnSizeHint::width);
}

qsizetype RouteLine::rowAt(int y) const {
  qsizetype row = 0;
  for (; row < shown_.size() && y >= heightOf(shown_.at(row)); ++row) y -= heightOf(shown_.at(row));
  return row;
}

bool RouteLine::isCompleted(qsizetype row) const {
  return shown_.value(row).kind == StepProgress::Kind::kDone;
}

void RouteLine::mouseMoveEvent(QMouseEvent* event) {
  setCursor(isCompleted(rowAt(event->pos().y())) ? Qt::PointingHandCursor : Qt::ArrowCursor);
}

void RouteLine::mousePressEvent(QMouseEvent* event) {
  const qsizetype row = rowAt(event->pos().y());
  if (event->button() != Qt::LeftButton || !isCompleted(row))
    return QWidget::mousePressEvent(event);
  emit stepClicked(shown_.at(row).step, shown_.at(row).beginMs);
}

bool RouteLine::event(QEvent* event) {
  if (event->type() != QEvent::ToolTip) return QWidget::event(event);
  const auto* help = static_cast<QHelpEvent*>(event);
  const qsizetype row = rowAt(help->pos().y());
  const QString hint =
      isCompleted(row) ? tr(". Click to compare its sensor traces with other runs.") : QString();
  showTip(help->globalPos(), lines().value(row) + hint, this);
  return true;
}

void RouteLine::paintEvent(QPaintEvent* event) {
  QPainter painter(this);
  painter.setRenderHint(QPainter::Antialiasing);
  const QList<int> columns = widths();
  int top = 0;
  for (qsizetype at = 0; at < shown_.size(); ++at) {
    const StepProgress& step = shown_.at(at);
    const QRect row(0, top, width(), heightOf(step));
    top += row.height();
    if (!row.intersects(event->rect())) continue;
    const int middle = row.top() + kRowHeight / 2;
    const bool done = step.isPast();
    painter.setPen(QPen(theme().muted, 2, done ? Qt::SolidLine : Qt::DotLine));
    const int x = kStopWidth / 2;
    const bool last = at + 1 == shown_.size();
    if (at > 0) painter.drawLine(x, row.top(), x, middle);
    if (!last) painter.drawLine(x, middle, x, row.bottom() + 1);
    paintStop(painter, row, step);
    paintTexts(painter, row, step, columns);
  }
}

void RouteLine::paintStop(QPainter& painter, const QRect& row, const StepProgress& step) const {
  const bool present = step.kind == StepProgress::Kind::kNow;
  const QColor ink = stale_ ? theme().staleInk : present ? theme().text : theme().muted;
  painter.setPen(QPen(ink, 2));
  painter.setBrush(present || step.kind == StepProgress::Kind::kDone ? ink : theme().background);
  const double radius = present ? 6 : 4;
  painter.drawEllipse(QPointF(kStopWidth / 2.0, row.top() + kRowHeight / 2.0), radius, radius);
}

void RouteLine::paintTexts(QPainter& painter, const QRect& row, const StepProgress& step,
                           const QList<int>& widths) const {
  const bool planned = step.kind == StepProgress::Kind::kPlanned;
  painter.setPen(stale_ ? theme().staleInk : planned ? theme().muted : theme().text);
  painter.setFont(step.kind == StepProgress::Kind::kNow ? strongFont() : textFont());
  QRect line(row.left() + kStopWidth, row.top(), row.width() - kStopWidth, kRowHeight);
  const QRect title(line.left(), line.top(), widths.at(0) - kGap / 2, kRowHeight);
  const QRect station(line.left() + widths.at(0), line.top(), widths.at(1), kRowHeight);
  const QRect mark(station.right() + 1, line.top(), kMarkSize, kRowHeight);
  const QRect times(mark.right() + 1, line.top(), widths.at(2), kRowHeight);
  if (step.isLate) paintMark(painter, mark, CellMark::kLate, CellFrame::kPlain, stale_);
  const auto draw = [&painter](const QRect& place, Qt::Alignment side, const QString& text) {
    painter.drawText(place, int(side | Qt::AlignVCenter),
                     painter.fontMetrics().elidedText(text, Qt::ElideRight, place.width()));
  };
  draw(station, Qt::AlignLeft, step.station);
  QFont link = painter.font();
  link.setUnderline(step.kind == StepProgress::Kind::kDone);
  link.setStrikeOut(step.kind == StepProgress::Kind::kSkipped);
  painter.setFont(link);
  draw(title, Qt::AlignLeft, stepTitle(step));
  painter.setFont(numberFont());
  draw(times, Qt::AlignRight, stepTimesText(*state_, step, zone_));
  if (step.remark.isEmpty()) return;
  painter.setFont(textFont());
  painter.setPen(stale_ ? theme().staleInk : theme().muted);
  line.translate(0, fontMetrics().lineSpacing());
  line.setLeft(line.left() + kGap);
  draw(line, Qt::AlignLeft, step.remark);
}

}  // namespace cohort::console

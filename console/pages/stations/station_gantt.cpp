#include "console/pages/stations/station_gantt.h"

#include <QHelpEvent>
#include <QKeyEvent>
#include <QPainter>
#include <QScrollBar>
#include <algorithm>
#include <cmath>

#include "console/models/common/time_text.h"
#include "console/models/state/plan_time.h"
#include "console/models/stations/plant_map_model.h"
#include "console/pages/common/label.h"
#include "console/pages/common/lot_label.h"
#include "console/pages/style/marks.h"
#include "console/pages/style/theme.h"

namespace cohort::console {

namespace {

constexpr qint64 kDefaultVisibleSpanMs = 8 * kHourMs;
constexpr qint64 kMinVisibleSpanMs = kHourMs;
constexpr qint64 kMaxVisibleSpanMs = 7 * 24 * kHourMs;
constexpr int kNames = 150;  ///< Width of the name column.
constexpr int kAxis = kRowHeight;
constexpr int kTickPixels = 90;

/// Rounds up to a convenient tick interval.
qint64 tickStep(qint64 minStepMs) {
  for (const qint64 minutes : {10, 20, 30, 60, 120, 240, 360, 720, 1'440}) {
    if (minutes * 60'000 >= minStepMs) return minutes * 60'000;
  }
  return 2 * 24 * kHourMs;
}

QString barLabel(const PlanBar& bar, const QFontMetrics& metrics, int width) {
  const QString full = bar.kind == PlanBar::Kind::kDown ? StationGantt::tr("down")
                                                        : bar.lots.join(QStringLiteral(", "));
  if (metrics.horizontalAdvance(full) <= width) return full;
  return fitLotLabel(abbreviateLots(bar.lots), metrics, width);
}

}  // namespace

StationGantt::StationGantt(QWidget* parent)
    : QAbstractScrollArea(parent), lengthMs_(kDefaultVisibleSpanMs) {
  setAccessibleName(tr("Tool Gantt chart; press T for a table"));
  setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
  setVerticalScrollBarPolicy(Qt::ScrollBarAlwaysOn);
  setFocusPolicy(Qt::StrongFocus);
  viewport()->setMouseTracking(true);
  goToNow();
}

PlanSpan StationGantt::span() const {
  const qint64 from = plantNowMs(*snapshot_.state) + offsetMs_;
  return {from, from + lengthMs_};
}

void StationGantt::goToNow() {
  lengthMs_ = kDefaultVisibleSpanMs;
  offsetMs_ = -kDefaultVisibleSpanMs / 3;
  rebuild();
}

void StationGantt::move(qint64 byMs) {
  offsetMs_ = std::clamp(offsetMs_ + byMs, -kMaxVisibleSpanMs, kMaxVisibleSpanMs);
  rebuild();
}

/// Zooms around the anchor time.
void StationGantt::zoom(double factor) {
  const qint64 length =
      std::clamp(qint64(double(lengthMs_) * factor), kMinVisibleSpanMs, kMaxVisibleSpanMs);
  offsetMs_ = qint64(double(offsetMs_) * double(length) / double(lengthMs_));
  lengthMs_ = length;
  rebuild();
}

void StationGantt::present(const Snapshot& snapshot) {
  // Ignore time changes that would move the chart by less than one pixel.
  const qint64 pixelMs = lengthMs_ / std::max(kNames, viewport()->width() - kNames);
  const PlantState& now = *snapshot.state;
  const PlantState& before = *snapshot_.state;
  const bool same = std::abs(plantNowMs(now) - plantNowMs(before)) < pixelMs &&
                    now.news.isSharedWith(before.news) && now.lots.isSharedWith(before.lots) &&
                    now.outlook.plantMs == before.outlook.plantMs &&
                    snapshot.shell == snapshot_.shell && snapshot.zone == snapshot_.zone &&
                    snapshot.area.name() == snapshot_.area.name();
  if (same) return;
  snapshot_ = snapshot;
  rebuild();
}

QString StationGantt::setFilter(const QString& text) {
  const QString fault = filter_.parse(
      text, {QStringLiteral("station"), QStringLiteral("area"), QStringLiteral("lots")});
  if (fault.isEmpty()) rebuild();
  return fault;
}

void StationGantt::setLot(const QString& lot) {
  lot_ = lot;
  viewport()->update();
}

void StationGantt::scrollToLot(const Lot& lot) {
  const RouteStep* const step = stepOf(snapshot_.state->plant.fab, lot, lot.step);
  auto track =
      std::ranges::find(std::as_const(tracks_), QString(lot.station), &StationTrack::station);
  if (track == tracks_.cend() && step != nullptr) {
    track = std::ranges::find(std::as_const(tracks_), step->area, &StationTrack::area);
  }
  if (track != tracks_.cend()) verticalScrollBar()->setValue(int(track - tracks_.cbegin()));
}

void StationGantt::rebuild() {
  tracks_ = stationPlan(*snapshot_.state, span());
  tracks_.removeIf(
      [this](const StationTrack& track) { return !snapshot_.area.hasStation(track.station); });
  stationCount_ = int(tracks_.size());
  if (!filter_.empty()) {
    tracks_.removeIf([this](const StationTrack& track) {
      QStringList lots;
      for (const PlanBar& bar : track.bars) lots += bar.lots;
      return !filter_.matches({track.station, track.area, lots.join(QLatin1Char(' '))});
    });
  }
  fitScrollBar();
  viewport()->update();
}

int StationGantt::rowHeight() const {
  const int share = (viewport()->height() - kAxis) / std::max(1, int(tracks_.size()));
  return std::clamp(share, kRowHeight, 2 * kRowHeight);
}

void StationGantt::fitScrollBar() {
  const int page = std::max(1, (viewport()->height() - kAxis) / rowHeight());
  verticalScrollBar()->setPageStep(page);
  verticalScrollBar()->setSingleStep(1);
  verticalScrollBar()->setRange(0, std::max(0, int(tracks_.size()) - page));
}

void StationGantt::resizeEvent(QResizeEvent* event) {
  QAbstractScrollArea::resizeEvent(event);
  fitScrollBar();
}

double StationGantt::xOf(qint64 plantMs) const {
  const double width = std::max(1, viewport()->width() - kNames);
  return kNames + double(plantMs - span().fromMs) / double(lengthMs_) * width;
}

int StationGantt::topOf(int row) const {
  return kAxis + (row - verticalScrollBar()->value()) * rowHeight();
}

QRectF StationGantt::placeOf(const PlanBar& bar, int row) const {
  const double left = std::max<double>(xOf(bar.span.fromMs), kNames);
  const double right = std::min<double>(xOf(bar.span.toMs), viewport()->width());
  return {left, topOf(row) + 2.0, std::max(2.0, right - left - 1), rowHeight() - 4.0};
}

const PlanBar* StationGantt::barAt(const QPoint& point) const {
  const int row = (point.y() - kAxis) / rowHeight() + verticalScrollBar()->value();
  if (point.y() < kAxis || row >= tracks_.size()) return nullptr;
  const PlanBar* found = nullptr;
  for (const PlanBar& bar : tracks_.at(row).bars) {
    if (placeOf(bar, row).contains(point)) found = &bar;
  }
  return found;
}

void StationGantt::paintEvent(QPaintEvent*) {
  QPainter painter(viewport());
  painter.fillRect(viewport()->rect(), theme().surface);
  if (tracks_.isEmpty()) {
    painter.setPen(theme().muted);
    painter.drawText(viewport()->rect().adjusted(kGap, kGap, -kGap, -kGap), Qt::TextWordWrap,
                     filter_.empty() ? tr("No tools yet. Waiting for plant data.")
                                     : tr("No tools match the filter. Press Esc to clear it."));
    return;
  }
  const int first = verticalScrollBar()->value();
  const int last = std::min(int(tracks_.size()), first + viewport()->height() / rowHeight() + 1);
  paintAxis(painter);  // Paint the grid first, behind the lot names.
  for (int row = first; row < last; ++row) paintRow(painter, row);
  paintNow(painter);
}

void StationGantt::paintAxis(QPainter& painter) const {
  const PlanSpan seen = span();
  const int width = viewport()->width();
  painter.fillRect(QRect(0, 0, width, kAxis), theme().background);
  painter.setFont(numberFont());
  const qint64 step = tickStep(lengthMs_ * kTickPixels / std::max(1, width - kNames));
  // Align the ticks to wall-clock time or plant time, whichever the labels show.
  const bool wall = snapshot_.state->plant.clockFactor == 1;
  const qint64 begin =
      wall ? snapshot_.state->plantBeganMs + zoneOffsetMs(snapshot_.nowMs, snapshot_.zone) : 0;
  for (qint64 at = (seen.fromMs + begin) / step * step - begin; at < seen.toMs; at += step) {
    const int x = int(xOf(at));
    if (x < kNames || at < 0) continue;
    painter.setPen(theme().grid);
    painter.drawLine(x, kAxis, x, viewport()->height());
    painter.setPen(theme().muted);
    const QString text = planTimeText(*snapshot_.state, at, snapshot_.zone);
    if (x + 3 + painter.fontMetrics().horizontalAdvance(text) > width) continue;
    painter.drawText(QRect(x + 3, 0, kTickPixels * 2, kAxis), Qt::AlignVCenter | Qt::AlignLeft,
                     text);
  }
}

void StationGantt::paintNow(QPainter& painter) const {
  const int x = int(xOf(plantNowMs(*snapshot_.state)));
  if (x < kNames) return;
  painter.setPen(QPen(theme().text, 2));
  painter.drawLine(x, kAxis - 3, x, viewport()->height());
}

void StationGantt::paintRow(QPainter& painter, int row) const {
  const StationTrack& track = tracks_.at(row);
  const int top = topOf(row);
  painter.setPen(theme().grid);
  painter.drawLine(0, top + rowHeight() - 1, viewport()->width(), top + rowHeight() - 1);
  painter.setFont(textFont());
  const bool stale = isStale(snapshot_.shell);
  painter.setPen(stale ? theme().staleInk : theme().text);
  const QRect name(6, top, kNames - 12, rowHeight());
  painter.drawText(name, Qt::AlignVCenter | Qt::AlignLeft,
                   painter.fontMetrics().elidedText(track.station, Qt::ElideMiddle, name.width()));
  const bool firstOfArea = row == 0 || tracks_.at(row - 1).area != track.area;
  if (firstOfArea || row == verticalScrollBar()->value()) {
    painter.setFont(textFont());
    painter.setPen(theme().muted);
    const int space = name.width() - painter.fontMetrics().horizontalAdvance(track.station) - kGap;
    painter.drawText(name, Qt::AlignVCenter | Qt::AlignRight,
                     painter.fontMetrics().elidedText(track.area, Qt::ElideRight, space));
  }
  const double unknownWidth =
      std::min<double>(xOf(track.knownFromMs), viewport()->width()) - kNames;
  if (unknownWidth >= 1) paintHatch(painter, QRectF(kNames, top, unknownWidth, rowHeight()));
  if (const QList<PlannedJob>& jobs = snapshot_.state->outlook.jobs;
      jobs.size() >= kMaxPlannedJobs) {
    const double left = std::max<double>(xOf(jobs.last().beginMs), kNames);
    const double width = viewport()->width() - left;
    if (width >= 1) paintHatch(painter, QRectF(left, top, width, rowHeight()));
  }
  for (qsizetype at = 0; at < track.bars.size(); ++at) {
    const QRectF place = placeOf(track.bars.at(at), row);
    // On a cascading tool, the next bar covers the end of this one.
    const double nextLeft =
        at + 1 < track.bars.size() ? xOf(track.bars.at(at + 1).span.fromMs) : place.right();
    paintBar(painter, track.bars.at(at), place, std::min(place.right(), nextLeft));
  }
}

void StationGantt::paintBar(QPainter& painter, const PlanBar& bar, const QRectF& place,
                            double labelRight) const {
  const bool planned = bar.kind == PlanBar::Kind::kPlanned;
  const bool down = bar.kind == PlanBar::Kind::kDown;
  const bool picked = !lot_.isEmpty() && bar.lots.contains(lot_);
  const QColor fill = down      ? theme().normalGlyph
                      : picked  ? theme().selection
                      : planned ? theme().surface
                                : theme().normalFill;
  painter.fillRect(place, fill);
  if (bar.lateFromMs != 0) {
    QRectF late = place;
    late.setLeft(std::max(place.left(), xOf(bar.lateFromMs)));
    paintHatch(painter, late);
  }
  const bool runs = bar.kind == PlanBar::Kind::kRunning;
  painter.setBrush(Qt::NoBrush);
  painter.setPen(QPen(picked ? theme().focus
                      : runs ? theme().text
                             : theme().border,
                      1, planned ? Qt::DotLine : Qt::SolidLine));
  painter.drawRect(place);
  QRectF text = place.adjusted(3, 0, labelRight - place.right() - 2, 0);
  const QFontMetrics metrics(textFont());
  const QString label = barLabel(bar, metrics, int(text.width()));
  // The name takes precedence over the mark, because the hatching also shows that the job is late.
  if (bar.lateFromMs != 0 && text.width() >= metrics.horizontalAdvance(label) + kMarkSize + 2) {
    const QRectF mark(text.left(), text.top(), kMarkSize, text.height());
    paintMark(painter, mark, CellMark::kLate, CellFrame::kPlain, isStale(snapshot_.shell));
    text.setLeft(mark.right() + 2);
  }
  painter.setFont(textFont());
  painter.setPen(down      ? theme().surface
                 : picked  ? theme().selectionText
                 : planned ? theme().muted
                           : theme().text);
  painter.drawText(text, int(Qt::AlignVCenter | Qt::AlignLeft), label);
}

/// Claims the zoom keys, which the window also binds for the History screen.
bool StationGantt::event(QEvent* event) {
  if (event->type() != QEvent::ShortcutOverride) return QAbstractScrollArea::event(event);
  const int key = static_cast<QKeyEvent*>(event)->key();
  event->setAccepted(key == Qt::Key_Plus || key == Qt::Key_Minus);
  return event->isAccepted();
}

void StationGantt::keyPressEvent(QKeyEvent* event) {
  switch (event->key()) {
    case Qt::Key_Left:
      move(-lengthMs_ / 12);
      break;
    case Qt::Key_Right:
      move(lengthMs_ / 12);
      break;
    case Qt::Key_Plus:
      zoom(0.5);
      break;
    case Qt::Key_Minus:
      zoom(2);
      break;
    case Qt::Key_Home:
      goToNow();
      break;
    default:
      QAbstractScrollArea::keyPressEvent(event);
  }
}

/// Scrolls the rows, pans with Shift, and zooms with Ctrl.
void StationGantt::wheelEvent(QWheelEvent* event) {
  const int turn = event->angleDelta().y() != 0 ? event->angleDelta().y() : event->angleDelta().x();
  if (event->modifiers().testFlag(Qt::ControlModifier)) {
    zoom(turn > 0 ? 0.8 : 1.25);
  } else if (event->modifiers().testFlag(Qt::ShiftModifier)) {
    move(turn > 0 ? -lengthMs_ / 24 : lengthMs_ / 24);
  } else {
    QAbstractScrollArea::wheelEvent(event);
    return;
  }
  event->accept();
}

/// Selects the clicked lot. Repeated clicks cycle through the lots of a batch.
void StationGantt::mousePressEvent(QMouseEvent* event) {
  const PlanBar* const bar = barAt(event->pos());
  if (bar == nullptr || bar->lots.isEmpty()) return;
  const qsizetype picked = bar->lots.indexOf(lot_);
  emit lotPicked(bar->lots.at((picked + 1) % bar->lots.size()));
}

bool StationGantt::viewportEvent(QEvent* event) {
  if (event->type() != QEvent::ToolTip) return QAbstractScrollArea::viewportEvent(event);
  const auto* help = static_cast<QHelpEvent*>(event);
  const PlanBar* const bar = barAt(help->pos());
  if (bar == nullptr) {
    showTip(help->globalPos(), {}, this);
  } else {
    showTip(help->globalPos(), planBarText(*snapshot_.state, *bar, snapshot_.zone), this);
  }
  return true;
}

}  // namespace cohort::console

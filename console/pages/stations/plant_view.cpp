#include "console/pages/stations/plant_view.h"

#include <QHeaderView>
#include <QPaintEvent>
#include <QPainter>
#include <algorithm>
#include <array>
#include <cstdlib>
#include <tuple>

#include "console/pages/stations/plant_painter.h"
#include "console/pages/style/marks.h"
#include "console/pages/style/theme.h"

namespace cohort::console {

namespace {

constexpr QSize kMinMapSize(400, 200);
/// Candidate zoom factors. The factor that allows the most tile detail is used; ties go to the
/// larger one.
constexpr std::array kZoomFactors = {2.0, 1.8, 1.6, 1.4, 1.2, 1.0};
constexpr int kPreferredJobLines = 2;

/// Returns the tile detail level: 0 for reduced tiles, 1 for full tiles, 2 if some upcoming jobs
/// also fit, and 3 if all of them fit.
int detailOf(const PlantLayout& layout) {
  if (layout.jobLines >= TileData::kMaxNextJobs) return 3;
  if (layout.jobLines >= kPreferredJobLines) return 2;
  return layout.isRoomy ? 1 : 0;
}

}  // namespace

PlantView::PlantView(PlantMapModel* picture, QWidget* parent)
    : QTableView(parent), picture_(picture) {
  setAccessibleName(tr("Plant map"));
  setFrameShape(QFrame::NoFrame);
  horizontalHeader()->hide();
  verticalHeader()->hide();
  setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
  setVerticalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
  setSelectionMode(QAbstractItemView::SingleSelection);
  setEditTriggers(QAbstractItemView::NoEditTriggers);
  setTabKeyNavigation(false);
  setMinimumSize(kMinMapSize);
  setModel(picture);
  connect(picture, &PlantMapModel::planChanged, this, &PlantView::arrange);
  connect(picture, &PlantMapModel::areasChanged, this, &PlantView::showAreas);
  const auto open = [this](const QModelIndex& index) {
    emit opened(picture_->nameAt(index.row()));
  };
  connect(this, &QAbstractItemView::clicked, this, open);
  connect(this, &QAbstractItemView::activated, this, open);
}

void PlantView::setStale(bool stale) {
  if (stale == stale_) return;
  stale_ = stale;
  viewport()->update();
}

void PlantView::setOpen(const QString& station) {
  if (station == open_) return;
  updateTile(picture_->rowOf(open_));
  open_ = station;
  updateTile(picture_->rowOf(open_));
}

void PlantView::setFound(const std::optional<QSet<QString>>& stations) {
  if (stations == found_) return;
  found_ = stations;
  viewport()->update();
}

QString PlantView::currentStation() const {
  return picture_->nameAt(currentIndex().row());
}

bool PlantView::select(const QString& station) {
  const int row = picture_->rowOf(station);
  if (row < 0) return false;
  setCurrentIndex(picture_->index(row));
  return true;
}

void PlantView::layOut() {
  const QSizeF room = viewport()->size();
  int bestDetail = 0;
  for (const double scale : kZoomFactors) {
    const PlantLayout layout =
        layoutOf(picture_->plan(), QSize(int(room.width() / scale), int(room.height() / scale)));
    if (bestDetail > 0 && detailOf(layout) <= bestDetail) continue;
    bestDetail = detailOf(layout);
    layout_ = layout;
    scale_ = scale;
  }
}

QRect PlantView::onScreen(const QRect& place) const {
  return QRectF(QPointF(place.topLeft()) * scale_, QSizeF(place.size()) * scale_).toAlignedRect();
}

void PlantView::arrange() {
  layOut();
  tiles_.clear();
  const bool folded = layout_.form == TileForm::kCounts;
  for (int row = 0; row < picture_->rowCount(); ++row) tiles_.append(QRect());
  QList<AreaLayout> places = layout_.areas;
  places.append(layout_.fleet);
  int row = 0;
  for (int area = 0; area < places.size(); ++area) {
    const bool fleet = area == layout_.areas.size();
    const qsizetype stations =
        fleet ? picture_->plan().vehicles.size() : picture_->plan().areas.at(area).stations.size();
    for (qsizetype at = 0; at < stations && row < tiles_.size(); ++at, ++row) {
      tiles_[row] = folded ? places.at(area).box : places.at(area).tiles.value(at);
    }
  }
  drawn_.clear();
  showAreas();
  viewport()->update();
}

/// Repaints the queues that changed, or all queues if the scale changed.
void PlantView::showAreas() {
  const QList<AreaData>& areas = picture_->areas();
  const BrickScale bricks = brickScale(layout_, areas);
  const bool all = !(bricks == bricks_) || drawn_.size() != areas.size();
  bricks_ = bricks;
  for (int at = 0; at < areas.size() && at < layout_.areas.size(); ++at) {
    if (!all && drawn_.at(at) == areas.at(at)) continue;
    const AreaLayout& place = layout_.areas.at(at);
    viewport()->update(onScreen(place.heading.adjusted(0, 0, 0, place.heading.height())));
    viewport()->update(onScreen(place.queue));
  }
  if (!layout_.hasLanes) viewport()->update(onScreen(layout_.fleet.heading));
  drawn_ = areas;
  if (all) emit scaleChanged(bricks.lots);
}

QRect PlantView::placeOf(int row) const {
  return tiles_.value(row);
}

void PlantView::updateTile(int row) {
  if (row >= 0) viewport()->update(onScreen(placeOf(row)));
}

QRect PlantView::visualRect(const QModelIndex& index) const {
  return index.isValid() ? onScreen(placeOf(index.row())) : QRect();
}

QModelIndex PlantView::indexAt(const QPoint& point) const {
  const QPoint place(int(point.x() / scale_), int(point.y() / scale_));
  for (int row = 0; row < tiles_.size(); ++row) {
    if (tiles_.at(row).contains(place)) return picture_->index(row);
  }
  return {};
}

void PlantView::setSelection(const QRect& rect, QItemSelectionModel::SelectionFlags flags) {
  const QModelIndex index = indexAt(rect.topLeft());
  selectionModel()->select(index, flags);
}

QRegion PlantView::visualRegionForSelection(const QItemSelection& selection) const {
  QRegion region;
  for (const QModelIndex& index : selection.indexes()) region += visualRect(index);
  return region;
}

/// Finds the nearest tile in the given direction. Perpendicular distance is weighted by a factor of
/// three.
int PlantView::neighbourOf(int row, CursorAction action) const {
  const bool across = action == MoveLeft || action == MoveRight;
  const int sign = action == MoveLeft || action == MoveUp ? -1 : 1;
  const QPoint from = placeOf(row).center();
  int best = row;
  int minDistance = 0;
  for (int other = 0; other < tiles_.size(); ++other) {
    const QPoint way = placeOf(other).center() - from;
    const int ahead = sign * (across ? way.x() : way.y());
    const int aside = std::abs(across ? way.y() : way.x());
    if (ahead <= 0) continue;
    const int distance = ahead + 3 * aside;
    if (best != row && distance >= minDistance) continue;
    best = other;
    minDistance = distance;
  }
  return best;
}

QModelIndex PlantView::moveCursor(CursorAction action, Qt::KeyboardModifiers) {
  const int rows = picture_->rowCount();
  if (rows == 0) return {};
  const int row = currentIndex().row();
  if (row < 0 || action == MoveHome) return picture_->index(0);
  if (action == MoveEnd) return picture_->index(rows - 1);
  if (action == MoveNext || action == MovePrevious) {
    return picture_->index(std::clamp(row + (action == MoveNext ? 1 : -1), 0, rows - 1));
  }
  if (action == MovePageUp) action = MoveUp;
  if (action == MovePageDown) action = MoveDown;
  return picture_->index(neighbourOf(row, action));
}

void PlantView::currentChanged(const QModelIndex& current, const QModelIndex& previous) {
  QTableView::currentChanged(current, previous);
  updateTile(previous.row());
  updateTile(current.row());
  emit currentStationChanged(picture_->nameAt(current.row()));
}

void PlantView::focusInEvent(QFocusEvent* event) {
  QTableView::focusInEvent(event);
  if (!currentIndex().isValid() && picture_->rowCount() > 0) setCurrentIndex(picture_->index(0));
  updateTile(currentIndex().row());
}

void PlantView::focusOutEvent(QFocusEvent* event) {
  QTableView::focusOutEvent(event);
  updateTile(currentIndex().row());
}

void PlantView::resizeEvent(QResizeEvent* event) {
  QTableView::resizeEvent(event);
  arrange();
}

int PlantView::middleOf(const QString& area) const {
  for (int at = 0; at < layout_.areas.size(); ++at) {
    if (picture_->plan().areas.at(at).name == area) return layout_.areas.at(at).box.center().x();
  }
  return layout_.areas.isEmpty() ? 0 : layout_.areas.first().box.center().x();
}

void PlantView::paintTileOf(QPainter& painter, int row) const {
  const QString name = picture_->nameAt(row);
  const TileData& facts = picture_->tile(row);
  const bool current = currentIndex().row() == row;
  const bool faint = found_ && !found_->contains(name);
  const TileStyle tileStyle{layout_.form, stale_, name == open_, current && hasFocus(), faint};
  const bool isInVehicleLane = layout_.hasLanes && picture_->areaOf(row) == layout_.areas.size();
  if (!isInVehicleLane) {
    paintTile(painter, placeOf(row), name, facts, tileStyle);
    return;
  }
  LanePosition place{placeOf(row), middleOf(facts.at), {}};
  if (!facts.to.isEmpty() && facts.to != facts.at) place.to = middleOf(facts.to);
  paintVehicleLane(painter, place, name, facts, tileStyle);
}

void PlantView::paintAreas(QPainter& painter, const QRegion& region) const {
  const QList<PlanArea>& areas = picture_->plan().areas;
  for (int at = 0; at < layout_.areas.size(); ++at) {
    const AreaLayout& place = layout_.areas.at(at);
    if (!region.intersects(onScreen(place.box))) continue;
    const bool exit = at > 0 && at + 1 == areas.size() && areas.at(at).stations.isEmpty();
    paintArea(painter, place, areas.at(at), picture_->areas().value(at),
              {layout_.form, bricks_, exit, stale_, true});
  }
  if (layout_.hasLanes || layout_.fleet.box.isEmpty()) return;
  const PlanArea fleet{tr("Vehicles"), picture_->plan().vehicles};
  paintArea(painter, layout_.fleet, fleet, picture_->fleet(),
            {layout_.form, bricks_, false, stale_, false});
}

void PlantView::paintEvent(QPaintEvent* event) {
  QPainter painter(viewport());
  const QRegion& region = event->region();
  painter.fillRect(region.boundingRect(), theme().background);
  if (layout_.areas.isEmpty()) {
    painter.setPen(theme().muted);
    painter.drawText(viewport()->rect(), Qt::AlignCenter,
                     tr("No tools yet. Waiting for the scheduling service."));
    return;
  }
  painter.scale(scale_, scale_);
  paintAreas(painter, region);
  const bool folded = layout_.form == TileForm::kCounts;
  for (int row = 0; row < tiles_.size() && !folded; ++row) {
    if (region.intersects(onScreen(tiles_.at(row)))) paintTileOf(painter, row);
  }
  if (!folded || !hasFocus() || !currentIndex().isValid()) return;
  painter.setPen(QPen(theme().focus, 2));
  painter.drawRect(placeOf(currentIndex().row()).adjusted(1, 1, -1, -1));
}

}  // namespace cohort::console

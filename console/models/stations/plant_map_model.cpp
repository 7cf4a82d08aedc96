#include "console/models/stations/plant_map_model.h"

#include <QSet>
#include <algorithm>
#include <tuple>
#include <utility>

#include "console/models/common/markup.h"
#include "console/models/lots/late_lots.h"
#include "console/models/lots/lot_status.h"
#include "console/models/state/plan_time.h"
#include "console/models/stations/job_sequencer.h"
#include "console/models/stations/station_plan.h"
#include "console/models/stations/station_text.h"

namespace cohort::console {

namespace {

CellFrame alarmFrame(const PlantAlarm& alarm) {
  if (alarm.state == PlantAlarmState::kReturned) return CellFrame::kReturned;
  return alarm.state == PlantAlarmState::kUnacknowledged ? CellFrame::kUnacknowledged
                                                         : CellFrame::kPlain;
}

/// Builds the tile contents from a plant state. The state must outlive this object.
class TileReader {
 public:
  TileReader(const PlantState& state, Zone zone)
      : state_(state),
        zone_(zone),
        alarms_(stationAlarms(state)),
        jobEnds_(state),
        next_(nextJobs(state, TileData::kMaxNextJobs)) {
    for (const Lot& lot : state.lots) {
      if (lot.stage == LotStage::kWaiting && lot.station.isEmpty() &&
          findQueuePlace(state, lot) != nullptr) {
        queuedSteps_.insert(lot.name, lot.step);
      }
    }
  }

  TileData tileDataFor(const StationState& station) const {
    TileData facts;
    facts.work = workOf(station);
    facts.lots = station.lots + station.secondLots;
    facts.places = station.places;
    facts.isHandLoaded = state_.plant.fab.hasManualTransport;
    if (facts.isHandLoaded) facts.queued = station.waiting;
    const bool isStopped = facts.work == StationWork::kDown || facts.work == StationWork::kOff;
    if (isStopped && station.stateSinceMs > 0) {
      const qint64 since = plantNowMs(state_) - station.stateSinceMs;
      facts.stateMinutes = int(std::max<qint64>(since, 0) / kMinuteMs);
    }
    qint64 endMs = 0;  // End of the current job.
    if (isVehicle(station.kind)) {
      facts.at = station.area;
      if (!station.lots.isEmpty()) facts.to = destinationOf(station);
      facts.late = station.late;
    } else if (facts.work == StationWork::kWorking) {
      endMs = jobEnds_.of(station);
      addJob(station.sinceMs, endMs, facts);
    }
    facts.next = upcoming(station, endMs);
    const RouteStep* const step = jobStep(state_, station);
    facts.note = station.reason;
    if (facts.work == StationWork::kWorking) {
      facts.note = step == nullptr ? QString() : step->recipe;
    }
    if (const PlantAlarm* const alarm = alarms_.value(station.name)) {
      if (alarm->state != PlantAlarmState::kReturned) facts.note = alarm->text;
      facts.mark = priorityMark(alarm->priority);
      facts.frame = alarmFrame(*alarm);
    }
    return facts;
  }

 private:
  /// Lists the first lots of the dispatch list or, if it is empty, the forecast arrivals.
  QList<ExpectedJob> upcoming(const StationState& station, qint64 busyUntilMs) const {
    QList<ExpectedJob> jobs;
    for (const QString& lot : station.queueHead) {
      // The lists can be a few seconds older than the lots.
      if (queuedSteps_.contains(lot)) jobs.append({lot, {}});
    }
    if (!station.queueHead.isEmpty()) return jobs;
    JobSequencer turns(plantNowMs(state_), busyUntilMs);
    for (const PlannedJob* const job : next_.value(station.name)) {
      const auto isQueuedElsewhere = [&](const QString& lot) {
        return queuedSteps_.value(lot, -1) == job->step;
      };
      if (std::ranges::any_of(job->lots, isQueuedElsewhere)) continue;
      jobs.append(
          {abbreviateLots(job->lots), planTimeText(state_, turns.next(*job).fromMs, zone_)});
    }
    return jobs;
  }

  /// Returns a loaded vehicle's destination. The record has none, so the past uses the lot's route.
  QString destinationOf(const StationState& vehicle) const {
    if (!state_.figures.totalsUnknown) return vehicle.to;
    const Lot* const lot = findLot(state_, vehicle.lots.first());
    return lot == nullptr ? QString() : nextArea(state_.plant.fab, *lot);
  }

  void addJob(qint64 begin, qint64 end, TileData& facts) const {
    const qint64 now = plantNowMs(state_);
    if (end <= begin) return;
    if (end > now) facts.leftMinutes = int((end - now + kMinuteMs - 1) / kMinuteMs);
    facts.donePercent = int(std::clamp<qint64>((now - begin) * 100 / (end - begin), 0, 100));
  }

  const PlantState& state_;
  const Zone zone_;
  const QHash<QString, const PlantAlarm*> alarms_;
  const StationJobEnds jobEnds_;
  const QHash<QString, QList<const PlannedJob*>> next_;
  QHash<QString, int> queuedSteps_;  ///< The step of each lot that is in a dispatch list.
};

}  // namespace

QString abbreviateLots(const QStringList& lots) {
  return lots.size() < 2 ? lots.value(0)
                         : QStringLiteral("%1 +%2").arg(lots.first()).arg(lots.size() - 1);
}

StationWork workOf(const StationState& station) {
  if (station.state == QStringLiteral("productive")) return StationWork::kWorking;
  if (station.state.endsWith(QStringLiteral("down"))) return StationWork::kDown;
  const bool out = !station.level.isEmpty() && station.level != QStringLiteral("utilized");
  if (out || station.state == QStringLiteral("non-scheduled") ||
      station.state == QStringLiteral("engineering")) {
    return StationWork::kOff;
  }
  return station.lots.isEmpty() || station.places > 0 ? StationWork::kIdle : StationWork::kWorking;
}

int PlantMapModel::rowCount(const QModelIndex& parent) const {
  return parent.isValid() ? 0 : int(rows_.size());
}

QVariant PlantMapModel::data(const QModelIndex& index, int role) const {
  if (!index.isValid() || index.row() >= rows_.size()) return {};
  const Row& row = rows_.at(index.row());
  switch (role) {
    case Qt::DisplayRole:
    case kIdRole:
      return row.name;
    case Qt::ToolTipRole:
      return toolTipText(data(index, Qt::AccessibleTextRole).toString());
    case Qt::AccessibleTextRole:
      return row.station < 0 ? row.name
                             : stationSentence(*state_, state_->figures.stations.at(row.station));
    default:
      return {};
  }
}

bool PlantMapModel::isSamePlant(const PlantState& next) const {
  if (!(next.plant.fab == state_->plant.fab)) return false;
  const QList<StationState>& before = state_->figures.stations;
  const QList<StationState>& now = next.figures.stations;
  return now.isSharedWith(before) ||
         std::equal(before.cbegin(), before.cend(), now.cbegin(), now.cend(),
                    [](const auto& a, const auto& b) { return a.name == b.name; });
}

void PlantMapModel::setState(const PlantStatePtr& state, Zone zone) {
  const bool isSameZone = std::exchange(zone_, zone) == zone;
  if (state == state_ && isSameZone) return;
  const bool same = isSamePlant(*state) && !rows_.isEmpty();
  const PlantStatePtr before = std::exchange(state_, state);
  if (!same) takePlan();
  const bool figures = !same || !state->figures.stations.isSharedWith(before->figures.stations) ||
                       state->figures.plantMs != before->figures.plantMs;
  const bool alarms = !state->alarms.alarms.isSharedWith(before->alarms.alarms);
  const bool lots =
      !state->lots.isSharedWith(before->lots) || state->outlook.plantMs != before->outlook.plantMs;
  if (!figures && !alarms && !lots && isSameZone) return;
  takeTiles();
  takeAreas();
}

void PlantMapModel::takePlan() {
  const PlantPlan plan = planOf(*state_);
  QHash<QString, int> places;
  const QList<StationState>& stations = state_->figures.stations;
  for (int at = 0; at < stations.size(); ++at) places.insert(stations.at(at).name, at);
  QList<Row> rows;
  for (int area = 0; area < plan.areas.size(); ++area) {
    for (const PlanStation& one : plan.areas.at(area).stations) {
      rows.append({one.name, area, places.value(one.name, -1)});
    }
  }
  for (const PlanStation& one : plan.vehicles) {
    rows.append({one.name, int(plan.areas.size()), places.value(one.name, -1)});
  }
  const bool differs = !(plan == plan_);
  if (differs) beginResetModel();
  plan_ = plan;
  rows_ = rows;
  tiles_.resize(rows.size());
  areas_.resize(plan.areas.size());
  rowOfName_.clear();
  for (int row = 0; row < rows.size(); ++row) rowOfName_.insert(rows.at(row).name, row);
  if (!differs) return;
  endResetModel();
  emit planChanged();
}

void PlantMapModel::takeTiles() {
  const TileReader read(*state_, zone_);
  for (int row = 0; row < rows_.size(); ++row) {
    const int station = rows_.at(row).station;
    const TileData facts =
        station < 0 ? TileData() : read.tileDataFor(state_->figures.stations.at(station));
    if (facts == tiles_.at(row)) continue;
    tiles_[row] = facts;
    emit dataChanged(index(row), index(row));
  }
}

/// Returns the most recently completed lots, newest first.
QList<CompletedLot> PlantMapModel::latestOf(QList<const Lot*> left) const {
  const qsizetype named = std::min(left.size(), AreaData::kMaxNamedLots);
  std::partial_sort(left.begin(), left.begin() + named, left.end(), [](const Lot* a, const Lot* b) {
    return std::tie(b->finishedMs, a->name) < std::tie(a->finishedMs, b->name);
  });
  QList<CompletedLot> gone;
  for (const Lot* const lot : left.mid(0, named)) {
    gone.append({lot->name, isLate(*state_, *lot)});
  }
  return gone;
}

/// Counts the queued lots per area, excluding lots on vehicles.
void PlantMapModel::countLots(QList<AreaData>& areas) const {
  QHash<QString, int> places;
  for (int at = 0; at < plan_.areas.size(); ++at) places.insert(plan_.areas.at(at).name, at);
  QSet<QString> carried;
  for (const StationState& station : state_->figures.stations) {
    if (!isVehicle(station.kind)) continue;
    for (const QString& lot : station.lots) carried.insert(lot);
  }
  const qint64 todayMs = dayStartMs(*state_, zone_);
  struct Names {
    QStringList late;
    QStringList waiting;
    QStringList heldLate;
    QStringList held;
  };
  QList<Names> names(areas.size());
  QList<const Lot*> left;  // Lots completed today.
  for (const Lot& lot : state_->lots) {
    if (lot.stage == LotStage::kFinished && lot.finishedMs >= todayMs) left.append(&lot);
    if (isOver(lot) || lot.stage == LotStage::kProcessing || carried.contains(lot.name)) continue;
    const int area = places.value(lot.area.text(), -1);
    if (area < 0) continue;
    ++areas[area].waiting;
    const bool held = lot.stage == LotStage::kHeld;
    const bool late = isLate(*state_, lot);
    if (held) ++areas[area].held;
    if (late) ++areas[area].late;
    if (held && late) ++areas[area].heldLate;
    Names& each = names[area];
    QStringList& kind =
        held ? (late ? each.heldLate : each.held) : (late ? each.late : each.waiting);
    if (kind.size() < AreaData::kMaxNamedLots) kind.append(lot.name);
  }
  for (qsizetype at = 0; at < areas.size(); ++at) {
    const Names& each = names.at(at);
    areas[at].lots =
        (each.late + each.waiting + each.heldLate + each.held).mid(0, AreaData::kMaxNamedLots);
  }
  areas.last().finished = int(left.size());
  areas.last().gone = latestOf(left);
}

void PlantMapModel::takeAreas() {
  if (plan_.areas.isEmpty()) return;
  QList<AreaData> areas(plan_.areas.size());
  AreaData fleet;
  for (int row = 0; row < rows_.size(); ++row) {
    const int place = rows_.at(row).area;
    AreaData& area = place < areas.size() ? areas[place] : fleet;
    const TileData& facts = tiles_.at(row);
    if (facts.work == StationWork::kWorking) ++area.working;
    if (facts.work == StationWork::kDown) ++area.down;
    const bool worse =
        facts.mark != CellMark::kNone && (area.mark == CellMark::kNone || facts.mark < area.mark);
    if (worse) area.mark = facts.mark;
  }
  countLots(areas);
  if (areas == areas_ && fleet == fleet_) return;
  areas_ = areas;
  fleet_ = fleet;
  emit areasChanged();
}

}  // namespace cohort::console

#include "console/models/lots/lot_status.h"

#include <algorithm>

#include "console/models/common/translate.h"
#include "console/models/state/op_text.h"
#include "console/models/state/plan_time.h"

namespace cohort::console {

QString stepText(const PlantState& state, const Lot& lot) {
  if (lot.isLeaving) return tr("exit");
  const RouteStep* const step = stepOf(state.plant.fab, lot, lot.step);
  const bool isNumbered = lot.steps > 0 && (step == nullptr || step->operation.isEmpty());
  if (!isNumbered) return opTitle(lot.step, step);
  const QString number = tr("S%1 of %2").arg(lot.step).arg(lot.steps);
  return step == nullptr ? number : number + u' ' + step->recipe;
}

QString stageName(LotStage stage) {
  switch (stage) {
    case LotStage::kWaiting:
      return tr("queued");
    case LotStage::kMoving:
      return tr("in transit");
    case LotStage::kProcessing:
      return tr("in process");
    case LotStage::kHeld:
      return tr("on hold");
    case LotStage::kFinished:
      return tr("completed");
    case LotStage::kCancelled:
      return tr("cancelled");
    case LotStage::kOther:
      return tr("unknown state");
  }
  return {};
}

QString finalStatusText(const Lot& lot) {
  if (lot.stage == LotStage::kFinished) return tr("completed");
  if (!lot.into.isEmpty()) return tr("merged into %1").arg(lot.into);
  return lot.word == QStringLiteral("scrapped") ? tr("scrapped") : tr("cancelled");
}

qint64 jobEndMs(const PlantState& state, const Lot& lot, const PlannedJobIndex& jobs) {
  if (lot.stage != LotStage::kProcessing) return 0;
  if (const PlannedJob* const job = jobs.find(lot.name, lot.step)) {
    // If the job started after the forecast was made, use its actual start time.
    const bool ran = job->beginMs <= state.outlook.plantMs;
    return ran ? job->endMs : lot.sinceMs + job->endMs - job->beginMs;
  }
  const RouteStep* const step = stepOf(state.plant.fab, lot, lot.step);
  return step == nullptr || lot.sinceMs == 0 ? 0 : lot.sinceMs + step->workMs;
}

QString nextArea(const FabInfo& fab, const Lot& lot) {
  if (!lot.isLeaving && routeOf(fab, lot) == nullptr) return {};
  const RouteStep* const step = stepOf(fab, lot, lot.step);
  if (lot.isLeaving || step == nullptr) return fab.areas.isEmpty() ? QString() : fab.areas.last();
  return step->area;
}

const QueuePlace* findQueuePlace(const PlantState& state, const Lot& lot) {
  const QList<QueuePlace>& places = state.figures.queuePlaces;
  const auto found = std::ranges::lower_bound(places, lot.name, {}, &QueuePlace::lot);
  // The places can be a few seconds older than the lots.
  const bool isCurrent = found != places.end() && found->lot == lot.name &&
                         found->step == lot.step && lot.stage == LotStage::kWaiting;
  return isCurrent ? &*found : nullptr;
}

LotStatusFormatter::LotStatusFormatter(const PlantState& state, Zone zone)
    : state_(state), zone_(zone), jobs_(state.outlook) {}

QString LotStatusFormatter::waitingText(const Lot& lot) const {
  if (lot.waitUntilMs > plantNowMs(state_)) {
    return tr("%1, timed wait until %2")
        .arg(lot.area, planTimeText(state_, lot.waitUntilMs, zone_));
  }
  const QueuePlace* const place = findQueuePlace(state_, lot);
  if (place == nullptr) return tr("%1, queued").arg(lot.area);
  if (place->position == 0) return tr("%1, queued: %2").arg(lot.area, place->status);
  return tr("%1, position %2: %3").arg(lot.area, QString::number(place->position), place->status);
}

QString LotStatusFormatter::workingText(const Lot& lot) const {
  QString text = lot.station;
  const qint64 end = jobEndMs(state_, lot, jobs_);
  if (end > plantNowMs(state_)) {
    text = tr("%1 until %2").arg(lot.station, planTimeText(state_, end, zone_));
  } else if (lot.sinceMs != 0) {
    text = tr("%1 since %2").arg(lot.station, planTimeText(state_, lot.sinceMs, zone_));
  }
  return lot.holdReason.isEmpty() ? text : tr("%1, then on hold: %2").arg(text, lot.holdReason);
}

QString LotStatusFormatter::movingText(const Lot& lot) const {
  const QString to = nextArea(state_.plant.fab, lot);
  if (lot.station.isEmpty()) {
    return to.isEmpty() ? tr("%1, awaiting transfer").arg(lot.area)
                        : tr("%1, awaiting transfer to %2").arg(lot.area, to);
  }
  return to.isEmpty() ? lot.station : tr("%1, in transit to %2").arg(lot.station, to);
}

QString LotStatusFormatter::textOf(const Lot& lot) const {
  const QString area = lot.area;
  if (lot.outcomeUnknown) {
    return tr("%1, on hold until resolved (%2)").arg(area, lot.holdReason);
  }
  switch (lot.stage) {
    case LotStage::kWaiting:
      if (!lot.station.isEmpty()) return tr("%1, awaiting track-in").arg(lot.station);
      return waitingText(lot);
    case LotStage::kMoving:
      return movingText(lot);
    case LotStage::kProcessing:
      return workingText(lot);
    case LotStage::kHeld:
      if (lot.holdReason.isEmpty()) return tr("%1, on hold").arg(area);
      return tr("%1, on hold: %2").arg(area, lot.holdReason);
    case LotStage::kFinished:
      return tr("completed");
    case LotStage::kCancelled:
      return lot.holdReason.isEmpty() ? finalStatusText(lot)
                                      : tr("%1: %2").arg(finalStatusText(lot), lot.holdReason);
    case LotStage::kOther:
      return tr("%1, %2").arg(lot.station.isEmpty() ? lot.area : lot.station, lot.word);
  }
  return {};
}

}  // namespace cohort::console

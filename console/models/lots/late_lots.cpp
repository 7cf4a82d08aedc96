#include "console/models/lots/late_lots.h"

#include <algorithm>
#include <tuple>

#include "console/models/common/translate.h"
#include "console/models/state/plan_time.h"

namespace cohort::console {

std::optional<qint64> slackOf(const PlantState& state, const Lot& lot) {
  if (lot.dueMs == 0 || lot.stage == LotStage::kCancelled) return std::nullopt;
  if (isOver(lot)) return lot.dueMs - lot.finishedMs;
  const qint64 now = plantNowMs(state);
  const LotEta* const ready = findEta(state.outlook, lot.name);
  if (ready != nullptr && lot.stage != LotStage::kHeld)
    return lot.dueMs - std::max(ready->meanMs, now);
  if (lot.dueMs < now) return lot.dueMs - now;
  return std::nullopt;
}

bool isLate(const PlantState& state, const Lot& lot) {
  if (const std::optional<qint64> slack = slackOf(state, lot)) return *slack < 0;
  if (lot.dueMs == 0 || isOver(lot)) return false;
  // The lot has no ETA. If the forecast includes it, then it did not complete in the simulation.
  return lot.stage == LotStage::kHeld ||
         std::ranges::binary_search(state.outlook.lots, lot.name, {}, &LotEta::lot);
}

LateLots lateLots(const PlantState& state) {
  LateLots late;
  for (const Lot& lot : state.lots) {
    const std::optional<qint64> slack = slackOf(state, lot);
    if (lot.stage == LotStage::kFinished && slack) {
      ++late.finished;
      if (*slack >= 0) ++late.finishedOnTime;
    }
    if (isOver(lot)) continue;
    ++late.inPlant;
    if (lot.dueMs != 0 && state.outlook.plantMs == 0) late.isKnown = false;
    if (!isLate(state, lot)) continue;
    ++late.count;
    if (lot.dueMs < plantNowMs(state)) ++late.overdue;
    if (!slack || -*slack <= late.byMs) continue;
    late.byMs = -*slack;
    late.worst = lot.name;
  }
  return late;
}

QString lateText(const LateLots& late) {
  if (late.inPlant == 0) return {};
  if (!late.isKnown && late.count > 0) {
    return tr("At risk: at least %1, %2 overdue").arg(late.count).arg(late.overdue);
  }
  if (!late.isKnown) return tr("At risk: unknown, %1 overdue").arg(late.overdue);
  if (late.count == 0) return tr("No lots at risk");
  const QString lots = late.count == 1 ? tr("1 lot") : tr("%1 lots").arg(late.count);
  const QString text = tr("At risk: %1, %2 overdue").arg(lots).arg(late.overdue);
  return late.byMs == 0 ? text : tr("%1, worst %2").arg(text, delayText(late.byMs));
}

QString delayText(qint64 delayMs) {
  if (delayMs >= kHourMs) return plantHoursText(delayMs);
  return tr("%1 min").arg((delayMs + kMinuteMs - 1) / kMinuteMs);
}

QList<QueueTimeEnd> queueTimesEnding(const PlantState& state) {
  const qint64 now = plantNowMs(state);
  QList<QueueTimeEnd> ends;
  for (const Lot& lot : state.lots) {
    const bool waits = !isOver(lot) && lot.stage != LotStage::kProcessing && lot.deadlineMs != 0;
    if (!waits || lot.deadlineMs - now > kQueueTimeSoonMs) continue;
    ends.append({lot.name, lot.step, lot.area, lot.deadlineMs, lot.deadlineMs - now});
  }
  std::sort(ends.begin(), ends.end(), [](const QueueTimeEnd& a, const QueueTimeEnd& b) {
    return std::tie(a.untilMs, a.lot) < std::tie(b.untilMs, b.lot);
  });
  return ends;
}

}  // namespace cohort::console

#include "console/models/stations/station_day.h"

#include <algorithm>

#include "console/models/common/translate.h"
#include "console/models/common/value_text.h"
#include "console/models/state/plan_time.h"
#include "console/models/stations/station_text.h"

namespace cohort::console {

namespace {

bool isDown(const QString& state) {
  return state.endsWith(QStringLiteral("down"));
}

/// Returns the plant time at which the current day began: the calendar day if the plant reports
/// its origin, and the plant day otherwise.
qint64 dayStartMs(const PlantState& state, Zone zone) {
  if (state.figures.originMs == 0) return plantNowMs(state) / kDayMs * kDayMs;
  return dayBegin(utcOfPlant(state, plantNowMs(state)), zone) - state.plantBeganMs;
}

}  // namespace

StationDay dayOf(const PlantState& state, const QString& station, QList<StatePeriod> periods,
                 Zone zone) {
  StationDay day;
  day.nowMs = plantNowMs(state);
  day.span.fromMs = dayStartMs(state, zone);
  // A day has 25 hours when the clocks go back.
  day.span.toMs = std::max(day.span.fromMs + kDayMs, day.nowMs);
  for (const StationTrack& track : stationPlan(state, day.span, station)) {
    day.knownFromMs = track.knownFromMs;
    day.jobs = 0;
    for (const PlanBar& bar : track.bars) {
      if (bar.kind == PlanBar::Kind::kDone && bar.span.toMs > day.knownFromMs) ++*day.jobs;
      if (bar.kind != PlanBar::Kind::kDown) day.bars.append(bar);
    }
  }
  if (const StationState* const current = findStation(state, station)) {
    // Zero also stands for "unknown" in older recordings, which have no periods.
    if (current->stateSinceMs != 0 || !periods.isEmpty()) {
      periods.append({{current->stateSinceMs, day.nowMs}, current->state, current->reason});
    }
  }
  qint64 known = 0;
  qint64 down = 0;
  qint64 countedToMs = day.span.fromMs;
  for (const StatePeriod& period : std::as_const(periods)) {
    const PlanSpan span{std::max(period.span.fromMs, countedToMs),
                        std::min(period.span.toMs, day.nowMs)};
    if (span.toMs <= span.fromMs) continue;
    countedToMs = span.toMs;
    known += span.toMs - span.fromMs;
    if (!isDown(period.state)) continue;
    down += span.toMs - span.fromMs;
    day.bars.append({PlanBar::Kind::kDown, span, {}, 0, 0, period.reason});
  }
  if (known > 0) day.available = 1 - double(down) / double(known);
  day.unknownMs = day.nowMs - day.span.fromMs - known;
  return day;
}

QString daySummary(const PlantState& state, const StationDay& day, Zone zone) {
  // The scheduling service reports the availability. A second percentage would contradict it.
  qint64 downMs = 0;
  for (const PlanBar& bar : day.bars) {
    if (bar.kind == PlanBar::Kind::kDown) downMs += bar.span.toMs - bar.span.fromMs;
  }
  QString downtime = day.available ? minutesText(int(downMs / kMinuteMs)) : tr("unknown");
  if (day.available && day.unknownMs >= kMinuteMs) {
    downtime += tr(" (state unknown for %1)").arg(minutesText(int(day.unknownMs / kMinuteMs)));
  }
  if (!day.jobs) return tr("Downtime %1").arg(downtime);
  QString jobs = QString::number(*day.jobs);
  if (day.knownFromMs >= day.nowMs) {
    jobs = tr("unknown");
  } else if (day.knownFromMs >= day.span.fromMs + kMinuteMs) {
    jobs += tr(" since %1").arg(planTimeText(state, day.knownFromMs, zone));
  }
  return tr("Jobs completed: %1, downtime %2").arg(jobs, downtime);
}

StationStatesQuery stationStatesQuery(const PlantState& state, const QString& station, qint64 nowMs,
                                      Zone zone) {
  const qint64 midnightMs = dayStartMs(state, zone);
  const qint64 from = state.plantBeganMs == 0 ? nowMs : utcOfPlant(state, midnightMs);
  const qint64 to = (nowMs / kMinuteMs + 1) * kMinuteMs;
  return {station, {from / kMinuteMs * kMinuteMs * kNsPerMs, to * kNsPerMs}};
}

}  // namespace cohort::console

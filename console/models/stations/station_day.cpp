#include "console/models/stations/station_day.h"

#include <algorithm>

#include "console/models/common/translate.h"
#include "console/models/state/plan_time.h"
#include "console/models/stations/station_text.h"

namespace cohort::console {

namespace {

bool isDown(const QString& state) {
  return state.endsWith(QStringLiteral("down"));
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
    for (const PlanBar& bar : track.bars) {
      if (bar.kind != PlanBar::Kind::kDown) day.bars.append(bar);
    }
  }
  if (const StationState* const current = findStation(state, station)) {
    // Zero also stands for "unknown" in older recordings, which have no periods or families.
    if (current->stateSinceMs != 0 || !periods.isEmpty() || !state.figures.families.isEmpty()) {
      periods.append({{current->stateSinceMs, day.nowMs}, current->state, current->reason});
    }
  }
  qint64 known = 0;
  qint64 down = 0;
  const qint64 fromMs = std::max<qint64>(day.span.fromMs, 0);  // The plant may have started today.
  qint64 countedToMs = fromMs;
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
  if (known > 0) day.downMs = down;
  day.unknownMs = day.nowMs - fromMs - known;
  return day;
}

QString downtimeText(const StationDay& day) {
  if (!day.downMs) return tr("Downtime unknown");
  const QString text = tr("Downtime %1").arg(minutesText(int(*day.downMs / kMinuteMs)));
  if (day.unknownMs < kMinuteMs) return text;
  return tr("%1 (state unknown for %2)").arg(text, minutesText(int(day.unknownMs / kMinuteMs)));
}

StationStatesQuery stationStatesQuery(const PlantState& state, const QString& station, qint64 nowMs,
                                      Zone zone) {
  const qint64 midnightMs = dayStartMs(state, zone);
  const qint64 from = state.plantBeganMs == 0 ? nowMs : utcOfPlant(state, midnightMs);
  const qint64 to = (nowMs / kMinuteMs + 1) * kMinuteMs;
  return {station, {from / kMinuteMs * kMinuteMs * kNsPerMs, to * kNsPerMs}};
}

}  // namespace cohort::console

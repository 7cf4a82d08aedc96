/// Conversion and formatting of schedule times. They are shown as wall-clock time if the plant runs
/// in real time, and as plant time otherwise.
#pragma once

#include "console/models/common/time_text.h"
#include "console/models/state/plant_state.h"

namespace cohort::console {

/// Returns the current plant time, or zero if it is not known yet.
inline qint64 plantNowMs(const PlantState& state) {
  return state.figures.plantMs;
}
/// Returns true if plant times are displayed as dates.
inline bool hasDates(const PlantState& state) {
  return state.plant.clockFactor == 1 && state.plantBeganMs != 0;
}
/// Converts plant time to UTC. Returns zero if the plant clock is not known yet.
qint64 utcOfPlant(const PlantState& state, qint64 plantMs);
/// Converts UTC to plant time, clamped to a minimum of 1. Returns zero if the plant clock is not
/// known yet.
qint64 plantAtUtc(const PlantState& state, qint64 utcMs);
/// Returns the plant time at which the current day began: the calendar day if the plant reports its
/// origin, and the plant day otherwise. The result is negative on a calendar plant's first day.
qint64 dayStartMs(const PlantState& state, Zone zone);
/// Formats a time as "3 d 17:14", like the command line. If the plant runs in real time, returns
/// the wall-clock time instead: "17:14" for today, otherwise "24 Dec 17:14".
QString planTimeText(const PlantState& state, qint64 plantMs, Zone zone);
/// Formats a time in full: "2026-12-24 17:14:00 UTC", or "plant 3 d 17:14" if there are no dates.
QString fullPlanTimeText(const PlantState& state, qint64 plantMs, Zone zone);
/// Rewrites the plant times in a message from a service with planTimeText(), except in the
/// `userTexts` that it quotes.
QString withPlanTimes(const PlantState& state, const QString& message, Zone zone,
                      const QStringList& userTexts = {});

}  // namespace cohort::console

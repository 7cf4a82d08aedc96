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
/// Converts plant time to UTC. Returns zero if the plant clock is not known yet.
qint64 utcOfPlant(const PlantState& state, qint64 plantMs);
/// Converts UTC to plant time, clamped to a minimum of 1. Returns zero if the plant clock is not
/// known yet.
qint64 plantAtUtc(const PlantState& state, qint64 utcMs);
/// Formats a time as "17:14" if it is today, otherwise as "24 Dec 17:14" or "3 d 17:14".
QString planTimeText(const PlantState& state, qint64 plantMs, Zone zone);

}  // namespace cohort::console
